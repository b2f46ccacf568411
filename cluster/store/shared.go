// SPDX-License-Identifier: Apache-2.0

package store

import (
	"database/sql/driver"
	"sync"

	"refdesk/cluster/desk"
)

// sharedSize is how many bytes of records the readers share.
const sharedSize = 2 << 20

// shared is the readers' cache: records that were written or read lately. All followers of an event read the same few: the chat, the line,
// the counters, their own account.
//
// The database holds the index of the last log entry applied, so a reader knows the index of its snapshot. A cached record is
// valid for snapshots from its own index up to the last commit published, and is used for no others.
type shared struct {
	mu    sync.RWMutex
	rows  map[row]version
	size  int
	scans scans
	upTo  uint64 // index of the last commit published
	on    bool   // every commit has a higher index than the one before

	moves bool // a commit is under way: a new snapshot may include it or not
}

// nothing is an index that no snapshot has.
const nothing = ^uint64(0)

// newest returns the index of the newest commit. It is nothing while that is unknown: during a commit, which a reader may see already, and
// when two commits have the same index.
func (h *shared) newest() uint64 {
	h.mu.RLock()
	defer h.mu.RUnlock()
	if !h.on || h.moves {
		return nothing
	}
	return h.upTo
}

// version is a record as of the commit with index from.
type version struct {
	data []byte
	ok   bool // the record exists
	from uint64
}

func newShared(upTo uint64) *shared { return &shared{rows: map[row]version{}, upTo: upTo, on: true} }

// get returns a record as of a snapshot, if it is known.
func (h *shared) get(at row, snapshot uint64) (data []byte, ok, known bool) {
	h.mu.RLock()
	defer h.mu.RUnlock()
	v, known := h.rows[at]
	return v.data, v.ok, known && h.holds(v.from, snapshot)
}

// scanned returns the result of a scan as of a snapshot, if it is known.
func (h *shared) scanned(t desk.Table, r desk.Range, snapshot uint64) (rows []found, known bool) {
	h.mu.RLock()
	defer h.mu.RUnlock()
	x, known := h.scans.get(t, r)
	return x.rows, known && h.holds(x.from, snapshot)
}

// holds reports whether what was cached as of one commit is valid for a snapshot. It isn't if the snapshot ends with a commit that is not
// published yet.
func (h *shared) holds(from, snapshot uint64) bool {
	return h.on && from <= snapshot && snapshot <= h.upTo
}

// learn caches what a reader found, unless a commit was published since its snapshot.
func (h *shared) learn(at row, data []byte, ok bool, snapshot uint64) {
	h.mu.Lock()
	defer h.mu.Unlock()
	if h.on && snapshot == h.upTo {
		h.put(at, version{data: data, ok: ok, from: snapshot})
	}
}

// learnScan is learn for the result of a scan.
func (h *shared) learnScan(t desk.Table, r desk.Range, rows []found, snapshot uint64) {
	h.mu.Lock()
	defer h.mu.Unlock()
	if h.on && snapshot == h.upTo {
		h.scans.put(t, r, result{rows, snapshot})
	}
}

func (h *shared) put(at row, v version) {
	if h.size > sharedSize {
		clear(h.rows)
		h.size = 0
	}
	old, known := h.rows[at]
	if !known {
		h.size += len(at.key) + rowOverhead
	}
	h.size += len(v.data) - len(old.data)
	h.rows[at] = v
}

// prepare has to be called before a commit. If the index isn't higher than the last one, snapshots can't be told apart, and nothing is
// cached.
func (h *shared) prepare(index uint64) {
	h.mu.Lock()
	defer h.mu.Unlock()
	h.moves = true
	if index <= h.upTo {
		clear(h.rows)
		h.size, h.scans, h.on = 0, scans{}, false
	}
}

// publish has to be called after a commit. It caches the rows that the commit changed, as the writer has them.
func (h *shared) publish(index uint64, changed []row, now *cache) {
	h.mu.Lock()
	defer h.mu.Unlock()
	h.moves = false
	if index <= h.upTo {
		return
	}
	h.upTo, h.on = index, true
	for _, at := range changed {
		h.scans.forget(at.table)
		if c := now.rows[at]; c != nil {
			h.put(at, version{c.data, c.ok, index})
		} else {
			delete(h.rows, at)
		}
	}
}

// snapshot returns the index of the last log entry that the connection sees.
func (c *conn) snapshot() (index uint64, err error) {
	err = c.each(statement{text: "SELECT idx FROM applied"}, nil, func(row []driver.Value) { index = uint64(row[0].(int64)) })
	return index, err
}
