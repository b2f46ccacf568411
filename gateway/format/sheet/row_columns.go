// SPDX-License-Identifier: Apache-2.0

package sheet

import (
	"refdesk/cluster/desk"
	"refdesk/cluster/lib/textutil"
)

// CellAt returns the cell under Table.Heads[column] as a single line, whether or not the column is
// mapped. It reads at most limit bytes of the cell.
func (r Row) CellAt(column, limit int) string {
	return textutil.Clean(desk.CutBytes(r.textAt(column), limit))
}

// FieldOf returns the field that the column under Heads[column] is mapped to, or "".
func (t *Table) FieldOf(column int) string { return t.fieldAt(column) }
