// SPDX-License-Identifier: Apache-2.0

package xmpptest

import (
	"crypto/rand"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"
	"testing"

	"refdesk/cluster/lib/testenv"
)

// Terminal is a terminal program running in its own tmux server.
type Terminal struct {
	tb   testing.TB
	tmux string
	name string
}

const screenLines = 50

// openTerminal runs argv with the environment env (nothing else but PATH) on a screen of 200 × 50
// characters. It stops when the test ends.
func openTerminal(tb testing.TB, env, argv []string) *Terminal {
	tb.Helper()
	t := &Terminal{tb, requireProgram(tb, "tmux"), "refdesk-" + rand.Text()}
	args := []string{
		"-f", "/dev/null", "-u", "new-session", "-d", "-x", "200", "-y", strconv.Itoa(screenLines),
		"env", "-i", "PATH=/usr/bin:/bin", "TERM=screen", "LC_ALL=C.UTF-8",
	}
	testenv.Finally(tb, t.tmux, "-L", t.name, "kill-server")
	t.run("", append(append(args, env...), argv...)...)

	pid, err := strconv.Atoi(strings.TrimSpace(t.run("", "display-message", "-p", "#{pane_pid}")))
	if err != nil {
		tb.Fatalf("tmux: process id of %s: %v", argv[0], err)
	}

	process, err := os.FindProcess(pid)
	check(tb, err)
	tb.Cleanup(func() {
		if tb.Failed() {
			if screen, err := output(t.tmuxCommand("", "capture-pane", "-p")); err == nil {
				tb.Logf("screen of %s:\n%s", filepath.Base(argv[0]), strings.TrimSpace(screen))
			}
		}

		_ = t.tmuxCommand("", "kill-server").Run() // sends SIGHUP; fails if the program has already exited
		if !endProcess(process, endGrace) {
			tb.Logf("%s doesn't end", filepath.Base(argv[0]))
		}
	})

	return t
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
	waitText(t.tb, text, t.Screen)
}

func (t *Terminal) run(input string, args ...string) string {
	t.tb.Helper()
	return mustRun(t.tb, t.tmuxCommand(input, args...))
}

func (t *Terminal) tmuxCommand(input string, args ...string) *exec.Cmd {
	cmd := testenv.Command(t.tmux, append([]string{"-L", t.name}, args...)...)
	cmd.Stdin = strings.NewReader(input)
	return cmd
}
