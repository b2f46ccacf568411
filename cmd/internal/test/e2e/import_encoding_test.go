// SPDX-License-Identifier: Apache-2.0

package e2e

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"refdesk/cluster/lib/testenv"
	"refdesk/cmd/internal/test/demotest"
)

func TestScriptsMustNameTheEncoding(t *testing.T) {
	testenv.Integration(t)
	t.Parallel()
	r := start(t, 1)
	const name = "Zo\x89" // Zoë in IBM850
	yesterday := time.Now().AddDate(0, 0, -1).Format(time.DateOnly)
	calendar := "BEGIN:VCALENDAR\nX-WR-CALNAME:" + name + "\nBEGIN:VEVENT\nSUMMARY:ana\nLOCATION:" + name +
		"\nDTSTART:20261207T090000\nDURATION:PT4H\nRRULE:FREQ=WEEKLY\nEND:VEVENT\nEND:VCALENDAR\n"

	for _, tc := range []struct{ command, file string }{
		{"faq import", "Question,Answer\nWho is " + name + "?,A cat.\n"},
		{"faq import", "\n# Where is " + name + "?\nAsleep.\n"},
		{"replies import", "name,text\ncat,Ask " + name + ".\n"},
		{"staff import", "name,email\n" + name + " Quill,quill@library.test\n"},
		{"patrons import", "name,email\n" + name + " Quill,quill@library.test\n"},
		{"chats import", "Date,Name,Question\n" + yesterday + " 10:00," + name + ",Fees?\n"},
		{"questions import", "Date,Topic\n" + yesterday + " 10:00," + name + "\n"},
		{"rota import", "who,days,from,to,place\nana,mon,9:00,13:00," + name + "\n"},
		{"rota import", calendar},
	} {
		file := filepath.Join(t.TempDir(), "file.txt")
		if err := os.WriteFile(file, []byte(tc.file), 0o600); err != nil {
			t.Fatal(err)
		}
		run := func(flags ...string) (int, string) {
			args := append(strings.Fields(tc.command), file, "--dir", r.DataDir(0))
			code, out, errs := demotest.Run(t, append(args, flags...)...)
			return code, out + errs
		}

		if code, got := run(); code == 0 || !strings.Contains(got, "line 2 is not UTF-8") || !strings.Contains(got, "--encoding") {
			t.Errorf("%s: got exit %d and %q, want a refusal with the line and the flag", tc.command, code, got)
		}

		mapping := filepath.Join(t.TempDir(), "mapping.json")
		if code, got := run("--encoding", "IBM850", "--dry-run", "--save-mapping", mapping); code != 0 || !strings.Contains(strings.ToLower(got), "zoë") {
			t.Errorf("%s: got exit %d and %q, want a preview with Zoë", tc.command, code, got)
		}
		if code, got := run("--mapping", mapping); code != 0 {
			t.Errorf("%s: got exit %d and %q with the saved mapping, want 0", tc.command, code, got)
		}
	}

	if got := runOnFirstNode(t, r, "patrons", "list", "quill"); !strings.Contains(got, "Zoë Quill") {
		t.Errorf("got %q, want Zoë Quill", got)
	}

	card := []string{"library", "set", "north", "--departments", "reference", "--card", writePlainFile(t, name)}
	if code, _, errs := demotest.Run(t, append(card, "--dir", r.DataDir(0))...); code == 0 || !strings.Contains(errs, "--encoding") {
		t.Errorf("library profile: got exit %d and %q, want a refusal with the flag", code, errs)
	}
	runOnFirstNode(t, r, append(card, "--encoding", "ibm850")...)
}
