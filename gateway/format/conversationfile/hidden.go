// SPDX-License-Identifier: Apache-2.0

package conversationfile

import "refdesk/gateway/format/sheet"

// noteHidden asks about the hidden and struck-out rows of the scanned conversations.
func (f *File) noteHidden() {
	if !f.table.HasHiddenCells() {
		return
	}

	var imported []sheet.RowPosition
	for _, g := range f.groups {
		imported = append(imported, g.rows...)
	}
	f.table.AskAboutHidden(&f.Report, imported)
}
