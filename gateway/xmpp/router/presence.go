// SPDX-License-Identifier: Apache-2.0

package router

import (
	"context"
	"strconv"
	"time"

	"mellium.im/xmpp/stanza"

	"refdesk/cluster/desk"
	"refdesk/cluster/lib/lifetime"
	"refdesk/gateway/format/xmpp"
	"refdesk/gateway/format/xmpp/element"
)

// presenceInterval is the minimum time between commits of a session's presence.
const presenceInterval = 2 * time.Second

// readPresence parses the presence of a client (RFC 6121 §4.7.2).
func readPresence(el *element.Element) presence {
	p := presence{xml: string(innerXML(el))}
	if len(p.xml) > desk.MaxPresence {
		p.xml = ""
	}
	if el.Attr("type") == xmpp.Unavailable {
		return p
	}

	p.show = desk.ShowOnline
	p.hasStatus = el.ChildText(xmpp.NSClient, "status") != ""
	switch show := desk.PresenceShow(el.ChildText(xmpp.NSClient, "show")); show {
	case desk.ShowChat, desk.ShowAway, desk.ShowXA, desk.ShowDND:
		p.show = show
	}

	if n, err := strconv.ParseInt(el.ChildText(xmpp.NSClient, "priority"), 10, 8); err == nil {
		p.priority = n
	}
	return p
}

// innerXML serialises the child elements of a stanza.
func innerXML(el *element.Element) (xml []byte) {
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

// setPresence applies a client's broadcast presence. On initial presence (RFC 6121 §4.2), offline
// messages are delivered before the commit that makes the desk ring.
func (c *client) setPresence(ctx context.Context, p presence) {
	c.mu.Lock()
	initial := !c.state.available() && p.show != desk.ShowNone
	wasUnreachable := !c.state.acceptsMessages()
	if !initial {
		c.state.presence = p
	}

	becameReachable := wasUnreachable && c.state.acceptsMessages()
	wait := time.Until(c.committedAt.Add(presenceInterval))
	c.mu.Unlock()
	c.discoverSubscriptions(p)

	if initial {
		c.m.await(ctx, func(work context.Context) {
			c.mu.Lock()
			c.state.presence = p // set in this job, so that live events cannot overtake missed ones
			c.mu.Unlock()
			c.m.handleInitialPresence(work, c)
		})
		if c.welcome(ctx) {
			defer c.recordTip(ctx, welcomeTip) // the presence is more urgent
		}
	} else if becameReachable {
		c.m.post(func(work context.Context) { c.m.remindOfSlots(work, c, "") })
	}

	if initial || becameReachable {
		c.sendAdminNotice(ctx)
	}

	if wait > 0 && !initial {
		c.commitPresenceIn(wait)
		return
	}
	c.commitPresence(ctx)
}

// commitPresenceIn schedules a commit of the client's latest presence after wait.
func (c *client) commitPresenceIn(wait time.Duration) {
	c.mu.Lock()
	defer c.mu.Unlock()

	// An ended session must not add to r.work, which Run may already be waiting on.
	if c.ended || c.commitScheduled {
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
	p := c.state.presence
	changed := c.state.presence != c.committed && !c.ended
	c.mu.Unlock()
	if !changed {
		return
	}

	cmd := &desk.SetPresence{ID: c.s.ID(), Show: p.show, Status: p.hasStatus, Priority: p.priority, XML: p.xml}
	_, err := c.r.store.Do(ctx, desk.Request{Actor: c.actor, Command: cmd})
	if desk.IsOutcomeUnknown(err) {
		if ctx.Err() == nil {
			c.commitPresenceIn(presenceInterval)
		}
		return
	}

	if err != nil {
		c.r.log.Warn("presence refused", "staff", c.m.account, "err", err)
	}

	c.mu.Lock()
	c.committed = p
	c.committedAt = time.Now()
	c.mu.Unlock()

	if err == nil && p.show == desk.ShowAway && !p.hasStatus {
		c.explainAway(ctx)
	}
}

// directedPresence handles presence addressed to a JID. All staff may see every roster item, so
// subscriptions are approved immediately and cannot be cancelled. Subscriptions to unknown JIDs are
// denied.
func (c *client) directedPresence(ctx context.Context, el *element.Element, kind string) {
	j, err := xmpp.ParseJID(el.Attr("to"))
	if err != nil {
		return
	}

	target := c.r.domains.Target(j)
	place := target.Kind
	switch {
	case place == xmpp.RoomsEntity:
		c.r.rooms.Presence(ctx, c.roomClient(desk.IdempotencyKey{}), el, j)
		return
	case place == xmpp.ForeignEntity:
		if kind == "" || kind == xmpp.Subscribe {
			c.fail(el, stanza.RemoteServerNotFound, "this desk does not federate with other servers")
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
		if c.shared != nil && place != xmpp.ChatDomain { // the library's server probes each contact separately
			only = j.Bare().String()
		}
		c.m.await(ctx, func(work context.Context) { c.m.sendContactsPresence(work, c, only) })
	}
}
