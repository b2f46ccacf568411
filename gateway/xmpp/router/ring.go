// SPDX-License-Identifier: Apache-2.0

package router

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"time"

	"refdesk/cluster/desk"
	"refdesk/gateway/format/xmpp"
	"refdesk/gateway/stafftext"
)

const (
	ringWindow          = time.Minute      // the period of Config.Rings
	ringSummaryInterval = 20 * time.Second // minimum time between summaries of rate-limited rings
)

// ringFor rings clients for a waiting chat.
func (m *member) ringFor(ctx context.Context, e desk.Event, to []*client) {
	if m.inAudience(e) {
		ring, _ := read(ctx, m, func(r desk.Reader) (*stafftext.Ring, error) { return m.readRing(r, e.Chat) })
		m.ring(to, e.Chat, ringID(e.Chat, eventID(e.Seq)), ring)
	}
}

// readRing returns a chat's ring, or nil if the chat is no longer waiting.
func (m *member) readRing(r desk.Reader, number uint64) (*stafftext.Ring, error) {
	chat, err := r.Chat(number)
	if err != nil || chat.State != desk.Waiting {
		return nil, err
	}

	ring, err := stafftext.ReadRing(r, m.account, chat, m.r.now())
	if err != nil {
		return nil, err
	}
	return &ring, nil
}

// ring sends a ring to the clients, subject to the rate limit. Rings are not stored for offline
// delivery.
func (m *member) ring(to []*client, chat uint64, id string, ring *stafftext.Ring) {
	to = slices.DeleteFunc(slices.Clone(to), func(c *client) bool { return c.pendingRings.has(chat, m.r.cfg.Now()) })
	if ring == nil || len(to) == 0 {
		return
	}

	now := m.r.now()
	m.recentRings = slices.DeleteFunc(m.recentRings, func(t desk.Time) bool { return now.Sub(t) > ringWindow })
	limit := m.r.cfg.Rings
	if ring.Danger {
		limit *= 2 // a reserve that ordinary rings cannot use up
	}
	if len(m.recentRings) >= limit {
		m.summariseRings(to, now)
		return
	}

	m.recentRings = append(m.recentRings, now)
	for _, c := range to {
		if c.confirmsRings() {
			c.pendingRings.add(chat)
		}
		c.ring(c.s.Bare(), chat, id, ring.ForXMPP())
	}
}

// ring sends a ring to the client's bare or full JID, and records its ID for later correction.
func (c *client) ring(to string, chat uint64, id, text string) {
	c.rings[chat] = id
	msg := ephemeral(xmpp.Message(xmpp.Chat, c.r.domains.Bot(), to, id, text))
	if to != c.s.Bare() {
		msg = forDevice(msg)
	}
	_ = c.s.Send(msg, ringDelivery{chat})
}

// summariseRings sends one notice in place of rate-limited rings, at most once per
// ringSummaryInterval.
func (m *member) summariseRings(to []*client, now desk.Time) {
	if now.Sub(m.lastRingSummary) < ringSummaryInterval {
		return
	}
	m.lastRingSummary = now
	for _, c := range to {
		c.send(ephemeral(xmpp.Message(xmpp.Chat, m.r.domains.Bot(), c.s.Bare(), fmt.Sprintf("rings-%d", now),
			"Too many chats are waiting to ring individually.\nSee them all: !queue")))
	}
}

// ringWaiting repeats the current rings for a client. This is only needed if the account was
// already available; otherwise the new presence makes the desk ring. If device is set, only that
// full JID is rung.
func (m *member) ringWaiting(ctx context.Context, c *client, device string) {
	rings, _ := read(ctx, m, func(r desk.Reader) (map[uint64]*stafftext.Ring, error) {
		if r.Availability(m.account, m.r.now()) == desk.Unavailable {
			return nil, nil
		}

		rings := map[uint64]*stafftext.Ring{}
		for _, chat := range r.Chats(desk.ChatFilter{State: desk.Waiting}) {
			available, _, err := r.AvailableStaff(chat.Department, m.r.now())
			if err != nil {
				return nil, err
			}

			if len(chat.Attached) > 0 && (slices.Contains(available, m.account) || r.IsWakingDeviceFor(chat.Number)) {
				rings[chat.Number], err = m.readRing(r, chat.Number)
				if err != nil {
					return nil, err
				}
			}
		}

		return rings, nil
	})
	for _, chat := range slices.Sorted(maps.Keys(rings)) {
		if device != "" && rings[chat] != nil {
			c.ring(device, chat, ringID(chat, newStanzaID()), rings[chat].ForXMPP())
			continue
		}
		m.ring([]*client{c}, chat, ringID(chat, newStanzaID()), rings[chat])
	}
}

// forgetRing drops a chat's ring IDs, so that the rings are no longer corrected.
func (m *member) forgetRing(chat uint64) {
	for _, c := range m.allClients() {
		delete(c.rings, chat)
		c.pendingRings.remove(chat)
	}
}

// correctRing replaces the last ring for a chat with a text, on each client that got one (XEP-0308).
func (m *member) correctRing(chat uint64, text string) {
	for _, c := range m.allClients() {
		if id := c.rings[chat]; id != "" && c.snapshot().acceptsMessages() {
			msg := xmpp.Message(xmpp.Chat, m.r.domains.Bot(), c.s.Bare(), id+"-answered", text)
			c.send(ephemeral(msg.Add(xmpp.Replaces(id))))
		}
	}
	m.forgetRing(chat)
}
