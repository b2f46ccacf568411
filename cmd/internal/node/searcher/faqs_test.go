// SPDX-License-Identifier: Apache-2.0

package searcher

import (
	"strings"
	"testing"

	"refdesk/search"
	"refdesk/search/faq"
)

func TestSearchListsThreeClosest(t *testing.T) {
	var entries []faq.Entry
	for _, q := range []string{"How do I print?", "Is there wifi?", "Where can I park?", "Are dogs allowed?"} {
		entries = append(entries, faq.Entry{ID: q, Question: q, Answer: "Ask at the green desk."})
	}
	faqs := search.NewFAQs(nil)
	faqs.Set(entries)

	for _, tc := range []struct {
		text string
		hits int
		good bool
	}{
		{"printing", 3, true},
		{"how do I apply for a green passport", 3, false},
		{"asdfgh", 0, false},
		{"xyzzy plugh", 0, false},
		{"12345", 0, false},
	} {
		hits, good, err := PatronFAQs{&Service{FAQs: faqs}}.Answer(t.Context(), tc.text, "en", "", 20)
		if err != nil || len(hits) != tc.hits || good != tc.good {
			t.Errorf("%q: got %d hits, good %t, %v; want %d, %t", tc.text, len(hits), good, err, tc.hits, tc.good)
		}
		for i, h := range hits {
			if want := i > 0 || !good; h.Weak != want {
				t.Errorf("%q: hit %d has Weak = %t, want %t", tc.text, i, h.Weak, want)
			}
		}
	}
}

func TestPatronSnippetsShowWhereTheyWereCut(t *testing.T) {
	filler := strings.Repeat("and so on ", 40)
	for answer, want := range map[string][2]bool{
		"Printing is free.":                   {false, false},
		"Printing is free " + filler:          {false, true},
		filler + "printing is free " + filler: {true, true},
	} {
		faqs := search.NewFAQs(nil)
		faqs.Set([]faq.Entry{{ID: "print", Question: "Is printing free?", Answer: answer}})
		hits, _, err := PatronFAQs{&Service{FAQs: faqs}}.Answer(t.Context(), "printing", "en", "", 1)
		if err != nil || len(hits) != 1 {
			t.Fatalf("got %v, %v, want one hit", hits, err)
		}

		snippet := hits[0].Snippet
		if got := [2]bool{strings.HasPrefix(snippet, "…"), strings.HasSuffix(snippet, "…")}; got != want {
			t.Errorf("ellipses before and after %q: got %v, want %v", snippet, got, want)
		}
	}
}
