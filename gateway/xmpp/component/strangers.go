// SPDX-License-Identifier: Apache-2.0

package component

import (
	"time"

	"refdesk/cluster/desk"
	"refdesk/gateway/wording"
	"refdesk/gateway/xmpp"
	"refdesk/gateway/xmpp/element"
)

// Strangers are people who have the name of a member of staff on the library's server. They are served only once an admin has said that
// they are the same person (desk.AddressState).

// turnAway tells somebody who writes to the desk, or wants it as a contact, that an admin has to connect them first, and shows the admins
// that they wait. Strangers with any other name get nothing but an error.
func (t *term) turnAway(el *element.Element, from string) {
	if (!hasText(el) || el.Attr("type") == xmpp.TypeError) && (el.Local != "presence" || el.Attr("type") != xmpp.Subscribe) {
		return
	}
	t.mu.Lock()
	defer t.mu.Unlock()
	account, ok := t.unconnected[from]
	if !ok || time.Since(t.told[from]) < visitTime { // another program may answer each message
		return
	}
	t.told[from] = time.Now()
	t.leaving.Go(func() {
		_, _ = t.do(&desk.AwaitAddress{Account: account})
		t.answer(xmpp.Message(xmpp.Chat, t.domains.Bot(), from, pingPrefix+"wait", t.waitText()))
	})
}

// maxNamed is how many admins somebody is told to ask.
const maxNamed = 3

// waitText says who can connect somebody. It has the names that patrons read, since the reader may be anybody.
func (t *term) waitText() string {
	var admins []string
	staff, _ := desk.Get(t.work, t.store, t.node, desk.Reader.StaffList)
	for _, p := range staff {
		if p.Role >= desk.RoleAdmin && !p.Disabled && len(admins) < maxNamed {
			admins = append(admins, p.PublicName)
		}
	}
	whom := "whoever runs the desk"
	if len(admins) > 0 {
		whom = wording.Either(admins)
	}
	return "You can’t get chats here yet. Please ask " + whom + " to connect you: your name is waiting on the page People."
}
