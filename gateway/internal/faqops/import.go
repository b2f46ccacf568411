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

// ImportCommands returns the command that saves an FAQ as part of an import, which the importer tries
// before committing it. fallback is for a feature level at which imports cannot be undone.
func ImportCommands(importID string, faq desk.FAQ, isNew bool) (command, fallback desk.Command) {
	return &desk.ImportFAQ{Import: importID, FAQ: faq}, &desk.SetFAQ{FAQ: faq, New: isNew}
}

// UndoImportCommand returns the command that undoes one batch of an import.
func UndoImportCommand(importID string) desk.Command { return &desk.UndoFAQImport{Import: importID} }
