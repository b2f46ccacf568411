// SPDX-License-Identifier: Apache-2.0

package router

import (
	"context"
	"strconv"
	"time"

	"mellium.im/xmpp/stanza"

	"refdesk/cluster/desk"
	"refdesk/cluster/lifetime"
	"refdesk/gateway/xmpp"
	"refdesk/gateway/xmpp/element"
)

// showEvery is the shortest time between two commits of a session's presence.
const showEvery = 2 * time.Second

// readPresence parses the presence of a client (RFC 6121 §4.7.2).
func readPresence(el *element.Element) presence {
	p := presence{xml: string(content(el))}
	if len(p.xml) > desk.MaxPresence {
		p.xml = ""
	}
	if el.Attr("type") == xmpp.Unavailable {
		return p
	}
	p.show, p.status = desk.ShowOnline, el.ChildText(xmpp.NSClient, "status") != ""
	switch show := desk.Show(el.ChildText(xmpp.NSClient, "show")); show {
	case desk.ShowChat, desk.ShowAway, desk.ShowXA, desk.ShowDND:
		p.show = show
	}
	if n, err := strconv.ParseInt(el.ChildText(xmpp.NSClient, "priority"), 10, 8); err == nil {
		p.priority = n
	}
	return p
}

// content returns the content of a stanza as XML.
func content(el *element.Element) (xml []byte) {
	for child := range el.Elements() {
		xml = element.AppendXML(xml, child, xmpp.NSClient)
	}
	return xml
}

// handlePresence handles a presence stanza.
func (c *client) handlePresence(ctx context.Context, el *element.Element) {
	kind := el.Attr("type")
	switch to := el.Attr("to"); {
	case to == "" && (kind == "" || kind == xmpp.Unavailable):
		c.setPresence(ctx, readPresence(el))
	case to == "" || kind == xmpp.TypeError:
	default:
		c.directedPresence(ctx, el, kind)
	}
}

// setPresence applies a client's own presence. After the initial one (RFC 6121 §4.2) the client first gets everything that is
// waiting for it. Then the desk is told, and rings.
func (c *client) setPresence(ctx context.Context, p presence) {
	c.mu.Lock()
	initial, deaf := !c.state.available() && p.show != desk.NoShow, !c.state.takesMessages()
	if !initial {
		c.state.presence = p
	}
	hears := deaf && c.state.takesMessages()
	wait := time.Until(c.committedAt.Add(showEvery))
	c.mu.Unlock()
	c.learnNodes(p)
	if initial {
		c.m.await(ctx, func(work context.Context) {
			c.mu.Lock()
			c.state.presence = p // in the same job, so that no event overtakes those that the client has missed
			c.mu.Unlock()
			c.m.greet(work, c)
		})
	} else if hears {
		c.m.post(func(work context.Context) { c.m.remindOfLines(work, c, "") })
	}
	if wait > 0 && !initial {
		c.commitPresenceIn(wait)
		return
	}
	c.commitPresence(ctx)
}

// commitPresenceIn commits the client's presence after a time, as it is then.
func (c *client) commitPresenceIn(wait time.Duration) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.over || c.commitScheduled { // Run waits for the goroutine, and no session that is over may start one
		return
	}
	c.commitScheduled = true
	c.r.work.Go(func() {
		ok := lifetime.Sleep(c.r.ctx, wait)
		c.mu.Lock()
		c.commitScheduled = false
		c.mu.Unlock()
		if ok {
			c.commitPresence(c.r.ctx)
		}
	})
}

// commitPresence commits the client's presence if it has changed. Without a quorum it tries again.
func (c *client) commitPresence(ctx context.Context) {
	c.mu.Lock()
	p, changed := c.state.presence, c.state.presence != c.committed && !c.over
	c.mu.Unlock()
	if !changed {
		return
	}
	var x desk.Command = &desk.SetShow{ID: c.s.ID(), Show: p.show, Status: p.status, Priority: p.priority}
	if c.r.keepsStanzas(ctx) {
		x = &desk.SetPresence{ID: c.s.ID(), Show: p.show, Status: p.status, Priority: p.priority, XML: p.xml}
	}
	_, err := c.r.store.Do(ctx, desk.Request{Actor: c.actor, Command: x})
	if desk.Undecided(err) {
		if ctx.Err() == nil {
			c.commitPresenceIn(showEvery)
		}
		return
	}
	if err != nil {
		c.r.log.Warn("presence refused", "staff", c.m.account, "err", err)
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	c.committed, c.committedAt = p, time.Now()
}

// directedPresence answers presence that is sent to one address. All staff may see everything on the contact list, so
// subscriptions are granted at once and can't be cancelled. A subscription to an unknown address is refused.
func (c *client) directedPresence(ctx context.Context, el *element.Element, kind string) {
	j, err := xmpp.ParseJID(el.Attr("to"))
	if err != nil {
		return
	}
	target := c.r.domains.Target(j)
	place := target.Place
	switch {
	case place == xmpp.RoomsPlace:
		c.r.rooms.Presence(ctx, c.inRooms(desk.Key{}), el, j)
		return
	case place == xmpp.Elsewhere:
		if kind == "" || kind == xmpp.Subscribe {
			c.fail(el, stanza.RemoteServerNotFound, "this desk exchanges nothing with other servers")
		}
		return
	case kind == xmpp.Unsubscribe, kind == xmpp.Subscribe && c.entity(ctx, target) == 0:
		c.send(xmpp.Presence(xmpp.Unsubscribed, j.Bare().String(), c.s.Bare()))
		return
	case kind == xmpp.Subscribe:
		c.send(xmpp.Presence(xmpp.Subscribed, j.Bare().String(), c.s.Bare()))
	}
	if kind == xmpp.Subscribe || kind == xmpp.Probe {
		only := ""
		if c.shared != nil && place != xmpp.ChatDomain { // its server asks for each contact
			only = j.Bare().String()
		}
		c.m.await(ctx, func(work context.Context) { c.m.sendContactsPresence(work, c, only) })
	}
}
