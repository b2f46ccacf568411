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

// The kinds of the hints with which nodes tell a slow leader from a dead one. Both carry a term.
const (
	deposedHint    = "deposed"     // the sender lost the leadership against its will, and is alive
	falseAlarmHint = "false alarm" // the sender heard that so soon that the leader was only slow
)

// termHint is a hint of one of these kinds that has arrived.
type termHint struct {
	kind, from string
	term       uint64
}

// elections keeps a desk calm whose nodes are slow: it finds the false alarms, and sets raft's timeouts as backoff says. DESIGN.md
// explains why it takes these steps.
type elections struct {
	id    string
	usual time.Duration // timeout of a calm desk
	log   *slog.Logger
	hints chan termHint

	// Set before run.
	raft   *raft.Raft
	trans  raft.Transport
	send   func(wire.Hint) error
	reload func(change func(*raft.ReloadableConfig)) error

	resigned atomic.Uint64 // the last term in which this node offered the leadership to others
	factor   atomic.Int64  // what backoff said last

	// Only run uses these.
	backoff backoff
	leader  string    // the last one known, even if it has been given up
	since   time.Time // when it became known
	led     uint64    // the last term in which this node led
}

func newElections(cfg Config) *elections {
	e := &elections{id: cfg.ID, usual: cfg.Election, log: cfg.Log, hints: make(chan termHint, 16)}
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

// run follows the leaders and the hints until ctx ends.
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
		case <-time.After(e.backoff.nextStep(time.Now())):
		case <-ctx.Done():
			return
		}
	}
}

// leaderChanged notes who leads, and tells the others if this node was deposed. "" is nobody.
func (e *elections) leaderChanged(before, now string) {
	if before == e.id && e.resigned.Load() < e.led && e.raft.State() != raft.Shutdown {
		e.tell(deposedHint, e.led)
	}
	if now != "" {
		e.leader, e.since = now, time.Now()
	}
	if now == e.id {
		e.led = e.raft.CurrentTerm()
	}
}

// handle counts a false alarm. A leader that speaks up long after it was replaced was as good as dead: no timeout would have waited for it.
func (e *elections) handle(h termHint) {
	if h.kind == deposedHint {
		if h.from != e.leader && time.Since(e.since) > 2*e.usual {
			return
		}
		e.tell(falseAlarmHint, h.term)
	}
	if e.backoff.add(h.term, time.Now()) && h.term == e.led {
		e.standAgain()
	}
}

// standAgain starts an election at once, unless one has begun since this node's term. The others would wait for a leader who has
// stepped down. Raft has no method for this, so the node sends itself the request with which a leader hands over.
func (e *elections) standAgain() {
	if e.raft.CurrentTerm() != e.led || e.raft.State() != raft.Follower {
		return
	}
	request := &raft.TimeoutNowRequest{RPCHeader: raft.RPCHeader{ProtocolVersion: raft.ProtocolVersionMax}}
	if err := e.trans.TimeoutNow(raft.ServerID(e.id), raft.ServerAddress(e.id), request, &raft.TimeoutNowResponse{}); err != nil {
		e.log.Debug("stand for election again", "err", err)
	}
}

// setTimeouts gives raft the timeouts that are due. The leader keeps the usual ones, because raft spaces its heartbeats by them, and
// with fewer heartbeats its lease would run out.
func (e *elections) setTimeouts() {
	factor := e.backoff.factor(time.Now())
	timeout := time.Duration(factor) * e.usual
	if e.factor.Swap(int64(factor)) != int64(factor) {
		e.log.Info("the nodes change how long they wait for a slow leader", "timeout", timeout.String(), "usual", e.usual.String())
	}
	if e.leader == e.id {
		timeout = e.usual
	}
	if err := e.reload(func(c *raft.ReloadableConfig) { c.HeartbeatTimeout, c.ElectionTimeout = timeout, timeout }); err != nil {
		e.log.Error("set the timeouts of elections", "err", err)
	}
}

func (e *elections) tell(kind string, term uint64) {
	if err := e.send(wire.Hint{Kind: kind, Data: binary.BigEndian.AppendUint64(nil, term)}); err != nil {
		e.log.Warn("tell the other nodes", "err", err)
	}
}
