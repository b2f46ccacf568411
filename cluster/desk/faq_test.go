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

// Saving a stale version of an FAQ is refused.
func TestSetFAQRejectsStaleVersion(t *testing.T) {
	s := newTestStore(t)
	version := func() (at desk.Time) {
		s.view(ana, func(r desk.Reader) {
			faq, err := r.FAQ("a")
			must(t, err)
			at = faq.Updated
		})
		return at
	}

	set := func(answer string, updated desk.Time) error {
		must(t, s.Advance(time.Minute))
		_, err := s.Do(t.Context(), desk.Request{Actor: lena, Command: &desk.SetFAQ{FAQ: desk.FAQ{
			Slug: "a", Question: "How?", Answer: answer, State: desk.FAQPublished, Updated: updated,
		}}})
		return err
	}

	must(t, set("One.", 0))
	first := version()
	must(t, set("Two.", first))
	second := version()
	var refused *desk.Error
	if err := set("Four.", first); !errors.As(err, &refused) || refused.Code != desk.Conflict || refused.Staff != "lena" || refused.At != second {
		t.Errorf("an old version was replaced by what knew an older one: %v", err)
	}

	must(t, set("Five.", second))
	must(t, set("Six.", 0))
}

// Phrasings come from patrons' questions, so one may contain a name that staff overlooked.
func TestErasureReadsPhrasings(t *testing.T) {
	s := newTestStore(t)
	s.do(lena, &desk.SetFAQ{FAQ: desk.FAQ{
		Slug:     "a",
		Question: "How do I renew?",
		Answer:   "Online.",
		State:    desk.FAQPublished,
		Also:     []string{"can Ada Quill keep it", "keep it longer"},
	}})

	x := &desk.Erase{Person: desk.Person{Name: "Ada Quill"}}
	s.view(desk.NodeActor("n0"), func(r desk.Reader) {
		if plan, err := r.PlanErasure(x); err != nil || plan.Tally.Mentions != 1 {
			t.Errorf("got %+v, %v, want one mention", plan.Tally, err)
		}
	})

	must(t, s.Admin(x))
	for s.do(node, &desk.ContinueErasure{}).Value == "more" {
	}
	s.view(ana, func(r desk.Reader) {
		faq, err := r.FAQ("a")
		must(t, err)
		if !slices.Equal(faq.Also, []string{"keep it longer"}) || faq.Answer != "Online." {
			t.Errorf("left: %+v", faq)
		}
	})
}

// newPhrasingFixture returns a desk with an FAQ and a chat that was answered with it.
func newPhrasingFixture(t *testing.T) (s *testStore, chat uint64) {
	t.Helper()
	s = newTestStore(t)
	must(t, s.Connect("ana"))

	s.do(lena, &desk.SetFAQ{FAQ: desk.FAQ{
		Slug:     "renew",
		Question: "How do I renew?",
		Answer:   "Online.",
		State:    desk.FAQPublished,
	}})

	ada := desk.PatronActor("ada")
	chat = s.do(ada, &desk.OpenChat{
		ID:         "1",
		Department: "reference",
		Name:       "Ada Quill",
		Question:   "Hello, I'm Ada.",
	}).Chat

	s.do(ana, &desk.ClaimChat{Chat: chat})
	s.do(ana, &desk.PostChatMessage{Chat: chat, Kind: desk.TextMessage, Text: "Hello, what can I do for you?"})
	s.do(ada, &desk.PostChatMessage{Chat: chat, ID: "2", Text: "My card is P0123456."})
	asked := s.do(ada, &desk.PostChatMessage{
		Chat: chat,
		ID:   "3",
		Text: "Can Ada keep her books until 9 a.m. on Friday? Thanks!",
	})

	s.do(node, &desk.ProposePhrasing{Slug: "renew", Number: chat, Entry: asked.MessageNumber})
	return s, chat
}

