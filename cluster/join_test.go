// SPDX-License-Identifier: Apache-2.0

package cluster

import (
	"context"
	"errors"
	"sync"
	"testing"

	"github.com/hashicorp/go-hclog"
	"github.com/hashicorp/raft"

	"refdesk/cluster/desk"
)

// restorePause is a Raft logger that stalls a node between restoring a snapshot and adopting the
// snapshot's configuration, which is when Raft logs the restore's progress.
type restorePause struct {
	hclog.Logger
	resume chan struct{}
}

func (p restorePause) With(...any) hclog.Logger { return p }

func (p restorePause) Info(msg string, _ ...any) {
	if msg == "snapshot restore progress" {
		<-p.resume
	}
}

func TestCatchUpWaitsForRaftConfiguration(t *testing.T) {
	t.Parallel()
	pause := restorePause{hclog.NewNullLogger(), make(chan struct{})}
	d := startGrowable(t, 2, func(c *Config) {
		if c.ID == "n1" {
			c.Learning = true
			c.tune = func(r *raft.Config) { r.Logger = pause }
		}
	})
	resume := sync.OnceFunc(func() { close(pause.resume) })
	defer resume()

	// Without the start of the log, the leader has to send a snapshot.
	if err := errors.Join(d.nodes["n0"].Consensus.Purge(t.Context()), d.admit("n1")); err != nil {
		t.Fatal(err)
	}
	joining := d.open("n1")
	d.waitUntil("the snapshot is restored", func() bool { return joining.Consensus.Level() == desk.Level })
	if got := joining.Consensus.Servers(); len(got) > 0 {
		t.Fatalf("got the servers %v, want Raft to be stalled before it has any", got)
	}

	oneRound, cancel := context.WithCancel(t.Context())
	defer cancel()
	if err := joining.Members.CatchUp(oneRound, func(_, _ uint64) { cancel() }); !errors.Is(err, context.Canceled) {
		t.Errorf("without a configuration: got %v, want CatchUp to keep waiting", err)
	}

	resume()
	err := joining.Members.CatchUp(timeoutContext(t), func(_, _ uint64) {})
	if got := joining.Consensus.Servers(); err != nil || len(got) != 2 {
		t.Errorf("got %v and the servers %v, want both nodes", err, got)
	}
}
