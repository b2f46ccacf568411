// SPDX-License-Identifier: Apache-2.0

package inbox

import (
	"refdesk/bridge/mail"
	"refdesk/cluster/desk"
)

// mayNeedAnswer reports whether a message that looks automatic must count as a person's all the same,
// because the evidence is not firm. inThread means that it may belong to an existing ticket.
func (x *ingest) mayNeedAnswer(m *mail.Message, own mail.OwnIdentity, inThread bool) bool {
	looksAutomatic := x.Kind == desk.MailAuto || x.Kind == desk.MailList
	_, echo := own.Keys.ParseMessageID(m.MessageID) // a list has returned our own message

	switch {
	case !looksAutomatic || echo || m.CertainlyAutomatic():
		return false
	case x.staff != nil: // it would be sent on to the patron
		return false
	}

	// Outside a thread, an announcement opens a new ticket, which staff see in any case.
	return inThread || !m.IsAnnouncement()
}
