// SPDX-License-Identifier: Apache-2.0

package router

import (
	"cmp"
	"context"
	"slices"

	"mellium.im/xmpp/jid"
	"mellium.im/xmpp/stanza"

	"refdesk/cluster/desk"
	"refdesk/gateway/xmpp"
	"refdesk/gateway/xmpp/element"
)

// onlyForClients replaces an encrypted message where people can only read it in the client that it was sent to.
const onlyForClients = "An encrypted message, which can be read in your chat program only."

// keepsStanzas reports whether the desk stores complete stanzas. Once it does, it keeps doing so.
func (r *Router) keepsStanzas(ctx context.Context) bool {
	if r.whole.Load() {
		return true
	}
	if whole, err := desk.Get(ctx, r.store, r.node, desk.Reader.KeepsStanzas); whole && err == nil {
		r.whole.Store(true)
	}
	return r.whole.Load()
}

// messageToColleague handles a message to a colleague, whatever it contains (RFC 6121 §8.5). Text is committed; everything else
// only goes to connected clients.
func (c *client) messageToColleague(ctx context.Context, el *element.Element, to jid.JID, num uint32) {
	el.Remove(xmpp.NSStanzaID, "stanza-id") // only a server says these
	switch {
	case el.Attr("type") == "groupchat":
		c.fail(el, stanza.ServiceUnavailable, "this is no room")
		return
	case isFleeting(el):
		c.forward(ctx, el, to)
		return
	case el.Attr("type") == xmpp.TypeError:
		return
	}
	body := xmpp.Body(el)
	method, encrypted := xmpp.Encrypted(el)
	if !encrypted && !c.shareFiles(ctx, el, withAddress(el, body)) {
		return
	}
	id := xmpp.StoredID(el)
	var x desk.Command
	switch {
	case c.r.keepsStanzas(ctx):
		x = wholeMessage(el, to, id, body, encrypted)
	case encrypted:
		c.fail(el, stanza.NotAcceptable, "encrypted messages ("+method+") can be passed on when all nodes of the desk are upgraded")
		return
	default:
		body = withAddress(el, body)
		if body == "" {
			return
		}
		x = &desk.SendMessage{To: to.Localpart(), ID: id, Body: body, Resend: resendID(el, to.Localpart(), body)}
	}
	refused, ok := c.commit(ctx, el, c.key(num), x)
	if !ok || refused == nil {
		return
	}
	text := ""
	if refused.Code == desk.Invalid {
		text = "a message to a colleague is at most 60 KB"
	}
	c.fail(el, condition(refused), text)
}

// isFleeting reports whether a message only matters to connected clients: typing, receipts, markers.
func isFleeting(el *element.Element) bool {
	if kind := el.Attr("type"); kind == "headline" || kind == xmpp.TypeError {
		return true
	}
	if _, encrypted := xmpp.Encrypted(el); encrypted {
		return false
	}
	for child := range el.Elements() {
		switch {
		case child.Is(xmpp.NSClient, "body"), child.Is(xmpp.NSClient, "subject"), child.Is(xmpp.NSHints, "store"),
			child.Is(xmpp.NSConference, "x"), // an invitation
			child.Is(xmpp.NSRetract, "retract"), child.Is(xmpp.NSReactions, "reactions"):
			return false
		}
	}
	return true
}

// wholeMessage returns the command that stores a message as it was written.
func wholeMessage(el *element.Element, to jid.JID, id, body string, encrypted bool) *desk.SendStanza {
	x := &desk.SendStanza{To: to.Localpart(), Resource: to.Resourcepart(), ID: id, Body: body, Resend: resendID(el, to.Localpart(), body)}
	if encrypted {
		x.Body, x.XML = onlyForClients, el.String()
	} else {
		x.XML = xmpp.WithoutBody(el).String()
	}
	return x
}

// forward sends a message that isn't stored to a colleague's clients, on all nodes.
func (c *client) forward(ctx context.Context, el *element.Element, to jid.JID) {
	if m := c.r.member(to.Localpart()); m != nil {
		m.await(ctx, func(work context.Context) { m.forward(work, el, to) })
	}
	c.r.broadcast(el)
}

// forward sends a colleague's message to the client with its address, or to all clients if no node has such a client. An error
// only goes to that one client.
func (m *member) forward(ctx context.Context, el *element.Element, to jid.JID) {
	if el.Child(xmpp.NSPubSubEvent, "event") != nil {
		m.showNodeEvent(el)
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

// message delivers a colleague's message, and shows the account's other clients what one of them has written.
func (m *member) message(ctx context.Context, e desk.Event, to recipients) {
	var x *desk.Message
	kept, ok := read(ctx, m, func(r desk.Reader) (kept *desk.Stanza, err error) {
		if x, err = r.Message(e.Ref); err == nil {
			kept, err = r.Stanza(e.Ref)
		}
		return kept, err
	})
	if !ok {
		return
	}
	msg := m.r.messageElement(x, kept, eventID(e.Seq))
	copies := !xmpp.IsPrivate(msg)
	if keeps(msg) && slices.ContainsFunc(m.allClients(), func(c *client) bool { return c.archive }) {
		msg.Add(m.ids.Element(e.Seq))
	}
	if x.From == m.account && !to.late && copies {
		m.sendCopies(e.Session, "sent", msg)
	}
	if x.To != m.account {
		return
	}
	switch {
	case kept == nil || kept.Session == "":
	case to.late && m.isLive(ctx, kept.Session):
		return // that client has it, or gets it
	case !to.late:
		if copies {
			m.sendCopies(kept.Session, "received", msg)
		}
		to.clients = slices.DeleteFunc(slices.Clone(m.allClients()), func(c *client) bool { return c.s.ID() != kept.Session })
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

// messageElement returns a message between staff as clients get it.
func (r *Router) messageElement(x *desk.Message, kept *desk.Stanza, id string) *element.Element {
	if kept != nil {
		msg, err := xmpp.WithBody(kept.XML, x.Body)
		if err == nil {
			return msg
		}
		r.log.Warn("stored message is damaged", "number", x.Number, "err", err)
	}
	return r.message(r.domains.Account(x.From), r.domains.Account(x.To), cmp.Or(x.ID, id), x.Body)
}

// isLive reports whether one of the account's sessions is connected.
func (m *member) isLive(ctx context.Context, session string) bool {
	all, _ := get(ctx, m, func(r desk.Reader) []*desk.Session { return r.Sessions(m.account) })
	return slices.ContainsFunc(all, func(s *desk.Session) bool { return s.ID == session && s.Live() })
}
