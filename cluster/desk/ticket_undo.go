// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"cmp"
	"slices"
	"strings"
)

// Values of Result.Value for UndoReply.
const (
	UndoneForward  = "forward"  // the forward was removed; the result's Ticket is its host, which has the form
	UndoneJoined   = "joined"   // the author had started another draft, which now has both
	UndonePartly   = "partly"   // the ticket has changed since, and those changes were kept
	UndoneContact  = "reach"    // it was the email of ContactPatron; a draft would be addressed to the wrong person
	UndoneRedirect = "redirect" // only the copy for a corrected address was cancelled
)

// sendUndo holds what UndoReply needs besides the entry. The text, files and subject are not repeated
// here, so redacting the entry is enough.
type sendUndo struct {
	Ticket, Entry uint64
	Seq           uint64 // of the last event before the reply
	Expires       Time

	State TicketState  // as ReplyOptions.State
	Cc    []string     `text:"address"` // the recipients that the author typed
	Form  ForwardDraft // To, Cc and Include, if the reply started a forward

	// The host, the tickets merged into it and, for a message in an existing forward, that forward.
	Tickets []sendEffect

	BeforeContact settledWait `since:"9"` // if ContactPatron sent it
	Earlier       earlierMail `since:"9"` // if it is being sent again to a corrected address
}

// sendEffect is what sending a reply did to one ticket.
type sendEffect struct {
	Number        uint64
	Before, After ticketValues
}

func (u *sendUndo) table() Table          { return "send-undo" }
func (u *sendUndo) key() key              { return entryKey(u.Ticket, u.Entry) }
func (u *sendUndo) entries() []IndexEntry { return expiry(u.Expires) }

// beginSend notes the values that a reply in a ticket may change. finishSend stores them.
func (s *state) beginSend(number uint64, status TicketState, typed []string) *sendUndo {
	u := &sendUndo{Seq: s.meta.Seq, State: draftState(status), Cc: validEmails(typed)}
	if s.hostTicket(number) == nil {
		return u
	}

	t := s.resolveTicket(number)
	affected := s.withMerged(s.hostTicket(t.Number))
	if t.Parent != 0 {
		affected = append(affected, t)
	}
	for _, part := range affected {
		u.Tickets = append(u.Tickets, sendEffect{Number: part.Number, Before: valuesOf(part)})
	}
	return u
}

// finishSend stores the undo record if the command has added a reply that can be withdrawn.
func (s *state) finishSend(u *sendUndo, sent Result) {
	e := get[TicketEntry](s, entryKey(sent.Ticket, sent.Entry))
	if len(u.Tickets) == 0 || e == nil || e.Seq <= u.Seq || e.HoldUntil <= s.now {
		return
	}

	s.coverNewlyDue() // so that Undo reverses the cover as well

	u.Ticket = e.Ticket
	u.Entry = e.N
	u.Expires = e.HoldUntil
	for i, effect := range u.Tickets {
		u.Tickets[i].After = valuesOf(s.loadTicket(effect.Number))
	}
	put(s, u)
}

// undoSend withdraws a reply in t, which is a merge root or a forward.
func (s *state) undoSend(t *Ticket, e *TicketEntry) Result {
	copies := remainingCopies(s.tx, e)
	u := loadOr(s.tx, &sendUndo{Ticket: copies[0].Ticket, Entry: copies[0].N})
	remove(s, u)
	if u.Earlier.Mail != OutNone {
		return s.undoRedirect(t, e, u.Earlier)
	}

	for _, c := range copies {
		s.withdraw(c)
		s.emitMailState(t, c)
	}

	result := Result{Ticket: t.Number, Entry: e.N}
	if !s.restoreTickets(t, u, copies) {
		result.Value = UndonePartly
	}

	if author := cmp.Or(e.By, s.staffActor()); author != "" && u.BeforeContact.Chat == 0 {
		d := s.draft(t, author)
		if d.HasReply() {
			result.Value = UndoneJoined
		} else {
			d.Seen = copies[0].Seq
		}
		joinReplies(t, d, s.draftFrom(t, u, copies))
		result.MessageNumber = s.saveDraft(t, d).MessageNumber
	}

	if u.BeforeContact.Chat != 0 {
		result.Chat = s.undoContact(u, copies[0])
		result.Value = UndoneContact
	}
	if !u.Form.Empty() && s.forwardIsUnused(t) {
		s.removeForward(t, u.Form)
		result = Result{Ticket: s.hostTicket(t.Number).Number, Value: UndoneForward}
	}

	result.Seq = s.meta.Seq
	return result
}

// draftFrom turns a withdrawn reply into a draft. The ticket must have been restored.
func (s *state) draftFrom(t *Ticket, u *sendUndo, copies []*TicketEntry) *Draft {
	e := withText(s.tx, copies)[0]
	d := &Draft{Lines: []string{e.Text}, Formatted: e.Formatted}
	d.Options = ReplyOptions{Files: s.detachFiles(copies), Quote: e.Quote, State: u.State, Holding: e.Holding}

	for _, c := range copies {
		d.To = append(d.To, c.Recipients...)
	}
	d.To = s.withoutOmittedCc(t, u, copies[0], d.To)

	for _, a := range d.To {
		if containsAddress(u.Cc, a) && !isSelectable(s.withMerged(t), a) {
			d.Options.Cc = append(d.Options.Cc, a)
		}
	}

	d.Also = strings.Join(d.Options.Cc, ", ")
	d.Options.Chosen = !SameAddresses(d.To, s.defaultRecipients(t))
	return d
}