// proposed lists the phrasings proposed to who for an FAQ, or for all FAQs if slug is empty.
func (s *testStore) proposed(who desk.Actor, slug string) (out []string) {
	s.t.Helper()
	s.view(who, func(r desk.Reader) {
		found := r.ProposedPhrasings(desk.PhrasingFilter{Slug: slug})
		for _, w := range found {
			out = append(out, w.Slug+": "+w.Question)
		}
	})
	return out
}

// phrasings returns an FAQ's alternative phrasings.
func (s *testStore) phrasings(slug string) (out []string) {
	s.t.Helper()
	s.view(lena, func(r desk.Reader) {
		faq, err := r.FAQ(slug)
		must(s.t, err)
		out = faq.Also
	})
	return out
}

// misses lists the searches without a result, with their counts.
func (s *testStore) misses() (out []string) {
	s.t.Helper()
	s.view(lena, func(r desk.Reader) {
		all := r.FAQMisses(0)
		for _, m := range all {
			out = append(out, fmt.Sprint(m.Query, " ", m.Count))
		}
	})
	return out
}

func assertStrings(t *testing.T, what string, got []string, want ...string) {
	t.Helper()
	if !slices.Equal(got, want) {
		t.Errorf("%s: %q, want %q", what, got, want)
	}
}

// A question that staff answered with an FAQ is proposed for it, without identifying details. It can
// be added, dismissed and restored.
func TestQuestionsBecomePhrasings(t *testing.T) {
	s, chat := newPhrasingFixture(t)
	const proposal = "renew: My card is. Can keep her books until 9 a.m. on Friday?"
	assertStrings(t, "the FAQ's", s.proposed(lena, "renew"), proposal)
	assertStrings(t, "all", s.proposed(lena, ""), proposal)
	assertStrings(t, "another FAQ's", s.proposed(lena, "borrow"))
	source := desk.PhrasingSource{Slug: "renew", Number: chat}
	s.assertRefused(ana, &desk.AddPhrasing{Source: source, Text: "x"}, desk.NotAllowed)
	s.assertRefused(ana, &desk.DismissPhrasing{Source: source}, desk.NotAllowed)
	s.assertRefused(lena, &desk.AddPhrasing{Source: source}, desk.Invalid)
	s.assertRefused(lena, &desk.AddPhrasing{Source: desk.PhrasingSource{Slug: "renew", Number: chat + 1}, Text: "x"}, desk.NotFound)

	s.do(lena, &desk.AddPhrasing{Source: source, Text: "keep my books until Friday"})
	assertStrings(t, "wordings", s.phrasings("renew"), "keep my books until Friday")
	assertStrings(t, "after adding", s.proposed(lena, ""))
	s.assertRefused(lena, &desk.AddPhrasing{Source: source, Text: "again"}, desk.NotFound)
	s.view(lena, func(r desk.Reader) {
		if last, err := r.LastPhrasing(); err != nil || last.Source() != source || last.Text == "" {
			t.Errorf("the last one is %+v, %v", last, err)
		}
	})
	s.do(lena, &desk.RestorePhrasing{Source: source})
	assertStrings(t, "wordings after undoing", s.phrasings("renew"))
	assertStrings(t, "after undoing", s.proposed(lena, "renew"), proposal)
	s.assertRefused(lena, &desk.RestorePhrasing{Source: source}, desk.NotFound)

	s.do(lena, &desk.DismissPhrasing{Source: source})
	assertStrings(t, "after dismissing", s.proposed(lena, "renew"))
	s.do(node, &desk.ProposePhrasing{Slug: "renew", Number: chat, Entry: 1})
	assertStrings(t, "proposed again", s.proposed(lena, "renew"))
	s.do(lena, &desk.RestorePhrasing{Source: source})

	must(t, s.Admin(&desk.Erase{Chat: chat}))
	for s.do(node, &desk.ContinueErasure{}).Value == "more" {
	}
	assertStrings(t, "after the chat was erased", s.proposed(lena, "renew"))
}

