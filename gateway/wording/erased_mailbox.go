// SPDX-License-Identifier: Apache-2.0

package wording

import "refdesk/cluster/desk"

// ErasedMailbox says whether an erasure's emails have been deleted from a mailbox.
func ErasedMailbox(m desk.ErasedMailbox) string {
	pending := "Any erased emails have yet to be deleted from the mailbox " + m.Name + ". "
	switch m.State {
	case desk.SweepDone:
		return "Any erased emails have been deleted from the mailbox " + m.Name + ". Those that another ticket keeps remain."
	case desk.SweepDisabled:
		return pending + "The desk does that once its mail account is enabled and confirmed."
	}
	return pending + "That usually takes a minute; refdesk status shows any failure."
}
