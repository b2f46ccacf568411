// SPDX-License-Identifier: Apache-2.0

package desk_test

import (
	"slices"
	"testing"
	"time"

	"refdesk/cluster/desk"
)

// claimNewChat opens a chat for Mia, and has Ana claim it.
func (s *testStore) claimNewChat(email string) uint64 {
	chat := s.openPatronChat(mia, email)
	s.do(ana, &desk.ClaimChat{Chat: chat})
	return chat
}

func (s *testStore) postHoldingReply(chat uint64) {
	s.do(ana, &desk.PostChatMessage{Chat: chat, Text: "One moment.", Holding: true})
}

func TestHoldingReplyKeepsPatronWaiting(t *testing.T) {
	s := newShift(t)
	asked := s.Now()
	chat := s.claimNewChat("")
	s.postHoldingReply(chat)
	s.advance(time.Hour)
	s.expectWaiter(chat, desk.Waiter{Channel: desk.WaitWithAssignee, Since: asked, For: "ana"})

	s.do(ana, &desk.CorrectChatMessage{Chat: chat, MessageNumber: 2, Text: "In your account."})
	s.expectWaiter(chat, desk.Waiter{})

	s.postHoldingReply(chat)
	s.expectWaiter(chat, desk.Waiter{Channel: desk.WaitWithAssignee, Since: s.Now(), For: "ana"})
	s.closeChat(ana, chat)
	s.expectMissed(chat)
}

func TestEmailedHoldingReplyLeavesTicketWaiting(t *testing.T) {
	s := newShift(t)
	asked := s.Now()
	chat := s.claimNewChat(miaAddress)
	s.do(mia, &desk.LeaveChat{Chat: chat})
	s.postHoldingReply(chat)
	s.advance(time.Hour)

	if got := s.ticketNumber(chat + 1).WaitingSince; got != asked {
		t.Errorf("WaitingSince = %v, want %v", got, asked)
	}
}

func TestTypingRestartsSilenceTimeout(t *testing.T) {
	s := newShift(t)
	chat := s.claimNewChat("")
	s.postChatMessage(ana, chat, "Which book?")
	s.advance(4 * time.Minute)
	s.do(mia, &desk.PatronIsHere{Chat: chat})
	s.advance(4 * time.Minute)

	if got := s.chatNumber(chat).Silent; got != 0 {
		t.Errorf("Silent = %d, want 0", got)
	}
}

func TestUnseenReplyKeepsChatMissed(t *testing.T) {
	s := newShift(t)
	chat := s.openPatronChat(mia, "")
	s.do(mia, &desk.DetachPatron{Chat: chat, Node: "n0"})
	s.advance(10 * time.Minute)
	s.do(ana, &desk.ClaimChat{Chat: chat})
	s.postChatMessage(ana, chat, "In your account.")
	s.closeChat(ana, chat)
	s.expectMissed(chat)

	s.do(mia, &desk.AttachPatron{Chat: chat, Node: "n0"})
	s.expectMissed()
}

func TestPendingTicketKeepsAssignee(t *testing.T) {
	for _, tc := range []struct {
		request desk.OpenTicket
		want    string
	}{
		{desk.OpenTicket{For: desk.ForCreator}, "ana"},
		{desk.OpenTicket{For: desk.ForDepartment}, ""},
		{desk.OpenTicket{Assignee: "ben"}, "ben"},
	} {
		for _, delay := range []time.Duration{time.Minute, 2 * time.Hour} {
			for _, addAddress := range []desk.Command{
				&desk.SetContact{Chat: 1, Email: miaAddress},
				&desk.OpenTicket{Chat: 1, Email: miaAddress},
			} {
				s := newShift(t)
				chat := s.claimNewChat("")
				s.postChatMessage(ana, chat, "We will email you.")
				tc.request.Chat = chat
				tc.request.Subject = "Renewal"
				s.do(ana, &tc.request)
				s.closeChat(ana, chat)
				s.advance(delay)
				s.expectMissed(chat)

				got := s.ticketNumber(s.do(lena, addAddress).Ticket)
				if got.Assignee != tc.want || got.Subject != "Renewal" {
					t.Errorf("%T after %v: got %q for %q, want Renewal for %q", addAddress, delay, got.Subject, got.Assignee, tc.want)
				}
				s.expectMissed()
			}
		}
	}
}

