// SPDX-License-Identifier: Apache-2.0

package e2e

import (
	"encoding/json"
	"errors"
	"fmt"
	"net"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"refdesk/cluster/lib/testenv"
)

// data returns the data directory of node i.
func (r *runningDemo) data(i int) string {
	return filepath.Join(filepath.Dir(r.Nodes[i].Start[3]), "data")
}

// mustRun runs refdesk, requires success and returns its output.
func (r *runningDemo) mustRun(args ...string) string {
	r.t.Helper()
	code, out, errs := refdesk(r.t, args...)
	if code != 0 {
		r.t.Fatalf("refdesk %q: exit %d: %s", args, code, errs)
	}
	return out
}

// deskStatus is what `refdesk status --json` says, by the contract of the command line.
type deskStatus struct {
	Leader   string   `json:"leader"`
	Term     uint64   `json:"term"`
	Quorum   bool     `json:"quorum"`
	Words    string   `json:"words"`
	Problems []string `json:"problems"`
	Backup   struct {
		Node    string `json:"node"`
		Place   string `json:"place"`
		Trouble string `json:"trouble"`
	} `json:"backup"`
	Nodes []struct {
		ID       string `json:"id"`
		Voter    bool   `json:"voter"`
		Up       bool   `json:"up"`
		Lag      uint64 `json:"lag"`
		Level    uint64 `json:"level"`
		DiskFree uint64 `json:"disk_free"`
	} `json:"nodes"`
}

// status returns node i's status, even if it reports problems.
func (r *runningDemo) status(i int) deskStatus {
	r.t.Helper()
	_, out, errs := refdesk(r.t, "status", "--json", "--dir", r.data(i))
	var s deskStatus
	if err := json.Unmarshal([]byte(out), &s); err != nil {
		r.t.Fatalf("refdesk status: %v, %s", err, errs)
	}
	return s
}

// startGrowable returns a demo of one node whose port to other nodes is open.
func startGrowable(t testing.TB) *runningDemo {
	t.Helper()
	return start(t, 1, append(highLimitFlags(), "--set", "cluster.listen="+testenv.FreeAddr(t))...)
}

// join adds a node with `refdesk join`, starts it and waits until it is a voter.
func (r *runningDemo) join(id string) {
	r.t.Helper()
	base := testenv.Ports(r.t, 5)
	addr := func(i int) string { return net.JoinHostPort("127.0.0.1", strconv.Itoa(base+i)) }
	dir := filepath.Join(r.t.TempDir(), id)
	token := strings.TrimSpace(r.mustRun("token", "--dir", r.data(0)))
	said := r.mustRun("join", token, dir, "--id", id, "--cluster", addr(4), "--http", addr(0), "--xmpp", addr(2), "--url", "http://localhost:"+strconv.Itoa(base))
	start := regexp.MustCompile(`refdesk (serve -c \S+)`).FindStringSubmatch(said)
	if start == nil {
		r.t.Fatalf("refdesk join says %q", said)
	}
	r.Nodes = append(r.Nodes, node{
		ID: id, HTTP: "http://localhost:" + strconv.Itoa(base), XMPP: addr(2), Start: append([]string{binary(r.t)}, strings.Fields(start[1])...),
	})
	r.serve(len(r.Nodes) - 1)
	r.waitReady(len(r.Nodes) - 1)
	r.until(id+" votes", func() error {
		for _, n := range r.status(0).Nodes {
			if n.ID == id && n.Voter {
				return nil
			}
		}
		return errors.New("not yet")
	})
}

// serve starts node i, which the demo knows nothing of.
func (r *runningDemo) serve(i int) {
	r.t.Helper()
	n := r.Nodes[i]
	cmd := testenv.Command(n.Start[0], n.Start[1:]...)
	cmd.Stdout, cmd.Stderr = r.log, r.log
	if err := cmd.Start(); err != nil {
		r.t.Fatal(err)
	}
	r.own[n.ID] = cmd
}

// leave gracefully removes node i and waits for it to exit.
func (r *runningDemo) leave(i int) {
	r.t.Helper()
	id := r.Nodes[i].ID
	if said := r.mustRun("leave", "--dir", r.data(i)); !strings.Contains(said, id+" is leaving the cluster") {
		r.t.Errorf("refdesk leave says %q", said)
	}
	if err := r.own[id].Wait(); err != nil {
		r.t.Errorf("%s ended with %v", id, err)
	}
	delete(r.own, id)
	r.forget(i)
}

