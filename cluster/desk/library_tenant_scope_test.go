// SPDX-License-Identifier: Apache-2.0

package desk_test

import (
	"slices"
	"testing"
	"time"

	"refdesk/cluster/desk"
)

const lateFee = "20 cents a day."

// answeredByPartner is a chat with North that Sam of South claimed, answered and closed while North
// had no staff on duty.
func answeredByPartner(t *testing.T) (s *testStore, chat uint64) {
	t.Helper()
	s = newConsortium(t)
	connect(t, s, "sam", "eve")
	chat = s.do(desk.PatronActor("p1"), &desk.OpenChat{
		ID:         "1",
		Department: "north",
		Question:   "What does a late book cost?",
		Name:       "Zita",
		Email:      "zita@patron.example",
		Node:       "n0",
	}).Chat

	s.do(staffOf("sam"), &desk.ClaimChat{Chat: chat})
	s.do(staffOf("sam"), &desk.PostChatMessage{Chat: chat, Kind: desk.TextMessage, Text: lateFee})
	return s, chat
}

// A partner's ticket from a chat belongs to the patron's library. Its staff can read and answer the
// ticket, and the partner cannot.
func TestPartnerTicketStaysInPatronLibrary(t *testing.T) {
	s, chat := answeredByPartner(t)
	s.assertRefused(staffOf("sam"), &desk.OpenTicket{Chat: chat, Answer: "I'll find out."}, desk.NotAllowed)
	ticket := s.do(staffOf("sam"), &desk.OpenTicket{
		Chat:       chat,
		Department: "south",
		For:        desk.ForCreator,
		Text:       "She asks for a waiver.",
		Close:      true,
	}).Ticket

	s.view(staffOf("nils"), func(r desk.Reader) {
		got := must1(r.Ticket(ticket))
		if got.Department != "north" || got.Assignee != "" {
			t.Errorf("the ticket is %s's, in %s", got.Assignee, got.Department)
		}
		if all := must1(r.Entries(ticket, 0, 0)); len(all) < 2 {
			t.Errorf("it has %d entries, want the chat and the note", len(all))
		}
	})

	s.do(staffOf("nils"), &desk.ReplyTicket{Ticket: ticket, Text: "It is waived."})
	for _, other := range []string{"sam", "sue", "eve", "emil"} {
		s.assertRefused(staffOf(other), &desk.ReplyTicket{Ticket: ticket, Text: "Hello"}, desk.NotFound)
		s.view(staffOf(other), func(r desk.Reader) {
			if _, err := r.Ticket(ticket); err == nil {
				t.Errorf("%s reads the ticket", other)
			}
			if all := r.Tickets(desk.TicketFilter{Email: "zita@patron.example"}); len(all) > 0 {
				t.Errorf("%s finds the ticket by its address", other)
			}
		})
	}
}

// A partner's reply to a patron who has left is emailed. That ticket also belongs to the patron's
// library.
func TestPartnerMailReplyStaysInPatronLibrary(t *testing.T) {
	s, chat := answeredByPartner(t)
	s.do(desk.PatronActor("p1"), &desk.LeaveChat{Chat: chat})
	s.do(staffOf("sam"), &desk.PostChatMessage{Chat: chat, Kind: desk.TextMessage, Text: "At most ten euros."})
	must(t, s.Advance(10*time.Minute))

	s.view(staffOf("nora"), func(r desk.Reader) {
		if got := must1(r.TicketOf(chat)); got.Department != "north" || got.Assignee != "" {
			t.Errorf("the ticket is %s's, in %s", got.Assignee, got.Department)
		}
	})
}

// A partner can reread the chat that she answered, and nothing else of that library. A third library's
// staff cannot find it.
func TestPartnerCanRereadOwnChat(t *testing.T) {
	s, chat := answeredByPartner(t)
	s.do(staffOf("sam"), &desk.CloseChat{Chat: chat})
	connect(t, s, "nils")
	other := s.openNorthChat("p2")
	s.do(staffOf("nils"), &desk.ClaimChat{Chat: other})
	s.do(staffOf("nils"), &desk.CloseChat{Chat: other})
	must(t, s.Advance(time.Hour))
	period := desk.StatsFilter{To: s.Now() + 1, Now: s.Now()}

	for account, want := range map[string]struct {
		chats    []uint64
		exported int
		counted  int
	}{
		"nora": {[]uint64{chat, other}, 2, 2}, "sam": {[]uint64{chat}, 0, 0}, "sue": {nil, 0, 0}, "eve": {nil, 0, 0}, "emil": {nil, 0, 0},
	} {
		s.view(staffOf(account), func(r desk.Reader) {
			var reads []uint64
			for _, n := range []uint64{chat, other} {
				if messages, err := r.ChatMessages(n, 0, 0); err == nil && len(messages) > 0 {
					reads = append(reads, n)
				}
			}

			exported, _ := r.OpenedChats(period, 0)
			if !slices.Equal(reads, want.chats) || len(exported) != want.exported {
				t.Errorf("%s reads the chats %v and exports %v", account, reads, exported)
			}
			if n := r.Stats(period).All.Chats; n != want.counted {
				t.Errorf("the figures of %s count %d chats", account, n)
			}

			found := r.ChatsByEmail("zita@patron.example", 9)
			if len(found) > 0 != slices.Contains(want.chats, chat) {
				t.Errorf("%s finds %d chats by the address", account, len(found))
			}
		})
	}
}

