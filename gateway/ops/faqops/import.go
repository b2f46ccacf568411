// SPDX-License-Identifier: Apache-2.0

package faqops

import (
	"slices"

	"refdesk/cluster/desk"
	"refdesk/cluster/lib/safelink"
)

// SameContent reports whether two FAQs have the same content and metadata. Slugs are not compared, and
// a Safe Link equals its target.
func SameContent(a, b desk.FAQ) bool {
	return a.Question == b.Question && safelink.Unwrap(a.Answer) == safelink.Unwrap(b.Answer) &&
		a.State == b.State && a.Language == b.Language && a.Library == b.Library &&
		a.OldID == b.OldID && a.OldURL == b.OldURL &&
		slices.Equal(a.Also, b.Also) && slices.Equal(a.Topics, b.Topics)
}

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
