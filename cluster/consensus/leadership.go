// SPDX-License-Identifier: Apache-2.0

package consensus

import (
	"context"
	"errors"
	"sync"
	"time"

	"github.com/hashicorp/raft"

	"refdesk/cluster/desk"
	"refdesk/cluster/lib/lifetime"
)

// Leadership is a term in which this node leads and accepts commands.
type Leadership struct {
	term  desk.Term
	ctx   context.Context // ends with the leadership
	clock *clock
}

// Context returns a context that is cancelled when this node loses leadership.
func (l *Leadership) Context() context.Context { return l.ctx }

// Now returns the desk's time.
func (l *Leadership) Now() desk.Time { return l.clock.now() }

// leadWhenElected starts and stops the leader tasks as this node gains and loses leadership.
func (n *Node) leadWhenElected() {
	end := func() {}
	defer func() { end() }()

	retry := lifetime.NewFlag()
	for {
		leads := false
		select {
		case leads = <-n.raft.LeaderCh():
		case <-retry:
			leads = n.raft.State() == raft.Leader
		case <-n.ctx.Done():
			return
		}

		end()
		end = func() {}
		n.proposals.abandon()
		if !leads {
			continue
		}

		l, stop, err := n.becomeLeader()
		if err != nil {
			n.log.Debug("lost leadership right after election", "err", err)
			if n.raft.State() == raft.Leader && n.ctx.Err() == nil && !n.life.HasFailed() {
				retry.Set()
			}
			continue
		}

		end = n.startLeading(l, stop)
	}
}

// becomeLeader waits until this node has applied everything committed before its election, sets
// the clock, and begins a new desk or completes a forced recovery.
func (n *Node) becomeLeader() (*Leadership, context.CancelFunc, error) {
	barrier, err := n.appendAndWait(nil)
	if err != nil {
		return nil, nil, err
	}

	last, err := Get(n.ctx, n, desk.LastStamp)
	if err != nil {
		return nil, nil, err
	}

	l := &Leadership{term: desk.Term{Number: barrier.term}, clock: &clock{}}
	if err := n.startClock(l, last); err != nil {
		return nil, nil, err
	}
	if err := n.beginDesk(l); err != nil {
		return nil, nil, err
	}
	if err := n.finishRecovery(l); err != nil {
		return nil, nil, err
	}

	l.term.Start, err = Get(n.ctx, n, desk.CurrentCursor)
	if err != nil {
		return nil, nil, err
	}

	var stop context.CancelFunc
	l.ctx, stop = context.WithCancel(n.ctx)
	return l, stop, nil
}

// startLeading starts the leader tasks. The returned function stops them and waits for them.
func (n *Node) startLeading(l *Leadership, stop context.CancelFunc) (end func()) {
	n.log.Info("became leader", "term", l.term.Number)
	n.leadership.Store(l)
	n.leaderChanges.Broadcast()
	var work sync.WaitGroup
	own := []func(*Leadership){n.appendBatches, n.keepTime, n.checkDigests, n.padLog}
	for _, task := range append(own, n.host.LeaderTasks()...) {
		work.Go(func() { task(l) })
	}

	return func() {
		n.leadership.Store(nil)
		stop()
		n.leaderChanges.Broadcast()
		work.Wait()
		n.log.Info("lost leadership", "term", l.term.Number)
	}
}

// IsLeader reports whether this node leads and accepts commands.
func (n *Node) IsLeader() bool { return n.leadership.Load() != nil }

// HandOver transfers leadership before shutdown, sparing the cluster an election timeout.
func (n *Node) HandOver() {
	if n.port == nil || len(n.Voters()) < 2 || n.leadership.Swap(nil) == nil {
		return
	}
	ctx, cancel := context.WithTimeout(context.Background(), time.Second)
	defer cancel()
	if err := n.Resign(ctx); err != nil {
		n.log.Debug("transfer leadership", "err", err)
	}
}

// Resign transfers the leadership to another node. The election that follows doesn't count as a
// false alarm.
func (n *Node) Resign(ctx context.Context) error {
	n.elections.resignedTerm.Store(n.raft.CurrentTerm())
	return Await(ctx, n.raft.LeadershipTransfer())
}

// TimeoutFactor returns the current election timeout multiplier, normally 1.
func (n *Node) TimeoutFactor() int { return int(n.elections.factor.Load()) }

// Lead calls f whenever this node becomes the leader, until ctx ends. f's context ends with the
// term; f should return then, and isn't called again before it has. If f returns early, it isn't
// called again in that term. Lead returns the first error of f that isn't caused by the end of its
// term, or nil when ctx ends or the node stops.
func (n *Node) Lead(ctx context.Context, f func(ctx context.Context, term desk.Term) error) error {
	var served desk.Term
	for {
		changed := n.leaderChanges.Next()
		if l := n.leadership.Load(); l != nil && l.term != served {
			served = l.term
			if err := n.runForTerm(ctx, l, f); err != nil && ctx.Err() == nil && !HasCode(err, desk.Stopping) {
				return err
			}
			continue
		}

		select {
		case <-changed:
		case <-ctx.Done():
			return nil
		case <-n.ctx.Done():
			return nil
		}
	}
}

func (n *Node) runForTerm(ctx context.Context, l *Leadership, f func(ctx context.Context, term desk.Term) error) error {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	defer context.AfterFunc(l.ctx, cancel)()
	err := f(ctx, l.term)
	if l.ctx.Err() != nil && (errors.Is(err, context.Canceled) || HasCode(err, desk.NoQuorum)) {
		return nil // expected when leadership is lost
	}
	return err
}

// knownLeader is this node's view of the current leader.
type knownLeader struct {
	mu     sync.Mutex
	id     string
	ctx    context.Context // ends when another node leads
	cancel context.CancelFunc
}

// observeLeader returns a channel with a raft.LeaderObservation for each change of the leader from
// now on.
func observeLeader(r *raft.Raft) <-chan raft.Observation {
	changes := make(chan raft.Observation, 64)
	r.RegisterObserver(raft.NewObserver(changes, false, func(o *raft.Observation) bool {
		_, ok := o.Data.(raft.LeaderObservation)
		return ok
	}))
	return changes
}

// trackLeader follows changes of the leader.
func (n *Node) trackLeader() {
	changes := observeLeader(n.raft)
	for {
		n.updateLeader()
		if !lifetime.Wait(n.ctx, changes) {
			return
		}
	}
}

// updateLeader records the current leader and wakes goroutines that wait for a change.
func (n *Node) updateLeader() {
	_, current := n.raft.LeaderWithID()
	l := &n.leader
	l.mu.Lock()
	defer l.mu.Unlock()

	if l.ctx != nil && l.id == string(current) {
		return
	}
	if l.cancel != nil {
		l.cancel()
	}

	l.id = string(current)
	l.ctx, l.cancel = context.WithCancel(n.ctx)
	n.leaderChanges.Broadcast()
}

// Leader returns the id of the leader, "" if none is known, and a context that ends when that changes.
func (n *Node) Leader() (string, context.Context) {
	l := &n.leader
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.ctx == nil {
		return "", n.ctx
	}
	return l.id, l.ctx
}
