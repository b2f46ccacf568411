// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"cmp"
	"slices"
)

// OpenReason is something other than a waiting participant that keeps a ticket open. It is stored in
// the ticket or forward of the entry that caused it, so it follows merges and unmerges. Each reason
// ends separately, and all end when staff close the ticket or set its status by hand.
type OpenReason struct {
	Kind  OpenReasonKind
	Cause EntryRef
	Since Time
}

// OpenReasonKind is the type of an OpenReason.
type OpenReasonKind string

// The kinds of reason.
const (
	ReasonUndelivered OpenReasonKind = "undelivered"  // until the reply is resent, confirmed or replaced
	ReasonAwaitsTeam  OpenReasonKind = "awaits-team"  // until the forward is answered or abandoned
	ReasonTeamReplied OpenReasonKind = "team-replied" // until staff reply to the patron
	ReasonUnchecked   OpenReasonKind = "unchecked"    // until no message has MayRepeat
)

func (r OpenReason) causedBy(e *TicketEntry) bool { return r.Cause == EntryRef{e.Ticket, e.N} }

func (t *Ticket) isOpenFor(kind OpenReasonKind) bool {
	return slices.ContainsFunc(t.OpenFor, func(r OpenReason) bool { return r.Kind == kind })
}

// addReason records that an entry keeps its ticket open. The caller calls updateState.
func (s *state) addReason(kind OpenReasonKind, e *TicketEntry) {
	s.storeReason(OpenReason{Kind: kind, Cause: EntryRef{e.Ticket, e.N}, Since: s.now})
}

func (s *state) storeReason(reason OpenReason) {
	t := s.loadTicket(reason.Cause.Ticket)
	same := func(r OpenReason) bool { return r.Kind == reason.Kind && r.Cause == reason.Cause }
	if t != nil && !slices.ContainsFunc(t.OpenFor, same) {
		t.OpenFor = append(slices.Clone(t.OpenFor), reason)
		put(s, t)
	}
}

// endReasons removes and returns the matching reasons in the thread that a ticket or forward belongs
// to. The caller calls updateState.
func (s *state) endReasons(number uint64, match func(OpenReason) bool) (ended []OpenReason) {
	root := s.hostTicket(number)
	if root == nil {
		return nil
	}

	for _, stored := range s.withForwards(root) {
		for _, r := range stored.OpenFor {
			if match(r) {
				ended = append(ended, r)
			}
		}
	}

	for _, r := range ended {
		t := s.loadTicket(r.Cause.Ticket)
		t.OpenFor = slices.DeleteFunc(slices.Clone(t.OpenFor), func(o OpenReason) bool { return o == r })
		put(s, t)
	}
	return ended
}

func everyReason(OpenReason) bool { return true }

// hostTicket returns the ticket that represents a ticket or forward on the lists, or nil.
func (s *state) hostTicket(number uint64) *Ticket {
	t := s.loadTicket(number)
	if t == nil {
		return nil
	}
	return s.resolveTicket(cmp.Or(t.Parent, t.Number))
}

// settleReasons ends the reasons that a reply to a patron or team deals with, and records them in
// the entry. The caller stores it.
func (s *state) settleReasons(e *TicketEntry) {
	to := e.answerRecipients()
	e.Settled = s.endReasons(e.Ticket, func(r OpenReason) bool {
		own := s.loadTicket(r.Cause.Ticket)
		switch {
		case e.closes:
			return true
		case r.Kind == ReasonUndelivered:
			return e.replaces(loadOr(s.tx, &TicketEntry{Ticket: own.Number, N: r.Cause.Entry}))
		case r.Kind == ReasonTeamReplied:
			return containsAddress(to, s.loadTicket(own.Parent).Address())
		}
		return false
	})
}

// replaces reports whether a reply makes up for an earlier one in its thread that failed.
func (e *TicketEntry) replaces(failed *TicketEntry) bool {
	sameRecipient := containsAddress(e.answerRecipients(), cmp.Or(failed.Recipients...))
	return sameRecipient || (e.Ticket == failed.Ticket && !e.Aside)
}

