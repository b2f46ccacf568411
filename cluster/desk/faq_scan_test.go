// SPDX-License-Identifier: Apache-2.0

package desk_test

import (
	"testing"

	"refdesk/cluster/desk"
)

func TestMinedQuestionsFollowTheirChat(t *testing.T) {
	s := newTestStore(t)
	must(t, s.Admin(&desk.SetStaff{Staff: employee("dirk", desk.RoleLead, "digital"), New: true}))
	must(t, s.Connect("ana"))
	dirk := desk.StaffActor("dirk", "")
	suggested := func(who desk.Actor) (texts []string) {
		s.view(who, func(r desk.Reader) {
			for _, x := range r.Suggestions(r.FAQs()) {
				texts = append(texts, x.Text)
			}
		})
		return texts
	}

	const question = "My locker is stuck. Can you help?"
	chat := s.do(desk.PatronActor("p"), &desk.OpenChat{ID: "1", Department: "reference", Name: "Ada Quill", Question: question}).Chat
	report := &desk.ReportFAQScan{Number: 1, Percent: 100, Questions: []desk.MinedQuestion{{Chat: chat, MessageNumber: 1, Count: 2}}}
	s.do(node, report)
	assertStrings(t, "without a scan", suggested(lena))

	s.do(lena, &desk.StartFAQScan{})
	s.do(dirk, &desk.StartFAQScan{}) // joins the running scan
	s.do(node, report)
	assertStrings(t, "the department's lead", suggested(lena), question)
	assertStrings(t, "another lead", suggested(dirk))
	assertStrings(t, "an operator", suggested(ana))

	source := desk.PhrasingSource{Number: chat}
	s.assertRefused(dirk, &desk.DismissPhrasing{Source: source}, desk.NotFound)
	s.do(lena, &desk.DismissPhrasing{Source: source})
	s.assertRefused(dirk, &desk.RestorePhrasing{Source: source}, desk.NotFound)
	s.do(lena, &desk.RestorePhrasing{Source: source})
	assertStrings(t, "after undoing", suggested(lena), question)

	must(t, s.Admin(&desk.Erase{Person: desk.Person{Name: "Ada Quill"}}))
	for s.do(node, &desk.ContinueErasure{}).Value == "more" {
	}
	assertStrings(t, "after erasure", suggested(lena))
}

func TestCleanPhrasingKeepsYears(t *testing.T) {
	for text, want := range map[string]string{
		"maps from 1872 or the 1960s": "maps from 1872 or the 1960s",
		"is locker 4711 free":         "is locker free",
		"my PIN 1984 fails":           "my PIN fails",
		"call 020 2019 1984 today":    "call today",
		"sign in as ada1999":          "sign in as",
	} {
		if got := desk.CleanPhrasing(text); got != want {
			t.Errorf("%q: got %q, want %q", text, got, want)
		}
	}
}
