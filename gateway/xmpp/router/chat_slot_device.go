// SPDX-License-Identifier: Apache-2.0

package router

import (
	"context"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/gateway/console"
	"refdesk/gateway/format/xmpp"
	"refdesk/gateway/format/xmpp/element"
)

// Staff may use a few reusable chat slots instead of one JID per chat. Text typed before a device
// has shown that a slot holds a new chat must not reach the new patron. Router.slotsSeen tracks
// what each device has received, and the console holds such text back.

// deviceSlot identifies a chat slot on one of an account's devices.
type deviceSlot struct {
	account, device string
	slot            uint64
}

// slotDelivery is the ack token of a stanza that only names the chat in a slot.
type slotDelivery struct{ slot, seq uint64 }

// sharedStream is a stream shared by all of a user's devices, as on the component link. An ack
// therefore doesn't prove that a particular device got the stanza.
type sharedStream interface {
	Devices() []string // full JIDs of the online devices
	RequestSlots()     // sends the slots' subscription requests, unless refdesk manages the roster
}

// slotKey returns the key for a slot on the client's device, or on the device that wrote last if
// the stream is shared. The key is stable across reconnects.
func (c *client) slotKey(slot uint64) deviceSlot {
	device := c.s.Resource()
	if s, ok := c.s.(deviceStream); ok {
		name, created := s.Device()
		device = fmt.Sprintf("%s %d %s", name, created, device)
		if name == "" { // a directory password doesn't identify a device
			device = c.s.ID()
		}
	}

	return deviceSlot{c.m.account, device, slot}
}

// markSlotSeen records that the client received the slot assignment made by event seq.
func (c *client) markSlotSeen(slot, seq uint64) {
	if c.shared == nil && slot != 0 {
		c.r.slotsSeen.set(c.slotKey(slot), seq)
	}
}

// unconfirmedDevices returns the JIDs of the devices that haven't confirmed the slot assignment
// made by event seq.
func (c *client) unconfirmedDevices(slot, seq uint64) []string {
	if c.shared == nil {
		if c.r.slotsSeen.get(c.slotKey(slot)) >= seq {
			return nil
		}
		return []string{c.s.Bare()}
	}
	return slices.DeleteFunc(c.shared.Devices(), func(address string) bool {
		_, device, _ := strings.Cut(address, "/")
		return c.r.slotsSeen.get(deviceSlot{c.m.account, device, slot}) >= seq
	})
}

// slotPingPrefix starts the IDs of pings that confirm a slot assignment on a shared stream.
const slotPingPrefix = "line-"

// pingDevices pings the unconfirmed devices of a shared stream. A response proves that the
// preceding stanzas arrived.
func (c *client) pingDevices(slot, seq uint64) {
	if c.shared == nil {
		return
	}
	from := c.r.domains.SlotAddress(slot)
	for _, device := range c.unconfirmedDevices(slot, seq) {
		c.send(xmpp.IQ(xmpp.Get, from, device, slotPingPrefix+strconv.FormatUint(seq, 10), element.New(xmpp.NSPing, "ping")))
	}
}

// handleSlotPong handles the response to a slot ping. An error counts too: the device has read the
// stanza even if it doesn't support pings.
func (c *client) handleSlotPong(slot uint64, el *element.Element) {
	if c.shared == nil {
		return
	}
	if seq, err := strconv.ParseUint(strings.TrimPrefix(el.Attr("id"), slotPingPrefix), 10, 64); err == nil {
		c.r.slotsSeen.set(c.slotKey(slot), seq)
	}
}

// slotGuard checks that a message's sender knew which chat occupies the slot, and records that
// chat.
type slotGuard struct {
	seenSeq uint64 // seq of the last slot assignment that the sender had seen
	found   desk.SlotUse
}

// saw implements console.Input.Saw.
func (g *slotGuard) saw(u desk.SlotUse) bool {
	g.found = u
	return g.seenSeq >= u.Seq
}

// newSlotGuard returns the guard for a message sent to a slot. Only assignments that the device
// received before the user began typing count as seen.
func (c *client) newSlotGuard(slot uint64) *slotGuard {
	x := c.slotKey(slot)
	seenSeq := c.r.slotsSeen.get(x)
	if began, writing := c.composing[x]; writing {
		seenSeq = min(seenSeq, began)
		delete(c.composing, x)
	}
	return &slotGuard{seenSeq: seenSeq}
}

// trackComposing records which slot assignment the user had seen when they began typing (XEP-0085).
// Sending the message or clearing the input resets it.
func (c *client) trackComposing(slot uint64, state string) {
	x := c.slotKey(slot)
	_, writing := c.composing[x]
	switch {
	case state == "active":
		delete(c.composing, x)
	case state == "composing" && !writing && len(c.composing) < maxSent:
		c.composing[x] = c.r.slotsSeen.get(x)
	}
}

// replyOnSlot replies to a message sent to a slot. The reply names the current chat, so its ack
// confirms the assignment.
func (c *client) replyOnSlot(from, text string, g *slotGuard) {
	if text == "" || g.found.Slot == 0 {
		c.sendNotice(from, text)
		return
	}

	parts := c.r.notices(from, c.s.JID(), text)
	last := len(parts) - 1
	for _, msg := range parts[:last] {
		c.send(msg)
	}
	c.sendSlotAssignment(parts[last], g.found)
}

// sendSlotAssignment sends a stanza that names the chat in a slot, and tracks its delivery.
func (c *client) sendSlotAssignment(el *element.Element, u desk.SlotUse) {
	c.sendTracked(el, slotDelivery{u.Slot, u.Seq})
	c.pingDevices(u.Slot, u.Seq)
}

// refuseUnseenSlot rejects an ad-hoc command if the client hasn't seen which chat now occupies the
// slot. It reports whether it did.
func (q request) refuseUnseenSlot(ctx context.Context, node string) bool {
	if q.target.Slot == 0 {
		return false
	}

	guard := q.newSlotGuard(q.target.Slot)
	why := q.r.console.UnseenChatWarning(ctx, console.Input{Actor: q.actor, Slot: q.target.Slot, Saw: guard.saw})
	if why == "" {
		return false
	}

	text := "Not done: " + why + ". If you mean that chat, please choose this again."
	note := element.Text(xmpp.NSCommands, "note", text).Set("type", "error")
	q.sendSlotAssignment(xmpp.Result(q.iq, q.commandElement(node, newStanzaID(), "completed").Add(note)), guard.found)
	return true
}
