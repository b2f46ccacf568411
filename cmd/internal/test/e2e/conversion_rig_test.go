// SPDX-License-Identifier: Apache-2.0

package e2e

import (
	"errors"
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"syscall"
	"testing"

	domain "refdesk/cluster/desk"
	"refdesk/cluster/lib/testenv"
	"refdesk/cmd/internal/test/compat"
	"refdesk/cmd/internal/test/demotest"
)

// oldDesk is a cluster that an earlier release has created. It has one open chat, whose
// acknowledged messages must survive whatever the test does.
type oldDesk struct {
	*rig
	t       *testing.T
	release string // path of the earlier binary
	current string // path of the binary under test
	patron  *demotest.Patron
}

func newOldDesk(t *testing.T, from compat.Release, nodes int) *oldDesk {
	t.Helper()
	release := releaseBinary(t, from)
	current := demotest.Binary(t)
	g := newRig(t, nodes, release, false, nil, append(growableFlags(t, nodes), "--set", "clocks.patron_gone=1h")...)
	d := &oldDesk{rig: g, t: t, release: release, current: current}

	operator := newWriter(t, g.Desk, "ana", "", 0)
	operator.signIn(t)
	defer operator.close()
	mustSucceed(t, poll(func() error { return demotest.CheckOnline(g.client, g.nodes[0].url) }))

	var urls []string
	for _, p := range g.nodes {
		urls = append(urls, p.url)
	}
	d.patron = demotest.NewPatron(urls, 0)
	mustSucceed(t, d.patron.Open(t.Context(), "reference", "What is this mountain?"))
	d.post()
	return d
}

// growableFlags returns the flags that a demo needs for other nodes to join it.
func growableFlags(t *testing.T, nodes int) []string {
	if nodes > 1 {
		return nil
	}
	return []string{"--set", "cluster.listen=" + testenv.FreeAddr(t)}
}

// all returns the numbers of all nodes.
func (g *rig) all() []int {
	nodes := make([]int, len(g.nodes))
	for i := range nodes {
		nodes[i] = i
	}
	return nodes
}

// restartWith stops the nodes that run, and starts them with program and an empty log output. It
// does not wait for them.
func (g *rig) restartWith(program string, nodes ...int) {
	g.t.Helper()
	for _, i := range nodes {
		g.shutDown(i)
	}
	for _, i := range nodes {
		g.nodes[i].program = program
		g.nodes[i].log = &demotest.Log{}
		g.start(i)
	}
}

// serveWith is like restartWith, but waits until the nodes are ready.
func (g *rig) serveWith(program string, nodes ...int) {
	g.t.Helper()
	g.restartWith(program, nodes...)
	for _, i := range nodes {
		if exited := g.waitReadyOrExit(i); exited {
			g.t.Fatalf("%s has exited: %s", g.nodes[i].id, lastLine(g.nodes[i].log.Tail()))
		}
	}
}

// waitReadyOrExit waits until node i can commit or has exited.
func (g *rig) waitReadyOrExit(i int) (exited bool) {
	g.t.Helper()
	err := poll(func() error {
		exited = !g.alive(i)
		if exited {
			return nil
		}
		return g.checkReady(i)
	})
	if err != nil {
		g.t.Fatalf("%s neither serves nor exits: %v", g.nodes[i].id, err)
	}
	return exited
}

// killAll kills the followers and then the leader, which it returns.
func (g *rig) killAll() (leader int) {
	g.t.Helper()
	return g.stopEach(g.kill)
}

// stopEach calls stop for the followers and then for the leader, which it returns. In this order,
// no node has a later entry than the leader.
func (g *rig) stopEach(stop func(int)) (leader int) {
	g.t.Helper()
	leader = g.leader()
	for _, i := range g.others(leader) {
		stop(i)
	}
	stop(leader)
	return leader
}

// others returns the numbers of all nodes but one.
func (g *rig) others(except int) (nodes []int) {
	for i := range g.nodes {
		if i != except {
			nodes = append(nodes, i)
		}
	}
	return nodes
}

// waitLevel waits until each of the nodes reports the feature level.
func (g *rig) waitLevel(want uint64, nodes ...int) {
	g.t.Helper()
	for _, i := range nodes {
		err := poll(func() error {
			s, err := g.state(i)
			if err == nil && s.Level != want {
				return fmt.Errorf("got feature level %d, want %d", s.Level, want)
			}
			return err
		})
		if err != nil {
			g.t.Fatalf("%s: %v", g.nodes[i].id, err)
		}
	}
}

