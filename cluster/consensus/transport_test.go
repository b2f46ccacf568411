// SPDX-License-Identifier: Apache-2.0

package consensus

import (
	"testing"
	"testing/synctest"
	"time"

	"github.com/hashicorp/raft"
)

// stuck is a pipeline that takes nothing until it is closed.
type stuck struct {
	raft.AppendPipeline
	closed chan struct{}
}

func (s *stuck) AppendEntries(*raft.AppendEntriesRequest, *raft.AppendEntriesResponse) (raft.AppendFuture, error) {
	<-s.closed
	return nil, raft.ErrPipelineShutdown
}

func (s *stuck) Close() error {
	close(s.closed)
	return nil
}

func TestAStuckPipelineClosesItself(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		p := &pipeline{AppendPipeline: &stuck{closed: make(chan struct{})}, notifier: &logNotifier{}}
		if _, err := p.AppendEntries(&raft.AppendEntriesRequest{}, nil); err != raft.ErrPipelineShutdown {
			t.Errorf("it ended with %v", err)
		}
	})
}

// sent is a pipeline that counts.
type sent struct {
	raft.AppendPipeline
	n int
}

func (s *sent) AppendEntries(*raft.AppendEntriesRequest, *raft.AppendEntriesResponse) (raft.AppendFuture, error) {
	s.n++
	return nil, nil
}

func TestPipelineSkipsRedundantAppends(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		to := &sent{}
		p := &pipeline{AppendPipeline: to, notifier: &logNotifier{}}
		entry := []*raft.Log{{Index: 7}}
		for _, step := range []struct {
			what    string
			entries []*raft.Log
			commit  uint64
			after   time.Duration
			sent    bool
		}{
			{what: "the first", commit: 6, sent: true},
			{what: "the same again", commit: 6},
			{what: "an entry", entries: entry, commit: 6, sent: true},
			{what: "that it is committed", commit: 7, sent: true},
			{what: "the same again", commit: 7, after: idleAppendInterval / 2},
			{what: "the same after a while", commit: 7, after: idleAppendInterval, sent: true},
		} {
			time.Sleep(step.after)
			before := to.n
			if _, err := p.AppendEntries(&raft.AppendEntriesRequest{Entries: step.entries, LeaderCommitIndex: step.commit}, nil); err != nil {
				t.Fatal(err)
			}
			if got := to.n > before; got != step.sent {
				t.Errorf("%s: sent %v", step.what, got)
			}
		}
	})
}

// A sender with nothing new to say sleeps until there is news or the node ends, and never misses any.
func TestPipelineBlocksUntilLogChanges(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		n := &logNotifier{}
		p := &pipeline{AppendPipeline: &sent{}, notifier: n}
		took := func(what string, want time.Duration) {
			t.Helper()
			began := time.Now()
			if _, err := p.AppendEntries(&raft.AppendEntriesRequest{}, nil); err != nil {
				t.Fatal(err)
			}
			if got := time.Since(began); got != want {
				t.Errorf("%s: %s, want %s", what, got, want)
			}
		}

		p.lastSent = time.Now()
		const soon = 10 * time.Millisecond
		time.AfterFunc(soon, n.notify)
		took("news while it sleeps", soon)
		took("news since it looked", 0)
		took("nothing", idleAppendInterval-soon)
		p.lastSent = time.Now()
		n.close()
		took("the end", 0)
		took("after the end", 0)
	})
}
