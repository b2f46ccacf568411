// SPDX-License-Identifier: Apache-2.0

package desk_test

import (
	"slices"
	"testing"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/desktest"
)

func TestErasureDeletesOldFAQText(t *testing.T) {
	const mention = "Ask Xyzzy Smith."
	person := desk.Person{Name: "Xyzzy Smith", Email: "xyzzy_s@b.example"}

	for name, tc := range map[string]struct {
		faq     desk.FAQ
		answers []string // saved one after the other
		deleted bool
		want    []string // the answers of the remaining deleted FAQ and versions
	}{
		"no mention":           {answers: []string{"A", "B"}, deleted: true, want: []string{"B", "A"}},
		"version":              {answers: []string{"A", mention, "B"}, want: []string{"A"}},
		"escaped address":      {answers: []string{`Write to xyzzy\_s@b.example`, "B"}},
		"bold surname":         {answers: []string{"Ask Xyzzy **Smith**.", "B"}},
		"italic name":          {answers: []string{"Ask _Xyzzy_ _Smith_.", "B"}},
		"version when deleted": {answers: []string{"A", mention, "B"}, deleted: true, want: []string{"B", "A"}},
		"deleted answer":       {answers: []string{"A", mention, mention + " Now."}, deleted: true},
		"deleted topic":        {faq: desk.FAQ{Topics: []string{"Xyzzy Smith"}}, answers: []string{"A"}, deleted: true},
		"deleted old URL":      {faq: desk.FAQ{OldURL: "https://old.example/xyzzy-smith"}, answers: []string{"A"}, deleted: true},
		"deleted slug":         {faq: desk.FAQ{Slug: "for-xyzzy-smith"}, answers: []string{"A", "B"}, deleted: true},
		"published slug":       {faq: desk.FAQ{Slug: "for-xyzzy-smith"}, answers: []string{"A", "B"}},
		"renamed draft": {
			faq:     desk.FAQ{Slug: "for-xyzzy-smith", State: desk.FAQDraft},
			answers: []string{"A", mention, mention + " Now."},
			want:    []string{"A"},
		},
	} {
		t.Run(name, func(t *testing.T) {
			s := desktest.NewCurrentStore()
			must(t, s.Library())

			faq := tc.faq
			faq.Question = "Who helps?"
			if faq.Slug == "" {
				faq.Slug = "help"
			}
			if faq.State == "" {
				faq.State = desk.FAQPublished
			}

			for _, faq.Answer = range tc.answers {
				must(t, s.Admin(&desk.SetFAQ{FAQ: faq}))
			}
			if tc.deleted {
				must(t, s.Admin(&desk.DeleteFAQ{Slug: faq.Slug}))
			}

			erase := &desk.Erase{Person: person}
			var planned desk.ErasureTally
			must(t, s.View(t.Context(), node, func(r desk.Reader) error {
				plan, err := r.PlanErasure(erase)
				planned = plan.Tally
				return err
			}))
			must(t, s.Admin(erase))
			finishErasures(t, s, "ask xyzzy")

			var got []string
			must(t, s.View(t.Context(), node, func(r desk.Reader) error {
				for _, d := range r.DeletedFAQs() {
					got = append(got, d.FAQ.Answer)
				}
				if done := must1(r.Erasure(1)).Tally; done != planned {
					t.Errorf("got tally %+v, want %+v as planned", done, planned)
				}
				return nil
			}))
			if len(got) > 0 {
				must(t, s.Admin(&desk.RestoreFAQ{ID: 1, Slug: faq.Slug}))
			}

			must(t, s.View(t.Context(), node, func(r desk.Reader) error {
				for _, q := range r.FAQs() {
					for _, v := range r.FAQVersions(q.Slug) {
						got = append(got, v.Answer)
					}
				}
				return nil
			}))
			if !slices.Equal(got, tc.want) {
				t.Errorf("got old answers %q, want %q", got, tc.want)
			}
		})
	}
}

func TestUndoingImportKeepsErasedNameOut(t *testing.T) {
	s := desktest.NewCurrentStore()
	must(t, s.Library())

	for slug, answer := range map[string]string{"named": "Ask Xyzzy Smith.", "other": "Ask us."} {
		faq := desk.FAQ{Slug: slug, Question: "Who helps?", Answer: answer, State: desk.FAQPublished}
		must(t, s.Admin(&desk.SetFAQ{FAQ: faq}))

		faq.Answer = "Imported."
		must(t, s.Admin(&desk.ImportFAQ{Import: "1", FAQ: faq}))
	}

	must(t, s.Admin(&desk.Erase{Person: desk.Person{Name: "Xyzzy Smith"}}))
	finishErasures(t, s, "ask xyzzy")
	must(t, s.Admin(&desk.UndoFAQImport{Import: "1"}))

	must(t, s.View(t.Context(), node, func(r desk.Reader) error {
		for slug, want := range map[string]string{"named": "Imported.", "other": "Ask us."} {
			if got := must1(r.FAQ(slug)).Answer; got != want {
				t.Errorf("%s: got answer %q, want %q", slug, got, want)
			}
		}
		return nil
	}))
}
