// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"slices"
	"strings"
)

// This file defines which records belong to a person. Export, erasure and address changes made
// through a chat all use it.
//
//   - A chat or ticket belongs to its requester (Person.owns). Merging never changes that.
//   - A chat also belongs to the requester of its ticket, unless they replaced another one
//     (Person.inheritedChat).
//   - A forward belongs to the patron of its parent, not to its recipients.
//   - In another patron's ticket, a person owns the messages that they wrote and the answers that
//     were sent only to them (Person.ownsEntry).
//   - After a merge, a ticket can store entries that belong to the other patron: all their mail
//     below level 4, and at any level delivery reports and the mail of a patron who is also on Cc.
//     mergeHistory tells those apart.
//   - A note or forward that was written during a merge belongs to no one patron (jointEntry).
//   - A chat controls the ticket that was made from it only while that ticket is nothing but the
//     chat's continuation (chatControls).

// owns reports whether a chat or ticket with this requester is the person's. The name alone counts
// if either side has no email address or phone number.
func (p Person) owns(name, email string) bool {
	if p.hasAddress(email) {
		return true
	}

	byName := p.Name != "" && (p.Email+p.Phone == "" || email == "")
	return byName && strings.EqualFold(strings.TrimSpace(name), strings.TrimSpace(p.Name))
}

// ownsTicket reports whether the person is the requester of t. A ticket without an email address
// belongs to the patron of its chat.
func (p Person) ownsTicket(src ReadTx, t *Ticket) bool {
	if p.owns(t.Name, t.Address()) {
		return t.Parent == 0
	}
	if t.Email != "" || t.Erased() {
		return false
	}

	chat := load[Chat](src, chatKey(t.Chat))
	return chat != nil && p.owns(chat.Name, chat.Email)
}

// replacedRequester reports whether t, which is the person's, had another address until staff changed it.
// The desk cannot tell a corrected address from another patron.
func (p Person) replacedRequester(src ReadTx, t *Ticket) bool {
	for e := range each[TicketEntry](src, Range{Prefix: string(t.key())}) {
		if e.What == RequesterChanged && e.requesterAddresses()[0] != noAddress {
			return !p.hasAddress(e.requesterAddresses()[0])
		}
	}
	return false
}

// inheritedChat reports whether t, which is the person's, was created from a chat that may be another's.
func (p Person) inheritedChat(src ReadTx, t *Ticket) bool {
	chat := load[Chat](src, chatKey(t.Chat))
	if chat == nil || chat.Erased() || p.owns(chat.Name, chat.Email) {
		return false
	}

	changedInChat := slices.ContainsFunc(scan[TicketEntry](src, Range{Prefix: string(t.key())}), func(e *TicketEntry) bool {
		return e.What == RequesterKept
	})
	return p.replacedRequester(src, t) || (chat.Email != "" && !changedInChat)
}

// ownsEntry reports whether an entry is the person's, whichever ticket stores it.
func (p Person) ownsEntry(e *TicketEntry) bool {
	if p.hasAddress(e.Email) {
		return true
	}

	to := e.answerRecipients()
	neverArrived := e.Mail == OutUndone || e.Mail == OutFailed // possibly misaddressed
	return len(to) == 1 && p.hasAddress(to[0]) && !neverArrived
}

// relayedBy reports whether another sender's email passes on the person's words, as a colleague's
// forward or a web form's message does. The desk cannot tell which of its text is theirs.
func (p Person) relayedBy(e *TicketEntry) bool {
	return !p.ownsEntry(e) && slices.ContainsFunc(suggestedAddresses(e.Others), p.hasAddress)
}

// patron tells one patron's side of a merge from the others'. A Person has one, and so has a chat or
// ticket that is erased by number.
type patron struct {
	contacts []Person // any of which identifies them
	tickets  []uint64 // theirs even without an address
}

func (p Person) patron() patron { return patron{contacts: []Person{p}} }

func (p patron) ownsTicket(src ReadTx, t *Ticket) bool {
	return slices.Contains(p.tickets, t.Number) || slices.ContainsFunc(p.contacts, func(c Person) bool { return c.ownsTicket(src, t) })
}

func (p patron) ownsEntry(e *TicketEntry) bool {
	return slices.ContainsFunc(p.contacts, func(c Person) bool { return c.ownsEntry(e) })
}

// mergeHistory describes the merges of a ticket, including those that were undone.
type mergeHistory struct {
	firstEntry uint64    // number of the entry that records the first merge; 0 = never merged
	tickets    []*Ticket // merged with it, directly or through other tickets; nearest first
}

