// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"cmp"
	"slices"
	"strings"
	"unicode/utf8"

	"refdesk/cluster/desk/internal/mask"
)

// An erasure keeps the notes and forwards that may be about another patron (see jointEntry). They
// lose what they repeat of its patron, and move to a remaining patron's ticket.

// keepsShared reports whether the erasure of p keeps entries for other patrons. An erasure by number
// that began below level 17 knows no patron, and keeps none.
func (p patron) keepsShared() bool { return len(p.contacts)+len(p.tickets) > 0 }

// successor returns the ticket that takes over an entry when the patron's ticket that stores it is
// erased, or 0 if the entry is erased too. It prefers a ticket that is still merged.
func (p patron) successor(src ReadTx, j jointEntry) (number uint64) {
	holder := loadOr(src, &Ticket{Number: j.Ticket})
	if !p.keepsShared() || wasUrgent(src, loadOr(src, &Chat{Number: holder.Chat})) {
		return 0 // more staff may read the other ticket than that of an urgent chat
	}

	for _, t := range j.tickets {
		switch {
		case t.Number == j.Ticket, t.Masked(), p.ownsTicket(src, t):
		case mergeRoot(src, t.Number).number() == mergeRoot(src, j.Ticket).number():
			return t.Number
		default:
			number = cmp.Or(number, t.Number)
		}
	}
	return number
}

// keepSharedEntries takes the joint entries out of t, which is about to be erased, and out of the
// patron's other tickets that are closed with it. It also prepares the rescue of other patrons' entries.
func (r *eraser) keepSharedEntries(t *Ticket) {
	p := r.work.patron()
	if !p.keepsShared() || t.Erased() {
		return
	}

	r.shareTicket(t)
	r.leaveJointEntries(t)
	for _, part := range mergedInto(r.tx, t) {
		if p.ownsTicket(r.tx, part) && !r.work.spares(part.Number) {
			r.leaveJointEntries(r.loadTicket(part.Number))
		}
	}
	r.prepareRescue(t)
}

// leaveJointEntries removes the content of t from its joint entries, and moves those that it stores.
func (r *eraser) leaveJointEntries(t *Ticket) {
	joint := r.work.patron().jointEntries(r.tx, t)
	if len(joint) == 0 {
		return
	}

	rewrite := r.mentionRemover(t, true)
	for _, j := range joint {
		keeper := j.Ticket
		if keeper == t.Number {
			keeper = r.work.patron().successor(r.tx, j)
		}
		if keeper == 0 {
			continue
		}

		if j.forward() != 0 {
			r.scrubJointForward(r.loadTicket(j.Ref), t, rewrite)
		} else {
			r.scrubJointNote(j.TicketEntry, rewrite)
		}
		if keeper != j.Ticket {
			r.moveJointEntry(j, t, r.loadTicket(keeper))
		}
	}
}

// mentionRemover returns a function that removes the full name and the messages of t's patron from a
// text: quotations, and with pasted also unmarked copies. For a number it removes the contacts too. For a
// person, the table searches find the address later, and the name only if the admin gave it.
func (r *eraser) mentionRemover(t *Ticket, pasted bool) func(string) string {
	var messages []string
	for _, e := range r.ownMessages(t) {
		messages = append(messages, withoutString([]string{messageBody(r.tx, e), e.Trimmed}, "")...)
	}

	matcher := mask.Person{Name: t.Name, ExactName: true, WholeName: true, Others: r.work.Person.Except}
	for _, other := range relatedTickets(r.tx, t) {
		if !r.work.patron().ownsTicket(r.tx, other) {
			matcher.Others += "\n" + other.Name
		}
	}

	return func(text string) string {
		for _, message := range messages {
			if pasted {
				text = mask.ReplaceCopies(text, message, erasedMask)
			}
			text = mask.ReplaceQuotations(text, message, erasedMask)
		}
		if isFullName(t.Name) {
			text, _ = matcher.Redact(text)
		}
		for _, contact := range r.work.Contacts {
			contact.redactFrom(&text)
		}
		return text
	}
}

// ownMessages returns the messages in t, except notes and those that belong to another patron.
func (r *eraser) ownMessages(t *Ticket) (messages []*TicketEntry) {
	merges := r.work.patron().mergesWithOthers(r.tx, t)
	for _, e := range find[TicketEntry](r.state, Range{Prefix: string(t.key())}) {
		if e.Redactable() && e.Kind != EntryNote && len(merges.owners(e)) == 0 {
			messages = append(messages, e)
		}
	}
	return messages
}

