// SPDX-License-Identifier: Apache-2.0

package desk_test

import (
	"errors"
	"fmt"
	"slices"
	"testing"
	"time"

	"refdesk/cluster/desk"
)

// cursor returns the sequence number that a page loaded now would have seen.
func (s *testStore) cursor() (seq uint64) {
	s.t.Helper()
	s.view(ana, func(r desk.Reader) { seq = r.Cursor().Seq })
	return seq
}

// TestUnseenEntriesBlockReply: "do NOT renew" arrives while staff are writing that the books are renewed,
// on a page and in an XMPP client. Entries that they have since read do not block the reply.
func TestUnseenEntriesBlockReply(t *testing.T) {
	bea := "bea@patron.test"
	for name, tc := range map[string]struct {
		news func(s *testStore, n uint64)
		want desk.ErrorCode
	}{
		"nothing": {func(*testStore, uint64) {}, ""},
		"the patron writes": {func(s *testStore, n uint64) {
			s.receiveMail(bea, desk.AuthPass, nil, desk.MailCandidate{Kind: desk.ByToken, Ticket: n})
		}, desk.NewerMessage},
		"a mail is held": {func(s *testStore, n uint64) {
			s.receiveMail(bea, desk.AuthFail, nil, desk.MailCandidate{Kind: desk.ByToken, Ticket: n})
		}, desk.NewerMessage},
		"a colleague answers":      {func(s *testStore, n uint64) { s.do(lena, &desk.ReplyTicket{Ticket: n, Text: "Renewed."}) }, desk.NewerMessage},
		"a colleague writes notes": {func(s *testStore, n uint64) { s.do(lena, &desk.AddNote{Ticket: n, Text: "Don't!"}) }, desk.NewerMessage},
		"a colleague tags it":      {func(s *testStore, n uint64) { s.do(lena, &desk.TagTicket{Ticket: n, Tags: []string{"renewals"}}) }, ""},
		"one's own note":           {func(s *testStore, n uint64) { s.do(ana, &desk.AddNote{Ticket: n, Text: "hm"}) }, ""},
	} {
		t.Run(name, func(t *testing.T) {
			for _, line := range []bool{false, true} {
				s := newTestStore(t)
				n := s.ingest(bea, "reference")
				answer := func(seen uint64) desk.Command { return &desk.ReplyTicket{Ticket: n, Text: "Renewed.", Seen: seen} }
				if line {
					s.do(ana, &desk.AddDraftLine{Ticket: n, Text: "Renewed."})
					answer = func(uint64) desk.Command { return &desk.SendDraft{Ticket: n} }
				}

				seen := s.cursor()
				tc.news(s, n)
				_, err := s.Do(t.Context(), desk.Request{Actor: ana, Command: answer(seen)})
				var refused *desk.Error
				errors.As(err, &refused)
				if (tc.want != "" && (refused == nil || refused.Code != tc.want || refused.Chat != n || refused.MessageNumber == 0)) || (tc.want == "" && err != nil) {
					t.Fatalf("line by line %v: %v, want %q", line, err, tc.want)
				}
				if tc.want != "" {
					s.do(ana, &desk.MarkTicketRead{Ticket: n, Seen: s.cursor()})
					s.do(ana, answer(s.cursor()))
				}
			}
		})
	}
}

// TestConcurrentReplyIsRefused: two colleagues send at the same time, and the second must read the first
// reply before theirs goes out. An author's own reply blocks a stale page on another device, but not a
// client that knows about it.
func TestConcurrentReplyIsRefused(t *testing.T) {
	s := newTestStore(t)
	n := s.ingest("bea@patron.test", "reference")
	seen := s.cursor()
	s.do(ana, &desk.AddDraftLine{Ticket: n, Text: "From nine to five."})
	s.do(lena, &desk.ReplyTicket{Ticket: n, Text: "From nine.", Seen: seen})
	s.assertRefused(ana, &desk.ReplyTicket{Ticket: n, Text: "From nine to five.", Seen: seen}, desk.NewerMessage)
	s.assertRefused(ana, &desk.SendDraft{Ticket: n}, desk.NewerMessage)
	s.view(ana, func(r desk.Reader) {
		if found := r.EntriesSince(must1(r.Ticket(n)), seen); len(found) != 1 || found[0].Text != "From nine." {
			t.Errorf("new to ana: %+v", found)
		}
	})
	s.do(ana, &desk.MarkTicketRead{Ticket: n})
	s.do(ana, &desk.SendDraft{Ticket: n})

	seen = s.cursor()
	s.do(lena, &desk.AddDraftLine{Ticket: n, Text: "At noon"})
	s.do(lena, &desk.ReplyTicket{Ticket: n, Text: "Closed at noon.", Seen: seen})
	s.assertRefused(lena, &desk.ReplyTicket{Ticket: n, Text: "Closed at noon.", Seen: seen}, desk.NewerMessage)
	s.do(lena, &desk.SendDraft{Ticket: n})
}

