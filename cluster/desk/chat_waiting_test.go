// SPDX-License-Identifier: Apache-2.0

package desk_test

import (
	"slices"
	"testing"
	"time"

	"refdesk/cluster/desk"
)

var (
	mia = desk.PatronActor("mia")
	ben = desk.StaffActor("ben", "")
)

const miaAddress = "mia@patron.test"

// newShift is a desk of the newest level with Ana, Ben and Lena on duty. Lena is the contact for
// urgent chats.
func newShift(t *testing.T) *testStore {
	s := newTestStore(t)
	must(t, s.Admin(&desk.SetSetting{Setting: desk.Setting{Name: desk.UrgentContactsSetting, Value: "lena"}}))
	for _, account := range []string{"ana", "ben", "lena"} {
		must(t, s.Connect(account))
	}
	return s
}

// openPatronChat opens a chat as a patron and returns its number.
func (s *testStore) openPatronChat(who desk.Actor, email string) uint64 {
	s.t.Helper()
	return s.do(who, &desk.OpenChat{
		ID:         who.ID,
		Department: "reference",
		Question:   "How do I renew?",
		Email:      email,
		Node:       "n0",
	}).Chat
}

// postChatMessage advances the clock by a second, posts a message and returns its time.
func (s *testStore) postChatMessage(who desk.Actor, chat uint64, text string) desk.Time {
	s.t.Helper()
	s.advance(time.Second)
	s.do(who, &desk.PostChatMessage{Chat: chat, Kind: desk.TextMessage, Text: text})
	return s.Now()
}

func (s *testStore) advance(d time.Duration) { must(s.t, s.Advance(d)) }

func (s *testStore) closeChat(who desk.Actor, chat uint64) {
	s.t.Helper()
	s.do(who, &desk.CloseChat{Chat: chat, Tags: []string{"renewals"}})
}

func (s *testStore) chatNumber(n uint64) (chat *desk.Chat) {
	s.view(node, func(r desk.Reader) { chat = must1(r.Chat(n)) })
	return chat
}

func (s *testStore) ticketNumber(n uint64) (t *desk.Ticket) {
	s.view(node, func(r desk.Reader) { t = must1(r.Ticket(n)) })
	return t
}

func (s *testStore) expectWaiter(chat uint64, want desk.Waiter) {
	s.t.Helper()
	s.view(node, func(r desk.Reader) {
		if got := r.Waiter(must1(r.Chat(chat))); got != want {
			s.t.Errorf("the patron of chat %d waits as %+v, want %+v", chat, got, want)
		}
	})
}

func (s *testStore) expectMissed(want ...uint64) {
	s.t.Helper()
	s.view(ana, func(r desk.Reader) {
		var got []uint64
		for _, m := range r.MissedPage("", desk.PageRequest{Limit: 1000}).Rows {
			got = append(got, m.Number)
		}
		if n := r.CountMissed(100); !slices.Equal(got, want) || n != len(want) {
			s.t.Errorf("missed chats are %v, counted as %d; want %v", got, n, want)
		}
	})
}

// webhookTypes lists the message types queued for a webhook that subscribes to everything.
func (s *testStore) webhookTypes() (types []desk.WebhookType) {
	for {
		var m *desk.WebhookMessage
		s.view(node, func(r desk.Reader) {
			hook := must1(r.Webhook("all"))
			m, _, _, _ = r.WebhookMessage(&hook.Webhook, s.Now(), nil)
		})

		if m == nil {
			return types
		}

		types = append(types, m.Type)
		s.do(node, &desk.ReportWebhook{Webhook: m.Webhook, Seq: m.Seq, Accepted: true})
	}
}