// isFullName reports whether a name is more than one word, which could be an ordinary one.
func isFullName(name string) bool {
	length := searchTermLen(name, false)
	unspaced := length > utf8.RuneCountInString(name) // Chinese, Japanese or Korean
	return length >= minSearchTermLen && (unspaced || len(strings.Fields(name)) > 1)
}

// scrubJointNote rewrites a note. If it came by email, the original and its subject go too, because
// they may quote the thread.
func (r *eraser) scrubJointNote(e *TicketEntry, rewrite func(string) string) {
	e.Subject = ""
	e.NewSubject = false
	changed := r.rewriteJoint(e, rewrite)
	r.searchEntry(e)

	r.discardOriginal(e)
	if changed {
		r.removeContainers(e, len(e.Files))
	}

	// The emails of a ticket that is about to be erased are counted and deleted with it.
	holder := r.loadTicket(e.Ticket)
	erasedNext := r.work.patron().ownsTicket(r.tx, holder) && !r.work.spares(holder.Number)
	if erasedNext {
		put(r.state, e)
	} else {
		r.contentChanged(holder)
	}
}

// rewriteJoint rewrites an entry and the names of its uploads, and reports whether its text changed.
// The caller stores the entry.
func (r *eraser) rewriteJoint(e *TicketEntry, rewrite func(string) string) bool {
	for _, id := range loadOr(r.tx, &attachments{Ticket: e.Ticket, Entry: e.N}).Files {
		if f := get[File](r.state, fileKey(id)); f != nil && r.rewriteWords(f, rewrite) {
			put(r.state, f)
		}
	}
	return r.rewriteWords(e, rewrite)
}

// scrubJointForward rewrites a forward, and ends its connection with t.
func (r *eraser) scrubJointForward(forward, t *Ticket, rewrite func(string) string) {
	r.withdrawFromForward(t, forward)
	if subject := rewrite(forward.Subject); subject != forward.Subject {
		r.replaceSubject(forward, subject)
	}
	r.rewriteDrafts(forward, rewrite)
	r.removeFromThread(forward, func(e *TicketEntry) bool { return r.rewriteJoint(e, rewrite) })
	r.searchForward(forward)

	t.Forwards = slices.DeleteFunc(slices.Clone(t.Forwards), func(n uint64) bool { return n == forward.Number })
	put(r.state, t)
}

// moveJointEntry moves a note with its files, or a forward, to another ticket.
func (r *eraser) moveJointEntry(j jointEntry, from, to *Ticket) {
	moved := *j.TicketEntry
	moved.WrittenIn = nil
	for _, t := range j.tickets {
		moved.WrittenIn = append(moved.WrittenIn, t.Number)
	}
	r.rescueEntry(&moved, to)

	if j.forward() != 0 {
		r.moveForward(r.loadTicket(j.Ref), from, to)
	} else {
		r.eraseEntry(j.TicketEntry)
	}
}

// moveForward gives a forward another parent, which waits for the team if the old one did.
func (r *eraser) moveForward(forward, from, to *Ticket) {
	for _, e := range find[TicketEntry](r.state, Range{Prefix: string(from.key())}) {
		if e.IsForwardEvent() && e.Ref == forward.Number {
			e.What = ""
			e.Ref = 0
			put(r.state, e)
		}
	}

	forward.Parent = to.Number
	put(r.state, forward)
	if !slices.Contains(to.Forwards, forward.Number) {
		to.Forwards = append(to.Forwards, forward.Number)
		put(r.state, to)
	}

	if e := unansweredMessage(r.tx, forward); e != nil && cmp.Or(r.resolveTicket(from.Number), from).State != TicketClosed {
		r.addReason(ReasonAwaitsTeam, e)
	}

	// Another thread was snoozed or assigned without regard to this forward.
	held := scanFirst[heldMail](r.tx, Range{Prefix: string(forward.key())}) != nil
	needsStaff := held || forward.isOpenFor(ReasonTeamReplied) || forward.isOpenFor(ReasonUndelivered)
	if root := r.resolveTicket(to.Number); needsStaff && root != nil && root != r.resolveTicket(from.Number) {
		r.returnToStaff(root)
	}
	r.updateState(to)
}
