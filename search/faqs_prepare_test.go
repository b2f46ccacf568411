// SPDX-License-Identifier: Apache-2.0

package search

import (
	"testing"

	"refdesk/cluster/desk"
)

func TestFAQIndexIsRebuiltOnlyForIndexedChanges(t *testing.T) {
	f := newTestDesk(t)
	q := desk.FAQ{Slug: "wifi", Question: "Is there wifi?", Answer: "Yes.", State: desk.FAQPublished}
	for _, c := range []struct {
		name     string
		change   func()
		rebuilds bool
	}{
		{"new", func() {}, true},
		{"topic", func() { q.Topics = []string{"Computers"} }, false},
		{"answer", func() { q.Answer = "Yes, eduroam." }, true},
		{"phrasing", func() { q.Also = []string{"Can I get online?"} }, true},
		{"language", func() { q.Language = "en" }, true},
		{"unpublished", func() { q.State = desk.FAQDraft }, true},
		{"draft", func() { q.Answer = "No." }, false},
	} {
		f.find("ana", "wifi") // waits for the follower
		before := f.faqs.current.Load()
		c.change()
		f.do(desk.StaffActor("lena", ""), &desk.SetFAQ{FAQ: q})

		f.find("ana", "wifi")
		if rebuilt := f.faqs.current.Load() != before; rebuilt != c.rebuilds {
			t.Errorf("%s: got rebuilt %v, want %v", c.name, rebuilt, c.rebuilds)
		}
	}
}

func TestWithdrawnStaffFAQLeavesTheCache(t *testing.T) {
	f := newTestDesk(t)
	q := desk.FAQ{Slug: "safe", Question: "How do I open the safe?", Answer: "Ask Ann Lee.", State: desk.FAQStaffOnly}
	f.do(desk.StaffActor("lena", ""), &desk.SetFAQ{FAQ: q})
	f.find("ana", "open the safe")
	if got := len(f.searcher.follower.staffFAQs.searches); got != 1 {
		t.Fatalf("got %d cached searches, want one", got)
	}

	q.State = desk.FAQDraft
	f.do(desk.StaffActor("lena", ""), &desk.SetFAQ{FAQ: q})
	f.find("ana", "open the safe")
	for _, search := range f.searcher.follower.staffFAQs.searches {
		if search.current.Load().entries["safe"] != nil {
			t.Error("got the FAQ in a cached search, want it gone")
		}
	}
}
