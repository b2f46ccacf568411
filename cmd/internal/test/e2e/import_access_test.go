// SPDX-License-Identifier: Apache-2.0

package e2e

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/xuri/excelize/v2"

	"refdesk/cluster/lib/testenv"
	"refdesk/cmd/internal/test/demotest"
)

// A script is refused while a file is in doubt. "1 new" and "2 new" show that a refusal stored nothing.
func TestScriptedImportsInDoubt(t *testing.T) {
	testenv.SkipIfShort(t)
	t.Parallel()

	const (
		sites  = "Question,Answer,Site\nKites?,Yes.,Main\nSafe?,1234,Back office\n"
		office = "Question,Answer,Site\nTill?,5678,Back office\nKeys?,Drawer,Back office\n"
		groups = "Question,Answer,Status,Group\nMaps?,Yes.,Public,Ask us\nAlarm?,4321,Public,Desk manual\n"
		staff  = "Name,Email,Cohort\nMia Quill,mia@library.test,Blue\nTom Reed,tom@library.test,Green\n"
	)
	patrons := func(n int) string {
		file := "Name,Card\n"
		for i := range n {
			file += fmt.Sprintf("Tia Moss,%d\n", i+1)
		}
		return file
	}

	r := start(t, 1)
	mapping := filepath.Join(t.TempDir(), "mapping.json")
	hidden := hiddenRowWorkbook(t)
	for _, tc := range []struct {
		kind, text, flags string // flags are separated by semicolons
		code              int
		want              string
	}{
		{"faq", sites, "", 1, `if it does not, add --map "Site="`},
		{"faq", sites, "--quiet", 1, `--value "Site=Back office=staff-only"`},
		{"faq", sites, "--dry-run", 0, "needs an answer, because access is in doubt"},
		{"faq", sites, "--map=Site=group;--value=Site=Main=published;--value=Site=Back office=staff-only", 0, "1 public FAQ, 1 staff-only"},
		{"faq", office, "", 1, `--value "Site=Back office=staff-only"`},
		{"faq", office, "--map=Site=group;--value=Site=Back office=staff-only", 0, "0 public FAQs, 2 staff-only"},
		{"faq", office, "--map=Site=", 0, "2 unchanged"},
		{"faq", groups, "--value=Group=Desk manual=staff-only;--save-mapping=" + mapping, 1, `--value "Group=Ask us=published"`},
		{"faq", groups, "--value=Group=Ask us=published;--mapping=" + mapping, 0, "2 new"},
		{"faq", "Question,Answer,Last updated,Status\nPens?,Yes.,2020-01-01,\nInk?,No.,2020-01-02,Odd\n", "", 0, "2 new"},

		{"staff", staff, "", 1, `--value "Cohort=Green=no account"`},
		{"staff", staff, "--map=Cohort=", 0, "2 people new"},
		{"staff", "Name,Office\nIda Fenn,East\nJo Park,West\n", "", 0, "2 people new"},
		{"staff", "Name,Email,Cohort\nEve Lund,eve@library.test,Blue\nAl Roy,al@library.test,Blue\n", "", 0, "2 people new"},
		{"replies", "Name,Text,Site\nkites,Yes.,Main\nsafe,No.,Back office\n", "", 0, "2 new"},

		{"replies", hidden, "", 1, "--answer hidden=skip"},
		{"replies", hidden, "--answer=hidden=skip", 0, "1 new"},

		{"patrons", patrons(120), "", 0, "120 people"},
		{"patrons", patrons(10), "", 1, "from 120 people to 10"},
		{"patrons", patrons(10), "--answer=shrink=replace", 0, "110 removed"},
	} {
		file := filepath.Join(t.TempDir(), "table.csv")
		if err := os.WriteFile(file, []byte(tc.text), 0o600); err != nil {
			t.Fatal(err)
		}

		args := strings.FieldsFunc(tc.flags, func(r rune) bool { return r == ';' })
		code, out, errs := demotest.Run(t, append([]string{tc.kind, "import", file, "--dir", r.DataDir(0)}, args...)...)
		if code != tc.code || !strings.Contains(out+errs, tc.want) {
			t.Errorf("%s %s: got exit %d, %s%s, want exit %d and %q", tc.kind, tc.flags, code, out, errs, tc.code, tc.want)
		}
	}
}

// hiddenRowWorkbook has two saved replies, of which one is hidden.
func hiddenRowWorkbook(t *testing.T) string {
	t.Helper()
	book := excelize.NewFile()

	var file strings.Builder
	err := errors.Join(
		book.SetSheetRow("Sheet1", "A1", &[]any{"Name", "Text"}),
		book.SetSheetRow("Sheet1", "A2", &[]any{"lockers", "They are in the hall."}),
		book.SetSheetRow("Sheet1", "A3", &[]any{"closure", "We are closed."}),
		book.SetRowVisible("Sheet1", 3, false),
		book.Write(&file),
		book.Close())
	if err != nil {
		t.Fatal(err)
	}
	return file.String()
}
