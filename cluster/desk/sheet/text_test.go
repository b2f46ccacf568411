// SPDX-License-Identifier: Apache-2.0

package sheet_test

import (
	"strings"
	"testing"

	"golang.org/x/text/encoding/charmap"

	"refdesk/cluster/desk/sheet"
)

func readNames(t *testing.T, file string) (sheet.Row, sheet.Report) {
	t.Helper()
	table, err := sheet.Read(strings.NewReader(file), sheet.Kind{Bytes: 1 << 20, Names: sheet.Names{"name": "name", "last": "surname"}})
	if err != nil {
		t.Fatal(err)
	}

	report := table.Report()
	row, _ := table.Next()
	return row, report
}

func TestExcelEncodingsNeedNoWarning(t *testing.T) {
	for _, tc := range []struct {
		page          *charmap.Charmap
		newline, text string
	}{
		{charmap.Windows1252, "\r\n", "A card is £5 and the hall £15."},
		{charmap.Windows1252, "\r\n", "We’re sorry – it’s £1 or £2 or £3 (£)"},
		{charmap.Windows1252, "\r\n", "Kept at 65°F. 8½ × 11 and 11 × 17 are 10¢. See § 107. © Elm"},
		{charmap.Windows1252, "\r\n", "La sala è aperta ed è gratuita"},
		{charmap.Windows1254, "\r\n", "İpek İnan İlhan"},
		{charmap.Macintosh, "\r", "G’day – I’ll check."},
		{charmap.Macintosh, "\r", "José Müller owes £5"},
	} {
		file, err := tc.page.NewEncoder().String("name" + tc.newline + tc.text + tc.newline)
		if err != nil {
			t.Fatal(err)
		}
		if row, report := readNames(t, file); row.Cell("name") != tc.text || len(report.Remarks) > 0 {
			t.Errorf("got %q and the warnings %v, want %q and none", row.Cell("name"), report.Remarks, tc.text)
		}
	}
}

func TestWindowsPunctuationWithBareCR(t *testing.T) {
	row, _ := readNames(t, "name\rWe\x92re open 9\x965.\r")
	if got, want := row.Cell("name"), "We’re open 9–5."; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestAmbiguousInitialIsReported(t *testing.T) {
	if _, report := readNames(t, "name\n\xa3. Nowak\n\xa3. Kot\n"); len(report.Remarks) != 1 {
		t.Errorf("got the warnings %v, want one", report.Remarks)
	}
}

func TestNameBesideSurname(t *testing.T) {
	for cells, want := range map[string]string{
		"Kylie,Dunn":      "Kylie|Dunn",
		"Mary Ann,de Wit": "Mary Ann|de Wit",
		"Martina,Martin":  "Martina|Martin",
		"Kylie Dunn,Dunn": "Kylie|Dunn",
		"Kylie Dunn,DUNN": "Kylie|Dunn",
		"李雷,李":            "|李雷",
		",Dunn":           "|Dunn",
	} {
		row, _ := readNames(t, "Name,Surname\n"+cells)
		if last, first := row.PersonName(); first+"|"+last != want {
			t.Errorf("%s: got %s|%s, want %s", cells, first, last, want)
		}
	}
}

func TestWindowsTextWithMacLineEndings(t *testing.T) {
	for text, page := range map[string]*charmap.Charmap{"José Müller": charmap.Windows1252, "Иван Петров": charmap.Windows1251} {
		file, _ := page.NewEncoder().String("name\r" + text)
		if row, _ := readNames(t, file); row.Cell("name") != text {
			t.Errorf("got %q, want %q", row.Cell("name"), text)
		}
	}
}
