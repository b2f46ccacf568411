// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"cmp"
	"slices"
)

// A ticket's state is derived from its other fields, and only updateState sets it:
//
//   - TicketNew, TicketOpen: staff have to act. A participant is waiting for a reply
//     (Ticket.Waiting), an email is held, there is an OpenReason, or staff keep the ticket open
//     (Ticket.LeftAs is TicketOpen).
//   - TicketPending, TicketClosed: no one is waiting, so the ticket is in the resting state that
//     staff chose (Ticket.LeftAs).
//
// A participant's message starts a wait, and a reply to them ends it. If the reply is withdrawn or
// not delivered, the wait resumes. "No answer needed" counts as a reply.

// ReplyWait records that a participant is waiting for a reply.
type ReplyWait struct {
	Ticket uint64 // set only if an entry of another ticket ended this wait (TicketEntry.Ended)
	Email  string `text:"name"` // in lower case; "" = the requester, whatever their address is
	Entry  uint64 // their first unanswered entry
	Last   uint64 // sequence number of their newest message
	Since  Time

	InChat bool `since:"5"` // it covers only chat messages, and moves back to the chat if that resumes
}

// waitKey returns the value of ReplyWait.Email for an address.
func (t *Ticket) waitKey(addr string) string {
	if sameAddress(t.Address(), addr) {
		return ""
	}
	return lower(addr)
}

// addWait adds a wait, or merges it into the participant's existing one.
func (t *Ticket) addWait(w ReplyWait) {
	i := slices.IndexFunc(t.Waiting, func(o ReplyWait) bool { return o.Email == w.Email })
	if i < 0 {
		t.Waiting = append(t.Waiting, w)
		return
	}

	o := &t.Waiting[i]
	o.Entry = min(o.Entry, w.Entry)
	o.Since = min(o.Since, w.Since)
	o.Last = max(o.Last, w.Last)
	o.InChat = false
}

// requesterWait returns the requester's wait, or nil.
func (t *Ticket) requesterWait() *ReplyWait {
	if i := slices.IndexFunc(t.Waiting, func(w ReplyWait) bool { return w.Email == "" }); i >= 0 {
		return &t.Waiting[i]
	}
	return nil
}

// returnToStaff makes sure that available staff see a ticket that needs a reply: it ends any snooze,
// and arranges cover if the assignee is out of office. t must be the merge root.
func (s *state) returnToStaff(t *Ticket) {
	if t.Parent != 0 {
		return // reportToParent returns its host
	}

	if t.SnoozedUntil != 0 {
		s.unsnooze(t)
	}
	s.recallTicket(t)
	s.cover(t)
}

// setRestingState sets the state that a ticket has while no one is waiting. The caller must then call
// updateState or add an entry.
func (s *state) setRestingState(t *Ticket, resting TicketState) {
	t.LeftAs = resting
	t.LeftAt = s.now
}

// needsAnswer reports whether an entry is a patron's message that needs a reply.
func (e *TicketEntry) needsAnswer() bool {
	return e.From == FromPatron && !e.Auto && e.Held == NotHeld && e.isMessage()
}

// isIncoming reports whether an entry is a person's message that staff have to read.
func (e *TicketEntry) isIncoming() bool {
	return e.needsAnswer() || (e.Held != NotHeld && !e.Auto)
}

// answerRecipients returns the recipients of a staff reply, or nil for other entries.
func (e *TicketEntry) answerRecipients() []string {
	switch {
	case e.From != FromStaff || e.Held != NotHeld:
	case e.Kind == EntryPublic:
		return e.Recipients
	case e.Kind == EntryMailIn: // sent from a colleague's mail client
		return e.Cc
	}
	return nil
}

// noAnswer is the What of the system entry that records "no answer needed".
const noAnswer = "no-answer"

// noAnswerUndone replaces noAnswer when staff reopen the ticket.
const noAnswerUndone = "no-answer-undone"

