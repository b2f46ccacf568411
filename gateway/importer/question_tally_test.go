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
		{topicTally, "", "01 00:00 desk :1 02 00:00 desk :1", "leave «Total» ignored"},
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
		{"Date,Maps,Total\n2026-06-01,2,3", "Maps=count;Total=count", "01 00:00 desk :5", "«Total» is counted too"},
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
	d := newReimportDesk(t, desk.Level)
	d.mapColumns(topicChoices + ";Phone=channel heading")
	for _, step := range []struct {
		file  string
		added int
		warns bool
	}{
		{topicTally, 5, false},
		{topicTally + "2026-06-03,1,1,2\n", 2, false},
		{strings.Replace(topicTally, ",,2,2", ",1,3,4", 1), 2, true},
		{"Date,Phone\n2026-06-01,3\n", 3, true},
	} {
		if p := d.importFile(desk.ImportedQuestions, step.file); p.New != step.added || hasRemark(p, "already have imported") != step.warns {
			t.Errorf("%q: got %d new and %v, want %d and a warning: %t", step.file, p.New, p.Remarks, step.added, step.warns)
		}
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

		p := d.plan(desk.ImportedQuestions, fmt.Sprint("Date,9-10\n2026-06-01,", count))
		if p.New != added || !hasRemark(p, "as one file") || hasRemark(p, "count twice") {
			t.Errorf("got %d new and %v, want %d and advice to import one file", p.New, p.Remarks, added)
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
