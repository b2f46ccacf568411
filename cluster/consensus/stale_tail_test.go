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

	"refdesk/cluster/raftlog"
)

// discardingFSM accepts any entry and any snapshot.
type discardingFSM struct{}

func (discardingFSM) Apply(*raft.Log) any                 { return nil }
func (discardingFSM) Restore(io.ReadCloser) error         { return nil }
func (discardingFSM) Snapshot() (raft.FSMSnapshot, error) { return nil, errors.New("not supported") }

// ledFollower is a Raft without peers, which a test leads in term 2.
type ledFollower struct {
	t        *testing.T
	raft     *raft.Raft
	log      *cachedLog
	address  raft.ServerAddress
	leader   *raft.NetworkTransport
	failures chan error
}

var leaderHeader = raft.RPCHeader{ProtocolVersion: raft.ProtocolVersionMax, ID: []byte("leader"), Addr: []byte("leader")}

// tailEnd is the last index of a ledFollower's log.
const tailEnd = 10

// startFollower returns a follower whose log has entries of term 1 from first to tailEnd.
func startFollower(t *testing.T, first uint64) *ledFollower {
	t.Helper()
	wal, err := raftlog.Open(raftlog.Options{Dir: t.TempDir(), Log: slog.New(slog.DiscardHandler)}, func(error) {})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = wal.Close(false) })

	f := &ledFollower{t: t, leader: listen(t), failures: make(chan error, 1)}
	t.Cleanup(func() { _ = f.leader.Close() })
	f.log = newCachedLog(wal, &logNotifier{}, func(err error) { f.failures <- err })
	f.log.snapshots = raft.NewInmemSnapshotStore()

	follower := newTransport(f.log, nil, listen(t))
	f.address = follower.LocalAddr()

	conf := raft.DefaultConfig()
	conf.LocalID = "follower"
	conf.LogOutput = io.Discard
	conf.SnapshotInterval = time.Hour
	f.raft, err = raft.NewRaft(conf, discardingFSM{}, f.log, wal, f.log.snapshots, follower)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = f.raft.Shutdown().Error() })

	var entries []*raft.Log
	for i := first; i <= tailEnd; i++ {
		entries = append(entries, &raft.Log{Index: i, Term: 1, Data: []byte("x")})
	}
	f.assertAppend(raft.AppendEntriesRequest{Entries: entries}, true)
	return f
}

func (f *ledFollower) assertAppend(request raft.AppendEntriesRequest, wantSuccess bool) {
	f.t.Helper()
	request.RPCHeader = leaderHeader
	request.Term = 2

	var response raft.AppendEntriesResponse
	if err := f.leader.AppendEntries("follower", f.address, &request, &response); err != nil || response.Success != wantSuccess {
		f.t.Fatalf("append: got %+v, %v; want success: %t", response, err, wantSuccess)
	}
}

func (f *ledFollower) install(index, term uint64) {
	f.t.Helper()
	request := raft.InstallSnapshotRequest{
		RPCHeader: leaderHeader, SnapshotVersion: raft.SnapshotVersionMax, Term: 2, LastLogIndex: index, LastLogTerm: term,
		Configuration: raft.EncodeConfiguration(raft.Configuration{}),
	}

	var response raft.InstallSnapshotResponse
	if err := f.leader.InstallSnapshot("follower", f.address, &request, &response, strings.NewReader("")); err != nil || !response.Success {
		f.t.Fatalf("install: got %+v, %v; want success", response, err)
	}
}

func TestSnapshotKeepsTheEntriesThatFollowIt(t *testing.T) {
	for _, test := range []struct {
		name        string
		first       uint64 // of the follower's log
		index, term uint64 // of the snapshot
		wantKept    bool
	}{
		{"the log has the snapshot's entry", 1, 5, 1, true},
		{"the log starts after it", 6, 5, 1, true},
		{"the log has another entry there", 1, 5, 2, false},
		{"the log ends before it", 1, tailEnd + 5, 1, false},
	} {
		t.Run(test.name, func(t *testing.T) {
			f := startFollower(t, test.first)
			f.install(test.index, test.term)

			if test.wantKept { // Raft panics if it has lost what it now applies
				f.assertAppend(raft.AppendEntriesRequest{PrevLogEntry: tailEnd, PrevLogTerm: 1, LeaderCommitIndex: tailEnd}, true)
			}
			if got, err := f.log.LastIndex(); err != nil || (got == tailEnd) != test.wantKept {
				t.Errorf("the log ends at %d (%v); want it kept: %t", got, err, test.wantKept)
			}
			if len(f.failures) > 0 {
				t.Errorf("the node stopped: %v", <-f.failures)
			}
		})
	}
}

func TestAppendAfterSnapshotReplacesStaleTail(t *testing.T) {
	f := startFollower(t, 6)
	f.install(5, 1)
	entries := []*raft.Log{{Index: 6, Term: 2, Data: []byte("y")}}

	f.assertAppend(raft.AppendEntriesRequest{PrevLogEntry: 5, PrevLogTerm: 2, Entries: entries}, false)
	f.assertAppend(raft.AppendEntriesRequest{PrevLogEntry: 5, PrevLogTerm: 1, Entries: entries, LeaderCommitIndex: 6}, true)

	var entry raft.Log
	last, err := f.log.LastIndex()
	if err := errors.Join(err, f.log.GetLog(6, &entry)); err != nil || last != 6 || string(entry.Data) != "y" {
		t.Errorf("the log ends at %d with %q (%v); want the leader's entry 6", last, entry.Data, err)
	}
}

func TestAppendDoesNotCommitStaleTail(t *testing.T) {
	f := startFollower(t, 1)
	f.assertAppend(raft.AppendEntriesRequest{PrevLogEntry: 5, PrevLogTerm: 1, LeaderCommitIndex: 8}, true)

	if got := f.raft.CommitIndex(); got != 5 {
		t.Errorf("entries up to %d are committed; want 5, since the rest may not be the leader's", got)
	}
}

func TestSnapshotBeforeMembershipChangeStopsNode(t *testing.T) {
	f := startFollower(t, 1)
	change := &raft.Log{Index: tailEnd + 1, Term: 2, Type: raft.LogConfiguration, Data: raft.EncodeConfiguration(raft.Configuration{})}
	f.assertAppend(raft.AppendEntriesRequest{PrevLogEntry: tailEnd, PrevLogTerm: 1, Entries: []*raft.Log{change}}, true)
	f.install(5, 1)

	if len(f.failures) == 0 || !errors.Is(<-f.failures, errMembersBehind) {
		t.Error("the node goes on with the snapshot's members")
	}
	if last, err := f.log.LastIndex(); err != nil || last != change.Index {
		t.Errorf("the log ends at %d (%v); want the change kept for the restart", last, err)
	}
}
