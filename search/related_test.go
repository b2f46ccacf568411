// SPDX-License-Identifier: Apache-2.0

package search

import (
	"strconv"
	"testing"

	"github.com/google/go-cmp/cmp"

	"refdesk/cluster/desk"
)

func TestRelatedWordsExpandSparseResults(t *testing.T) {
	f := newTestDesk(t)
	ask := func(n int, text string) {
		id := strconv.Itoa(n)
		f.do(desk.PatronActor("p"+id), &desk.OpenChat{ID: id, Department: "reference", Node: "n0", Question: text})
	}
	check := func(account, text string, want []uint64, remarks ...string) {
		t.Helper()
		if got := f.find(account, text); !cmp.Equal(got, want) {
			t.Errorf("%s: found %v, want %v", text, got, want)
		}
		page, err := f.searcher.Search(t.Context(), desk.StaffActor(account, ""), text, Options{})
		if err != nil || !cmp.Equal(page.Remarks, remarks) {
			t.Errorf("%s: remarks %q, want %q (%v)", text, page.Remarks, remarks, err)
		}
	}
	ask(1, "They are so loud, loud, loud")
	ask(2, "Where is the microfilm?")
	check("ana", "noise", []uint64{1}, "“noise” wasn’t found in chats or tickets. Showing related words: “loud”.")
	check("ana", "noise is:open", []uint64{1}, "“noise” wasn’t found with these filters. Showing related words: “loud”.")
	check("dora", "noise", nil) // of another department
	check("ana", `"noise"`, nil)

	ask(3, "I sat on the second floor all afternoon with my sister and her friend, and there was some noise from the building site")
	check("ana", "noise", []uint64{3, 1}, "Related words count too: “loud”.")
	check("ana", "noise -loud", []uint64{3}, "Conversations that contain “loud” are excluded.")

	for n := 4; n < 3+relatedThreshold; n++ {
		ask(n, "noise")
	}
	check("ana", "noise", []uint64{7, 6, 5, 4, 3})
}

func TestEarlierAnswersAreFoundByMeaning(t *testing.T) {
	f := newTestDesk(t)
	f.converse(&desk.OpenChat{ID: "1", Question: "Where are the restrooms?"}, "ana: Behind the stairs on every floor.")
	f.converse(&desk.OpenChat{ID: "2", Question: "Where is the microfilm?"}, "ana: In the cellar.")
	if got := f.proposalTexts("ana", 0, "is there a toilet")[desk.SuggestedPastAnswer]; !cmp.Equal(got, []string{"Behind the stairs on every floor."}) {
		t.Errorf("got %q, want only the answer about the stairs", got)
	}
}
