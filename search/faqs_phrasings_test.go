// SPDX-License-Identifier: Apache-2.0

package search

import (
	"slices"
	"testing"

	"refdesk/cluster/desk"
	"refdesk/cluster/lib/testenv"
	"refdesk/search/faq"
)

// TestPhrasingsHelpOthers adds the questions of one set to the demo's FAQs, as leads do with what
// was asked, and asks those of the other, which was written apart from it. It prints how much that
// helps, and fails where it has stopped to.
func TestPhrasingsHelpOthers(t *testing.T) {
	testenv.SkipIfShort(t)
	learnt := map[string][]string{}
	for _, q := range demoQuestions(t, "questions.txt") {
		learnt[q.answer] = append(learnt[q.answer], desk.RemovePersonalData(q.text))
	}

	ask := func(file string, also func(q faq.Entry) []string) (first, shown, none float64) {
		entries := demoFAQs(t)
		for i, e := range entries {
			entries[i].Also = also(e)
		}

		f := NewFAQs(nil)
		f.Set(entries)
		return judgeFAQs(f, demoQuestions(t, file), "", "")
	}

	first, shown, none := ask("questions_blind.txt", func(q faq.Entry) []string { return q.Also })
	t.Logf("before: right first %.1f %%, and shown %.1f %%; \"no good answer\" where there is none %.1f %%", first, shown, none)
	withLearnt := func(q faq.Entry) []string {
		also := slices.Concat(q.Also, learnt[q.Question])
		return also[:min(len(also), max(len(q.Also), desk.MaxPhrasings))]
	}

	first2, shown2, none2 := ask("questions_blind.txt", withLearnt)
	t.Logf("after:  right first %.1f %%, and shown %.1f %%; \"no good answer\" where there is none %.1f %%", first2, shown2, none2)
	if first2 < first || shown2 < shown+1 || none2 < none-8 {
		t.Error("phrasings help less than they did")
	}
	if _, shown, _ := ask("questions.txt", withLearnt); shown < 100 {
		t.Errorf("only %.1f %% of the phrasings themselves find their FAQ", shown)
	}
}
