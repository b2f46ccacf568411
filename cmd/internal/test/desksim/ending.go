// SPDX-License-Identifier: Apache-2.0

package desksim

import (
	"cmp"
	"time"

	"refdesk/cluster/desk"
)

// finish ends a history: the queues drain, staff finish the work that their lists show, and years pass.
func (s *simulation) finish() {
	s.step = historySteps + 1
	s.lastID = 0

	for _, stage := range []struct {
		run   func()
		phase phase
	}{
		{s.drainQueues, queuesDrained},
		{s.outliveRetention, retentionOver},
		{func() { s.pass((desk.DefaultTextYears + 1) * 366 * day) }, textsExpired},
	} {
		if s.failure == nil {
			stage.run()
			s.check(stage.phase)
		}
	}
}

// drainQueues sends patrons and staff home, and delivers all that is queued.
func (s *simulation) drainQueues() {
	for _, chat := range matching(s, isOpenChat) {
		s.do(desk.PatronActor(chat.Token), &desk.LeaveChat{Chat: chat.Number})
	}
	for _, session := range matching(s, func(o *desk.Session) bool { return o.Ended == 0 }) {
		s.asNode(&desk.CloseSession{ID: session.ID})
	}

	for _, running := range matching(s, func(i *desk.Import) bool { return i.State == desk.ImportRunning }) {
		s.asNode(&desk.EndImport{ID: running.ID})
	}
	for _, undoing := range matching(s, func(i *desk.Import) bool { return i.State == desk.ImportUndoing }) {
		s.finishJob(&desk.ContinueUndo{ID: undoing.ID})
	}

	s.wait(10 * time.Minute)
	s.deliverAll()
}

func isOpenChat(c *desk.Chat) bool { return c.State == desk.Waiting || c.State == desk.Claimed }

// outliveRetention lets every retention period end. Tickets that wait for the patron are left to close
// automatically. Email rules are settings, which never expire, so an admin removes them.
func (s *simulation) outliveRetention() {
	for _, stored := range matching(s, func(d *desk.Department) bool { return d.CloseAfter == 0 || len(d.EmailRules) > 0 }) {
		d := *stored
		d.SetCloseAfter(cmp.Or(d.CloseAfter, desk.DefaultCloseAfter))
		d.EmailRules = nil
		s.do(cliActor, &desk.SetDepartment{Department: d})
	}

	s.pass(31 * day)
	s.check(stepDone)

	for range 2 { // tickets may come back instead of closing
		s.deliverAll()
		s.closeListedWork()
		s.pass((desk.DefaultRetentionDays + desk.DefaultCloseAfter + 1) * day)
	}
}

// closeListedWork has a new admin close the chats and tickets that wait for staff.
func (s *simulation) closeListedWork() {
	admin := desk.StaffActor("last", "")
	if s.storedStaff(admin.ID).Account == "" {
		s.do(cliActor, &desk.SetStaff{Staff: desk.Staff{Account: admin.ID, Name: "Last", PublicName: "Last", Role: desk.RoleAdmin}})
	}

	for _, urgent := range matching[desk.UrgentChat](s, nil) {
		s.do(admin, &desk.ResolveUrgent{Chat: urgent.Chat})
	}
	for _, chat := range matching(s, func(c *desk.Chat) bool { return c.State == desk.Claimed }) {
		s.do(cliActor, &desk.CloseChat{Chat: chat.Number, Force: true, Tags: []string{"renewals"}})
	}
	for _, e := range matching(s, isHeld) {
		s.do(admin, &desk.DismissEntry{Ticket: e.Ticket, Entry: e.N})
	}
	for _, t := range s.reader().Tickets(desk.TicketFilter{State: desk.ListSnoozed}) {
		s.do(admin, &desk.SnoozeTicket{Ticket: t.Number})
	}
	for _, t := range s.reader().Tickets(desk.TicketFilter{Waiting: true, Checks: true}) {
		s.do(admin, &desk.SetTicketState{Ticket: t.Number, State: desk.TicketClosed, NoAnswer: true})
	}
}

func isHeld(e *desk.TicketEntry) bool { return e.Held != desk.NotHeld && e.Held != desk.HeldDismissed }
