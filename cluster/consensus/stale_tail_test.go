// SPDX-License-Identifier: Apache-2.0

package consensus

import (
	"errors"
	"io"
	"log/slog"
	"strings"
	"testing"
	"time"

	"github.com/hashicorp/raft"

	"refdesk/cluster/lib/testenv"
	"refdesk/cluster/raftlog"
)

// discardingFSM accepts any entry and any snapshot.
type discardingFSM struct{}

func (discardingFSM) Apply(*raft.Log) any                 { return nil }
func (discardingFSM) Restore(io.ReadCloser) error         { return nil }
func (discardingFSM) Snapshot() (raft.FSMSnapshot, error) { return nil, errors.New("not supported") }

// startFollower starts Raft without peers, and returns its log and a transport from which to lead it.
func startFollower(t *testing.T) (*cachedLog, *raft.InmemTransport) {
	t.Helper()
	wal, err := raftlog.Open(raftlog.Options{Dir: t.TempDir(), Log: slog.New(slog.DiscardHandler)}, func(error) {})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = wal.Close(false) })

	log := newCachedLog(wal, &logNotifier{})
	log.snapshots = raft.NewInmemSnapshotStore()

	_, follower := raft.NewInmemTransport("follower")
	_, leader := raft.NewInmemTransportWithTimeout("leader", testenv.Timeout)
	leader.Connect("follower", follower)

	conf := raft.DefaultConfig()
	conf.LocalID = "follower"
	conf.LogOutput = io.Discard
	conf.SnapshotInterval = time.Hour
	r, err := raft.NewRaft(conf, discardingFSM{}, log, wal, log.snapshots, follower)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = r.Shutdown().Error() })
	return log, leader
}

func TestSnapshotKeepsTheEntriesThatFollowIt(t *testing.T) {
	const last = 10 // all entries are from term 1

	for _, test := range []struct {
		name        string
		first       uint64 // of the follower's log
		index, term uint64 // of the snapshot
		wantKept    bool
	}{
		{"the log has the snapshot's entry", 1, 5, 1, true},
		{"the log starts after it", 6, 5, 1, true},
		{"the log has another entry there", 1, 5, 2, false},
		{"the log ends before it", 1, last + 5, 1, false},
	} {
		t.Run(test.name, func(t *testing.T) {
			log, leader := startFollower(t)
			header := raft.RPCHeader{ProtocolVersion: raft.ProtocolVersionMax, ID: []byte("leader"), Addr: []byte("leader")}
			assertAppends := func(request raft.AppendEntriesRequest) {
				t.Helper()
				request.RPCHeader = header
				request.Term = 2

				var response raft.AppendEntriesResponse
				if err := leader.AppendEntries("follower", "follower", &request, &response); err != nil || !response.Success {
					t.Fatalf("append: got %+v, %v; want success", response, err)
				}
			}

			var entries []*raft.Log
			for i := test.first; i <= last; i++ {
				entries = append(entries, &raft.Log{Index: i, Term: 1, Data: []byte("x")})
			}
			assertAppends(raft.AppendEntriesRequest{Entries: entries})

			request := raft.InstallSnapshotRequest{
				RPCHeader: header, SnapshotVersion: raft.SnapshotVersionMax, Term: 2, LastLogIndex: test.index, LastLogTerm: test.term,
				Configuration: raft.EncodeConfiguration(raft.Configuration{}),
			}
			var response raft.InstallSnapshotResponse
			if err := leader.InstallSnapshot("follower", "follower", &request, &response, strings.NewReader("")); err != nil || !response.Success {
				t.Fatalf("install: got %+v, %v; want success", response, err)
			}

			if test.wantKept { // Raft panics if it has lost what it now applies
				assertAppends(raft.AppendEntriesRequest{PrevLogEntry: last, PrevLogTerm: 1, LeaderCommitIndex: last})
			}
			if got, err := log.LastIndex(); err != nil || (got == last) != test.wantKept {
				t.Errorf("the log ends at %d (%v); want it kept: %t", got, err, test.wantKept)
			}
		})
	}
}
