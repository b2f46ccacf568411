// SPDX-License-Identifier: Apache-2.0

package wording

import "refdesk/cluster/desk"

// UndoneDetail returns what staff should check after desk.UndoReply, with a leading space, or "".
func UndoneDetail(undone desk.Reply) string {
	switch undone.Value {
	case desk.UndoneJoined:
		return " It was joined with your newer draft, so check the recipients and files."
	case desk.UndonePartly:
		return " The ticket has changed in the meantime, and those changes were kept."
	}
	return ""
}