// updateWaits starts or ends waits for a new entry. The caller stores the entry and its ticket.
func (s *state) updateWaits(t *Ticket, e *TicketEntry) {
	if t.Parent != 0 {
		s.reportToParent(t, e)
		return
	}

	to := e.answerRecipients()
	root := s.resolveTicket(t.Number)
	if root == nil {
		return
	}
	if root.Number != t.Number && !slices.Contains(root.Parts, t.Number) { // it was merged below level 4
		root.Parts = append(root.Parts, t.Number)
		put(s, root)
	}
	if e.isIncoming() {
		s.returnToStaff(root)
	}

	s.markLateAnswer(t, e)
	s.countReply(e)
	if len(to) > 0 && root.StaysOpenAfterReply(e.By) {
		e.interim = true
		s.keepTicketOpen(root)
	}
	if len(to) > 0 && !e.interim {
		if e.closes || root.SnoozedUntil == 0 {
			s.endSnooze(root)
		}
		s.settleReasons(e)
		s.unmarkSpam(root) // a ticket that staff answer is not spam
	}

	switch {
	case e.needsAnswer():
		t.addWait(ReplyWait{Email: t.waitKey(e.Email), Entry: e.N, Last: e.Seq, Since: e.At})
	case e.What == noAnswer:
		s.endWaits(t, e, func(string) bool { return true })
		t.NoAnswer = e.N
	case len(to) > 0:
		isAnswer := !e.interim && !s.keepsMissedChatListed(root, e)
		s.endWaits(t, e, func(addr string) bool { return isAnswer && containsAddress(to, addr) })
		t.AnsweredAt = e.At
	}
}

// keepsMissedChatListed reports whether e is a holding reply in a merge root that is on the missed list. It
// ends no wait, so that the ticket stays open and listed, unless staff close the ticket with it.
func (s *state) keepsMissedChatListed(root *Ticket, e *TicketEntry) bool {
	return e.Holding && !e.closes && root.UnansweredMissedChat()
}

// endWaits ends the waits of the addresses that e answers, unless they have written again since e.
func (s *state) endWaits(t *Ticket, e *TicketEntry, answers func(addr string) bool) {
	root := s.resolveTicket(t.Number)
	if root == nil {
		return
	}

	root.NoAnswer = 0
	for _, part := range s.withMerged(root) {
		var left []ReplyWait
		for _, w := range part.Waiting {
			if w.Last > e.Seq || !answers(cmp.Or(w.Email, part.Address())) {
				left = append(left, w)
				continue
			}
			if part.Number != e.Ticket {
				w.Ticket = part.Number
			}

			w.InChat = false // the chat counts it as dealt with
			e.Ended = append(e.Ended, w)
		}

		if len(left) < len(part.Waiting) && e.What != noAnswer {
			part.AnsweredAt = e.At
		}

		part.Waiting = left
		put(s, part)
	}
}

// restoreAnswer ends a reply's waits again, after it was resent or turned out to be delivered.
func (s *state) restoreAnswer(e *TicketEntry) {
	s.markAnswerChanged(e)
	for _, w := range e.Ended {
		if t := s.loadTicket(cmp.Or(w.Ticket, e.Ticket)); t != nil {
			answered := func(o ReplyWait) bool { return o.Email == w.Email && o.Last < e.Seq }
			t.Waiting = slices.DeleteFunc(slices.Clone(t.Waiting), answered)
			put(s, t)
		}
	}

	s.endReasons(e.Ticket, func(r OpenReason) bool { return r.Kind == ReasonUndelivered && r.causedBy(e) })
	s.updateState(s.loadTicket(e.Ticket))
}

// replyFailed reopens a ticket because a reply may not have reached the addresses in missed (nil =
// all). The status that staff chose applies again once it is resent. t must be the merge root. The
// caller calls updateState.
func (s *state) replyFailed(t *Ticket, e *TicketEntry, missed []string) {
	if e == nil {
		s.revokeAnswer(t, e, missed)
		return
	}

	s.addReason(ReasonUndelivered, e)
	s.markAnswerChanged(e)
	s.resumeWaits(e, missed)
	s.returnToStaff(t)
}

// revokeAnswer reopens a ticket after a reply was withdrawn or did not reach the addresses in
// missed (nil = all), even if no one was waiting for it. t must be the merge root. The caller calls
// updateState.
func (s *state) revokeAnswer(t *Ticket, e *TicketEntry, missed []string) {
	if e != nil {
		s.resumeWaits(e, missed)
	}

	s.setRestingState(t, TicketOpen)
	if t.Assignee == s.staffActor() && t.Assignee != "" { // they are at work, whatever the rota says
		s.endSnooze(t)
	} else {
		s.returnToStaff(t)
	}
}

