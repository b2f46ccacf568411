// SPDX-License-Identifier: Apache-2.0

package desk

import "slices"

// mergedInto lists the tickets merged into t, directly or transitively.
func mergedInto(src ReadTx, t *Ticket) []*Ticket {
	candidates := loadMergeHistory(src, t).tickets

	found := []*Ticket{t}
	for i := 0; i < len(found); i++ {
		for _, other := range candidates {
			if other.Merged == found[i].Number {
				found = append(found, other)
			}
		}
	}
	return found[1:]
}

// erasedWith lists the merged tickets that are erased together with t. There are none when a person
// is erased: their tickets are found one by one.
func erasedWith(src ReadTx, t *Ticket, person Person) (numbers []uint64) {
	if person != (Person{}) {
		return nil
	}

	for _, part := range mergedInto(src, t) {
		if !ticketIsEmpty(src, part) {
			numbers = append(numbers, part.Number)
		}
	}
	return numbers
}

// closeThread removes everything that could reopen a ticket that is about to be erased. Other
// patrons' tickets that were merged into it become separate again, so that staff can answer them.
func (r *eraser) closeThread(t *Ticket) {
	r.releaseAllMail(t)
	r.endSnooze(t)
	if t.Merged != 0 {
		return
	}

	for _, stored := range mergedInto(r.tx, t) {
		part := r.loadTicket(stored.Number)
		isAnothers := r.erasure.Kind == ErasePerson && !r.work.Person.ownsTicket(r.tx, part)
		survives := (isAnothers || r.work.spares(part.Number)) && !part.Masked()
		switch {
		case r.resolveTicket(part.Number) != t: // separated along with the ticket it was merged into
		case survives:
			part.Assignee = t.Assignee
			part.LeftAs = t.LeftAs
			if slices.ContainsFunc(t.Waiting, func(w ReplyWait) bool { return sameAddress(w.Email, part.Email) }) {
				t.LeftAs = TicketOpen
				part.LeftAs = TicketOpen // its patron's unanswered message is stored in t
			}
			r.unmerge(part, t)
		default:
			r.releaseAllMail(part)
			part.Waiting = nil
			put(r.state, part)
		}
	}
}

// rescueEntries copies the entries that belong to other patrons into those patrons' own tickets,
// before they are erased from t.
func (r *eraser) rescueEntries(t *Ticket, entries []*TicketEntry) {
	p := r.work.patron()
	if !p.keepsShared() {
		return
	}

	merges := p.mergesWithOthers(r.tx, t)
	for _, e := range entries {
		r.rescueEntry(e, merges.rescuers(t, e)...)
	}
}

// prepareRescue removes t's patron from the entries that rescueEntries will copy, while t still has the
// messages that they may quote. Another patron who was waiting in t has their own thread opened.
func (r *eraser) prepareRescue(t *Ticket) {
	merges := r.work.patron().mergesWithOthers(r.tx, t)
	if len(merges.tickets) == 0 {
		return
	}

	rewrite := r.mentionRemover(t, false)
	for _, e := range find[TicketEntry](r.state, Range{Prefix: string(t.key())}) {
		owners := merges.rescuers(t, e)
		if len(owners) == 0 {
			continue
		}

		changed := r.rewriteJoint(e, rewrite)
		if r.searchEntry(e) || changed {
			r.erasure.Tally.Files += e.originalMailCount()
			r.discardOriginal(e)
		}
		if changed {
			r.removeContainers(e, len(e.Files))
			put(r.state, e)
		}
	}

	for _, other := range merges.tickets {
		waits := slices.ContainsFunc(t.Waiting, func(w ReplyWait) bool { return sameAddress(w.Email, other.Email) })
		if root := r.resolveTicket(other.Number); waits && root != nil && root != r.resolveTicket(t.Number) && !root.Masked() {
			r.keepTicketOpen(root)
			r.returnToStaff(root)
			r.updateState(root)
		}
	}
}

// rescueEntry copies an entry to other tickets, which take over its uploads.
func (r *eraser) rescueEntry(e *TicketEntry, owners ...*Ticket) {
	files := get[attachments](r.state, e.key())
	for _, owner := range owners {
		n := r.copyEntry(*e, r.loadTicket(owner.Number))
		if files != nil {
			put(r.state, &attachments{Ticket: owner.Number, Entry: n, Files: files.Files})
			remove(r.state, files)
		}
	}
}

// copyEntry appends an old entry to a ticket without announcing it as new, and returns its number.
func (r *eraser) copyEntry(e TicketEntry, to *Ticket) uint64 {
	withText(r.tx, []*TicketEntry{&e})

	undelivered := func(o OpenReason) bool { return o.Kind == ReasonUndelivered && o.causedBy(&e) }
	needsStaff := e.Mail == OutOutcomeUnknown || slices.ContainsFunc(r.loadTicket(e.Ticket).OpenFor, undelivered)

	if m := r.mailOut(e.MailID); m != nil && m.isUnsent() {
		if containsAddress(e.Recipients, to.Email) && !containsAddress(m.To, to.Email) { // an earlier attempt reached them
			e.Mail = OutSent
		}
	}

	to.Entries++
	e.Ticket = to.Number
	e.N = to.Entries
	e.Seq = r.emitTicket(to, Event{Kind: TicketChanged, Value: ValueRedacted}).Seq
	e.Ended = nil
	e.Copies = nil
	e.Aside = false

	// The outgoing mail is erased with the old ticket, so an unsent one is composed again.
	e.MailID = 0
	if len(e.Recipients) > 0 {
		e.Recipients = []string{to.Email}
	}
	if e.Mail == OutQueued || e.Mail == OutDeferred {
		e.Mail = OutToCompose
	}
	if needsStaff {
		if e.Mail == OutOutcomeUnknown { // no sender can settle it without its email
			e.Mail = OutUnconfirmed
		}
		r.replyFailed(r.resolveTicket(to.Number), &e, nil)
	}

	put(r.state, &e)
	put(r.state, to)
	if e.Mail == OutToCompose {
		r.emitMailState(to, &e)
	}
	if e.Held != HeldDismissed {
		r.holdMail(&e)
		r.updateState(to)
	}
	return e.N
}
