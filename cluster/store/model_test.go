// SPDX-License-Identifier: Apache-2.0

package store

import (
	"cmp"
	"database/sql"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"refdesk/cluster/desk"
	"refdesk/cluster/lib/testenv"
)

const (
	modelTable desk.Table = "event"
	modelIndex desk.Index = "time"
)

// modelWords are the keys and index values, few enough to collide often.
var modelWords = []string{"\x00", "a", "a\x00", "a1", "a2", "a\xff", "b", "b1", "c", "\xff", "\xff\xff"}

// modelWrite is a Put, or a Delete if data is nil.
type modelWrite struct {
	key       string
	data      []byte
	drop, add []desk.IndexEntry
}

// model runs random transactions on a store and on plain SQLite, which gets each write immediately.
type model struct {
	t      *testing.T
	random *rand.Rand
	store  *Store
	plain  *sql.DB
	log    [][]modelWrite // the committed transactions; the first has index 1

	flushed uint64 // an index that the store's file must have
	behind  int    // crashes that left the file behind the log
}

// The store gives the same results as plain SQLite, wherever its changes are, and after any crash.
func TestStoreMatchesPlainSQLite(t *testing.T) {
	for seed := range testenv.Size[uint64](2, 8) {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			plain, err := sql.Open("sqlite", ":memory:")
			must(t, err)
			defer plain.Close()
			plain.SetMaxOpenConns(1)

			m := &model{t: t, random: rand.New(rand.NewPCG(seed, 0)), store: openWithoutTimer(t, t.TempDir()), plain: plain}
			m.exec("CREATE TABLE record (key BLOB PRIMARY KEY, data BLOB); CREATE TABLE entry (value BLOB, key BLOB, UNIQUE (value, key))")
			for step := range 400 {
				if step%80 == 79 {
					m.crash()
				}
				m.step()
			}

			if m.behind == 0 {
				t.Error("no crash left the file behind the log")
			}
		})
	}
}

// step runs a transaction and perhaps a flush during a View, which must see neither.
func (m *model) step() {
	queries := m.drawQueries()
	want := m.readPlain(queries)
	index := uint64(len(m.log))

	must(m.t, m.store.View(m.t.Context(), func(src desk.ReadTx) error {
		half := len(queries) / 2
		m.compare("view", src, queries[:half], want[:half])
		m.transact()
		if m.random.IntN(12) == 0 {
			must(m.t, m.store.flush())
			m.flushed = uint64(len(m.log))
		}

		m.compare("older view", src, queries, want)
		if Index(src) != index {
			m.t.Fatalf("index of the view: got %d, want %d", Index(src), index)
		}
		return nil
	}))
}

func (m *model) transact() {
	tx := begin(m.t, m.store)
	defer tx.Rollback()
	m.exec("BEGIN")

	var writes []modelWrite
	for range m.random.IntN(5) {
		w := modelWrite{key: m.word(), drop: m.entries()}
		if m.random.IntN(3) > 0 {
			w.data = fmt.Appendf(nil, "<%d>", m.random.Uint32())
			w.add = m.entries()
		}

		writes = append(writes, w)
		w.applyTo(tx)
		m.writePlain(w)
		if m.random.IntN(40) == 0 {
			tx.spill()
		}

		queries := m.drawQueries()
		m.compare("transaction", tx, queries, m.readPlain(queries))
	}

	if m.random.IntN(6) == 0 {
		m.exec("ROLLBACK")
		return
	}

	m.log = append(m.log, writes)
	tx.SetApplied(uint64(len(m.log)), 1)
	must(m.t, tx.Commit())
	m.exec("COMMIT")
}

// crash continues with the files as a killed process leaves them, and replays the log.
func (m *model) crash() {
	m.store = openWithoutTimer(m.t, crashImage(m.t, m.store))
	applied := m.store.Applied().Index
	if reached, _ := m.store.Reached(); reached != uint64(len(m.log)) || applied < m.flushed {
		m.t.Fatalf("after a crash: applied %d and reached %d, want at least %d and %d", applied, reached, m.flushed, len(m.log))
	}
	if applied < uint64(len(m.log)) {
		m.behind++
	}

	// The file has exactly the transactions up to its index.
	m.exec("DELETE FROM record; DELETE FROM entry")
	for _, w := range slices.Concat(m.log[:applied]...) {
		m.writePlain(w)
	}
	everything := []modelQuery{{}, {Range: desk.Range{Index: modelIndex}}}
	must(m.t, m.store.View(m.t.Context(), func(src desk.ReadTx) error {
		m.compare("after a crash", src, everything, m.readPlain(everything))
		return nil
	}))

	for i, writes := range m.log[applied:] {
		tx := begin(m.t, m.store)
		for _, w := range writes {
			w.applyTo(tx)
			m.writePlain(w)
		}
		tx.SetApplied(applied+uint64(i)+1, 1)
		must(m.t, tx.Commit())
	}
}

