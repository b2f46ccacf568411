// SPDX-License-Identifier: Apache-2.0

package consensus

import (
	"context"
	"encoding/binary"
	"log/slog"
	"sync/atomic"
	"time"

	"github.com/hashicorp/raft"

	"refdesk/cluster/wire"
)

// Hint kinds that distinguish a slow leader from a dead one. The payload is a term.
const (
	deposedHint    = "deposed"     // the sender lost leadership involuntarily but is alive
	falseAlarmHint = "false alarm" // the sender confirms that the deposed leader was only slow
)

// termHint is a received deposedHint or falseAlarmHint.
type termHint struct {
	kind, from string
	term       uint64
}

// elections keeps leadership stable when nodes are slow. It detects needless elections (false
// alarms) and scales Raft's timeouts according to backoff. See DESIGN.md.
type elections struct {
	id          string
	baseTimeout time.Duration
	log         *slog.Logger
	hints       chan termHint

	// Set before run.
	raft   *raft.Raft
	trans  raft.Transport
	send   func(wire.Hint) error
	reload func(change func(*raft.ReloadableConfig)) error

	resignedTerm atomic.Uint64 // last term in which this node started a leadership transfer
	factor       atomic.Int64  // current timeout multiplier

	// Only run uses these.
	backoff     backoff
	leader      string // last known leader; kept while there is none
	leaderSince time.Time
	ledTerm     uint64 // the last term in which this node led
}

func newElections(cfg Config) *elections {
	e := &elections{id: cfg.ID, baseTimeout: cfg.Election, log: cfg.Log, hints: make(chan termHint, 16)}
	e.factor.Store(1)
	return e
}

// receive passes a hint on to run. It never blocks.
func (e *elections) receive(from string, h wire.Hint) {
	if len(h.Data) != 8 {
		return
	}
	select {
	case e.hints <- termHint{kind: h.Kind, from: from, term: binary.BigEndian.Uint64(h.Data)}:
	default:
	}
}

// run handles leader changes and hints until ctx is done.
func (e *elections) run(ctx context.Context) {
	changes := observeLeader(e.raft)
	_, leader := e.raft.LeaderWithID()
	e.leaderChanged("", string(leader))
	for {
		e.setTimeouts()
		select {
		case o := <-changes:
			before := leader
			leader = o.Data.(raft.LeaderObservation).LeaderID
			e.leaderChanged(string(before), string(leader))
		case h := <-e.hints:
			e.handle(h)
		case <-time.After(e.backoff.untilDecay(time.Now())):
		case <-ctx.Done():
			return
		}
	}
}

// leaderChanged records the new leader ("" for none), and notifies the peers if this node was
// deposed.
func (e *elections) leaderChanged(before, current string) {
	if before == e.id && e.resignedTerm.Load() < e.ledTerm && e.raft.State() != raft.Shutdown {
		e.broadcast(deposedHint, e.ledTerm)
	}
	if current != "" {
		e.leader, e.leaderSince = current, time.Now()
	}
	if current == e.id {
		e.ledTerm = e.raft.CurrentTerm()
	}
}

// handle counts a false alarm. It ignores a deposed leader that reports long after it was replaced,
// because a longer timeout would not have prevented that election.
func (e *elections) handle(h termHint) {
	if h.kind == deposedHint {
		if h.from != e.leader && time.Since(e.leaderSince) > 2*e.baseTimeout {
			return
		}
		e.broadcast(falseAlarmHint, h.term)
	}
	if e.backoff.add(h.term, time.Now()) && h.term == e.ledTerm {
		e.campaign()
	}
}

// campaign starts an election immediately, unless a newer term has begun. Otherwise the followers
// would wait out their timeout for a leader that has stepped down. Raft has no API for this, so the
// node sends itself a TimeoutNow RPC.
func (e *elections) campaign() {
	if e.raft.CurrentTerm() != e.ledTerm || e.raft.State() != raft.Follower {
		return
	}
	request := &raft.TimeoutNowRequest{RPCHeader: raft.RPCHeader{ProtocolVersion: raft.ProtocolVersionMax}}
	err := e.trans.TimeoutNow(raft.ServerID(e.id), raft.ServerAddress(e.id), request, &raft.TimeoutNowResponse{})
	if err != nil {
		e.log.Debug("restart election", "err", err)
	}
}

// setTimeouts applies the backoff to Raft's timeouts. The leader keeps the base values: Raft
// derives the heartbeat interval from them, and with fewer heartbeats the lease would expire.
func (e *elections) setTimeouts() {
	factor := e.backoff.factor(time.Now())
	timeout := time.Duration(factor) * e.baseTimeout
	if e.factor.Swap(int64(factor)) != int64(factor) {
		e.log.Info("adjusting election timeouts", "timeout", timeout.String(), "usual", e.baseTimeout.String())
	}
	if e.leader == e.id {
		timeout = e.baseTimeout
	}

	err := e.reload(func(c *raft.ReloadableConfig) {
		c.HeartbeatTimeout = timeout
		c.ElectionTimeout = timeout
	})
	if err != nil {
		e.log.Error("set election timeouts", "err", err)
	}
}

func (e *elections) broadcast(kind string, term uint64) {
	if err := e.send(wire.Hint{Kind: kind, Data: binary.BigEndian.AppendUint64(nil, term)}); err != nil {
		e.log.Warn("notify peers", "err", err)
	}
}
