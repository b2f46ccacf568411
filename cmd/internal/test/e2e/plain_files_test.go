// SPDX-License-Identifier: Apache-2.0

package e2e

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"refdesk/cluster/lib/testenv"
	"refdesk/cmd/internal/test/demotest"
)

func writePlainFile(t *testing.T, content string) string {
	t.Helper()
	name := filepath.Join(t.TempDir(), "file.csv")
	if err := os.WriteFile(name, []byte(content), 0o600); err != nil {
		t.Fatal(err)
	}
	return name
}

func TestPlainFilesAreImportedAndFound(t *testing.T) {
	testenv.SkipIfShort(t)
	t.Parallel()
	r := start(t, 1)
	lena := newWebClient(t)
	lena.signIn(r.Nodes[0], r.Operator(t, "lena"))
	day := func(offset int) string { return time.Now().AddDate(0, 0, offset).Format(time.DateOnly) }

	chat := fmt.Sprintf("Chat ID,Time,From,Message\n"+
		"7,%[1]s 10:05,Ida Fenn,Is https://links.example/?u=https%%3A%%2F%%2Fkanopy.example free?\n"+
		"7,%[1]s 10:06,Jo Marsh,Welcome to the library chat!\n"+
		"7,%[1]s 10:07,Jo Marsh,It is \xa35 or \xa310.\n", day(-3))
	runOnFirstNode(t, r, "chats", "import", writePlainFile(t, chat), "--encoding", "windows-1252")
	waitForStaffPage(r, lena, "/search?q=kanopy", "<mark>kanopy</mark>", "Welcome to the library chat!", "It is £5 or £10.")

	enquiry := writePlainFile(t, "Date,Subject,Enquiry\n"+day(-3)+",Map,Do you hold the tithe map?\n")
	if code, _, errs := demotest.Run(t, "chats", "import", enquiry, "--strict", "--dir", r.DataDir(0)); code == 0 || !strings.Contains(errs, `--map "Enquiry=message"`) {
		t.Errorf("got exit %d and %q, want a refusal with the flag to add", code, errs)
	}
	runOnFirstNode(t, r, "chats", "import", enquiry, "--map", "Enquiry=message", "--answer", "unanswered=closed")

	answered := writePlainFile(t, "Date,Question,Answer,Outcome\n"+day(-3)+",Any globes?,Two.,She will visit\n")
	code, _, advice := demotest.Run(t, "chats", "import", answered, "--dir", r.DataDir(0))
	for _, want := range []string{`repeat it with --map "Outcome=FIELD"`, "repeat it with --kind chats"} {
		if code != 0 || !strings.Contains(advice, want) {
			t.Errorf("got exit %d and %q, want 0 and %q", code, advice, want)
		}
	}

	if code, _, advice := demotest.Run(t, "chats", "import", answered, "--dir", r.DataDir(0)); code != 0 || strings.Contains(advice, "--kind") {
		t.Errorf("repeated file: got exit %d and %q, want 0 and no advice on --kind", code, advice)
	}

	shifts := []string{"who,date,from,to"}
	for i := range 15 * 7 * 12 {
		shifts = append(shifts, fmt.Sprintf("ana,%s,%02d:00,%02d:00", day(2+i/12), 8+i%12, 9+i%12))
	}
	semester := writePlainFile(t, strings.Join(shifts, "\n"))
	if out := runOnFirstNode(t, r, "rota", "import", semester, "--department", "reference"); !strings.Contains(out, "84 new") {
		t.Errorf("got %q, want 84 weekly shifts", out)
	}
}

func TestOversizedImportIsRefusedBeforeUpload(t *testing.T) {
	testenv.SkipIfShort(t)
	name := writePlainFile(t, "")
	if err := os.Truncate(name, 139<<20); err != nil {
		t.Fatal(err)
	}

	// No node runs in this directory.
	if code, _, errs := demotest.Run(t, "chats", "import", name, "--dir", t.TempDir()); code != 1 || !strings.Contains(errs, "larger than 128 MiB") {
		t.Errorf("got exit %d and %q, want 1 and the limit", code, errs)
	}
}
