// SPDX-License-Identifier: Apache-2.0

package main

import (
	"bufio"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"math/rand/v2"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"syscall"
	"time"

	"refdesk/cluster/lib/lifetime"
	"refdesk/cmd/internal/ctl"
	"refdesk/cmd/internal/demo"
	"refdesk/cmd/internal/node/health"
)

// desk is a refdesk that `refdesk demo` has started: messages go from patrons' sockets to staff's
// XMPP clients.
type desk struct {
	title     string
	nodes     int
	dir       string
	bin       string
	basePort  int // first port
	proc      *exec.Cmd
	restarted []*child // nodes that were started again after a kill
	demo      demo.Desk
	leader    int
	users     []*account
	patrons   []*patron // those of the first placement come first
	staff     []*client
	pages     []*socket
}

// newDesk returns a desk that keeps its data in a subdirectory of dir.
func newDesk(title string, nodes int, dir, bin string) *desk {
	return &desk{title: title, nodes: nodes, dir: filepath.Join(dir, strings.ReplaceAll(title, " ", "-")), bin: bin}
}

func (d *desk) name() string         { return d.title }
func (d *desk) runDir() string       { return filepath.Join(d.dir, "run") }
func (d *desk) accounts() []*account { return d.users }

func (d *desk) durable() bool { return true }

// placements puts all clients on the leader, or patrons on one follower and staff on the other.
func (d *desk) placements() []string {
	if d.nodes == 1 {
		return []string{""}
	}
	return []string{"leader", "followers"}
}

func (d *desk) member(i int) demo.Member { return d.demo.Nodes[(d.leader+i)%len(d.demo.Nodes)] }

func (d *desk) endpoint(i int) (string, string) { return d.member(i).XMPPS, d.demo.Domain }

// pids returns the process ids of the nodes, the leader's first.
func (d *desk) pids() []int {
	var out []int
	for i := range d.demo.Nodes {
		out = append(out, d.member(i).PID)
	}
	return out
}

// prepare runs the demo once to create the staff accounts.
func (d *desk) prepare(ctx context.Context) (err error) {
	for try := 0; ; try++ {
		d.basePort = 10000 + rand.IntN(10000) // below the test and ephemeral port ranges
		if err = d.launch(ctx); err == nil {
			break
		}
		d.stop()
		if try == 3 {
			return err
		}
	}

	for _, o := range d.demo.Operators[3:] {
		name, _, _ := strings.Cut(o.JID, "@")
		a, err := newAccount(name, o.Password)
		if err != nil {
			return err
		}
		d.users = append(d.users, a)
	}

	d.stop()
	return os.Rename(d.runDir(), filepath.Join(d.dir, "seed"))
}

func (d *desk) launch(ctx context.Context) error {
	args := []string{"demo", "--dir", d.runDir(), "--nodes", strconv.Itoa(d.nodes), "--staff", strconv.Itoa(accountCount), "--json"}
	for i, f := range []string{"--http", "--https", "--xmpp", "--xmpps", "--smtp"} {
		args = append(args, f, loopback(d.basePort+i))
	}

	for _, s := range []string{
		"limits.lines_burst=1000000", "limits.lines_per_second=1000000",
		"limits.chats_per_minute=1000000", "limits.sockets=100000",
		"clocks.patron_gone=24h", "clocks.silent_told=24h", "clocks.silent_warned=25h",
		"clocks.silent_ended=26h", "log.level=warn",
	} {
		args = append(args, "--set", s)
	}

	cmd := command(ctx, d.bin, args...)
	cmd.Stderr = os.Stderr
	out, err := cmd.StdoutPipe()
	if err != nil {
		return err
	}
	if err := startAsService(cmd); err != nil {
		return err
	}

	d.proc = cmd
	line, err := bufio.NewReader(out).ReadBytes('\n')
	if err == nil {
		err = json.Unmarshal(line, &d.demo)
	}
	if err != nil {
		return errors.Join(fmt.Errorf("refdesk demo said %q: %w", line, err), cmd.Wait())
	}

	for i, n := range d.demo.Nodes {
		d.demo.Nodes[i].HTTP = numericURL(n.HTTP)
	}
	return d.findLeader()
}

func (d *desk) findLeader() error {
	return retry(50*time.Millisecond, func() error {
		ctx, cancel := context.WithTimeout(context.Background(), time.Second)
		defer cancel()

		var s health.Status
		err := ctl.Call(ctx, filepath.Join(d.runDir(), "n0", "data"), "status", nil, &s)
		i := slices.IndexFunc(d.demo.Nodes, func(n demo.Member) bool { return n.ID == s.Leader })
		if err != nil || !s.Ready || i < 0 {
			return errors.New("the desk has no leader")
		}

		d.leader = i
		return nil
	})
}

func (d *desk) start(ctx context.Context) error {
	if err := copySeed(filepath.Join(d.dir, "seed"), d.runDir()); err != nil {
		return err
	}
	return d.launch(ctx)
}

// closeClients closes all client connections.
func (d *desk) closeClients() {
	for _, p := range d.patrons {
		if p != nil {
			p.close()
		}
	}

	for _, c := range d.staff {
		if c != nil {
			c.conn.Close()
		}
	}

	for _, p := range d.pages {
		p.close()
	}

	d.patrons = nil
	d.staff = nil
	d.pages = nil
}

