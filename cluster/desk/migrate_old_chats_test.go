// SPDX-License-Identifier: Apache-2.0

package desk_test

import (
	"slices"
	"strings"
	"testing"
	"time"

	"refdesk/cluster/desk"
)

// A ban from before level 5 counts everywhere until its day is over, and its library's leads see it.
func TestBanWithoutDepartmentExpires(t *testing.T) {
	s := newTestStore(t)
	s.do(byAdmin, &desk.SetLibrary{Library: desk.Library{ID: "ours", Name: "Ours", Departments: []string{"reference"}}})
	connect(t, s, "ana")
	lifted := s.ban(ana, "reference", "p1", "first network")
	s.ban(ana, "reference", "p2", "network")
	upgradeFrom(t, s.Store, 4)
	s.do(lena, &desk.LiftBan{Chat: lifted})
	s.assertBannedAt("first network")
	must(t, s.Advance(23*time.Hour))
	s.assertBannedAt("network", "digital", "reference")
	if got := s.bans(lena); len(got) != 1 || got[0].Department != "" || !got[0].Address {
		t.Errorf("the lead sees %+v", got)
	}

	must(t, s.Advance(time.Hour))
	s.assertBannedAt("network")
}

func TestChatsThatEndedBeforeLevel7StayAsTheyAre(t *testing.T) {
	s := newTestStore(t)
	must(t, s.Connect("ana"))
	chat := s.greetedChat("")
	s.advance(time.Hour)

	edit(s.Store, func(c *desk.Chat) {
		c.FollowUp = ""
		c.ToTag = true
	})
	upgradeFrom(t, s.Store, 6)

	s.do(ana, &desk.EndShift{})
	s.advance(2 * day)
	s.expectMissed()
	s.expectWrapUps(chat) // it still needs a tag
	s.closeChat(ana, chat)
	s.expectWrapUps()
}

func TestFileWhoseNameWasRedactedAtLevel8IsNotServed(t *testing.T) {
	s := newTestStore(t)
	must(t, s.Connect("ana"))
	chat := s.claimNewChat(miaAddress)
	id := markerHash("id")
	s.do(ana, &desk.PostFile{Chat: chat, File: id, Hash: markerHash("map"), Name: "map.pdf", Size: 9})
	edit(s.Store, func(m *desk.ChatMessage) {
		if m.Kind == desk.FileMessage {
			m.Text = "[redacted]"
			m.Redacted = true
		}
	})
	upgradeFrom(t, s.Store, 8)

	f, err := desk.Read(t.Context(), s, node, func(r desk.Reader) (*desk.File, error) { return r.PublicFile(id) })
	if err != nil || !f.Gone() {
		t.Errorf("got %+v, %v, want a deleted file", f, err)
	}
}

// Below level 7, retention masked the messages of a missed NoStore chat instead of deleting them.
func TestMaskedNoStoreChatIsDeletedAfterUpgrade(t *testing.T) {
	s := newTestStore(t)
	must(t, s.Connect("ana"))
	patron, chat := s.openNoStoreChat()
	s.do(patron, &desk.LeaveChat{Chat: chat})
	s.advance(91 * day)
	s.do(ana, &desk.DismissChat{Chat: chat, Why: "asked about debts"})
	edit(s.Store, func(c *desk.Chat) { c.Masked = true })
	deleteAll(s.Store, "due")

	upgradeFrom(t, s.Store, 6)
	s.assertWordsStored(true, "insolvency", "debts")
	s.expireAfterDays(1)
	s.assertWordsStored(false, "insolvency", "debts")
}

