// SPDX-License-Identifier: Apache-2.0

package widget

import (
	"net/http"
	"regexp"
	"strings"
	"testing"

	"refdesk/cluster/desk"
)

func TestFeaturedFAQsComeFirst(t *testing.T) {
	links := regexp.MustCompile(`href="/faq/(\w+)"`)
	for featured, want := range map[string]string{
		"":            "g f e d c",
		"a b draft":   "b a g f e",
		"g":           "g f e d c",
		"a b c d e f": "f e d c b a",
	} {
		h := newTestDesk(t, options{})
		h.change(&desk.SetFAQ{FAQ: desk.FAQ{Slug: "draft", Question: "Draft?", Answer: "Yes.", State: desk.FAQDraft}})
		for i, slug := range strings.Fields("a b c d e f g") {
			h.change(&desk.SetFAQ{FAQ: desk.FAQ{Slug: slug, Question: slug + "?", Answer: "Yes.", State: desk.FAQPublished}})
			h.change(&desk.CountFAQViews{Slug: slug, Views: uint64(i)})
		}
		for slug := range strings.FieldsSeq(featured) {
			h.change(&desk.FeatureFAQ{Slug: slug, Featured: true})
		}

		var got []string
		for _, m := range links.FindAllStringSubmatch(string(h.call("GET", "/faq", "", nil).body), -1) {
			got = append(got, m[1])
		}
		if strings.Join(got, " ") != want {
			t.Errorf("featuring %q: got %q, want %q", featured, got, want)
		}
	}
}

func TestUnknownTopicListsCurrentTopics(t *testing.T) {
	h := newTestDesk(t, options{})
	h.publish(sampleFAQs()...)
	h.change(&desk.SetFAQ{FAQ: desk.FAQ{Slug: "till", Question: "Till?", Answer: "1", Topics: []string{"Cash"}, State: desk.FAQDraft}})

	page := h.call("GET", "/faq?topic=Loans", "", nil)
	body := string(page.body)
	if page.status != http.StatusNotFound || !strings.Contains(body, "/faq?topic=Borrowing") || strings.Contains(body, "Cash") {
		t.Errorf("got status %d and %s, want 404 with the published topics", page.status, body)
	}
}
