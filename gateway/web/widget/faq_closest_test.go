// SPDX-License-Identifier: Apache-2.0

package widget

import (
	"strings"
	"testing"
)

func TestClosestFAQs(t *testing.T) {
	h := newTestDesk(t, options{faqs: &index{hits: []FAQHit{{Slug: "secret"}, {Slug: "maps"}}}})
	h.publish(sampleFAQs()...)

	got := h.find("q=globes")
	if got.Good || len(got.Answers) > 0 || len(got.Closest) != 1 || got.Closest[0].Slug != "maps" {
		t.Errorf("got %+v, want no answers and only the published FAQ as closest", got)
	}

	page := string(h.call("GET", "/faq?q=globes", "", nil).body)
	for _, want := range []string{"these come closest", "Have you old maps"} {
		if !strings.Contains(page, want) {
			t.Errorf("got %s, want it to contain %q", page, want)
		}
	}
}

type buildingIndex struct{ index }

func (*buildingIndex) Building() bool { return true }

func TestFAQSearchWhileIndexing(t *testing.T) {
	h := newTestDesk(t, options{faqs: &buildingIndex{}})
	if got := h.find("q=maps"); !got.Indexing {
		t.Errorf("got %+v, want Indexing", got)
	}

	page := string(h.call("GET", "/faq?q=maps", "", nil).body)
	if !strings.Contains(page, "being updated") || strings.Contains(page, "Nothing matched") {
		t.Errorf("got %s, want only the notice that the search is being updated", page)
	}
}

func TestSuggestedFAQs(t *testing.T) {
	for score, want := range map[float64]int{0.29: 0, 0.3: 1} {
		h := newTestDesk(t, options{faqs: &index{hits: []FAQHit{{Slug: "secret", Score: 0.4}, {Slug: "maps", Score: score}}}})
		h.publish(sampleFAQs()...)

		got := h.find("q=globes")
		if len(got.Suggested) != want || got.Good || len(got.Answers) > 0 || len(got.Closest) != 1 {
			t.Errorf("score %v: got %+v, want %d suggested, one closest and no answers", score, got, want)
		}
	}
}
