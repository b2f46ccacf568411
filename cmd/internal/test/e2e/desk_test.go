// SPDX-License-Identifier: Apache-2.0

package e2e

import (
	"bufio"
	"bytes"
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
	"sync"
	"syscall"
	"testing"
	"time"

	"refdesk/cluster/lib/testenv"
)

// desk is the documented output of `refdesk demo --json`.
type desk struct {
	HTTP       string     `json:"http"`
	HTTPS      string     `json:"https"`
	Staff      string     `json:"staff"`
	Files      string     `json:"files"`
	XMPP       string     `json:"xmpp"`
	XMPPS      string     `json:"xmpps"`
	SMTP       string     `json:"smtp"`
	Domain     string     `json:"domain"`
	ChatDomain string     `json:"chat_domain"`
	CA         string     `json:"ca"`
	Dir        string     `json:"dir"`
	Operators  []operator `json:"operators"`
	Partners   []operator `json:"partners"` // only where several libraries share the desk
	Nodes      []node     `json:"nodes"`
}

type operator struct {
	JID         string `json:"jid"`
	Password    string `json:"password"`
	WebPassword string `json:"web_password"`
	Role        string `json:"role"`
}

type node struct {
	ID    string   `json:"id"`
	HTTP  string   `json:"http"`
	HTTPS string   `json:"https"`
	XMPP  string   `json:"xmpp"`
	XMPPS string   `json:"xmpps"`
	SMTP  string   `json:"smtp"`
	PID   int      `json:"pid"`
	Start []string `json:"start"`
}

// parseDesk parses the one line of output, and says where it breaks the contract.
func parseDesk(line []byte, nodes int) (desk, error) {
	var d desk
	dec := json.NewDecoder(bytes.NewReader(line))
	dec.DisallowUnknownFields()
	if err := dec.Decode(&d); err != nil {
		return d, fmt.Errorf("not the JSON of the contract: %w", err)
	}
	var errs []error
	want := func(ok bool, format string, args ...any) {
		if !ok {
			errs = append(errs, fmt.Errorf(format, args...))
		}
	}
	for name, u := range map[string]string{"http": d.HTTP, "https": d.HTTPS, "staff": d.Staff, "files": d.Files} {
		want(strings.HasPrefix(u, "http://") || strings.HasPrefix(u, "https://"), "%s is %q, no URL", name, u)
	}
	for name, a := range map[string]string{"xmpp": d.XMPP, "xmpps": d.XMPPS, "smtp": d.SMTP} {
		_, port, err := net.SplitHostPort(a)
		_, notNumber := strconv.Atoi(port)
		want(err == nil && notNumber == nil, "%s is %q, no host:port", name, a)
	}
	want(d.ChatDomain == "chat."+d.Domain && d.Domain != "", "chat_domain is %q for %q", d.ChatDomain, d.Domain)
	want(filepath.IsAbs(d.CA) && filepath.IsAbs(d.Dir), "ca %q and dir %q have to be absolute", d.CA, d.Dir)
	want(len(d.Operators) >= 3, "%d operators", len(d.Operators))
	for _, o := range d.Operators {
		want(strings.HasSuffix(o.JID, "@"+d.Domain) && o.Password != "" && o.Role != "", "operator %+v", o)
	}
	want(len(d.Nodes) == nodes, "%d nodes, want %d", len(d.Nodes), nodes)
	for i, n := range d.Nodes {
		want(n.ID != "" && n.PID > 0 && len(n.Start) > 0 && n.HTTP != "" && n.XMPP != "", "node %d: %+v", i, n)
	}
	return d, errors.Join(errs...)
}

// program is the binary under test, built once.
var program = sync.OnceValues(func() (string, error) {
	dir, err := os.MkdirTemp("", "refdesk-e2e-")
	if err != nil {
		return "", err
	}
	bin := filepath.Join(dir, "refdesk")
	if out, err := testenv.Command("go", "build", "-ldflags=-s -w", "-o", bin, "refdesk/cmd/refdesk").CombinedOutput(); err != nil {
		return "", errors.Join(fmt.Errorf("build refdesk: %w\n%s", err, out), os.RemoveAll(dir))
	}
	built = dir
	return bin, nil
})

