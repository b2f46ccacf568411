// SPDX-License-Identifier: Apache-2.0

package e2e

import (
	"os"
	"path/filepath"
	"testing"

	"refdesk/cluster/lib/testenv"
)

func TestAnnualSummaryAfterMigration(t *testing.T) {
	testenv.SkipIfShort(t)
	t.Parallel()
	r := start(t, 1)
	lena := newWebClient(t)
	lena.signIn(r.Nodes[0], r.Operator(t, "lena"))
	runOnFirstNode(t, r, "dept", "field", "reference", "--read-scale")

	for _, export := range [][2]string{
		{"questions", "Id,Date,Chat #,Method,Topic,READ\n91,2017-03-14 10:03,41,Chat,Wayfinding,1\n92,2017-03-16 12:00,0,Phone,\"Print, scan\",\n"},
		{"chats", "Chat ID,Name,Answerer,Timestamp,Initial Question,Transcript,Ticket ID\n" +
			"41,Mia,Pat Reed,2017-03-14 10:00:00,Lift?,10:00:20 - Pat Reed : Left.,0\n42,Tom,,2017-03-15 10:00:00,Maps?,,81\n"},
		{"chats", "Ticket ID,Created,Question,Answer,Owner,Status\n81,2017-03-15 10:05:00,Maps?,Nine.,Pat Reed,Closed\n"},
	} {
		file := filepath.Join(t.TempDir(), "export.csv")
		if err := os.WriteFile(file, []byte(export[1]), 0o600); err != nil {
			t.Fatal(err)
		}
		runOnFirstNode(t, r, export[0], "import", file)
	}

	const summary = "/figures/annual.csv?month=1&year=2017"
	waitForStaffPage(r, lena, summary, "Total,2,0,1,1,0,3")
	waitForStaffPage(r, lena, "/chats/1", "Wayfinding")

	runOnFirstNode(t, r, "dept", "field", "reference", "read", "--rename", "1=Quick")
	runOnFirstNode(t, r, "dept", "set", "reference", "--directional-topics", `"print, scan"`)
	waitForStaffPage(r, lena, summary, "Total,1,0,1,2,0,3")
	runOnFirstNode(t, r, "verify")
}
