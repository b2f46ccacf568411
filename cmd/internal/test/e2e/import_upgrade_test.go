// SPDX-License-Identifier: Apache-2.0

package e2e

import (
	"regexp"
	"strings"
	"testing"

	"refdesk/cluster/lib/testenv"
	"refdesk/cmd/internal/test/compat"
	"refdesk/cmd/internal/test/demotest"
)

func TestFilesImportedByEarlierReleaseAddNothingAfterUpgrade(t *testing.T) {
	testenv.Integration(t)
	t.Parallel()
	forReleases(t, importBeforeAndAfterUpgrade, compat.LastConverted(), compat.LastRelease())
}

func importBeforeAndAfterUpgrade(t *testing.T, release compat.Release) {
	imports := []struct{ command, file string }{
		{"staff import", "Name,Email\nNoa Berg,noa@library.test\nUma Roy,uma@library.test\n"},
		{"staff import", "Name\nJørgen Weiß\n"},
		{"faq import", "Question,Answer\nKites?,Try wom*n.\nDrums?,<p>On <b>loan</b>.</p>\n"},
		{"replies import", "Name,Text\nkites,We lend kites.\n"},
		{"patrons import", "Name,Email\nIda Fenn,ida@patron.test\n"},
		{"rota import", "Name,Days,From,To,Type\nNoa Berg,mon,9:00,13:00,Primary\nUma Roy,mon,9:00,13:00,Backup\n"},
		{"chats import", "Date,Name,Question,Answer,Status\n2025-03-03 10:00,Ida Fenn,Maps?,Upstairs.,Closed\n"},
		{"chats import", "ID,Timestamp,Name,Transcript\n7,2025-03-05 10:00,Tom,\"10:00:01 - Tom: Fees?\n10:00:09 - Noa Berg: None.\"\n"},
		{"questions import", "Date,Method,Question type,Standort\n2025-03-03,Virtual,Maps,\n" +
			"2025-03-03,Text chat,1 - Directional question,\n2025-03-04 10:00,Virtual - email,Fees,Annex\n"},
	}
	addsNothing := regexp.MustCompile(`\b0 (imported|(people )?new, (0|\d+ (existing|already|known)))`)

	r := startProgram(t, releaseBinary(t, release), 1)
	importAll := func(wantNothing bool) {
		for _, i := range imports {
			args := append(strings.Fields(i.command), writePlainFile(t, i.file), "--dir", r.DataDir(0))
			out, err := testenv.Command(r.Program, args...).CombinedOutput()
			if err != nil || addsNothing.Match(out) != wantNothing {
				t.Fatalf("%s with %s: got %v and %q, want nothing added: %t", i.command, r.Program, err, out, wantNothing)
			}
		}
	}
	importAll(false)

	r.Stop()
	r.Program = demotest.Binary(t)
	r.Restart(0)
	importAll(true)
}
