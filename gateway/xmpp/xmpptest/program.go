// SPDX-License-Identifier: Apache-2.0

package xmpptest

import (
	"bytes"
	"encoding/json"
	"fmt"
	"os"
	"os/exec"
	"strconv"
	"strings"
	"sync"
	"syscall"
	"testing"
	"time"

	"refdesk/cluster/lib/testenv"
)

// requireInstalled skips the test if installed is false, or fails it if CI=true.
func requireInstalled(tb testing.TB, name string, installed bool) {
	tb.Helper()
	testenv.Integration(tb)
	testenv.NeedRealClock(tb)
	if !installed {
		testenv.SkipMissing(tb, name+" is not installed")
	}
}

// requireProgram requires name and its helper programs in PATH, and returns the path of name.
func requireProgram(tb testing.TB, name string, drivers ...string) string {
	tb.Helper()
	for _, d := range drivers {
		requireProgram(tb, d)
	}
	path, err := exec.LookPath(name)
	requireInstalled(tb, name, err == nil)
	return path
}

// check fails the test if err is not nil.
func check(tb testing.TB, err error) {
	tb.Helper()
	if err != nil {
		tb.Fatal(err)
	}
}

// ToJSON encodes a value for a script.
func ToJSON(tb testing.TB, value any) string {
	tb.Helper()
	text, err := json.Marshal(value)
	check(tb, err)
	return string(text)
}

// output runs cmd and returns its combined output, which it also includes in any error.
func output(cmd *exec.Cmd) (string, error) {
	out, err := cmd.CombinedOutput()
	if err != nil {
		err = fmt.Errorf("%q: %w: %s", cmd.Args, err, out)
	}
	return string(out), err
}

// mustRun is like output, but fails the test on error.
func mustRun(tb testing.TB, cmd *exec.Cmd) string {
	tb.Helper()
	out, err := output(cmd)
	check(tb, err)
	return out
}

// waitUntil polls cond. After Timeout it fails the test with the message from describe.
func waitUntil(tb testing.TB, cond func() bool, describe func() string) {
	tb.Helper()
	if !poll(Timeout, cond) {
		tb.Fatalf("after %s: %s", Timeout, describe())
	}
}

// waitText waits until a program's output contains part, and returns the output.
func waitText(tb testing.TB, part string, written func() string) string {
	tb.Helper()
	waitUntil(tb, func() bool { return strings.Contains(written(), part) }, func() string {
		return fmt.Sprintf("no %q in:\n%s", part, written())
	})
	return written()
}

// poll calls cond about ten times a second until it returns true or the time is over. Real programs
// don't signal their progress in any other way.
func poll(limit time.Duration, cond func() bool) bool {
	tick := time.NewTicker(100 * time.Millisecond)
	defer tick.Stop()
	for end := time.Now().Add(limit); !cond(); <-tick.C {
		if time.Now().After(end) {
			return false
		}
	}
	return true
}

// startBackground runs cmd until the test ends, then sends SIGTERM and allows it grace to exit.
func startBackground(tb testing.TB, cmd *exec.Cmd, grace time.Duration) {
	tb.Helper()
	check(tb, cmd.Start())
	tb.Cleanup(func() {
		_ = cmd.Process.Signal(syscall.SIGTERM)
		endProcess(cmd.Process, grace)
		_ = cmd.Wait()
	})
}

// endGrace is how long a program that was told to exit may take before it gets a signal.
const endGrace = 5 * time.Second

// endProcess waits for a process that was asked to exit, since it may still write to the test's
// directories. It sends SIGTERM after one grace period and SIGKILL after another, and reports
// whether the process is gone.
func endProcess(p *os.Process, grace time.Duration) bool {
	gone := func() bool {
		_, err := os.Readlink("/proc/" + strconv.Itoa(p.Pid) + "/exe")
		return err != nil
	}

	for _, signal := range []os.Signal{syscall.SIGTERM, syscall.SIGKILL} {
		if poll(grace, gone) {
			return true
		}
		_ = p.Signal(signal) // an error means that it has just ended
	}
	return poll(Timeout, gone)
}

// asNobody returns a command prefix that drops root privileges. Some clients refuse to run as root.
func asNobody() []string {
	if os.Geteuid() != 0 {
		return nil
	}
	id := strconv.Itoa(nobody)
	return []string{"setpriv", "--reuid=" + id, "--regid=" + id, "--clear-groups", "--"}
}

// lockedBuffer is a bytes.Buffer that a process writes while a test reads.
type lockedBuffer struct {
	mu sync.Mutex
	b  bytes.Buffer
}

// Write appends p.
func (l *lockedBuffer) Write(p []byte) (int, error) {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.b.Write(p)
}

// String returns all that was written.
func (l *lockedBuffer) String() string {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.b.String()
}
