// SPDX-License-Identifier: Apache-2.0

package desk_test

import (
	"slices"
	"testing"
	"time"

	"refdesk/cluster/desk"
)

// greetedChat returns a chat that Ana has claimed and written in.
func (s *testStore) greetedChat(email string) uint64 {
	chat := s.openPatronChat(mia, email)
	s.do(ana, &desk.ClaimChat{Chat: chat})
	s.postChatMessage(ana, chat, "Welcome to the library!")
	return chat
}

func (s *testStore) expectWrapUps(want ...uint64) {
	s.t.Helper()
	s.view(node, func(r desk.Reader) {
		var got []uint64
		for _, chat := range r.ChatsToWrapUp("ana") {
			got = append(got, chat.Number)
		}
		if !slices.Equal(got, want) {
			s.t.Errorf("chats to wrap up = %v, want %v", got, want)
		}
	})
}

func TestWrapUpOutcomes(t *testing.T) {
	const chat = 1
	tags := []string{"renewals"}
	for name, tc := range map[string]struct {
		by                      desk.Actor
		command                 desk.Command
		wrapUp, missed, tickets []uint64
	}{
		"close":            {by: ana, command: &desk.CloseChat{Chat: chat, Tags: tags}},
		"tag":              {by: ana, command: &desk.TagChat{Chat: chat, Tags: tags}},
		"colleague's tag":  {by: ben, command: &desk.TagChat{Chat: chat, Tags: tags}, wrapUp: []uint64{chat}},
		"break":            {by: ana, command: &desk.SetDuty{For: time.Hour}, wrapUp: []uint64{chat}},
		"follow up":        {by: ana, command: &desk.FollowUpChat{Chat: chat}, missed: []uint64{chat}},
		"end shift":        {by: ana, command: &desk.EndShift{}, missed: []uint64{chat}},
		"off duty":         {by: ana, command: &desk.SetDuty{}, missed: []uint64{chat}},
		"owner disabled":   {by: byAdmin, command: &desk.DisableStaff{Account: "ana"}, missed: []uint64{chat}},
		"ticket":           {by: ana, command: &desk.OpenTicket{Chat: chat}, tickets: []uint64{2}},
		"patron's address": {by: mia, command: &desk.SetContact{Chat: chat, Email: miaAddress}, tickets: []uint64{2}},
		"patron returns":   {by: mia, command: &desk.PostChatMessage{Chat: chat, Text: "One more thing"}},
	} {
		t.Run(name, func(t *testing.T) {
			s := newShift(t)
			s.greetedChat(miaAddress)
			s.postChatMessage(mia, chat, "diolch yn fawr")
			s.do(mia, &desk.LeaveChat{Chat: chat})
			s.advance(16 * time.Minute)
			s.expectWrapUps(chat)
			s.expectMissed()
			s.expectOn("")

			s.do(tc.by, tc.command)
			s.expectWrapUps(tc.wrapUp...)
			s.view(ben, func(r desk.Reader) {
				missed := r.CountMissed(0)
				tickets := len(r.Tickets(desk.TicketFilter{Waiting: true}))
				if missed != len(tc.missed) || tickets != len(tc.tickets) {
					t.Errorf("got %d missed chats and %d tickets, want %v and %v", missed, tickets, tc.missed, tc.tickets)
				}
			})
		})
	}
}

func TestUndecidedChatMovesToMissedAfterADay(t *testing.T) {
	s := newShift(t)
	chat := s.greetedChat("")
	s.advance(15 * time.Minute)
	s.assertRefused(ana, &desk.CloseChat{Chat: chat}, desk.NeedsTag)
	s.closeChat(ana, chat)
	s.do(ana, &desk.UndoChat{Chat: chat})

	s.advance(day - time.Second)
	s.expectWrapUps(chat)
	s.advance(time.Second)
	s.expectWrapUps()
	s.expectMissed(chat)
	s.view(ana, func(r desk.Reader) {
		if r.ChatStats(must1(r.Chat(chat))).Missed {
			t.Error("the statistics count it as missed")
		}
	})
}

