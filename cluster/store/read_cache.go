// SPDX-License-Identifier: Apache-2.0

package store

import (
	"database/sql/driver"
	"sync"

	"refdesk/cluster/desk"
)

// readCacheSize limits the read cache, in bytes.
const readCacheSize = 2 << 20

// readCache holds recently read or written records for all readers. Subscribers to an event tend to
// read the same few: the chat, the message, the counters and their own account.
//
// A reader's snapshot is identified by its applied index. A cached record is valid only for
// snapshots from the record's index up to the last published commit.
type readCache struct {
	mu      sync.RWMutex
	rows    map[rowKey]version
	size    int
	scans   scanCache
	upTo    uint64 // index of the last commit published
	enabled bool   // false after a commit that did not advance the index
}

// version is a record as of the commit with index from.
type version struct {
	data []byte
	ok   bool // the record exists
	from uint64
}

func newReadCache(upTo uint64) *readCache {
	return &readCache{rows: map[rowKey]version{}, upTo: upTo, enabled: true}
}

// get returns a record as of a snapshot, if it is known.
func (rc *readCache) get(id rowKey, snapshot uint64) (data []byte, ok, known bool) {
	rc.mu.RLock()
	defer rc.mu.RUnlock()
	v, known := rc.rows[id]
	return v.data, v.ok, known && rc.valid(v.from, snapshot)
}

// getScan returns the result of a scan as of a snapshot, if it is known.
func (rc *readCache) getScan(t desk.Table, r desk.Range, snapshot uint64) (rows []scanRow, known bool) {
	rc.mu.RLock()
	defer rc.mu.RUnlock()
	x, known := rc.scans.get(t, r)
	return x.rows, known && rc.valid(x.from, snapshot)
}

// valid reports whether an entry cached at index from applies to a snapshot. It does not if the
// snapshot includes an unpublished commit.
func (rc *readCache) valid(from, snapshot uint64) bool {
	return rc.enabled && from <= snapshot && snapshot <= rc.upTo
}

// fill caches what a reader found, unless a commit was published since its snapshot.
func (rc *readCache) fill(id rowKey, data []byte, ok bool, snapshot uint64) {
	rc.mu.Lock()
	defer rc.mu.Unlock()
	if rc.enabled && snapshot == rc.upTo {
		rc.put(id, version{data: data, ok: ok, from: snapshot})
	}
}

// fillScan is like fill for a scan result.
func (rc *readCache) fillScan(t desk.Table, r desk.Range, rows []scanRow, snapshot uint64) {
	rc.mu.Lock()
	defer rc.mu.Unlock()
	if rc.enabled && snapshot == rc.upTo {
		rc.scans.put(t, r, scanResult{rows, snapshot})
	}
}

func (rc *readCache) put(id rowKey, v version) {
	if rc.size > readCacheSize {
		clear(rc.rows)
		rc.size = 0
	}

	old, known := rc.rows[id]
	if !known {
		rc.size += len(id.key) + rowOverhead
	}

	rc.size += len(v.data) - len(old.data)
	rc.rows[id] = v
}

// prepare has to be called before a commit. If the index isn't higher than the last one, snapshots
// can't be told apart, and nothing is cached.
func (rc *readCache) prepare(index uint64) {
	rc.mu.Lock()
	defer rc.mu.Unlock()

	if index <= rc.upTo {
		clear(rc.rows)
		rc.size = 0
		rc.scans = scanCache{}
		rc.enabled = false
	}
}

// publish has to be called after a commit. It caches the rows that the commit changed, as the
// writer has them.
func (rc *readCache) publish(index uint64, changed []rowKey, writer *writeCache) {
	rc.mu.Lock()
	defer rc.mu.Unlock()

	if index <= rc.upTo {
		return
	}

	rc.upTo = index
	rc.enabled = true
	for _, id := range changed {
		rc.scans.invalidate(id.table)
		if c := writer.rows[id]; c != nil {
			rc.put(id, version{c.data, c.ok, index})
		} else {
			delete(rc.rows, id)
		}
	}
}

// snapshot returns the index of the last log entry that the connection sees.
func (c *conn) snapshot() (index uint64, err error) {
	err = c.each(statement{text: "SELECT idx FROM applied"}, nil, func(row []driver.Value) {
		index = uint64(row[0].(int64))
	})
	return index, err
}