// TestUnseenEntriesBlockReplyByEmail: an emailed reply that predates a new entry becomes a draft and a
// note, and its author is notified. Their reply to that notification is sent, and discards the draft.
func TestUnseenEntriesBlockReplyByEmail(t *testing.T) {
	for name, news := range map[string]func(s *staffShop, n uint64){
		"the patron writes": func(s *staffShop, n uint64) {
			s.receiveMail("p@patron.test", desk.AuthPass, nil, desk.MailCandidate{Kind: desk.ByToken, Ticket: n})
		},
		"a colleague answers": func(s *staffShop, n uint64) { s.do(lena, &desk.ReplyTicket{Ticket: n, Text: "Until eight."}) },
	} {
		t.Run(name, func(t *testing.T) {
			s := newStaffShop(t)
			n := s.ingest("p@patron.test", "reference")
			s.do(lena, &desk.AssignTicket{Ticket: n, To: "ana"})
			told := func() []string { // the Message-ID of the notification
				t.Helper()
				if got := s.notices(); len(got) != 1 {
					t.Fatalf("told %v", got)
				}
				return []string{fmt.Sprintf("<%d@library.example>", s.Now())}
			}

			first := told()
			must(t, s.Advance(time.Minute))
			news(s, n)
			x := s.answerTo(n)
			x.Answers = first
			if result := s.do(node, x); result.Value != "note" || s.last(n).What != string(desk.NotSentNewer) {
				t.Errorf("became %q: %+v", result.Value, s.last(n))
			}

			draft := func() (d *desk.Draft) {
				s.view(ana, func(r desk.Reader) { d, _ = r.Draft(n) })
				return d
			}

			if d := draft(); d == nil || d.Text() != x.Mail.Text {
				t.Errorf("the draft: %+v", d)
			}

			s.notices()
			x = s.answerTo(n)
			x.Answers = []string{fmt.Sprintf("<%d@library.example>", s.Now())}
			if result := s.do(node, x); result.Value != "answer" {
				t.Errorf("the second became %q", result.Value)
			}
			if d := draft(); d != nil {
				t.Errorf("left of the first: %+v", d)
			}
		})
	}
}

// TestStaffNoticesAreCombined: a patron writes twice before the notification is composed. It starts at
// the first message, so the staff member who replies has seen both.
func TestStaffNoticesAreCombined(t *testing.T) {
	s := newStaffShop(t)
	n := s.ingest("p@patron.test", "reference")
	s.do(lena, &desk.AssignTicket{Ticket: n, To: "ana"})
	s.notices()
	first := s.receiveMail("p@patron.test", desk.AuthPass, nil, desk.MailCandidate{Kind: desk.ByToken, Ticket: n})
	s.receiveMail("p@patron.test", desk.AuthPass, nil, desk.MailCandidate{Kind: desk.ByToken, Ticket: n})

	s.view(node, func(r desk.Reader) {
		if all := r.StaffNotices(10); len(all) != 1 || all[0].Entry != first.Entry {
			t.Errorf("told: %+v, want one from entry %d on", all, first.Entry)
		}
	})
}

// writing lists the staff whom an actor sees typing in a ticket.
func (s *testStore) writing(a desk.Actor, ticket uint64) (out []string) {
	s.t.Helper()
	s.view(a, func(r desk.Reader) {
		for _, x := range r.Typists(must1(r.Ticket(ticket)), s.Now()) {
			out = append(out, x.Account)
		}
	})
	return out
}

