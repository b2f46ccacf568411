// SPDX-License-Identifier: Apache-2.0

package tickets_test

import (
	"context"
	"fmt"
	"net/http"
	"testing"
	"time"

	"refdesk/cluster/desk"
	"refdesk/gateway/console"
	"refdesk/gateway/web/staff"
	"refdesk/gateway/web/staff/internal/stafftest"
	"refdesk/gateway/web/staff/session"
)

// fakeSuggester gives the same suggestions for every question, and records the questions.
type fakeSuggester struct{ asked []string }

func (p *fakeSuggester) Suggest(_ context.Context, who desk.Actor, number uint64, question string) ([]desk.SuggestedAnswer, error) {
	p.asked = append(p.asked, fmt.Sprint(who.ID, number, question))
	if question == "none" {
		return nil, nil
	}

	return []desk.SuggestedAnswer{
		{Kind: desk.SuggestedFAQ, Title: "How do I renew a book?", Text: "Sign in to **My account**.", Slug: "renew"},
		{
			Kind:   desk.SuggestedPastAnswer,
			Title:  "Can I renew an atlas?",
			Text:   "It renews <by> itself.",
			Number: 7,
			By:     "ben",
			At:     desk.TimeOf(time.Date(2026, 3, 9, 10, 0, 0, 0, time.UTC)),
		},
		{Kind: desk.SuggestedSavedReply, Title: "hello", Text: "Hello{name|}, this is {me}."},
	}, nil
}

func (*fakeSuggester) SuggestFAQs(context.Context, desk.Actor, uint64) ([]desk.SuggestedAnswer, error) {
	return nil, nil
}

func TestSuggestedAnswers(t *testing.T) {
	p := &fakeSuggester{}
	l := stafftest.NewLibrary(t, func(cfg *session.Config, d *staff.Deps) {
		d.Console = console.New(d.Store, func() desk.Time { return desk.TimeOf(cfg.Now()) }, console.Options{Answers: p})
	})

	ana := l.As("ana")
	got := ana.Get("/answers?chat=7&q=%20renew%3F")
	want := `{"answers":[` +
		`{"kind":"faq","title":"How do I renew a book?","text":"Sign in to My account.","from":"","at":"","url":"/faqs/renew"},` +
		`{"kind":"reply","title":"hello","text":"Hello, this is Ana.","from":"","at":"","url":"/replies"},` +
		`{"kind":"answer","title":"Can I renew an atlas?","text":"It renews \u003cby\u003e itself.","from":"Ben, March 2026","at":"2026-03-09T10:00:00Z","url":"/chats/7"}]}` + "\n"
	if got.Status != http.StatusOK || got.Body != want || p.asked[0] != "ana7renew?" {
		t.Errorf("asked %q, got %d %s, want %s", p.asked, got.Status, got.Body, want)
	}
	if got := ana.Get("/answers?chat=7&q=none"); got.Body != `{"answers":[]}`+"\n" {
		t.Errorf("response without matches = %s, want an empty list", got.Body)
	}

	for _, query := range []string{"", "chat=x", "chat=-1", "q=%20"} {
		ana.Get("/answers?"+query).AssertContains(t, http.StatusBadRequest, "chat number or a question")
	}
	l.As("vera").Get("/answers?chat=7").AssertContains(t, http.StatusForbidden)
}

type fillingIndex struct{ desk.Searcher }

func (fillingIndex) Progress() string { return "40% done." }

func TestSuggestedAnswersShowIndexProgress(t *testing.T) {
	l := stafftest.NewLibrary(t, func(cfg *session.Config, d *staff.Deps) {
		opts := console.Options{Answers: &fakeSuggester{}, Find: fillingIndex{}}
		d.Console = console.New(d.Store, func() desk.Time { return desk.TimeOf(cfg.Now()) }, opts)
	})

	ana := l.As("ana")
	for _, q := range []string{"renew", "none"} {
		ana.Get("/answers?chat=7&q="+q).AssertContains(t, http.StatusOK, `"progress":"40% done."`)
	}
}
