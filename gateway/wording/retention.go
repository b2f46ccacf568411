// SPDX-License-Identifier: Apache-2.0

package wording

import "refdesk/cluster/desk"

// UnclosedTickets warns that a department's answered tickets never expire.
func UnclosedTickets(x desk.UnclosedTickets) string {
	return x.Name + " keeps names and email addresses in " + Count(x.Count, "answered ticket") +
		" indefinitely, because retention starts only when a ticket is closed."
}

// ChatDeletionNotice tells staff why a chat will be deleted, and what a ticket would change. It
// returns "" for a chat that is kept, and for a practice chat. dept may be nil.
func ChatDeletionNotice(chat *desk.Chat, dept *desk.Department) string {
	if !chat.NoStore || chat.Practice() {
		return ""
	}

	reason := "The patron asked not to keep this chat."
	if dept != nil && dept.NoStore {
		reason = "This department doesn't keep chats."
	}
	if chat.Masked {
		return reason
	}
	return reason + " A ticket keeps their question, name and email address."
}
