// SPDX-License-Identifier: Apache-2.0

package testenv

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os/exec"
	"sync"
	"syscall"
	"testing"
	"time"
)

// Command is like exec.Command, but the process and its children are killed when the test binary
// exits, even by panic, timeout or SIGKILL. A daemon that leaves its process group also needs
// Finally.
func Command(name string, args ...string) *exec.Cmd { return inGroup(exec.Command(name, args...)) }

// CommandContext is like Command for exec.CommandContext.
func CommandContext(ctx context.Context, name string, args ...string) *exec.Cmd {
	return inGroup(exec.CommandContext(ctx, name, args...))
}

func inGroup(cmd *exec.Cmd) *exec.Cmd {
	leader, err := group()
	if err != nil {
		cmd.Err = err
		return cmd
	}
	cmd.SysProcAttr = &syscall.SysProcAttr{Setpgid: true, Pgid: leader.cmd.Process.Pid}
	return cmd
}

// group returns the watchdog that leads the process group of all children.
var group = sync.OnceValues(func() (*watchdog, error) { return startWatchdog(killGroup...) })

var killGroup = []string{"kill", "-s", "KILL", "0"}

// StartGroup starts a command whose children may outlive it. All are killed when the test ends.
func StartGroup(t testing.TB, cmd *exec.Cmd) {
	t.Helper()
	cmd.SysProcAttr.Pgid = finally(t, killGroup...).cmd.Process.Pid
	if err := cmd.Start(); err != nil {
		t.Fatal(err)
	}
}

// Finally runs a command when the test ends or the test binary dies, ignoring its result.
func Finally(t testing.TB, argv ...string) {
	t.Helper()
	finally(t, argv...)
}

func finally(t testing.TB, argv ...string) *watchdog {
	t.Helper()
	w, err := startWatchdog(argv...)
	if err != nil {
		t.Fatal(err)
	}

	t.Cleanup(func() {
		timeout := time.AfterFunc(Timeout, func() { _ = syscall.Kill(-w.cmd.Process.Pid, syscall.SIGKILL) })
		defer timeout.Stop()

		_ = w.pipe.Close()
		_ = w.cmd.Wait()
	})
	return w
}

// watchdog is a shell that runs a command when its stdin pipe closes, which happens however this
// process exits.
type watchdog struct {
	cmd  *exec.Cmd
	pipe io.Closer
}

func startWatchdog(argv ...string) (*watchdog, error) {
	// A separate process group shields it from Ctrl-C. It ignores SIGHUP, which an orphaned group
	// receives if it has a stopped member.
	const script = `trap '' HUP; echo; read -r _; "$@" >/dev/null`
	cmd := exec.Command("/bin/sh", append([]string{"-c", script, "watchdog"}, argv...)...)
	cmd.SysProcAttr = &syscall.SysProcAttr{Setpgid: true}
	pipe, errIn := cmd.StdinPipe()
	ready, errOut := cmd.StdoutPipe()
	err := errors.Join(errIn, errOut)
	if err == nil {
		err = cmd.Start()
	}
	if err == nil {
		_, err = ready.Read(make([]byte, 1))
	}

	if err != nil {
		return nil, fmt.Errorf("start a watchdog: %w", err)
	}
	return &watchdog{cmd, pipe}, nil
}
