// SPDX-License-Identifier: Apache-2.0

package store

import (
	"refdesk/cluster/desk"
)

// Index rows are local to a node and not part of the digest. A new index is built from the records
// when the database is opened, which includes installing an older node's snapshot.
//
// Unknown indexes are dropped, since this version would not maintain them. The earliest releases
// did not drop them. To detect their writes, later releases set the column "kept" to the applied
// index in each commit. If the two differ, all indexes are rebuilt.

// updateIndexes creates, fills and drops indexes until they are those that this version knows. It
// runs within a transaction.
func updateIndexes(c *conn) error {
	stale, err := indexesStale(c)
	if err != nil {
		return err
	}

	existing, err := c.queryStrings(`SELECT name FROM sqlite_schema WHERE type='table' AND substr(name,1,2)='x_'`)
	if err != nil {
		return err
	}

	known := map[string]bool{}
	for _, t := range desk.Tables() {
		for _, x := range t.Indexes {
			known[indexName(t.Table, x)] = true
		}
	}

	filled := map[string]bool{}
	for _, name := range existing {
		name = `"` + name + `"`
		filled[name] = known[name] && !stale
		if filled[name] {
			continue
		}
		if err := c.run("DROP TABLE " + name); err != nil {
			return err
		}
	}

	for _, t := range desk.Tables() {
		missing := map[desk.Index]bool{}
		for _, x := range t.Indexes {
			if filled[indexName(t.Table, x)] {
				continue
			}
			missing[x] = true
			const columns = " (value BLOB, key BLOB, PRIMARY KEY (value, key)) WITHOUT ROWID"
			if err := c.run("CREATE TABLE " + indexName(t.Table, x) + columns); err != nil {
				return err
			}
		}

		if len(missing) > 0 {
			if err := fillIndexes(c, t.Table, missing); err != nil {
				return err
			}
		}
	}

	return c.run("UPDATE applied SET kept=idx")
}

// indexesStale reports whether an early release, which may not have maintained all indexes, has
// written to the database.
func indexesStale(c *conn) (bool, error) {
	has, err := queryInt(c, "SELECT count(*) FROM pragma_table_info('applied') WHERE name='kept'")
	if err != nil {
		return false, err
	}
	if has == 0 { // new, or written only by the earliest releases
		return false, c.run("ALTER TABLE applied ADD COLUMN kept INTEGER NOT NULL DEFAULT 0")
	}

	same, err := queryInt(c, "SELECT kept=idx FROM applied")
	return same == 0, err
}

// fillBatchSize is how many records are read per batch to fill an index.
const fillBatchSize = 500

// fillIndexes builds the missing indexes of a table.
func fillIndexes(c *conn, t desk.Table, missing map[desk.Index]bool) error {
	src := &source{c: c}
	r := desk.Range{Limit: fillBatchSize}
	for n := fillBatchSize; n == fillBatchSize; {
		n = 0
		for k, data := range src.Scan(t, r) {
			entries, err := desk.IndexEntries(t, data)
			if err != nil {
				return err
			}

			for _, e := range entries {
				if !missing[e.Index] {
					continue
				}
				insert := statement{text: addEntry, table: t, index: e.Index}
				if err := c.exec(insert, blobArg(1, e.Value), blobArg(2, k)); err != nil {
					return err
				}
			}

			r.After = k
			n++
		}
	}

	return src.err
}
