// SPDX-License-Identifier: Apache-2.0

package demotest

import (
	"bufio"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"syscall"
	"testing"
	"time"

	"refdesk/cluster/lib/testenv"
	"refdesk/gateway/xmpp/xmpptest"
)

// ServerZone is the time zone of the nodes. No library in the tests uses it, so a time that is
// formatted in the server's zone is wrong.
const ServerZone = "Pacific/Kiritimati"

// Demo is a demo that the test has started.
type Demo struct {
	Desk
	T       testing.TB
	Program string
	Flags   []string
	Cmd     *exec.Cmd
	Done    chan struct{}
	Took    time.Duration // from the start of the process to its line
	Own     map[string]*exec.Cmd
	Log     *Log

	Stuck func() // if set, Until calls it while a wait lasts unusually long
}

// Start runs `refdesk demo` with n nodes on free ports in a new directory, and waits until it is
// ready. All its processes are stopped when the test ends.
func Start(t testing.TB, n int, flags ...string) *Demo {
	t.Helper()
	return StartProgram(t, Binary(t), n, append([]string{"--time-zone", "UTC"}, flags...)...)
}

// StartProgram is like Start but runs the given binary.
func StartProgram(t testing.TB, program string, n int, flags ...string) *Demo {
	t.Helper()
	base := testenv.Ports(t, 10*n) // each node's are ten higher than those of the one before
	dir := filepath.Join(t.TempDir(), "desk")
	if n > 1 {
		ChoosePeers(t, dir, n)
	}
	addr := func(i int) string { return net.JoinHostPort("127.0.0.1", strconv.Itoa(base+i)) }
	r := &Demo{T: t, Program: program, Own: map[string]*exec.Cmd{}, Log: &Log{}}
	r.Flags = append([]string{
		"demo", "--dir", dir, "--nodes", strconv.Itoa(n), "--http", addr(0), "--https", addr(1),
		"--xmpp", addr(2), "--xmpps", addr(3), "--smtp", addr(4), "--json",
	}, flags...)
	t.Cleanup(func() {
		r.Stop()
		if t.Failed() {
			t.Logf("log of the desk:\n%s", r.Logs())
		}
	})
	r.Launch()
	return r
}

// Launch starts the demo with the same flags as before.
func (r *Demo) Launch() {
	r.T.Helper()
	r.Cmd = testenv.Command(r.Program, r.Flags...)
	r.Cmd.Env = append(os.Environ(), "TZ="+ServerZone)
	r.Cmd.Stderr = r.Log
	out, err := r.Cmd.StdoutPipe()
	if err != nil {
		r.T.Fatal(err)
	}
	began := time.Now()
	if err := r.Cmd.Start(); err != nil {
		r.T.Fatal(err)
	}
	r.Done = make(chan struct{})
	line := make(chan []byte, 1)
	go func(cmd *exec.Cmd, done chan struct{}) {
		defer close(done)
		rd := bufio.NewReader(out)
		l, _ := rd.ReadBytes('\n')
		line <- l
		_, _ = io.Copy(io.Discard, rd)
		_ = cmd.Wait()
	}(r.Cmd, r.Done)
	select {
	case l := <-line:
		r.Took = time.Since(began)
		if r.Desk, err = parseDesk(l, r.nodes()); err != nil {
			r.T.Fatalf("refdesk demo printed %q: %v\n%s", l, err, r.Logs())
		}
	case <-time.After(testenv.Timeout):
		r.T.Fatalf("refdesk demo says nothing for %s:\n%s", testenv.Timeout, r.Logs())
	}
}

func (r *Demo) nodes() int {
	n, _ := strconv.Atoi(r.Flags[slices.Index(r.Flags, "--nodes")+1])
	return n
}

// Stop gracefully stops the demo and any nodes that the test restarted.
func (r *Demo) Stop() {
	for id, cmd := range r.Own {
		_ = cmd.Process.Signal(syscall.SIGTERM)
		_ = cmd.Wait()
		delete(r.Own, id)
	}
	if r.Cmd == nil || r.Cmd.Process == nil {
		return
	}
	_ = r.Cmd.Process.Signal(syscall.SIGTERM)
	select {
	case <-r.Done:
	case <-time.After(testenv.Timeout):
		_ = r.Cmd.Process.Kill()
		<-r.Done
		r.T.Errorf("refdesk demo did not stop within %s of SIGTERM", testenv.Timeout)
	}
}