func TestLaterChatLinesWaitInTicket(t *testing.T) {
	for _, noStore := range []bool{false, true} {
		s := newShift(t)
		chat := s.do(mia, &desk.OpenChat{
			ID:         "1",
			Department: "reference",
			Question:   "How?",
			Email:      miaAddress,
			Node:       "n0",
			NoStore:    noStore,
		}).Chat
		s.do(ana, &desk.ClaimChat{Chat: chat})
		ticket := s.do(ana, &desk.OpenTicket{Chat: chat, Answer: "Like this."}).Ticket
		s.expectWaiter(chat, desk.Waiter{})
		since := s.postChatMessage(mia, chat, "That didn't work.")
		s.postChatMessage(mia, chat, "It says blocked.")
		s.expectWaiter(chat, desk.Waiter{Channel: desk.WaitWithAssignee, Since: since, For: "ana"})
		s.expectOn("")

		s.closeChat(ana, chat)
		s.advance(time.Hour)
		s.expectOn("", ticket)
		s.expectMissed()
		s.view(ana, func(r desk.Reader) {
			k := must1(r.Ticket(ticket))
			entries := must1(r.Entries(ticket, 0, 0))
			if last := entries[len(entries)-1]; k.Since() != since || last.Text != "That didn't work.\nIt says blocked." || k.UnreadFor("ana") == 0 {
				t.Errorf("the ticket waits since %s with %d unread, and ends with %q", k.Since().Std(), k.UnreadFor("ana"), last.Text)
			}
		})
	}
}

func TestClosingAnAnsweredChatSaysThatNoAnswerIsNeeded(t *testing.T) {
	s := newShift(t)
	chat := s.openPatronChat(mia, miaAddress)
	s.do(ana, &desk.ClaimChat{Chat: chat})
	s.postChatMessage(ana, chat, "Online.")
	since := s.postChatMessage(mia, chat, "Thanks!")
	s.closeChat(ana, chat)
	s.expectOn("")
	s.expectMissed()
	s.do(ana, &desk.UndoChat{Chat: chat})
	s.expectWaiter(chat, desk.Waiter{Channel: desk.WaitWithAssignee, Since: since, For: "ana"})
}

// An emailed chat message may only say that the answer will follow.
func TestMailedLineKeepsThePromise(t *testing.T) {
	s := newShift(t)
	chat := s.openPatronChat(mia, miaAddress)
	s.do(ana, &desk.ClaimChat{Chat: chat})
	ticket := s.do(ana, &desk.OpenTicket{Chat: chat}).Ticket
	s.do(mia, &desk.LeaveChat{Chat: chat})
	s.postChatMessage(ana, chat, "I'll write to you tomorrow.")
	s.advance(5 * time.Minute)
	if s.ticketNumber(ticket).AnsweredAt == 0 {
		t.Fatal("the line wasn't mailed")
	}

	s.expectOn("", ticket)
}

func TestNewOwnerRestartsSilenceTimeout(t *testing.T) {
	s := newShift(t)
	chat := s.openPatronChat(mia, "")
	s.do(ana, &desk.ClaimChat{Chat: chat})
	s.postChatMessage(ana, chat, "Which book?")
	s.advance(14 * time.Minute)
	s.do(ana, &desk.TransferChat{Chat: chat, To: "ben"})
	s.do(ben, &desk.AcceptTransfer{Chat: chat})
	s.expectWaiter(chat, desk.Waiter{Channel: desk.WaitWithAssignee, Since: s.Now(), For: "ben"})
	s.advance(14 * time.Minute)
	s.postChatMessage(ben, chat, "Are you there?")
	s.advance(14 * time.Minute)
	if got := s.chatNumber(chat); got.State != desk.Claimed {
		t.Fatalf("the chat is %s", got.State)
	}

	s.advance(time.Minute)
	if got := s.chatNumber(chat); got.CloseReason != desk.EndedSilent {
		t.Errorf("after 15 minutes the chat is %s", got.State)
	}
	s.expectMissed()
}

