// SPDX-License-Identifier: Apache-2.0

package router

import (
	"context"
	"errors"

	"refdesk/cluster/desk"
	"refdesk/gateway/console"
)

// handleInitialPresence sends a newly available client its contacts' presence, its offline messages
// and the current rings.
func (m *member) handleInitialPresence(ctx context.Context, c *client) {
	if !m.roster.loaded {
		if _, ok := m.readRoster(ctx); !ok {
			return
		}
	}

	if c.shared == nil { // otherwise the library's server probes each contact
		m.sendContactsPresence(ctx, c, "")
	}

	if c.snapshot().acceptsMessages() {
		m.deliverMissed(ctx, c)
		m.remindOfSlots(ctx, c, "")
		m.reportEarlierLoss(ctx, c)
		m.ringWaiting(ctx, c, "")
		m.ringHelpCalls(ctx, c)
	}
}

// deliverMissed sends a client the unacknowledged events as offline messages (XEP-0160): chat
// messages, notices of lost chats, and direct messages.
func (m *member) deliverMissed(ctx context.Context, c *client) {
	from, ok := get(ctx, m, func(r desk.Reader) desk.Cursor {
		at := r.Cursor()
		at.Seq = min(at.Seq, m.position(r))
		return at
	})
	if !ok {
		return
	}

	to := recipients{clients: []*client{c}, delayed: true, archiveSynced: c.snapshot().archiveSynced}
	for b, err := range m.r.store.Follow(ctx, m.actor, desk.TopicAccount(m.account), from) {
		if errors.Is(err, &desk.Error{Code: desk.TooOld}) {
			m.introduceAll(ctx, to)
		}
		if err != nil {
			return
		}

		for _, e := range b.Events {
			if e.Seq <= m.seq && !m.quotedByIntroduction(e, b.Events) {
				m.handleMissed(ctx, e, to)
			}
		}

		if b.Cursor.Seq >= m.seq {
			return
		}
	}
}

// handleMissed delivers an event that occurred while the account was offline, if it is still
// relevant.
func (m *member) handleMissed(ctx context.Context, e desk.Event, to recipients) {
	if to.archiveSynced && m.isArchived(e) {
		return
	}
	switch e.Kind {
	case desk.MessageSent:
		m.deliverDirectMessage(ctx, e, to)
	case desk.LinePosted:
		if e.Staff != m.account && m.takesPart(ctx, e.Chat) {
			m.deliverLine(ctx, e, to)
		}
	case desk.LineRedacted:
		if e.Staff != m.account && m.takesPart(ctx, e.Chat) {
			m.lineChanged(ctx, e, to)
		}
	case desk.WakeMissed, desk.DepartmentUnstaffed:
		m.announce(ctx, e, to)
	case desk.LinkRestored:
		m.linkRestored(ctx, e, to)
	case desk.EntryAdded:
		m.deliverEntry(ctx, e, to)
	case desk.TicketAssigned:
		if e.To == m.account && e.Staff != m.account && m.ownsTicket(ctx, e.Ticket) {
			m.introduceTicket(ctx, e, to)
		}
	case desk.TransferOffered:
		m.deliverOffer(ctx, e, to)
	case desk.ChatReopened:
		if e.Staff == m.account && m.takesPart(ctx, e.Chat) {
			m.chatReopened(ctx, e, to)
		}
	case desk.UrgencyChanged:
		if e.Value == desk.HelpAnswered && e.To == m.account {
			m.announce(ctx, e, to)
		}
	case desk.ChatClaimed:
		if e.Staff == m.account && m.takesPart(ctx, e.Chat) {
			m.introduceChat(ctx, e, to)
		}
		if takesOver(e, m.account) && !m.takesPart(ctx, e.Chat) {
			m.announce(ctx, e, to)
		}
	case desk.ChatReleased:
		if console.LostOffline(m.account, e) && !m.takesPart(ctx, e.Chat) {
			m.announce(ctx, e, to)
		}
	case desk.ChatClosed:
		chat, ok := read(ctx, m, func(r desk.Reader) (*desk.Chat, error) { return r.Chat(e.Chat) })
		if ok && chat.ClosedAt == e.At {
			m.announce(ctx, e, to)
		}
	}
}

// takesPart reports whether the account participates in a chat.
func (m *member) takesPart(ctx context.Context, number uint64) bool {
	chat, ok := read(ctx, m, func(r desk.Reader) (*desk.Chat, error) { return r.Chat(number) })
	return ok && isParticipant(chat, m.account)
}

// introduceAll introduces the account's chats and unread tickets from their records. It is the
// fallback for when the missed events have been pruned.
func (m *member) introduceAll(ctx context.Context, to recipients) {
	var chats []*desk.Chat
	var at desk.Cursor
	tickets, _ := read(ctx, m, func(r desk.Reader) (_ []*desk.Ticket, err error) {
		at = r.Cursor()
		chats = r.Chats(desk.ChatFilter{Owner: m.account})
		return m.listedTickets(r)
	})

	for _, ticket := range tickets {
		if ticket.UnreadFor(m.account) > 0 && ticket.Assignee == m.account {
			m.introduceTicket(ctx, desk.Event{
				Kind:   desk.TicketAssigned,
				Ticket: ticket.Number,
				Seq:    at.Seq,
				At:     ticket.Updated,
			}, to)
		}
	}

	// These introductions have no archive ID, so a client that synced MAM may show duplicates.
	for _, chat := range chats {
		m.introduceChat(ctx, desk.Event{Chat: chat.Number, Seq: at.Seq, At: chat.ClaimedAt}, to)
	}
}
