// SPDX-License-Identifier: Apache-2.0

package danger

import "refdesk/cluster/desk"

// Label marks a patron in lists and notifications.
const Label = "May be in danger"

// Prefix starts every notification about a waiting patron who may be in danger.
const Prefix = Label + ": "

// FlagsChat reports whether staff have called for help in a chat, or its patron has written that
// they are in danger. Messages hidden from the reader do not count.
func FlagsChat(r desk.Reader, chat *desk.Chat) bool {
	found, _ := InChat(r, chat)
	return found || isUrgent(r, chat.Number)
}

// FlagsTicket is like FlagsChat for a ticket and its chat, as long as the patron is waiting.
func FlagsTicket(r desk.Reader, t *desk.Ticket) bool {
	if t.WaitingSince == 0 || t.Spam {
		return false
	}

	found, _ := InTicket(r, t)
	return found || (t.Chat != 0 && isUrgent(r, t.Chat))
}

// TicketWarning returns Prefix if FlagsTicket holds, and otherwise "".
func TicketWarning(r desk.Reader, t *desk.Ticket) string {
	if FlagsTicket(r, t) {
		return Prefix
	}
	return ""
}

func isUrgent(r desk.Reader, chat uint64) bool {
	_, err := r.Urgent(chat)
	return err == nil
}
