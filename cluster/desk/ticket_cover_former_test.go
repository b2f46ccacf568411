// SPDX-License-Identifier: Apache-2.0

package desk_test

import (
	"testing"
	"time"

	"refdesk/cluster/desk"
)

// formerRotaDesk has a rota on which every day is Ana's day off, and a pending ticket of hers. Ben is her
// deputy.
type formerRotaDesk struct {
	*testStore
	ticket uint64
}

func newFormerRotaDesk(t *testing.T, level uint64) *formerRotaDesk {
	s := &formerRotaDesk{testStore: newStoreAtLevel(t, level)}
	s.ticket = s.receiveMail(miaAddress, desk.AuthPass, nil).Ticket
	s.do(ana, &desk.SetOutOfOffice{OutOfOffice: desk.OutOfOffice{Deputy: "ben"}})
	s.do(lena, &desk.AssignTicket{Ticket: s.ticket, To: "ana"})
	s.do(lena, &desk.ReplyTicket{Ticket: s.ticket, Text: "Ana will help."})
	s.setLastShift("reference", -100)
	s.setCalendar(30 * day)
	return s
}

// setLastShift gives Ana daily shifts that end some days from today.
func (s *formerRotaDesk) setLastShift(department string, days int) {
	last := desk.DayOf(s.Now().Std().AddDate(0, 0, days))
	x := &desk.SetRota{Department: department}
	x.Shifts = []desk.Shift{{Staff: "ana", Days: 127, Every: 1, First: last - 5, Last: last, From: 540, To: 600}}
	s.view(node, func(r desk.Reader) { x.Version = must1(r.Rota(department)).Version })
	s.do(byAdmin, x)
}

func (s *formerRotaDesk) setCalendar(length time.Duration) {
	days := desk.Interval{From: s.Now(), To: s.Now().Add(length)}
	s.do(node, &desk.SetCalendar{Calendar: desk.Calendar{
		Department: "reference",
		Open:       []desk.Interval{days},
		Shifts:     []desk.ShiftInterval{{Staff: "ben", Interval: days}},
		Days:       []desk.RotaDay{{Interval: days, Off: []string{"ana"}}},
	}})
}

// reply makes Ana answer another ticket.
func (s *formerRotaDesk) reply() *desk.UndoReply {
	n := s.receiveMail("leo@patron.test", desk.AuthPass, nil).Ticket
	return &desk.UndoReply{Ticket: n, Entry: s.do(ana, &desk.ReplyTicket{Ticket: n, Text: "Yes."}).Entry}
}

func (s *formerRotaDesk) patronWrites() {
	s.receiveMail(miaAddress, desk.AuthPass, nil, desk.MailCandidate{Kind: desk.ByToken, Ticket: s.ticket})
}

func (s *formerRotaDesk) assertAssignee(want string) {
	s.t.Helper()
	if k := s.ticketNumber(s.ticket); k.Assignee != want || (k.KeptFor == "ana") != (want != "ana") {
		s.t.Errorf("got assignee %q, kept for %q; want %q", k.Assignee, k.KeptFor, want)
	}
}

func TestFormerRotaMemberKeepsTickets(t *testing.T) {
	for name, c := range map[string]struct {
		before func(*formerRotaDesk)
		want   string
	}{
		"no reply":          {func(s *formerRotaDesk) { must(s.t, s.Connect("ana")) }, "ben"},
		"a note":            {func(s *formerRotaDesk) { s.do(ana, &desk.AddNote{Ticket: s.ticket, Text: "Hm"}) }, "ben"},
		"six days ago":      {func(s *formerRotaDesk) { s.reply(); s.advance(6 * day) }, "ana"},
		"seven days ago":    {func(s *formerRotaDesk) { s.reply(); s.advance(7 * day) }, "ben"},
		"undone":            {func(s *formerRotaDesk) { s.do(ana, s.reply()) }, "ben"},
		"one of two":        {func(s *formerRotaDesk) { s.reply(); s.advance(day); s.do(ana, s.reply()) }, "ana"},
		"shift 29 days ago": {func(s *formerRotaDesk) { s.reply(); s.setLastShift("reference", -29) }, "ana"},
		"shift 28 days ago": {func(s *formerRotaDesk) { s.reply(); s.setLastShift("reference", -28) }, "ben"},
		"a later shift":     {func(s *formerRotaDesk) { s.reply(); s.setLastShift("reference", 200) }, "ben"},
		"a shift elsewhere": {func(s *formerRotaDesk) {
			s.do(byAdmin, &desk.SetStaff{Staff: employee("ana", desk.RoleOperator, "reference", "digital")})
			s.reply()
			s.setLastShift("digital", 200)
		}, "ben"},
		"a return date": {func(s *formerRotaDesk) {
			s.reply()
			s.do(ana, &desk.SetOutOfOffice{OutOfOffice: desk.OutOfOffice{Until: s.Now().Add(day), Deputy: "ben"}})
		}, "ben"},
	} {
		t.Run(name, func(t *testing.T) {
			s := newFormerRotaDesk(t, desk.Level)
			c.before(s)
			s.patronWrites()
			s.assertAssignee(c.want)
		})
	}
}

func TestFormerRotaMemberStopsReplying(t *testing.T) {
	start := func(t *testing.T) *formerRotaDesk {
		s := newFormerRotaDesk(t, desk.Level)
		s.reply()
		s.patronWrites()
		s.advance(7*day - time.Minute)
		s.assertAssignee("ana")
		return s
	}

	t.Run("each reply starts another week", func(t *testing.T) {
		s := start(t)
		s.reply()
		s.advance(6 * day)
		s.assertAssignee("ana")
		s.advance(day)
		s.assertAssignee("ben")
	})

	t.Run("an undone reply does not", func(t *testing.T) {
		s := start(t)
		s.do(ana, s.reply())
		s.advance(time.Minute)
		s.assertAssignee("ben")
	})

	t.Run("the calendar is out of date", func(t *testing.T) {
		s := start(t)
		s.setCalendar(time.Second)
		s.advance(time.Hour)
		s.setCalendar(day)
		s.assertAssignee("ben")
	})

	t.Run("a day off moves no waiting ticket", func(t *testing.T) {
		s := start(t)
		s.setLastShift("reference", 3)
		s.advance(time.Hour)
		s.assertAssignee("ana")
	})
}
