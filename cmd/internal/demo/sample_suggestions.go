// SPDX-License-Identifier: Apache-2.0

package demo

import "refdesk/cmd/internal/node/adminapi"

// addSampleSuggestions puts a dozen questions into the FAQs' Suggestions view, from all of its sources.
func (p *plan) addSampleSuggestions(s *seeder) error {
	args := adminapi.SampleSuggestionsArgs{
		Searches: map[string]int{"lockers": 11, "bike parking": 6, "prayer room": 3, "laminating": 2},
		Answered: map[string]string{
			"behind a paywall":        "a-journal-article-is-behind-a-paywall",
			"The publisher wants":     "a-journal-article-is-behind-a-paywall",
			"No full text":            "a-journal-article-is-behind-a-paywall",
			"owe too much":            "how-can-i-pay-a-fine",
			"overdue charges":         "how-can-i-pay-a-fine",
			"because of fines":        "how-can-i-pay-a-fine",
			"pay when I'm at home":    "how-do-i-reach-the-databases-from-home",
			"recognise me off campus": "how-do-i-reach-the-databases-from-home",
			"not in my flat":          "how-do-i-reach-the-databases-from-home",
		},
		Frequent: [][]string{
			{"an A0 poster", "thesis binding", "banner printed"},
			{"laptop I borrowed", "loan laptop", "laptop loan"},
			{"past dissertations", "written a thesis about"},
			{"Our book group", "My class is reading"},
			{"researching my house", "tracing my great-grandmother", "the old brewery"},
		},
	}
	if len(p.saved.Partners) > 0 {
		args.Library = homeID
	}

	s.call("suggest phrasings", "sample phrasing", args, nil)
	return s.err
}
