// SPDX-License-Identifier: Apache-2.0

package demo

import (
	"slices"
	"testing"

	"refdesk/cluster/desk"
	"refdesk/search"
	"refdesk/search/faq"
)

// TestWordingsHelpOthers adds the questions of one set to the demo's FAQs, as leads do with what
// was asked, and asks those of the other, which was written apart from it. It prints how much that
// helps, and fails where it has stopped to.
func TestWordingsHelpOthers(t *testing.T) {
	all, err := faqs()
	if err != nil {
		t.Fatal(err)
	}

	learnt := map[string][]string{}
	for _, q := range questions(t, "questions.txt") {
		learnt[q.answer] = append(learnt[q.answer], desk.RemovePersonalData(q.text))
	}

	ask := func(file string, also func(q desk.FAQ) []string) (first, shown, none float64) {
		var entries []faq.Entry
		for _, q := range all {
			entries = append(entries, faq.Entry{
				ID:       q.Question,
				Question: q.Question,
				Also:     also(q),
				Answer:   q.Answer,
				Language: q.Language,
			})
		}

		f := search.NewFAQs(nil)
		f.Set(entries)
		return judge(f, questions(t, file), "", "")
	}

	first, shown, none := ask("questions_blind.txt", func(q desk.FAQ) []string { return q.Also })
	t.Logf("before: right first %.1f %%, and shown %.1f %%; \"no good answer\" where there is none %.1f %%", first, shown, none)
	withLearnt := func(q desk.FAQ) []string {
		also := slices.Concat(q.Also, learnt[q.Question])
		return also[:min(len(also), max(len(q.Also), desk.MaxWordings))]
	}

	first2, shown2, none2 := ask("questions_blind.txt", withLearnt)
	t.Logf("after:  right first %.1f %%, and shown %.1f %%; \"no good answer\" where there is none %.1f %%", first2, shown2, none2)
	if first2 < first || shown2 < shown+1 || none2 < none-8 {
		t.Error("wordings help less than they did")
	}
	if _, shown, _ := ask("questions.txt", withLearnt); shown < 100 {
		t.Errorf("only %.1f %% of the wordings themselves find their FAQ", shown)
	}
}
