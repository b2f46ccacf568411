// SPDX-License-Identifier: Apache-2.0

package e2e

import (
	"errors"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/xuri/excelize/v2"

	"refdesk/cluster/lib/testenv"
	"refdesk/cmd/internal/test/demotest"
)

func TestImportLayouts(t *testing.T) {
	testenv.SkipIfShort(t)
	t.Parallel()

	const subjects = "Date,Subject,Status,Resolution\n2020-03-16,Atlas,Closed,Sent them to the map room.\n"
	const tally = "Date,Maps,Fees,Total\n2020-04-06,12,9,21\n2020-04-07,4,6,10\n"
	r := start(t, 1)
	for _, tc := range []struct {
		kind, text, flag string
		code             int
		want             string
	}{
		{"rota", "Time,Mon\n9-1,Ana\n1-5,Ben\n", "--map=Mon=day heading", 0, "2 new"},
		{"questions", "Date,Maps\n2020-03-16,7\nTotal,7\n", "--map=Maps=topic heading", 0, "7 new"},
		{"questions", tally, "--no-input", 1, `add --map "Maps=topic heading" --map "Fees=topic heading"`},
		{"questions", tally, "--dry-run", 1, `add --map "Maps=" --map "Fees="`},
		{"questions", tally, "--map=Maps=", 1, `add --map "Fees=count" or --map "Fees="`},
		{"questions", "Topic,2020-03-09\nMaps,1\nTopic,2020-03-16\nMaps,2\n", "--map=2020-03-09=day heading", 1, "side by side"},
		{"questions", tallyWorkbook(t), "--map=2-Mar=day heading", 0, "also data in «Next»"},
		{"chats", subjects, "--strict", 1, "Resolution="},
		{"chats", subjects, "--no-input", 0, "1 imported"},
		{"chats", "Date,Chat No,Name,Message\n2020-03-16,1,Mia,Maps?\n2020-03-17,1,Tom,Fees?\n", "--no-input", 0, "2 imported"},
	} {
		file := filepath.Join(t.TempDir(), "table.csv")
		if err := os.WriteFile(file, []byte(tc.text), 0o600); err != nil {
			t.Fatal(err)
		}

		code, out, errs := demotest.Run(t, tc.kind, "import", file, tc.flag, "--dir", r.DataDir(0))
		if code != tc.code || !strings.Contains(out+errs, tc.want) {
			t.Errorf("%s %s: got exit %d, %s%s, want exit %d and %q", tc.kind, tc.flag, code, out, errs, tc.code, tc.want)
		}
	}
}

// tallyWorkbook has a date that is shown as 2-Mar, and a second sheet.
func tallyWorkbook(t *testing.T) string {
	t.Helper()
	book := excelize.NewFile()
	style, styleErr := book.NewStyle(&excelize.Style{NumFmt: 16})
	_, sheetErr := book.NewSheet("Next")

	var file strings.Builder
	err := errors.Join(styleErr, sheetErr,
		book.SetSheetRow("Sheet1", "A1", &[]any{"Topic", time.Date(2020, 3, 2, 0, 0, 0, 0, time.UTC)}),
		book.SetSheetRow("Sheet1", "A2", &[]any{"Maps", 3}),
		book.SetSheetRow("Next", "A2", &[]any{"Maps", 4}),
		book.SetCellStyle("Sheet1", "B1", "B1", style),
		book.Write(&file),
		book.Close())
	if err != nil {
		t.Fatal(err)
	}
	return file.String()
}