func TestNotesAddedAfterErasureCanBeErased(t *testing.T) {
	d := newPatronDesk(t, desk.Level)
	c := d.abandonChat(alicePatron, "Hello?")
	d.erase(desk.Erase{Ticket: c.ticket})

	message := &desk.ChatMessage{Chat: c.chat, From: desk.FromStaff, By: "lena", Kind: desk.NoteMessage, Text: "afterthought"}
	edit(d.Store, func(chat *desk.Chat) {
		chat.MessageCount++
		message.Number = chat.MessageCount
	})
	entry := &desk.TicketEntry{Ticket: c.ticket, From: desk.FromStaff, By: "lena", Kind: desk.EntryNote, Text: "afterthought"}
	edit(d.Store, func(ticket *desk.Ticket) {
		ticket.Entries++
		entry.N = ticket.Entries
	})
	write(d.Store, func(tx desk.Tx) {
		message.Seq = desk.CurrentCursor(tx).Seq
		entry.Seq = message.Seq
		desk.Insert(tx, message, entry)
	})
	upgradeFrom(t, d.Store, 5)

	d.erase(desk.Erase{Ticket: c.ticket})
	d.assertGone("afterthought")
}

func TestAdditionsAfterRetentionExpire(t *testing.T) {
	for _, level := range []uint64{6, desk.Level} { // when the additions are made
		s := newTestStore(t)
		must(t, s.Connect("ana"))
		chat := s.claimNewChat("")
		s.postChatMessage(ana, chat, "Online.")
		s.closeChat(ana, chat)
		ticket := s.newAnsweredTicket()
		s.do(ana, &desk.SetTicketState{Ticket: ticket, State: desk.TicketClosed})
		s.expireAfterDays(91)

		s.do(ana, &desk.SetContact{Chat: chat, Name: "Quillon", Email: "late1@patron.test"})
		s.do(ana, &desk.PostChatMessage{Chat: chat, Kind: desk.NoteMessage, Text: "Try late2@patron.test"})
		s.do(ana, &desk.SetTicketRequester{Ticket: ticket, Name: "Zebulon", Email: "late3@patron.test"})
		s.do(ana, &desk.AddNote{Ticket: ticket, Text: "Try late4@patron.test"})
		s.do(ana, &desk.SetTicketSubject{Ticket: ticket, Subject: "For late5@patron.test"})
		words := []string{"Quillon", "Zebulon", "late1", "late2", "late3", "late4", "late5"}

		upgradeFrom(t, s.Store, level)
		s.expireAfterDays(0)
		s.expireAfterDays(89)
		s.assertWordsStored(true, words...)
		s.expireAfterDays(1)
		s.assertWordsStored(false, words...)
	}
}

