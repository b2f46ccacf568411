// SPDX-License-Identifier: Apache-2.0

package router

import (
	"context"
	"strconv"

	"refdesk/cluster/desk"
	"refdesk/gateway/format/xmpp"
	"refdesk/gateway/format/xmpp/element"
)

// sendContactsPresence sends a client the presence of every roster item, or just that of the JID
// only if it is set.
func (m *member) sendContactsPresence(ctx context.Context, c *client, only string) {
	to := c.s.JID()
	entities := m.r.entities
	if bot := m.r.domains.Bot(); only == "" || only == bot {
		c.send(xmpp.Available(bot+"/desk", to, "", "").Add(entities.bot.caps))
	}

	for _, d := range m.r.allDepartments() {
		if from, ok := m.r.domains.DepartmentAddress(d.id); ok && (only == "" || only == from) {
			c.send(d.presence(from, to, entities.bot.caps))
		}
	}

	for jid := range m.roster.all() {
		if at := m.r.domains.Conversation(jid); at.Kind != xmpp.ForeignEntity && (only == "" || only == jid) {
			_, closed := m.closed[at.Chat]
			c.send(m.conversationPresence(jid, !closed && (at.Slot == 0 || m.busySlots[at.Slot]), to))
		}
	}

	if only != "" { // the library's server supplies colleagues' presence
		return
	}

	m.view(ctx, func(r desk.Reader) error {
		sessions := r.AllSessions()
		m.r.presence.prune(sessions)
		for _, s := range sessions {
			if from := m.r.presence.address(s); from != "" {
				c.sendSessionPresence(s, xmpp.StoredPresence(r.Presence(s.ID)), from)
			}
		}
		return nil
	})
}

// sendSessionPresence sends the client the presence of a colleague's session, using the stored
// payload if there is one (RFC 6121 §4.4.2).
func (c *client) sendSessionPresence(s *desk.Session, payload *element.Element, from string) {
	if payload == nil {
		c.send(sessionPresence(s, from, c.s.JID()))
		return
	}

	kind := ""
	if s.Show == desk.ShowNone {
		kind = xmpp.Unavailable
	}

	p := xmpp.Presence(kind, from, c.s.JID())
	p.Children = payload.Children
	c.send(p)
}

// sessionPresence builds a presence for a session that has no stored payload.
func sessionPresence(s *desk.Session, from, to string) *element.Element {
	show := string(s.Show)
	if s.Show == desk.ShowOnline {
		show = ""
	}

	p := xmpp.Available(from, to, show, "")
	if s.Priority != 0 {
		p.Add(element.Text(xmpp.NSClient, "priority", strconv.FormatInt(s.Priority, 10)))
	}
	return p
}

// broadcastPresence sends a presence to each of the account's available clients.
func (m *member) broadcastPresence(build func(to string) *element.Element) {
	for _, c := range m.filterClients(clientState.available) {
		c.send(build(c.s.JID()))
	}
}

// colleaguePresence broadcasts a colleague's presence change to the account's clients.
func (m *member) colleaguePresence(ctx context.Context, e desk.Event) {
	clients := m.filterClients(clientState.available)
	if len(clients) == 0 {
		return
	}

	x := m.r.presence.forEvent(ctx, e)
	for _, c := range clients {
		if c.s.ID() == e.Session && e.Kind == desk.SessionClosed {
			continue
		}
		switch {
		case x.address != "":
			c.sendSessionPresence(x.session, x.payload, x.address)
		case x.prevAddress != "" && x.session != nil && x.session.Live() && x.payload != nil:
			c.sendSessionPresence(x.session, x.payload, x.prevAddress)
		case x.prevAddress != "":
			c.send(xmpp.Presence(xmpp.Unavailable, x.prevAddress, c.s.JID()))
		}
	}
}

// updateDepartments sends presence and roster updates for new and changed departments.
func (m *member) updateDepartments(ctx context.Context, before, after map[string]department) {
	renamed := len(before) != len(after)
	for id, d := range after {
		if before[id] == d {
			continue
		}
		renamed = renamed || before[id].name != d.name
		if from, ok := m.r.domains.DepartmentAddress(id); ok {
			m.broadcastPresence(func(to string) *element.Element { return d.presence(from, to, m.r.entities.bot.caps) })
		}
	}

	if renamed {
		m.refreshPermanent(ctx)
	}
}
