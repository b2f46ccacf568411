// SPDX-License-Identifier: Apache-2.0

package importer

import (
	"fmt"
	"strings"
	"testing"

	"refdesk/cluster/desk"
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
