// SPDX-License-Identifier: Apache-2.0

package consensus

import (
	"errors"
	"fmt"
	"io"
	"slices"

	"github.com/hashicorp/raft"

	"refdesk/cluster/desk"
	"refdesk/cluster/internal/snapshot"
	"refdesk/cluster/raftlog"
	"refdesk/cluster/wire"
)

// stateMachine implements raft.FSM on the SQLite store. Raft calls it from one goroutine.
type stateMachine struct{ n *Node }

var _ raft.BatchingFSM = (*stateMachine)(nil)

// result is the outcome of applying a command on this node.
type result struct {
	reply   desk.Result
	refusal *desk.Error
	term    uint64
}

// Apply implements raft.FSM. Raft calls ApplyBatch instead.
func (m *stateMachine) Apply(l *raft.Log) any { return m.ApplyBatch([]*raft.Log{l})[0] }

// ApplyBatch applies several entries in one transaction, together with the index of the last one.
// It skips entries that the database contains already: after a start, raft begins at the newest
// marker, which is older than the database.
func (m *stateMachine) ApplyBatch(logs []*raft.Log) []any {
	out := make([]any, len(logs)) // raft's futures are not used
	m.n.notifier.notify()
	done := m.n.store.Applied().Index
	if m.n.life.HasFailed() || logs[len(logs)-1].Index <= done {
		return out
	}

	results := make([]result, len(logs))
	events, err := m.apply(logs, done, results)
	if errors.Is(err, desk.ErrDiverged) {
		err = m.explainDivergence(err)
	}
	if err != nil {
		m.n.life.Fail(err)
		return out
	}

	m.publish(events, len(logs))
	if slices.ContainsFunc(results, func(r result) bool { return r.refusal != nil }) {
		m.n.host.Refused()
	}

	for i, l := range logs {
		m.n.proposals.answer(l.Extensions, results[i])
	}
	return out
}

// explainDivergence adds advice to a desk.ErrDiverged, and the likely cause if one is known.
func (m *stateMachine) explainDivergence(err error) error {
	if versions := m.n.host.UnicodeDifference(); versions != "" {
		err = fmt.Errorf("%w, and the nodes' Unicode versions differ too (%s), which is the likely cause; "+
			"build refdesk with the same Go release for all nodes", err, versions)
	}
	return fmt.Errorf("%w; %s", err, raftlog.ReplaceAdvice)
}

// apply applies the entries after done and fills in their results.
func (m *stateMachine) apply(logs []*raft.Log, done uint64, results []result) ([]desk.Event, error) {
	tx, err := m.n.store.Begin()
	if err != nil {
		return nil, err
	}
	defer tx.Rollback()

	reporting := &reportingTx{tx, m.n.panics}
	mayBeBlank := m.n.Level() < desk.Floor
	var events []desk.Event
	for i, l := range logs {
		if l.Index <= done {
			continue
		}

		switch l.Type {
		case raft.LogConfiguration:
			tx.SetConfig(l.Index, l.Data)
		case raft.LogCommand:
			r, more, err := applyOne(reporting, l, mayBeBlank)
			if err == nil {
				err = m.n.checkLevelRaise(more)
			}
			if err != nil {
				return nil, fmt.Errorf("log entry %d: %w", l.Index, err)
			}

			results[i] = r
			events = append(events, more...)
		}

		tx.SetApplied(l.Index, l.Term)
	}

	if slices.ContainsFunc(events, needsFlush) {
		tx.WriteThrough()
	}
	return events, tx.Commit()
}

// applyOne applies a log entry. An error is fatal to the node. An empty entry is a new leader's
// barrier.
func applyOne(tx desk.Tx, l *raft.Log, mayBeBlank bool) (result, []desk.Event, error) {
	if len(l.Data) == 0 {
		return result{term: l.Term}, nil, nil
	}

	env, err := wire.ParseEnvelope(l.Data)
	if err != nil {
		return result{}, nil, err
	}

	if mayBeBlank && desk.FeatureLevel(tx) < desk.Floor && !beginsDesk(env.Command) {
		return result{}, nil, ErrBelowFloor
	}

	env.Term = l.Term
	res, events, err := desk.Apply(tx, env)
	refusal, refused := err.(*desk.Error) // not errors.As: a wrapped one means that the transaction failed
	if err != nil && !refused {
		return result{}, nil, err
	}
	return result{reply: res, refusal: refusal, term: l.Term}, events, nil
}

// publish passes the events to the host and wakes the subscribers.
func (m *stateMachine) publish(events []desk.Event, entries int) {
	m.n.entries.Add(uint64(entries))
	if len(events) > 0 {
		m.n.seq.Store(events[len(events)-1].Seq)
	}

	for _, e := range events {
		if e.Kind == desk.LevelRaised {
			m.n.level.Store(e.N)
		}
		m.n.host.Applied(e)
	}

	m.n.recent.add(events)
	m.n.topics.notify(events)
}

// Snapshot prepares a marker: the database itself is the snapshot. Entries from here on are
// encrypted with another key, so that the previous keys can be destroyed when the log is truncated.
func (m *stateMachine) Snapshot() (raft.FSMSnapshot, error) {
	// Raft counts the entries that ApplyBatch discarded as applied, and would skip them at the next
	// start if a snapshot covered them.
	if m.n.life.HasFailed() {
		return nil, Stopping()
	}

	m.n.wal.NewKey()
	return m.n.snaps.PrepareMarker(), nil
}

// Restore installs a snapshot received from the leader, unless the local database is newer.
func (m *stateMachine) Restore(from io.ReadCloser) error {
	path, ok := snapshot.ReceivedCopy(from)
	if !ok {
		return fmt.Errorf("cluster: a snapshot can't be read from a %T", from)
	}

	installed, err := m.n.store.Install(path)
	if err != nil {
		err = fmt.Errorf("install snapshot: %w", err)
		m.n.life.Fail(err)
		return err
	}

	if installed {
		m.n.installs.Add(1)
	}

	m.n.log.Info("received snapshot", "index", m.n.store.Applied().Index, "installed", installed)
	err = m.n.loadCursor(m.n.store.View)
	if levelErr := m.n.checkLevel(); err == nil && levelErr != nil {
		err = levelErr
		if m.n.ctx.Err() == nil { // errors during shutdown are not failures
			m.n.life.Fail(err)
		}
	}

	m.n.host.Replaced()
	m.n.topics.notifyAll()
	return err
}
