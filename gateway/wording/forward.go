// SPDX-License-Identifier: Apache-2.0

package wording

import "refdesk/cluster/desk"

// ForwardUpdate describes a parent's entry about a reply to one of its forwards, or about a delivery
// problem there. It returns "" for any other entry.
func ForwardUpdate(e *desk.TicketEntry) string {
	switch e.What {
	case desk.ForwardReplied:
		return "There is a new reply to a forward."
	case desk.ForwardFailed:
		return "A forwarded email may not have arrived."
	}
	return ""
}
