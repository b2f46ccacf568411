// SPDX-License-Identifier: Apache-2.0

package store

import (
	"bytes"
	"cmp"
	"database/sql/driver"
	"iter"
	"runtime"
	"slices"

	"refdesk/cluster/desk"
)

// source implements desk.ReadTx for one transaction.
type source struct {
	c   *conn
	err error

	overlay   overlay    // the changes that c does not see
	readCache *readCache // nil for the writer, which has its own cache
	index     uint64     // applied index of a View's snapshot
	rows      int        // rows read so far
}

// Fail keeps the first error.
func (s *source) Fail(err error) { s.err = cmp.Or(s.err, err) }

// Err returns the first error.
func (s *source) Err() error { return s.err }

// Get returns a record's encoding.
func (s *source) Get(t desk.Table, key string) (data []byte, ok bool) {
	if s.err != nil {
		return nil, false
	}
	if s.readCache == nil {
		return s.queryRecord(t, key)
	}

	data, ok, known := s.readCache.get(rowKey{t, key}, s.index)
	if known {
		return data, ok
	}

	data, ok = s.queryRecord(t, key)
	if s.err == nil {
		s.readCache.fill(rowKey{t, key}, data, ok, s.index)
	}
	return data, ok
}

// queryRecord reads a record from the pending changes or the database.
func (s *source) queryRecord(t desk.Table, key string) (data []byte, ok bool) {
	if c := s.overlay.record(t, key); c != nil {
		return c.data, c.ok
	}

	query := statement{text: "SELECT data FROM %t WHERE key=?", table: t}
	s.Fail(s.c.each(query, []driver.NamedValue{blobArg(1, key)}, func(row []driver.Value) {
		data = row[0].([]byte)
		ok = true
	}))
	return data, ok && s.err == nil
}

// Scan yields the records of a range. They are read before the first is yielded.
func (s *source) Scan(t desk.Table, r desk.Range) iter.Seq2[string, []byte] {
	return s.each(func() []scanRow {
		if s.readCache == nil {
			return s.queryRange(t, r)
		}

		rows, known := s.readCache.getScan(t, r, s.index)
		if known {
			return rows
		}

		rows = s.queryRange(t, r)
		if s.err == nil {
			s.readCache.fillScan(t, r, rows, s.index)
		}
		return rows
	})
}

// each yields what read finds, unless the transaction has failed.
func (s *source) each(read func() []scanRow) iter.Seq2[string, []byte] {
	return func(yield func(string, []byte) bool) {
		if s.err != nil {
			return
		}
		for _, f := range read() {
			s.maybeYield()
			if s.err != nil || !yield(f.value, f.data) {
				return
			}
		}
	}
}

// queryRange reads the records of a range from the pending changes and the database.
func (s *source) queryRange(t desk.Table, r desk.Range) (rows []scanRow) {
	s.mergeRange(t, r, s.overlay.changesIn(t, r), func(row scanRow) bool {
		rows = append(rows, row)
		return len(rows) != r.Limit
	})
	return rows
}

// mergeRange merges the changed rows of a range into the database's, and calls f with each record until
// it returns false. It ignores r.Limit.
func (s *source) mergeRange(t desk.Table, r desk.Range, changed []changedRow, f func(scanRow) bool) {
	more := true
	takeChanged := func() {
		if c := changed[0]; c.record != nil {
			more = f(scanRow{c.value, c.record.data})
		}
		changed = changed[1:]
	}

	precedes := -1
	if r.Desc {
		precedes = 1
	}

	query, args := scanQuery(t, r)
	s.Fail(s.c.eachWhile(query, args, func(row []driver.Value) bool {
		s.maybeYield()
		at, data, ok := s.storedRow(t, r.Index, row)
		for more && len(changed) > 0 && changed[0].compare(at) == precedes {
			takeChanged()
		}

		switch {
		case !more:
		case len(changed) > 0 && changed[0].position == at:
			takeChanged()
		case ok:
			more = f(scanRow{at.value, data})
		}
		return more
	}))

	for more && len(changed) > 0 {
		takeChanged()
	}
}

// storedRow decodes a row of scanQuery. An index row gets the pending version of its record, and ok is
// false if it has no record.
func (s *source) storedRow(t desk.Table, x desk.Index, row []driver.Value) (at position, data []byte, ok bool) {
	at.value = string(row[0].([]byte))
	data, ok = row[1].([]byte)
	if x == desk.ByKey {
		return at, data, ok
	}

	at.key = string(row[2].([]byte))
	if c := s.overlay.record(t, at.key); c != nil {
		return at, c.data, c.ok
	}
	return at, data, ok
}