func TestPatronWhoWaitsIsNotSilent(t *testing.T) {
	s := newShift(t)
	chat := s.openPatronChat(mia, "")
	s.do(ana, &desk.ClaimChat{Chat: chat})
	s.postChatMessage(ana, chat, "Which book?")
	since := s.postChatMessage(mia, chat, "Is Dune in?")
	s.do(mia, &desk.DetachPatron{Chat: chat, Node: "n0"})
	s.advance(8 * time.Minute)
	s.do(mia, &desk.AttachPatron{Chat: chat, Node: "n0"})
	s.advance(time.Hour)
	s.expectWaiter(chat, desk.Waiter{Channel: desk.WaitWithAssignee, Since: since, For: "ana"})

	// Once the patron has gone, the chat ends. They wait on a list that all staff see, until the chat
	// is claimed or dismissed.
	s.do(mia, &desk.LeaveChat{Chat: chat})
	s.advance(15 * time.Minute)
	s.expectMissed(chat)
	s.expectWaiter(chat, desk.Waiter{Channel: desk.WaitInMissedList, Since: since})
	s.view(ana, func(r desk.Reader) {
		f := r.Stats(desk.StatsFilter{To: s.Now() + 1, Now: s.Now()})
		if m := r.MissedPage("", desk.PageRequest{Limit: 1000}).Rows[0]; m.First != "Is Dune in?" || f.All.Missed != 0 {
			t.Errorf("the list shows %q, and the figures count %d missed", m.First, f.All.Missed)
		}
	})
	s.do(ben, &desk.ClaimChat{Chat: chat})
	s.expectMissed()
	s.expectWaiter(chat, desk.Waiter{Channel: desk.WaitWithAssignee, Since: since, For: "ben"})
	s.advance(15 * time.Minute)
	s.expectMissed(chat)
	s.do(ben, &desk.DismissChat{Chat: chat, Why: "She came to the desk."})
	s.expectMissed()
}

func TestMissedChatWithAnAddressWaitsInATicket(t *testing.T) {
	s := newShift(t)
	must(t, s.Admin(&desk.AddWebhook{Webhook: desk.Webhook{
		ID:     "all",
		Kind:   desk.WebhookJSON,
		Host:   "x.test",
		Sealed: []byte("x"),
		Types:  desk.WebhookTypes()[:6],
	}}))
	expectTold := func(want ...desk.WebhookType) {
		t.Helper()
		if got := s.webhookTypes(); !slices.Equal(got, want) {
			t.Errorf("the webhook was told %v, want %v", got, want)
		}
	}
	since := s.Now()
	noor := desk.PatronActor("noor")
	chat := s.openPatronChat(mia, miaAddress)
	nameless := s.openPatronChat(noor, "")
	s.advance(time.Minute)
	s.webhookTypes()
	s.do(mia, &desk.LeaveChat{Chat: chat})
	s.do(noor, &desk.LeaveChat{Chat: nameless})
	expectTold(desk.ChatMissedType, desk.TicketOpenedType, desk.ChatMissedType)
	const ticket = 3
	s.expectOn("", ticket)
	s.expectMissed(nameless)
	s.view(node, func(r desk.Reader) {
		f := r.Stats(desk.StatsFilter{To: s.Now() + 1, Now: s.Now()})
		if k := must1(r.Ticket(ticket)); k.Since() != since || !k.Acked || f.All.Missed != 2 {
			t.Errorf("the ticket waits since %s, acknowledged: %v; %d are missed", k.Since().Std(), k.Acked, f.All.Missed)
		}
	})

	s.advance(29 * time.Minute)
	s.do(mia, &desk.PatronIsHere{Chat: chat})
	s.do(noor, &desk.PatronIsHere{Chat: nameless})
	expectTold(desk.ChatWaitingType, desk.TicketClosedType, desk.ChatWaitingType)
	s.expectOn("")
	s.expectMissed()

	s.do(mia, &desk.LeaveChat{Chat: chat})
	s.expectOn("", ticket)
	s.do(ana, &desk.ClaimChat{Chat: chat})
	s.expectOn("")
	s.closeChat(ana, chat) // without replying
	s.expectOn("", ticket)
	if k := s.ticketNumber(ticket); k.State != desk.TicketNew {
		t.Errorf("the ticket is %s", k.State)
	}
}

func TestNoStoreChatGetsNoAutomaticTicket(t *testing.T) {
	s := newShift(t)
	open := func(who desk.Actor) uint64 {
		return s.do(who, &desk.OpenChat{
			ID:         "id",
			Department: "reference",
			Question:   "In private?",
			Email:      miaAddress,
			Node:       "n0",
			NoStore:    true,
		}).Chat
	}

	missed := open(mia)
	closed := open(desk.PatronActor("noor"))
	s.advance(time.Minute)
	s.do(mia, &desk.LeaveChat{Chat: missed})
	s.do(ana, &desk.ClaimChat{Chat: closed})
	s.closeChat(ana, closed) // without replying
	s.expectOn("")
	s.expectMissed(missed, closed)
}