// A search without results leaves its list when it is added to an FAQ or dismissed for all, and
// returns when that is undone.
func TestSearchesBecomePhrasings(t *testing.T) {
	s, _ := newPhrasingFixture(t)
	for range 3 {
		s.do(node, &desk.CountFAQMiss{Query: "keep it longer"})
	}
	source := desk.PhrasingSource{Slug: "renew", Query: "keep it longer"}
	s.do(lena, &desk.AddPhrasing{Source: source, Text: "keep it longer"})
	assertStrings(t, "wordings", s.phrasings("renew"), "keep it longer")
	assertStrings(t, "in vain", s.misses())
	s.do(node, &desk.CountFAQMiss{Query: "keep it longer"})
	s.do(lena, &desk.RestorePhrasing{Source: source})
	assertStrings(t, "in vain after undoing", s.misses(), "keep it longer 4")
	assertStrings(t, "wordings after undoing", s.phrasings("renew"))

	s.do(lena, &desk.DismissPhrasing{Source: source})
	assertStrings(t, "in vain, none of one FAQ's", s.misses(), "keep it longer 4")
	s.view(lena, func(r desk.Reader) {
		for slug, want := range map[string]bool{"renew": true, "borrow": false} {
			if got := r.IsPhrasingDismissed(slug, "keep it longer"); got != want {
				t.Errorf("dismissed for %s: %v", slug, got)
			}
		}
	})
	none := desk.PhrasingSource{Query: "keep it longer"}
	s.do(lena, &desk.DismissPhrasing{Source: none})
	assertStrings(t, "in vain, dismissed for all", s.misses())
	s.assertRefused(lena, &desk.DismissPhrasing{Source: none}, desk.NotFound)
	s.do(lena, &desk.RestorePhrasing{Source: none})
	assertStrings(t, "in vain after that was undone", s.misses(), "keep it longer 4")
}

// An FAQ with too many phrasings would match every search.
func TestAnFAQTakesTenPhrasings(t *testing.T) {
	s, chat := newPhrasingFixture(t)
	source := desk.PhrasingSource{Slug: "renew", Number: chat}
	faq := desk.FAQ{Slug: "renew", Question: "How do I renew?", Answer: "Online.", State: desk.FAQPublished}
	for i := range desk.MaxPhrasings {
		faq.Also = append(faq.Also, fmt.Sprint("wording ", i))
	}

	s.do(lena, &desk.SetFAQ{FAQ: faq})
	s.assertRefused(lena, &desk.AddPhrasing{Source: source, Text: "one more"}, desk.Busy)
	s.do(lena, &desk.AddPhrasing{Source: source, Text: "Wording 1"}) // it has that one
	assertStrings(t, "wordings", s.phrasings("renew"), faq.Also...)
	s.do(lena, &desk.RestorePhrasing{Source: source})
	assertStrings(t, "wordings after undoing", s.phrasings("renew"), faq.Also...)
}

// A ticket's question is proposed too, but nothing from a NoStore chat.
func TestTicketsBecomePhrasings(t *testing.T) {
	s, _ := newPhrasingFixture(t)
	ticket := s.do(ana, &desk.OpenTicket{
		Department: "reference",
		Name:       "Bo Lind",
		Email:      "bo@example.org",
		Text:       "Dear Sirs,\nbo@example.org here. May I extend it? Bo",
	}).Ticket

	s.do(node, &desk.ProposePhrasing{Slug: "renew", Number: ticket, Entry: 1})
	if got := s.proposed(lena, "renew"); len(got) != 2 || got[0] != "renew: Dear Sirs, here. May I extend it?" {
		t.Errorf("proposed: %q", got)
	}

	secret := s.do(desk.PatronActor("cy"), &desk.OpenChat{
		ID:         "1",
		Department: "reference",
		Question:   "Can I renew?",
		NoStore:    true,
	}).Chat

	s.assertRefused(node, &desk.ProposePhrasing{Slug: "renew", Number: secret, Entry: 1}, desk.NotFound)
	s.assertRefused(node, &desk.ProposePhrasing{Slug: "none", Number: ticket, Entry: 1}, desk.NotFound)
	s.do(lena, &desk.DeleteFAQ{Slug: "renew"})
	assertStrings(t, "of an FAQ that is gone", s.proposed(lena, ""))
}
