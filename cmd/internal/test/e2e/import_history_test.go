// SPDX-License-Identifier: Apache-2.0

package e2e

import (
	"strings"
	"testing"
	"time"

	"refdesk/cluster/lib/testenv"
	"refdesk/cmd/internal/test/demotest"
)

func TestDoubtfulHistoryNeedsAnAnswer(t *testing.T) {
	testenv.SkipIfShort(t)
	t.Parallel()
	r := start(t, 1)
	lena := newWebClient(t)
	lena.signIn(r.Nodes[0], r.Operator(t, "lena"))

	day := time.Now().AddDate(0, 0, -3).Format(time.DateOnly)
	const question = "Is MMS ID 2223003122003222 an astrolabe? Charge 4111111111111111"
	ticket := "ID,Date,Question,Answer\n7," + day + " 10:00," + question + ","

	for _, step := range []struct{ command, file, answer, want string }{
		{"chats", ticket, "unanswered=open", "waiting for staff after the import: 1. 1 imported."},
		{"chats", ticket + "Yes", "changed=skip", " 0 imported."},
		{"chats", strings.Replace(ticket, "\n7,", "\n,", 1) + "Yes", "changed=skip", " 0 imported."},
		{"questions", "Date,Topic,Count\n" + day + ",Maps,2\n" + day + ",Fees,1\n" + day + ",All,3\n", "sum-rows=skip", ": 3 new"},
		{"questions", "Date,Topic,Count\n" + day + ",Maps,4\n" + day + ",Fees,1\n", "counted-days=newer", ": 2 new"},
	} {
		file := writePlainFile(t, step.file)
		code, _, errs := demotest.Run(t, step.command, "import", file, "--dir", r.DataDir(0))
		if code == 0 || !strings.Contains(errs, "--answer "+step.answer) {
			t.Fatalf("got exit %d and %q, want a refusal with --answer %s", code, errs, step.answer)
		}
		if got := runOnFirstNode(t, r, step.command, "import", file, "--answer", step.answer); !strings.Contains(got, step.want) {
			t.Errorf("%s: got %q, want %q", step.answer, got, step.want)
		}
	}

	exported := string(lena.get(nodeURL(r.Nodes[0], "staff.localhost", "/tickets.csv")))
	if want := "MMS ID 2223003122003222 an astrolabe? Charge [card number]"; !strings.Contains(exported, want) {
		t.Errorf("got %q, want %q", exported, want)
	}
	if got := runOnFirstNode(t, r, "chats", "import", writePlainFile(t, exported)); !strings.Contains(got, " 0 imported.") {
		t.Errorf("got %q, want nothing imported from the desk's own export", got)
	}
}
