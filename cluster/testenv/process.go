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
)

// Command is exec.Command for tests. The process and those that it starts are killed when the program of the tests ends, be it by a panic,
// a time-out or SIGKILL. One that leaves its process group, as daemons do, needs Finally as well.
func Command(name string, args ...string) *exec.Cmd { return inGroup(exec.Command(name, args...)) }

// CommandContext is the same for exec.CommandContext.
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
var group = sync.OnceValues(func() (*watchdog, error) { return watch(killGroup...) })

var killGroup = []string{"kill", "-s", "KILL", "0"}

// StartGroup starts a command whose children may go on without it. All of them are killed when the test ends.
func StartGroup(t testing.TB, cmd *exec.Cmd) {
	t.Helper()
	cmd.SysProcAttr.Pgid = finally(t, killGroup...).cmd.Process.Pid
	if err := cmd.Start(); err != nil {
		t.Fatal(err)
	}
}

// Finally runs a command when the test ends, or when the program of the tests does so before. Whether it succeeds doesn't matter.
func Finally(t testing.TB, argv ...string) {
	t.Helper()
	finally(t, argv...)
}

func finally(t testing.TB, argv ...string) *watchdog {
	t.Helper()
	w, err := watch(argv...)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		_ = w.pipe.Close()
		_ = w.cmd.Wait()
	})
	return w
}

// watchdog is a shell that runs a command once a pipe from this process is closed. The system closes it however this process ends.
type watchdog struct {
	cmd  *exec.Cmd
	pipe io.Closer
}

func watch(argv ...string) (*watchdog, error) {
	// In a group of its own, Ctrl-C doesn't reach it. A group with a stopped process gets SIGHUP when its parent ends.
	cmd := exec.Command("/bin/sh", append([]string{"-c", `trap '' HUP; echo; read -r _; "$@" >/dev/null`, "watchdog"}, argv...)...)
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