// Kill ends node i with SIGKILL and waits until it is gone.
func (r *Demo) Kill(i int) {
	r.T.Helper()
	n := r.Nodes[i]
	if cmd := r.Own[n.ID]; cmd != nil {
		_ = cmd.Process.Kill()
		_ = cmd.Wait()
		delete(r.Own, n.ID)
		return
	}
	if err := syscall.Kill(n.PID, syscall.SIGKILL); err != nil {
		r.T.Fatalf("kill node %s: %v", n.ID, err)
	}
	if n.PID == r.Cmd.Process.Pid {
		<-r.Done
		return
	}
	r.Until("the killed node is gone", func() error {
		if _, err := os.Readlink(fmt.Sprintf("/proc/%d/exe", n.PID)); err == nil {
			return errors.New("it is still there")
		}
		return nil
	})
}

// Restart starts node i again, by its own command line, and waits until it is ready.
func (r *Demo) Restart(i int) {
	r.T.Helper()
	if len(r.Nodes) == 1 {
		r.Launch()
	} else {
		r.StartNode(i)
	}
	r.WaitReady(i)
}

// StartNode starts node i of a cluster, and does not wait for it.
func (r *Demo) StartNode(i int) {
	r.T.Helper()
	n := r.Nodes[i]
	cmd := testenv.Command(n.Start[0], n.Start[1:]...)
	cmd.Env = append(os.Environ(), "TZ="+ServerZone)
	cmd.Stdout, cmd.Stderr = r.Log, r.Log
	if err := cmd.Start(); err != nil {
		r.T.Fatal(err)
	}
	r.Own[n.ID] = cmd
}

// WaitReady waits until node i can commit.
func (r *Demo) WaitReady(i int) {
	r.T.Helper()
	r.Until("node "+r.Nodes[i].ID+" is ready", func() error {
		ctx, cancel := context.WithTimeout(context.Background(), AttemptTimeout)
		defer cancel()
		req, err := http.NewRequestWithContext(ctx, http.MethodGet, r.Nodes[i].HTTP+"/readyz", nil)
		if err != nil {
			return err
		}
		res, err := http.DefaultClient.Do(req)
		if err != nil {
			return err
		}
		defer res.Body.Close()
		if res.StatusCode != http.StatusOK {
			return errors.New(res.Status)
		}
		return nil
	})
}

// Until waits until cond returns no error.
func (r *Demo) Until(what string, cond func() error) {
	r.T.Helper()
	began := time.Now()
	err := testenv.Poll(func() error {
		err := cond()
		if err != nil && r.Stuck != nil && time.Since(began) > testenv.Timeout/10 {
			r.Stuck()
		}
		return err
	})
	if err != nil {
		r.T.Fatalf("waited for: %s; instead: %v", what, err)
	}
}

// Logs returns the end of what the demo and its nodes wrote.
func (r *Demo) Logs() string {
	var b strings.Builder
	b.WriteString(r.Log.Tail())
	files, _ := filepath.Glob(filepath.Join(r.Flags[2], "*", "*.log"))
	for _, f := range files {
		text, _ := os.ReadFile(f)
		fmt.Fprintf(&b, "--- %s\n%s\n", filepath.Base(filepath.Dir(f)), text[max(0, len(text)-4000):])
	}
	return b.String()
}

// ChoosePeers gives a demo's nodes their addresses for each other. The demo would ask the system, which may give the same ports to another
// test before the nodes have started, or while one is down.
func ChoosePeers(t testing.TB, dir string, nodes int) {
	t.Helper()
	var peers []string
	for range nodes {
		peers = append(peers, testenv.FreeAddr(t))
	}
	saved, err := json.Marshal(map[string]any{"domain": "localhost", "nodes": nodes, "peers": peers})
	if err := errors.Join(err, os.Mkdir(dir, 0o700), os.WriteFile(filepath.Join(dir, "demo.json"), saved, 0o600)); err != nil {
		t.Fatal(err)
	}
}

// Login returns what an XMPP client needs to sign a staff member in at a node.
func (r *Demo) Login(account string, node int) xmpptest.Login {
	r.T.Helper()
	return r.Desk.Login(r.T, account, node)
}

// DataDir returns the data directory of node i.
func (r *Demo) DataDir(i int) string {
	return filepath.Join(filepath.Dir(r.Nodes[i].Start[3]), "data")
}

// AttemptTimeout is how long a client waits for one answer before it asks again or elsewhere.
const AttemptTimeout = 10 * time.Second
