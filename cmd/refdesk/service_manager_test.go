// SPDX-License-Identifier: Apache-2.0

package main

import (
	"bytes"
	"context"
	"net"
	"os"
	"os/signal"
	"path/filepath"
	"strconv"
	"syscall"
	"testing"

	"refdesk/cluster/lib/testenv"
)

func TestNotifyServing(t *testing.T) {
	name := filepath.Join(t.TempDir(), "notify")
	manager, err := net.ListenUnixgram("unixgram", &net.UnixAddr{Name: name, Net: "unixgram"})
	if err != nil {
		t.Fatal(err)
	}
	defer manager.Close()

	t.Setenv("NOTIFY_SOCKET", name)
	for _, x := range [][2]string{
		{strconv.Itoa(os.Getppid()), "of another process"}, // nothing may come of it
		{strconv.Itoa(os.Getpid()), "n1 doesn't answer"},
		{"", "an older manager"},
	} {
		t.Setenv("SYSTEMD_EXEC_PID", x[0])
		if err := notifyServing(x[1]); err != nil {
			t.Error(err)
		}
	}

	for _, want := range []string{"READY=1\nSTATUS=n1 doesn't answer", "READY=1\nSTATUS=an older manager"} {
		b := make([]byte, 100)
		if n, err := manager.Read(b); err != nil || string(b[:n]) != want {
			t.Errorf("the manager reads %q, %v; want %q", b[:n], err, want)
		}
	}
}

// A service whose node uses another data directory reads its file at a signal, unless the file
// has a mistake.
func TestReloadFallsBackToSignal(t *testing.T) {
	dir := t.TempDir()

	// A child ignores what its parent does, as under nohup, but not a signal that its parent catches.
	caught := make(chan os.Signal, 1)
	signal.Notify(caught, syscall.SIGHUP)
	defer signal.Stop(caught)

	limited, cancel := context.WithTimeout(t.Context(), testenv.Timeout)
	defer cancel()

	node := testenv.CommandContext(limited, "cat") // it ends at a signal
	if _, err := node.StdinPipe(); err != nil {
		t.Fatal(err)
	}
	if err := node.Start(); err != nil {
		t.Fatal(err)
	}

	t.Setenv("MAINPID", strconv.Itoa(node.Process.Pid))
	file := filepath.Join(t.TempDir(), "refdesk.toml")
	for text, want := range map[string]int{"[log]\nlevel = debug\n": 1, "[log]\nlevel = \"debug\"\n": 0} {
		if err := os.WriteFile(file, []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
		var out, errs bytes.Buffer
		if code := run(t.Context(), []string{"reload", "--dir", dir, "-c", file}, &out, &errs); code != want {
			t.Errorf("%s: exit %d, %s", text, code, errs.String())
		}
	}

	_ = node.Wait()
	if status, ok := node.ProcessState.Sys().(syscall.WaitStatus); !ok || status.Signal() != syscall.SIGHUP {
		t.Errorf("the node has ended with %v", node.ProcessState)
	}
}
