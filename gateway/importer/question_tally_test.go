// SPDX-License-Identifier: Apache-2.0

package importer

import (
	"fmt"
	"strings"
	"testing"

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
