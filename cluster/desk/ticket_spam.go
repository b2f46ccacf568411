// SPDX-License-Identifier: Apache-2.0

package desk

import "cmp"

// MarkSpam marks a ticket as spam, and files there what its sender later sends to the same
// department. If Not is set, it undoes both, and the ticket returns with everything received
// meanwhile.
type MarkSpam struct {
	Ticket uint64
	Not    bool
	Seen   uint64 // as SetTicketState.Seen
}

func (x *MarkSpam) apply(s *state) (Result, error) {
	t, err := s.ticket(x.Ticket)
	if err != nil {
		return Result{}, err
	}
	if t.Spam != x.Not {
		return Result{Ticket: t.Number}, nil
	}
	if err := s.checkSeen(t, x.Seen); err != nil && !x.Not {
		return Result{}, err
	}

	s.beginChange(t, false)
	closes := !x.Not && t.State != TicketClosed
	if x.Not {
		s.unmarkSpam(t)
	} else {
		s.markSpam(t)
	}

	result := s.updateState(t)
	announced := s.saveTicket(t, ValueSpam, "")
	if closes {
		s.notifyClosed(t, announced.Seq)
	}
	return result.and(announced), nil
}

// markSpam sets a ticket's spam flag and blocks its sender. The caller calls updateState.
func (s *state) markSpam(t *Ticket) {
	t.Spam = true
	s.endSnooze(t)
	s.blockSender(t)
}

// unmarkSpam clears a ticket's spam flag and unblocks its sender. The caller calls updateState.
func (s *state) unmarkSpam(t *Ticket) {
	if !t.Spam {
		return
	}
	t.Spam = false
	s.unblockSender(t)
}

// isSpamElsewhere reports whether another department than this one has marked a ticket as spam.
// Email to this department must not be filed there, because its staff would never see it.
func (s *state) isSpamElsewhere(number uint64, department string) bool {
	t := s.resolveTicket(number)
	return t != nil && t.Spam && t.Department != intakeDepartment(s.tx, department)
}

// deleteSpamText deletes the entries and subject of a masked ticket if it is spam, or belongs to a
// ticket that is.
func (s *state) deleteSpamText(t *Ticket) {
	if !t.Masked() || t.Erased() || t.Entries == 0 {
		return
	}
	if !t.Spam && t.Parent == 0 && t.Merged == 0 {
		return
	}

	if root := s.resolveTicket(cmp.Or(t.Parent, t.Number)); root != nil && root.Spam {
		removeText(s, t, entrySeq, clearTicketText)
	}
}
