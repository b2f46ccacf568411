// SPDX-License-Identifier: Apache-2.0

package search

import (
	"strings"
	"testing"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/desktest"
	"refdesk/search/faq"
)

var renderFake = strings.NewReplacer("**", "", "&#87;", "W", "&#90;", "Z").Replace

func TestFAQsMatchRenderedWords(t *testing.T) {
	confidence := func(answer, query string) float64 {
		f := NewFAQs(renderFake)
		f.Set([]faq.Entry{
			{ID: "archive", Question: "What is in the archive?", Answer: answer},
			{ID: "print", Question: "How do I print?", Answer: "Use the kiosk."},
		})

		for _, hit := range f.Answer(query, FAQOptions{}).Hits {
			if hit.Slug == "archive" && len(hit.Answer.Highlights) > 0 {
				return hit.Score
			}
		}
		return 0
	}

	for answer, query := range map[string]string{"**Note:**&#87;ills are in box 4.": "wills", "**M**aps are in box 4.": "maps"} {
		if got, plain := confidence(answer, query), confidence(renderFake(answer), query); got == 0 || got < 0.8*plain {
			t.Errorf("%q: got confidence %.2f for %q, want about %.2f, as without markup", answer, got, query, plain)
		}
	}

	const ordinary = "**Wills** are in box 4."
	if got := NewFAQs(nil).withRenderedWords(ordinary, renderFake(ordinary)); got != ordinary {
		t.Errorf("indexed %q, want the source unchanged", got)
	}
}

func TestStaffFAQsMatchRenderedWords(t *testing.T) {
	store := desktest.NewCurrentStore()
	if err := store.Consortium(); err != nil {
		t.Fatal(err)
	}
	q := desk.FAQ{Slug: "safe", Question: "How do I open the safe?", Answer: "**Ask:**&#90;oe", State: desk.FAQStaffOnly, Library: "north"}
	if err := store.Admin(&desk.SetFAQ{FAQ: q}); err != nil {
		t.Fatal(err)
	}

	searcher := NewSearcher(&Indexer{store: store, faqs: NewFAQs(renderFake)})
	hits, err := searcher.StaffFAQs(t.Context(), desk.StaffActor("nils", ""), 0, "zoe")
	if err != nil || len(hits) != 1 || !hits[0].Likely {
		t.Errorf("got %+v, %v; want one likely hit", hits, err)
	}
}
