// SPDX-License-Identifier: Apache-2.0

package wording

import (
	"cmp"
	"slices"

	"refdesk/cluster/desk"
)

// SharedMailboxes returns a warning for each group in desk.SharedMailboxes. Unless id is "", it
// returns only the one that concerns that account.
func SharedMailboxes(all []*desk.MailAccount, id string) (warnings []string) {
	for _, group := range desk.SharedMailboxes(all) {
		if id != "" && !slices.ContainsFunc(group, func(a *desk.MailAccount) bool { return a.ID == id }) {
			continue
		}

		var names []string
		for _, a := range group {
			names = append(names, cmp.Or(a.Address, "the one in refdesk.toml"))
		}
		warnings = append(warnings, "The mail accounts "+List(names)+" read the same mailbox, so each email goes to "+
			"the department of whichever fetches it first. Give each account a separate mailbox, not an alias, "+
			"or keep one account and move tickets to the right department.")
	}
	return warnings
}
