// SPDX-License-Identifier: Apache-2.0

package importer

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"refdesk/cluster/desk"
	"refdesk/gateway/format/slugify"
)

func TestFAQMatching(t *testing.T) {
	const (
		headings = "ID,Question,Answer,URL\n"
		law      = "7,Hours?,a,https://old.test/law/faq/7\n"
	)

	for name, tc := range map[string]struct{ first, second, want, warning string }{
		"other branch":   {law, "8,Hours?,b,https://old.test/art/faq/8", "hours:a hours-2:b", ""},
		"renamed":        {law, "7,Open?,b,http://www.old.test/law/faq/7-open/", "hours:b", ""},
		"reused ID":      {law, "7,Fees?,b,https://other.test/faq/7", "fees:b hours:a", ""},
		"moved site":     {law, "7,Hours?,b,https://new.test/faq/7", "hours:b", ""},
		"no ID":          {law, ",Hours?,b,", "hours:b", ""},
		"other ID":       {law, "8,Hours?,b,", "hours:b", "replaces the FAQ with the ID 7"},
		"reordered":      {"1,Hours?,a,\n2,Hours?,b,", "3,Hours?,e,\n2,Hours?,d,\n1,Hours?,c,", "hours:c hours-2:d hours-3:e", ""},
		"reserved slug":  {",New?,a,", ",New?,b,", "new-2:b", ""},
		"number in name": {"1,Room 101?,a,", "1,Room?,b,", "room:b room-101:a", ""},
	} {
		d := newReimportDesk(t, desk.Level)
		d.importFile(desk.ImportedFAQs, headings+tc.first)
		p := d.importFile(desk.ImportedFAQs, headings+tc.second)

		var faqs []string
		for _, q := range d.contents().FAQs {
			faqs = append(faqs, q.Slug+":"+q.Answer)
		}
		if got := strings.Join(faqs, " "); got != tc.want || !strings.Contains(fmt.Sprint(p.Remarks), tc.warning) {
			t.Errorf("%s: got %s, %v; want %s, %q", name, got, p.Remarks, tc.want, tc.warning)
		}
	}
}

// These questions have the same slug, because it is cut after "am-a".
const (
	longStart         = "How many books can I borrow from the main library if I am a"
	studentQuestion   = longStart + " student?"
	professorQuestion = longStart + " professor?"
)

// faqStates lists the answers and states of all FAQs, sorted.
func (d *reimportDesk) faqStates() string {
	var faqs []string
	for _, q := range d.contents().FAQs {
		faqs = append(faqs, q.Answer+":"+string(q.State))
	}
	slices.Sort(faqs)
	return strings.Join(faqs, " ")
}

func TestCutShortNameIsNoMatch(t *testing.T) {
	const (
		student   = studentQuestion + ",a,,\n"
		professor = professorQuestion + ",b,,\n"
	)

	for name, tc := range map[string]struct{ first, second, want, warning string }{
		"other ending":     {student, professor, "a b", "is a new FAQ; to update"},
		"only the start":   {student, longStart + "?,b,,", "a b", "is a new FAQ"},
		"longer question":  {longStart + "?,a,,", professor, "a b", "is a new FAQ"},
		"both in the file": {student, professor + student, "a b", ""},
		"other ID":         {studentQuestion + ",a,1,", professorQuestion + ",b,2,", "a b", ""},
		"same question":    {student, studentQuestion + ",c,,", "c", ""},
		"punctuation":      {student, longStart + " Student!,c,,", "c", ""},
		"numbered":         {student + professor, longStart + " Professor!,c,,", "a c", ""},
		"same ID":          {studentQuestion + ",a,1,", professorQuestion + ",b,1,", "b", ""},
		"given short name": {student, professorQuestion + ",b,," + slugify.Slug(studentQuestion), "b", ""},
		"short question":   {"Hours today?,a,,", `"Hours, today?",b,,`, "b", ""},
	} {
		d := newReimportDesk(t, desk.Level)
		d.importFile(desk.ImportedFAQs, "Question,Answer,ID,Slug\n"+tc.first)
		p := d.importFile(desk.ImportedFAQs, "Question,Answer,ID,Slug\n"+tc.second)

		got := strings.ReplaceAll(d.faqStates(), ":published", "")
		if got != tc.want || !strings.Contains(fmt.Sprint(p.Remarks), tc.warning) || (tc.warning == "" && len(p.Remarks) > 0) {
			t.Errorf("%s: got %s, %v; want %s, %q", name, got, p.Remarks, tc.want, tc.warning)
		}
		if again := d.importFile(desk.ImportedFAQs, "Question,Answer,ID,Slug\n"+tc.second); again.New+again.Changed > 0 {
			t.Errorf("%s, imported again: got %s, want no change", name, again.Summary())
		}
	}
}