func TestStaffAreRemindedOfMissedChatsInTickets(t *testing.T) {
	s := newShift(t)
	reminded := func() (tickets []uint64) {
		s.advance(time.Hour)
		for b, err := range s.Subscribe(t.Context(), node, desk.TopicAccount("ben"), desk.Cursor{}) {
			must(t, err)
			for _, e := range b.Events {
				if e.Kind == desk.MissedListSent {
					tickets = append(tickets, e.Ref)
				}
			}
			break
		}

		return tickets
	}

	chat := s.openPatronChat(mia, miaAddress)
	s.advance(time.Minute)
	s.do(mia, &desk.LeaveChat{Chat: chat})
	if got := reminded(); !slices.Equal(got, []uint64{1}) {
		t.Errorf("reminded of %v tickets, want once of one", got)
	}

	s.do(ana, &desk.AssignTicket{Ticket: chat + 1, To: "ana"})
	if got := reminded(); len(got) != 1 {
		t.Errorf("reminded of %v tickets, although Ana has taken it", got)
	}
}

func TestPatronWhoFoundTheAnswerDoesNotWait(t *testing.T) {
	s := newShift(t)
	chat := s.openPatronChat(mia, miaAddress)
	s.do(mia, &desk.LeaveChat{Chat: chat, Helped: true})
	s.expectOn("")
	s.expectMissed()
	s.do(mia, &desk.PatronIsHere{Chat: chat})
	s.expectWaiter(chat, desk.Waiter{Channel: desk.WaitInQueue, Since: s.Now()})
}

func TestPatronMailEndsSnooze(t *testing.T) {
	s := newShift(t)
	n := s.receiveMail(miaAddress, desk.AuthPass, nil).Ticket
	s.do(ana, &desk.SnoozeTicket{Ticket: n, Until: s.Now().Add(4 * day)})
	for range 2 {
		s.receiveMail(miaAddress, desk.AuthPass, nil, desk.MailCandidate{Kind: desk.ByToken, Ticket: n})
		if k := s.ticketNumber(n); !k.Back || k.Assignee != "ana" {
			t.Errorf("it came back to %q, marked: %v", k.Assignee, k.Back)
		}
	}

	s.expectOn("", n)
}

func TestOutOfOfficeCover(t *testing.T) {
	dayOff := func(s *testStore) {
		s.do(ana, &desk.SetDuty{})
		today := desk.Interval{From: s.Now(), To: s.Now().Add(8 * time.Hour)}
		must(t, s.Admin(&desk.SetCalendar{Calendar: desk.Calendar{
			Department: "reference",
			Open:       []desk.Interval{today},
			Shifts:     []desk.ShiftInterval{{Staff: "ben", Interval: today}},
			Days:       []desk.RotaDay{{Interval: today, Off: []string{"ana"}}},
		}}))
	}

	away := func(who desk.Actor, d time.Duration, deputy string) func(*testStore) {
		return func(s *testStore) {
			x := &desk.SetOutOfOffice{OutOfOffice: desk.OutOfOffice{Deputy: deputy}}
			if d != 0 {
				x.OutOfOffice.Until = s.Now().Add(d)
			}
			s.do(who, x)
		}
	}

	for name, tc := range map[string]struct {
		before []func(*testStore)
		with   string
	}{
		"at work":                    {[]func(*testStore){away(ana, 0, "ben")}, "ana"},
		"until a date":               {[]func(*testStore){away(ana, day, "ben")}, "ben"},
		"back since":                 {[]func(*testStore){away(ana, day, "ben"), func(s *testStore) { s.advance(day) }}, "ana"},
		"without a deputy":           {[]func(*testStore){away(ana, day, "")}, ""},
		"the deputy is away too":     {[]func(*testStore){away(ana, day, "ben"), away(ben, day, "lena")}, ""},
		"the deputy works elsewhere": {[]func(*testStore){away(ana, day, "dora")}, ""},
		"a day off by the rota":      {[]func(*testStore){away(ana, 0, "ben"), dayOff}, "ben"},
		"on duty on a day off":       {[]func(*testStore){dayOff, func(s *testStore) { s.do(ana, &desk.SetDuty{On: true}) }}, "ana"},
	} {
		t.Run(name, func(t *testing.T) {
			s := newShift(t)
			n := s.receiveMail(miaAddress, desk.AuthPass, nil).Ticket
			s.do(ana, &desk.ReplyTicket{Ticket: n, Text: "So.", State: desk.TicketPending})
			expect := func(when, want string) {
				t.Helper()
				if k := s.ticketNumber(n); k.Assignee != want || (k.KeptFor == "ana") != (want != "ana") {
					t.Errorf("%s the ticket is with %q, kept for %q; want %q", when, k.Assignee, k.KeptFor, want)
				}
			}

			for _, do := range tc.before {
				do(s)
			}

			expect("while nobody waits", "ana")
			s.receiveMail(miaAddress, desk.AuthPass, nil, desk.MailCandidate{Kind: desk.ByToken, Ticket: n})
			expect("after the patron's mail", tc.with)
			answer := s.do(lena, &desk.ReplyTicket{Ticket: n, Text: "We will.", State: desk.TicketPending})
			expect("after the answer", "ana")
			s.do(lena, &desk.UndoReply{Ticket: n, Entry: answer.Entry})
			expect("after it was taken back", tc.with)
		})
	}
}

