// SPDX-License-Identifier: Apache-2.0

package consensus

import (
	"io"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/hashicorp/raft"
)

// slowMachine takes a second to apply an entry.
type slowMachine struct {
	began   chan struct{}
	applied bool
}

func (m *slowMachine) Apply(*raft.Log) any {
	close(m.began)
	time.Sleep(time.Second)
	m.applied = true
	return nil
}

func (*slowMachine) Snapshot() (raft.FSMSnapshot, error) { return nil, raft.ErrNothingNewToSnapshot }
func (*slowMachine) Restore(io.ReadCloser) error         { return nil }

// The log is closed after Shutdown, so raft must have ended by then, also on a node that was
// silenced first.
func TestShutdownWaitsForRaft(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		conf := raft.DefaultConfig()
		conf.LocalID = "n0"
		conf.LogOutput = io.Discard
		store := raft.NewInmemStore()
		snaps := raft.NewInmemSnapshotStore()
		addr, trans := raft.NewInmemTransport("n0")
		if err := raft.BootstrapCluster(conf, store, store, snaps, trans, raft.Configuration{Servers: []raft.Server{{ID: "n0", Address: addr}}}); err != nil {
			t.Fatal(err)
		}

		machine := &slowMachine{began: make(chan struct{})}
		r, err := raft.NewRaft(conf, machine, store, store, snaps, trans)
		if err != nil {
			t.Fatal(err)
		}

		n := &Node{raft: r, shutdownRaft: sync.OnceValue(r.Shutdown)}
		<-r.LeaderCh()
		r.Apply([]byte("x"), 0)
		<-machine.began
		n.BeginShutdown()
		if err := n.Shutdown(); err != nil {
			t.Fatal(err)
		}
		if !machine.applied {
			t.Error("Shutdown returned while raft was still applying an entry")
		}
	})
}
