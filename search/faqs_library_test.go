// SPDX-License-Identifier: Apache-2.0

package search

import (
	"errors"
	"slices"
	"testing"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/desktest"
	"refdesk/search/faq"
)

// "renew" finds a library's own rule and the shared ones, never a neighbour's.
func TestAnswersAreScopedToLibrary(t *testing.T) {
	f := NewFAQs(nil)
	f.Set([]faq.Entry{
		{ID: "shared", Question: "How do I renew my library card?", Answer: "Online."},
		{ID: "north", Question: "How do I renew a book?", Answer: "Twice.", Library: "north"},
		{ID: "south", Question: "How do I renew a book?", Answer: "Never.", Library: "south"},
	})

	for _, tc := range []struct{ libraries, want []string }{
		{nil, []string{"shared"}},
		{[]string{"north"}, []string{"north", "shared"}},
		{[]string{"south"}, []string{"shared", "south"}},
		{[]string{"east"}, []string{"shared"}},
		{[]string{"north", "south"}, []string{"north", "shared", "south"}},
	} {
		a := f.Answer("renew", FAQOptions{Libraries: tc.libraries})
		var got []string
		for _, h := range a.Hits {
			got = append(got, h.Slug)
		}

		slices.Sort(got)
		if !slices.Equal(got, tc.want) {
			t.Errorf("%q finds %q, want %q", tc.libraries, got, tc.want)
		}
	}
}

func TestALibraryHasItsOwnSynonyms(t *testing.T) {
	s := desktest.NewCurrentStore()
	f := NewFAQs(nil)
	err := errors.Join(
		s.Consortium(),
		s.Admin(&desk.SetLibrary{Library: desk.Library{
			ID:          "north",
			Name:        "North",
			Departments: []string{"north"},
			Synonyms:    "zoltan = photocopier",
		}}),
		s.Admin(&desk.SetFAQ{FAQ: desk.FAQ{
			Slug:     "copy",
			Question: "Where is the photocopier?",
			Answer:   "By the door.",
			State:    desk.FAQPublished,
		}}),
		(&Indexer{store: s, node: desk.NodeActor("n0"), faqs: f, index: &Index{}}).reloadFAQs(t.Context()),
	)
	if err != nil {
		t.Fatal(err)
	}

	for library, want := range map[string]bool{"north": true, "south": false} {
		if got := f.Answer("zoltan", FAQOptions{Libraries: []string{library}}); got.Good != want {
			t.Errorf("%s's patrons find %+v", library, got)
		}
	}
}
