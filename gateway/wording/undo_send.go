// SPDX-License-Identifier: Apache-2.0

package wording

import (
	"fmt"

	"refdesk/cluster/desk"
)

// UndoneDetail returns what staff should check after desk.UndoReply, with a leading space, or "".
func UndoneDetail(undone desk.Result) (detail string) {
	switch undone.Value {
	case desk.UndoneJoined:
		detail = " It was joined with your newer draft, so check the recipients and files."
	case desk.UndoneRedirect:
		detail = " The new address did not get the reply, so the ticket is open again."
	case desk.UndonePartly:
		detail = " The ticket has changed in the meantime, and those changes were kept."
	}

	if undone.Chat != 0 {
		detail += fmt.Sprintf(" Chat %d needs follow-up again.", undone.Chat)
	}
	return detail
}