// setHold creates or removes the file that holds the feature level from the next start of node i.
func (g *rig) setHold(i int, on bool) {
	g.t.Helper()
	file := filepath.Join(filepath.Dir(g.nodes[i].file), "hold")
	var err error
	if on {
		err = os.WriteFile(file, nil, 0o600)
	} else {
		err = os.Remove(file)
	}
	if err != nil {
		g.t.Fatal(err)
	}
}

// post sends three messages, and waits until they are acknowledged.
func (d *oldDesk) post() {
	d.t.Helper()
	for range 3 {
		mustSucceed(d.t, d.patron.Post(d.t.Context(), "Message "+demotest.NewID()))
	}
}

// assertWhole checks that the desk accepts messages, and that each of the nodes has every
// acknowledged one.
func (d *oldDesk) assertWhole(nodes ...int) {
	d.t.Helper()
	d.post()
	for _, i := range nodes {
		assertHistory(d.t, d.patron, d.nodes[i].url)
	}
}

// assertHistory checks that the node at url has each of a patron's acknowledged messages once.
func assertHistory(t *testing.T, p *demotest.Patron, url string) {
	t.Helper()
	last := p.Acked[len(p.Acked)-1]

	var events []demotest.Event
	mustSucceed(t, poll(func() (err error) {
		events, err = p.History(t.Context(), url)
		if err == nil && (len(events) == 0 || events[len(events)-1].Seq < last.Seq) {
			return fmt.Errorf("%s lacks the events up to %d", url, last.Seq)
		}
		return err
	}))

	for _, objection := range demotest.CheckHistory(p.Acked, events) {
		t.Errorf("%s: %s", url, objection)
	}
}

// assertConverted checks that all nodes reach the current level with the same, whole records.
func (d *oldDesk) assertConverted() {
	d.t.Helper()
	d.waitLevel(domain.Level, d.all()...)
	d.assertWhole(d.all()...)
	for _, objection := range d.agree() {
		d.t.Error(objection)
	}
	for _, p := range d.nodes {
		demotest.AssertVerifies(d.t, "--dir", p.dir)
	}
}

// upgrade restarts all nodes with the binary under test, and checks the result.
func (d *oldDesk) upgrade() {
	d.t.Helper()
	d.serveWith(d.current, d.all()...)
	d.assertConverted()
}

// rollBack restarts all nodes with the earlier release, and checks that the desk is whole.
func (d *oldDesk) rollBack() {
	d.t.Helper()
	d.serveWith(d.release, d.all()...)
	d.assertWhole(d.all()...)
	for _, objection := range d.agree() {
		d.t.Error(objection)
	}
}

// assertRefuses starts node i with program, and checks that it fails with all the given phrases.
func (d *oldDesk) assertRefuses(program string, i int, phrases ...string) {
	d.t.Helper()
	d.restartWith(program, i)
	p := d.nodes[i]
	if exited := d.waitReadyOrExit(i); !exited {
		d.t.Fatalf("%s serves, want a refusal with %q", p.id, phrases)
	}

	// An old release that refuses a pending snapshot logs why, but exits with Raft's error.
	message := p.log.Tail()
	if program == d.current {
		message = lastLine(message)
	}
	if code := p.cmd.ProcessState.ExitCode(); code != 1 || !containsAll(message, phrases) {
		d.t.Fatalf("%s: got exit %d and %q, want exit 1 and %q", p.id, code, message, phrases)
	}
}

// assertWaits checks that node i keeps running without serving, and that both its log and
// `refdesk status` give a reason with all the given phrases.
func (d *oldDesk) assertWaits(i int, phrases ...string) {
	d.t.Helper()
	p := d.nodes[i]
	mustSucceed(d.t, poll(func() error {
		if !d.alive(i) {
			d.t.Fatalf("%s has exited, want it to wait: %s", p.id, lastLine(p.log.Tail()))
		}
		if !containsAll(p.log.String(), phrases) {
			return fmt.Errorf("the log of %s lacks %q", p.id, phrases)
		}

		code, out, errs := demotest.Run(d.t, "status", "--dir", p.dir)
		if code != 1 || !containsAll(out+errs, phrases) {
			return fmt.Errorf("status of %s: got exit %d and %q, want exit 1 and %q", p.id, code, out+errs, phrases)
		}
		return nil
	}))

	// A patron's page fails over at once only if the connection is refused.
	res, err := (&http.Client{Timeout: timeout}).Get(p.url + "/readyz")
	if err == nil {
		res.Body.Close()
	}
	if !errors.Is(err, syscall.ECONNREFUSED) {
		d.t.Errorf("HTTP port of the waiting node %s: got %v, want a refused connection", p.id, err)
	}
}

func containsAll(text string, phrases []string) bool {
	for _, phrase := range phrases {
		if !strings.Contains(text, phrase) {
			return false
		}
	}
	return true
}
