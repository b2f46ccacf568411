// SPDX-License-Identifier: Apache-2.0

package console

import (
	"context"
	"testing"

	"refdesk/cluster/desk"
)

type proposedFAQs struct {
	AnswerSuggester
	found []desk.SuggestedAnswer
}

func (p proposedFAQs) SuggestFAQs(context.Context, desk.Actor, uint64) ([]desk.SuggestedAnswer, error) {
	return p.found, nil
}

func TestFAQHintNeedsALikelyFAQ(t *testing.T) {
	s, _ := newClaimedDesk(t)
	for want, found := range map[string][]desk.SuggestedAnswer{
		"": {{Title: "Software", Fit: 0.25}, {Title: "Scans", Fit: 0.05, Weak: true}},
		"FAQs that may help: !faq": {
			{Title: "Renewals", Fit: 0.9}, {Title: "Loans", Fit: 0.6}, {Title: "Scans", Fit: 0.05, Weak: true},
		},
	} {
		c := New(s, s.Now, Options{Answers: proposedFAQs{found: found}})
		if got := c.FAQHint(t.Context(), staff("sally"), 1); got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}
