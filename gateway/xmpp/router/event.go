// SPDX-License-Identifier: Apache-2.0

package router

import (
	"context"
	"slices"

	"mellium.im/xmpp/stream"

	"refdesk/cluster/desk"
	"refdesk/gateway/format/xmpp"
	"refdesk/gateway/stafftext"
)

// HandleEvents implements dispatch.Subscriber. It ignores SessionOpened, because colleagues only
// appear once they send presence.
func (m *member) HandleEvents(events []desk.Event) {
	events = slices.DeleteFunc(slices.Clone(events), func(e desk.Event) bool { return e.Kind == desk.SessionOpened })
	if len(events) == 0 {
		return
	}

	m.post(func(ctx context.Context) {
		for _, e := range events {
			m.seq = e.Seq
			if !m.quotedByIntroduction(e, events) {
				m.handle(ctx, e)
			}
		}
		if slices.ContainsFunc(events, m.showsOnline) { // last, so that it follows any "You are online"
			m.brief(ctx)
		}
		m.dropClosed(ctx)
	})
}

// HandleGap resets the account's streams after missed events, so that its clients reconnect and
// resync.
func (m *member) HandleGap(at desk.Cursor) {
	m.post(func(context.Context) {
		m.seq = at.Seq
		for _, c := range m.allClients() {
			c.s.Close(stream.Reset)
		}
	})
}

// handle translates an event into stanzas for the account's clients.
func (m *member) handle(ctx context.Context, e desk.Event) {
	if changesDepartment(e.Kind) {
		m.r.departmentsStale.Set()
	}
	if e.Staff == m.account && (e.Kind == desk.ChatClaimed || e.Kind == desk.ChatReopened) {
		m.slotsLoaded = false
	}

	switch e.Kind {
	case desk.ChatMessagePosted:
		m.deliverMessage(ctx, e, m.live())
	case desk.ChatMessageRedacted:
		m.messageChanged(ctx, e, m.live())
	case desk.ComponentLinkRestored:
		m.linkRestored(ctx, e, m.live())
	case desk.ChatMessageSeen:
		m.sendReceipts(ctx, e)
	case desk.ChatRang:
		m.ringFor(ctx, e, m.reachable())
	case desk.ChatClaimed:
		m.chatClaimed(ctx, e, m.live())
		m.correctLost(ctx, e)
	case desk.ChatReopened:
		m.chatReopened(ctx, e, m.live())
	case desk.UrgencyChanged:
		m.urgencyChanged(ctx, e)
	case desk.SlotModeChanged:
		m.slotModeChanged(ctx, e)
	case desk.ChatMissed, desk.ChatClosed: // an abandoned chat ends as closed if it was answered earlier
		m.correctRing(e.Chat, stafftext.RingMissedText(e.Chat))
		m.correctLost(ctx, e)
		m.announce(ctx, e, m.live())
	case desk.StaffJoined:
		if e.Staff == m.account {
			m.introduceChat(ctx, e, m.live())
		} else {
			m.announce(ctx, e, m.live())
		}
	case desk.EntryAdded:
		m.deliverEntry(ctx, e, m.live())
	case desk.TicketAssigned:
		m.ticketAssigned(ctx, e, m.live())
	case desk.DraftChanged, desk.TicketTypingChanged, desk.RoomMessagePosted, desk.ReadMarkerMoved:
		return
	case desk.DeviceChanged:
		m.endRevoked(ctx)
	case desk.DirectMessageSent:
		m.deliverDirectMessage(ctx, e, m.live())
	case desk.SessionClosed, desk.ShowChanged:
		m.closeStream(e)
		m.reportLateLoss(ctx, e)
		m.colleaguePresence(ctx, e)
	case desk.StaffChanged, desk.StaffDisabled:
		m.refreshColleague(ctx, e.Staff)
	case desk.DepartmentChanged, desk.LibraryChanged:
		m.refreshPermanent(ctx)
	case desk.AccountDataChanged:
		local := slices.ContainsFunc(m.allClients(), func(c *client) bool { return c.s.ID() == e.Session })
		if e.Value == xmpp.NSRoster && !local { // setRoster pushes local changes
			m.refreshPermanent(ctx)
		}
	default:
		m.announce(ctx, e, m.live())
	}

	if e.Chat != 0 && e.Kind != desk.ChatMessagePosted && e.Kind != desk.ChatMessageSeen { // messages don't affect the roster
		m.trackOffer(ctx, e)
		m.refreshChat(ctx, e.Chat)
	}
	if e.Ticket != 0 {
		m.refreshTicket(ctx, e.Ticket)
	}
}

// closeStream ends the stream of a session that the desk has closed.
func (m *member) closeStream(e desk.Event) {
	if e.Kind != desk.SessionClosed || e.Staff != m.account {
		return
	}
	for _, c := range m.allClients() {
		if c.s.ID() != e.Session {
			continue
		}
		switch e.Value {
		case desk.ValueDisabled:
			c.s.Close(stream.NotAuthorized)
		case desk.ValueLost: // this node was presumed dead; it will re-register its sessions
		default:
			c.s.Close(stream.Conflict)
		}
	}
}
