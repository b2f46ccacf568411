// SPDX-License-Identifier: Apache-2.0

package router

import (
	"context"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/gateway/format/xmpp"
	"refdesk/gateway/format/xmpp/element"
)

// nodeEvent builds a PEP notification (XEP-0163 §4.3), which is routed as a transient message.
func nodeEvent(from, to string, event *element.Element) *element.Element {
	return xmpp.Message("headline", from, to, newStanzaID(), "").Add(element.New(xmpp.NSPubSubEvent, "event").Add(event))
}

// itemsEvent returns the event for a published or retracted item.
func itemsEvent(node string, change *element.Element) *element.Element {
	return element.New(xmpp.NSPubSubEvent, "items").Set("node", node).Add(change)
}

// notifyNodeChange notifies subscribers that an item was published or retracted.
func (c *client) notifyNodeChange(ctx context.Context, node string, change *element.Element) {
	c.notifySubscribers(ctx, itemsEvent(node, change))
}

// notifySubscribers sends a node's event to the account's subscribed clients, and to those of
// colleagues if the node is public.
func (c *client) notifySubscribers(ctx context.Context, event *element.Element) {
	accounts := map[string]bool{c.m.account: true}
	if isPublicNode(event.Attr("node")) {
		sessions, _ := get(ctx, c.m, desk.Reader.AllSessions)
		for _, s := range sessions {
			accounts[s.Account] = true
		}
	}

	for account := range accounts {
		to, err := xmpp.ParseJID(c.r.domains.Account(account))
		if err == nil {
			c.forward(ctx, nodeEvent(c.s.JID(), to.String(), event), to)
		}
	}
}

// deliverNodeEvent sends a PEP notification to the subscribed clients, from the node owner's bare
// JID.
func (m *member) deliverNodeEvent(ctx context.Context, el *element.Element) {
	node := el.Child(xmpp.NSPubSubEvent, "event").First().Attr("node")
	owner := xmpp.Bare(el.Attr("from"))
	for _, c := range m.filterClients(clientState.available) {
		subscribed := c.pepNodes[node] || // through its capabilities (XEP-0163 §4.3.2)
			m.hasSubscription(ctx, subscriptionKey(c.s.Bare(), owner, node)) ||
			m.hasSubscription(ctx, subscriptionKey(c.s.JID(), owner, node))
		if subscribed {
			c.send(el.Copy().Set("from", owner).Set("to", c.s.JID()))
		}
	}
}

// discoverSubscriptions queries a client's "+notify" features when its caps hash changes, and
// subscribes it to those nodes.
func (c *client) discoverSubscriptions(p presence) {
	ver := xmpp.StoredPresence(p.xml).Child(xmpp.NSCaps, "c").Attr("ver")
	c.mu.Lock()
	defer c.mu.Unlock()

	// An ended session must not add to r.work, which Run may already be waiting on.
	if c.ended || !c.hasArchive || ver == "" || ver == c.caps {
		return
	}

	c.caps = ver
	c.r.work.Go(func() {
		query := xmpp.IQ(xmpp.Get, c.s.Bare(), c.s.JID(), newStanzaID(), element.New(xmpp.NSDiscoInfo, "query"))
		answer, err := element.Parse(c.r.pending.send(c.r.ctx, c.s, query)(), element.DefaultLimits())
		if err != nil {
			return
		}

		nodes := map[string]bool{}
		for f := range answer.Child(xmpp.NSDiscoInfo, "query").Elements() {
			if node, ok := strings.CutSuffix(f.Attr("var"), "+notify"); ok && len(nodes) < 100 {
				nodes[node] = true
			}
		}
		c.m.post(func(ctx context.Context) { c.subscribe(ctx, nodes) })
	})
}

// subscribe sets a client's PEP subscriptions and sends the current item of each single-item node.
// Clients must fetch multi-item nodes themselves.
func (c *client) subscribe(ctx context.Context, nodes map[string]bool) {
	c.pepNodes = nodes
	staff, _ := get(ctx, c.m, desk.Reader.StaffList)
	for node := range nodes {
		for _, p := range staff {
			if p.Account != c.m.account && (p.Disabled || !isPublicNode(node)) {
				continue
			}
			c.sendLastItem(ctx, p.Account, node)
		}
	}
}

// sendLastItem sends the client the item of an account's node, if it has exactly one.
func (c *client) sendLastItem(ctx context.Context, account, node string) {
	if items := c.nodeItems(ctx, account, node); len(items) == 1 {
		event := itemsEvent(node, itemElement(xmpp.NSPubSubEvent, items[0]))
		c.send(nodeEvent(c.r.domains.Account(account), c.s.JID(), event))
	}
}