// Only the patron's library follows up a missed chat, even if it rang for partners.
func TestMissedChatsAreHiddenFromPartners(t *testing.T) {
	s := newConsortium(t)
	connect(t, s, "sam")
	chat := s.openNorthChat("p1")
	s.do(desk.PatronActor("p1"), &desk.LeaveChat{Chat: chat})
	must(t, s.Advance(time.Hour))
	s.assertRefused(staffOf("sam"), &desk.ClaimChat{Chat: chat}, desk.NotFound)

	for account, want := range map[string]int{"nils": 1, "sam": 0, "eve": 0} {
		s.view(staffOf(account), func(r desk.Reader) {
			if got := r.MissedPage("", desk.PageRequest{Limit: 1000}).Rows; len(got) != want {
				t.Errorf("%s sees %d missed chats, want %d", account, len(got), want)
			}
		})
	}
	s.do(staffOf("nils"), &desk.ClaimChat{Chat: chat})
}

// Calls for help go to the contacts of the patron's own library, then to everybody who may answer there.
func TestHelpCallRecipients(t *testing.T) {
	s, chat := answeredByPartner(t)
	admin := desk.Actor{Kind: desk.AdminKind}
	s.do(admin, &desk.SetSetting{Setting: desk.Setting{Name: desk.UrgentContactsSetting, Value: "nora emil"}})
	connect(t, s, "sue", "nils")
	s.do(staffOf("sam"), &desk.MarkUrgent{Chat: chat, Why: "She is not well."})

	s.view(staffOf("emil"), func(r desk.Reader) {
		if marks := r.UrgentChats(); len(marks) > 0 {
			t.Error("another library's contact reads why")
		}
		if _, err := r.Chat(chat); err == nil {
			t.Error("another library's contact reads the chat")
		}
	})

	s.view(staffOf("nora"), func(r desk.Reader) {
		if marks := r.UrgentChats(); len(marks) != 1 {
			t.Errorf("the library's own contact sees %d urgent chats", len(marks))
		}
	})

	must(t, s.Advance(time.Minute))
	if got := s.eventKindsFor("eve"); len(got) > 0 {
		t.Errorf("a third library's operator heard %v", got)
	}

	s.assertRefused(staffOf("eve"), &desk.AnswerHelpCall{Chat: chat}, desk.NotFound)
	s.do(staffOf("sue"), &desk.AnswerHelpCall{Chat: chat})
	s.assertRefused(staffOf("emil"), &desk.ResolveUrgent{Chat: chat}, desk.NotAllowed)
	s.do(staffOf("nora"), &desk.ResolveUrgent{Chat: chat})
}

// On a desk with libraries, what leads share is scoped to their own library.
func TestLeadsWriteForTheirOwnLibrary(t *testing.T) {
	s := newConsortium(t)
	admin := desk.Actor{Kind: desk.AdminKind}
	s.do(admin, &desk.SetSavedReply{SavedReply: desk.SavedReply{Name: "hello", Text: "Welcome!"}})
	s.do(staffOf("nora"), &desk.SetSavedReply{SavedReply: desk.SavedReply{Name: "fees", Text: lateFee}})
	s.do(staffOf("sue"), &desk.SetSavedReply{SavedReply: desk.SavedReply{Name: "fees", Text: "We have none."}})
	s.assertRefused(staffOf("sue"), &desk.DeleteSavedReply{Name: "hello"}, desk.NotAllowed)
	for account, want := range map[string][]string{"nils": {lateFee, "Welcome!"}, "sam": {"We have none.", "Welcome!"}, "eve": {"Welcome!"}} {
		s.view(staffOf(account), func(r desk.Reader) {
			var texts []string
			for _, savedReply := range must1(r.SavedReplies(account)) {
				texts = append(texts, savedReply.Text)
			}
			if !slices.Equal(texts, want) {
				t.Errorf("the replies of %s are %q, want %q", account, texts, want)
			}
		})
	}

	file := hash("a")
	s.do(staffOf("nora"), &desk.SetPatrons{Hash: file, Count: 1, Size: 1})
	s.assertRefused(staffOf("sue"), &desk.SetPatrons{Hash: hash("b"), Count: 1, Size: 1, Library: "north"}, desk.NotAllowed)
	s.do(staffOf("sue"), &desk.SetPatrons{Hash: hash("b"), Count: 1, Size: 1})
	for account, want := range map[string]string{"nils": file, "sam": hash("b"), "eve": ""} {
		s.view(staffOf(account), func(r desk.Reader) {
			if got, err := r.PatronLists(); (err != nil) != (want == "") || (err == nil && (len(got) != 1 || got[0].Hash != want)) {
				t.Errorf("%s looks into the directory: %v", account, err)
			}
		})
	}

	s.do(admin, &desk.RemoveLibrary{ID: "north"})
	s.view(staffOf("eve"), func(r desk.Reader) {
		if all := must1(r.SavedReplies("eve")); len(all) != 1 {
			t.Errorf("%d replies are left", len(all))
		}
	})
}
