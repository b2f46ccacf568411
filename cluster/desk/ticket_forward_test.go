// SPDX-License-Identifier: Apache-2.0

package desk_test

import (
	"slices"
	"testing"

	"refdesk/cluster/desk"
)

const serviceDesk = "servicedesk@uni.test"

// forwardAll forwards everything that a ticket offers to serviceDesk.
func (s *testStore) forwardAll(ticket uint64) desk.Result {
	s.t.Helper()
	x := &desk.ForwardTicket{Ticket: ticket, To: []string{serviceDesk}, Text: "Can you check?"}
	s.view(ana, func(r desk.Reader) {
		for _, item := range r.ForwardItems(must1(r.Ticket(ticket))) {
			x.Include = append(x.Include, item.ID)
		}
	})
	return s.do(ana, x)
}

func tokenOfTicket(number uint64) desk.MailCandidate {
	return desk.MailCandidate{Kind: desk.ByToken, Ticket: number}
}

func TestForwardDoesNotAnswerOrCount(t *testing.T) {
	s := newStoreAtLevel(t, desk.Level)
	parent := s.receiveMail(miaAddress, desk.AuthPass, nil).Ticket
	child := s.forwardAll(parent).Ticket

	s.expectOn(desk.TicketNew, parent)
	s.expectOn(desk.TicketPending)
	if got := s.ticketNumber(parent); got.FirstReply != 0 || len(got.Waiting) != 1 {
		t.Errorf("got first reply %v and waits %v, want the patron still waiting", got.FirstReply, got.Waiting)
	}

	s.view(byAdmin, func(r desk.Reader) {
		must(t, r.EachTicketStats(desk.StatsFilter{To: s.Now() + 1}, func(f desk.TicketStats) error {
			if f.Ticket == child {
				t.Error("the statistics count the forward")
			}
			return nil
		}))
	})
}

func TestForwardTriggersNoWebhook(t *testing.T) {
	h := newWebhookDesk(t, desk.Webhook{
		ID:    "hook",
		Kind:  desk.WebhookJSON,
		Types: []desk.WebhookType{desk.TicketOpenedType, desk.TicketAnsweredType},
	})
	h.forwardAll(h.receiveMail(miaAddress, desk.AuthPass, nil).Ticket)

	if got := h.webhook().Waiting; got != 1 {
		t.Errorf("got %d webhook messages, want 1 for the patron's ticket", got)
	}
}

func TestForwardRejectsThePatronsSide(t *testing.T) {
	const friend = "friend@patron.test"
	s := newStoreAtLevel(t, desk.Level)
	parent := s.receiveMail(miaAddress, desk.AuthPass, []string{friend}).Ticket
	child := s.forwardAll(parent).Ticket

	for _, address := range []string{miaAddress, "FRIEND@patron.test"} {
		s.assertRefused(ana, &desk.ForwardTicket{Ticket: parent, To: []string{address}, AsDraft: true}, desk.Invalid)
		s.assertRefused(ana, &desk.ReplyTicket{Ticket: child, Text: "Hello", Cc: []string{address}}, desk.Invalid)
	}

	s.receiveMail(serviceDesk, desk.AuthPass, []string{miaAddress, friend}, tokenOfTicket(child))
	if got := s.ticketNumber(child); len(got.Cc)+len(got.Listed) != 0 {
		t.Errorf("got participants %v and %v from an incoming Cc, want none", got.Cc, got.Listed)
	}
	if got := s.receiveMail(miaAddress, desk.AuthPass, nil, tokenOfTicket(child)); got.Ticket != parent || got.Value != desk.ResultHeld {
		t.Errorf("got %+v for the patron's email with the forward's token, want it held in ticket %d", got, parent)
	}
}

func TestForwardFollowsItsParent(t *testing.T) {
	s := newStoreAtLevel(t, desk.Level)
	parent := s.newAnsweredTicket()
	child := s.forwardAll(parent).Ticket
	result := s.receiveMail(serviceDesk, desk.AuthPass, nil, tokenOfTicket(child))

	for _, command := range []desk.Command{
		&desk.MergeTickets{Ticket: child, Into: parent},
		&desk.MergeTickets{Ticket: parent, Into: child},
		&desk.SplitTicket{Ticket: child, Entry: result.Entry},
		&desk.AssignTicket{Ticket: child, To: "ben"},
		&desk.SetTicketState{Ticket: child, State: desk.TicketClosed},
		&desk.SetTicketRequester{Ticket: child, Email: miaAddress},
		&desk.ForwardTicket{Ticket: child, To: []string{"other@uni.test"}, Text: "Hello"},
	} {
		s.assertRefused(ana, command, desk.Conflict)
	}

	s.do(ana, &desk.AssignTicket{Ticket: parent, To: "ben"})
	if got := s.ticketNumber(child).Assignee; got != "ben" {
		t.Errorf("got assignee %q, want ben", got)
	}

	s.do(ana, &desk.AssignTicket{Ticket: parent, Department: "digital"})
	s.assertRefused(ana, &desk.ReplyTicket{Ticket: child, Text: "Hello"}, desk.NotFound)
}

