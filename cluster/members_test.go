// SPDX-License-Identifier: Apache-2.0

package cluster

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"path/filepath"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"refdesk/cluster/consensus"
	"refdesk/cluster/desk"
	"refdesk/cluster/lib/testenv"
	"refdesk/cluster/membership"
)

// startGrowable starts n0 alone with a peer port, with certificates for more.
func startGrowable(t *testing.T, n int, tune func(*Config)) *testDesk {
	t.Helper()
	var d *testDesk
	d = newDesk(t, n, func(c *Config) {
		c.Peers = nil
		c.Address = d.addrs[c.ID]
		if c.ID != "n0" {
			c.Joined = map[string]string{"n0": d.addrs["n0"]}
		}
		if tune != nil {
			tune(c)
		}
	})

	d.open("n0")
	d.waitReady()
	d.waitUntil("the desk is at its level", func() bool { return d.level("n0") == desk.Level })
	return d
}

func hash(s string) string { return strings.Repeat("0", 64-len(s)) + s }

// admit does what joining does to the records.
func (d *testDesk) admit(id string) error {
	by := d.leader()
	token := hash(fmt.Sprintf("%x", time.Now().UnixNano()))
	d.do(by, desk.Request{Actor: admin(), Command: &desk.CreateJoinToken{Hash: token, Expires: desk.TimeOf(time.Now().Add(time.Hour))}})
	_, err := d.nodes[by].Do(context.Background(), desk.Request{Actor: d.nodes[by].Consensus.Self(), Command: &desk.AdmitNode{
		Token: token, Node: id, Address: d.addrs[id], Key: hash("aa"), Level: desk.Level,
	}})
	return err
}

// grow admits nodes and waits until they vote.
func (d *testDesk) grow(ids ...string) {
	d.t.Helper()
	for _, id := range ids {
		if err := d.admit(id); err != nil {
			d.t.Fatal(err)
		}
		d.open(id)
		d.waitReady()
		d.waitUntil(id+" votes", func() bool { return d.nodes[d.leader()].Consensus.Servers()[id] })
	}
}

func (d *testDesk) member(at, id string) membership.Member {
	d.t.Helper()
	all, err := d.nodes[at].Members.List(context.Background())
	if err != nil {
		d.t.Fatal(err)
	}

	i := slices.IndexFunc(all, func(m membership.Member) bool { return m.ID == id })
	if i < 0 {
		return membership.Member{}
	}
	return all[i]
}

func TestADeskGrowsAndShrinksWithoutStopping(t *testing.T) {
	testenv.SkipIfShort(t)
	t.Parallel()
	d := startGrowable(t, 3, func(c *Config) {
		trouble := "look after " + c.ID
		c.Problem = func() string { return trouble }
		c.Version = "version of " + c.ID
		model := "model of " + c.ID
		c.SearchModel = func() string { return model }
	})
	for i := range 40 {
		d.do("n0", setting(fmt.Sprint("before", i), "x"))
	}
	ref := d.put("n0", 7, 1000)
	d.grow("n1", "n2")
	for _, id := range d.ids {
		d.do(id, setting("on "+id, "x"))
	}
	d.waitConverged()
	for _, id := range d.ids {
		if has := d.countSettingChanges(id); has["before7"] != 1 || has["on n2"] != 1 {
			t.Errorf("%s has not all of it", id)
		}
		if _, ok := d.nodes[id].blobs.Has(ref.Hash); !ok {
			t.Errorf("%s has a vote, and not the file", id)
		}
	}
	if rc := d.nodes["n0"].Consensus.Raft().ReloadableConfig(); rc.HeartbeatTimeout != 500*time.Millisecond {
		t.Errorf("the timings are those of a desk of one: %+v", rc)
	}
	m := d.member("n2", "n0")
	if !m.Voter || !m.Up || m.Level != desk.Level || m.DiskFree == 0 || m.Problem != "look after n0" || m.Address != d.addrs["n0"] {
		t.Errorf("n0 as n2 knows it: %+v", m)
	}

	testenv.Eventually(t, "n2 knows the version of n0", func() bool { return d.member("n2", "n0").Version == "version of n0" })
	testenv.Eventually(t, "n2 knows the search model of n0", func() bool { return d.member("n2", "n0").SearchModel == "model of n0" })

	// Two go again, the first of them the one that leads.
	for range 2 {
		id := d.leader()
		c := d.nodes[id]
		end := make(chan error, 1)
		go func() { end <- c.Run(timeoutContext(t)) }()
		if err := c.Members.Leave(context.Background(), admin(), id); err != nil {
			t.Fatal(err)
		}
		if err := <-end; !errors.Is(err, membership.ErrLeft) {
			t.Errorf("%s ended with %v", id, err)
		}

		delete(d.nodes, id)
		d.leader()
	}
	last := d.leader()
	d.waitUntil("one node is left", func() bool { return len(d.nodes[last].Consensus.Servers()) == 1 })
	d.do(last, setting("alone again", "x"))
	f, _, err := d.nodes[last].Files.Open(context.Background(), ref.Hash.String())
	if err != nil {
		t.Fatal(err)
	}
	data, _ := io.ReadAll(f)
	f.Close()
	if want, err := io.ReadAll(random(7, 1000)); err != nil || !bytes.Equal(data, want) {
		t.Errorf("the file reads %q", data)
	}
	if err := d.nodes[last].Members.Leave(context.Background(), admin(), last); err == nil || !strings.Contains(err.Error(), "last voter") {
		t.Errorf("the last one may leave: %v", err)
	}
	d.kill(last)
	d.open(last)
	d.waitReady()
	if has := d.countSettingChanges(last); has["alone again"] != 1 || has["on n1"] != 1 {
		t.Error("after a start something is missing")
	}
}

