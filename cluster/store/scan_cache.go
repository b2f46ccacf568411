// SPDX-License-Identifier: Apache-2.0

package store

import "refdesk/cluster/desk"

const (
	scanCacheSize = 512 << 10 // bytes
	maxCachedScan = 32 << 10  // larger results are usually list pages, which are read once
)

// scanCache caches small scan results until their table is written. Most commands repeat the same
// scans of rarely changing tables, such as settings, staff and sessions. The zero value is ready to
// use.
type scanCache struct {
	tables map[desk.Table]*tableScans
	size   int
}

type tableScans struct {
	results map[desk.Range]scanResult
	size    int
}

// scanResult holds a scan's rows as of the commit with index from.
type scanResult struct {
	rows []scanRow
	from uint64
}

// scanRow is a record with the key or index value by which it was found.
type scanRow struct {
	value string
	data  []byte
}

func (c *scanCache) get(t desk.Table, r desk.Range) (x scanResult, known bool) {
	if entry := c.tables[t]; entry != nil {
		x, known = entry.results[r]
	}
	return x, known
}

func (c *scanCache) put(t desk.Table, r desk.Range, x scanResult) {
	size := len(r.Prefix) + len(r.After) + rowOverhead
	for _, f := range x.rows {
		size += len(f.value) + len(f.data) + scanRowOverhead
	}

	if size > maxCachedScan {
		return
	}
	if c.tables == nil || c.size+size > scanCacheSize {
		*c = scanCache{tables: map[desk.Table]*tableScans{}}
	}

	entry := c.tables[t]
	if entry == nil {
		entry = &tableScans{results: map[desk.Range]scanResult{}}
		c.tables[t] = entry
	}

	entry.results[r] = x
	entry.size += size
	c.size += size
}

// scanRowOverhead is the size of a scanRow without its contents, in bytes.
const scanRowOverhead = 40

// invalidate drops a table's results. It must be called when the table is written.
func (c *scanCache) invalidate(t desk.Table) {
	if entry := c.tables[t]; entry != nil {
		c.size -= entry.size
		delete(c.tables, t)
	}
}
