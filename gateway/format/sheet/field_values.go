// SPDX-License-Identifier: Apache-2.0

package sheet

import "refdesk/cluster/desk/lazyregexp"

// maxFieldValues limits the values that FieldValues reads from one cell.
const maxFieldValues = 50

var fieldValueStart = lazyregexp.New(`(?:^|, )([a-z0-9._-]+): `)

// FieldValues parses a cell of custom fields as refdesk exports them: "name: value, name: value".
func FieldValues(cell string) map[string]string {
	out := map[string]string{}
	values := fieldValueStart().Split(cell, maxFieldValues+1)
	for i, match := range fieldValueStart().FindAllStringSubmatch(cell, maxFieldValues) {
		out[match[1]] = values[i+1]
	}
	return out
}
