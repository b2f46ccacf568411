// SPDX-License-Identifier: Apache-2.0

package desk

import "slices"

// Erased reports whether the content of a ticket was erased.
func (t *Ticket) Erased() bool {
	return t.Masked() && t.Subject == erasedMask && t.Name == "" && t.Email == ""
}

// refuseErased returns the error for changing an erased chat or ticket.
func refuseErased() error { return refuseField(Over, "erased") }

// ticketIsEmpty reports whether nothing of a ticket is left to erase. Before featureOwnership,
// entries could be added to an erased ticket.
func ticketIsEmpty(src Source, t *Ticket) bool {
	if !t.Erased() || !featureOwnership.enabledAt(FeatureLevel(src)) {
		return t.Erased()
	}

	for e := range each[TicketEntry](src, Range{Prefix: string(ticketKey(t.Number))}) {
		if e.Text != erasedMask && (e.Text != "" || e.Kind != EntrySystem) {
			return false
		}
	}
	return len(t.Cc) == 0
}

// ticket erases the next batch of a ticket's entries and emails, and reports whether the ticket is
// done.
func (r *eraser) ticket(t *Ticket) bool {
	if !r.w.Begun {
		parts := erasedWith(r.tx, t, r.w.Person)
		if !ticketIsEmpty(r.tx, t) {
			r.emptyTicket(t)
		}

		for _, n := range parts {
			r.enqueue(n)
		}

		if !r.w.Begun {
			return true
		}
	}

	entries := find[TicketEntry](r.state, Range{
		Prefix: string(ticketKey(t.Number)),
		After:  string(entryKey(t.Number, r.w.After)),
		Limit:  r.left,
	})

	r.rescueEntries(t, entries)
	for _, e := range entries {
		r.entry(e)
		r.e.Tally.Entries++
		r.w.After = e.N
	}

	r.left -= len(entries)
	if r.left <= 0 {
		return false
	}

	mails := find[MailOut](r.state, Range{Index: byChat, Prefix: string(key("").num(t.Number)), Limit: r.left})
	for _, m := range mails {
		r.mail(m)
	}

	r.left -= len(mails)
	if r.left <= 0 {
		return false
	}

	r.emitTicket(t, Event{Kind: TicketChanged, Value: "erased"})
	return true
}

// emptyTicket closes a ticket permanently and clears the patron's details.
func (r *eraser) emptyTicket(t *Ticket) {
	if r.has(featureOwnership) {
		r.shareTicket(t)
		r.inferWaits(t)
		r.closeThread(t)
	}

	r.e.addStaff(t.Assignee, t.By)
	for _, a := range t.people() {
		r.forgetSender(a)
	}

	r.clearTexts(t)
	t.Locale = ""
	t.Verified = false
	t.State = TicketClosed
	t.ClosedAt = 0
	t.Unread = 0
	t.Subject = erasedMask
	t.Waiting = nil
	t.LeftAs = TicketClosed
	put(r.state, t)
	r.updateState(t) // updates the merge target, if any

	r.w.Begun = true
	r.e.Tally.Tickets++
	if t.Chat != 0 {
		r.enqueue(t.Chat)
	}
}

// entry erases a ticket entry and cancels its email if that is still unsent.
func (r *eraser) entry(e *TicketEntry) {
	r.e.addStaff(e.By)
	r.forgetSender(e.Email)
	if r.has(featureOwnership) {
		for _, address := range slices.Concat(e.Recipients, e.requesterAddresses()) {
			remove(r.state, &sender{Email: lower(address)})
		}
	}

	r.releaseMail(e)
	if e.MessageID != "" {
		for _, m := range find[mailID](r.state, Range{Prefix: string(key("").word(e.MessageID))}) {
			if m.Ticket == e.Ticket {
				remove(r.state, m)
			}
		}
	}

	files := e.files()
	r.e.Tally.Files += e.mails() + r.removeAttached(e)
	switch e.Mail {
	case OutWanted, OutQueued, OutDeferred:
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

// mails returns 1 if the entry has a stored original email, however many variants, and otherwise 0.
func (e *TicketEntry) mails() uint64 {
	if e.Blob == "" {
		return 0
	}
	return 1
}

// mail deletes an outgoing email and counts it.
func (r *eraser) mail(m *MailOut) {
	r.e.Tally.mail(m)
	r.forgetDoubt(m.ID)
	r.removeMail(m)
}

func (t *ErasureTally) mail(m *MailOut) {
	t.Mails++
	if m.SentAt != 0 {
		t.Delivered++
	}
	if m.Blob != "" {
		t.Files++
	}
}
