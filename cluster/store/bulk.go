// SPDX-License-Identifier: Apache-2.0

package store

import (
	"database/sql/driver"
	"runtime"
	"strings"

	"refdesk/cluster/desk"
)

// viewSource is the source of a View. Only it offers bulk reads.
type viewSource struct{ *source }

var _ desk.BulkReadTx = viewSource{}

// Concat has SQLite join the records, which avoids the driver's cost per row. group_concat preserves
// all bytes, and gets the rows in key order because the primary key is the table's only index.
func (s viewSource) Concat(t desk.Table, after, last string) (all string) {
	if s.err != nil {
		return ""
	}

	r := desk.Range{After: after}
	if changed := s.overlay.changesIn(t, r); len(changed) > 0 && changed[0].value <= last {
		var merged strings.Builder
		s.mergeRange(t, r, changed, func(row scanRow) bool {
			if row.value <= last {
				merged.Write(row.data)
			}
			return row.value < last
		})
		return merged.String()
	}

	query := statement{text: "SELECT group_concat(data, '') FROM %t WHERE key>? AND key<=?", table: t}
	s.Fail(s.c.each(query, []driver.NamedValue{blobArg(1, after), blobArg(2, last)}, func(row []driver.Value) {
		all, _ = row[0].(string) // NULL if there are no records
	}))

	runtime.Gosched() // see rowsPerYield
	return all
}