func TestQuestionStatsSurviveUpgradeAndRetention(t *testing.T) {
	for _, level := range []uint64{3, 5, desk.Level} {
		s := newTestStore(t)
		must(t, s.Connect("ana"))
		node := desk.NodeActor("n0")

		chat := s.do(desk.PatronActor("p"), &desk.OpenChat{ID: "1", Department: "reference", Question: "How?", Node: "n0"}).Chat
		must(t, s.Advance(20*time.Second))
		s.do(ana, &desk.ClaimChat{Chat: chat})
		s.do(ana, &desk.PostChatMessage{Chat: chat, Kind: desk.TextMessage, Text: "Use the catalogue."})
		s.do(desk.PatronActor("p"), &desk.PostChatMessage{Chat: chat, ID: "2", Kind: desk.TextMessage, Text: "And then?"})
		must(t, s.Advance(time.Minute))
		s.do(ana, &desk.CloseChat{Chat: chat, Tags: []string{"printing"}})

		tickets := []uint64{
			s.do(ana, &desk.OpenTicket{Chat: chat, Email: "a@patron.test"}).Ticket,
			s.do(node, &desk.AskQuestion{ID: "q", Department: "reference", Question: "How?", Email: "b@patron.test"}).Ticket,
			s.do(node, &desk.IngestMail{
				Group: "help", DedupeKey: strings.Repeat("d1", 32), Kind: desk.MailHuman, Department: "reference",
				From: "c@patron.test", Text: "How?", Auth: desk.AuthPass,
			}).Ticket,
			s.do(ana, &desk.OpenTicket{Department: "reference", Subject: "Atlas", Email: "d@patron.test"}).Ticket,
		}
		s.do(ana, &desk.TagTicket{Ticket: tickets[0], Tags: []string{"renewals"}})

		for _, n := range tickets {
			must(t, s.Advance(time.Minute))
			unsent := s.do(ana, &desk.ReplyTicket{Ticket: n, Text: "Wrong.", State: desk.TicketPending})
			s.do(ana, &desk.UndoReply{Ticket: n, Entry: unsent.Entry})
			must(t, s.Advance(time.Minute))
			s.do(ana, &desk.ReplyTicket{Ticket: n, Text: "Right.", State: desk.TicketPending})
			must(t, s.Advance(time.Minute))
			s.do(ana, &desk.ReplyTicket{Ticket: n, Text: "One more thing.", State: desk.TicketClosed})
		}

		want := []string{
			"chat [printing renewals] wait 20s duration 1m0s", "chat [printing renewals] reply 2m0s follow-up",
			"form [] reply 5m0s", "email [] reply 8m0s", "staff [] reply 11m0s",
		}
		if got := describeQuestions(t, s); !slices.Equal(got, want) {
			t.Errorf("level %d: got %q, want %q", level, got, want)
		}

		expire := func(days time.Duration) {
			must(t, s.Advance(days*24*time.Hour))
			for s.do(node, &desk.Expire{}).Value == desk.ResultMore {
			}
		}
		must(t, s.Admin(&desk.SetSetting{Setting: desk.Setting{Name: desk.TextYearsSetting, Value: "1"}}))
		s.deliverReplies()
		expire(100)
		upgradeFrom(t, s.Store, level)
		expire(300)

		s.view(node, func(r desk.Reader) {
			if entries, err := r.Entries(tickets[1], 0, 0); err != nil || len(entries) != 0 {
				t.Fatalf("level %d: got %d entries (%v) after retention, want none", level, len(entries), err)
			}
		})
		if got := describeQuestions(t, s); !slices.Equal(got, want) {
			t.Errorf("level %d, after retention: got %q, want %q", level, got, want)
		}
	}
}

func TestUpgradeFlagsSuppliedHoldingReplies(t *testing.T) {
	s := newTestStore(t)
	must(t, s.Admin(&desk.SetSavedReply{SavedReply: desk.SavedReply{Name: "moment", Text: "One moment, please. I’ll have a look."}}))
	must(t, s.Admin(&desk.SetSavedReply{SavedReply: desk.SavedReply{Name: "team", Text: "Our team is on floor 2."}}))
	upgradeFrom(t, s.Store, 5)

	s.view(ana, func(r desk.Reader) {
		for _, savedReply := range must1(r.SavedReplies("ana")) {
			if want := savedReply.Name == "moment"; savedReply.Holding != want {
				t.Errorf("%s: Holding = %v, want %v", savedReply.Name, savedReply.Holding, want)
			}
		}
	})
}

func TestDraftAndUrgentChatFromLevel4(t *testing.T) {
	s := newTestStore(t)
	must(t, s.Connect("ana"))
	urgent := s.openPatronChat(mia, "")
	s.do(ana, &desk.ClaimChat{Chat: urgent})
	s.do(ana, &desk.MarkUrgent{Chat: urgent})
	ticket := s.receiveMail(miaAddress, desk.AuthPass, nil).Ticket
	s.do(ana, &desk.AddDraftLine{Ticket: ticket, Text: "Dear Mia"})
	edit(s.Store, func(d *desk.Draft) { d.To = nil })
	upgradeFrom(t, s.Store, 4)

	s.do(ana, &desk.SendDraft{Ticket: ticket})
	if rung := s.chatNumber(s.openPatronChat(desk.PatronActor("next"), "")).Rung; !slices.Contains(rung, "ana") {
		t.Errorf("the next chat has rung for %v", rung)
	}
}
