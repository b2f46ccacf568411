// SPDX-License-Identifier: Apache-2.0

package e2e

import (
	"os"
	"path/filepath"
	"testing"

	"refdesk/cluster/lib/testenv"
)

func TestRenameTagOnCommandLine(t *testing.T) {
	testenv.SkipIfShort(t)
	t.Parallel()
	r := start(t, 1)
	lena := newWebClient(t)
	lena.signIn(r.Nodes[0], r.Operator(t, "lena"))

	file := filepath.Join(t.TempDir(), "export.csv")
	questions := "Id,Date,Method,Topic\n1,2017-03-14 10:03,Phone,Overdue\n2,2017-03-16 12:00,Phone,fines\n"
	if err := os.WriteFile(file, []byte(questions), 0o600); err != nil {
		t.Fatal(err)
	}
	runOnFirstNode(t, r, "questions", "import", file)

	const byTag = "/figures.csv?table=tags&from=2017-01-01&to=2017-12-31"
	runOnFirstNode(t, r, "dept", "set", "reference", "--rename-tag", "overdue=fines", "--rename-tag", "fines=charges")
	waitForStaffPage(r, lena, byTag, "charges,2,")

	runOnFirstNode(t, r, "dept", "set", "reference", "--tags", "charges, fines")
	waitForStaffPage(r, lena, byTag, "fines,2,")

	runOnFirstNode(t, r, "dept", "field", "reference", "Problem", "--pre-chat", "--ask", "form")
	waitForStaffPage(r, lena, "/departments/reference/fields", `<span class="badge">Form only</span>`)
	runOnFirstNode(t, r, "verify")
}
