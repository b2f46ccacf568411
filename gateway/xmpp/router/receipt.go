// SPDX-License-Identifier: Apache-2.0

package router

import (
	"context"

	"refdesk/cluster/desk"
	"refdesk/gateway/console"
	"refdesk/gateway/format/xmpp"
	"refdesk/gateway/format/xmpp/element"
)

// maxSent limits the messages per client that await receipts.
const maxSent = 200

// trackReceipts records a message's request for a receipt (XEP-0184) or marker (XEP-0333). A
// message to the bot gets its receipt immediately.
func (c *client) trackReceipts(el *element.Element, a console.Response) {
	id := el.Attr("id")
	receipt := xmpp.WantsReceipt(el)
	displayed := el.Child(xmpp.NSMarkers, "markable") != nil
	if id == "" || (!receipt && !displayed) {
		return
	}

	if !a.Posted {
		if receipt && a.Refused == nil && !a.Held {
			c.send(xmpp.Message(xmpp.Chat, xmpp.Bare(el.Attr("to")), c.s.JID(), "", "").Add(xmpp.Receipt(id)))
		}
		return
	}

	c.mu.Lock()
	defer c.mu.Unlock()
	c.sent = appendNewest(c.sent, sentMessage{a.Chat, a.Reply.Seq, id, receipt, displayed}, maxSent)
}

// sendReceipts sends receipts and markers for messages that the patron's browser has received or
// displayed.
func (m *member) sendReceipts(ctx context.Context, e desk.Event) {
	if !m.inAudience(e) {
		return
	}

	from := m.chatAddress(ctx, e.Chat, e.Ref)
	for _, c := range m.allClients() {
		for _, el := range c.takeReceipts(e) {
			c.send(xmpp.Message(xmpp.Chat, from, c.s.JID(), "", "").Add(el))
		}
	}
}

// takeReceipts removes and returns the receipts and markers that a ChatMessageSeen event makes due.
func (c *client) takeReceipts(e desk.Event) []*element.Element {
	c.mu.Lock()
	defer c.mu.Unlock()

	var out []*element.Element
	kept := c.sent[:0]
	for _, l := range c.sent {
		if l.chat != e.Chat || l.seq > e.Ref {
			kept = append(kept, l)
			continue
		}
		if l.receipt {
			out = append(out, xmpp.Receipt(l.id))
			l.receipt = false
		}
		if l.displayed && e.Value == desk.ValueShown {
			out = append(out, xmpp.DisplayedMarker(l.id))
			l.displayed = false
		}

		if l.displayed {
			kept = append(kept, l)
		}
	}

	c.sent = kept
	return out
}