// resumeWaits restores the waits that e ended for the addresses in missed. If none matches, because
// an address was corrected or the DSN names another, it restores them all.
func (s *state) resumeWaits(e *TicketEntry, missed []string) {
	address := func(w ReplyWait) string {
		if t := s.loadTicket(cmp.Or(w.Ticket, e.Ticket)); t != nil {
			return cmp.Or(w.Email, t.Address())
		}
		return ""
	}

	all := !slices.ContainsFunc(e.Ended, func(w ReplyWait) bool { return containsAddress(missed, address(w)) })
	for _, w := range e.Ended {
		t := s.loadTicket(cmp.Or(w.Ticket, e.Ticket))
		if t == nil || t.Erased() {
			continue
		}
		if all || containsAddress(missed, address(w)) {
			w.Ticket = 0
			t.addWait(w)
			put(s, t)
			s.updateState(t) // it may have been unmerged from the entry's ticket
		}
	}
}

// withMerged returns t and the tickets merged into it, from the command's ticket cache, so the
// caller may modify them.
func (s *state) withMerged(t *Ticket) []*Ticket {
	all := []*Ticket{t}
	for _, n := range t.Parts {
		if part := s.loadTicket(n); part != nil {
			all = append(all, part)
		}
	}
	return all
}

// hasWaits reports whether t, or a ticket merged into it, has a waiting participant.
func (s *state) hasWaits(t *Ticket) bool {
	return slices.ContainsFunc(s.withMerged(t), func(part *Ticket) bool { return len(part.Waiting) > 0 })
}

// waitingAddresses returns the waiting participants of t and the tickets merged into it.
func (s *state) waitingAddresses(t *Ticket) (addresses []string) {
	for _, part := range s.withMerged(t) {
		for _, w := range part.Waiting {
			addresses = append(addresses, cmp.Or(w.Email, part.Address()))
		}
	}
	return addresses
}

// hasHeldMail reports whether t, or a ticket merged into it, has an email that awaits moderation.
func (s *state) hasHeldMail(t *Ticket) bool {
	return slices.ContainsFunc(s.withForwards(t), func(part *Ticket) bool {
		return scanFirst[heldMail](s.tx, Range{Prefix: string(ticketKey(part.Number))}) != nil
	})
}

// waitingSince returns when t, or a ticket merged into it, began to wait for staff, or 0 if none is
// waiting.
func (s *state) waitingSince(t *Ticket) (since Time) {
	earlier := func(at Time) {
		if since == 0 || at < since {
			since = at
		}
	}

	for _, part := range s.withForwards(t) {
		for _, w := range part.Waiting {
			earlier(w.Since)
		}
		if m := scanFirst[heldMail](s.tx, Range{Prefix: string(ticketKey(part.Number))}); m != nil {
			earlier(m.At)
		}
	}

	if since != 0 {
		return since
	}

	if t.LeftAs == TicketOpen {
		earlier(t.LeftAt)
	}
	for _, r := range openReasons(s.tx, s.withMerged(t)) {
		earlier(r.Since)
	}
	return since
}

// updateState derives and stores the state of t's merge root or host. Call it after changing any
// field that the state depends on.
func (s *state) updateState(t *Ticket) Result {
	t = s.resolveTicket(cmp.Or(t.Parent, t.Number))
	if t == nil {
		return Result{}
	}

	t.WaitingSince = s.waitingSince(t)
	if t.WaitingSince == 0 && !t.AsksIfAnswered() {
		t.HandedOverBy = ""
		s.endCover(t)
	} else {
		s.unassignOrphaned(t)
	}

	wasAnswered := func(part *Ticket) bool { return part.AnsweredAt != 0 }
	to := t.LeftAs
	switch {
	case t.Spam:
		to = TicketClosed
	case t.WaitingSince != 0 && slices.ContainsFunc(s.withMerged(t), wasAnswered):
		to = TicketOpen
	case t.WaitingSince != 0:
		to = TicketNew
	}

	if to != TicketClosed || len(t.Parts) > 0 {
		s.endQuiet(t, false)
	}
	if to == t.State {
		put(s, t)
		return Result{}
	}

	t.setState(to, s.now)
	put(s, t)
	return s.emitTicket(t, Event{Kind: TicketChanged, Staff: s.staffActor(), Value: ValueState, To: string(to)})
}

// ReplyWaits lists the waits of a ticket and those merged into it, with Ticket and Email filled in.
func (r Reader) ReplyWaits(t *Ticket) (out []ReplyWait) {
	for _, part := range withMerged(r.src, t) {
		for _, w := range part.Waiting {
			w.Ticket = part.Number
			w.Email = cmp.Or(w.Email, part.Address())
			out = append(out, w)
		}
	}
	return out
}

// NeedsNoAnswer reports whether staff closed the ticket as "no answer needed".
func (t *Ticket) NeedsNoAnswer() bool {
	return t.NoAnswer != 0 && t.State == TicketClosed && !t.Spam && !t.Masked()
}
