// SPDX-License-Identifier: Apache-2.0

package testenv

import (
	"bufio"
	"fmt"
	"io"
	"os"
	"os/exec"
	"strconv"
	"strings"
	"syscall"
	"testing"
	"time"
)

const endEnv = "REFDESK_TEST_END"

// Every process of the careless test holds a pipe, so the pipe ends when the last of them has.
func TestNoProcessStays(t *testing.T) {
	for _, end := range []string{"failure", "panic", "SIGKILL"} {
		t.Run(end, func(t *testing.T) {
			held, hold, err := os.Pipe()
			if err != nil {
				t.Fatal(err)
			}
			defer held.Close()

			cmd := Command(os.Args[0], "-test.run=^TestCareless$")
			cmd.Env = append(os.Environ(), endEnv+"="+end)
			cmd.Stdout = hold
			err = cmd.Start()
			hold.Close()
			if err != nil {
				t.Fatal(err)
			}
			if err := cmd.Wait(); err == nil {
				t.Fatal("the careless test has passed")
			}

			if err := held.SetDeadline(time.Now().Add(Timeout)); err != nil {
				t.Fatal(err)
			}

			said, err := io.ReadAll(held)
			if err != nil || !strings.HasPrefix(string(said), "started\n") {
				t.Errorf("%v, after %q", err, said)
			}
		})
	}
}

// TestCareless starts a child with a child, a stopped child and a daemon, and ends badly.
func TestCareless(t *testing.T) {
	end := os.Getenv(endEnv)
	if end == "" {
		return
	}

	start := func(cmd *exec.Cmd) int {
		cmd.Stderr = os.Stdout
		out, err := cmd.StdoutPipe()
		if err == nil {
			err = cmd.Start()
		}
		if err == nil {
			_, err = bufio.NewReader(out).ReadString('\n')
		}
		if err != nil {
			t.Fatal(err)
		}

		return cmd.Process.Pid
	}

	const script = "trap '' HUP INT TERM; sleep 900 & echo; wait"
	start(Command("sh", "-c", script))
	_ = syscall.Kill(start(Command("sh", "-c", script)), syscall.SIGSTOP)
	daemon := Command("sh", "-c", script)
	daemon.SysProcAttr = &syscall.SysProcAttr{Setsid: true}
	Finally(t, "kill", "-s", "KILL", "--", strconv.Itoa(-start(daemon)))
	fmt.Println("started")

	switch end {
	case "panic": // as at a time-out, nothing is cleaned up
		go panic("out of time")
		select {}
	case "SIGKILL":
		_ = syscall.Kill(os.Getpid(), syscall.SIGKILL)
	}
	t.FailNow()
}

func TestGroupEndsWithItsTest(t *testing.T) {
	held, hold, err := os.Pipe()
	if err != nil {
		t.Fatal(err)
	}
	defer held.Close()

	t.Run("leaves a child", func(t *testing.T) {
		defer hold.Close()
		cmd := Command("sh", "-c", "sleep 900 &")
		cmd.Stdout = hold
		StartGroup(t, cmd)
		if err := cmd.Wait(); err != nil {
			t.Error(err)
		}
	})

	_ = held.SetDeadline(time.Now().Add(Timeout))
	if _, err := io.ReadAll(held); err != nil {
		t.Error(err)
	}
}
