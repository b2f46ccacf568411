// SPDX-License-Identifier: Apache-2.0

package admin

import (
	"cmp"
)

// proposedHelpline is true in every country. A library does better with its local numbers.
const proposedHelpline = "In danger, or thinking of ending your life? Call your emergency number now, or find someone to talk to at https://findahelpline.com"

// helplineTask is done if patrons in danger read where to turn.
func helplineTask(line string) task {
	return task{
		Name: "A helpline for patrons in danger", Later: true, Path: "/urgent#helpline", Page: "Urgent chats", Done: line != "",
		Text: cmp.Or(line, "Somebody may write in despair while the chat is closed. Tell them where to turn, for example: “"+proposedHelpline+"”"),
	}
}
