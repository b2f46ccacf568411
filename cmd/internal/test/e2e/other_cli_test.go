// SPDX-License-Identifier: Apache-2.0

package e2e

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"refdesk/cluster/lib/testenv"
	"refdesk/cmd/internal/test/compat"
	"refdesk/cmd/internal/test/demotest"
)

// socketCLI runs a refdesk binary against the first node of a demo, which may be of another release.
type socketCLI struct {
	t       *testing.T
	program string
	dir     string
}

func (c socketCLI) run(args ...string) (string, error) {
	out, err := testenv.Command(c.program, append(args, "--dir", c.dir)...).CombinedOutput()
	return string(out), err
}

func (c socketCLI) assertSucceeds(want string, args ...string) {
	c.t.Helper()
	if out, err := c.run(args...); err != nil || !strings.Contains(out, want) {
		c.t.Errorf("refdesk %q: got %q, %v; want success with %q", args, out, err, want)
	}
}

func (c socketCLI) assertRefused(want string, args ...string) {
	c.t.Helper()
	if out, err := c.run(args...); err == nil || !strings.Contains(out, want) {
		c.t.Errorf("refdesk %q: got %q, %v; want a failure with %q", args, out, err, want)
	}
}

// assertStatusAndBackup checks what monitoring and the nightly timer run. The node's own program must
// accept the backup, and so must this build.
func (c socketCLI) assertStatusAndBackup(r *runningDemo) {
	c.t.Helper()
	c.assertSucceeds(r.Nodes[0].ID, "status")
	c.assertSucceeds(`"quorum":true`, "status", "--json")

	saved := filepath.Join(c.t.TempDir(), "saved")
	c.assertSucceeds("", "backup", saved)
	for _, program := range []string{r.Program, demotest.Binary(c.t)} {
		verify := testenv.Command(program, "verify", saved, "--key", filepath.Join(c.dir, "desk.key"))
		if out, err := verify.CombinedOutput(); err != nil {
			c.t.Errorf("%s verify: %v, %s", program, err, out)
		}
	}
}

func TestOlderCLI(t *testing.T) {
	t.Parallel()
	forReleases(t, runOlderCLI, compat.FirstRelease(), compat.LastConverted(), compat.LastRelease())
}

func runOlderCLI(t *testing.T, release compat.Release) {
	program := releaseBinary(t, release)
	r := start(t, 1)
	older := socketCLI{t, program, r.DataDir(0)}
	current := socketCLI{t, r.Program, r.DataDir(0)}
	older.assertStatusAndBackup(r)

	const refusal = "this refdesk program is older than the node"
	current.assertSucceeds("", "dept", "add", "maps", "--name", "Map Room")
	older.assertRefused(refusal, "dept", "set", "maps", "--name", "Atlases")
	older.assertRefused(refusal, "rota", "clear", "--department", "maps")
	if release != compat.FirstRelease() { // which had no libraries
		older.assertRefused(refusal, "library", "set", "north", "--departments", "maps")
		older.assertRefused("restart the node", "rota", "import", writePlainFile(t, "who,days,from,to\nana,mon,9,13\n"), "--dry-run")
		older.assertRefused("restart the node", "replies", "import", writePlainFile(t, "name,text\ncoffee,Open.\n"))
	}
	older.assertSucceeds("Map Room", "dept", "list")
}

// Installing a package replaces the CLI, but does not restart the node.
func TestOlderNode(t *testing.T) {
	t.Parallel()
	forReleases(t, callOlderNode, compat.FirstRelease(), compat.Version("0.15.0"), compat.Version("0.16.0"), compat.LastRelease())
}

// callOlderNode expects a refusal of each command that has gained an argument since the release.
func callOlderNode(t *testing.T, release compat.Release) {
	r := startProgram(t, releaseBinary(t, release), 1)
	current := socketCLI{t, demotest.Binary(t), r.DataDir(0)}
	current.assertStatusAndBackup(r)

	table := filepath.Join(t.TempDir(), "replies.csv")
	if err := os.WriteFile(table, []byte("name,text\ncoffee,The cafe is open.\n"), 0o600); err != nil {
		t.Fatal(err)
	}

	const refusal = "runs an older release"
	if release.Level < 17 {
		current.assertRefused(refusal, "replies", "import", table, "--encoding", "macintosh")
		current.assertRefused(refusal, "dept", "add", "enquiries", "--name", "Enquiries")
		current.assertRefused(refusal, "dept", "set", "reference", "--name", "Enquiries")
		if out, err := current.run("dept", "list"); err != nil || strings.Contains(out, "Enquiries") {
			t.Errorf("dept list: got %q, %v; want the old name", out, err)
		}
		return
	}

	current.assertSucceeds("Enquiries", "dept", "set", "reference", "--name", "Enquiries")
	rota := writePlainFile(t, "who,days,from,to\nana,mon,9,13\n")
	if release.Level < 18 {
		current.assertRefused("restart the node", "replies", "import", table, "--encoding", "macintosh", "--answer", "hidden=skip")
		current.assertRefused("restart the node", "rota", "import", rota)
		current.assertSucceeds("has no rota", "rota", "list")
		return
	}

	current.assertSucceeds("1 new", "replies", "import", table, "--encoding", "macintosh")
	current.assertSucceeds("", "rota", "import", rota)
	current.assertSucceeds("ana", "rota", "list")
}
