// SPDX-License-Identifier: Apache-2.0

package router

import (
	"context"
	"maps"
	"slices"
	"strconv"

	"refdesk/cluster/desk"
	"refdesk/gateway/wording"
)

// The library's server confirms a message even if the device's connection is dead. A phone that then
// starts a new session skips offline storage and relies on the archive, which lacks the message.

// warnedItem is the delivery state that holds the seq up to which warnOfMissed has reported messages.
const warnedItem = "warned"

const missedInChat = "A message from the patron may not have reached this device.\nSee it: !history"

// warnOfMissed tells a device that has come online on the component link which chats and tickets have
// an unanswered message up to event upTo. Each message causes one warning at most. device may be the
// bare JID. Conversations that an event of catchUp introduces are skipped.
func (m *member) warnOfMissed(ctx context.Context, c *client, device string, upTo uint64, catchUp []desk.Event) {
	warned, _ := strconv.ParseUint(m.deliveryState(ctx, warnedItem), 10, 64) // 0 if there is none
	inDoubt := func(seq uint64) bool { return warned < seq && seq <= upTo }
	warn := func(from, text string) { c.send(forDevice(ephemeral(m.r.notice(from, device, text)))) }

	chats := m.unansweredChats(ctx, inDoubt)
	tickets := m.unansweredTickets(ctx, inDoubt)
	for _, e := range catchUp {
		if e.Kind == desk.ChatClaimed && e.Staff == m.account {
			delete(chats, e.Chat)
		}
		if m.receivesTicket(e) {
			delete(tickets, e.Ticket)
		}
	}
	if len(chats)+len(tickets) == 0 {
		return
	}

	for _, chat := range slices.Sorted(maps.Keys(chats)) {
		warn(m.chatAddress(ctx, chat, 0), missedInChat)
		if offered := c.lateDevices[device]; offered != nil {
			offered[chat] = true
		}
	}
	if len(tickets) > 0 {
		warn(m.r.domains.Bot(), missedInTickets(slices.Sorted(maps.Keys(tickets))))
	}

	m.setDeliveryState(ctx, warnedItem, strconv.FormatUint(upTo, 10))
}

// unansweredChats returns the account's open chats in which a matching message from the patron follows
// the last one from staff.
func (m *member) unansweredChats(ctx context.Context, match func(seq uint64) bool) map[uint64]bool {
	found := map[uint64]bool{}
	for chat := range m.chats {
		messages, _ := read(ctx, m, func(r desk.Reader) ([]*desk.ChatMessage, error) { return r.ChatMessages(chat, 0, 0) })
		for _, m := range messages {
			switch {
			case m.From == desk.FromPatron && match(m.Seq):
				found[chat] = true
			case m.From == desk.FromStaff && m.Kind != desk.NoteMessage:
				delete(found, chat)
			}
		}
	}
	return found
}

// unansweredTickets returns the unread tickets in the account's roster in which a matching message
// awaits a reply.
func (m *member) unansweredTickets(ctx context.Context, match func(seq uint64) bool) map[uint64]bool {
	found := map[uint64]bool{}
	m.view(ctx, func(r desk.Reader) error {
		tickets, err := m.listedTickets(r)
		for _, ticket := range tickets {
			unread := ticket.UnreadFor(m.account)
			if unread == 0 {
				continue
			}

			for _, e := range r.Thread(ticket, desk.PageRequest{Limit: maxIntroEntries}).Rows { // newest first
				if e.From != desk.FromPatron || e.Auto || unread == 0 {
					continue
				}

				unread--
				if match(e.Seq) {
					found[ticket.Number] = true
				}
			}
		}
		return err
	})
	return found
}

// missedInTickets returns the bot's warning about one or more tickets.
func missedInTickets(tickets []uint64) string {
	var numbers []string
	for _, n := range tickets {
		numbers = append(numbers, strconv.FormatUint(n, 10))
	}

	if len(numbers) == 1 {
		return "A message in ticket " + numbers[0] + " may not have reached this device.\nReply " + numbers[0] + " to open it"
	}
	return "Messages in tickets " + wording.List(numbers) + " may not have reached this device.\nReply with a number to open one"
}
