// SPDX-License-Identifier: Apache-2.0

package store

import (
	"database/sql/driver"
	"iter"
	"slices"

	"refdesk/cluster/desk"
)

// cacheSize is how many bytes of records the writer caches across transactions.
const cacheSize = 2 << 20

// rowOverhead is what a remembered record takes beside its key and its encoding, in bytes.
const rowOverhead = 200

// cache is the writer's cache: records that were read lately, and those written in this transaction. Command after command reads and writes
// the desk's counters and the active chats; with the cache each costs one statement per transaction.
type cache struct {
	rows  map[row]*cached
	dirty []row // in the order of their first change
	size  int
	scans scans
}

type row struct {
	table desk.Table
	key   string
}

type cached struct {
	data  []byte
	ok    bool // the record exists
	dirty bool // not written to the database yet
}

func newCache() *cache { return &cache{rows: map[row]*cached{}} }

// learn caches a record as it is in the database.
func (k *cache) learn(at row, data []byte, ok bool) {
	k.rows[at] = &cached{data: data, ok: ok}
	k.size += len(at.key) + len(data) + rowOverhead
}

// change caches a record as it is after the transaction.
func (k *cache) change(at row, data []byte, ok bool) {
	k.scans.forget(at.table)
	if k.rows[at] == nil {
		k.learn(at, nil, false)
	}
	c := k.rows[at]
	if !c.dirty {
		c.dirty = true
		k.dirty = append(k.dirty, at)
	}
	k.size += len(data) - len(c.data)
	c.data, c.ok = slices.Clone(data), ok
}

// trim clears the cache when it has become too large. No row may be dirty then.
func (k *cache) trim() {
	if k.size > cacheSize {
		*k = *newCache()
	}
}

// Get returns a record's encoding.
func (t *Tx) Get(tb desk.Table, key string) ([]byte, bool) {
	if t.err != nil {
		return nil, false
	}
	at := row{tb, key}
	if c := t.s.cache.rows[at]; c != nil {
		return c.data, c.ok
	}
	data, ok := t.source.Get(tb, key)
	if t.err == nil {
		t.s.cache.learn(at, data, ok)
	}
	return data, ok
}

// Scan yields the records of a range.
func (t *Tx) Scan(tb desk.Table, r desk.Range) iter.Seq2[string, []byte] {
	return t.each(func() []found {
		x, known := t.s.cache.scans.get(tb, r)
		if known {
			return x.rows
		}
		t.flush(tb)
		if x.rows = t.askRange(tb, r); t.err == nil {
			t.s.cache.scans.put(tb, r, x)
		}
		return x.rows
	})
}

const putRecord = "INSERT INTO %t (key, data) VALUES (?,?) ON CONFLICT (key) DO UPDATE SET data=excluded.data"

// flush writes the changes of one table, or of all with "".
func (t *Tx) flush(only desk.Table) {
	k := t.s.cache
	k.dirty = slices.DeleteFunc(k.dirty, func(at row) bool {
		if only != "" && at.table != only {
			return false
		}
		c := k.rows[at]
		c.dirty = false
		if c.ok {
			t.exec(statement{text: putRecord, table: at.table}, blob(1, at.key), blob(2, c.data))
		} else {
			t.exec(statement{text: "DELETE FROM %t WHERE key=?", table: at.table}, blob(1, at.key))
		}
		return true
	})
}

func (t *Tx) exec(p statement, args ...driver.NamedValue) {
	if t.err == nil {
		t.Fail(t.c.exec(p, args...))
	}
}
