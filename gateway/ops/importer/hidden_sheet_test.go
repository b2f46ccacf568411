// SPDX-License-Identifier: Apache-2.0

package importer

import (
	"errors"
	"fmt"
	"strings"
	"testing"

	"github.com/xuri/excelize/v2"

	"refdesk/cluster/desk"
	"refdesk/gateway/format/sheet"
)

// workbooksWithHiddenSheet converts tables of CSV without quotes to an XLSX and an XML workbook. Their
// first sheet, Old, is hidden.
func workbooksWithHiddenSheet(t *testing.T, tables ...string) map[string]string {
	t.Helper()
	book := excelize.NewFile()
	err := book.SetSheetName("Sheet1", "Old")
	xml := `<Workbook xmlns:ss="urn:schemas-microsoft-com:office:spreadsheet">`

	for n, table := range tables {
		name := "Old"
		visibility := "SheetHidden"
		if n > 0 {
			name = fmt.Sprint("Sheet", n)
			visibility = "SheetVisible"
		}

		_, sheetErr := book.NewSheet(name)
		xml += `<Worksheet ss:Name="` + name + `">`
		for i, line := range strings.Split(table, "\n") {
			err = errors.Join(err, sheetErr, book.SetSheetRow(name, fmt.Sprint("A", i+1), new(strings.Split(line, ","))))
			xml += "<Row><Cell><Data>" + strings.ReplaceAll(line, ",", "</Data></Cell><Cell><Data>") + "</Data></Cell></Row>"
		}
		xml += "<WorksheetOptions><Visible>" + visibility + "</Visible></WorksheetOptions></Worksheet>"
	}

	var xlsx strings.Builder
	book.SetActiveSheet(1)
	if err := errors.Join(err, book.SetSheetVisible("Old", false), book.Write(&xlsx), book.Close()); err != nil {
		t.Fatal(err)
	}
	return map[string]string{"XLSX": xlsx.String(), "XML": xml + "</Workbook>"}
}

// oldSheets has the content of the hidden sheet for each kind of import. Each has more recognised headings
// than any visible sheet in these tests, so it would be chosen if it were visible.
var oldSheets = map[desk.ImportKind]string{
	desk.ImportedFAQs:         "Question,Answer,Topics,Language\nOld?,Yes.,Maps,en",
	desk.ImportedSavedReplies: "Name,Text\nold,We are closed.",
	desk.ImportedStaff:        "Name,Email,Role\nOld Hand,old@library.test,operator",
	desk.ImportedPatrons:      "Name,Email,Phone\nOld Hand,old@patron.test,555-0101",
	desk.ImportedQuestions:    "Date,Topic,Location\n2026-06-13 10:00,Old,Foyer",
	desk.ImportedChats:        "Date,Name,Question,Tags\n2026-06-13 10:00,Mia,Old?,maps",
}

func assertReadsSheet(t *testing.T, kind desk.ImportKind, choices, remark string, visible ...string) {
	t.Helper()
	for format, file := range workbooksWithHiddenSheet(t, append([]string{oldSheets[kind]}, visible...)...) {
		d := newReimportDesk(t, desk.Level)
		d.mapColumns(choices)
		if p := d.plan(kind, file); !hasRemark(p, remark) {
			t.Errorf("%s in %s with %q: got %v, want %q", kind, format, visible, p.Remarks, remark)
		}
	}
}

func TestVisibleSheetBeatsHiddenOne(t *testing.T) {
	for _, tc := range []struct {
		kind           desk.ImportKind
		table, choices string
	}{
		{desk.ImportedFAQs, "Question,Answer\nKites?,Yes.", ""},
		{desk.ImportedFAQs, "Our FAQs\n\nQUESTION,SHORT ANSWER\nKites?,Yes.", ""},
		{desk.ImportedFAQs, "Q,A\nKites?,Yes.", ""},
		{desk.ImportedFAQs, "Asked,Told\nKites?,Yes.", "Asked=question;Told=answer"},
		{desk.ImportedStaff, "Name,Email\nMia Quill,mia@library.test", ""},
		{desk.ImportedStaff, "Name,Office\nMia Quill,B2", ""},
		{desk.ImportedPatrons, "Name,Phone\nMia Quill,555-0102", ""},
		{desk.ImportedPatrons, "Name,Write to\nMia Quill,mia@patron.test", ""},
		{desk.ImportedQuestions, "Date,Topic\n2026-06-14 10:00,Maps", ""},
		{desk.ImportedQuestions, "When,Topic\n2026-06-14 10:00,Maps", ""},
		{desk.ImportedQuestions, "Topic,6/13/26\nMaps,2", "6/13/26=day heading"},
		{desk.ImportedChats, "Date,Question\n2026-06-14 10:00,Atlas?", ""},
		{desk.ImportedChats, "When,Name,Question\n2026-06-14 10:00,Mia,Atlas?", ""},
	} {
		assertReadsSheet(t, tc.kind, tc.choices, "«Sheet1» only, although there is also data in «Old» (hidden)", tc.table)
		assertReadsSheet(t, tc.kind, tc.choices, "«Sheet2» only", "Exported by Ana\non Monday", tc.table)
	}

	// The visible sheet with the most headings lacks the answers.
	assertReadsSheet(t, desk.ImportedFAQs, "", "«Sheet2» only", "Question,Views,Topics\nKites?,3,Toys", "Question,Answer\nKites?,Yes.")
}

func TestHiddenSheetBeatsCoverSheetButAsks(t *testing.T) {
	for kind, table := range oldSheets {
		headings, _, _ := strings.Cut(table, "\n")
		for _, cover := range []string{
			"Exported by Ana\non Monday",
			"Report,Summer term\nExported,2026-06-15",
			"Date,2026-06-15\nPrepared by,Ana",
			"Email,help@library.test\nOpen,Weekdays",
			"Column,Meaning\nName,As on the badge\nEmail,At work\nQuestion,As asked\nDate,When it was",
			headings[:strings.LastIndexByte(headings, ',')], // a template without rows
		} {
			for _, file := range workbooksWithHiddenSheet(t, table, cover) {
				d := newReimportDesk(t, desk.Level)
				d.answerDoubt("library", "north")
				d.assertRefused(t, kind, file, sheet.HiddenSheetDoubt)

				d.answerDoubt(sheet.HiddenSheetDoubt, "import")
				d.importFile(kind, file)
			}
		}
	}
}
