// SPDX-License-Identifier: Apache-2.0

package search

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"slices"
	"testing"
	"testing/synctest"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/desktest"
)

// TestLearnerProposesPhrasings: whichever client an answer comes from, the patron's
// question before it is proposed.
func TestLearnerProposesPhrasings(t *testing.T) {
	store := desktest.NewCurrentStore()
	do := func(a desk.Actor, c desk.Command) desk.Result {
		t.Helper()
		result, err := store.Do(t.Context(), desk.Request{Actor: a, Command: c})
		if err != nil {
			t.Fatalf("command %s failed: %v", desk.CommandName(c), err)
		}
		return result
	}
	if err := store.Library(); err != nil {
		t.Fatal(err)
	}
	if err := store.Connect("ana"); err != nil {
		t.Fatal(err)
	}
	ana := desk.StaffActor("ana", "")
	lena := desk.StaffActor("lena", "")
	patron := desk.PatronActor("p")
	answer := "You can renew **twice**, in [your account](https://library.example/account), until the day before."
	do(lena, &desk.SetFAQ{FAQ: desk.FAQ{
		Slug:     "renew",
		Question: "How do I renew?",
		Answer:   answer,
		State:    desk.FAQPublished,
	}})
	do(lena, &desk.SetFAQ{FAQ: desk.FAQ{
		Slug:     "hours",
		Question: "When are you open?",
		Answer:   "From 9 to 5.",
		State:    desk.FAQPublished,
	}})
	faqs := NewFAQs(nil)
	if err := NewIndexer(&Index{}, faqs, store, "n0", slog.New(slog.DiscardHandler)).reloadFAQs(t.Context()); err != nil {
		t.Fatal(err)
	}

	ctx, cancel := context.WithCancel(t.Context())
	ended := make(chan struct{})
	go func() {
		defer close(ended)
		if err := NewLearner(faqs, store, "n0", slog.New(slog.DiscardHandler)).follow(ctx, desk.Cursor{}); !errors.Is(err, context.Canceled) {
			t.Error(err)
		}
	}()
	defer func() { cancel(); <-ended }()
	proposed := func(want ...string) {
		t.Helper()
		for {
			changed := store.Changed()
			var got []string
			err := store.View(t.Context(), lena, func(r desk.Reader) error {
				all := r.ProposedPhrasings(desk.PhrasingFilter{})
				for _, w := range all {
					got = append(got, w.Slug+": "+w.Question)
				}
				return nil
			})
			if err != nil {
				t.Fatal(err)
			}

			if len(got) >= len(want) {
				if !slices.Equal(got, want) {
					t.Errorf("proposed: %q, want %q", got, want)
				}
				return
			}

			select {
			case <-changed:
			case <-t.Context().Done():
				t.Fatalf("proposed: %q, want %q", got, want)
			}
		}
	}

	chat := do(patron, &desk.OpenChat{ID: "1", Department: "reference", Question: "can i keep it longer?"}).Chat
	do(ana, &desk.ClaimChat{Chat: chat})
	do(ana, &desk.PostChatMessage{Chat: chat, Kind: desk.TextMessage, Text: "Hello, one moment"})
	do(ana, &desk.PostChatMessage{Chat: chat, Kind: desk.TextMessage, Text: "You can renew twice, in your account (https://library.example/account), until the day before. Bye!"})
	proposed("renew: can i keep it longer?")

	ticket := do(ana, &desk.OpenTicket{
		Department: "reference",
		Email:      "a@example.org",
		Text:       "are you there on Sunday?",
	}).Ticket
	do(ana, &desk.ReplyTicket{Ticket: ticket, State: desk.TicketPending, Text: "Please look at https://desk.example/faq/hours."})
	proposed("hours: are you there on Sunday?", "renew: can i keep it longer?")
}

// TestLearnerKeepsUp has a crowd write more than fits into many batches: all of it is read after
// one pause.
func TestLearnerKeepsUp(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		store := desktest.NewCurrentStore()
		do := func(a desk.Actor, c desk.Command) desk.Result {
			result, err := store.Do(t.Context(), desk.Request{Actor: a, Command: c})
			if err != nil {
				t.Fatalf("command %s failed: %v", desk.CommandName(c), err)
			}
			return result
		}
		if err := errors.Join(store.Library(), store.Connect("ana")); err != nil {
			t.Fatal(err)
		}
		ana := desk.StaffActor("ana", "")
		lena := desk.StaffActor("lena", "")
		do(lena, &desk.SetFAQ{FAQ: desk.FAQ{
			Slug:     "hours",
			Question: "When are you open?",
			Answer:   "From 9 to 5.",
			State:    desk.FAQPublished,
		}})
		faqs := NewFAQs(nil)
		log := slog.New(slog.DiscardHandler)
		if err := NewIndexer(&Index{}, faqs, store, "n0", log).reloadFAQs(t.Context()); err != nil {
			t.Fatal(err)
		}
		chat := do(desk.PatronActor("p"), &desk.OpenChat{
			ID:         "1",
			Department: "reference",
			Question:   "are you there on Sunday?",
		}).Chat
		do(ana, &desk.ClaimChat{Chat: chat})
		for i := range 500 {
			do(lena, &desk.SetFAQ{FAQ: desk.FAQ{
				Slug:     "draft",
				Question: "Why?",
				Answer:   fmt.Sprint("Because of ", i),
				State:    desk.FAQDraft,
			}})
		}
		do(ana, &desk.PostChatMessage{Chat: chat, Kind: desk.TextMessage, Text: "Please look at https://desk.example/faq/hours."})

		ctx, cancel := context.WithTimeout(t.Context(), learnInterval*3/2)
		defer cancel()
		if err := NewLearner(faqs, store, "n0", log).follow(ctx, desk.Cursor{}); !errors.Is(err, context.DeadlineExceeded) {
			t.Fatal(err)
		}
		got, err := desk.Get(t.Context(), store, lena, func(r desk.Reader) int { return len(r.ProposedPhrasings(desk.PhrasingFilter{})) })
		if got != 1 || err != nil {
			t.Errorf("%d questions are proposed (%v), want 1", got, err)
		}
	})
}
