// SPDX-License-Identifier: Apache-2.0

package router

import (
	"context"
	"errors"

	"refdesk/cluster/desk"
	"refdesk/gateway/console"
)

// greet sends a client what its initial presence entitles it to: who is online, what its account has missed, and the chats that
// are ringing.
func (m *member) greet(ctx context.Context, c *client) {
	if !m.roster.known() {
		if _, ok := m.readRoster(ctx); !ok {
			return
		}
	}
	if c.shared == nil { // else the library's server asks for each contact
		m.sendContactsPresence(ctx, c, "")
	}
	if c.snapshot().takesMessages() {
		m.deliverMissed(ctx, c)
		m.remindOfLines(ctx, c, "")
		m.ringWaiting(ctx, c, "")
		m.callToHelp(ctx, c)
	}
}

// deliverMissed sends a client everything that the account's clients haven't acknowledged, with time stamps (XEP-0160). That is
// the lines of its chats, which of them it has lost, and colleagues' messages.
func (m *member) deliverMissed(ctx context.Context, c *client) {
	from, ok := get(ctx, m, func(r desk.Reader) desk.Cursor {
		at := r.Cursor()
		at.Seq = min(at.Seq, r.Position(m.account))
		return at
	})
	if !ok {
		return
	}
	to := recipients{clients: []*client{c}, late: true, read: c.snapshot().readArchive}
	for b, err := range m.r.store.Follow(ctx, m.actor, desk.TopicAccount(m.account), from) {
		if errors.Is(err, &desk.Error{Code: desk.TooOld}) {
			m.introduceAll(ctx, to)
		}
		if err != nil {
			return
		}
		for _, e := range b.Events {
			if e.Seq <= m.seq {
				m.handleMissed(ctx, e, to)
			}
		}
		if b.Cursor.Seq >= m.seq {
			return
		}
	}
}

// handleMissed shows an event that happened while none of the account's clients was online, if it still concerns the account.
func (m *member) handleMissed(ctx context.Context, e desk.Event, to recipients) {
	if to.read && m.archives(e) {
		return
	}
	switch e.Kind {
	case desk.MessageSent:
		m.message(ctx, e, to)
	case desk.LinePosted:
		if e.Staff != m.account && m.takesPart(ctx, e.Chat) {
			m.line(ctx, e, to)
		}
	case desk.LineRedacted:
		if e.Staff != m.account && m.takesPart(ctx, e.Chat) {
			m.lineChanged(ctx, e, to)
		}
	case desk.LinkRestored:
		m.linkRestored(ctx, e, to)
	case desk.EntryAdded:
		m.entry(ctx, e, to)
	case desk.TicketAssigned:
		if e.To == m.account && e.Staff != m.account && m.ownsTicket(ctx, e.Ticket) {
			m.introduceTicket(ctx, e, to)
		}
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
		if chat, ok := read(ctx, m, func(r desk.Reader) (*desk.Chat, error) { return r.Chat(e.Chat) }); ok && chat.ClosedAt == e.At {
			m.announce(ctx, e, to)
		}
	}
}

// takesPart reports whether the account has a part in a chat.
func (m *member) takesPart(ctx context.Context, number uint64) bool {
	chat, ok := read(ctx, m, func(r desk.Reader) (*desk.Chat, error) { return r.Chat(number) })
	return ok && hasPart(chat, m.account)
}

// introduceAll introduces the account's chats, and its tickets with something unread, from their records. It replaces
// deliverMissed if the events are too old.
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
			m.introduceTicket(ctx, desk.Event{Kind: desk.TicketAssigned, Ticket: ticket.Number, Seq: at.Seq, At: ticket.Updated}, to)
		}
	}
	for _, chat := range chats { // no event of the archive tells of them: a client that has read it may have them twice
		m.introduceChat(ctx, desk.Event{Chat: chat.Number, Seq: at.Seq, At: chat.ClaimedAt}, to)
	}
}
