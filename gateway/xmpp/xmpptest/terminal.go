// SPDX-License-Identifier: Apache-2.0

package xmpptest

import (
	"fmt"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"syscall"
	"testing"
	"time"

	"refdesk/cluster/testenv"
)

// FindTmux returns the path of tmux.
func FindTmux() (path string, ok bool) { return program("tmux") }

// Terminal is a program with a text screen, running in its own tmux.
type Terminal struct {
	tb   testing.TB
	tmux string
	name string
}

const screenLines = 50

// openTerminal runs argv with the environment env (nothing else but PATH) on a screen of 200 × 50 characters. It ends with the test.
func openTerminal(tb testing.TB, env, argv []string) *Terminal {
	tb.Helper()
	dir := tb.TempDir()
	t := &Terminal{tb, need(tb, "tmux", FindTmux), "refdesk-" + strings.Trim(strings.ReplaceAll(filepath.ToSlash(dir), "/", "-"), "-")}
	if len(t.name) > 80 { // the name is part of a socket's address
		t.name = "refdesk-" + fmt.Sprintf("%x", hash(t.name))
	}
	args := []string{"-f", "/dev/null", "-u", "new-session", "-d", "-x", "200", "-y", strconv.Itoa(screenLines), "env", "-i", "PATH=/usr/bin:/bin", "TERM=screen", "LC_ALL=C.UTF-8"}
	testenv.Finally(tb, t.tmux, "-L", t.name, "kill-server")
	t.run("", append(append(args, env...), argv...)...)
	pid, err := strconv.Atoi(strings.TrimSpace(t.run("", "display-message", "-p", "#{pane_pid}")))
	if err != nil {
		tb.Fatalf("tmux: process id of %s: %v", argv[0], err)
	}
	process, err := os.FindProcess(pid)
	if err != nil {
		tb.Fatal(err)
	}
	tb.Cleanup(func() {
		if tb.Failed() {
			if screen, err := t.try("", "capture-pane", "-p"); err == nil {
				tb.Logf("screen of %s:\n%s", filepath.Base(argv[0]), strings.TrimSpace(screen))
			}
		}
		_, _ = t.try("", "kill-server") // hangs up on the program; it may have ended, and tmux with it
		if !endProcess(process, endGrace) {
			tb.Logf("%s doesn't end", filepath.Base(argv[0]))
		}
	})
	return t
}

// endGrace is how long a program that was told to exit may take before it gets a signal.
const endGrace = 5 * time.Second

// endProcess waits until a program that was told to exit has exited. Until then it may still write to the test's folders. One
// that doesn't end within the grace gets SIGTERM, and after another grace SIGKILL. It reports whether the program is gone.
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

// Type types one line of text and then Enter.
func (t *Terminal) Type(line string) {
	t.tb.Helper()
	t.Paste(line)
	t.Press("Enter")
}

// Paste types text without Enter.
func (t *Terminal) Paste(text string) {
	t.tb.Helper()
	t.run(text, "load-buffer", "-")
	t.run("", "paste-buffer", "-d", "-r")
}

// Press presses one key, by tmux's name for it.
func (t *Terminal) Press(key string) {
	t.tb.Helper()
	t.run("", "send-keys", key)
}

// Screen returns the visible text, without the spaces at the ends of lines.
func (t *Terminal) Screen() string {
	t.tb.Helper()
	return t.run("", "capture-pane", "-p")
}

// WaitScreen waits until the text is visible.
func (t *Terminal) WaitScreen(text string) {
	t.tb.Helper()
	until(t.tb, func() bool { return strings.Contains(t.Screen(), text) }, func() string {
		return fmt.Sprintf("%q is not on the screen:\n%s", text, t.Screen())
	})
}

func (t *Terminal) run(input string, args ...string) string {
	t.tb.Helper()
	out, err := t.try(input, args...)
	if err != nil {
		t.tb.Fatalf("tmux %s: %v: %s", strings.Join(args, " "), err, out)
	}
	return out
}

func (t *Terminal) try(input string, args ...string) (string, error) {
	cmd := testenv.Command(t.tmux, append([]string{"-L", t.name}, args...)...)
	cmd.Stdin = strings.NewReader(input)
	out, err := cmd.CombinedOutput()
	return string(out), err
}

// hash is FNV-1a.
func hash(s string) uint64 {
	h := uint64(14695981039346656037)
	for i := range len(s) {
		h = (h ^ uint64(s[i])) * 1099511628211
	}
	return h
}
