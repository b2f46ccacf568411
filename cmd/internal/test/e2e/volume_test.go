// SPDX-License-Identifier: Apache-2.0

package e2e

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"refdesk/cluster/lib/testenv"
	"refdesk/cmd/internal/test/demotest"
)

// newMountPoint returns a directory that looks like the root of an ext4 file system.
func newMountPoint(t *testing.T, others ...string) string {
	t.Helper()
	dir := t.TempDir()
	for _, name := range append(others, "lost+found") {
		if err := os.Mkdir(filepath.Join(dir, name), 0o700); err != nil {
			t.Fatal(err)
		}
	}
	return dir
}

// assertExit runs refdesk, and checks its exit code and a part of its output.
func assertExit(t *testing.T, wantCode int, want string, args ...string) {
	t.Helper()
	if code, out, errs := demotest.Run(t, args...); code != wantCode || !strings.Contains(out+errs, want) {
		t.Errorf("%s: got exit %d and %q, want %d and %q", args[0], code, out+errs, wantCode, want)
	}
}

func TestDeskOnDedicatedVolume(t *testing.T) {
	testenv.SkipIfShort(t)
	t.Parallel()
	assertExit(t, 0, "Desk created", "init", newMountPoint(t))
	assertExit(t, 0, "Desk created", "init", newMountPoint(t, ".refdesk-old-Ab12"))
	assertExit(t, 1, "it contains photos", "init", newMountPoint(t, "photos"))

	r := start(t, 1)
	backup := filepath.Join(t.TempDir(), "backup")
	key := filepath.Join(r.Dir, "n0/data/desk.key")
	assertExit(t, 0, backup, "backup", backup, "--dir", r.Dir)
	assertExit(t, 0, "Restored the desk", "restore", backup, newMountPoint(t), "--key", key)
	assertExit(t, 0, "Restored the desk", "restore", backup, filepath.Join(newMountPoint(t, ".refdesk-old-Ab12"), "data"), "--key", key)
	assertExit(t, 1, "it contains photos", "restore", backup, newMountPoint(t, "photos"), "--key", key)
}