var built string // folder of the binary, removed by TestMain

func TestMain(m *testing.M) {
	code := m.Run()
	if built != "" {
		os.RemoveAll(built)
	}
	os.Exit(code)
}

func binary(t testing.TB) string {
	t.Helper()
	bin, err := program()
	if err != nil {
		t.Fatal(err)
	}
	return bin
}

// serverZone is the time zone of the nodes. No library in the tests uses it, so a time that is
// formatted in the server's zone is wrong.
const serverZone = "Pacific/Kiritimati"

// runningDemo is a demo that the test has started.
type runningDemo struct {
	desk
	t       testing.TB
	program string
	flags   []string
	cmd     *exec.Cmd
	done    chan struct{}
	took    time.Duration // from the start of the process to its line
	own     map[string]*exec.Cmd
	log     *lockedFile

	stuck func() // if set, until calls it while a wait lasts unusually long
}

// start runs `refdesk demo` with n nodes on free ports in a new directory, and waits until it is
// ready. All its processes are stopped when the test ends.
func start(t testing.TB, n int, flags ...string) *runningDemo {
	t.Helper()
	return startProgram(t, binary(t), n, append([]string{"--time-zone", "UTC"}, flags...)...)
}

// startProgram is like start but runs the given binary.
func startProgram(t testing.TB, program string, n int, flags ...string) *runningDemo {
	t.Helper()
	base := testenv.Ports(t, 10*n) // each node's are ten higher than those of the one before
	dir := filepath.Join(t.TempDir(), "desk")
	if n > 1 {
		choosePeers(t, dir, n)
	}
	addr := func(i int) string { return net.JoinHostPort("127.0.0.1", strconv.Itoa(base+i)) }
	r := &runningDemo{t: t, program: program, own: map[string]*exec.Cmd{}, log: &lockedFile{}}
	r.flags = append([]string{
		"demo", "--dir", dir, "--nodes", strconv.Itoa(n), "--http", addr(0), "--https", addr(1),
		"--xmpp", addr(2), "--xmpps", addr(3), "--smtp", addr(4), "--json",
	}, flags...)
	t.Cleanup(func() {
		r.stop()
		if t.Failed() {
			t.Logf("log of the desk:\n%s", r.logs())
		}
	})
	r.launch()
	return r
}

// launch starts the demo with the same flags as before.
func (r *runningDemo) launch() {
	r.t.Helper()
	r.cmd = testenv.Command(r.program, r.flags...)
	r.cmd.Env = append(os.Environ(), "TZ="+serverZone)
	r.cmd.Stderr = r.log
	out, err := r.cmd.StdoutPipe()
	if err != nil {
		r.t.Fatal(err)
	}
	began := time.Now()
	if err := r.cmd.Start(); err != nil {
		r.t.Fatal(err)
	}
	r.done = make(chan struct{})
	line := make(chan []byte, 1)
	go func(cmd *exec.Cmd, done chan struct{}) {
		defer close(done)
		rd := bufio.NewReader(out)
		l, _ := rd.ReadBytes('\n')
		line <- l
		_, _ = io.Copy(io.Discard, rd)
		_ = cmd.Wait()
	}(r.cmd, r.done)
	select {
	case l := <-line:
		r.took = time.Since(began)
		if r.desk, err = parseDesk(l, r.nodes()); err != nil {
			r.t.Fatalf("refdesk demo printed %q: %v\n%s", l, err, r.logs())
		}
	case <-time.After(timeout):
		r.t.Fatalf("refdesk demo says nothing for %s:\n%s", timeout, r.logs())
	}
}

func (r *runningDemo) nodes() int {
	n, _ := strconv.Atoi(r.flags[slices.Index(r.flags, "--nodes")+1])
	return n
}

