// SPDX-License-Identifier: Apache-2.0

package conversationfile

import (
	"maps"
	"slices"

	"refdesk/cluster/desk"
	"refdesk/gateway/format/sheet"
)

// parseFields reads the custom fields of refdesk's own export. It leaves out values that are too
// long to be options.
func parseFields(cell string) (out []desk.FieldValue) {
	if cell == "" {
		return nil
	}

	values := sheet.FieldValues(cell)
	for _, name := range slices.Sorted(maps.Keys(values)) {
		if len(name) <= desk.MaxLabel && len(values[name]) <= desk.MaxLabel {
			out = append(out, desk.FieldValue{Name: name, Value: values[name]})
		}
	}
	return out
}