// rowsPerYield is how many rows a reader processes between calls to runtime.Gosched. A full scan
// takes seconds and Go preempts only every 10 ms, which would delay a message at each goroutine
// that it passes. The writer never yields, because everything else waits for it.
const rowsPerYield = 64

func (s *source) maybeYield() {
	s.rows++
	if s.readCache != nil && s.rows%rowsPerYield == 0 {
		runtime.Gosched()
	}
}

// bounds returns a range as the half-open interval low ≤ value < high. high is nil if it has no end.
func bounds(r desk.Range) (low, high []byte) {
	low = []byte(r.Prefix)
	high = prefixEnd(r.Prefix)
	if r.After != "" {
		after := []byte(r.After)
		next := append(after, 0)
		if r.Desc && (high == nil || bytes.Compare(after, high) < 0) {
			high = after
		} else if !r.Desc && bytes.Compare(next, low) > 0 {
			low = next
		}
	}
	return low, high
}

// scanQuery returns the statement for a range. It has no limit, because pending deletions may hide some
// of its rows. SQLite reads only those that are fetched, since no scan needs sorting.
func scanQuery(t desk.Table, r desk.Range) (statement, []driver.NamedValue) {
	low, high := bounds(r)
	args := make([]driver.NamedValue, 1, 2)
	args[0] = blobArg(1, low)
	if high != nil {
		args = append(args, blobArg(2, high))
	}

	text := scanText(r.Index != desk.ByKey, high != nil, r.Desc)
	return statement{text, t, r.Index}, args
}

// scanText returns the SQL of a scan by key or by an index, with or without an upper end.
func scanText(indexed, bounded, desc bool) string {
	switch {
	case indexed && bounded && desc:
		return scanIndex + " AND i.value<?" + lastEntries
	case indexed && bounded:
		return scanIndex + " AND i.value<?" + firstEntries
	case indexed && desc:
		return scanIndex + lastEntries
	case indexed:
		return scanIndex + firstEntries
	case bounded && desc:
		return scanKeys + " AND key<?" + lastKeys
	case bounded:
		return scanKeys + " AND key<?" + firstKeys
	case desc:
		return scanKeys + lastKeys
	}
	return scanKeys + firstKeys
}

const (
	scanKeys  = "SELECT key, data FROM %t WHERE key>=?"
	firstKeys = " ORDER BY key"
	lastKeys  = " ORDER BY key DESC"

	scanIndex    = "SELECT i.value, t.data, i.key FROM %x i LEFT JOIN %t t ON t.key=i.key WHERE i.value>=?"
	firstEntries = " ORDER BY i.value, i.key"
	lastEntries  = " ORDER BY i.value DESC, i.key DESC"
)

// prefixEnd returns the first byte string after all those that start with prefix; nil if there is none.
func prefixEnd(prefix string) []byte {
	b := []byte(prefix)
	// bytes.TrimRight works on runes and would treat 0x80 to 0xff as the same invalid one.
	for len(b) > 0 && b[len(b)-1] == 0xff {
		b = b[:len(b)-1]
	}

	if len(b) == 0 {
		return nil
	}

	b[len(b)-1]++
	return b
}

// Tx is the transaction in which several log entries are applied. Only one is open at a time.
type Tx struct {
	source
	s       *Store
	before  *state
	applied Applied
	changed []rowKey

	writeThrough bool // Commit must flush
	spilled      bool // SQLite's transaction is a write transaction
	done         bool
}

// Begin opens the transaction.
func (s *Store) Begin() (*Tx, error) {
	if s.closed {
		return nil, ErrClosed
	}
	if err := s.Err(); err != nil {
		return nil, err
	}

	s.writing.Lock()
	if err := s.write.exec(statement{text: "BEGIN"}); err != nil {
		s.writing.Unlock()
		return nil, s.explain(err)
	}

	now := s.state.Load()
	next := overlay{now.overlay.pending, now.overlay.tx + 1}
	return &Tx{source: source{c: s.write, overlay: next}, s: s, before: now, applied: now.applied}, nil
}

// Put stores a record and changes its index rows.
func (t *Tx) Put(tb desk.Table, key string, data []byte, drop, add []desk.IndexEntry) {
	t.write(rowKey{tb, key}, slices.Clone(data), true, drop, add)
}