// TestTicketTypingIndicator: colleagues see the indicator for as long as the author types, on pages and
// in XMPP clients, without redundant events.
func TestTicketTypingIndicator(t *testing.T) {
	s := newTestStore(t)
	n := s.ingest("bea@patron.test", "reference")
	expect := func(when string, want ...string) {
		t.Helper()
		if got := s.writing(lena, n); !slices.Equal(got, want) {
			t.Errorf("%s %v write, want %v", when, got, want)
		}
	}

	s.do(lena, &desk.AssignTicket{Ticket: n, To: "lena"})
	version := uint64(0)
	text := "D"
	for range 60 {
		text += "e"
		version = s.do(ana, &desk.SaveDraft{Ticket: n, Text: text, Version: version}).Seq
		must(t, s.Advance(2*time.Second))
		expect("while she types", "ana")
	}

	if told := eventsSentTo(t, s.Store, "lena", desk.TicketTypingChanged); len(told) < 5 || len(told) > 9 {
		t.Errorf("two minutes of typing were told %d times", len(told))
	}

	must(t, s.Advance(time.Minute))
	expect("a minute later")
	s.do(ana, &desk.SetTicketTyping{Ticket: n, On: true})
	must(t, s.Advance(2*time.Minute))
	expect("in the middle of a long line", "ana")
	s.do(ana, &desk.AddDraftLine{Ticket: n, Text: "Yes."})
	must(t, s.Advance(time.Minute))
	expect("a minute after the line")
	s.do(ana, &desk.SetTicketTyping{Ticket: n, On: true})
	s.do(ana, &desk.SetTicketTyping{Ticket: n})
	expect("after the client says so")
	ben := desk.StaffActor("ben", "")
	s.do(ben, &desk.SetTicketTyping{Ticket: n, On: true})

	s.view(ben, func(r desk.Reader) {
		if d, err := r.Draft(n); err == nil {
			t.Errorf("a draft without a text: %+v", d)
		}
		if all := r.Drafts(0); len(all) > 0 {
			t.Errorf("on the list: %+v", all)
		}
	})

	s.do(ben, &desk.SetTicketTyping{Ticket: n})
	into := s.ingest("cem@patron.test", "reference")
	s.do(lena, &desk.MergeTickets{Ticket: n, Into: into})
	if got := s.writing(lena, into); got != nil {
		t.Errorf("after a merge %v write", got)
	}
}

// TestWebDraftIsSaved: a draft is available on every page until it is sent. Text that was typed elsewhere
// meanwhile is neither overwritten nor discarded.
func TestWebDraftIsSaved(t *testing.T) {
	s := newTestStore(t)
	n := s.ingest("bea@patron.test", "reference")
	first := s.do(ana, &desk.SaveDraft{Ticket: n, Text: "Dear Bea,\n\nyou", Note: "Ask Ben."}).Seq
	s.do(ana, &desk.AddDraftLine{Ticket: n, Text: "(from the phone)"})
	s.assertRefused(ana, &desk.SaveDraft{Ticket: n, Text: "Dear Bea, you can", Version: first}, desk.Conflict)

	draft := func() *desk.Draft {
		var d *desk.Draft
		s.view(ana, func(r desk.Reader) { d, _ = r.Draft(n) })
		return d
	}

	if d := draft(); d.Text() != "Dear Bea,\n\nyou\n(from the phone)" || d.Note != "Ask Ben." {
		t.Errorf("kept: %+v", d)
	}

	s.assertRefused(ana, &desk.ReplyTicket{Ticket: n, Text: "Dear Bea", Draft: first}, desk.Conflict)
	s.do(ana, &desk.ReplyTicket{Ticket: n, Text: "Dear Bea"})
	if d := draft(); d == nil {
		t.Error("what was typed elsewhere went with the answer")
	}

	s.do(ana, &desk.ReplyTicket{Ticket: n, Text: "Dear Bea", Draft: draft().Version})
	if d := draft(); d == nil || d.Text() != "" || d.Note == "" {
		t.Errorf("after the answer: %+v", d)
	}

	s.do(ana, &desk.AddNote{Ticket: n, Text: "Ask Ben.", Draft: draft().Version})
	if d := draft(); d != nil {
		t.Errorf("after the note: %+v", d)
	}

	s.do(ana, &desk.SaveDraft{Ticket: n, Text: "P.S."})
	into := s.ingest("bea@patron.test", "reference")
	s.do(lena, &desk.MergeTickets{Ticket: n, Into: into})
	s.view(ana, func(r desk.Reader) {
		if d, err := r.Draft(n); err != nil || d.Text() != "P.S." {
			t.Errorf("after a merge: %+v, %v", d, err)
		}
	})

	s.do(lena, &desk.SetTicketState{Ticket: into, State: desk.TicketClosed, NoAnswer: true})
	s.deliverReplies()
	must(t, s.Advance(400*24*time.Hour))
	for range 3 {
		s.do(node, &desk.Expire{})
	}

	if d := draft(); d != nil {
		t.Errorf("when the patron's name is gone: %+v", d)
	}
	s.assertRefused(ana, &desk.SaveDraft{Ticket: into, Text: "Dear Bea"}, desk.Ended) // on a page that is still open
}