// removeDead kills node i and takes it out.
func (r *runningDemo) removeDead(i int) {
	r.t.Helper()
	id := r.Nodes[i].ID
	r.kill(i)
	r.mustRun("leave", "--dir", r.data(0), "--node", id)
	r.forget(i)
}

func (r *runningDemo) forget(i int) { r.Nodes = slices.Delete(slices.Clone(r.Nodes), i, i+1) }

// voters objects as long as node i doesn't name these as the ones that vote and are up.
func (r *runningDemo) voters(i int, want ...string) {
	r.t.Helper()
	r.until(fmt.Sprint("the voters are ", want), func() error {
		s := r.status(i)
		var got []string
		for _, n := range s.Nodes {
			if n.Voter && n.Up {
				got = append(got, n.ID)
			}
		}
		if !slices.Equal(got, want) || !s.Quorum || s.Leader == "" {
			return fmt.Errorf("they are %v: %s", got, s.Words)
		}
		return nil
	})
}

// The CLI grows a cluster from one node to three and shrinks it again under load.
func TestMembershipOneThreeOne(t *testing.T) {
	testenv.SkipIfShort(t)
	t.Parallel()
	r := startGrowable(t)
	l := startLoad(t, r)
	l.waitForAcks(r, chats)
	r.join("n1")
	l.waitForAcks(r, chats)
	r.join("n2")
	r.voters(2, "n0", "n1", "n2")
	l.waitForAcks(r, chats)
	late := newPatron([]string{r.Nodes[1].HTTP, r.Nodes[2].HTTP}, 0)
	if err := late.open(t.Context(), "reference", "Is this one desk?"); err != nil {
		t.Fatal(err)
	}
	l.patrons = append(l.patrons, late)
	r.until("patrons' pages know all nodes", func() error {
		page := get(t, r.Nodes[0].HTTP+"/chat/reference")
		for _, n := range r.Nodes[1:] {
			if !strings.Contains(page, n.HTTP) {
				return errors.New(n.ID + " is missing")
			}
		}
		return nil
	})
	r.until("n1 has had a ping from every node", func() error {
		for _, n := range r.status(1).Nodes {
			if n.Level == 0 || n.DiskFree == 0 {
				return fmt.Errorf("got %+v, want a level and free disk space", n)
			}
		}
		return nil
	})

	gone := r.Nodes[1]
	r.removeDead(1)
	r.voters(1, "n0", "n2")
	l.waitForAcks(r, chats)
	r.leave(1)
	r.voters(0, "n0")
	l.waitForAcks(r, chats)
	l.verify(r)
	if code, _, errs := refdesk(t, gone.Start[1:]...); code != 1 || !strings.Contains(errs, "was removed from the cluster") {
		t.Errorf("a node that was removed starts again: exit %d, %s", code, errs)
	}
	if code, _, errs := refdesk(t, "leave", "--dir", r.data(0)); code != 1 || !strings.Contains(errs, "last voter") {
		t.Errorf("the last one may leave: exit %d, %s", code, errs)
	}
}

// A cluster grows to five nodes and shrinks to three under load while nodes are killed. Every
// acknowledged message is stored exactly once.
func TestMembershipOneThreeFiveThree(t *testing.T) {
	if !proof() {
		t.Skip("make proof runs it")
	}
	t.Parallel()
	r := startGrowable(t)
	l := startLoad(t, r)
	l.waitForAcks(r, chats)
	l.answer(r)
	for _, id := range []string{"n1", "n2", "n3", "n4"} {
		r.join(id)
		l.waitForAcks(r, chats*underLoad/2)
	}
	r.voters(4, "n0", "n1", "n2", "n3", "n4")
	for i := 1; i < 5; i++ {
		r.kill(i)
		l.waitForAcks(r, chats*afterwards/2)
		r.serve(i)
		r.waitReady(i)
	}
	r.voters(0, "n0", "n1", "n2", "n3", "n4")
	r.leave(1)
	l.waitForAcks(r, chats*afterwards/2)
	r.removeDead(1) // n2
	r.voters(2, "n0", "n3", "n4")
	l.waitForAcks(r, chats*afterwards/2)
	killed := time.Now()
	r.kill(1)
	t.Logf("next line %s after a kill among the three", l.firstAfter(r, killed))
	r.serve(1)
	r.waitReady(1)
	l.waitForAcks(r, chats*afterwards/2)
	l.verify(r)
}
