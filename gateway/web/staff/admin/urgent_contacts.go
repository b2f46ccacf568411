// SPDX-License-Identifier: Apache-2.0

package admin

import (
	"refdesk/cluster/desk"
	"refdesk/gateway/web/staff/form"
	"refdesk/gateway/web/staff/session"
)

// contactChoices returns the options for safeguarding contacts. It marks viewers, who are only notified.
func contactChoices(people session.Colleagues, chosen []string) []form.Choice {
	choices := people.Choices(chosen...)
	for i, p := range people.People {
		if p.Role == desk.RoleViewer {
			choices[i].Name += " (viewer: can’t open chats)"
		}
	}
	return choices
}