func TestWaitingTicketsMoveWhenTheirOwnerLeaves(t *testing.T) {
	s := newShift(t)
	n := s.receiveMail(miaAddress, desk.AuthPass, nil).Ticket
	s.do(ana, &desk.AssignTicket{Ticket: n, To: "ana"})
	s.assertRefused(ana, &desk.SetOutOfOffice{OutOfOffice: desk.OutOfOffice{Until: s.Now()}}, desk.Invalid)
	s.assertRefused(ana, &desk.SetOutOfOffice{OutOfOffice: desk.OutOfOffice{Deputy: "ana"}}, desk.NotFound)
	s.do(ana, &desk.SetOutOfOffice{OutOfOffice: desk.OutOfOffice{Until: s.Now().Add(day), Deputy: "ben"}})
	if k := s.ticketNumber(n); k.Assignee != "ben" {
		t.Errorf("the ticket is with %q", k.Assignee)
	}

	s.do(ben, &desk.AssignTicket{Ticket: n, To: "lena"}) // for good
	s.do(lena, &desk.ReplyTicket{Ticket: n, Text: "So.", State: desk.TicketPending})
	if k := s.ticketNumber(n); k.Assignee != "lena" {
		t.Errorf("the ticket that was handed on is with %q", k.Assignee)
	}
}

func TestUrgentChatOutlastsSilence(t *testing.T) {
	s := newShift(t)
	chat := s.openPatronChat(mia, "")
	s.do(ana, &desk.ClaimChat{Chat: chat})
	s.postChatMessage(ana, chat, "I'm here.")
	s.advance(14 * time.Minute)
	s.do(ana, &desk.MarkUrgent{Chat: chat})
	s.do(lena, &desk.AnswerHelpCall{Chat: chat})
	s.postChatMessage(ana, chat, "Take your time.")
	s.assertRefused(ana, &desk.AskStillThere{Chat: chat}, desk.NotAllowed)
	s.advance(time.Hour)
	s.do(mia, &desk.LeaveChat{Chat: chat})
	s.advance(time.Hour)
	if got := s.chatNumber(chat); got.State != desk.Claimed || !got.Unrated {
		t.Errorf("the chat is %s, without a rating: %v", got.State, got.Unrated)
	}

	s.closeChat(ana, chat)
	for who, want := range map[desk.Actor]bool{ana: true, lena: true, ben: false} {
		s.view(who, func(r desk.Reader) {
			if _, err := r.ChatMessages(chat, 0, 0); (err == nil) != want {
				t.Errorf("%s reads it: %v", who.ID, err)
			}
		})
	}
}