func TestPatronWhoLeavesAfterHandOverIsMissed(t *testing.T) {
	for _, handOver := range []desk.Command{
		&desk.ReleaseChat{Chat: 1}, &desk.TransferChat{Chat: 1, Department: "digital"}, &desk.TransferChat{Chat: 1, To: "ben"},
	} {
		s := newShift(t)
		must(t, s.Connect("dora"))
		chat := s.greetedChat("")
		if s.do(ana, handOver).Staff == "ben" {
			s.do(ben, &desk.AcceptTransfer{Chat: chat})
		}

		s.do(mia, &desk.LeaveChat{Chat: chat})
		s.advance(time.Hour)
		if got := s.chatNumber(chat).List(); got != desk.Missed {
			t.Errorf("after %+v the chat is %s, want missed", handOver, got)
		}
	}
}

func TestPromisedWaitOutlastsReplies(t *testing.T) {
	s := newShift(t)
	chat := s.greetedChat("")
	s.do(ana, &desk.PromiseWait{Chat: chat, Minutes: 20})
	s.postChatMessage(ana, chat, "Off to the stacks.")
	s.advance(19 * time.Minute)
	if got := s.chatNumber(chat); got.State != desk.Claimed || got.Promise.Until == 0 {
		t.Fatalf("the chat is %s with promise %+v, want it claimed with a promise", got.State, got.Promise)
	}

	s.advance(time.Minute)
	if got := s.chatNumber(chat); got.Promise.Until != 0 || got.Lapsed != 0 {
		t.Errorf("promise = %+v, lapsed at %d; want it to end without lapsing", got.Promise, got.Lapsed)
	}
	s.advance(15 * time.Minute)
	s.expectWrapUps(chat)
}

func TestHandedOverTicketStaysOpen(t *testing.T) {
	const passedOn = "I've passed this on."
	const ticket = 2
	own := &desk.OpenTicket{Chat: 1, Answer: passedOn}
	for name, tc := range map[string]struct {
		commands []desk.Command
		assignee string
		answerer string
	}{
		"created for a colleague":  {[]desk.Command{&desk.OpenTicket{Chat: 1, Assignee: "ben", Answer: passedOn}}, "ben", "ben"},
		"created for a department": {[]desk.Command{&desk.OpenTicket{Chat: 1, Department: "digital", Answer: passedOn}}, "", "dora"},
		"assigned after the reply": {[]desk.Command{own, &desk.AssignTicket{Ticket: ticket, To: "ben"}}, "ben", "ben"},
		"moved after the reply":    {[]desk.Command{own, &desk.AssignTicket{Ticket: ticket, Department: "digital"}}, "", "dora"},
		"assigned before the reply": {[]desk.Command{
			&desk.OpenTicket{Chat: 1}, &desk.AssignTicket{Ticket: ticket, To: "ben"}, &desk.ReplyTicket{Ticket: ticket, Text: passedOn},
		}, "ben", "ben"},
	} {
		t.Run(name, func(t *testing.T) {
			s := newShift(t)
			s.greetedChat(miaAddress)
			for _, c := range tc.commands {
				s.do(ana, c)
			}

			if got := s.ticketNumber(ticket); got.State != desk.TicketOpen || got.Assignee != tc.assignee {
				t.Errorf("the ticket is %s with %q, want open with %q", got.State, got.Assignee, tc.assignee)
			}
			s.view(node, func(r desk.Reader) {
				if !slices.ContainsFunc(must1(r.Entries(ticket, 0, 0)), func(e *desk.TicketEntry) bool { return e.Target != "" }) {
					t.Error("the thread does not show the move")
				}
			})

			s.do(desk.StaffActor(tc.answerer, ""), &desk.ReplyTicket{Ticket: ticket, Text: "Here it is."})
			if got := s.ticketNumber(ticket).State; got != desk.TicketPending {
				t.Errorf("after the answer the ticket is %s, want pending", got)
			}
		})
	}
}

func TestMovingATicketBackEndsTheHandOver(t *testing.T) {
	s := newShift(t)
	s.do(byAdmin, &desk.SetStaff{Staff: employee("ana", desk.RoleOperator, "reference", "digital")})
	n := s.receiveMail(miaAddress, desk.AuthPass, nil).Ticket

	s.do(ana, &desk.AssignTicket{Ticket: n, Department: "digital"})
	s.do(ana, &desk.AssignTicket{Ticket: n, Department: "reference"})
	s.do(ana, &desk.ReplyTicket{Ticket: n, Text: "Here it is."})
	if got := s.ticketNumber(n).State; got != desk.TicketPending {
		t.Errorf("the ticket is %s, want pending", got)
	}
}
