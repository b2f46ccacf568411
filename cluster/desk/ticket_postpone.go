// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"strconv"
	"time"
)

// maxPostponed is how far a ticket can be put off.
const maxPostponed = 366 * 24 * time.Hour

// PostponeTicket takes a ticket off the list until a moment, or until its patron writes. Without Until it is back at once. It is refused as
// NewerLine if something has come in that the actor hasn't seen.
type PostponeTicket struct {
	Ticket uint64
	Until  Time
	Seen   uint64 // as SetTicketState.Seen
}

func (x *PostponeTicket) apply(s *state) (Reply, error) {
	t, err := s.ticket(x.Ticket)
	if err != nil {
		return Reply{}, err
	}
	if x.Until != 0 && (x.Until <= s.now || x.Until.Sub(s.now) > maxPostponed) {
		return Reply{}, refuseField(Invalid, "until")
	}
	if err := s.checkSeen(t, x.Seen); err != nil {
		return Reply{}, err
	}
	s.endPostponement(t)
	if x.Until != 0 {
		s.notSpam(t)
		t.PostponedUntil, t.PostponedBy = x.Until, s.staffActor()
		put(s, postponedTimer(t))
	}
	return s.updateState(t).and(s.saveTicket(t, "postponed", "")), nil
}

// postponedTimer is the timer that brings a ticket back.
func postponedTimer(t *Ticket) *Due {
	return &Due{Kind: DuePostponed, At: t.PostponedUntil, Name: strconv.FormatUint(t.Number, 10)}
}

// endPostponement has a ticket be on the list of its state, without a mark that it is back. The caller stores it.
func (s *state) endPostponement(t *Ticket) {
	if t.PostponedUntil != 0 {
		remove(s, postponedTimer(t))
	}
	t.PostponedUntil, t.PostponedBy, t.Back = 0, "", false
}

// bringBack puts a ticket back on the list, marked as such. If it is nobody's, whoever put it off gets it. The caller stores it.
func (s *state) bringBack(t *Ticket) {
	if p := get[Staff](s, staffKey(t.PostponedBy)); t.Assignee == "" && p != nil && !p.Disabled && s.mayAnswer(p, t) {
		t.Assignee = p.Account
	}
	s.endPostponement(t)
	t.Back = true
}

// postponedDue brings a ticket back whose day has come. It is the library's turn then, whoever wrote last.
func (s *state) postponedDue(name string) Reply {
	number, _ := strconv.ParseUint(name, 10, 64)
	t := s.loadTicket(number)
	if t == nil || t.PostponedUntil == 0 || t.PostponedUntil > s.now {
		return Reply{}
	}
	by := t.PostponedBy
	s.bringBack(t)
	s.cover(t)
	t.Unread++
	s.leaveAs(t, TicketOpen)
	s.addEntry(t, TicketEntry{Kind: EntrySystem, From: FromSystem, By: by, What: "back"})
	s.noticeStaff(t, StaffBack, 0)
	return s.saveTicket(t, "back", "")
}
