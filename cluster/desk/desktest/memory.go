// SPDX-License-Identifier: Apache-2.0

// Package desktest provides test support for package desk: an in-memory transaction and store,
// conformance tests for desk.Tx, library fixtures, and a runner for scenario files.
package desktest

import (
	"cmp"
	"iter"
	"slices"
	"sort"
	"strings"

	"refdesk/cluster/desk"
)

// Memory is an in-memory desk.Tx with sorted slices as indexes. Writes take effect immediately.
type Memory struct {
	rows    map[desk.Table]map[string][]byte
	indexes map[desk.Table]map[desk.Index]*[]indexRow
	err     error
}

// indexRow maps an indexed value to a record's key.
type indexRow struct{ value, key string }

func compareRows(a, b indexRow) int {
	return cmp.Or(strings.Compare(a.value, b.value), strings.Compare(a.key, b.key))
}

// NewMemory returns an empty state.
func NewMemory() *Memory {
	m := &Memory{rows: map[desk.Table]map[string][]byte{}, indexes: map[desk.Table]map[desk.Index]*[]indexRow{}}
	for _, t := range desk.Tables() {
		m.rows[t.Table] = map[string][]byte{}
		m.indexes[t.Table] = map[desk.Index]*[]indexRow{desk.ByKey: {}}
		for _, x := range t.Indexes {
			m.indexes[t.Table][x] = &[]indexRow{}
		}
	}

	return m
}

// Clone returns a deep copy of m.
func (m *Memory) Clone() *Memory {
	c := NewMemory()
	for t, rows := range m.rows {
		for k, data := range rows {
			c.rows[t][k] = slices.Clone(data)
		}
		for x, list := range m.indexes[t] {
			*c.indexes[t][x] = slices.Clone(*list)
		}
	}

	return c
}

// Fail records the first error. A Memory is one long transaction, so the error is never cleared.
func (m *Memory) Fail(err error) { m.err = cmp.Or(m.err, err) }

// Err returns the first error.
func (m *Memory) Err() error { return m.err }

// ReportPanic implements desk.PanicReporter. It panics again, so that no test or simulation can
// mistake a bug for an ordinary refusal.
func (m *Memory) ReportPanic(summary, stack string) { panic(summary + "\n" + stack) }

// Reader returns a Reader for actor that, unlike one from Store.View, stays valid indefinitely.
func (m *Memory) Reader(actor desk.Actor) (reader desk.Reader) {
	_ = desk.View(m, actor, func(r desk.Reader) error {
		reader = r
		return nil
	})
	return reader
}

// Get returns a record's encoding.
func (m *Memory) Get(t desk.Table, key string) ([]byte, bool) {
	if m.err != nil {
		return nil, false
	}
	data, ok := m.rows[t][key]
	return data, ok
}

// Put stores a record and changes its index rows.
func (m *Memory) Put(t desk.Table, key string, data []byte, drop, add []desk.IndexEntry) {
	if _, had := m.rows[t][key]; !had {
		m.insert(t, desk.ByKey, indexRow{key, key})
	}

	m.rows[t][key] = slices.Clone(data)
	for _, e := range drop {
		m.drop(t, e.Index, indexRow{e.Value, key})
	}

	for _, e := range add {
		m.insert(t, e.Index, indexRow{e.Value, key})
	}
}

// Delete removes a record and its index rows.
func (m *Memory) Delete(t desk.Table, key string, drop []desk.IndexEntry) {
	if _, had := m.rows[t][key]; !had {
		return
	}
	delete(m.rows[t], key)
	m.drop(t, desk.ByKey, indexRow{key, key})
	for _, e := range drop {
		m.drop(t, e.Index, indexRow{e.Value, key})
	}
}

func (m *Memory) insert(t desk.Table, x desk.Index, r indexRow) {
	list := m.indexes[t][x]
	if i, found := slices.BinarySearchFunc(*list, r, compareRows); !found {
		*list = slices.Insert(*list, i, r)
	}
}

func (m *Memory) drop(t desk.Table, x desk.Index, r indexRow) {
	list := m.indexes[t][x]
	if i, found := slices.BinarySearchFunc(*list, r, compareRows); found {
		*list = slices.Delete(*list, i, i+1)
	}
}

// Scan yields the records of a range.
func (m *Memory) Scan(t desk.Table, r desk.Range) iter.Seq2[string, []byte] {
	return func(yield func(string, []byte) bool) {
		for _, x := range m.rowsInRange(t, r) {
			if m.err != nil || !yield(x.value, m.rows[t][x.key]) {
				return
			}
		}
	}
}

// rowsInRange returns a copy of the index rows of r, in scan order.
func (m *Memory) rowsInRange(t desk.Table, r desk.Range) []indexRow {
	rows := *m.indexes[t][r.Index]
	rows = rows[sort.Search(len(rows), func(i int) bool { return rows[i].value >= r.Prefix }):]
	rows = rows[:sort.Search(len(rows), func(i int) bool { return !strings.HasPrefix(rows[i].value, r.Prefix) })]

	if r.After != "" && r.Desc {
		rows = rows[:sort.Search(len(rows), func(i int) bool { return rows[i].value >= r.After })]
	} else if r.After != "" {
		rows = rows[sort.Search(len(rows), func(i int) bool { return rows[i].value > r.After }):]
	}

	n := len(rows)
	if r.Limit > 0 {
		n = min(n, r.Limit)
	}
	if !r.Desc {
		return slices.Clone(rows[:n])
	}

	rows = slices.Clone(rows[len(rows)-n:])
	slices.Reverse(rows)
	return rows
}
