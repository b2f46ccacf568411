// SPDX-License-Identifier: Apache-2.0

package importer

import (
	"fmt"
	"strings"
	"testing"

	"github.com/xuri/excelize/v2"

	"refdesk/cluster/desk"
)

const dayChoices = "6/13/26=day heading;6/14/26=day heading"

func TestTallyRowOfSums(t *testing.T) {
	const (
		byTopic = "Topic,6/13/26,6/14/26\n"
		parts   = "Maps,4,1\nPHONE\nFees,3,2\n"
		byDay   = "Date,Topic,AM,PM\n2026-06-01,Maps,9,9\n"
	)

	for name, tc := range map[string]struct{ file, want string }{
		"all rows":          {byTopic + parts + "All,7,3\nDoor,90,80", "«All» on line 5"},
		"the last rows":     {byTopic + "Door,90,80\n" + parts + "All,7,3", "«All» on line 6"},
		"the first rows":    {byTopic + parts + "Door,90,80\nAll,7,3", "«All» on line 6"},
		"sections":          {byTopic + parts + "Desk,7,3\nWeb,5,5\nApp,1,1\nOnline,6,6\nAll,13,9", "«Desk» on line 5, «Online» on line 8, «All» on line 9"},
		"a closed day":      {"Topic,6/13/26,6/14/26,6/15/26\nMaps,4,1,closed\nFees,3,2,closed\nAll,7,3,closed", "«All» on line 4"},
		"within a day":      {byDay + "2026-06-02,Maps,4,1\n2026-06-02,Fees,3,2\n2026-06-02,All,7,3", "«All» on line 5"},
		"a day of its own":  {byDay + "2026-06-02,Maps,4,1\n2026-06-03,Maps,3,2\n2026-06-04,Maps,7,3", ""},
		"the third day":     {byDay + "2026-06-02,Maps,4,1\n2026-06-03,Maps,13,10", ""},
		"after some days":   {byDay + "2026-06-02,Maps,4,1\n2026-06-03,Maps,3,2\n2026-06-04,,16,12", "«2026-06-04» on line 5"},
		"a daily topic":     {byDay + "2026-06-02,Maps,1,2\n2026-06-03,Fees,4,1\n2026-06-03,Keys,3,2\n2026-06-03,Maps,7,3", ""},
		"above its parts":   {byTopic + "Enquiries,8,4\n" + parts + "Keys,1,1", "«Enquiries» on line 2"},
		"the largest first": {byTopic + "Rooms,7,3\n" + parts, ""},
		"some rows below":   {byTopic + "Door,90,80\nRooms,8,4\n" + parts + "Keys,1,1", ""},
		"named, above":      {byTopic + "All,7,3\n" + parts + "Door,90,80", "«All» on line 2"},
		"named, one column": {byTopic + "Maps,2,\nFees,1,\nAll enquiries,3,", "«All enquiries» on line 4"},
		"named, but no sum": {byTopic + parts + "All others,7,4", ""},
		"one row":           {byTopic + "Maps,7,3\nRooms,0,0\nFees,7,3", ""},
		"one column":        {byTopic + "Maps,7,\nFees,5,0\nRooms,12,", ""},
		"fewer than ten":    {byTopic + "Maps,4,1\nFees,2,2\nRooms,6,3", ""},
		"a column differs":  {byTopic + parts + "Rooms,7,4", ""},
		"a total's skipped": {byTopic + parts + "Total,7,3", ""},
	} {
		d := newReimportDesk(t, desk.Level)
		d.mapColumns(dayChoices + ";6/15/26=day heading;AM=count;PM=count")
		if strings.HasPrefix(tc.file, byDay) {
			d.mapColumns("AM=count;PM=count")
		}

		_, rest, _ := strings.Cut(fmt.Sprint(d.plan(desk.ImportedQuestions, tc.file).Doubts), "the sum of other rows (")
		if got, _, _ := strings.Cut(rest, ")"); got != tc.want {
			t.Errorf("%s: got %q, want %q", name, got, tc.want)
		}
	}
}

