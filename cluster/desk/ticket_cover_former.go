// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"slices"
	"time"
)

// For staff whose shifts have ended, every day is a day off on the rota, since they may have left. Those
// who still reply to tickets have not, so they keep their tickets for a week after each reply.

const (
	formerAfterDays = 28                 // since the last shift
	replyCountsFor  = 7 * 24 * time.Hour // as a sign of being at work
)

// rotaStanding reports whether the rotas of p's departments have a shift of theirs, and whether all such
// shifts were more than formerAfterDays ago. Apply knows no time zones, so it goes by the date in UTC.
func (s *state) rotaStanding(p *Staff) (onRota, former bool) {
	since := DayOf(s.now.Std().UTC()) - formerAfterDays
	for _, id := range p.Departments {
		for _, shift := range ActiveShifts(loadOr(s.tx, &Rota{Department: id}).Shifts) {
			if shift.Staff == p.Account && shift.occursSince(since) {
				return true, false
			}
			onRota = onRota || shift.Staff == p.Account
		}
	}
	return onRota, onRota
}

// occursSince reports whether the shift takes place on a day or later. A series that runs for over a year
// from then is assumed to.
func (s *Shift) occursSince(since Day) bool {
	if s.Last == 0 || s.Last > since+366 {
		return true
	}
	for day := max(since, s.First); day <= s.Last; day++ {
		if s.On(day) {
			return true
		}
	}
	return false
}

// repliesCountUntil returns when the person's last reply stops counting, or 0 if none is recorded.
func (d *Duty) repliesCountUntil() Time {
	if len(d.Replies) == 0 {
		return 0
	}
	return slices.Max(d.Replies).Add(replyCountsFor)
}

// worksWithoutShifts reports whether p still replies to tickets although their shifts ended long ago.
func (s *state) worksWithoutShifts(p *Staff, duty *Duty) bool {
	if duty.repliesCountUntil() <= s.now {
		return false
	}
	_, former := s.rotaStanding(p)
	return former
}

// countReply adds an entry to its author's Duty.Replies, if it is a new reply.
func (s *state) countReply(e *TicketEntry) {
	if !s.isNewReply(e) {
		return
	}

	duty := loadDuty(s.tx, e.By)
	duty.Replies = append(slices.Clone(duty.Replies), s.now)
	for len(duty.Replies) > 1 && s.now.Sub(duty.Replies[1]) > s.timeout(TimeoutMailHold) {
		duty.Replies = duty.Replies[1:]
	}

	put(s, duty)
	s.checkReplies(e.By)
}

// uncountReply reverses countReply for a reply that is withdrawn.
func (s *state) uncountReply(e *TicketEntry) {
	duty := loadDuty(s.tx, e.By)
	i := slices.Index(duty.Replies, e.At)
	if i < 0 || !e.isOwnReply() {
		return
	}

	duty.Replies = slices.Delete(slices.Clone(duty.Replies), i, i+1)
	put(s, duty)
	if timer := get[Timer](s, (&Timer{Kind: TimerReplies, Name: e.By}).key()); timer != nil && len(duty.Replies) > 0 {
		timer.At = max(s.now, duty.repliesCountUntil())
		put(s, timer)
	}
}

// checkReplies sets the timer for when an account's last reply stops counting. After that time, it passes
// on the waiting tickets if the account's shifts ended long ago.
func (s *state) checkReplies(account string) {
	p := get[Staff](s, staffKey(account))
	if p == nil {
		return
	}

	duty := loadDuty(s.tx, account)
	onRota, former := s.rotaStanding(p)
	if until := duty.repliesCountUntil(); until > s.now {
		putOrRemove(s, &Timer{Kind: TimerReplies, Name: account, At: until}, onRota)
		return
	}
	if former && !s.isOutOfOffice(p, duty) {
		return // they are on duty, or the calendar is out of date; the next calendar checks again
	}

	duty.Replies = nil
	put(s, duty)
	if former {
		s.coverWaiting(account)
	}
}

// checkRepliesOf runs checkReplies for the members of a department whose calendar has changed.
func (s *state) checkRepliesOf(department string) {
	for _, p := range membersOf(s.tx, department) {
		if len(loadDuty(s.tx, p.Account).Replies) > 0 {
			s.checkReplies(p.Account)
		}
	}
}
