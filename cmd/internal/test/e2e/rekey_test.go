// SPDX-License-Identifier: Apache-2.0

package e2e

import (
	"bytes"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"refdesk/cluster/lib/testenv"
	"refdesk/cmd/internal/test/demotest"
)

// Rotating the key of three nodes under load loses no acknowledged message. Earlier backups need the
// old key, later ones use the new key, and a new node can still join.
func TestKeyRotation(t *testing.T) {
	testenv.SkipIfShort(t)
	t.Parallel()
	r := start(t, 3, highLimitFlags()...)
	l := startLoad(t, r)
	l.waitForAcks(r, chats)
	keyOf := func(i int) []byte {
		t.Helper()
		key, err := os.ReadFile(filepath.Join(r.DataDir(i), "desk.key"))
		if err != nil {
			t.Fatal(err)
		}
		return key
	}
	before, saved := keyOf(0), filepath.Join(t.TempDir(), "before")
	r.mustRun("backup", saved, "--dir", r.DataDir(1))

	said := r.mustRun("rekey", "--dir", r.DataDir(1))
	old := regexp.MustCompile(`It is in (\S+)\.\n`).FindStringSubmatch(said)
	if old == nil || !strings.Contains(said, "now encrypted with the new key") {
		t.Fatalf("refdesk rekey says %q", said)
	}
	for i := range r.Nodes {
		r.WaitReady(i)
		if key := keyOf(i); bytes.Equal(key, before) || !bytes.Equal(key, keyOf(0)) {
			t.Errorf("%s has another key than the others, or the old one", r.Nodes[i].ID)
		}
	}
	if words := r.Status(0).Words; strings.Contains(words, "new key") {
		t.Errorf("refdesk status says %q", words)
	}
	l.waitForAcks(r, chats)
	l.verify(r)
	demotest.AssertVerifies(t, "--dir", r.DataDir(0))

	demotest.AssertVerifies(t, saved, "--key", old[1])
	if code, out, _ := demotest.Run(t, "verify", saved, "--key", filepath.Join(r.DataDir(0), "desk.key")); code != 1 || !strings.Contains(out, "key") {
		t.Errorf("a backup from before with the new key: exit %d, %s", code, out)
	}
	saved = filepath.Join(t.TempDir(), "after")
	r.mustRun("backup", saved, "--dir", r.DataDir(2))
	demotest.AssertVerifies(t, saved, "--key", filepath.Join(r.DataDir(0), "desk.key"))
	r.join("n3")
}
