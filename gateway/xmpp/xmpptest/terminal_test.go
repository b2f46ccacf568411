// SPDX-License-Identifier: Apache-2.0

package xmpptest

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"refdesk/cluster/lib/testenv"
)

// Typed text must reach the program unchanged, or the tests that drive real clients are meaningless.
func TestTerminalTypesEveryByte(t *testing.T) {
	file := filepath.Join(t.TempDir(), "typed")
	term := openTerminal(t, nil, []string{"/usr/bin/tee", file})
	lines := []string{"plain", "ends in ;", "Grüße 👋 مرحبا", `<b>&amp;</b> "$HOME" \n 'x'`, "#{pane_pid} ~.", "C-c Enter", "-n", strings.Repeat("long ", 60)}
	for _, l := range lines {
		term.Type(l)
	}

	want := strings.Join(lines, "\n") + "\n"
	waitUntil(t, func() bool { b, _ := os.ReadFile(file); return len(b) >= len(want) }, term.Screen)
	b, err := os.ReadFile(file)
	if err != nil || string(b) != want {
		t.Errorf("got %q, %v; want %q", b, err, want)
	}
	term.WaitScreen("Grüße 👋")
}

// A client that hangs at its end must not fail a test that is about something else.
func TestStuckProgramIsKilled(t *testing.T) {
	for name, ignored := range map[string]string{"hears SIGTERM": "HUP", "hears SIGKILL alone": "HUP TERM"} {
		t.Run(name, func(t *testing.T) {
			cmd := testenv.Command("/bin/sh", "-c", "trap '' "+ignored+"; echo ready; while :; do read line; done")
			input, err := cmd.StdinPipe() // stays open, so that read waits
			if err != nil {
				t.Fatal(err)
			}
			defer input.Close()

			out, err := cmd.StdoutPipe()
			if err != nil {
				t.Fatal(err)
			}
			if err := cmd.Start(); err != nil {
				t.Fatal(err)
			}
			if _, err := out.Read(make([]byte, 6)); err != nil {
				t.Fatal(err)
			}

			if !endProcess(cmd.Process, time.Millisecond) {
				t.Error("it is still there")
			}
			_ = cmd.Wait()
		})
	}
}

func TestNeed(t *testing.T) {
	for name, tc := range map[string]struct {
		ci   string
		want func(*testing.T) bool
	}{
		"skips": {"", (*testing.T).Skipped},
	} {
		t.Run(name, func(t *testing.T) {
			t.Setenv("CI", tc.ci)
			var inner *testing.T
			t.Run("inner", func(t *testing.T) {
				inner = t
				requireProgram(t, "no-such-program")
			})

			if !tc.want(inner) {
				t.Error("the test went on")
			}
		})
	}
	if path := requireProgram(t, "sh"); path == "" {
		t.Error("sh was not found")
	}
}