func (d *desk) stop() {
	d.closeClients()
	for _, c := range d.restarted {
		c.stop()
	}

	d.restarted = nil
	if d.proc != nil {
		_ = d.proc.Process.Signal(syscall.SIGTERM)
		_ = d.proc.Wait()
		d.proc = nil
	}
}

// kill ends all nodes at once.
func (d *desk) kill() error {
	var errs []error
	for _, pid := range d.pids() {
		errs = append(errs, syscall.Kill(pid, syscall.SIGKILL))
	}
	_ = d.proc.Wait() // the demo ends with its last node
	d.proc = nil
	return errors.Join(errs...)
}

func (d *desk) restart(ctx context.Context) error {
	for i, n := range d.demo.Nodes {
		c, err := launch(ctx, filepath.Join(d.dir, "log"), nil, n.Start...)
		if err != nil {
			return err
		}
		d.restarted = append(d.restarted, c)
		d.demo.Nodes[i].PID = c.pid()
	}
	return d.findLeader()
}

// connectSenders opens 128 chats that 16 operators claim. Each placement has operators of its own.
func (d *desk) connectSenders(placement int, m *meter) ([]*sender, error) {
	forPatrons := d.member(0)
	forStaff := d.member(0)
	if placement == 1 {
		forPatrons, forStaff = d.member(1), d.member(2)
	}

	staff, err := d.operators(receiverCount*placement, receiverCount, func(int) demo.Member { return forStaff }, m)
	if err != nil {
		return nil, err
	}

	patrons, err := d.openChats(senderCount, staff, func(int) demo.Member { return forPatrons }, m)
	if err != nil {
		return nil, err
	}

	d.patrons = append(d.patrons, patrons...)
	var out []*sender
	for _, p := range patrons {
		out = append(out, newSender(p.sendMessage))
	}
	return out, nil
}

// operators signs in n operators.
func (d *desk) operators(first, n int, where func(int) demo.Member, m *meter) ([]*client, error) {
	out := make([]*client, n)
	err := parallel(n, 8, func(i int) (err error) {
		out[i], err = connect(where(i).XMPPS, d.demo.Domain, d.users[first+i], "bench", m)
		return err
	})
	d.staff = append(d.staff, out...)
	return out, err
}

// openChats opens n chats, lets the staff claim them round-robin, and connects the patrons.
func (d *desk) openChats(n int, staff []*client, where func(int) demo.Member, m *meter) ([]*patron, error) {
	out := make([]*patron, n)
	return out, parallel(n, 32, func(i int) error {
		out[i] = &patron{base: where(i).HTTP, m: m, operator: staff[i%len(staff)], closed: lifetime.NewFlag()}
		return d.beginChat(out[i])
	})
}

// beginChat opens a chat, lets the patron's operator claim it, and connects the patron.
func (d *desk) beginChat(p *patron) error {
	if err := p.openChat(); err != nil {
		return err
	}

	claimed := p.operator.expect("c" + p.chat + "@" + d.demo.ChatDomain)
	if err := d.tell(p.operator, "desk", p.chat); err != nil {
		return err
	}

	select {
	case <-claimed:
		return p.reconnect()
	case <-time.After(stepTimeout):
		return fmt.Errorf("chat %s was not claimed within %s", p.chat, stepTimeout)
	}
}

// tell sends an operator's text to the bot or a chat, given by the local part of its JID.
func (d *desk) tell(operator *client, to, text string) error {
	return operator.post("<message type='chat' to='"+to+"@"+d.demo.ChatDomain+"'><body>"+text+"</body></message>", 0)
}

// indexDelay is the longest that a node waits before it starts to index a closed chat: maxBatchDelay
// and minBatchDelay in package search, rounded up.
const indexDelay = 11 * time.Second

// senders returns the patrons that connectSenders connected last.
func (d *desk) senders() []*patron { return d.patrons[len(d.patrons)-senderCount:] }

// endChats answers and closes the senders' chats, and waits until the nodes have begun to index them.
func (d *desk) endChats() error {
	err := parallel(senderCount, 32, func(i int) error {
		p := d.senders()[i]
		for _, text := range []string{"Ten, for four weeks.", "!close! other"} { // an unanswered chat would be missed
			if err := d.tell(p.operator, "c"+p.chat, text); err != nil {
				return err
			}
		}

		select {
		case <-p.closed:
			return nil
		case <-time.After(stepTimeout):
			return fmt.Errorf("chat %s was not closed within %s", p.chat, stepTimeout)
		}
	})
	if err == nil {
		time.Sleep(indexDelay)
	}
	return err
}

// renewChats gives each sender a new chat, after endChats.
func (d *desk) renewChats() error {
	return parallel(senderCount, 32, func(i int) error {
		p := d.senders()[i]
		p.close()
		return d.beginChat(p)
	})
}

// stored reads the chats of the first placement on the leader.
func (d *desk) stored(found func(int)) error {
	return parallel(senderCount, 4, func(i int) error { return d.patrons[i].history(d.member(0).HTTP, found) })
}
