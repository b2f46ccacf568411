// SPDX-License-Identifier: Apache-2.0

package router

import (
	"context"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/gateway/xmpp"
	"refdesk/gateway/xmpp/element"
)

// nodeEvent returns the notification about a change of a node (XEP-0163 §4.3). It is delivered like other messages that only
// matter to connected clients.
func nodeEvent(from, to, node string, change *element.Element) *element.Element {
	return xmpp.Message("headline", from, to, newStanzaID(), "").Add(
		element.New(xmpp.NSPubSubEvent, "event").Add(element.New(xmpp.NSPubSubEvent, "items").Set("node", node).Add(change)))
}

// notifyNodeChange notifies the clients that want to know about a change of one of the account's nodes: the account's own, and those of
// colleagues who may read the node.
func (c *client) notifyNodeChange(ctx context.Context, node string, change *element.Element) {
	accounts := map[string]bool{c.m.account: true}
	if isShown(node) {
		sessions, _ := get(ctx, c.m, desk.Reader.AllSessions)
		for _, s := range sessions {
			accounts[s.Account] = true
		}
	}
	for account := range accounts {
		to, err := xmpp.ParseJID(c.r.domains.Account(account))
		if err == nil {
			c.forward(ctx, nodeEvent(c.s.JID(), to.String(), node, change), to)
		}
	}
}

// showNodeEvent passes a notification from forward to the clients that want it. Its sender is the account that has the node.
func (m *member) showNodeEvent(el *element.Element) {
	node := el.Child(xmpp.NSPubSubEvent, "event").First().Attr("node")
	for _, c := range m.clientsThat(clientState.available) {
		if c.nodes[node] { // subscribed through its capabilities (XEP-0163 §4.3.2)
			c.send(el.Copy().Set("from", xmpp.Bare(el.Attr("from"))).Set("to", c.s.JID()))
		}
	}
}

// learnNodes asks a client whose capabilities have changed which nodes it wants, and sends it their items.
func (c *client) learnNodes(p presence) {
	ver := xmpp.StoredPresence(p.xml).Child(xmpp.NSCaps, "c").Attr("ver")
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.over || !c.archive || ver == "" || ver == c.caps { // Run waits for the goroutine, and no session that is over may start one
		return
	}
	c.caps = ver
	c.r.work.Go(func() {
		ask := xmpp.IQ(xmpp.Get, c.s.Bare(), c.s.JID(), newStanzaID(), element.New(xmpp.NSDiscoInfo, "query"))
		answer, err := element.Parse(c.r.pending.send(c.r.ctx, c.s, ask)(), element.DefaultLimits())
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

// subscribe notes which nodes a client wants, and sends it their items. If a node has several items the client has to request them.
func (c *client) subscribe(ctx context.Context, nodes map[string]bool) {
	c.nodes = nodes
	staff, _ := get(ctx, c.m, desk.Reader.StaffList)
	for node := range nodes {
		for _, p := range staff {
			if p.Account != c.m.account && (p.Disabled || !isShown(node)) {
				continue
			}
			if items := c.items(ctx, p.Account, node); len(items) == 1 {
				c.send(nodeEvent(c.r.domains.Account(p.Account), c.s.JID(), node, itemElement(xmpp.NSPubSubEvent, items[0])))
			}
		}
	}
}