func TestLeaveSucceedsIfRemovalOvertakesReply(t *testing.T) {
	t.Parallel()
	d := startGrowable(t, 2, nil)
	d.grow("n1")
	leader := d.leader()
	id := d.other(leader)
	members := d.nodes[id].Members

	result := make(chan error, 1)
	go func() { result <- members.Leave(t.Context(), admin(), id) }()
	for len(result) == 0 {
		members.Removed(leader) // ignored until the node has asked to leave
	}

	if err := <-result; err != nil {
		t.Errorf("Leave = %v, want nil", err)
	}
}

func TestDeadNodeIsRemovedAndReplaced(t *testing.T) {
	testenv.SkipIfShort(t)
	t.Parallel()
	d := startGrowable(t, 4, nil)
	d.grow("n1", "n2")
	leader := d.leader()
	dead := d.other(leader)
	d.kill(dead)
	d.waitUntil("its silence is heard", func() bool { return !d.member(leader, dead).Up })
	third := ""

	for id := range d.nodes {
		if id != leader {
			third = id
		}
	}

	if err := d.nodes[leader].Members.CanLeave(context.Background(), third); err == nil || !strings.Contains(err.Error(), "no majority") {
		t.Errorf("the desk would take its last majority away: %v", err)
	}
	if err := d.nodes[leader].Members.Leave(context.Background(), admin(), dead); err != nil {
		t.Fatal(err)
	}
	if err := d.nodes[leader].Members.WaitRemoved(t.Context(), dead); err != nil {
		t.Fatal(err)
	}
	if err := d.admit(dead); !consensus.HasCode(err, desk.Ended) {
		t.Errorf("the id of a removed node comes back: %v", err)
	}

	d.grow("n3")
	d.waitConverged()

	// The removed one starts again and is told.
	c := d.open(dead)
	delete(d.nodes, dead)
	if err := c.Run(timeoutContext(t)); err == nil || !strings.Contains(err.Error(), "was removed from the cluster") {
		t.Errorf("it ended with %v", err)
	}
}

// A machine that was admitted and never came is no member for ever. One that is only late is.
func TestUnfinishedJoinExpires(t *testing.T) {
	testenv.SkipIfShort(t)
	t.Parallel()
	var over atomic.Bool
	lapse := func() time.Duration {
		if over.Load() {
			return 0
		}
		return defaultJoinTimeout
	}

	d := startGrowable(t, 3, func(c *Config) { c.joinTimeout, c.Learning = lapse, c.ID == "n2" })
	for _, id := range []string{"n1", "n2"} {
		if err := d.admit(id); err != nil {
			t.Fatal(err)
		}
	}

	d.open("n2")
	d.waitUntil("n2 is heard", func() bool { return d.member("n0", "n2").Up })
	over.Store(true)
	d.waitUntil("n1 is taken out", func() bool { return d.member("n0", "n1").ID == "" })
	if m := d.member("n0", "n2"); m.ID == "" || m.Voter {
		t.Errorf("the one that still reads the history: %+v", m)
	}
	d.do("n0", setting("goes on", "x"))
}