func TestUrgentChatMakesStaffBusy(t *testing.T) {
	s := newShift(t)
	urgent := s.openPatronChat(mia, "")
	s.do(ana, &desk.ClaimChat{Chat: urgent})
	s.do(ana, &desk.MarkUrgent{Chat: urgent})
	s.do(lena, &desk.JoinChat{Chat: urgent})
	expectBusy := func(want bool) {
		t.Helper()
		s.view(ben, func(r desk.Reader) {
			if got := must1(r.StaffStatus("ana", s.Now())); got.Busy != want {
				t.Errorf("Ana is busy: %v", got.Busy)
			}
		})
	}
	expectBusy(true)

	angry := s.openPatronChat(desk.PatronActor("angry"), "")
	next := s.openPatronChat(desk.PatronActor("next"), "")
	s.do(ben, &desk.ClaimChat{Chat: angry})
	s.assertRefused(ben, &desk.TransferChat{Chat: angry, To: "ana"}, desk.Busy)
	s.do(ben, &desk.PromiseWait{Chat: angry, Minutes: 1})
	s.advance(90 * time.Second)
	if offer, rung := s.chatNumber(angry).Offer, s.chatNumber(next).Rung; offer.To != "" || !slices.Equal(rung, []string{"ben"}) {
		t.Errorf("a chat is offered to %q, and another has rung for %v", offer.To, rung)
	}

	s.do(ben, &desk.SetDuty{})
	if s.chatNumber(next).Unattended {
		t.Error("the next patron is told that the chat has closed, though those who are busy are on duty")
	}

	s.do(mia, &desk.LeaveChat{Chat: urgent})
	expectBusy(false)
	if rung := s.chatNumber(next).Rung; !slices.Equal(rung, []string{"ana", "ben", "lena"}) {
		t.Errorf("after the patron has gone, the waiting chat has rung for %v", rung)
	}
}

func TestTicketReturnsToAnOwnerWhoIsBackWhenTheDeputyLeaves(t *testing.T) {
	s := newShift(t)
	n := s.receiveMail(miaAddress, desk.AuthPass, nil).Ticket
	s.do(ana, &desk.AssignTicket{Ticket: n, To: "ana"})
	s.do(ana, &desk.SetOutOfOffice{OutOfOffice: desk.OutOfOffice{Until: s.Now().Add(day), Deputy: "ben"}})
	s.advance(2 * day)
	s.do(ben, &desk.SetOutOfOffice{OutOfOffice: desk.OutOfOffice{Until: s.Now().Add(day)}})
	if k := s.ticketNumber(n); k.Assignee != "ana" || k.KeptFor != "" {
		t.Errorf("the ticket is with %q, kept for %q", k.Assignee, k.KeptFor)
	}
}

func TestThirdPartyMailKeepsTicketOpen(t *testing.T) {
	s := newShift(t)
	n := s.receiveMail(miaAddress, desk.AuthPass, nil).Ticket
	s.do(ana, &desk.ReplyTicket{Ticket: n, Text: "I'll ask Graz.", State: desk.TicketOpen})
	const graz = "loans@graz.test"

	s.do(ana, &desk.ReplyTicket{
		Ticket: n,
		Text:   "Have you got it?",
		To:     []string{graz},
		Cc:     []string{graz},
		State:  desk.TicketPending,
	})

	s.expectOn("", n)
	s.do(ana, &desk.ReplyTicket{Ticket: n, Text: "They have.", State: desk.TicketPending})
	s.expectOn("")
}

func TestHelperIsOfferedAnUrgentChatAndLeavesItWithHerShift(t *testing.T) {
	s := newShift(t)
	urgent := s.openPatronChat(mia, "")
	s.do(ana, &desk.ClaimChat{Chat: urgent})
	s.do(ana, &desk.MarkUrgent{Chat: urgent})
	s.do(lena, &desk.JoinChat{Chat: urgent})
	s.do(ana, &desk.TransferChat{Chat: urgent, To: "lena"})
	s.do(lena, &desk.EndShift{})
	if got := s.chatNumber(urgent).Helpers(); len(got) != 0 {
		t.Errorf("after her shift the chat has the helpers %v", got)
	}
}
