// SPDX-License-Identifier: Apache-2.0

package node_test

import (
	"testing"

	"refdesk/cluster/desk"
	"refdesk/cluster/lib/testenv"
	"refdesk/gateway/console"
)

// newUrgentDesk returns a desk whose only safeguarding contact is the viewer vera, and a chat of ana's.
func newUrgentDesk(t *testing.T) (*agingDesk, uint64) {
	t.Helper()
	testenv.SkipIfShort(t)
	d := newAgingDesk(t)
	d.setUpLibrary()
	d.connect("ana")
	d.newSearchUser("vera", desk.RoleViewer, department)
	d.as("admin", &desk.SetSetting{Setting: desk.Setting{Name: desk.UrgentContactsSetting, Value: "vera"}})

	p := d.newPatron(retained)
	p.openChat()
	d.botAt(console.Conversation{Chat: p.chat})("!claim", "is yours")
	return d, p.chat
}

func TestViewerContactDoesNotReplaceAdmins(t *testing.T) {
	d, chat := newUrgentDesk(t)
	d.connect("admin", "vera")
	d.botAt(console.Conversation{Chat: chat})("!urgent", "calling admin and vera")
}

func TestUrgentTicketIsNotPromisedToItsDepartment(t *testing.T) {
	d, chat := newUrgentDesk(t)
	d.as("ana", &desk.MarkUrgent{Chat: chat})
	d.botAt(console.Conversation{Chat: chat})("!ticket", "A safeguarding contact or an admin will answer it.")
}
