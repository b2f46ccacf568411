// SPDX-License-Identifier: Apache-2.0

package desk_test

import (
	"fmt"
	"slices"
	"testing"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/desktest"
)

// searches returns the searches without a result that an actor can read.
func (s *testStore) searches(account string) (out []string) {
	s.view(staffOf(account), func(r desk.Reader) {
		for _, m := range r.FAQMisses(0) {
			out = append(out, m.Query)
		}
	})
	return out
}

// Dismissing and restoring a search keeps it in its library, and does not change another library's
// list.
func TestSearchesStayWithTheirLibrary(t *testing.T) {
	s := newConsortium(t)
	for _, library := range []string{"north", "south"} {
		s.do(node, &desk.CountFAQMiss{Query: "fines", Library: library})
	}

	seen := func(when string, want ...string) {
		t.Helper()
		for _, account := range []string{"nora", "sue", "emil"} {
			if got := s.searches(account); len(got) > 0 != slices.Contains(want, account) {
				t.Errorf("%s, %s reads %q", when, account, got)
			}
		}
	}

	fines := desk.PhrasingSource{Query: "fines"}
	s.do(staffOf("nora"), &desk.DismissPhrasing{Source: fines})
	seen("dismissed in the north", "sue")
	s.do(staffOf("nora"), &desk.RestorePhrasing{Source: fines})
	seen("restored there", "nora", "sue")
	s.do(byAdmin, &desk.DismissPhrasing{Source: fines})
	seen("dismissed for all")
	s.do(byAdmin, &desk.RestorePhrasing{Source: fines})
	seen("restored for all", "nora", "sue")
}

// Neither another library's lead who knows its ID, nor a lead who has left the library, can undo an
// FAQ import.
func TestUndoImportIsScopedToLibrary(t *testing.T) {
	s := newConsortium(t)
	first := feesFAQ("south")
	first.Slug = "a"
	s.do(staffOf("nora"), &desk.ImportFAQ{Import: "1", FAQ: feesFAQ("north")})
	s.do(staffOf("nora"), &desk.ImportFAQ{Import: "2", FAQ: feesFAQ("north")})
	s.do(staffOf("sue"), &desk.ImportFAQ{Import: "1", FAQ: first})
	s.assertRefused(staffOf("sue"), &desk.UndoFAQImport{Import: "1"}, desk.NotFound)
	s.do(byAdmin, &desk.SetStaff{Staff: employee("nora", desk.RoleLead, "east")})
	s.assertRefused(staffOf("nora"), &desk.UndoFAQImport{Import: "2"}, desk.NotAllowed)
}

// The leads of a desk's only library manage the synonyms and websites, until a department outside it
// is added.
func TestSoleLibraryManagesSharedData(t *testing.T) {
	s := newTestStore(t)
	s.do(byAdmin, &desk.SetLibrary{Library: desk.Library{ID: "ours", Name: "Ours", Departments: []string{"reference"}}})
	shared := []desk.Command{&desk.SetSynonyms{Text: "fee = fine"}, &desk.ChangeSites{Add: []string{"https://library.example"}}}

	for _, c := range shared {
		s.assertRefused(lena, c, desk.NotAllowed)
	}

	s.do(byAdmin, &desk.SetLibrary{Library: desk.Library{
		ID:          "ours",
		Name:        "Ours",
		Departments: []string{"reference", "digital"},
	}})

	for _, c := range shared {
		s.do(lena, c)
	}
}

func TestWaitingImportsAreCountedForEachLibrary(t *testing.T) {
	s := newConsortium(t)
	s.do(byAdmin, &desk.SetStaff{New: true, Staff: employee("nick", desk.RoleLead, "north")})
	upload := func(id string) *desk.SetImport {
		return &desk.SetImport{ID: id, Kind: desk.ImportedChats, Name: "chats.csv", File: desktest.FileHash(id)}
	}

	for i := range 20 {
		s.do(staffOf("nora"), upload(fmt.Sprint(i)))
	}

	s.assertRefused(staffOf("nora"), upload("more"), desk.Busy)
	s.assertRefused(staffOf("nick"), upload("more"), desk.Busy)
	s.do(staffOf("sue"), upload("south"))
	s.do(byAdmin, upload("all"))
}
