// SPDX-License-Identifier: Apache-2.0

package wording

import (
	"fmt"

	"refdesk/cluster/desk"
)

// MergedPatronsEntry names a note or forward that an admin should review, without its text.
func MergedPatronsEntry(e desk.MergedPatronsEntry) string {
	text := "note"
	if e.Forward != 0 {
		text = fmt.Sprintf("forward %d", e.Forward)
	}
	if e.By != "" {
		text += " by " + e.By
	}

	text += fmt.Sprintf(" (%s), in ticket %d", e.At.Std().UTC().Format("2006-01-02 15:04 MST"), e.Entry.Ticket)
	if e.MovesTo != 0 {
		text += fmt.Sprintf("; it moves to ticket %d", e.MovesTo)
	}
	return text
}
