// SPDX-License-Identifier: Apache-2.0

package search

import (
	"testing"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/desktest"
)

func TestStaffFAQSearchStaysInItsLibrary(t *testing.T) {
	store := desktest.NewCurrentStore()
	if err := store.Consortium(); err != nil {
		t.Fatal(err)
	}
	for library, answer := range map[string]string{"north": "The password is zanzibar.", "south": "Ask the porter."} {
		q := desk.FAQ{Slug: library, Question: "How do I open the safe?", Answer: answer, State: desk.FAQStaffOnly, Library: library}
		if err := store.Admin(&desk.SetFAQ{FAQ: q}); err != nil {
			t.Fatal(err)
		}
	}

	searcher := NewSearcher(&Indexer{store: store, faqs: NewFAQs(nil)})
	for _, c := range []struct{ account, query, want string }{
		{"nils", "zanzibar", "north"},
		{"nils", "opening the safe", "north"},
		{"nils", "when does the cafe close", ""},
		{"sam", "opening the safe", "south"},
		{"sam", "zanzibar", ""},
		{"sam", "zanzibr", ""},
	} {
		hits, err := searcher.StaffFAQs(t.Context(), desk.StaffActor(c.account, ""), 0, c.query)
		got := ""
		for _, hit := range hits {
			got += hit.Slug
		}
		if err != nil || got != c.want {
			t.Errorf("%s searches for %q: got %q, %v; want %q", c.account, c.query, got, err, c.want)
		}
	}
}