// A node's directory was copied to another machine, and both are started.
func TestTwoNodesWithOneID(t *testing.T) {
	t.Parallel()
	d := startGrowable(t, 3, nil)
	d.grow("n1")
	copied := d.config("n2")
	copied.ID = "n1"
	copied.Identity = d.keys["n1"]
	copied.Joined = map[string]string{"n0": d.addrs["n0"], "n1": d.addrs["n1"]}
	if _, err := Open(copied); err == nil || !strings.Contains(err.Error(), "another machine is already running as n1") {
		t.Errorf("the second one starts: %v", err)
	}

	d.do("n1", setting("goes on", "x"))
}

func TestJoinTokens(t *testing.T) {
	t.Parallel()
	d := startGrowable(t, 2, nil)
	c := d.nodes["n0"]
	admit := func(token, node, key string, level uint64) error {
		_, err := c.Do(context.Background(), desk.Request{Actor: c.Consensus.Self(), Command: &desk.AdmitNode{
			Token: hash(token), Node: node, Address: "127.0.0.1:1", Key: hash(key), Level: level,
		}})
		return err
	}

	token := func(name string, life time.Duration) {
		t.Helper()
		d.do("n0", desk.Request{Actor: admin(), Command: &desk.CreateJoinToken{Hash: hash(name), Expires: desk.TimeOf(time.Now().Add(life))}})
	}

	token("1", time.Hour)
	token("2", time.Hour)
	token("3", 3*time.Second)
	for _, tc := range []struct {
		rule             string
		token, node, key string
		level            uint64
		want             desk.ErrorCode
	}{
		{"a token that nobody made opens nothing", "9", "n1", "a", desk.Level, desk.NotFound},
		{"a program of an older level may not come in", "1", "n1", "a", desk.Level - 1, desk.Invalid},
		{"the id of a node that is there is taken", "1", "n0", "a", desk.Level, desk.Exists},
		{"a token lets a machine in", "1", "n1", "a", desk.Level, ""},
		{"and lets the same machine in again after a crash", "1", "n1", "a", desk.Level, ""},
		{"and no other machine under the same id", "1", "n1", "b", desk.Level, desk.Conflict},
		{"and under no other id", "1", "n2", "a", desk.Level, desk.Conflict},
		{"a new token continues what a crash broke off", "2", "n1", "a", desk.Level, ""},
	} {
		t.Run(tc.rule, func(t *testing.T) {
			err := admit(tc.token, tc.node, tc.key, tc.level)
			if (tc.want == "" && err != nil) || (tc.want != "" && !consensus.HasCode(err, tc.want)) {
				t.Errorf("got %v, want %q", err, tc.want)
			}
		})
	}

	d.waitUntil("an expired token is over", func() bool { return consensus.HasCode(admit("3", "n6", "a", desk.Level), desk.Ended) })
	if m := d.member("n0", "n1"); m.Voter || m.Up {
		t.Errorf("a node that never came up: %+v", m)
	}
	d.do("n0", setting("goes on", "x"))
}

func TestTheLevelRisesWhenEveryNodeKnowsIt(t *testing.T) {
	t.Parallel()
	old := map[string]uint64{"n0": 0, "n1": 1, "n2": 0}
	held := map[string]bool{}
	d := newDesk(t, 3, func(c *Config) { c.levelsBehind, c.Hold = old[c.ID], held[c.ID] })
	for _, id := range d.ids {
		d.open(id)
	}

	d.waitReady()
	d.do("n0", setting("before", "x"))
	d.waitUntil("the level has risen as far as n1 knows it, and n1 has it", func() bool { return d.level("n0") == desk.Level-1 && d.level("n1") == desk.Level-1 })
	old["n1"], held["n1"] = 0, true
	d.kill("n1")
	d.open("n1")
	d.waitReady()
	d.do("n0", setting("held", "x"))
	d.waitConverged()
	if level := d.level("n0"); level != desk.Level-1 {
		t.Errorf("the desk is to be held, and is at level %d", level)
	}

	held["n1"] = false
	d.kill("n1")
	d.open("n1")
	d.waitReady()
	for _, id := range d.ids {
		d.waitUntil("the level has risen on "+id, func() bool { return d.level(id) == desk.Level })
	}

	old["n1"] = 1
	d.kill("n1")
	if _, err := Open(d.config("n1")); err == nil || !strings.Contains(err.Error(), "upgrade refdesk") {
		t.Errorf("an older program opens the desk: %v", err)
	}
}

