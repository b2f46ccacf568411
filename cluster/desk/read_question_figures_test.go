// SPDX-License-Identifier: Apache-2.0

package desk_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"refdesk/cluster/desk"
)

// describeQuestions returns a line for each chat and ticket, as the statistics see it.
func describeQuestions(t *testing.T, s *testStore) (lines []string) {
	t.Helper()
	s.view(ana, func(r desk.Reader) {
		must(t, r.EachQuestionFigure(desk.FiguresFilter{To: s.Now() + 1}, func(q desk.QuestionFigure) error {
			line := fmt.Sprint(q.Channel, " ", q.Tags)
			if q.Chat != nil {
				line += fmt.Sprint(" wait ", q.Chat.Wait, " duration ", q.Chat.Duration)
			} else {
				line += fmt.Sprint(" reply ", q.Ticket.FirstReply)
			}
			if q.FollowUp {
				line += " follow-up"
			}

			lines = append(lines, line)
			return nil
		}))
	})
	return lines
}

func TestQuestionFiguresSurviveUpgradeAndRetention(t *testing.T) {
	for _, level := range []uint64{3, 5, desk.Level} {
		s := newStoreAtLevel(t, level)
		must(t, s.Connect("ana"))
		node := desk.NodeActor("n0")

		chat := s.do(desk.PatronActor("p"), &desk.OpenChat{ID: "1", Department: "reference", Question: "How?", Node: "n0"}).Chat
		must(t, s.Advance(20*time.Second))
		s.do(ana, &desk.ClaimChat{Chat: chat})
		s.do(ana, &desk.PostLine{Chat: chat, Kind: desk.TextLine, Text: "Use the catalogue."})
		s.do(desk.PatronActor("p"), &desk.PostLine{Chat: chat, ID: "2", Kind: desk.TextLine, Text: "And then?"})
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
		must(t, s.Admin(&desk.RaiseLevel{Level: desk.Level}))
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

func TestQuestionFiguresOfImportsPastRetention(t *testing.T) {
	s := newTestStore(t)
	f := &importFixture{t, s.Store}
	for _, kind := range []desk.ImportKind{desk.ImportedChats, desk.ImportedTickets} {
		f.begin(string(kind), kind, 1)
		f.node(f.pastConversation(string(kind), 0, 200))
	}

	want := []string{"chat [maps] wait 1m0s duration 59m0s", "imported [maps] reply 1m0s"}
	if got := describeQuestions(t, s); !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}

// The estimate needs ten waits. Level 5 counted each claim, so five chats were enough.
func TestWaitEstimateCountsReclaimedChatOnce(t *testing.T) {
	for level, want := range map[uint64]int{5: 5, desk.Level: 10} {
		s := newStoreAtLevel(t, level)
		must(t, s.Connect("ana"))

		got := 0
		for ; got < 20 && waitMinutes(t, s.Store) == 0; got++ {
			patron := desk.PatronActor(fmt.Sprint("p", got))
			chat := s.do(patron, &desk.OpenChat{ID: "1", Department: "reference", Question: "How?", Node: "n0"}).Chat
			s.do(ana, &desk.ClaimChat{Chat: chat})
			s.do(ana, &desk.ReleaseChat{Chat: chat})
			must(t, s.Advance(85*time.Second))
			s.do(ana, &desk.ClaimChat{Chat: chat})
		}

		if got != want {
			t.Errorf("level %d: got an estimate after %d chats, want %d", level, got, want)
		}
	}
}
