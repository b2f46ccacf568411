// SPDX-License-Identifier: Apache-2.0

package rotafile

import (
	"errors"
	"strings"
	"testing"

	"github.com/xuri/excelize/v2"
)

type workbookEdit func(*excelize.File) error

func editWorkbook(t *testing.T, file string, edits ...workbookEdit) string {
	t.Helper()
	book, err := excelize.OpenReader(strings.NewReader(file))
	if err != nil {
		t.Fatal(err)
	}
	defer book.Close()

	for _, edit := range edits {
		if err := edit(book); err != nil {
			t.Fatal(err)
		}
	}

	edited, err := book.WriteToBuffer()
	if err != nil {
		t.Fatal(err)
	}
	return edited.String()
}

func hideFirstSheet(book *excelize.File) error {
	book.SetActiveSheet(1)
	return book.SetSheetVisible("Sheet1", false)
}

func hideRow(row int) workbookEdit {
	return func(book *excelize.File) error { return book.SetRowVisible("Sheet1", row, false) }
}

func hideColumns(columns string) workbookEdit {
	return func(book *excelize.File) error { return book.SetColVisible("Sheet1", columns, false) }
}

func strikeOut(cell string) workbookEdit {
	return func(book *excelize.File) error {
		style, err := book.NewStyle(&excelize.Style{Font: &excelize.Font{Strike: true}})
		return errors.Join(err, book.SetCellStyle("Sheet1", cell, cell, style))
	}
}

// writeRuns puts "Ana/Kit" into B2, with Ana in the given font.
func writeRuns(font excelize.Font) workbookEdit {
	return func(book *excelize.File) error {
		return book.SetCellRichText("Sheet1", "B2", []excelize.RichTextRun{{Text: "Ana", Font: &font}, {Text: "/Kit"}})
	}
}

const hiddenXML = `<Workbook xmlns:ss="urn:schemas-microsoft-com:office:spreadsheet">
<Styles><Style ss:ID="gone"><Font ss:StrikeThrough="1"/></Style></Styles>
<Worksheet ss:Name="Old"><Row><Cell><Data>Time</Data></Cell><Cell><Data>Mon</Data></Cell></Row>
<Row><Cell><Data>9-10</Data></Cell><Cell><Data>Suma</Data></Cell></Row>
<WorksheetOptions><Visible>SheetHidden</Visible></WorksheetOptions></Worksheet>
<Worksheet ss:Name="New"><Column ss:Index="3" ss:Hidden="1"/>
<Row><Cell><Data>Time</Data></Cell><Cell><Data>Mon</Data></Cell><Cell><Data>Tue</Data></Cell></Row>
<Row><Cell><Data>9-10</Data></Cell><Cell ss:StyleID="gone"><Data>Ana</Data></Cell><Cell><Data>Kit</Data></Cell></Row>
<Row ss:Index="4" ss:Hidden="1"><Cell><Data>10-11</Data></Cell><Cell><Data>Kit</Data></Cell></Row>
</Worksheet></Workbook>`

