// SPDX-License-Identifier: Apache-2.0

package router

import (
	"cmp"
	"context"
	"slices"

	"mellium.im/xmpp/jid"
	"mellium.im/xmpp/stanza"

	"refdesk/cluster/desk"
	"refdesk/gateway/format/xmpp"
	"refdesk/gateway/format/xmpp/element"
	"refdesk/gateway/notify/notice"
	"refdesk/gateway/ops/mention"
)

// messageToColleague routes a direct message between staff (RFC 6121 §8.5). Messages with content
// are committed; transient ones only go to connected clients.
func (c *client) messageToColleague(ctx context.Context, el *element.Element, to jid.JID, num uint32) {
	el.Remove(xmpp.NSStanzaID, "stanza-id") // only the server may assign these (XEP-0359)
	switch {
	case el.Attr("type") == "groupchat":
		c.bounce(el, stanza.ServiceUnavailable, "this JID is not a room")
		return
	case isTransient(el):
		c.forward(ctx, el, to)
		return
	case el.Attr("type") == xmpp.TypeError:
		return
	}

	body := xmpp.Body(el)
	_, encrypted := xmpp.Encrypted(el)
	if !encrypted && !c.shareFiles(ctx, el, withOOBURL(el, body)) {
		return
	}

	cmd := newSendStanza(el, to, xmpp.StoredID(el), body, encrypted)
	refused, ok := c.commit(ctx, el, c.key(num), cmd)
	if !ok || refused == nil {
		return
	}

	text := ""
	switch {
	case refused.Code == desk.Invalid:
		text = "messages to colleagues are limited to 60 KB"
	case refused.Code == desk.NotFound && refused.Field == desk.FieldTo:
		text = "no colleague has this JID"
	}
	c.bounce(el, errorCondition(refused), text)
}

// isTransient reports whether a message only matters to connected clients, such as a chat state, a
// receipt or a marker.
func isTransient(el *element.Element) bool {
	if kind := el.Attr("type"); kind == "headline" || kind == xmpp.TypeError {
		return true
	}
	if _, encrypted := xmpp.Encrypted(el); encrypted {
		return false
	}

	if _, retracts := xmpp.RetractedID(el); retracts {
		return false
	}

	for child := range el.Elements() {
		switch {
		case child.Is(xmpp.NSClient, "body"), child.Is(xmpp.NSClient, "subject"), child.Is(xmpp.NSHints, "store"),
			child.Is(xmpp.NSConference, "x"), // an invitation
			child.Is(xmpp.NSReactions, "reactions"):
			return false
		}
	}

	return true
}

// newSendStanza returns the command that stores a message with all its extensions.
func newSendStanza(el *element.Element, to jid.JID, id, body string, encrypted bool) *desk.SendStanza {
	cmd := &desk.SendStanza{
		To:       to.Localpart(),
		Resource: to.Resourcepart(),
		ID:       id,
		Body:     body,
		Resend:   resendID(el, to.Localpart(), body),
	}

	if encrypted {
		cmd.Body = notice.EncryptedPlaceholder
		cmd.XML = el.String()
	} else {
		cmd.XML = xmpp.WithoutBody(el).String()
	}
	return cmd
}

// forward sends a transient message to a colleague's clients on all nodes.
func (c *client) forward(ctx context.Context, el *element.Element, to jid.JID) {
	if m := c.r.member(to.Localpart()); m != nil {
		m.await(ctx, func(work context.Context) { m.forward(work, el, to) })
	}
	c.r.broadcast(el)
}

// forward delivers a transient message to the addressed resource, or to all clients if that
// resource is not connected to any node. Errors only go to the addressed resource.
func (m *member) forward(ctx context.Context, el *element.Element, to jid.JID) {
	if el.Child(xmpp.NSPubSubEvent, "event") != nil {
		m.deliverNodeEvent(ctx, el)
		return
	}

	if to.Resourcepart() != "" {
		node, ok := get(ctx, m, func(r desk.Reader) string { return nodeOf(r, to) })
		if !ok || node != "" || el.Attr("type") != xmpp.Chat {
			if c := m.r.clientAt(to.String()); c != nil {
				c.send(el)
			}
			return
		}
	}

	if el.Attr("type") == xmpp.TypeError {
		return
	}

	for _, c := range m.reachable() {
		c.send(el)
	}
}

// deliverDirectMessage delivers a message between staff, and sends carbons to the account's other
// clients.
func (m *member) deliverDirectMessage(ctx context.Context, e desk.Event, to recipients) {
	var x *desk.DirectMessage
	stored, ok := read(ctx, m, func(r desk.Reader) (stored *desk.Stanza, err error) {
		x, err = r.DirectMessage(e.Ref)
		if err == nil {
			stored, err = r.Stanza(e.Ref)
		}
		return stored, err
	})
	if !ok {
		return
	}

	msg := m.r.messageElement(x, stored, eventID(e.Seq))
	copies := !xmpp.IsPrivate(msg)
	if mayArchive(msg) && slices.ContainsFunc(m.allClients(), func(c *client) bool { return c.hasArchive }) {
		msg.Add(m.ids.Element(e.Seq))
	}
	if x.From == m.account && !to.delayed && copies {
		m.sendCarbons(e.Session, "sent", msg)
	}
	if x.To != m.account {
		return
	}

	switch {
	case stored == nil || stored.Session == "":
	case to.delayed && m.isLive(ctx, stored.Session):
		return // the addressed session is still connected and gets it directly
	case !to.delayed:
		if copies {
			m.sendCarbons(stored.Session, "received", msg)
		}
		to.clients = slices.DeleteFunc(slices.Clone(m.allClients()), func(c *client) bool {
			return c.s.ID() != stored.Session
		})
	}

	delayed := msg.Copy().Add(xmpp.Delay(e.At.Std(), m.r.domains.Staff))
	for _, c := range to.clients {
		one := msg
		if c.missed(to, e) {
			one = delayed
		}
		_ = c.s.Send(one, delivery{0, e.Seq, 0})
	}
}

// messageElement rebuilds the stanza of a stored direct message.
func (r *Router) messageElement(x *desk.DirectMessage, stored *desk.Stanza, id string) *element.Element {
	if stored != nil {
		msg, err := xmpp.WithBody(stored.XML, x.Body)
		if err == nil {
			return msg
		}
		r.log.Warn("stored message is damaged", "number", x.Number, "err", err)
	}

	body := x.Body
	if room := mention.Room(x); room != "" {
		body += "\nJoin it: xmpp:" + r.domains.RoomAddress(room) + "?join"
	}
	return r.message(r.domains.Account(x.From), r.domains.Account(x.To), cmp.Or(x.ID, id), body)
}

// isLive reports whether one of the account's sessions is connected.
func (m *member) isLive(ctx context.Context, session string) bool {
	all, _ := get(ctx, m, func(r desk.Reader) []*desk.Session { return r.Sessions(m.account) })
	return slices.ContainsFunc(all, func(s *desk.Session) bool { return s.ID == session && s.Live() })
}
