// SPDX-License-Identifier: Apache-2.0

package wording

import "refdesk/cluster/desk"

// ErasedMailbox says whether an erasure's emails have been deleted from a mailbox, and what stays.
func ErasedMailbox(m desk.ErasedMailbox) string {
	text := sweepProgress(m)
	if m.Unmatched > 0 {
		text += " At its last sweep: " + UnmatchedEmails(m.Unmatched) + ". " +
			"Such emails may have been filed by a person, changed by the server, or lost in a restore. " +
			"Search Refdesk/Done, Refdesk/Too large and Sent for the patron."
	}
	return text
}

func sweepProgress(m desk.ErasedMailbox) string {
	deleted := " have been deleted from the mailbox " + m.Name + ". Those that another ticket keeps remain."
	pending := "Any erased emails have yet to be deleted from the mailbox " + m.Name + ". "
	switch {
	case m.State == desk.SweepDone && m.Unmatched > 0:
		return "The erased emails that the desk could identify" + deleted
	case m.State == desk.SweepDone:
		return "Any erased emails" + deleted
	case m.State == desk.SweepDisabled:
		return pending + "The desk does that once its mail account is enabled and confirmed."
	}
	return pending + "That usually takes a minute; refdesk status shows any failure."
}

// UnmatchedEmails says that a mailbox has n emails that the desk cannot identify.
func UnmatchedEmails(n int) string {
	if n == 1 {
		return "1 email matches no record and stays"
	}
	return CountPlain(n, "email") + " match no record and stay"
}
