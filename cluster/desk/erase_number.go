// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"cmp"
	"maps"
	"slices"
	"strings"
)

// An erasure by number is for one patron. It is refused while a ticket that it covers is merged with one
// that may be another's.

// OtherPatronsError refuses an erasure by number. Apply returns only the *Error that it wraps.
type OtherPatronsError struct {
	Others  []uint64 // the merged tickets that may be another patron's
	Unmerge []uint64 // the tickets to unmerge; none if the given ticket has been erased already
}

func (e *OtherPatronsError) Error() string { return e.Unwrap().Error() }

// Unwrap returns the refusal without the tickets.
func (e *OtherPatronsError) Unwrap() error { return refuseField(Conflict, FieldMerge) }

// patronTickets finds the tickets that have the same patron as a chat or ticket: those that a chain of
// equal addresses and chats leads to, within the threads that the erasure reaches.
type patronTickets struct {
	src     ReadTx
	threads map[uint64]*Ticket // every ticket of those threads, by number
	own     map[uint64]bool

	addresses map[string]bool // of the own tickets, in lower case
}

// ownTickets returns the tickets that x may erase, apart from forwards. It returns none for a person.
func (x *Erase) ownTickets(src ReadTx) ([]uint64, *OtherPatronsError) {
	p := &patronTickets{src: src, threads: map[uint64]*Ticket{}, own: map[uint64]bool{}, addresses: map[string]bool{}}
	given := load[Ticket](src, ticketKey(x.Ticket))
	if given != nil {
		p.add(given)
	}
	p.addChat(x.Chat)

	var refusal OtherPatronsError
	numbers := slices.Sorted(maps.Keys(p.threads))
	for _, number := range numbers {
		t := p.threads[number]
		if !p.own[number] && !t.Erased() {
			refusal.Others = append(refusal.Others, number)
		}
		if t.Merged != 0 && p.isOwn(t) != p.isOwn(p.threads[t.Merged]) {
			refusal.Unmerge = append(refusal.Unmerge, number)
		}
	}

	if len(refusal.Others) == 0 {
		return numbers, nil
	}
	if given != nil && given.Erased() {
		refusal.Unmerge = nil
	}
	return nil, &refusal
}

// add marks a ticket as the patron's, and then the others with its address or chat.
func (p *patronTickets) add(t *Ticket) {
	if p.own[t.Number] {
		return
	}

	p.own[t.Number] = true
	p.addresses[lower(t.Address())] = t.Address() != ""
	if p.threads[t.Number] == nil {
		root := cmp.Or(mergeRoot(p.src, t.Number), t)
		for _, part := range append(mergedInto(p.src, root), root, t) {
			p.threads[part.Number] = part
		}
	}

	for _, number := range slices.Sorted(maps.Keys(p.threads)) {
		other := p.threads[number]
		sameChat := t.Chat != 0 && t.Chat == other.Chat
		if sameChat || p.addresses[lower(other.Address())] {
			p.add(other)
		}
	}
	p.addChat(t.Chat)
}

// addChat adds the tickets of a chat. Those of an erased chat were kept as another patron's, or are erased.
func (p *patronTickets) addChat(number uint64) {
	if chat := load[Chat](p.src, chatKey(number)); chat == nil || chatIsEmpty(p.src, chat) {
		return
	}

	for _, t := range scan[Ticket](p.src, Range{Index: byChat, Prefix: string(key("").num(number))}) {
		p.add(t)
	}
}

// isOwn reports whether a ticket is on the patron's side of a thread. An erased ticket cannot be
// unmerged, so it is on the side of the one that it was merged into.
func (p *patronTickets) isOwn(t *Ticket) bool {
	for range p.threads { // no chain is longer, unless damaged data has a cycle
		if t != nil && t.Erased() {
			t = p.threads[t.Merged]
		}
	}
	return t == nil || p.own[t.Number]
}

// contactsOf returns the addresses and full names that a patron's tickets have. They stand in for a Person
// where an erasure by number keeps something.
func contactsOf(src ReadTx, tickets []uint64) (contacts []Person) {
	for _, number := range tickets {
		t := loadOr(src, &Ticket{Number: number})
		chat := loadOr(src, &Chat{Number: t.Chat})
		contact := Person{Email: cmp.Or(t.Email, chat.Email), Phone: t.Phone}

		var others []string
		for _, other := range relatedTickets(src, t) {
			if !(patron{[]Person{contact}, tickets}).ownsTicket(src, other) {
				others = append(others, other.Name, loadOr(src, &Chat{Number: other.Chat}).Name)
			}
		}
		contact.Except = strings.Join(withoutString(others, ""), "\n")

		// OtherNames also has the names of merged tickets.
		formerNames := slices.DeleteFunc(slices.Clone(t.OtherNames), func(name string) bool { return slices.Contains(others, name) })
		for _, name := range append(formerNames, t.Name, chat.Name) {
			contact.Name = ""
			if isFullName(name) {
				contact.Name = name
			}
			if len(contact.SearchTerms()) > 0 && !slices.Contains(contacts, contact) {
				contacts = append(contacts, contact)
			}
		}
	}
	return contacts
}

// searchEntry stands in for the table searches, which an erasure by number lacks, in an entry that it keeps.
// It reports whether the entry mentioned the patron. The caller stores the entry.
func (r *eraser) searchEntry(e *TicketEntry) (found bool) {
	for _, contact := range r.work.Contacts {
		found = contact.leaveEntry(r.tx, e, r.meta.Level) || found
	}
	return found
}

// searchForward runs the table searches on a forward that an erasure by number keeps. The preview lists the
// forward as a whole, so its records are not counted.
func (r *eraser) searchForward(forward *Ticket) {
	tally := r.erasure.Tally
	inForward := Range{Index: byChat, Prefix: string(forward.key())}

	for _, contact := range r.work.Contacts {
		r.person = contact
		r.scrubTicket(forward)
		visitMentions(r, Range{Prefix: inForward.Prefix}, r.scrubEntry)
		visitMentions(r, inForward, r.scrubMail)
		visitMentions(r, inForward, r.scrubDraft)
		visitMentions(r, inForward, r.scrubMailID)
	}
	r.erasure.Tally = tally
}

// visitMentions calls visit for each record in a range that may mention r.person.
func visitMentions[T any, P recordPointer[T]](r *eraser, in Range, visit func(P)) {
	mentions := r.person.recordFilter()
	for _, x := range find[T, P](r.state, in) {
		if mentions(encode(nil, x)) {
			visit(x)
		}
	}
}

// spares reports whether an erasure by number leaves a ticket, because it was merged in after the check.
func (w *erasing) spares(number uint64) bool {
	return len(w.Tickets) > 0 && !slices.Contains(w.Tickets, number)
}
