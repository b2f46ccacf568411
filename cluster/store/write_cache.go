// SPDX-License-Identifier: Apache-2.0

package store

import (
	"iter"

	"refdesk/cluster/desk"
)

// cacheSize is how many bytes of records the writer caches across transactions.
const cacheSize = 2 << 20

// maxTxCacheSize is how many bytes of records the writer caches within a transaction. Only the
// conversion of a whole desk comes near it.
const maxTxCacheSize = 32 << 20

// rowOverhead estimates the bytes that a cached record uses besides its key and data.
const rowOverhead = 200

// writeCache holds the records that the writer has recently read or written. Most commands touch the
// same counters and active chats.
type writeCache struct {
	rows  map[rowKey]*cachedRow
	size  int
	scans scanCache
}

type rowKey struct {
	table desk.Table
	key   string
}

type cachedRow struct {
	data []byte
	ok   bool // the record exists
}

func newWriteCache() *writeCache { return &writeCache{rows: map[rowKey]*cachedRow{}} }

// fill caches a record read from the database.
func (w *writeCache) fill(id rowKey, data []byte, ok bool) {
	w.rows[id] = &cachedRow{data: data, ok: ok}
	w.size += len(id.key) + len(data) + rowOverhead
}

// write caches a change.
func (w *writeCache) write(id rowKey, data []byte, ok bool) {
	w.scans.invalidate(id.table)
	if w.rows[id] == nil {
		w.fill(id, nil, false)
	}

	c := w.rows[id]
	w.size += len(data) - len(c.data)
	c.data = data
	c.ok = ok
}

// trim clears the cache when it has become too large.
func (w *writeCache) trim() {
	if w.size > cacheSize {
		*w = *newWriteCache()
	}
}

// Get returns a record's encoding.
func (t *Tx) Get(tb desk.Table, key string) ([]byte, bool) {
	if t.err != nil {
		return nil, false
	}

	id := rowKey{tb, key}
	if c := t.s.cache.rows[id]; c != nil {
		return c.data, c.ok
	}

	data, ok := t.source.Get(tb, key)
	if t.err == nil {
		t.s.cache.fill(id, data, ok)
	}
	return data, ok
}

// Scan yields the records of a range.
func (t *Tx) Scan(tb desk.Table, r desk.Range) iter.Seq2[string, []byte] {
	return t.each(func() []scanRow {
		if t.s.cache.size > maxTxCacheSize {
			t.s.cache.trim()
		}

		x, known := t.s.cache.scans.get(tb, r)
		if known {
			return x.rows
		}

		x.rows = t.queryRange(tb, r)
		if t.err == nil {
			t.s.cache.scans.put(tb, r, x)
		}
		return x.rows
	})
}
