// SPDX-License-Identifier: Apache-2.0

package faqops

import "refdesk/cluster/desk"

// CheckImportedState returns ErrStaysStaffOnly or ErrWithdrawn if an import may not give an FAQ a state.
func CheckImportedState(stored *desk.FAQ, state desk.FAQState) error {
	if stored.Withdrawn() && state == desk.FAQPublished {
		return ErrWithdrawn
	}
	return checkUnopened(stored, state)
}

// ImportCommand returns the command that saves an FAQ as part of an import, which the importer tries
// before committing it.
func ImportCommand(importID string, faq desk.FAQ) desk.Command {
	return &desk.ImportFAQ{Import: importID, FAQ: faq}
}

// UndoImportCommand returns the command that undoes one batch of an import.
func UndoImportCommand(importID string) desk.Command { return &desk.UndoFAQImport{Import: importID} }