// loadMergeHistory reads the history from the system entries. They are the only complete record:
// Ticket.Parts lacks merges from before level 4, and Ticket.Links has a size limit.
func loadMergeHistory(src ReadTx, t *Ticket) (h mergeHistory) {
	if len(t.Links) == 0 {
		return h
	}

	seen := map[uint64]bool{t.Number: true}
	for queue := []uint64{t.Number}; len(queue) > 0; queue = queue[1:] {
		for _, e := range scan[TicketEntry](src, Range{Prefix: string(ticketKey(queue[0]))}) {
			isMerge := e.What == merged || e.What == mergedFrom
			if !isMerge || seen[e.Ref] {
				continue
			}

			seen[e.Ref] = true
			if h.firstEntry == 0 {
				h.firstEntry = e.N
			}
			if other := load[Ticket](src, ticketKey(e.Ref)); other != nil {
				h.tickets = append(h.tickets, other)
				queue = append(queue, other.Number)
			}
		}
	}
	return h
}

// mergesWithOthers returns the merge history of t without the patron's own tickets.
func (p patron) mergesWithOthers(src ReadTx, t *Ticket) mergeHistory {
	h := loadMergeHistory(src, t)
	h.tickets = slices.DeleteFunc(h.tickets, func(other *Ticket) bool { return p.ownsTicket(src, other) })
	return h
}

// covers reports whether an entry is late enough to belong to one of the other tickets.
func (h mergeHistory) covers(e *TicketEntry) bool {
	return len(h.tickets) > 0 && e.N > h.firstEntry
}

// owners returns one ticket for each of the other requesters who wrote or received an entry.
func (h mergeHistory) owners(e *TicketEntry) (tickets []*Ticket) {
	if !h.covers(e) {
		return nil
	}

	addresses := e.correspondents()
	for _, t := range h.tickets {
		if containsAddress(addresses, t.Email) {
			tickets = append(tickets, t)
			addresses = withoutAddress(addresses, t.Email)
		}
	}
	return tickets
}

// rescuers returns the tickets that get a copy of an entry when t, which stores it, is erased.
func (h mergeHistory) rescuers(t *Ticket, e *TicketEntry) []*Ticket {
	if fromOwnChat := e.Ref != 0 && e.Ref == t.Chat; fromOwnChat {
		return nil
	}
	return h.owners(e)
}

// correspondents returns the patron who wrote an entry, or the recipients of an answer.
func (e *TicketEntry) correspondents() []string {
	if e.From == FromPatron && e.Email != "" {
		return []string{e.Email}
	}
	return e.answerRecipients()
}

// concernsOthers reports whether an entry of a shared thread belongs to the correspondence with
// another patron.
func (p Person) concernsOthers(src ReadTx, e *TicketEntry) bool {
	if isDeliveryReport := e.Kind == EntrySystem && e.Ref != 0 && e.Text != ""; isDeliveryReport {
		m := load[MailOut](src, key("").num(e.Ref))
		if m == nil {
			return true
		}
		sent := load[TicketEntry](src, entryKey(m.Ticket, m.Entry))
		return sent == nil || !SameAddresses(sent.Recipients, []string{p.Email})
	}

	addresses := e.correspondents()
	return len(addresses) > 0 && !containsAddress(addresses, p.Email)
}

// chatControls reports whether a new email address given in a chat may replace the requester of
// the chat's ticket. previous is the chat's address before the change.
//
// Anyone can type any address into a chat. So the chat loses control once the ticket may contain
// text meant for the address's real owner: after a merge, after staff changed the requester, or
// after mail from that address. A hard bounce lifts the last two, as the page then asks for another.
// mayRedirect restricts patrons further.
func chatControls(src ReadTx, t *Ticket, previous string) bool {
	switch {
	case t.Masked(), loadMergeHistory(src, t).firstEntry != 0:
		return false
	case containsAddress(t.Failed, t.Email):
		return true
	case t.Verified, !sameAddress(t.Email, previous) && (previous != "" || !lostAddress(src, t)):
		return false
	}

	for e := range each[TicketEntry](src, Range{Prefix: string(ticketKey(t.Number))}) {
		wroteByMail := e.Kind == EntryMailIn && !e.Auto && sameAddress(e.Email, t.Email)
		setOnTicket := e.What == RequesterChanged
		if wroteByMail || setOnTicket {
			return false
		}
	}
	return true
}
