// SPDX-License-Identifier: Apache-2.0

package widget

import (
	"slices"
	"strings"
	"testing"

	"refdesk/cluster/desk"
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

func TestSuggestionsOmitFarWeakerMatches(t *testing.T) {
	hits := []FAQHit{{Slug: "maps", Score: 5}, {Slug: "heures", Score: 0.49}, {Slug: "renew", Score: 0.5}, {Slug: "borrow", Score: 0.5}}
	h := newTestDesk(t, options{faqs: &index{good: true, hits: hits}})
	h.publish(sampleFAQs()...)

	found := h.find("q=globes")
	var got []string
	for _, hit := range found.Suggested {
		got = append(got, hit.Slug)
	}
	if want := []string{"maps", "renew"}; !slices.Equal(got, want) || len(found.Answers) != len(hits) {
		t.Errorf("got suggestions %q and %d answers, want %q and all %d", got, len(found.Answers), want, len(hits))
	}
}

func TestSuggestionPreviewIsTheOpening(t *testing.T) {
	h := newTestDesk(t, options{faqs: &index{good: true, hits: []FAQHit{{Slug: "card", Snippet: "away by chat", Score: 1}}}})
	h.publish(desk.FAQ{Slug: "card", Question: "Lost card?", Answer: "Tell us **straight** away by chat.", Language: "en"})

	want := FAQHit{Slug: "card", Question: "Lost card?", Snippet: "away by chat", Score: 1, Lang: "en", Dir: "ltr"}
	want.Preview = "Tell us straight away by chat."
	if got := h.find("q=chat").Suggested; !slices.Equal(got, []FAQHit{want}) {
		t.Errorf("got %+v, want %+v", got, want)
	}
}