func TestAnOlderProgramStopsWhenTheLevelRises(t *testing.T) {
	t.Parallel()
	d := newDesk(t, 3, func(c *Config) {
		if c.ID == "n1" {
			c.levelsBehind = 1
		}
	})

	for _, id := range d.ids {
		d.open(id)
	}

	d.waitReady()
	d.waitUntil("another node than n1 leads, which would not raise what it doesn't know", func() bool {
		return d.leader() != "n1" || (d.nodes["n1"].Consensus.Raft().LeadershipTransfer().Error() == nil && d.leader() != "n1")
	})

	// It lies, as one that was exchanged for an older one without a start would.
	n1 := d.nodes["n1"]
	incarnation := ""
	for _, n := range nodesOf(t, n1) {
		if n.ID == "n1" {
			incarnation = n.Incarnation
		}
	}

	d.do("n0", desk.Request{Actor: n1.Consensus.Self(), Command: &desk.NodeUp{
		Node:        "n1",
		Incarnation: incarnation,
		Address:     d.addrs["n1"],
		Level:       desk.Level,
	}})

	delete(d.nodes, "n1")
	if err := n1.Run(timeoutContext(t)); err == nil || !strings.Contains(err.Error(), "upgrade refdesk") {
		t.Errorf("it ended with %v", err)
	}
}

// timeoutContext returns a context with a timeout.
func timeoutContext(t *testing.T) context.Context {
	ctx, cancel := context.WithTimeout(context.Background(), stepTimeout)
	t.Cleanup(cancel)
	return ctx
}

func nodesOf(t *testing.T, c *Cluster) (nodes []*desk.Node) {
	t.Helper()
	err := c.View(context.Background(), c.Consensus.Self(), func(r desk.Reader) error {
		nodes = r.Nodes()
		return nil
	})
	if err != nil {
		t.Fatal(err)
	}

	return nodes
}

func TestRecoverAfterALostMajority(t *testing.T) {
	t.Parallel()
	d := startDesk(t, 3, nil)
	for i := range 20 {
		d.do("n0", setting(fmt.Sprint("s", i), "x"))
	}

	d.waitConverged()
	epoch := d.status("n0").Epoch
	for _, id := range d.ids {
		d.kill(id)
	}

	dir := filepath.Join(d.dir, "n0")
	r, err := consensus.Recover(dir, "n0", nil, false)
	if err != nil || !slices.Equal(r.Lost, []string{"n1", "n2"}) {
		t.Fatalf("without force: %+v, %v", r, err)
	}

	c := d.open("n0")
	select {
	case <-c.Ready():
		t.Fatal("a look alone made it a desk")
	case <-time.After(2 * time.Second): // it must not happen
	}

	if _, err := consensus.Recover(dir, "n0", nil, true); err == nil || !strings.Contains(err.Error(), "in use") {
		t.Errorf("while the node runs: %v", err)
	}

	d.kill("n0")
	if _, err := consensus.Recover(dir, "n7", nil, true); err == nil || !strings.Contains(err.Error(), "cluster.id") {
		t.Errorf("another id: %v", err)
	}
	if _, err := consensus.Recover(dir, "n0", nil, true); err != nil {
		t.Fatal(err)
	}

	d.open("n0")
	d.waitReady()
	d.waitUntil("the records say so", func() bool { return d.status("n0").Epoch == epoch+1 })
	d.do("n0", setting("after", "x"))
	if all, err := d.nodes["n0"].Members.List(context.Background()); err != nil || len(all) != 1 {
		t.Errorf("the members: %+v, %v", all, err)
	}

	d.kill("n0")
	d.open("n0")
	d.waitReady()
	if at := d.status("n0"); at.Epoch != epoch+1 {
		t.Errorf("a second start raised the epoch to %d again", at.Epoch)
	}
	if _, err := consensus.Recover(t.TempDir(), "n0", nil, true); err == nil || !strings.Contains(err.Error(), "no desk") {
		t.Errorf("an empty directory: %v", err)
	}

	// One of the lost comes back, finds no majority, and is told.
	n1 := d.open("n1")
	delete(d.nodes, "n1")
	if err := n1.Run(timeoutContext(t)); err == nil || !strings.Contains(err.Error(), "was removed from the cluster") {
		t.Errorf("the lost one ended with %v", err)
	}
}
