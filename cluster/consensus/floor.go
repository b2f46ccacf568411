// SPDX-License-Identifier: Apache-2.0

package consensus

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/hashicorp/raft"

	"refdesk/cluster/desk"
	"refdesk/cluster/raftlog"
	"refdesk/cluster/wire"
)

// Raft never runs on records below desk.Floor, for which this binary has no rules. The exception is
// a blank database, to which a new desk's first command gives that level.

// FloorRelease is the release whose feature level is desk.Floor.
const FloorRelease = "0.17.0"

// ErrBelowFloor means that a node has met data that only a conversion can open.
var ErrBelowFloor = fmt.Errorf("the desk's data is from before feature level %d and must be converted; start this node again", desk.Floor)

// beginDesk commits a new desk's first command.
func (n *Node) beginDesk(l *Leadership) error {
	if n.Level() >= desk.Floor {
		return nil
	}
	return n.commitDirectly(desk.Request{Actor: n.Self(), Command: &desk.RaiseLevel{Level: desk.Floor}}, l.Now())
}

// beginsDesk reports whether a command can be applied to a blank database.
func beginsDesk(x desk.Command) bool {
	raise, ok := x.(*desk.RaiseLevel)
	return ok && raise.Level >= desk.Floor
}

// isCommand reports whether an entry has a command. An empty one is a new leader's barrier.
func isCommand(l *raft.Log) bool { return l.Type == raft.LogCommand && len(l.Data) > 0 }

// BeginsBelowFloor reports whether a log goes back to the desk's first command, and that was written
// below desk.Floor. A blank node cannot replay such a log.
func BeginsBelowFloor(w *raftlog.Log) (bool, error) {
	first, last, err := w.Bounds()
	if err != nil || first != 1 {
		return false, err
	}

	for i := first; i <= last; i++ {
		var l raft.Log
		if err := w.Read(i, &l); err != nil {
			return false, fmt.Errorf("the log in %s is damaged: entry %d: %w; %s", w.Dir(), i, err, raftlog.ReplaceAdvice)
		}
		if isCommand(&l) {
			env, err := wire.ParseEnvelope(l.Data)
			return err == nil && !beginsDesk(env.Command), err
		}
	}
	return false, nil
}

// BelowFloor reports whether the data must be converted before Raft can run.
func (s *StoppedNode) BelowFloor() (below bool, err error) {
	blank := false
	err = s.Store.View(context.Background(), func(src desk.ReadTx) error {
		blank = desk.IsBlank(src)
		below = desk.FeatureLevel(src) < desk.Floor
		return nil
	})

	if err == nil && blank {
		return BeginsBelowFloor(s.Log)
	}
	return below, err
}

// ErrDoubtfulTail means that converting the end of a log might change what the desk has acknowledged.
var ErrDoubtfulTail = errors.New("this release can't safely apply the end of the log, which an earlier release wrote")

// maxUnappliedSpan is the longest time that the commands in flight at an orderly stop can span.
const maxUnappliedSpan = 5 * time.Second

// Replay runs desk.Migrate in tx, whose records end at the entry after, with the rest of this node's
// log. orderly means that tx has every command that any node had applied. It returns the names of
// the refused commands.
//
// Below desk.Floor, today's rules may decide otherwise than those under which a command was logged.
// That is harmless if it was never acknowledged. In any other case, Replay returns ErrDoubtfulTail
// if a command is refused, or takes a number that an email may already carry.
func (s *StoppedNode) Replay(tx desk.Tx, after uint64, orderly bool) (refused []string, err error) {
	var tail []desk.Envelope
	err = s.eachEntry(after, func(l *raft.Log) error {
		if !isCommand(l) {
			return nil
		}

		env, err := wire.ParseEnvelope(l.Data)
		env.Term = l.Term
		tail = append(tail, env)
		return err
	})
	if err != nil {
		return nil, err
	}

	sameRules := desk.FeatureLevel(tx) >= desk.Floor || desk.BeginsAtFloor(tx, tail)
	replay, err := desk.Migrate(tx, tail)
	if err != nil || sameRules || len(tail) == 0 {
		return replay.Refused, err
	}

	unacknowledged := orderly && tail[len(tail)-1].Stamp.Sub(tail[0].Stamp).Abs() <= maxUnappliedSpan
	switch {
	case unacknowledged:
	case len(replay.Refused) > 0:
		names := slices.Compact(slices.Sorted(slices.Values(replay.Refused)))
		return nil, fmt.Errorf("%w: it would refuse commands that may have been acknowledged (%s)", ErrDoubtfulTail, strings.Join(names, ", "))
	case replay.Numbered:
		return nil, fmt.Errorf("%w: it might renumber chats or tickets whose numbers have been sent by email", ErrDoubtfulTail)
	}
	return replay.Refused, nil
}
