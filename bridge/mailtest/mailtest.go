// SPDX-License-Identifier: Apache-2.0

// Package mailtest provides test support for bridge and its subpackages: an in-memory desk,
// launchers for Debian's Postfix and Dovecot, and fakes of Microsoft 365, Gmail and OAuth
// providers.
//
// The real servers need neither systemd nor the host's configuration. They listen on free loopback
// ports and stop with the test. A missing program skips the test, or fails it if CI=true. The fakes
// have no dependencies.
package mailtest

import (
	"context"
	"errors"
	"fmt"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"testing"
	"time"

	"refdesk/cluster/lib/testenv"
)

// Need skips the test unless all programs are there; with CI=true it fails.
func Need(t testing.TB, programs ...string) {
	t.Helper()
	testenv.Integration(t)
	testenv.NeedRealClock(t)
	for _, p := range programs {
		if lookPath(p) == "" {
			testenv.SkipMissing(t, p+" is not installed")
		}
	}
}

// needServer is Need for Postfix and Dovecot, which drop to other users.
func needServer(t testing.TB, programs ...string) {
	t.Helper()
	Need(t, programs...)
	if os.Getuid() != 0 {
		testenv.SkipMissing(t, "the mail servers can be started by root only")
	}
}

// lookPath finds a program in PATH or the sbin directories, or returns "".
func lookPath(name string) string {
	for _, at := range []string{name, "/usr/sbin/" + name, "/sbin/" + name} {
		if p, err := exec.LookPath(at); err == nil {
			return p
		}
	}
	return ""
}

// check fails the test if err is not nil.
func check(t testing.TB, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// tempDir creates a world-readable directory whose path is short enough for Unix sockets.
func tempDir(t testing.TB) string {
	t.Helper()
	dir, err := os.MkdirTemp("", "rdm")
	check(t, err)
	check(t, os.Chmod(dir, 0o755))

	t.Cleanup(func() {
		if t.Failed() {
			dumpLogs(t, dir)
		}
		_ = os.RemoveAll(dir)
	})
	return dir
}

// dumpLogs prints the end of each log file in dir.
func dumpLogs(t testing.TB, dir string) {
	names, _ := filepath.Glob(filepath.Join(dir, "*.log")) // it only fails for a bad pattern
	for _, n := range names {
		if data, err := os.ReadFile(n); err == nil {
			t.Logf("%s:\n%s", filepath.Base(n), data[max(0, len(data)-8000):])
		}
	}
}

// write writes a file of a server's configuration.
func write(t testing.TB, file, text string) {
	t.Helper()
	check(t, os.MkdirAll(filepath.Dir(file), 0o755))
	check(t, os.WriteFile(file, []byte(text), 0o644))
}

// run runs a command to completion. Output goes to a file, because a daemon would keep a pipe open.
func run(t testing.TB, name string, args ...string) {
	t.Helper()
	out, err := os.CreateTemp("", "rdm-out")
	check(t, err)
	defer func() { _ = errors.Join(out.Close(), os.Remove(out.Name())) }()

	// The test's own context has ended by the time cleanup stops a server.
	ctx, cancel := context.WithTimeout(context.Background(), testenv.Timeout)
	defer cancel()

	cmd := testenv.CommandContext(ctx, lookPath(name), args...)
	cmd.Stdout = out
	cmd.Stderr = out
	if err := cmd.Run(); err != nil {
		output, _ := os.ReadFile(out.Name())
		t.Fatalf("running %s %v: %v\n%s", name, args, err, output)
	}
}

// waitForGreeting waits until the server on a port sends its greeting.
func waitForGreeting(t testing.TB, port int) {
	t.Helper()
	testenv.Eventually(t, fmt.Sprintf("port %d greets", port), func() bool {
		c, err := net.DialTimeout("tcp", Loopback(port), testenv.Timeout)
		if err != nil {
			return false
		}
		defer func() { _ = c.Close() }()
		_ = c.SetReadDeadline(time.Now().Add(testenv.Timeout))
		n, _ := c.Read(make([]byte, 3))
		return n > 0
	})
}

// Loopback is the address of a port on this machine.
func Loopback(port int) string { return fmt.Sprintf("127.0.0.1:%d", port) }
