// SPDX-License-Identifier: Apache-2.0

package search

import (
	"testing"

	"github.com/google/go-cmp/cmp"

	"refdesk/cluster/desk"
)

// What librarians remember of a chat: who it was, its number, a number that was in it, that there
// was a file.
func TestFindByPatronDetails(t *testing.T) {
	f := newTestDesk(t)
	f.do(patron, &desk.OpenChat{
		ID:         "1",
		Department: "reference",
		Question:   "Do you have 978-0-14-103614-4? Call me: (030) 123 456 78",
		Node:       "n0",
		Name:       "Jürgen Müller",
		Email:      "j.mueller@uni.example",
	})

	f.do(desk.PatronActor("p2"), &desk.OpenChat{
		ID:         "2",
		Department: "reference",
		Question:   "The Wi-Fi in the car park",
		Node:       "n0",
		Name:       "Zoë",
	})

	for text, want := range map[string][]uint64{
		"muller":                       {1},
		"Müller":                       {1},
		"mueller":                      {1},
		"jurgen":                       {1},
		"j.mueller@uni.example":        {1},
		"uni.example":                  {1},
		"patron:muller":                {1},
		`patron:"jurgen muller"`:       {1},
		"patron:j.mueller@uni.example": {1},
		"patron:zoe wifi":              {2},
		"patron:muller wifi":           nil,
		"#1":                           {1},
		"2":                            {2},
		"0141036141":                   {1},
		"978 0 14 103614 4":            {1},
		"+49 30 12345678":              {1},
		"030/12345678":                 {1},
		"wifi":                         {2},
		"wi fi":                        {2},
		"car":                          {2}, // a stop word in French
	} {
		if got := f.find("ana", text); !cmp.Equal(got, want) {
			t.Errorf("%s: found %v, want %v", text, got, want)
		}
		if got := f.find("dora", text); got != nil {
			t.Errorf("%s: dora, of another department, found %v", text, got)
		}
	}
}

// A correction shows words of other chats: only those are told that the searcher may read.
func TestCorrectionsShowNothingOfOtherDepartments(t *testing.T) {
	f := newTestDesk(t)
	f.do(patron, &desk.OpenChat{ID: "1", Department: "reference", Question: "I am Zoltanovich", Node: "n0"})
	f.waitIndexed()
	for account, want := range map[string]int{"ana": 1, "dora": 0} {
		page, err := f.searcher.Search(t.Context(), desk.StaffActor(account, ""), "zoltanovitch", Options{})
		if err != nil || len(page.Remarks) != want {
			t.Errorf("%s: corrected %v, %v", account, page.Remarks, err)
		}
	}
}
