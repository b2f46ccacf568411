// SPDX-License-Identifier: Apache-2.0

package search

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"refdesk/cluster/desk"
)

func TestFiltersTakeNames(t *testing.T) {
	f := newTestDesk(t)
	f.chat()
	for text, want := range map[string]int{
		"staff:lima": 1, `staff:"Ana Lima"`: 1, "staff:Ana Lima atlas": 1, "staff:okoro": 0, "-staff:Lima": 0, "owner:lima": 1,
		"dept:Digital Learning atlas": 0, "-dept:learning atlas": 1,
	} {
		if got := f.find("lena", text); len(got) != want {
			t.Errorf("%s finds %v", text, got)
		}
	}
}

func TestDateExpressionsBecomeFilters(t *testing.T) {
	f := newTestDesk(t)
	f.chat()
	f.do(ana, &desk.PostChatMessage{Chat: 1, Kind: desk.TextMessage, Text: "The globe is from March 2001."})
	f.waitIndexed()
	page, err := f.searcher.Search(t.Context(), ana, "atlas", Options{})
	if err != nil {
		t.Fatal(err)
	}

	at := page.Hits[0].At.Std()
	for text, want := range map[string]struct{ found, remarks int }{
		"atlas " + at.Format("January 2006"): {1, 1}, "atlas last month": {0, 1}, "globe march 2001": {1, 0},
	} {
		page, err := f.searcher.Search(t.Context(), ana, text, Options{Now: at})
		if err != nil || len(page.Hits) != want.found || len(page.Remarks) != want.remarks {
			t.Errorf("%s: %d found, %q, %v", text, len(page.Hits), page.Remarks, err)
		}
	}
}

func TestFAQsAreFoundBesideChats(t *testing.T) {
	f := newTestDesk(t)
	for slug, state := range map[string]desk.FAQState{"renew": desk.FAQPublished, "draft": desk.FAQDraft} {
		f.do(admin, &desk.SetFAQ{FAQ: desk.FAQ{
			Slug:     slug,
			Question: "How do I renew a book?",
			Answer:   "In your account.",
			State:    state,
		}})
	}

	f.waitIndexed()
	for text, want := range map[string]string{"renew a book": "renew", "renew a book is:open": "", "zebra": ""} {
		page, err := f.searcher.Search(t.Context(), ana, text, Options{})
		var got []string
		for _, q := range page.FAQs {
			got = append(got, q.Slug)
		}
		if err != nil || !slices.Equal(got, strings.Fields(want)) {
			t.Errorf("%s: got %v, %v, want %q", text, got, err, want)
		}
	}
}

func TestFindKeepsRelatedFAQs(t *testing.T) {
	f := newTestDesk(t)
	for i, e := range demoFAQs(t) {
		q := desk.FAQ{Slug: fmt.Sprint("q", i), Question: e.Question, Also: e.Also, Answer: e.Answer, State: desk.FAQPublished}
		if strings.Contains(q.Question, "fine") || strings.Contains(q.Question, "late?") {
			q.Topics = []string{"fines"}
		}
		f.do(admin, &desk.SetFAQ{FAQ: q})
	}
	f.waitIndexed()

	for _, tc := range []struct {
		text, title string
		listed      bool
	}{
		{"fines", "fine is wrong", true},
		{"late fee", "pay a fine", true},
		{"late fee", "fine is wrong", true},
		{"overdue", "a fine", true},
		{"password", "Wi-Fi", false},
		{"scan", "library card", false},
	} {
		page, err := f.searcher.Search(t.Context(), ana, tc.text, Options{})
		got := slices.ContainsFunc(page.FAQs, func(h desk.FAQHit) bool { return strings.Contains(h.Question.Text, tc.title) })
		if err != nil || got != tc.listed {
			t.Errorf("%s: got %v, %v, want %q listed: %t", tc.text, page.FAQs, err, tc.title, tc.listed)
		}
	}
}

func TestWordsInDifferentMessagesAreShown(t *testing.T) {
	f := newTestDesk(t)
	f.chat()
	f.do(ana, &desk.PostChatMessage{Chat: 1, Kind: desk.TextMessage, Text: "Try the globe."})
	f.do(ana, &desk.PostChatMessage{Chat: 1, Kind: desk.TextMessage, Text: "It stands upstairs."})
	f.do(ana, &desk.CloseChat{Chat: 1, Tags: []string{"renewals"}})
	f.waitIndexed()
	page, err := f.searcher.Search(t.Context(), ana, "globe upstairs tag:renewals", Options{})
	if err != nil || len(page.Hits) != 1 || page.Relaxed {
		t.Fatalf("got %+v, %v, want 1 exact hit", page, err)
	}

	var got []string
	for _, l := range page.Hits[0].Messages {
		got = append(got, l.Text.Text)
	}

	if !slices.Equal(got, []string{"Try the globe.", "It stands upstairs."}) {
		t.Errorf("shown: %q", got)
	}
}
