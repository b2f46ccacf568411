// SPDX-License-Identifier: Apache-2.0

package router

import (
	"context"
	"slices"
	"strconv"

	"refdesk/cluster/desk"
	"refdesk/gateway/console"
)

// chatSlots returns the account's chat slots (desk.ChatSlots), or nil if it has never used them.
func (m *member) chatSlots(ctx context.Context) *desk.ChatSlots {
	if !m.slotsLoaded {
		m.slots, m.slotsLoaded = get(ctx, m, desk.Reader.ChatSlots)
	}
	return m.slots
}

// slotsIn reads the account's slots from r, skipping the read if the account is known to have none.
// Only jobs may call it.
func (m *member) slotsIn(r desk.Reader) *desk.ChatSlots {
	if m.slotsLoaded && m.slots == nil {
		return nil
	}
	return r.ChatSlots()
}

// chatAddress returns the JID under which the account saw a chat at event seq, or sees it now if
// seq is 0.
func (m *member) chatAddress(ctx context.Context, chat, seq uint64) string {
	return m.r.chatAddressAt(m.chatSlots(ctx), chat, seq)
}

func (r *Router) chatAddressAt(slots *desk.ChatSlots, chat, seq uint64) string {
	if slot := slots.SlotOf(chat, seq); slot != 0 {
		return r.domains.SlotAddress(slot)
	}
	return r.domains.ChatAddress(chat)
}

// chatInSlot returns the number of the chat that occupies a slot, or 0.
func (c *client) chatInSlot(ctx context.Context, slot uint64) uint64 {
	slots, _ := get(ctx, c.m, desk.Reader.ChatSlots)
	if u := slots.Last(slot); !u.Free(c.r.now()) {
		return u.Chat
	}
	return 0
}

// chatReopened introduces a chat again if it reopened in a different slot. Otherwise it only sends
// a notice.
func (m *member) chatReopened(ctx context.Context, e desk.Event, to recipients) {
	if u := m.chatSlots(ctx).SlotUseAt(e.Chat, e.Seq); u != nil && u.Seq == e.Seq {
		m.introduceChat(ctx, e, to)
	} else if !to.delayed {
		m.announce(ctx, e, to)
	}
}

// shownAsSlot reports whether the roster represents a chat by a slot instead of its own item: it
// occupies a slot, will get one when claimed, or had one and is closed.
func shownAsSlot(slots *desk.ChatSlots, chat *desk.Chat, participant bool) bool {
	hadSlot := slices.ContainsFunc(slots.Uses, func(u desk.SlotUse) bool { return u.Chat == chat.Number })
	return slots.SlotOf(chat.Number, 0) != 0 || (slots.On && !participant) || (hadSlot && chat.State == desk.Closed)
}

// slotContacts returns the roster items for the account's slots. With slots turned off, it only
// lists those still occupied.
func (m *member) slotContacts(r desk.Reader) (out []contact, err error) {
	slots := m.slotsIn(r)
	if slots == nil {
		return nil, nil
	}

	for n := uint64(1); n <= desk.ChatSlotCount; n++ {
		u := slots.Last(n)
		if !slots.On && u.Free(m.r.now()) {
			continue
		}

		k := contact{
			jid:          m.r.domains.SlotAddress(n),
			name:         console.SlotName(n, ""),
			subscription: conversationSubscription,
			groups:       []string{groupMine},
			slot:         n,
			closed:       true,
		}

		if u != nil && u.Ended == 0 {
			name, err := m.nameOf(r, u.Chat)
			if err != nil {
				return nil, err
			}
			k.name = console.SlotName(n, name)
			k.chat = u.Chat
			k.closed = false
		}

		out = append(out, k)
	}

	return out, nil
}

// nameOf returns a chat's name in the roster.
func (m *member) nameOf(r desk.Reader, number uint64) (string, error) {
	chat, err := optional(r.Chat(number))
	if chat == nil {
		return strconv.FormatUint(number, 10), err
	}
	return chatName(r, chat, m.account)
}

// refreshSlots pushes changes to the slots' roster items.
func (m *member) refreshSlots(ctx context.Context) {
	if m.chatSlots(ctx) == nil {
		return
	}

	contacts, ok := read(ctx, m, m.slotContacts)
	if !ok {
		return
	}

	bySlot := map[uint64]contact{}
	for _, k := range contacts {
		bySlot[k.slot] = k
	}

	for n := uint64(1); n <= desk.ChatSlotCount; n++ {
		m.updateContact(m.r.domains.SlotAddress(n), bySlot[n])
	}
}

// slotModeChanged updates the roster after the account turned slots on or off. If the roster is on
// the library's server, each slot sends a subscription request.
func (m *member) slotModeChanged(ctx context.Context, e desk.Event) {
	m.slotsLoaded = false
	all, ok := read(ctx, m, m.conversations)
	if !ok {
		return
	}

	listed := map[string]bool{}
	for _, k := range all {
		listed[k.jid] = true
		m.updateContact(k.jid, k)
	}

	for _, jid := range slices.Collect(m.roster.all()) {
		if m.r.domains.IsConversation(jid) && !listed[jid] {
			m.updateContact(jid, contact{})
		}
	}

	for _, c := range m.allClients() {
		if c.shared != nil && e.Value == desk.ValueSlots {
			c.shared.RequestSlots()
		}
	}
}

// setSlotItem reverts a client's edit of a slot's roster item.
func (m *member) setSlotItem(ctx context.Context, c *client, slot uint64, remove bool) {
	m.roster.remove(m.r.domains.SlotAddress(slot))
	m.refreshSlots(ctx)
	if remove {
		c.sendNotice(m.r.domains.Bot(), "Not removed: chat slots stay in your contact list while you use them.\nUse one contact per chat: !mode chats")
	}
}

// remindOfSlots tells a newly reachable client which chat occupies each slot, unless its devices
// already know. If device is set, only that full JID is told.
func (m *member) remindOfSlots(ctx context.Context, c *client, device string) {
	if m.chatSlots(ctx) == nil {
		return
	}

	slots, _ := get(ctx, m, desk.Reader.ChatSlots)
	for n := uint64(1); n <= desk.ChatSlotCount; n++ {
		u := slots.Last(n)
		if u == nil || u.Ended != 0 || (device == "" && c.introduced[n] >= u.Seq) {
			continue
		}

		unaware := slices.DeleteFunc(c.unconfirmedDevices(n, u.Seq), func(address string) bool {
			return device != "" && address != device
		})
		name, ok := read(ctx, m, func(r desk.Reader) (string, error) { return m.nameOf(r, u.Chat) })
		if !ok {
			return
		}

		from := m.r.domains.SlotAddress(n)
		for _, to := range unaware {
			msg := ephemeral(m.r.notice(from, to, console.SlotReminder(n, name)))
			if c.shared != nil {
				msg = forDevice(msg)
			}
			c.sendTracked(msg, slotDelivery{n, u.Seq})
		}

		c.pingDevices(n, u.Seq)
	}
}
