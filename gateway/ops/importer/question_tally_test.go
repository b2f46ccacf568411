// SPDX-License-Identifier: Apache-2.0

package importer

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/xuri/excelize/v2"

	"refdesk/cluster/desk"
)

const (
	topicTally   = "Date,Maps,Fees,Total\n2026-06-01,2,1,3\n2026-06-02,,2,2\nTotal,2,3,5\n"
	topicChoices = "Maps=topic heading;Fees=topic heading"
)

func TestTallySheets(t *testing.T) {
	const byTopic = "01 00:00 desk Fees:1 01 00:00 desk Maps:2 02 00:00 desk Fees:2"
	for _, tc := range []struct{ file, choices, want, remark string }{
		{topicTally, "Maps=;Fees=", "01 00:00 desk :1 02 00:00 desk :1", ""},
		{topicTally, topicChoices, byTopic, ""},
		{topicTally, topicChoices + ";Total=count", byTopic, ""},
		{topicTally, topicChoices + ";Total=topic heading", byTopic, "«Total» is not counted"},
		{topicTally, "Total=count", "01 00:00 desk :3 02 00:00 desk :2", ""},
		{topicTally, "Maps=count;Fees=count;Total=count", "01 00:00 desk :3 02 00:00 desk :2", "«Maps», «Fees» are added up"},
		{"Date,Maps,Fees\n2026-06-01,1,lots", topicChoices, "01 00:00 desk Maps:1", "{2 column C («Fees»): «lots» is not"},
		{"Date,Maps,Fees\n2026-06-01,1,100000", topicChoices, "01 00:00 desk Maps:1", "over 100000"},
		{"ID,Date,Phone,Chat\n7,2026-06-01 10:00,1,2", "Phone=channel heading;Chat=channel heading", "01 10:00 chat :2 01 10:00 phone :1", ""},
		{
			"Date,9-10,Late (1-5),6\n2026-06-01,1,2,3", "9-10=time heading;Late (1-5)=time heading;6=time heading",
			"01 09:00 desk :1 01 13:00 desk :2 01 18:00 desk :3", "«Late (1-5)» at 13:00",
		},
		{"Date,1-2,13-14\n2026-06-01,1,2", "1-2=time heading;13-14=time heading", "01 01:00 desk :1 01 13:00 desk :2", ""},
		{"Topic,6/12/26,6/13/26\nMaps,1,2\nDay total,1,2", "6/12/26=day heading;6/13/26=day heading", "12 00:00 desk Maps:1 13 00:00 desk Maps:2", ""},
		{"Week of,Time,Mon,Wed\n2026-06-01,2-3,1,2", "Mon=day heading;Wed=day heading", "01 14:00 desk :1 03 14:00 desk :2", "first day of its week"},
		{"Date,Maps,Total\n2026-06-01,2,3", "Maps=count;Total=", "01 00:00 desk :2", ""},
		{"Date,Maps,Subtotal\n2026-06-01,2,2", "Maps=count;Subtotal=count", "01 00:00 desk :2", "«Subtotal» is not counted"},
		{"Date,AM subtotal,Evening,Total\n2026-06-01,2,3,5", "AM subtotal=count;Evening=count;Total=count", "01 00:00 desk :5", "«Total» is not counted"},
		{"Date,AM subtotal,PM subtotal,Total\n2026-06-01,1,2,3", "AM subtotal=count;PM subtotal=count;Total=count", "01 00:00 desk :3", "«Total» is not counted"},
		{"Topic,6/13/26\nMaps,1\nSubtotal,1", "6/13/26=day heading", "13 00:00 desk Maps:1", `"Subtotal" is skipped as a total on line 3`},
		{"Desk,Topic,6/13/26\nMain,Maps,1\nMain,Subtotal,1", "6/13/26=day heading", "13 00:00 desk Maps:1", "total on line 3"},
		{"Date,9\n2026-06-01,9\nDate,9\n2026-06-02,1", "9=time heading", "01 09:00 desk :9 02 09:00 desk :1", "headings are skipped on line 3,"},
	} {
		d := newReimportDesk(t, desk.Level)
		d.mapColumns(tc.choices)
		remarks := fmt.Sprint(d.importFile(desk.ImportedQuestions, tc.file).Remarks)
		d.importFile(desk.ImportedQuestions, tc.file) // adds nothing

		counts := map[string]int{}
		for _, q := range d.contents().Questions {
			counts[fmt.Sprintf("%s %s %s", q.At.Std().Format("02 15:04"), q.Channel, q.Tag)]++
		}
		if got := fmt.Sprint(counts); got != "map["+tc.want+"]" || !strings.Contains(remarks, tc.remark) || strings.Contains(remarks, "keeps only one") {
			t.Errorf("%q with %s: got %s and %s, want %s and %q", tc.file, tc.choices, got, remarks, tc.want, tc.remark)
		}
	}
}

