// SPDX-License-Identifier: Apache-2.0

package store

import (
	"context"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/lib/lifetime"
)

// Pending changes are flushed when they reach a size or an age. These limits bound the memory, how
// long a flush blocks the writer, and how much of the log is replayed after a crash.
const (
	maxPendingSize = 1 << 20 // bytes
	maxPendingAge  = time.Second

	// spillSize is the size at which a transaction writes the changes to SQLite before it commits.
	spillSize = 2 * maxPendingSize
)

// writeThroughTables hold the keys, the certificates and the members. Their changes are never left
// pending, because a node needs them before it can open its log or reach its peers.
var writeThroughTables = map[desk.Table]bool{"deskkey": true, "authority": true, "certificate": true, "node": true, "join": true}

// state is what the last commit left. It is immutable.
type state struct {
	overlay overlay
	applied Applied
	base    uint64 // the applied index in SQLite, on which the overlay builds

	// generation counts SQLite's commits, so that a connection can tell whether its read transaction is
	// current. It is unknownGeneration while a write transaction is open, which may have committed.
	generation uint64
}

// unknownGeneration matches no read transaction.
const unknownGeneration = 0

// Flush commits the pending changes to SQLite, without syncing them. If that fails, so does the store.
// The caller must not be in a transaction or a View.
func (s *Store) Flush() error {
	s.swap.RLock()
	defer s.swap.RUnlock()
	return s.flush()
}

// flush is Flush for a caller that holds swap.
func (s *Store) flush() error {
	if s.closed {
		return ErrClosed
	}
	if now := s.state.Load(); now.applied.Index == now.base {
		return nil
	}

	tx, err := s.Begin()
	if err == nil {
		tx.WriteThrough()
		err = tx.Commit()
	}
	if err != nil {
		s.fail(err)
	}
	return err
}

// flushLoop flushes changes that have been pending for maxPendingAge.
func (s *Store) flushLoop(ctx context.Context) {
	for lifetime.Wait(ctx, s.flushDue) && lifetime.Sleep(ctx, maxPendingAge) {
		if err := s.Flush(); err != nil {
			return // Failed reports it
		}
	}
}

// WriteThrough makes Commit flush this transaction and all earlier ones to SQLite.
func (t *Tx) WriteThrough() { t.writeThrough = true }

// spill moves the pending changes into an SQLite write transaction. Readers keep using the old
// overlay until Commit has committed that.
func (t *Tx) spill() {
	if t.err == nil && !t.spilled {
		t.spilled = true
		committing := *t.before
		committing.generation = unknownGeneration
		t.s.state.Store(&committing)

		t.Fail(t.s.readers.endIdle())
		t.exec(statement{text: "ROLLBACK"}) // SQLite does not wait for the lock when it upgrades a read transaction
		t.exec(statement{text: "BEGIN IMMEDIATE"})
	}

	if t.err == nil {
		t.Fail(t.overlay.writeTo(t.c))
	}
	t.overlay.pending = newPending()
}