// stop gracefully stops the demo and any nodes that the test restarted.
func (r *runningDemo) stop() {
	for id, cmd := range r.own {
		_ = cmd.Process.Signal(syscall.SIGTERM)
		_ = cmd.Wait()
		delete(r.own, id)
	}
	if r.cmd == nil || r.cmd.Process == nil {
		return
	}
	_ = r.cmd.Process.Signal(syscall.SIGTERM)
	select {
	case <-r.done:
	case <-time.After(timeout):
		_ = r.cmd.Process.Kill()
		<-r.done
		r.t.Errorf("refdesk demo did not stop within %s of SIGTERM", timeout)
	}
}

// kill ends node i with SIGKILL and waits until it is gone.
func (r *runningDemo) kill(i int) {
	r.t.Helper()
	n := r.Nodes[i]
	if cmd := r.own[n.ID]; cmd != nil {
		_ = cmd.Process.Kill()
		_ = cmd.Wait()
		delete(r.own, n.ID)
		return
	}
	if err := syscall.Kill(n.PID, syscall.SIGKILL); err != nil {
		r.t.Fatalf("kill node %s: %v", n.ID, err)
	}
	if n.PID == r.cmd.Process.Pid {
		<-r.done
		return
	}
	r.until("the killed node is gone", func() error {
		if _, err := os.Readlink(fmt.Sprintf("/proc/%d/exe", n.PID)); err == nil {
			return errors.New("it is still there")
		}
		return nil
	})
}

// restart starts node i again, by its own command line, and waits until it is ready.
func (r *runningDemo) restart(i int) {
	r.t.Helper()
	if len(r.Nodes) == 1 {
		r.launch()
	} else {
		r.startNode(i)
	}
	r.waitReady(i)
}

// startNode starts node i of a cluster, and does not wait for it.
func (r *runningDemo) startNode(i int) {
	r.t.Helper()
	n := r.Nodes[i]
	cmd := testenv.Command(n.Start[0], n.Start[1:]...)
	cmd.Env = append(os.Environ(), "TZ="+serverZone)
	cmd.Stdout, cmd.Stderr = r.log, r.log
	if err := cmd.Start(); err != nil {
		r.t.Fatal(err)
	}
	r.own[n.ID] = cmd
}

// waitReady waits until node i can commit.
func (r *runningDemo) waitReady(i int) {
	r.t.Helper()
	r.until("node "+r.Nodes[i].ID+" is ready", func() error {
		ctx, cancel := context.WithTimeout(context.Background(), attempt)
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

// until waits until cond returns no error.
func (r *runningDemo) until(what string, cond func() error) {
	r.t.Helper()
	began := time.Now()
	err := poll(func() error {
		err := cond()
		if err != nil && r.stuck != nil && time.Since(began) > timeout/10 {
			r.stuck()
		}
		return err
	})
	if err != nil {
		r.t.Fatalf("waited for: %s; instead: %v", what, err)
	}
}

// logs returns the end of what the demo and its nodes wrote.
func (r *runningDemo) logs() string {
	var b strings.Builder
	b.WriteString(r.log.tail())
	files, _ := filepath.Glob(filepath.Join(r.flags[2], "*", "*.log"))
	for _, f := range files {
		text, _ := os.ReadFile(f)
		fmt.Fprintf(&b, "--- %s\n%s\n", filepath.Base(filepath.Dir(f)), text[max(0, len(text)-4000):])
	}
	return b.String()
}

// lockedFile is a file to which several processes write.
type lockedFile struct {
	mu sync.Mutex
	b  []byte
}

func (l *lockedFile) Write(p []byte) (int, error) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.b = append(l.b, p...)
	return len(p), nil
}

func (l *lockedFile) String() string {
	l.mu.Lock()
	defer l.mu.Unlock()
	return string(l.b)
}

func (l *lockedFile) tail() string {
	l.mu.Lock()
	defer l.mu.Unlock()
	return string(l.b[max(0, len(l.b)-8000):])
}

// choosePeers gives a demo's nodes their addresses for each other. The demo would ask the system, which may give the same ports to another
// test before the nodes have started, or while one is down.
func choosePeers(t testing.TB, dir string, nodes int) {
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