func TestGridDiffersFromWhatItsAuthorSees(t *testing.T) {
	const (
		week   = "Time,Mon,Tue\n9-10,Ana,\n10-11,,Kit\n"
		list   = "who,days,time\nAna,mon,9-10\n,,\nKit,tue,10-11\n"
		shifts = "ana,mon,9,10 kit,tue,10,11"
		other  = "Time,Mon,Tue\n9-10,Suma,"
	)
	book := func(table string, edits ...workbookEdit) string {
		return editWorkbook(t, gridWorkbook(t, "", table), edits...)
	}
	firstHidden := func(tables ...string) string {
		return editWorkbook(t, gridWorkbook(t, "", tables...), hideFirstSheet)
	}

	for name, tc := range map[string]struct{ file, list, message string }{
		"visible sheet wins a tie": {firstHidden(other, week), shifts, "«Sheet2» only, although «Sheet1» (hidden) looks the same"},
		"hidden sheet fits best":   {firstHidden(week, "Ask before swapping"), shifts, "the sheet «Sheet1» is hidden"},
		"hidden list is wider":     {firstHidden("who,days,time,place\nSuma,mon,9-10,Foyer", list), shifts, "also data in «Sheet1» (hidden)"},
		"hidden list beside grid":  {firstHidden("who,days,time,place\nSuma,mon,9-10,Foyer", week), shifts, "also data in «Sheet1» (hidden)"},
		"visible list of staff":    {firstHidden(list, "Name,Phone\nSuma,4711"), shifts, "the sheet «Sheet1» is hidden"},
		"cover with a period":      {firstHidden(list, "Rota,2027-02-01,2027-02-07\nAsk before swapping"), shifts, "the sheet «Sheet1» is hidden"},

		"hidden row":       {book(week, hideRow(3)), shifts, ": line 3 («10-11») is hidden;"},
		"hidden column":    {book(week, hideColumns("C:F")), shifts, ": column C («Tue») is hidden;"},
		"struck-out cell":  {book(week, strikeOut("B2")), shifts, ": B2 («Ana») has struck-out text;"},
		"struck-out label": {book(week, strikeOut("A3"), strikeOut("B1")), shifts, ": B1 («Mon») has struck-out text, A3 («10-11») has struck-out text;"},
		"struck-out name":  {book(week, writeRuns(excelize.Font{Strike: true})), shifts + " kit,mon,9,10", "B2 («Ana/Kit») has struck-out text"},
		"bold name":        {book(week, writeRuns(excelize.Font{Bold: true})), shifts + " kit,mon,9,10", ""},
		"two doubts":       {book(week, hideRow(3), strikeOut("B2")), shifts, "is hidden;struck-out: B2"},
		"nothing imported": {book(week+"11-12", hideRow(4), hideColumns("D"), strikeOut("C2")), shifts, ""},
		"hidden past day":  {book("Time,Mon,Tue,Last\n9-10,Ana,,2020-01-01\n10-11,,Kit", hideRow(2)), "kit,tue,10,11", ""},
		"XML workbook": {
			hiddenXML, "ana,mon,9,10 kit,tue,9,10 kit,mon,10,11",
			"column C («Tue») is hidden, line 4 («10-11») is hidden;struck-out: B2 («Ana») has struck-out text",
		},

		"hidden row in a list":    {book(list, hideRow(4)), shifts, ": line 4 («Kit») is hidden;"},
		"struck out in a list":    {book(list, strikeOut("A4")), shifts, ": A4 («Kit») has struck-out text;"},
		"hidden column in a list": {book(list, hideColumns("C")), shifts, ""},
		"past shift in a list":    {book(list+"Suma,2020-01-01,9-10", hideRow(5), strikeOut("A5")), shifts, ""},

		"term in the title":    {book("Desk rota\nSpring 2027\n\n" + week), shifts, "(«Spring 2027») is not read, and the shifts repeat every week"},
		"title over hours":     {"Term 2\nDay,9-10\nFri,Ana", "ana,fri,9,10", "write each row's day as a date"},
		"title without digits": {book("Desk rota\n" + week), shifts, ""},
		"title over dates":     {"Week 2\nTime,2027-01-11\n9-10,Ana", "ana,2027-01-11,9,10", ""},
		"title over a list":    {"Spring 2027\nwho,days,time\nAna,fri,9-12", "ana,fri,9,12", ""},

		"merged in a list": {gridWorkbook(t, "C1:D1", "who,days,time,\nAna,fri,9-12,1-5"), "ana,fri,9,12", "merged heading («time») is read; unmerge"},
		"merged and empty": {gridWorkbook(t, "B1:C1", "Time,Mon,\n9-10,Ana,"), "ana,mon,9,10", ""},
		"no heading":       {book("Time,Mon,\n9-10,Ana,Kit"), "ana,mon,9,10", "on line 2; give the column a heading"},
		"Weds":             {"Day,9-10\nWeds,Ana", "ana,wed,9,10", ""},
	} {
		t.Run(name, func(t *testing.T) {
			in, err := importMapped(tc.file)
			assertShifts(t, in, tc.list)
			got := formatResult(Imported{Report: in.Report}, err)
			for _, d := range in.OpenDoubts() {
				got += d.ID + ": " + d.Cause + ";"
			}
			if !strings.Contains(got, tc.message) || (tc.message == "" && got != "") {
				t.Errorf("got %q, want %q", got, tc.message)
			}
		})
	}
}