func TestReimportDoesNotPublishWithdrawnFAQ(t *testing.T) {
	for name, tc := range map[string]struct {
		imported, edited string
		state            desk.FAQState
		want             string
	}{
		"long":               {studentQuestion, studentQuestion, desk.FAQDraft, "a:draft"},
		"short and reworded": {"Kites?", "Do you lend kites?", desk.FAQDraft, "a:draft"},
		"other ending":       {studentQuestion, longStart + " pupil?", desk.FAQDraft, "a:draft a:draft"},
		"long and reworded":  {studentQuestion, "Loan limits?", desk.FAQDraft, "a:draft a:draft"},
		"staff only":         {studentQuestion, "Loan limits?", desk.FAQStaffOnly, "a:draft a:staff-only"},
	} {
		d := newReimportDesk(t, desk.Level)
		file := "Question,Answer,Library,Status\n" + tc.imported + ",a,north,published"
		d.importFile(desk.ImportedFAQs, file)

		q := d.contents().FAQs[0]
		q.Question = tc.edited
		q.State = tc.state
		d.doAsLead(&desk.SetFAQ{FAQ: *q})

		for i := range 2 {
			p := d.importFile(desk.ImportedFAQs, file)
			if got := d.faqStates(); got != tc.want || !strings.Contains(fmt.Sprint(p.Remarks), "to publish it") {
				t.Errorf("%s, import %d: got %s, %v; want %s and a warning", name, i+2, got, p.Remarks, tc.want)
			}
		}
	}
}

func TestImportPublishesOnlyDraftsThatStaffDidNotWithdraw(t *testing.T) {
	d := newReimportDesk(t, desk.Level)
	for i, step := range []struct {
		withdraw     bool
		status, want desk.FAQState
		warning      string
	}{
		{false, desk.FAQDraft, desk.FAQDraft, ""},
		{false, "", desk.FAQDraft, "no status"},
		{false, desk.FAQPublished, desk.FAQPublished, ""},
		{false, desk.FAQDraft, desk.FAQDraft, ""},
		{false, desk.FAQPublished, desk.FAQPublished, ""},
		{true, desk.FAQPublished, desk.FAQDraft, "because staff"},
		{false, desk.FAQPublished, desk.FAQDraft, "because staff"},
	} {
		if step.withdraw {
			q := d.contents().FAQs[0]
			q.State = desk.FAQDraft
			d.doAsLead(&desk.SetFAQ{FAQ: *q})
		}

		p := d.importFile(desk.ImportedFAQs, fmt.Sprintf("Question,Answer,Library,Status\nKites?,Version %d,north,%s", i, step.status))
		if got := d.contents().FAQs[0].State; got != step.want || !strings.Contains(fmt.Sprint(p.Remarks), step.warning) {
			t.Errorf("step %d: got %s, %v; want %s, %q", i, got, p.Remarks, step.want, step.warning)
		}
	}
}

func TestFAQPlanShowsOverwritesAndYieldsToLaterEdits(t *testing.T) {
	d := newReimportDesk(t, desk.Level)
	d.importFile(desk.ImportedFAQs, "# Kites?\nalso: gliders\ntopics: Loans\nlibrary: north\nNo.")

	p := d.plan(desk.ImportedFAQs, "# Kites?\ntopics:\nYes.")
	if got, want := fmt.Sprint(p.Rows[0].Overwrites), "[answer «No.» topics «Loans»]"; got != want {
		t.Errorf("overwrites = %s, want %s", got, want)
	}

	d.doAsLead(&desk.SetFAQ{FAQ: *d.contents().FAQs[0]})
	d.check(p.Apply(t.Context(), d.Importer, func(int, int) {}))
	if got := d.contents().FAQs[0].Answer; got != "No." || p.Skipped != 1 {
		t.Errorf("got %q, %d skipped; want the edited FAQ to be skipped", got, p.Skipped)
	}
}
