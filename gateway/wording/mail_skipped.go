// SPDX-License-Identifier: Apache-2.0

package wording

import (
	"fmt"
	"strings"

	"refdesk/cluster/desk"
)

// SkippedMail describes the skipped emails of a mailbox. It returns "" if there are none.
func SkippedMail(m desk.MailboxState) string {
	var sentences []string
	if m.Unknown.Count > 0 {
		sentences = append(sentences,
			"After a change to the account or the mailbox, the desk skipped "+receivedMail(m.Unknown)+".")
	}
	if m.Restored.Count > 0 {
		sentences = append(sentences,
			"The restored desk is missing "+receivedMail(m.Restored)+", filed in the mailbox after the backup.")
	}
	if m.Lost.Count > 0 {
		sentences = append(sentences,
			"The desk has no record of "+receivedMail(m.Lost)+" in the folder Refdesk/Done. "+
				"Check whether the server was reverted to a snapshot, or a clone of it is reading the mailbox.")
	}
	if m.Done.Migrated != 0 && m.Restored.Count+m.Lost.Count > 0 {
		// An email that lost its arrival time and has no known Message-ID cannot be recognised.
		sentences = append(sentences,
			"The mailbox or the folder Refdesk/Done was replaced, so read them there first: "+
				"importing an old email can bring back an erased question.")
	}
	if m.Failed > 0 {
		sentences = append(sentences, Count(m.Failed, "email")+" could not be processed. "+
			"Check the folder Refdesk/Failed, and move an email back to the inbox to retry it.")
	}

	if m.Importing {
		sentences = append(sentences, "The import is pending.")
	}
	return strings.Join(sentences, " ")
}

func receivedMail(m desk.SkippedMail) string {
	const layout = "2006-01-02 15:04"
	period := m.Oldest.Std().UTC().Format(layout)
	if newest := m.Newest.Std().UTC().Format(layout); newest != period {
		period += " to " + newest
	}
	return fmt.Sprintf("%s (received %s UTC)", Count(m.Count, "email"), period)
}

// SkippedMailDecided confirms a decision about skipped mail.
func SkippedMailDecided(action desk.SkippedMailAction) string {
	if action == desk.ImportSkipped {
		return "Import requested. The warning clears when all skipped emails have been imported."
	}
	return "Warning dismissed. The emails stay in the mailbox."
}
