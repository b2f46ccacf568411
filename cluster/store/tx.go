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

// source reads through one connection, within one transaction.
type source struct {
	c   *conn
	err error

	shared *shared // of a View; nil for the writing side, which has its own
	at     uint64  // index of the last log entry in what a View reads
	rows   int     // that a View has read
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
	if s.shared == nil {
		return s.ask(t, key)
	}
	data, ok, known := s.shared.get(row{t, key}, s.at)
	if known {
		return data, ok
	}
	if data, ok = s.ask(t, key); s.err == nil {
		s.shared.learn(row{t, key}, data, ok, s.at)
	}
	return data, ok
}

// ask reads a record from the database.
func (s *source) ask(t desk.Table, key string) (data []byte, ok bool) {
	s.Fail(s.c.each(statement{text: "SELECT data FROM %t WHERE key=?", table: t}, []driver.NamedValue{blob(1, key)}, func(row []driver.Value) {
		data, ok = row[0].([]byte), true
	}))
	return data, ok && s.err == nil
}

// Scan yields the records of a range. They are read before the first is yielded.
func (s *source) Scan(t desk.Table, r desk.Range) iter.Seq2[string, []byte] {
	return s.each(func() []found {
		if s.shared == nil {
			return s.askRange(t, r)
		}
		rows, known := s.shared.scanned(t, r, s.at)
		if known {
			return rows
		}
		if rows = s.askRange(t, r); s.err == nil {
			s.shared.learnScan(t, r, rows, s.at)
		}
		return rows
	})
}

// each yields what read finds, unless the transaction has failed.
func (s *source) each(read func() []found) iter.Seq2[string, []byte] {
	return func(yield func(string, []byte) bool) {
		if s.err != nil {
			return
		}
		for _, f := range read() {
			s.giveWay()
			if s.err != nil || !yield(f.value, f.data) {
				return
			}
		}
	}
}

// askRange reads the records of a range from the database.
func (s *source) askRange(t desk.Table, r desk.Range) (rows []found) {
	query, args := scanQuery(t, r)
	s.Fail(s.c.each(query, args, func(row []driver.Value) {
		rows = append(rows, found{string(row[0].([]byte)), row[1].([]byte)})
		s.giveWay()
	}))
	return rows
}

// rowsAtOnce is how many records are read before others get their turn. Who reads the whole desk keeps a processor busy for seconds, and Go
// would interrupt that only every 10 ms: a line on its way passes several goroutines, and each would wait as long. Whoever writes doesn't give
// way: all others wait for them.
const rowsAtOnce = 64

func (s *source) giveWay() {
	if s.rows++; s.shared != nil && s.rows%rowsAtOnce == 0 {
		runtime.Gosched()
	}
}

// scanQuery returns the statement for a range, with the half-open interval low ≤ value < high.
func scanQuery(t desk.Table, r desk.Range) (statement, []driver.NamedValue) {
	low, high := []byte(r.Prefix), prefixEnd(r.Prefix)
	if r.After != "" {
		if after := []byte(r.After); r.Desc && (high == nil || bytes.Compare(after, high) < 0) {
			high = after
		} else if next := append(after, 0); !r.Desc && bytes.Compare(next, low) > 0 {
			low = next
		}
	}
	args := make([]driver.NamedValue, 1, 3)
	args[0] = blob(1, low)
	if high != nil {
		args = append(args, blob(2, high))
	}
	limit := int64(-1)
	if r.Limit > 0 {
		limit = int64(r.Limit)
	}
	return statement{scanText(r.Index != desk.ByKey, high != nil, r.Desc), t, r.Index}, append(args, num(len(args)+1, limit))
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

	scanKeys  = "SELECT key, data FROM %t WHERE key>=?"
	firstKeys = " ORDER BY key LIMIT ?"
	lastKeys  = " ORDER BY key DESC LIMIT ?"

	scanIndex    = "SELECT i.value, t.data FROM %x i CROSS JOIN %t t ON t.key=i.key WHERE i.value>=?"
	firstEntries = " ORDER BY i.value, i.key LIMIT ?"
	lastEntries  = " ORDER BY i.value DESC, i.key DESC LIMIT ?"
)

// prefixEnd returns the first byte string after all those that start with prefix; nil if there is none.
func prefixEnd(prefix string) []byte {
	b := []byte(prefix)
	for len(b) > 0 && b[len(b)-1] == 0xff { // not bytes.TrimRight: its cutset is of runes, and 0x80 to 0xff are the same broken one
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
	now     Applied
	changed []row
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
	return &Tx{source: source{c: s.write}, s: s, now: s.Applied()}, nil
}

// Put stores a record and changes its index rows.
func (t *Tx) Put(tb desk.Table, key string, data []byte, drop, add []desk.Entry) {
	t.s.cache.change(row{tb, key}, data, true)
	t.changed = append(t.changed, row{tb, key})
	t.drop(tb, key, drop)
	for _, e := range add {
		t.exec(statement{addEntry, tb, e.Index}, blob(1, e.Value), blob(2, key))
	}
}

// Delete removes a record and its index rows.
func (t *Tx) Delete(tb desk.Table, key string, drop []desk.Entry) {
	t.s.cache.change(row{tb, key}, nil, false)
	t.changed = append(t.changed, row{tb, key})
	t.drop(tb, key, drop)
}

func (t *Tx) drop(tb desk.Table, key string, entries []desk.Entry) {
	for _, e := range entries {
		t.exec(statement{"DELETE FROM %x WHERE value=? AND key=?", tb, e.Index}, blob(1, e.Value), blob(2, key))
	}
}

// SetApplied records the last log entry that was applied.
func (t *Tx) SetApplied(index, term uint64) { t.now.Index, t.now.Term = index, term }

// SetConfig records the raft configuration (the list of members) that the log entry with this index set.
func (t *Tx) SetConfig(index uint64, config []byte) { t.now.ConfigIndex, t.now.Config = index, config }

// Unapply records that no log entry has been applied: a new log begins with these records.
func (t *Tx) Unapply() { t.now = Applied{Config: []byte{}} }

// Err returns the first error of a read or write, in words.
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
		num(1, int64(t.now.Index)), num(2, int64(t.now.Term)), num(3, int64(t.now.ConfigIndex)), blob(4, t.now.Config))
	t.s.shared.prepare(t.now.Index)
	t.exec(statement{text: "COMMIT"})
	if t.err != nil {
		t.Rollback()
		return t.Err()
	}
	t.done = true
	t.s.wrote()
	t.s.writing.Unlock()
	t.s.shared.publish(t.now.Index, t.changed, t.s.cache)
	t.s.cache.trim()
	t.s.mu.Lock()
	t.s.applied = t.now
	t.s.mu.Unlock()
	return nil
}

// Rollback rolls the transaction back. After Commit it does nothing.
func (t *Tx) Rollback() {
	if t.done {
		return
	}
	t.done = true
	t.s.cache = newCache()
	if err := t.c.exec(statement{text: "ROLLBACK"}); err != nil {
		t.Fail(err)
	}
	t.s.writing.Unlock()
}
