// SPDX-License-Identifier: Apache-2.0

package e2e

import (
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"refdesk/cluster/lib/testenv"
)

// moduleRoot is the path from this package to go.mod.
const moduleRoot = "../../../.."

// requireCapabilities skips the test if the machine lacks a capability. With CI=true, those listed
// in .ci/capabilities must be present.
func requireCapabilities(t testing.TB, names ...string) {
	t.Helper()
	for _, name := range names {
		testenv.Integration(t)

		why := lacks(name)
		if why == "" {
			continue
		}
		listed, err := os.ReadFile(filepath.Join(moduleRoot, ".ci", "capabilities"))
		if err != nil {
			t.Fatal(err)
		}
		if os.Getenv("CI") == "true" && slices.Contains(strings.Fields(string(listed)), name) {
			t.Fatalf(".ci/capabilities lists %s: %s", name, why)
		}
		t.Skipf("this machine lacks %s: %s", name, why)
	}
}

// lacks returns what a capability needs and the machine lacks, or "".
func lacks(name string) string {
	program := func(names ...string) string {
		for _, n := range names {
			if _, err := exec.LookPath(n); err != nil {
				return n + " is not installed"
			}
		}
		return ""
	}
	device := func(path string) string {
		f, err := os.OpenFile(path, os.O_RDWR, 0)
		if err != nil {
			return err.Error()
		}
		f.Close()
		return ""
	}
	if os.Geteuid() != 0 {
		return "it needs root"
	}
	switch name {
	case "netns": // network namespaces and TUN devices
		return first(program("ip"), device("/dev/net/tun"))
	case "loop": // file systems in files; ext4 can be frozen and shut down
		return first(program("mkfs.ext4", "mount", "umount", "losetup"), device("/dev/loop-control"))
	case "strace": // a process killed at a chosen system call
		return program("strace")
	}
	return "nobody knows what that is"
}

func first(why ...string) string {
	for _, w := range why {
		if w != "" {
			return w
		}
	}
	return ""
}
