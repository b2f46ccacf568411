// SPDX-License-Identifier: Apache-2.0

package router

import (
	"context"
	"slices"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/gateway/format/xmpp"
	"refdesk/gateway/format/xmpp/element"
)

// setCarbons enables or disables message carbons (XEP-0280 §4, §5).
func setCarbons(_ context.Context, q request) {
	q.mu.Lock()
	q.state.carbons = q.query.Local == "enable"
	q.mu.Unlock()
	q.result(q.iq, nil)
}

// sendMessageCarbons copies a committed chat message to the sender's other clients (XEP-0280 §7).
func (m *member) sendMessageCarbons(e desk.Event, to, id, text string) {
	if text == "" || strings.HasPrefix(id, privatePrefix) {
		return
	}
	msg := m.r.message(m.r.domains.Account(m.account), to, id, text).Add(m.ids.Element(e.Seq))
	m.sendCarbons(e.Session, "sent", msg)
}

// sendCarbons sends a carbon copy of msg to the account's carbon-enabled clients, except session.
// direction is "sent" or "received".
func (m *member) sendCarbons(session, direction string, msg *element.Element) {
	for _, c := range m.carbonClients(session) {
		c.send(xmpp.Carbon(direction, msg, c.s.Bare(), c.s.JID()))
	}
}

// carbonClients returns the carbon-enabled clients, except the one with the given session ID.
func (m *member) carbonClients(except string) []*client {
	enabled := m.filterClients(func(s clientState) bool { return s.carbons })
	return slices.DeleteFunc(enabled, func(c *client) bool { return c.s.ID() == except })
}