func TestForwardReopensItsParent(t *testing.T) {
	for name, tc := range map[string]struct {
		from string
		kind desk.MailKind
		want desk.TicketState
	}{
		"reply":           {serviceDesk, desk.MailHuman, desk.TicketOpen},
		"held reply":      {"technician@uni.test", desk.MailHuman, desk.TicketOpen},
		"bounce":          {"mailer-daemon@uni.test", desk.MailBounce, desk.TicketOpen},
		"automatic reply": {serviceDesk, desk.MailAuto, desk.TicketClosed},
	} {
		t.Run(name, func(t *testing.T) {
			s := newStoreAtLevel(t, desk.Level)
			parent := s.newAnsweredTicket()
			sent := s.forwardAll(parent)
			s.deliver(sent)
			s.do(ana, &desk.SetTicketState{Ticket: parent, State: desk.TicketClosed})
			s.expireAfterDays(40)
			seen := s.cursor()

			s.do(node, &desk.IngestMail{
				Group: "help", Department: "reference", DedupeKey: "reply", From: tc.from, Text: "Fixed.",
				Kind: tc.kind, Auth: desk.AuthPass, Candidates: []desk.MailCandidate{tokenOfTicket(sent.Ticket)},
			})
			s.expectOn(tc.want, parent)
			if tc.want == desk.TicketOpen {
				s.assertRefused(ana, &desk.SetTicketState{Ticket: parent, State: desk.TicketClosed, Seen: seen}, desk.NewerMessage)
			}
		})
	}
}

func TestHeldMailInForwardKeepsParentOpen(t *testing.T) {
	s := newStoreAtLevel(t, desk.Level)
	parent := s.newAnsweredTicket()
	child := s.forwardAll(parent).Ticket
	s.receiveMail(serviceDesk, desk.AuthPass, nil, tokenOfTicket(child))
	held := s.receiveMail("technician@uni.test", desk.AuthPass, nil, tokenOfTicket(child))

	s.queueReply(parent)
	s.expectOn(desk.TicketOpen, parent)
	s.do(ana, &desk.DismissEntry{Ticket: child, Entry: held.Entry})
	s.expectOn(desk.TicketPending, parent)
}

func TestForwardIsExportedMaskedAndErasedWithItsParent(t *testing.T) {
	const email = "zq@patron.test"
	erase := func(s *testStore, x *desk.Erase) {
		s.do(byAdmin, x)
		for more := true; more; {
			more = s.do(node, &desk.ContinueErasure{}).Value == desk.ResultMore
		}
		s.assertWordsStored(false, "Can you check", "locked out")
	}

	for name, remove := range map[string]func(*testStore, uint64){
		"person": func(s *testStore, _ uint64) { erase(s, &desk.Erase{Person: desk.Person{Email: email}}) },
		"ticket": func(s *testStore, n uint64) { erase(s, &desk.Erase{Ticket: n}) },
		"retention": func(s *testStore, n uint64) {
			s.do(ana, &desk.SetTicketState{Ticket: n, State: desk.TicketClosed, NoAnswer: true})
			s.deliverReplies()
			s.expireAfterDays(desk.DefaultRetentionDays + 1)
		},
	} {
		t.Run(name, func(t *testing.T) {
			s := newStoreAtLevel(t, desk.Level)
			parent := s.do(node, &desk.AskQuestion{
				ID: "1", Department: "reference", Question: "I am locked out.", Name: "Zelda Quillfeather", Email: email,
			}).Ticket
			child := s.forwardAll(parent).Ticket
			s.receiveMail(serviceDesk, desk.AuthPass, nil, tokenOfTicket(child))

			s.view(byAdmin, func(r desk.Reader) {
				_, entries, err := r.PersonTicket(email, parent)
				must(t, err)
				isNote := func(e *desk.TicketEntry) bool { return e.Kind == desk.EntryNote && e.Email == serviceDesk }
				if !slices.ContainsFunc(entries, isNote) {
					t.Error("the patron's export lacks the reply to the forward")
				}
			})

			remove(s, parent)
			s.assertWordsStored(false, "Quillfeather", email, serviceDesk)
			s.assertRefused(ana, &desk.ReplyTicket{Ticket: child, Text: "Hello"}, desk.Ended)
			if got := s.receiveMail(serviceDesk, desk.AuthPass, nil, tokenOfTicket(child)); got.Ticket <= child {
				t.Errorf("a late reply went to ticket %d, want a new ticket", got.Ticket)
			}
		})
	}
}

func TestRedactionReachesForwardedTranscript(t *testing.T) {
	s := newShift(t)
	chat := s.claimNewChat(miaAddress)
	s.postChatMessage(ana, chat, "Your password is swordfish.")
	s.forwardAll(s.do(ana, &desk.OpenTicket{Chat: chat}).Ticket)

	s.do(ana, &desk.RedactChatMessage{Chat: chat, Word: "swordfish"})
	s.assertWordsStored(false, "swordfish")
}

func TestChatQuoteCautions(t *testing.T) {
	for want, prepare := range map[desk.QuoteCaution]func(*testStore) uint64{
		"": func(s *testStore) uint64 { return s.claimNewChat(miaAddress) },
		desk.QuoteLookedUp: func(s *testStore) uint64 {
			chat := s.claimNewChat("")
			s.do(ana, &desk.SetContact{Chat: chat, Email: miaAddress})
			return chat
		},
		desk.QuoteConfidential: func(s *testStore) uint64 {
			s.do(byAdmin, s.departmentChange("reference", func(d *desk.Department) { d.NoStore = true }))
			return s.claimNewChat(miaAddress)
		},
	} {
		s := newShift(t)
		ticket := s.ticketNumber(s.do(ana, &desk.OpenTicket{Chat: prepare(s)}).Ticket)
		s.view(ana, func(r desk.Reader) {
			if got := r.ProposeQuote(ticket, []string{miaAddress}); got == nil || got.Caution != want {
				t.Errorf("got quote %+v, want caution %q", got, want)
			}
		})
	}
}
