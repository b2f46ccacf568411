// SPDX-License-Identifier: Apache-2.0

package e2e

import (
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"syscall"
	"testing"

	"refdesk/cluster/lib/testenv"
	"refdesk/cmd/internal/test/demotest"
)

// newDebian creates a minimal Debian root file system with extra packages.
func newDebian(t *testing.T, packages ...string) (root string) {
	t.Helper()
	if _, err := exec.LookPath("mmdebstrap"); err != nil || os.Getuid() != 0 {
		t.Fatal("it takes root and mmdebstrap to make a new Debian")
	}
	root = filepath.Join(t.TempDir(), "debian")
	words := []string{"--quiet", "--variant=minbase", "--mode=root", "--include=tzdata"} // the tests install offline
	for _, p := range packages {
		words = append(words, "--include="+p)
	}
	if out, err := testenv.Command("mmdebstrap", append(words, "stable", root)...).CombinedOutput(); err != nil {
		t.Fatalf("make a new Debian: %v, %s", err, out)
	}
	return root
}

// boot starts a copy of a Debian with its own systemd, in a container without a network. It is shut down when the test ends.
func boot(t *testing.T, debian string) system {
	t.Helper()
	if _, err := exec.LookPath("systemd-nspawn"); err != nil {
		t.Fatal("it takes systemd-nspawn to boot a Debian")
	}
	s := system{t: t, root: filepath.Join(t.TempDir(), "machine")}
	if out, err := testenv.Command("cp", "--archive", debian, s.root).CombinedOutput(); err != nil {
		t.Fatalf("copy the Debian: %v, %s", err, out)
	}
	container := testenv.Command("systemd-nspawn", "--quiet", "--register=no", "--keep-unit", "--private-network", "--boot", "--directory", s.root)
	container.Env = append(os.Environ(), "SYSTEMD_NSPAWN_UNIFIED_HIERARCHY=1") // the machine around it may still have the older kind of groups
	var console demotest.Log
	container.Stdout, container.Stderr = &console, &console
	if err := container.Start(); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		_ = container.Process.Signal(syscall.SIGTERM) // it shuts the machine down
		_ = container.Wait()
	})
	if err := poll(func() error {
		children, err := os.ReadFile(fmt.Sprintf("/proc/%d/task/%[1]d/children", container.Process.Pid))
		pids := strings.Fields(string(children))
		if len(pids) == 0 {
			return errors.Join(err, errors.New("it has no init"))
		}
		s.enter = []string{"nsenter", "--all", "--target", pids[len(pids)-1]}
		out, err := s.command("systemctl", "is-system-running").CombinedOutput()
		if state := strings.TrimSpace(string(out)); state != "running" && state != "degraded" {
			return fmt.Errorf("it is %s, %w", state, err)
		}
		return nil
	}); err != nil {
		t.Fatalf("boot a Debian: %v; it says\n%s", err, console.Tail())
	}
	return s
}

// runLine runs a shell command as root, and requires success and output containing want.
func (s system) runLine(want, line string) string {
	s.t.Helper()
	return s.assertOutput(want, "sh", "-c", line)
}

// assertFails runs a shell command, and requires failure and output containing want.
func (s system) assertFails(want, line string) {
	s.t.Helper()
	if out, err := s.command("sh", "-c", line).CombinedOutput(); err == nil || !strings.Contains(string(out), want) {
		s.t.Fatalf("%s: %v, %s; want a failure and %q", line, err, out, want)
	}
}

// until runs a line until it prints something.
func (s system) until(want, line string) {
	s.t.Helper()
	if err := poll(func() error {
		if out, err := s.command("sh", "-c", line).CombinedOutput(); !strings.Contains(string(out), want) {
			return fmt.Errorf("%s (%w)", out, err)
		}
		return nil
	}); err != nil {
		s.t.Fatalf("%s: %v; want %q", line, err, want)
	}
}

// install has apt install a package from this machine, and returns what it prints.
func (s system) install(file string, flags ...string) string {
	s.t.Helper()
	if out, err := testenv.Command("cp", file, filepath.Join(s.root, "refdesk.deb")).CombinedOutput(); err != nil {
		s.t.Fatalf("copying the package: %v\n%s", err, out)
	}
	return s.assertOutput("Setting up refdesk", append([]string{"apt-get", "install", "--yes", "--no-install-recommends", "/refdesk.deb"}, flags...)...)
}
