// SPDX-License-Identifier: Apache-2.0

package e2e

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"syscall"
	"testing"

	domain "refdesk/cluster/desk"
	"refdesk/cluster/lib/testenv"
	"refdesk/cmd/internal/test/compat"
)

// A package upgrade of three nodes loses no messages, and an earlier backup stays readable. From the
// last release it is a rolling upgrade. An older desk is converted once all nodes have restarted.
func TestPackageUpgrades(t *testing.T) {
	file := os.Getenv("REFDESK_PACKAGE")
	if file == "" {
		t.Skip("make package-test names the package")
	}

	for _, release := range []compat.Release{compat.FirstRelease(), compat.LastRelease()} {
		t.Run(release.Version, func(t *testing.T) { upgradeNodesWithPackage(t, release, file) })
	}
}

func upgradeNodesWithPackage(t *testing.T, release compat.Release, file string) {
	root := t.TempDir()
	program := filepath.Join(root, "usr/bin/refdesk")
	before, err := os.ReadFile(releaseBinary(t, release))
	if err == nil {
		err = errors.Join(os.MkdirAll(filepath.Dir(program), 0o700), os.WriteFile(program, before, 0o700))
	}
	if err != nil {
		t.Fatal(err)
	}
	r := startProgram(t, program, 3)
	l := startLoad(t, r)
	l.waitForAcks(r, chats)
	saved := filepath.Join(t.TempDir(), "saved")
	if out, err := testenv.Command(program, "backup", saved, "--dir", r.DataDir(0)).CombinedOutput(); err != nil {
		t.Fatalf("backup: %v, %s", err, out)
	}
	if out, err := testenv.Command("dpkg-deb", "--extract", file, root).CombinedOutput(); err != nil {
		t.Fatalf("unpack the package: %v, %s", err, out)
	}
	l.waitForAcks(r, chats)
	rolling := release == compat.LastRelease()
	for i, n := range r.Nodes {
		if err := syscall.Kill(n.PID, syscall.SIGTERM); err != nil {
			t.Fatal(err)
		}
		r.Until(n.ID+" has ended", func() error {
			if now, err := os.Readlink(fmt.Sprintf("/proc/%d/exe", n.PID)); err == nil {
				return fmt.Errorf("it still runs %s", now)
			}
			return nil
		})

		r.StartNode(i)
		if rolling {
			r.WaitReady(i)
			l.waitForAcks(r, chats)
		}
	}
	for i := range r.Nodes {
		r.WaitReady(i)
	}
	l.waitForAcks(r, chats)
	r.Until("all nodes have the new program's level", func() error {
		for _, n := range r.Status(0).Nodes {
			if n.Level != domain.Level {
				return fmt.Errorf("%s has level %d", n.ID, n.Level)
			}
		}
		return nil
	})
	l.verify(r)
	if out, err := testenv.Command(program, "verify", saved, "--key", filepath.Join(r.DataDir(0), "desk.key")).CombinedOutput(); err != nil || !strings.Contains(string(out), "no objections") {
		t.Errorf("the backup from before: %v, %s", err, out)
	}
}
