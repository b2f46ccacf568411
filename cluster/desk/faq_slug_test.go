// SPDX-License-Identifier: Apache-2.0

package desk_test

import (
	"slices"
	"testing"

	"refdesk/cluster/desk"
)

func TestUpgradeFindsProvisionalSlugs(t *testing.T) {
	const long = "Can Tove Hallberg of the history department renew her bankruptcy books?"
	lena := desk.StaffActor("lena", "")
	s := newTestStore(t)
	faq := func(slug, question string, state desk.FAQState) desk.FAQ {
		return desk.FAQ{Slug: slug, Question: question, Answer: "Yes.", State: state}
	}
	for _, q := range []desk.FAQ{
		faq("can-zoe-renew", "Can Zoë renew?", desk.FAQDraft),
		faq("can-tove-hallberg-of-the-history-department-renew-her", long, desk.FAQDraft),
		faq("did-bo-ask", "Did Bo ask?", desk.FAQDraft),
		faq("did-bo-ask", "Rewritten?", desk.FAQDraft),
		faq("typed", "Typed by hand?", desk.FAQDraft),
		faq("withdrawn", "Withdrawn?", desk.FAQPublished),
		faq("withdrawn", "Withdrawn?", desk.FAQDraft),
		{Slug: "migrated", Question: "Migrated?", Answer: "Yes.", State: desk.FAQDraft, OldID: "17"},
	} {
		s.do(lena, &desk.SetFAQ{FAQ: q})
	}
	s.do(lena, &desk.ImportFAQ{Import: "1", FAQ: faq("uploaded", "Uploaded?", desk.FAQDraft)})
	s.do(byAdmin, &desk.SetFAQ{FAQ: faq("scripted", "Scripted?", desk.FAQDraft)})

	s.do(node, &desk.CountFAQMiss{Query: "ida owes"})
	s.do(lena, &desk.AddPhrasing{Source: desk.PhrasingSource{Query: "ida owes"}, Text: "Ida owes", To: "ida-owes", Draft: true})
	s.do(lena, &desk.SetFAQ{FAQ: faq("ida-owes", "Fines?", desk.FAQDraft)})

	upgradeFrom(t, s.Store, 17)
	var got []string
	s.view(byAdmin, func(r desk.Reader) {
		for _, q := range r.FAQs() {
			if q.ProvisionalSlug {
				got = append(got, q.Slug)
			}
		}
	})

	want := []string{"can-tove-hallberg-of-the-history-department-renew-her", "can-zoe-renew", "did-bo-ask", "ida-owes"}
	if !slices.Equal(got, want) {
		t.Errorf("got the provisional slugs %q, want %q", got, want)
	}
}
