// SPDX-License-Identifier: Apache-2.0

package router

import (
	"context"

	"refdesk/cluster/desk"
	"refdesk/gateway/console"
	"refdesk/gateway/xmpp"
	"refdesk/gateway/xmpp/element"
)

// maxSent limits the lines of a client that wait for receipts.
const maxSent = 200

// trackReceipts remembers the receipt (XEP-0184) and the marker (XEP-0333) that a message asks for. For a message to the bot,
// which has arrived, it sends the receipt at once.
func (c *client) trackReceipts(el *element.Element, a console.Answer) {
	id := el.Attr("id")
	receipt, displayed := xmpp.WantsReceipt(el), el.Child(xmpp.NSMarkers, "markable") != nil
	if id == "" || !receipt && !displayed {
		return
	}
	if !a.Posted {
		if receipt && a.Refused == nil && !a.Held {
			c.send(xmpp.Message(xmpp.Chat, xmpp.Bare(el.Attr("to")), c.s.JID(), "", "").Add(xmpp.Received(id)))
		}
		return
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	c.sent = appendNewest(c.sent, sentLine{a.Chat, a.Reply.Seq, id, receipt, displayed}, maxSent)
}

// sendReceipts tells the account's clients which of their lines the patron's page has received and shown.
func (m *member) sendReceipts(ctx context.Context, e desk.Event) {
	if !m.isNamed(e) {
		return
	}
	from := m.chatAddress(ctx, e.Chat, e.Ref)
	for _, c := range m.allClients() {
		for _, el := range c.takeReceipts(e) {
			c.send(xmpp.Message(xmpp.Chat, from, c.s.JID(), "", "").Add(el))
		}
	}
}

// takeReceipts returns the receipts and markers that are due after an event about the patron's page.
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
			out = append(out, xmpp.Received(l.id))
			l.receipt = false
		}
		if l.displayed && e.Value == "shown" {
			out = append(out, xmpp.Displayed(l.id))
			l.displayed = false
		}
		if l.displayed {
			kept = append(kept, l)
		}
	}
	c.sent = kept
	return out
}
