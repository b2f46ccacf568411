// SPDX-License-Identifier: Apache-2.0

package store

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"sync"

	"refdesk/cluster/desk"
)

// pending holds the changes since the last SQLite commit. Each is tagged with the number of its
// transaction, so that a reader can ignore later ones. A flush starts a new pending, and readers that
// began before it keep the old one.
type pending struct {
	mu    sync.RWMutex
	trees map[tree]*[]*pendingRow // sorted by position
	size  int                     // bytes, of all versions; only the writer uses it
}

// tree names a table, or one of its indexes.
type tree struct {
	table desk.Table
	index desk.Index
}

// knownTrees returns the trees that the database has.
var knownTrees = sync.OnceValue(func() map[tree]bool {
	known := map[tree]bool{}
	for _, t := range desk.Tables() {
		known[tree{t.Table, desk.ByKey}] = true
		for _, x := range t.Indexes {
			known[tree{t.Table, x}] = true
		}
	}
	return known
})

// position is the sort key of a row. In a table, value is the record's key and key is empty.
type position struct{ value, key string }

func (a position) compare(b position) int {
	return cmp.Or(strings.Compare(a.value, b.value), strings.Compare(a.key, b.key))
}

// pendingRow is a record or an index row that has changed.
type pendingRow struct {
	position
	newest *change
}

// change is one version of a row.
type change struct {
	data  []byte // nil for an index row
	ok    bool   // false if the row was deleted
	tx    uint64
	older *change
}

// asOf returns the version that a transaction left, or nil if the row was unchanged until then.
func (c *change) asOf(tx uint64) *change {
	for c != nil && c.tx > tx {
		c = c.older
	}
	return c
}

func newPending() *pending { return &pending{trees: map[tree]*[]*pendingRow{}} }

// rows returns the changed rows of a tree. Readers must hold mu.
func (p *pending) rows(t tree) []*pendingRow {
	if rows := p.trees[t]; rows != nil {
		return *rows
	}
	return nil
}

func searchRows(rows []*pendingRow, at position) (int, bool) {
	return slices.BinarySearchFunc(rows, at, (*pendingRow).compare)
}

// discard removes the changes of the newest transaction, which was rolled back.
func (p *pending) discard(tx uint64) {
	p.mu.Lock()
	defer p.mu.Unlock()

	for _, rows := range p.trees {
		*rows = slices.DeleteFunc(*rows, func(row *pendingRow) bool {
			if row.newest.tx == tx {
				p.size -= row.versionSize()
				row.newest = row.newest.older
			}
			return row.newest == nil
		})
	}
}

// versionSize estimates the bytes that the newest version uses.
func (r *pendingRow) versionSize() int {
	return len(r.value) + len(r.key) + len(r.newest.data) + rowOverhead
}

const (
	putRecord    = "INSERT INTO %t (key, data) VALUES (?,?) ON CONFLICT (key) DO UPDATE SET data=excluded.data"
	deleteRecord = "DELETE FROM %t WHERE key=?"
	addEntry     = "INSERT OR IGNORE INTO %x (value, key) VALUES (?,?)"
	dropEntry    = "DELETE FROM %x WHERE value=? AND key=?"
)

// writeTo writes the newest version of each row. Only the writer may call it.
func (p *pending) writeTo(c *conn) (err error) {
	for t, rows := range p.trees {
		for _, row := range *rows {
			value := blobArg(1, row.value)
			switch {
			case t.index == desk.ByKey && row.newest.ok:
				err = c.exec(statement{putRecord, t.table, t.index}, value, blobArg(2, row.newest.data))
			case t.index == desk.ByKey:
				err = c.exec(statement{deleteRecord, t.table, t.index}, value)
			case row.newest.ok:
				err = c.exec(statement{addEntry, t.table, t.index}, value, blobArg(2, row.key))
			default:
				err = c.exec(statement{dropEntry, t.table, t.index}, value, blobArg(2, row.key))
			}
			if err != nil {
				return err
			}
		}
	}
	return nil
}

// overlay is the pending changes as of one transaction. The zero value has none.
type overlay struct {
	*pending
	tx uint64
}

// set changes a row. It refuses a tree that the database lacks, which would fail every later flush.
func (o overlay) set(t tree, at position, data []byte, ok bool) error {
	o.mu.Lock()
	defer o.mu.Unlock()

	rows := o.trees[t]
	if rows == nil {
		if !knownTrees()[t] {
			return fmt.Errorf("no such table or index: %s %s", t.table, t.index)
		}
		rows = new([]*pendingRow)
		o.trees[t] = rows
	}

	i, found := searchRows(*rows, at)
	if !found {
		*rows = slices.Insert(*rows, i, &pendingRow{position: at})
	}

	row := (*rows)[i]
	if found && row.newest.tx == o.tx { // no reader sees this version yet
		o.size += len(data) - len(row.newest.data)
		row.newest.data = data
		row.newest.ok = ok
		return nil
	}

	row.newest = &change{data: data, ok: ok, tx: o.tx, older: row.newest}
	o.size += row.versionSize()
	return nil
}

// record returns the pending version of a record, or nil if there is none.
func (o overlay) record(t desk.Table, key string) *change {
	if o.pending == nil {
		return nil
	}

	o.mu.RLock()
	defer o.mu.RUnlock()
	return o.recordLocked(t, key)
}

func (o overlay) recordLocked(t desk.Table, key string) *change {
	rows := o.rows(tree{t, desk.ByKey})
	if i, found := searchRows(rows, position{value: key}); found {
		return rows[i].newest.asOf(o.tx)
	}
	return nil
}

// changedRow is a row of a range that has a pending change.
type changedRow struct {
	position
	record *change // nil if the row or its record was deleted
}

// changesIn returns the changed rows of a range in the order of a scan, up to the one that fills
// r.Limit.
func (o overlay) changesIn(t desk.Table, r desk.Range) (changed []changedRow) {
	if o.pending == nil {
		return nil
	}

	o.mu.RLock()
	defer o.mu.RUnlock()

	rows := o.rows(tree{t, r.Index})
	if len(rows) == 0 {
		return nil
	}

	low, high := bounds(r)
	if high != nil {
		end, _ := searchRows(rows, position{value: string(high)})
		rows = rows[:end]
	}
	start, _ := searchRows(rows, position{value: string(low)})
	rows = rows[start:]

	inOrder := slices.All(rows)
	if r.Desc {
		inOrder = slices.Backward(rows)
	}

	existing := 0
	for _, row := range inOrder {
		c := row.newest.asOf(o.tx)
		if c == nil {
			continue
		}
		if c.ok && r.Index != desk.ByKey {
			c = o.recordLocked(t, row.key) // Put has changed it together with the index row
		}
		if !c.ok {
			changed = append(changed, changedRow{position: row.position})
			continue
		}

		changed = append(changed, changedRow{row.position, c})
		existing++
		if existing == r.Limit {
			break
		}
	}
	return changed
}
