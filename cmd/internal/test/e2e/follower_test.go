// SPDX-License-Identifier: Apache-2.0

package e2e

import (
	"errors"
	"log/slog"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"syscall"
	"testing"

	"github.com/hashicorp/raft"

	"refdesk/cluster/lib/testenv"
	"refdesk/cluster/raftlog"
	"refdesk/cmd/internal/test/demotest"
)

// openChat opens a chat on node i, with an operator signed in there just long enough.
func (g *rig) openChat(i int, fields map[string]string) *demotest.Patron {
	g.t.Helper()
	p := demotest.NewPatron([]string{g.nodes[i].url}, 0)
	err := poll(func() error {
		ana := newWriter(g.t, g.Desk, "ana", "", i)
		defer ana.close()

		if err := ana.post(g.t.Context(), "desk@"+g.ChatDomain, "on"); err != nil {
			return err
		}
		return p.OpenAs(g.t.Context(), "reference", "Is the hall warm?", fields)
	})
	if err != nil {
		g.t.Fatal(err)
	}
	return p
}

// appendUncommitted adds entries to a stopped leader's log, as if it had been cut off while writing.
func appendUncommitted(t *testing.T, dir string, count uint64) {
	t.Helper()
	key, err := os.ReadFile(filepath.Join(dir, "desk.key"))
	if err != nil {
		t.Fatal(err)
	}
	log, err := raftlog.Open(raftlog.Options{Dir: dir, Key: key, Log: slog.New(slog.DiscardHandler)}, func(error) {})
	if err != nil {
		t.Fatal(err)
	}

	index, errIndex := log.LastIndex()
	var last raft.Log
	errLast := log.Read(index, &last)

	var entries []*raft.Log
	for i := range count {
		entries = append(entries, &raft.Log{Index: index + 1 + i, Term: last.Term})
	}
	if err := errors.Join(errIndex, errLast, log.StoreLogs(entries), log.Close(true)); err != nil {
		t.Fatal(err)
	}
}

func TestOldLeaderReturnsAfterErasure(t *testing.T) {
	testenv.SkipIfShort(t)
	t.Parallel()
	g := newRig(t, 3, demotest.Binary(t), false, nil)
	const address = "ada@patron.test"
	g.openChat(0, map[string]string{"email": address})

	old := g.leader()
	g.kill(old)
	appendUncommitted(t, g.nodes[old].dir, 5000) // more than a loop of snapshots would ever overtake

	dir := g.nodes[g.leader()].dir
	g.mustRun("erase", "--person", address, "--yes", "--dir", dir) // truncates the log

	g.ensureRunning(old)
	testenv.Eventually(t, "the old leader has installed a snapshot", func() bool {
		return strings.Contains(g.nodes[old].log.Tail(), "received snapshot")
	})
	if objections := g.agree(); objections != nil {
		t.Fatalf("nodes did not converge: %v", objections)
	}

	other := g.follower(0)
	if other == old {
		other = g.follower(1)
	}
	g.kill(other)
	g.openChat(old, nil) // the quorum now depends on the old leader
}

func TestLaggingFollowerDoesNotDenyNewChat(t *testing.T) {
	testenv.SkipIfShort(t)
	t.Parallel()
	g := newRig(t, 3, demotest.Binary(t), false, nil)
	follower := g.follower(0)
	others := []int{(follower + 1) % 3, (follower + 2) % 3}
	var p *demotest.Patron
	statusOf := func(chat string) int {
		status, _, err := p.Call(t.Context(), http.MethodGet, g.nodes[follower].url+"/api/v1/chats/"+chat+"/events?after=0", nil)
		if err != nil {
			t.Fatal(err)
		}
		return status
	}

	for range 3 {
		g.signal(follower, syscall.SIGSTOP)
		p = g.openChat(others[0], nil)
		g.signal(follower, syscall.SIGCONT)
		if got := statusOf(p.Chat); got != http.StatusOK && got != http.StatusServiceUnavailable {
			t.Errorf("a new chat: got status %d, want 200 or 503", got)
		}
	}

	testenv.Eventually(t, "an unknown chat is not found", func() bool { return statusOf("999") == http.StatusNotFound })
	for _, i := range others {
		g.kill(i)
	}
	testenv.Eventually(t, "a node that cannot catch up says so", func() bool { return statusOf("999") == http.StatusServiceUnavailable })
	if got := statusOf(p.Chat); got != http.StatusOK {
		t.Errorf("a known chat without a quorum: got status %d, want 200", got)
	}
}