// restoreTickets reverses a withdrawn reply's effects. It reports whether nothing else has happened to
// the tickets since.
func (s *state) restoreTickets(t *Ticket, u *sendUndo, copies []*TicketEntry) (untouched bool) {
	host := s.hostTicket(t.Number)
	later := s.laterMessages(host, copies[0].Seq)
	regrouped := s.regroupedSince(host, u)
	untouched = len(later) == 0 && !regrouped

	// Resuming the waits may change these values, which must not look like a colleague's change.
	current := make([]ticketValues, len(u.Tickets))
	for i, effect := range u.Tickets {
		current[i] = valuesOf(s.loadTicket(effect.Number))
		untouched = untouched && current[i].equal(effect.After)
	}

	stillWaiting := s.waitingAddresses(host)
	for _, c := range copies {
		s.resumeWaits(c, nil)
	}

	for i, effect := range u.Tickets {
		part := s.loadTicket(effect.Number)
		if part.Masked() {
			continue
		}

		values := current[i]
		values.revertAddresses(effect, later)
		if !regrouped {
			revertHandling(&values, effect, later)
		}
		s.setTicketValues(part, values)

		reselected := func(address string) bool { return !containsAddress(current[i].Cc, address) }
		if slices.ContainsFunc(values.Cc, reselected) { // the patron may have left them off since
			for _, e := range slices.Concat(later, s.newSendersSince(part, effect, u.Seq)) {
				s.deselectOmittedCc(part, e)
			}
		}
	}
	s.passOnToLaterReplies(u, later, stillWaiting, regrouped)

	for _, c := range copies {
		root := s.hostTicket(c.Ticket)
		if t.Parent == 0 && !root.Spam && !root.Masked() {
			s.undoNoAnswer(root, c.Seq) // that decision assumed that the patron would get this reply
		}
		if regrouped {
			s.revokeAnswer(root, nil, nil)
		}
		if own := s.loadTicket(c.Ticket); regrouped && own.Merged != 0 { // it must stay open after an unmerge too
			s.setRestingState(own, TicketOpen)
			put(s, own)
		}
		s.updateState(root)
	}
	return untouched
}

// regroupedSince reports whether a ticket was merged, unmerged or split after a reply. It is also true
// for a reply without an undo record, since nothing is known about it.
func (s *state) regroupedSince(host *Ticket, u *sendUndo) bool {
	if len(u.Tickets) == 0 || u.Tickets[0].Number != host.Number {
		return true
	}

	regroups := func(e *TicketEntry) bool {
		if e.What == split { // it has taken the place of an older entry
			return loadOr(s.tx, &TicketEntry{Ticket: e.Ref, N: 1}).Seq > u.Seq
		}
		return e.Seq > u.Seq && slices.Contains([]string{merged, mergedFrom, unmergedFrom}, e.What)
	}
	return slices.ContainsFunc(s.withMerged(host), func(part *Ticket) bool {
		return slices.ContainsFunc(newestEntries(s.tx, part), regroups)
	})
}

// laterMessages lists the messages, delivery failures and "no answer needed" entries of a thread and
// its forwards after seq, oldest first. It leaves out withdrawn replies.
func (s *state) laterMessages(host *Ticket, seq uint64) (later []*TicketEntry) {
	for _, part := range s.withForwards(host) {
		for _, e := range newestEntries(s.tx, part) {
			counts := e.affectsReply("", true) || e.Purpose == MailAnswer || e.What == noAnswer
			toDeskOnly := e.Kind == EntryMailIn && e.From == FromStaff && e.Held == NotHeld && len(e.Cc) == 0
			if toDeskOnly && part.Parent == 0 {
				continue // like a note, it answers no one
			}
			if counts && e.Seq > seq && e.Kind != EntryNote && e.Mail != OutUndone {
				later = append(later, e)
			}
		}
	}

	slices.SortFunc(later, func(a, b *TicketEntry) int { return cmp.Compare(a.Seq, b.Seq) })
	return later
}

// passOnToLaterReplies makes the replies after a withdrawn one take its place. They end the waits that
// it had ended, and undoing them as well restores the values from before it. After a merge or split they
// end no waits, because they may have been written about another question. The addresses in stillWaiting
// were waiting despite these replies, and keep waiting.
func (s *state) passOnToLaterReplies(undone *sendUndo, later []*TicketEntry, stillWaiting []string, regrouped bool) {
	for _, e := range later {
		t := s.loadTicket(e.Ticket)
		answers := !regrouped && !e.Unseen && e.Mail != OutFailed && e.Mail != OutUnconfirmed
		if to := e.answerRecipients(); len(to) > 0 && answers && t.Parent == 0 && !s.resolveTicket(t.Number).StaysOpenAfterReply(e.By) {
			unanswered := slices.Concat(t.Failed, stillWaiting)
			s.endWaits(t, e, func(addr string) bool { return containsAddress(to, addr) && !containsAddress(unanswered, addr) })
			put(s, e)
		}

		u := get[sendUndo](s, e.key())
		if u == nil {
			continue
		}

		between := slices.DeleteFunc(slices.Clone(later), func(o *TicketEntry) bool { return o.Seq > u.Seq })
		for i := range u.Tickets {
			for _, effect := range undone.Tickets {
				if next := &u.Tickets[i]; next.Number == effect.Number {
					next.Before.revertAddresses(effect, between)
					revertHandling(&next.Before, effect, between)
					next.After.revertAddresses(effect, later)
				}
			}
		}
		put(s, u)
	}
}

// scrubSendUndo removes the values of erased tickets from an undo record, and the person from the rest.
func (r *eraser) scrubSendUndo(u *sendUndo) {
	erased := func(number uint64) bool { return loadOr(r.tx, &Ticket{Number: number}).Erased() }
	u.Tickets = slices.DeleteFunc(u.Tickets, func(effect sendEffect) bool { return erased(effect.Number) })
	r.redact(u)
	putOrRemove(r.state, u, !erased(u.Ticket))
}