func (w modelWrite) applyTo(tx *Tx) {
	if w.data == nil {
		tx.Delete(modelTable, w.key, w.drop)
	} else {
		tx.Put(modelTable, w.key, w.data, w.drop, w.add)
	}
}

func (m *model) writePlain(w modelWrite) {
	key := []byte(w.key)
	m.exec("DELETE FROM record WHERE key=?", key)
	if w.data != nil {
		m.exec("INSERT INTO record VALUES (?,?)", key, w.data)
	}

	for _, e := range w.drop {
		m.exec("DELETE FROM entry WHERE value=? AND key=?", []byte(e.Value), key)
	}
	for _, e := range w.add {
		m.exec("INSERT OR IGNORE INTO entry VALUES (?,?)", []byte(e.Value), key)
	}
}

func (m *model) exec(query string, args ...any) {
	m.t.Helper()
	_, err := m.plain.Exec(query, args...)
	must(m.t, err)
}

func (m *model) word() string { return modelWords[m.random.IntN(len(modelWords))] }

func (m *model) wordOrNone() string { return []string{"", m.word()}[m.random.IntN(2)] }

// entries returns arbitrary index rows, so that some are left without a record.
func (m *model) entries() (entries []desk.IndexEntry) {
	for range m.random.IntN(3) {
		entries = append(entries, desk.IndexEntry{Index: modelIndex, Value: m.word()})
	}
	return entries
}

// modelQuery is a Get of key, a Concat from After to last, or else a Scan.
type modelQuery struct {
	desk.Range
	key, last string
}

func (m *model) drawQueries() (queries []modelQuery) {
	for range 2 {
		queries = append(queries, modelQuery{key: m.word()}, modelQuery{Range: desk.Range{After: m.word()}, last: m.word()})
		for _, x := range []desk.Index{desk.ByKey, modelIndex} {
			r := desk.Range{Index: x, Prefix: m.wordOrNone(), After: m.wordOrNone(), Limit: m.random.IntN(4), Desc: m.random.IntN(2) == 0}
			queries = append(queries, modelQuery{Range: r})
		}
	}
	return queries
}

func (m *model) readPlain(queries []modelQuery) (results []string) {
	for _, q := range queries {
		from := "(SELECT key AS value, key, data FROM record)"
		if q.Index != desk.ByKey {
			from = "entry JOIN record USING (key)"
		}

		beyond, order := ">", "value, key"
		if q.Desc {
			beyond, order = "<", "value DESC, key DESC"
		}

		query := fmt.Sprintf(`SELECT value, data FROM %s WHERE hex(value) LIKE '%X%%' AND (%t OR value %s x'%x')
			AND (%t OR key = x'%x') AND (%t OR key <= x'%x') ORDER BY %s LIMIT %d`,
			from, q.Prefix, q.After == "", beyond, q.After, q.key == "", q.key, q.last == "", q.last, order, cmp.Or(q.Limit, -1))
		results = append(results, m.queryPlain(query, q.key == "" && q.last == ""))
	}
	return results
}

func (m *model) queryPlain(query string, withValues bool) string {
	rows, err := m.plain.Query(query)
	must(m.t, err)
	defer rows.Close()

	var result strings.Builder
	for rows.Next() {
		var value, data string
		must(m.t, rows.Scan(&value, &data))
		if withValues {
			result.WriteString(value)
		}
		result.WriteString(data)
	}
	must(m.t, rows.Err())
	return result.String()
}

func (m *model) compare(what string, src desk.ReadTx, queries []modelQuery, want []string) {
	m.t.Helper()
	bulk, hasConcat := src.(desk.BulkReadTx)
	for i, q := range queries {
		var got []byte
		switch {
		case q.key != "":
			data, ok := src.Get(modelTable, q.key)
			if ok != (want[i] != "") {
				m.t.Fatalf("%s after entry %d: Get(%q) found a record: %t, want %q", what, len(m.log), q.key, ok, want[i])
			}
			got = data
		case q.last != "" && !hasConcat:
			continue
		case q.last != "":
			got = []byte(bulk.Concat(modelTable, q.After, q.last))
		default:
			for value, data := range src.Scan(modelTable, q.Range) {
				got = slices.Concat(got, []byte(value), data)
			}
		}

		if string(got) != want[i] {
			m.t.Fatalf("%s after entry %d: %#v: got %q, want %q (%v)", what, len(m.log), q, got, want[i], src.Err())
		}
	}
}