// Delete removes a record and its index rows.
func (t *Tx) Delete(tb desk.Table, key string, drop []desk.IndexEntry) {
	t.write(rowKey{tb, key}, nil, false, drop, nil)
}

func (t *Tx) write(id rowKey, data []byte, ok bool, drop, add []desk.IndexEntry) {
	if t.err != nil || t.done {
		return
	}

	t.s.cache.write(id, data, ok)
	t.changed = append(t.changed, id)
	t.writeThrough = t.writeThrough || writeThroughTables[id.table]

	t.Fail(t.overlay.set(tree{id.table, desk.ByKey}, position{value: id.key}, data, ok))
	for _, e := range drop {
		t.Fail(t.overlay.set(tree{id.table, e.Index}, position{e.Value, id.key}, nil, false))
	}
	for _, e := range add {
		t.Fail(t.overlay.set(tree{id.table, e.Index}, position{e.Value, id.key}, nil, true))
	}

	if t.overlay.size > spillSize {
		t.spill()
	}
}

func (t *Tx) exec(p statement, args ...driver.NamedValue) {
	if t.err == nil {
		t.Fail(t.c.exec(p, args...))
	}
}

// SetApplied records the last log entry that was applied.
func (t *Tx) SetApplied(index, term uint64) {
	t.applied.Index = index
	t.applied.Term = term
}

// SetConfig records the raft configuration (the list of members) that the log entry with this index set.
func (t *Tx) SetConfig(index uint64, config []byte) {
	t.applied.ConfigIndex = index
	t.applied.Config = config
	t.WriteThrough()
}

// ResetApplied resets the log position to zero, so that a new log can start from these records.
func (t *Tx) ResetApplied() { t.applied = Applied{Config: []byte{}} }

// Err returns the first read or write error, with advice for the administrator.
func (t *Tx) Err() error {
	if t.err == nil {
		return nil
	}
	return t.s.explain(t.err)
}

// Commit makes the transaction visible to readers, and usually leaves it pending. If a read or write
// failed, it rolls back and returns that error.
func (t *Tx) Commit() error {
	if t.done {
		return t.Err()
	}

	// A change that does not advance the index has no log entry, so only SQLite can keep it.
	advanced := t.applied.Index > t.before.applied.Index
	changed := len(t.changed) > 0 || t.applied.Index != t.before.applied.Index
	if changed {
		t.s.readCache.prepare(t.applied.Index)
	}

	commit := t.commitPending
	if !advanced || t.writeThrough || t.spilled || t.overlay.size > maxPendingSize {
		commit = t.commitToSQLite
	}

	next := commit()
	if t.err != nil {
		t.Rollback()
		return t.Err()
	}

	t.done = true
	if changed {
		t.s.readCache.publish(t.applied.Index, t.changed, t.s.cache)
	}
	t.s.state.Store(next)
	if !t.spilled && t.before.applied.Index == t.before.base {
		t.s.flushDue.Set()
	}

	t.s.cache.trim()
	t.s.writing.Unlock()
	return nil
}

// commitPending leaves the changes in memory, and returns the new state.
func (t *Tx) commitPending() *state {
	if t.err == nil {
		t.Fail(t.s.reached.advance(t.applied))
	}
	t.exec(statement{text: "ROLLBACK"}) // ends the read transaction
	return &state{overlay: t.overlay, applied: t.applied, base: t.before.base, generation: t.before.generation}
}

// commitToSQLite commits all pending changes together with the log position, and returns the new state.
func (t *Tx) commitToSQLite() *state {
	t.spill()
	t.exec(statement{text: "UPDATE applied SET idx=?1, term=?2, config_idx=?3, config=?4, kept=?1"},
		intArg(1, int64(t.applied.Index)), intArg(2, int64(t.applied.Term)), intArg(3, int64(t.applied.ConfigIndex)), blobArg(4, t.applied.Config))
	t.exec(statement{text: "COMMIT"})
	t.s.countWrittenPages()
	return &state{overlay: t.overlay, applied: t.applied, base: t.applied.Index, generation: t.before.generation + 1}
}

// Rollback rolls the transaction back. Earlier ones stay pending. After Commit it does nothing.
func (t *Tx) Rollback() {
	if t.done {
		return
	}

	t.done = true
	t.s.cache = newWriteCache()
	t.before.overlay.discard(t.overlay.tx)
	t.Fail(t.c.exec(statement{text: "ROLLBACK"}))
	t.s.state.Store(t.before)
	t.s.writing.Unlock()
}
