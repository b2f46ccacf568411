// SPDX-License-Identifier: Apache-2.0

// Package mailtest holds what the tests of bridge and its packages share: a desk in memory with terms and a clock, starters for Postfix
// and Dovecot as Debian packages them, and stand-ins for mail providers: Exchange, as in Microsoft 365, Gmail, and one for OAuth.
//
// The starters need neither systemd nor any of the machine's own configuration; they listen on loopback, on ports picked free, and are gone
// at the end of the test. A program that isn't there skips the test by name, or fails it where CI=true. The stand-ins need nothing.
package mailtest

import (
	"errors"
	"fmt"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"testing"
	"time"

	"refdesk/cluster/testenv"
)

// Need skips the test unless all programs are there; with CI=true it fails.
func Need(t testing.TB, programs ...string) {
	t.Helper()
	testenv.Integration(t)
	testenv.NeedRealClock(t)
	for _, p := range programs {
		if find(p) == "" {
			testenv.Missing(t, p+" is not installed")
		}
	}
}

// needServer is Need for Postfix and Dovecot, which drop to other users.
func needServer(t testing.TB, programs ...string) {
	t.Helper()
	Need(t, programs...)
	if os.Getuid() != 0 {
		testenv.Missing(t, "the mail servers can be started by root only")
	}
}

// find looks for a program, also where only root's path leads.
func find(name string) string {
	for _, at := range []string{name, "/usr/sbin/" + name, "/sbin/" + name} {
		if p, err := exec.LookPath(at); err == nil {
			return p
		}
	}
	return ""
}

// check ends the test after an error.
func check(t testing.TB, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// folder makes a folder that other users may pass through, with a path short enough for sockets.
func folder(t testing.TB) string {
	t.Helper()
	dir, err := os.MkdirTemp("", "rdm")
	check(t, err)
	check(t, os.Chmod(dir, 0o755))
	t.Cleanup(func() {
		if t.Failed() {
			logs(t, dir)
		}
		_ = os.RemoveAll(dir)
	})
	return dir
}

// logs shows what the servers wrote, when a test has failed.
func logs(t testing.TB, dir string) {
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

// run runs a program to its end. What it says goes to a file: a server that it leaves behind would keep a pipe open.
func run(t testing.TB, name string, args ...string) {
	t.Helper()
	out, err := os.CreateTemp("", "rdm-out")
	check(t, err)
	defer func() { _ = errors.Join(out.Close(), os.Remove(out.Name())) }()
	cmd := testenv.Command(find(name), args...)
	cmd.Stdout, cmd.Stderr = out, out
	if err := cmd.Run(); err != nil {
		said, _ := os.ReadFile(out.Name())
		t.Fatalf("%s %v: %v\n%s", name, args, err, said)
	}
}

// greets waits until a server on a port says its first word.
func greets(t testing.TB, port int) {
	t.Helper()
	testenv.Eventually(t, fmt.Sprintf("port %d greets", port), func() bool {
		c, err := net.DialTimeout("tcp", Loopback(port), testenv.Patience)
		if err != nil {
			return false
		}
		defer func() { _ = c.Close() }()
		_ = c.SetReadDeadline(time.Now().Add(testenv.Patience))
		n, _ := c.Read(make([]byte, 3))
		return n > 0
	})
}

// Loopback is the address of a port on this machine.
func Loopback(port int) string { return fmt.Sprintf("127.0.0.1:%d", port) }
