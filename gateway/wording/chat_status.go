// SPDX-License-Identifier: Apache-2.0

package wording

import "refdesk/cluster/desk"

// ChatStatus returns a chat's state as staff read it. Exports and APIs use Chat.State.
func ChatStatus(chat *desk.Chat) string {
	if chat.AnsweredByFAQ() {
		return "answered by FAQ"
	}
	return string(chat.State)
}
