// SPDX-License-Identifier: Apache-2.0

package main

import (
	"context"
	"errors"
	"fmt"
	"net"
	"os"
	"os/exec"
	"strconv"
	"syscall"
	"time"

	"refdesk/cluster/lib/lifetime"
)

// Size of the workload.
const (
	accountCount  = 200
	senderCount   = 128
	receiverCount = 16 // the senders are divided evenly among them
)

// server is a system under test. Its processes are terminated when the context that started them is done.
type server interface {
	name() string
	durable() bool                 // acknowledged messages survive a power failure
	prepare(context.Context) error // creates the seed data, once
	start(context.Context) error   // starts from a fresh copy of the seed data
	restart(context.Context) error // starts from the data that kill left behind
	stop()                         // safe to call in any state
	kill() error                   // sends SIGKILL to all processes
	pids() []int
	accounts() []*account

	// placements names the ways to distribute clients over nodes. Servers are compared on the first.
	placements() []string
	// connectSenders connects senders and receivers, which report to m.
	connectSenders(side int, m *meter) ([]*sender, error)
	// stored calls found with the number of each stored message of the first placement.
	stored(found func(int)) error
	// endpoint returns the address and domain for the i-th XMPP client.
	endpoint(i int) (addr, domain string)
}

// stopTimeout is the time between SIGTERM and SIGKILL.
const stopTimeout = 10 * time.Second

// command is like exec.CommandContext, but sends SIGTERM first, so that a demo stops its nodes.
func command(ctx context.Context, name string, args ...string) *exec.Cmd {
	cmd := exec.CommandContext(ctx, name, args...)
	cmd.Cancel = func() error { return cmd.Process.Signal(syscall.SIGTERM) }
	cmd.WaitDelay = stopTimeout
	return cmd
}

// child is a process that we have started.
type child struct {
	cmd  *exec.Cmd
	done chan struct{}
}

// launch starts a program with a raised file descriptor limit, and writes its output to a file.
func launch(ctx context.Context, log string, env []string, argv ...string) (*child, error) {
	out, err := os.OpenFile(log, os.O_CREATE|os.O_WRONLY|os.O_APPEND, 0o600)
	if err != nil {
		return nil, err
	}
	defer out.Close()

	cmd := command(ctx, "/bin/sh", append([]string{"-c", `ulimit -n 65536; exec "$0" "$@"`}, argv...)...)
	cmd.Stdout = out
	cmd.Stderr = out
	cmd.Env = append(os.Environ(), env...)
	if err := cmd.Start(); err != nil {
		return nil, fmt.Errorf("start %s: %w", argv[0], err)
	}

	c := &child{cmd, make(chan struct{})}
	go func() {
		_ = cmd.Wait()
		close(c.done)
	}()
	return c, nil
}

func (c *child) pid() int { return c.cmd.Process.Pid }

// stop sends SIGTERM, followed by SIGKILL after stopTimeout.
func (c *child) stop() {
	_ = c.cmd.Process.Signal(syscall.SIGTERM)
	select {
	case <-c.done:
	case <-time.After(stopTimeout):
		c.kill()
	}
}

func (c *child) kill() {
	_ = c.cmd.Process.Kill()
	<-c.done
}

// waitListening waits until addr accepts connections.
func (c *child) waitListening(addr string) error {
	for end := time.Now().Add(stepTimeout); time.Now().Before(end); time.Sleep(20 * time.Millisecond) {
		conn, err := net.Dial("tcp", addr)
		if err == nil {
			return conn.Close()
		}
		if lifetime.IsClosed(c.done) {
			return errors.New("the process exited")
		}
	}
	return fmt.Errorf("nothing listens on %s", addr)
}

// freePort returns a port at which nothing listens at the moment.
func freePort() (int, error) {
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		return 0, err
	}
	defer l.Close()
	return l.Addr().(*net.TCPAddr).Port, nil
}

func loopback(port int) string { return net.JoinHostPort("127.0.0.1", strconv.Itoa(port)) }

// copySeed replaces run with a copy of seed.
func copySeed(seed, run string) error {
	if err := os.RemoveAll(run); err != nil {
		return err
	}
	if out, err := exec.Command("cp", "-a", seed, run).CombinedOutput(); err != nil {
		return fmt.Errorf("copy %s: %w: %s", seed, err, out)
	}
	return nil
}

// retry calls try until it succeeds or stepTimeout has passed, and returns the last error.
func retry(pause time.Duration, try func() error) (err error) {
	for end := time.Now().Add(stepTimeout); time.Now().Before(end); time.Sleep(pause) {
		if err = try(); err == nil {
			return nil
		}
	}
	return err
}
