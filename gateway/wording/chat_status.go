// SPDX-License-Identifier: Apache-2.0

package wording

import "refdesk/cluster/desk"

// ChatStatus returns a chat's state as staff read it. Exports and APIs use Chat.State.
func ChatStatus(r desk.Reader, chat *desk.Chat) string {
	switch {
	case chat.AnsweredByFAQ():
		return "answered by FAQ"
	case r.ClosedButMissed(chat):
		return string(desk.Missed)
	}
	return string(chat.State)
}