// revertReasons undoes the effect of a withdrawn reply. The caller stores the entry and calls
// updateState.
func (s *state) revertReasons(e *TicketEntry) {
	s.endReasons(e.Ticket, func(r OpenReason) bool { return r.causedBy(e) })
	for _, r := range e.Settled {
		s.storeReason(r)
	}
	e.Settled = nil
}

// updateForwardReasons handles a forward's new or admitted entry; what is its forwardEventFor.
func (s *state) updateForwardReasons(what string, e *TicketEntry) {
	switch what {
	case ForwardWritten:
		s.settleReasons(e)
		s.addReason(ReasonAwaitsTeam, e)
	case ForwardReplied:
		if e.Held != NotHeld {
			return // it may be forged, and keeps the ticket open until it is reviewed
		}
		s.endReasons(e.Ticket, func(r OpenReason) bool { return r.Cause.Ticket == e.Ticket && r.Kind != ReasonUndelivered })
		s.addReason(ReasonTeamReplied, e)
	}
}

// awaitSilentTeams makes a merge root wait for its unanswered forwards, and reports whether it has any.
// The caller calls updateState.
func (s *state) awaitSilentTeams(t *Ticket) (found bool) {
	for _, forward := range forwardsOf(s.tx, s.withMerged(t)...) {
		if e := unansweredMessage(s.tx, forward); e != nil {
			s.addReason(ReasonAwaitsTeam, e)
			found = true
		}
	}
	return found
}

// unansweredMessage returns the last message of a forward if staff wrote it and still want an answer,
// and otherwise nil.
func unansweredMessage(src ReadTx, forward *Ticket) *TicketEntry {
	for e := range each[TicketEntry](src, Range{Prefix: string(forward.key()), Desc: true}) {
		switch what := forwardEventFor(e); {
		case what == ForwardWritten && e.Mail != OutUndone:
			return e
		case what == ForwardReplied && e.Held == NotHeld, e.What == ForwardAbandoned:
			return nil
		}
	}
	return nil
}

// openReasons returns the reasons of a thread, given its merge root followed by the merged tickets.
// Those of erased tickets no longer count.
func openReasons(src ReadTx, parts []*Ticket) (reasons []OpenReason) {
	for _, part := range parts {
		if part.Erased() || parts[0].Erased() {
			continue
		}

		reasons = append(reasons, part.OpenFor...)
		for _, forward := range forwardsOf(src, part) {
			reasons = append(reasons, forward.OpenFor...)
		}
	}
	return reasons
}

// unfinished reports whether a merge root has work left: it waits for staff, is snoozed, or has a
// reply that has not left yet. Such a ticket is neither closed automatically nor masked.
func (s *state) unfinished(t *Ticket) bool {
	if t == nil {
		return false
	}
	if t.SnoozedUntil != 0 || (!t.Spam && s.waitingSince(t) != 0) {
		return true
	}

	for _, part := range s.withForwards(t) {
		for e := range each[TicketEntry](s.tx, Range{Prefix: string(part.key())}) {
			if s.inOutbox(e) {
				return true
			}
		}
	}
	return false
}

// inOutbox reports whether an entry is a reply that a sender has yet to finish with.
func (s *state) inOutbox(e *TicketEntry) bool {
	if e.Purpose != MailAnswer {
		return false
	}

	switch e.Mail {
	case OutToCompose:
		return true
	case OutQueued, OutDeferred, OutOutcomeUnknown:
		text := get[SMSOut](s, e.key())
		return s.mailOut(e.MailID) != nil || (text != nil && get[SMSNumber](s, smsNumberKey(text.Number)) != nil)
	}
	return false
}

// AwaitedForwards lists the unanswered forwards that keep a ticket open.
func (r Reader) AwaitedForwards(t *Ticket) []*Ticket {
	if t.State == TicketClosed {
		return nil
	}
	return slices.DeleteFunc(r.Forwards(t), func(forward *Ticket) bool { return !forward.isOpenFor(ReasonAwaitsTeam) })
}
