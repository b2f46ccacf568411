// SPDX-License-Identifier: Apache-2.0

package store

import (
	"bytes"
	"cmp"
	"database/sql/driver"
	"errors"
	"iter"
	"runtime"

	"refdesk/cluster/desk"
)

// source implements desk.ReadTx for one transaction.
type source struct {
	c   *conn
	err error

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

// queryRecord reads a record from the database.
func (s *source) queryRecord(t desk.Table, key string) (data []byte, ok bool) {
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

// queryRange reads the records of a range from the database.
func (s *source) queryRange(t desk.Table, r desk.Range) (rows []scanRow) {
	query, args := scanQuery(t, r)
	s.Fail(s.c.each(query, args, func(row []driver.Value) {
		rows = append(rows, scanRow{string(row[0].([]byte)), row[1].([]byte)})
		s.maybeYield()
	}))
	return rows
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

// scanQuery returns the statement for a range, with the half-open interval low ≤ value < high.
func scanQuery(t desk.Table, r desk.Range) (statement, []driver.NamedValue) {
	low := []byte(r.Prefix)
	high := prefixEnd(r.Prefix)
	if r.After != "" {
		after := []byte(r.After)
		next := append(after, 0)
		if r.Desc && (high == nil || bytes.Compare(after, high) < 0) {
			high = after
		} else if !r.Desc && bytes.Compare(next, low) > 0 {
			low = next
		}
	}

	args := make([]driver.NamedValue, 1, 3)
	args[0] = blobArg(1, low)
	if high != nil {
		args = append(args, blobArg(2, high))
	}

	limit := int64(-1)
	if r.Limit > 0 {
		limit = int64(r.Limit)
	}
	text := scanText(r.Index != desk.ByKey, high != nil, r.Desc)
	return statement{text, t, r.Index}, append(args, intArg(len(args)+1, limit))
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
	addEntry = "INSERT OR IGNORE INTO %x (value, key) VALUES (?,?)"

	// SQLite plans with the value of a bare "LIMIT ?", and so compiles the statement again at each use.
	limitClause = " LIMIT CAST(? AS INTEGER)"

	scanKeys  = "SELECT key, data FROM %t WHERE key>=?"
	firstKeys = " ORDER BY key" + limitClause
	lastKeys  = " ORDER BY key DESC" + limitClause

	scanIndex    = "SELECT i.value, t.data FROM %x i CROSS JOIN %t t ON t.key=i.key WHERE i.value>=?"
	firstEntries = " ORDER BY i.value, i.key" + limitClause
	lastEntries  = " ORDER BY i.value DESC, i.key DESC" + limitClause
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
	done    bool
	applied Applied
	changed []rowKey
}

// Begin opens the transaction.
func (s *Store) Begin() (*Tx, error) {
	if s.closed {
		return nil, ErrClosed
	}
	if err := s.checkpointFailure(); err != nil {
		return nil, err
	}

	s.writing.Lock()
	if err := errors.Join(s.readers.endIdle(), s.write.exec(statement{text: "BEGIN IMMEDIATE"})); err != nil {
		s.writing.Unlock()
		return nil, s.explain(err)
	}
	return &Tx{source: source{c: s.write}, s: s, applied: s.Applied()}, nil
}

// Put stores a record and changes its index rows.
func (t *Tx) Put(tb desk.Table, key string, data []byte, drop, add []desk.IndexEntry) {
	t.s.cache.write(rowKey{tb, key}, data, true)
	t.changed = append(t.changed, rowKey{tb, key})
	t.drop(tb, key, drop)
	for _, e := range add {
		t.exec(statement{addEntry, tb, e.Index}, blobArg(1, e.Value), blobArg(2, key))
	}
}

// Delete removes a record and its index rows.
func (t *Tx) Delete(tb desk.Table, key string, drop []desk.IndexEntry) {
	t.s.cache.write(rowKey{tb, key}, nil, false)
	t.changed = append(t.changed, rowKey{tb, key})
	t.drop(tb, key, drop)
}

func (t *Tx) drop(tb desk.Table, key string, entries []desk.IndexEntry) {
	for _, e := range entries {
		t.exec(statement{"DELETE FROM %x WHERE value=? AND key=?", tb, e.Index}, blobArg(1, e.Value), blobArg(2, key))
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

// Commit commits the transaction. If a read or write failed, it rolls back and returns that error.
func (t *Tx) Commit() error {
	if t.done {
		return t.Err()
	}

	t.flush("")
	t.exec(statement{text: "UPDATE applied SET idx=?1, term=?2, config_idx=?3, config=?4, kept=?1"},
		intArg(1, int64(t.applied.Index)), intArg(2, int64(t.applied.Term)), intArg(3, int64(t.applied.ConfigIndex)), blobArg(4, t.applied.Config))
	t.s.readCache.prepare(t.applied.Index)
	t.exec(statement{text: "COMMIT"})
	if t.err != nil {
		t.Rollback()
		return t.Err()
	}

	t.done = true
	t.s.countWrittenPages()
	t.s.writing.Unlock()
	t.s.readCache.publish(t.applied.Index, t.changed, t.s.cache)
	t.s.cache.trim()
	t.s.mu.Lock()
	t.s.applied = t.applied
	t.s.mu.Unlock()
	return nil
}

// Rollback rolls the transaction back. After Commit it does nothing.
func (t *Tx) Rollback() {
	if t.done {
		return
	}

	t.done = true
	t.s.cache = newWriteCache()
	if err := t.c.exec(statement{text: "ROLLBACK"}); err != nil {
		t.Fail(err)
	}
	t.s.writing.Unlock()
}
