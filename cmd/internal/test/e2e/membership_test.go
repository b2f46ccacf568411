// SPDX-License-Identifier: Apache-2.0

package e2e

import (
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
	"refdesk/cmd/internal/test/demotest"
)

// mustRun runs refdesk, requires success and returns its output.
func (r *runningDemo) mustRun(args ...string) string {
	r.T.Helper()
	code, out, errs := demotest.Run(r.T, args...)
	if code != 0 {
		r.T.Fatalf("refdesk %q: exit %d: %s", args, code, errs)
	}
	return out
}

// startGrowable returns a demo of one node whose port to other nodes is open.
func startGrowable(t testing.TB) *runningDemo {
	t.Helper()
	return start(t, 1, append(highLimitFlags(), "--set", "cluster.listen="+testenv.FreeAddr(t))...)
}

// join adds a node with `refdesk join`, starts it and waits until it is a voter.
func (r *runningDemo) join(id string) {
	r.T.Helper()
	base := testenv.Ports(r.T, 5)
	addr := func(i int) string { return net.JoinHostPort("127.0.0.1", strconv.Itoa(base+i)) }
	dir := filepath.Join(r.T.TempDir(), id)
	token := strings.TrimSpace(r.mustRun("token", "--dir", r.DataDir(0)))
	said := r.mustRun("join", token, dir, "--id", id, "--cluster", addr(4), "--http", addr(0), "--xmpp", addr(2), "--url", "http://localhost:"+strconv.Itoa(base))
	start := regexp.MustCompile(`refdesk (serve -c \S+)`).FindStringSubmatch(said)
	if start == nil {
		r.T.Fatalf("refdesk join says %q", said)
	}
	r.Nodes = append(r.Nodes, demotest.Node{
		ID: id, HTTP: "http://localhost:" + strconv.Itoa(base), XMPP: addr(2), Start: append([]string{demotest.Binary(r.T)}, strings.Fields(start[1])...),
	})
	r.serve(len(r.Nodes) - 1)
	r.WaitReady(len(r.Nodes) - 1)
	r.Until(id+" votes", func() error {
		for _, n := range r.Status(0).Nodes {
			if n.ID == id && n.Voter {
				return nil
			}
		}
		return errors.New("not yet")
	})
}

// serve starts node i, which the demo knows nothing of.
func (r *runningDemo) serve(i int) {
	r.T.Helper()
	n := r.Nodes[i]
	cmd := testenv.Command(n.Start[0], n.Start[1:]...)
	cmd.Stdout, cmd.Stderr = r.Log, r.Log
	if err := cmd.Start(); err != nil {
		r.T.Fatal(err)
	}
	r.Own[n.ID] = cmd
}

// leave gracefully removes node i and waits for it to exit.
func (r *runningDemo) leave(i int) {
	r.T.Helper()
	id := r.Nodes[i].ID
	if said := r.mustRun("leave", "--dir", r.DataDir(i)); !strings.Contains(said, id+" is leaving the cluster") {
		r.T.Errorf("refdesk leave says %q", said)
	}
	if err := r.Own[id].Wait(); err != nil {
		r.T.Errorf("%s ended with %v", id, err)
	}
	delete(r.Own, id)
	r.forget(i)
}

// removeDead kills node i and takes it out.
func (r *runningDemo) removeDead(i int) {
	r.T.Helper()
	id := r.Nodes[i].ID
	r.Kill(i)
	r.mustRun("leave", "--dir", r.DataDir(0), "--node", id)
	r.forget(i)
}

func (r *runningDemo) forget(i int) { r.Nodes = slices.Delete(slices.Clone(r.Nodes), i, i+1) }

// voters objects as long as node i doesn't name these as the ones that vote and are up.
func (r *runningDemo) voters(i int, want ...string) {
	r.T.Helper()
	r.Until(fmt.Sprint("the voters are ", want), func() error {
		s := r.Status(i)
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
	late := demotest.NewPatron([]string{r.Nodes[1].HTTP, r.Nodes[2].HTTP}, 0)
	if err := late.Open(t.Context(), "reference", "Is this one desk?"); err != nil {
		t.Fatal(err)
	}
	l.patrons = append(l.patrons, late)
	r.Until("patrons' pages know all nodes", func() error {
		page := get(t, r.Nodes[0].HTTP+"/chat/reference")
		for _, n := range r.Nodes[1:] {
			if !strings.Contains(page, n.HTTP) {
				return errors.New(n.ID + " is missing")
			}
		}
		return nil
	})
	r.Until("n1 has had a ping from every node", func() error {
		for _, n := range r.Status(1).Nodes {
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
	if code, _, errs := demotest.Run(t, gone.Start[1:]...); code != 1 || !strings.Contains(errs, "was removed from the cluster") {
		t.Errorf("a node that was removed starts again: exit %d, %s", code, errs)
	}
	if code, _, errs := demotest.Run(t, "leave", "--dir", r.DataDir(0)); code != 1 || !strings.Contains(errs, "last voter") {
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
		r.Kill(i)
		l.waitForAcks(r, chats*afterwards/2)
		r.serve(i)
		r.WaitReady(i)
	}
	r.voters(0, "n0", "n1", "n2", "n3", "n4")
	r.leave(1)
	l.waitForAcks(r, chats*afterwards/2)
	r.removeDead(1) // n2
	r.voters(2, "n0", "n3", "n4")
	l.waitForAcks(r, chats*afterwards/2)
	killed := time.Now()
	r.Kill(1)
	t.Logf("next line %s after a kill among the three", l.firstAfter(r, killed))
	r.serve(1)
	r.WaitReady(1)
	l.waitForAcks(r, chats*afterwards/2)
	l.verify(r)
}