func TestTallyImportedAgain(t *testing.T) {
	grown := strings.Replace(topicTally, ",,2,2", ",1,3,4", 1)
	corrected := strings.Replace(topicTally, ",2,1,3", ",1,2,3", 1)

	d := newReimportDesk(t, desk.Level)
	for _, step := range []struct {
		file, answer string
		added        int
	}{
		{topicTally, "", 5},
		{topicTally, "", 0},
		{topicTally + "2026-06-03,1,1,2\n", "", 2},
		{grown, "newer", 2},
		{grown, "", 0},
		{topicTally, "", 0},
		{corrected, "newer", 1},
		{corrected, "", 0},
		{"Date,Phone\n2026-06-01,3\n", "add", 3},
		{"Date,Phone\n2026-06-01,3\n", "", 0},
	} {
		d.mapColumns(topicChoices + ";Phone=channel heading")
		if step.answer != "" {
			d.assertAsks(desk.ImportedQuestions, step.file, "counted-days")
			d.answer("counted-days", step.answer)
		}
		if p := d.importFile(desk.ImportedQuestions, step.file); p.New != step.added {
			t.Errorf("%q: got %d new, want %d", step.file, p.New, step.added)
		}
	}
}

func TestSecondFileForTheSameDay(t *testing.T) {
	for name, tc := range map[string]struct {
		heading, first, second, answer string
		want                           int
	}{
		"its total grew":        {"Date,Count,Total", "2026-06-01,3,3", "2026-06-01,4,4", "newer", 4},
		"its note changed":      {"Date,Count,Notes", "2026-06-01,3,", "2026-06-01,4,busy", "newer", 4},
		"a colleague's":         {"Date,Count,Initials", "2026-06-01,3,AL", "2026-06-01,3,BO", "add", 6},
		"another location's":    {"Date,Count,Location", "2026-06-01 10:00,3,Foyer", "2026-06-01 10:00,2,Annex", "add", 5},
		"transactions":          {"Date,Count", "2026-06-01 10:07,1", "2026-06-01 10:07,1\n2026-06-01 11:42,2", "", 3},
		"numbered transactions": {"ID,Date,Count", "1,2026-06-01 10:00,1", "2,2026-06-01 11:00,2", "", 3},
	} {
		d := newReimportDesk(t, desk.Level)
		d.importFile(desk.ImportedQuestions, tc.heading+"\n"+tc.first)
		if tc.answer != "" {
			d.assertAsks(desk.ImportedQuestions, tc.heading+"\n"+tc.second, "counted-days")
			d.answer("counted-days", tc.answer)
		}

		d.importFile(desk.ImportedQuestions, tc.heading+"\n"+tc.second)
		if got := len(d.contents().Questions); got != tc.want {
			t.Errorf("%s: got %d questions, want %d", name, got, tc.want)
		}
	}
}

func TestTallyAfterListOfTransactionsOnlyWarns(t *testing.T) {
	d := newReimportDesk(t, desk.Level)
	d.importFile(desk.ImportedQuestions, "Date,Topic\n2026-06-01 10:07,Maps")
	if p := d.importFile(desk.ImportedQuestions, "Date,Count\n2026-06-01,3"); p.New != 3 || !hasRemark(p, "already have imported") {
		t.Errorf("got %d new and %v, want 3 and a warning", p.New, p.Remarks)
	}
}

func TestTallyPreviewHasARowForEachCell(t *testing.T) {
	d := newReimportDesk(t, desk.Level)
	d.mapColumns(topicChoices)
	if got := d.plan(desk.ImportedQuestions, topicTally).Rows; len(got) != 3 || got[0].Cells[5] != "2 questions" {
		t.Errorf("got %v, want three rows, the first with 2 questions", got)
	}
}

func TestSecondDesksTally(t *testing.T) {
	for count, added := range map[int]int{2: 0, 5: 2} {
		d := newReimportDesk(t, desk.Level)
		d.mapColumns("9-10=time heading")
		d.importFile(desk.ImportedQuestions, "Date,9-10\n2026-06-01,3")

		p := d.assertAsks(desk.ImportedQuestions, fmt.Sprint("Date,9-10\n2026-06-01,", count), "counted-days")
		if doubt := p.Doubts[0]; p.New != added || !strings.Contains(doubt.Cause, "as one file") || len(doubt.Options) != 1 {
			t.Errorf("got %d new and %v, want %d and advice to import one file", p.New, p.Doubts, added)
		}
	}
}

// Both years display their date as 1-Jun, and the merged count is not copied.
func TestTallyWorkbookWithHiddenYear(t *testing.T) {
	d := newReimportDesk(t, desk.Level)
	d.mapColumns("1-Jun=day heading")
	for _, step := range []struct{ year, added int }{{2025, 3}, {2026, 3}, {2026, 0}} {
		book := excelize.NewFile()
		style, err := book.NewStyle(&excelize.Style{NumFmt: 16})
		d.check(err)
		d.check(book.SetSheetCol("Sheet1", "A1", &[]any{"Topic", "Maps", "Fees"}))
		d.check(book.SetSheetCol("Sheet1", "B1", &[]any{time.Date(step.year, 6, 1, 0, 0, 0, 0, time.UTC), 3}))
		d.check(book.SetCellStyle("Sheet1", "B1", "B1", style))
		d.check(book.MergeCell("Sheet1", "B2", "B3"))
		file, err := book.WriteToBuffer()
		d.check(err)
		d.check(book.Close())

		if p := d.importFile(desk.ImportedQuestions, file.String()); p.New != step.added {
			t.Errorf("%d: got %d new, want %d", step.year, p.New, step.added)
		}
	}
}