func TestRetentionRemovesLapsedPendingTicket(t *testing.T) {
	s := newShift(t)
	chat := s.claimNewChat("")
	s.do(ana, &desk.OpenTicket{Chat: chat, Subject: "Mia's fines"})
	s.closeChat(ana, chat)
	s.advance(100 * 24 * time.Hour)
	s.do(node, &desk.Expire{})

	s.view(node, func(r desk.Reader) {
		if got, err := r.PendingTicket(chat); !desk.IsNotFound(err) {
			t.Errorf("PendingTicket = %+v, %v; want NotFound", got, err)
		}
	})
}

func TestNoStoreChatIsPurgedAfterLeavingMissedList(t *testing.T) {
	s := newShift(t)
	chat := s.do(mia, &desk.OpenChat{ID: "c", Department: "reference", Question: "How?", Node: "n0", NoStore: true}).Chat
	s.do(ana, &desk.ClaimChat{Chat: chat})
	s.postChatMessage(ana, chat, "Hello.")
	s.postHoldingReply(chat)
	s.closeChat(ana, chat)
	s.advance(48 * time.Hour)
	s.do(ana, &desk.DismissChat{Chat: chat, Why: "No address"})
	s.advance(48 * time.Hour)

	if !s.chatNumber(chat).Masked {
		t.Error("Masked = false, want true")
	}
}

func TestChatTagsReachTicket(t *testing.T) {
	s := newShift(t)
	chat := s.claimNewChat(miaAddress)
	ticket := s.do(ana, &desk.OpenTicket{Chat: chat}).Ticket
	s.closeChat(ana, chat)
	if got, want := s.ticketNumber(ticket).Tags, []string{"renewals"}; !slices.Equal(got, want) {
		t.Errorf("tags after closing = %q, want %q", got, want)
	}

	s.do(ana, &desk.UndoChat{Chat: chat})
	if got := s.ticketNumber(ticket).Tags; len(got) != 0 {
		t.Errorf("tags after undo = %q, want none", got)
	}
}

func TestSnoozeAssignsOnlyUnassignedTicket(t *testing.T) {
	s := newShift(t)
	ticket := s.do(ana, &desk.OpenTicket{Department: "reference", Subject: "Renewal"}).Ticket
	for _, who := range []desk.Actor{ben, ana} {
		s.do(who, &desk.SnoozeTicket{Ticket: ticket, Until: s.Now().Add(time.Hour)})
		if got := s.ticketNumber(ticket).Assignee; got != "ben" {
			t.Errorf("assignee after %s snoozed = %q, want ben", who.ID, got)
		}
	}
}

func TestUnsentAnswerIsNotJoinedToOtherHeldText(t *testing.T) {
	s := newShift(t)
	chat := s.claimNewChat(miaAddress)
	s.do(mia, &desk.LeaveChat{Chat: chat})
	s.do(ana, &desk.HoldText{Chat: chat, Text: "She never pays", Why: "reply"})
	for _, text := range []string{"Sign in.", "Click Renew."} {
		s.postChatMessage(ana, chat, text)
		s.do(ana, &desk.UndoChat{Chat: chat})
	}

	sent := s.do(ana, &desk.SendHeldText{Chat: chat})
	s.view(ana, func(r desk.Reader) {
		if got, want := must1(r.ChatMessage(chat, sent.MessageNumber)).Text, "Click Renew."; got != want {
			t.Errorf("sent %q, want %q", got, want)
		}
		if got := r.EarlierHeldTexts(chat, s.Now()); len(got) != 2 || got[0].Text != "She never pays" {
			t.Errorf("got earlier texts %v, want the two held first", got)
		}
	})
}

func TestHoldingReplyCandidates(t *testing.T) {
	s := newShift(t)
	chat := s.claimNewChat("")
	for _, savedReply := range []desk.SavedReply{
		{Name: "hours", Text: "not holding"},
		{Name: "wait", Text: "shared", Holding: true},
		{Name: "wait.es", Text: "overridden", Holding: true},
		{Name: "wait.fr", Text: "translation"},
	} {
		s.do(byAdmin, &desk.SetSavedReply{SavedReply: savedReply})
	}
	s.do(ana, &desk.SetSavedReply{SavedReply: desk.SavedReply{Owner: "ana", Name: "wait.es", Text: "own translation"}})
	s.do(ana, &desk.SetSavedReply{SavedReply: desk.SavedReply{Owner: "ana", Name: "brb", Text: "own", Holding: true}})
	s.do(ben, &desk.SetSavedReply{SavedReply: desk.SavedReply{Owner: "ben", Name: "hours", Text: "colleague's", Holding: true}})

	var got []string
	s.view(ana, func(r desk.Reader) {
		for _, savedReply := range must1(r.HoldingReplyCandidates(chat)) {
			got = append(got, savedReply.Text)
		}
	})
	if want := []string{"own", "shared", "own translation", "translation"}; !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}