func TestAnswersAboutSums(t *testing.T) {
	const (
		sumRow     = "Topic,6/13/26,6/14/26\nMaps,4,1\nFees,3,2\nAll,7,3\n"
		wrongTotal = "Date,Maps,Fees,Total\n2026-06-01,3,4,7\n2026-06-02,2,2,5\n"
		counts     = "Maps=count;Fees=count;Total=count"
	)
	late := "Date,Maps,Fees,Total\n" + strings.Repeat("2026-06-01,0,0,0\n", 2000) + "2026-06-02,2,2,5\n"

	for _, tc := range []struct {
		file, choices, doubt, answer string
		want                         int
	}{
		{sumRow, dayChoices, "sum-rows", "skip", 10},
		{sumRow, dayChoices, "sum-rows", "count", 20},
		{wrongTotal, counts, "total-column", "ignore", 11},
		{wrongTotal, counts, "total-column", "count", 23},
		{wrongTotal, topicChoices + ";Total=topic heading", "total-column", "ignore", 11},
		{late, counts, "total-column", "ignore", 4},
	} {
		d := newReimportDesk(t, desk.Level)
		d.mapColumns(tc.choices)
		p := d.assertAsks(desk.ImportedQuestions, tc.file, tc.doubt)

		// As the page does, confirm the columns that the preview shows.
		d.columns = nil
		for _, c := range p.Columns {
			d.columns = append(d.columns, desk.FieldValue{Name: c.Heading, Value: c.Holds})
		}
		d.answer(tc.doubt, tc.answer)

		for range 2 {
			d.importFile(desk.ImportedQuestions, tc.file)
			if got := len(d.contents().Questions); got != tc.want {
				t.Errorf("%.60q with %s: got %d questions, want %d", tc.file, tc.answer, got, tc.want)
			}
		}
	}
}

func TestTallyAdviceListsColumnOfOnes(t *testing.T) {
	for file, want := range map[string]string{
		"Date,Maps,Fees,Rooms\n2026-06-01,6,1,2\n2026-06-02,3,1,2": "Maps Fees Rooms",
		"Date,Maps,Fees,Rooms\n2026-06-01,6,1,\n2026-06-02,3,,":    "Maps Fees",
		"Date,Maps,Fees\n2026-06-01,1,\n2026-06-02,,1":             "",
	} {
		d := newReimportDesk(t, desk.Level)
		p, err := d.Plan(t.Context(), desk.ImportedQuestions, &File{Import: desk.Import{At: d.store.Now()}, Body: strings.NewReader(file)})
		if got := strings.Join(p.ColumnsToChoose(), " "); got != want || (err == nil) != (want == "") {
			t.Errorf("%q: got %q and %v, want %q", file, got, err, want)
		}
	}
}

func TestTallyWorkbookWithHiddenRow(t *testing.T) {
	d := newReimportDesk(t, desk.Level)
	d.mapColumns(dayChoices)
	d.answerDoubt("hidden", "import")

	book := excelize.NewFile()
	d.check(book.SetSheetRow("Sheet1", "A1", &[]any{"Topic", "6/13/26", nil, "6/14/26"}))
	d.check(book.SetSheetRow("Sheet1", "A2", &[]any{"Maps", 1, nil, 3}))
	d.check(book.SetSheetRow("Sheet1", "A3", &[]any{"Fees", 1, nil, 1}))
	d.check(book.MergeCell("Sheet1", "B1", "C1"))
	d.check(book.SetRowVisible("Sheet1", 3, false))
	file, err := book.WriteToBuffer()
	d.check(err)
	d.check(book.Close())

	p := d.importFile(desk.ImportedQuestions, file.String())
	named := len(p.Doubts) == 1 && p.Doubts[0].Cause == "line 3 («Fees») is hidden"
	if p.New != 6 || !named || hasRemark(p, "without a heading") {
		t.Errorf("got %d new and %v, want 6 and the hidden row", p.New, p.Remarks)
	}
}

func TestTallyWithValuesUnderMergedHeadingIsRefused(t *testing.T) {
	d := newReimportDesk(t, desk.Level)
	d.mapColumns(dayChoices)

	book := excelize.NewFile()
	d.check(book.SetSheetRow("Sheet1", "A1", &[]any{"Topic", "6/13/26", nil, "6/14/26"}))
	d.check(book.SetSheetRow("Sheet1", "A2", &[]any{"Maps", 1, nil, 3}))
	d.check(book.SetSheetRow("Sheet1", "A3", &[]any{"Fees", nil, 2}))
	d.check(book.MergeCell("Sheet1", "B1", "C1"))
	file, err := book.WriteToBuffer()
	d.check(err)
	d.check(book.Close())

	i := desk.Import{Kind: desk.ImportedQuestions, Columns: d.columns, At: d.store.Now(), Departments: []desk.FieldValue{{Value: "north"}}}
	_, err = d.Plan(t.Context(), i.Kind, &File{Import: i, Body: file})
	if err == nil || !strings.Contains(err.Error(), "merged headings («6/13/26»)") {
		t.Errorf("got %v, want a refusal that names the merged heading", err)
	}
}
