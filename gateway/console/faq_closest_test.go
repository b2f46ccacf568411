// SPDX-License-Identifier: Apache-2.0

package console

import (
	"strings"
	"testing"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/desktest"
)

type buildingFAQs struct{ fakeFAQs }

func (buildingFAQs) Building() bool { return true }

func TestFAQSearchWithoutLikelyAnswer(t *testing.T) {
	s := desktest.NewCurrentStore()
	if err := s.Library(); err != nil {
		t.Fatal(err)
	}

	weak := fakeFAQs{"globes": {{Slug: "maps", Question: desk.Excerpt{Text: "Do you have maps?"}}}}
	for want, faqs := range map[string]FAQs{
		"No FAQ clearly answers that":      weak,
		"is being built. The closest":      buildingFAQs{weak},
		"is being built. Please try again": buildingFAQs{},
	} {
		in := Input{Actor: desk.StaffActor("ana", ""), Body: "faq globes"}
		got, err := New(s, s.Now, Options{FAQs: faqs}).Handle(t.Context(), in)
		if err != nil || !strings.Contains(got.Text, want) {
			t.Errorf("got %q, %v; want %q", got.Text, err, want)
		}
	}
}
