// SPDX-License-Identifier: Apache-2.0

package desk

import "slices"

// ErasureState records whether a ticket was erased. It is empty for an ordinary ticket, and for one that
// was erased before level 9.
type ErasureState string

const (
	ticketErased    ErasureState = "erased"
	ticketNotErased ErasureState = "not-erased" // although it looks like an earlier erasure
)

// Erased reports whether the content of a ticket was erased.
func (t *Ticket) Erased() bool {
	if t.Erasure != "" {
		return t.Erasure == ticketErased
	}
	return t.Masked() && t.Subject == erasedMask && t.Name == "" && t.Email == ""
}

// Erased reports whether an entry has lost its text and sender to an erasure.
func (e *TicketEntry) Erased() bool { return e.Text == erasedMask && e.Email == "" }

// markIfNotErased is called by put. It keeps an anonymised ticket with the subject "[erased]" from
// passing for an earlier erasure, whose text would never expire.
func (s *state) markIfNotErased(t *Ticket) {
	if t.Erasure == "" && t.Erased() && !isErased(s.tx, t.Number) {
		t.Erasure = ticketNotErased
	}
}

// isErased reports whether the chat or ticket with a number was erased.
func isErased(src ReadTx, number uint64) bool {
	return loadOr(src, &Chat{Number: number}).Erased() || loadOr(src, &Ticket{Number: number}).Erased()
}

// refuseErased returns the error for changing an erased chat or ticket.
func refuseErased() error { return refuseField(Ended, FieldErased) }

// ticketIsEmpty reports whether nothing of a ticket is left to erase. An erased ticket may have
// entries that were added below level 6.
func ticketIsEmpty(src ReadTx, t *Ticket) bool {
	if !t.Erased() {
		return false
	}

	for e := range each[TicketEntry](src, Range{Prefix: string(ticketKey(t.Number))}) {
		if e.Text != erasedMask && (e.Text != "" || e.Kind != EntrySystem) {
			return false
		}
	}
	return len(t.Cc) == 0
}

// eraseTicket erases the next batch of a ticket's entries and emails, and reports whether the ticket is
// done.
func (r *eraser) eraseTicket(t *Ticket) bool {
	if !r.work.Begun {
		r.keepSharedEntries(t)
		parts := slices.DeleteFunc(erasedWith(r.tx, t, r.work.Person), r.work.spares)
		parts = append(parts, erasedForwards(r.tx, t)...)
		if !ticketIsEmpty(r.tx, t) {
			r.emptyTicket(t)
		}

		for _, n := range parts {
			r.enqueue(n)
		}

		if !r.work.Begun {
			return true
		}
	}

	entries := find[TicketEntry](r.state, Range{
		Prefix: string(ticketKey(t.Number)),
		After:  string(entryKey(t.Number, r.work.After)),
		Limit:  r.budget,
	})

	r.rescueEntries(t, entries)
	for _, e := range entries {
		r.eraseEntry(e)
		r.erasure.Tally.Entries++
		r.work.After = e.N
	}

	r.budget -= len(entries)
	if r.budget <= 0 {
		return false
	}

	mails := find[MailOut](r.state, Range{Index: byChat, Prefix: string(key("").num(t.Number)), Limit: r.budget})
	for _, m := range mails {
		r.eraseMail(m)
	}

	r.budget -= len(mails)
	if r.budget <= 0 {
		return false
	}

	r.emitTicket(t, Event{Kind: TicketChanged, Value: ValueErased})
	return true
}

// emptyTicket closes a ticket permanently and clears the patron's details.
func (r *eraser) emptyTicket(t *Ticket) {
	r.shareTicket(t)
	r.inferWaits(t)
	r.closeThread(t)
	r.withdrawTicket(t)

	if r.work.Person.sparesTicketChat(r.tx, t) {
		r.detachChat(t)
	}

	r.erasure.addStaff(t.Assignee, t.By)
	for _, a := range t.participants() {
		r.forgetSender(a)
	}
	r.forgetSpammer(t) // the blocked address may be a Reply-To, which is not a participant
	for _, m := range scan[mailID](r.tx, Range{Index: byChat, Prefix: string(t.key())}) {
		r.recordErasedMail(m.MessageID)
	}
	r.forgetMailIDs(t)

	r.withdrawValues(t)
	choices := r.choiceValues(t.Department, t.Fields)
	r.clearTexts(t)
	t.Fields = choices
	t.Locale = ""
	t.Verified = false
	t.State = TicketClosed
	t.ClosedAt = 0
	t.Unread = 0
	t.Subject = erasedMask
	t.Waiting = nil
	t.LeftAs = TicketClosed
	t.Erasure = ticketErased
	put(r.state, t)
	r.updateState(t) // updates the merge target, if any

	r.work.Begun = true
	r.erasure.Tally.Tickets++
	if t.Chat != 0 {
		r.enqueue(t.Chat)
	}
}

// eraseEntry erases a ticket entry and cancels its email if that is still unsent.
func (r *eraser) eraseEntry(e *TicketEntry) {
	r.erasure.addStaff(e.By)
	r.forgetSender(e.Email)
	for _, address := range slices.Concat(e.Recipients, e.requesterAddresses()) {
		remove(r.state, &sender{Email: lower(address)})
	}

	r.releaseMail(e)
	r.dropSMS(e)
	if e.MessageID != "" {
		r.recordErasedMail(e.MessageID)
		for _, m := range find[mailID](r.state, Range{Prefix: string(key("").word(e.MessageID))}) {
			if m.Ticket == e.Ticket {
				remove(r.state, m)
			}
		}
	}

	files := e.blobHashes()
	r.erasure.Tally.Files += e.originalMailCount() + r.removeAttached(e)
	switch e.Mail {
	case OutToCompose, OutQueued, OutDeferred:
		e.Mail = OutUndone
	case OutOutcomeUnknown: // its email is deleted too, so no sender would settle it
		e.Mail = OutUndone
	}

	*e = TicketEntry{
		Ticket:  e.Ticket,
		N:       e.N,
		Seq:     e.Seq,
		At:      e.At,
		Kind:    e.Kind,
		From:    e.From,
		By:      e.By,
		Auto:    e.Auto,
		Auth:    e.Auth,
		Text:    erasedMask,
		Mail:    e.Mail,
		Purpose: e.Purpose,
		What:    e.What,
		Ref:     e.Ref,
	}

	put(r.state, e)
	r.releaseFiles(files...)
}

// originalMailCount returns 1 if the entry has a stored original email, however many variants, and otherwise 0.
func (e *TicketEntry) originalMailCount() uint64 {
	if e.Blob == "" {
		return 0
	}
	return 1
}

// eraseMail deletes an outgoing email and counts it.
func (r *eraser) eraseMail(m *MailOut) {
	r.erasure.Tally.countMail(m)
	r.clearResendCount(m.ID)
	r.removeMail(m)
}

func (t *ErasureTally) countMail(m *MailOut) {
	t.Mails++
	if m.SentAt != 0 {
		t.Delivered++
	}
	if m.Blob != "" {
		t.Files++
	}
}
