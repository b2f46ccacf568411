// SPDX-License-Identifier: Apache-2.0

package router

import (
	"context"
	"maps"
	"slices"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/gateway/console"
	"refdesk/gateway/format/xmpp"
	"refdesk/gateway/format/xmpp/element"
	"refdesk/gateway/stafftext"
	"refdesk/gateway/xmpp/c2s"
)

// On the built-in server each device has its own stream. Over the component link all of a user's
// devices share one, so catch-up messages for a newly connected device go to its full JID.

// DeviceOnline handles an additional device coming online with the full JID address. It tells the
// device which chats occupy the user's slots, and where it may have missed a message. If rings is set,
// it also repeats the current rings; otherwise the desk rings by itself because the user has just
// become available.
func (r *Router) DeviceOnline(s c2s.Stream, address string, rings bool) {
	c := r.client(s)
	if c == nil {
		return
	}

	_, device, _ := strings.Cut(address, "/")
	r.console.DeviceReconnected(c.actor, device)

	c.m.post(func(work context.Context) {
		if c.shared != nil {
			online := c.shared.Devices()
			maps.DeleteFunc(c.lateDevices, func(a string, _ map[uint64]bool) bool { return !slices.Contains(online, a) })
		}

		c.lateDevices[address] = map[uint64]bool{}
		c.m.remindOfSlots(work, c, address)
		c.m.warnOfMissed(work, c, address, c.m.seq, nil)
		if rings {
			c.m.ringWaiting(work, c, address)
		}
	})
}

// runs reports whether one of the client's devices has a resource that starts with an XMPP client's
// name.
func (c *client) runs(program string) bool {
	devices := []string{c.s.JID()}
	if c.shared != nil {
		devices = c.shared.Devices()
	}
	return slices.ContainsFunc(devices, func(address string) bool { return strings.Contains(address, "/"+program) })
}

// forDevice marks a message as private, so that the server sends no carbons (XEP-0280 §9).
func forDevice(msg *element.Element) *element.Element {
	return msg.Add(element.New(xmpp.NSCarbons, "private"), xmpp.Hint("no-copy"))
}

// offerHistory suggests !history, once per chat, to devices that came online mid-chat.
func (m *member) offerHistory(ctx context.Context, chat uint64) {
	for _, c := range m.allClients() {
		for device, offered := range c.lateDevices {
			if !offered[chat] {
				offered[chat] = true
				from := m.chatAddress(ctx, chat, 0)
				c.send(forDevice(ephemeral(m.r.notice(from, device, console.HistoryOffer))))
			}
		}
	}
}

// skipHistoryOffer records that all of the client's devices received a chat's introduction.
func (c *client) skipHistoryOffer(chat uint64) {
	for _, offered := range c.lateDevices {
		offered[chat] = true
	}
}

// sendDeviceNotice sends a system message only to the device that wrote last.
func (c *client) sendDeviceNotice(from, text string) {
	to := c.s.JID()
	if c.shared != nil {
		to = c.s.Bare() + "/" + c.s.Resource()
	}
	for _, msg := range c.r.notices(from, to, text) {
		c.send(forDevice(msg))
	}
}

// linkRestored tells component users, after a link outage, which staff message the patron last
// received. The link has no acks, so later messages may have been lost.
func (m *member) linkRestored(ctx context.Context, e desk.Event, to recipients) {
	to.clients = slices.DeleteFunc(slices.Clone(to.clients), func(c *client) bool { return c.shared == nil })
	if len(to.clients) == 0 || !m.inAudience(e) {
		return
	}

	text, _ := read(ctx, m, func(r desk.Reader) (string, error) { return stafftext.ReconnectText(r, m.account, e) })
	if text != "" {
		from := m.chatAddress(ctx, e.Chat, e.Seq)
		m.deliver(to, e, from, eventID(e.Seq), m.r.markSystem(from, text))
	}
}
