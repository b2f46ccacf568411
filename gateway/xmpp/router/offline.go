// SPDX-License-Identifier: Apache-2.0

package router

import (
	"cmp"
	"context"
	"errors"
	"slices"

	"refdesk/cluster/desk"
	"refdesk/gateway/notify/notice"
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

// deliverMissed sends a client its offline messages (XEP-0160): the unacknowledged messages in its
// chats and tickets, and the notifications and direct messages that are waiting. They go in order,
// because acknowledging one acknowledges all earlier ones.
func (m *member) deliverMissed(ctx context.Context, c *client) {
	var notices []desk.Event
	var acked uint64
	from, ok := get(ctx, m, func(r desk.Reader) desk.Cursor {
		notices = notice.Open(r, m.account).Undelivered(m.r.acked.get(m.account), m.r.now())
		acked = max(r.XMPPPosition(), m.r.acked.get(m.account))
		at := r.Cursor()
		at.Seq = min(at.Seq, m.position(r))
		return at
	})
	if !ok {
		return
	}

	events, err := m.eventsSince(ctx, from)
	pruned := errors.Is(err, &desk.Error{Code: desk.TooOld})
	if err != nil && !pruned {
		return
	}

	isNotice := map[uint64]bool{}
	for _, e := range notices {
		isNotice[e.Seq] = true
	}
	events = append(slices.DeleteFunc(events, func(e desk.Event) bool { return isNotice[e.Seq] }), notices...)
	slices.SortFunc(events, func(a, b desk.Event) int { return cmp.Compare(a.Seq, b.Seq) })

	to := recipients{clients: []*client{c}, delayed: true, archiveSynced: c.snapshot().archiveSynced}
	for _, e := range events {
		switch {
		case e.Seq > m.seq: // it will be delivered live
		case to.archiveSynced && m.isArchived(e), m.quotedByIntroduction(e, events):
		case pruned && e.Kind == desk.EntryAdded && e.To == "": // the ticket's introduction quotes it
		case m.inAdminNotice(ctx, e):
		case isNotice[e.Seq]:
			m.deliverNotice(ctx, e, to)
		default:
			m.deliverConversation(ctx, e, to)
		}
	}

	if pruned {
		m.introduceAll(ctx, to, notices)
	} else if c.shared != nil {
		m.warnOfMissed(ctx, c, c.s.Bare(), acked, events)
	}
}

// eventsSince returns the account's events after a cursor, at least up to the last one handled.
func (m *member) eventsSince(ctx context.Context, from desk.Cursor) (events []desk.Event, err error) {
	for b, err := range m.r.store.Subscribe(ctx, m.actor, desk.TopicAccount(m.account), from) {
		if err != nil {
			return nil, err
		}

		events = append(events, b.Events...)
		if b.Cursor.Seq >= m.seq {
			break
		}
	}
	return events, nil
}

// deliverNotice delivers a notification or direct message that has waited for the account.
func (m *member) deliverNotice(ctx context.Context, e desk.Event, to recipients) {
	switch {
	case e.Kind == desk.DirectMessageSent:
		m.deliverDirectMessage(ctx, e, to)
	case e.Kind == desk.EntryAdded && e.To == "": // not on hold
		m.deliverEntry(ctx, e, to)
	case m.receivesTicket(e):
		m.refreshTicket(ctx, e.Ticket) // the roster push must precede the first message
		m.introduceAssigned(ctx, e, to)
	default:
		m.announce(ctx, e, to)
	}
}

// receivesTicket reports whether e gives the account a ticket that it did not take itself.
func (m *member) receivesTicket(e desk.Event) bool {
	return e.Kind == desk.TicketAssigned && e.To == m.account && e.Staff != m.account
}

// deliverConversation delivers a missed event that belongs in the window of a chat or ticket, if the
// account still takes part in it.
func (m *member) deliverConversation(ctx context.Context, e desk.Event, to recipients) {
	switch e.Kind {
	case desk.ChatMessagePosted:
		if e.Staff != m.account && m.takesPart(ctx, e.Chat) {
			m.deliverMessage(ctx, e, to)
		}
	case desk.ChatMessageRedacted:
		if e.Staff != m.account && m.takesPart(ctx, e.Chat) {
			m.messageChanged(ctx, e, to)
		}
	case desk.ComponentLinkRestored:
		m.linkRestored(ctx, e, to)
	case desk.EntryAdded:
		marked, _ := get(ctx, m, func(r desk.Reader) bool { return notice.Open(r, m.account).IsMarkedRead(e) })
		if !marked || e.Staff != "" { // the bell does not quote colleagues' entries
			m.deliverEntry(ctx, e, to)
		}
	case desk.ChatReopened:
		if e.Staff == m.account && m.takesPart(ctx, e.Chat) {
			m.chatReopened(ctx, e, to)
		}
	case desk.ChatClaimed:
		if e.Staff == m.account && m.takesPart(ctx, e.Chat) {
			m.introduceChat(ctx, e, to)
		}
	}
}

// takesPart reports whether the account participates in a chat.
func (m *member) takesPart(ctx context.Context, number uint64) bool {
	chat, ok := read(ctx, m, func(r desk.Reader) (*desk.Chat, error) { return r.Chat(number) })
	return ok && isParticipant(chat, m.account)
}

// introduceAll introduces the account's chats and unread tickets from their records. It is the
// fallback for when the missed events have been pruned. It skips the tickets that one of the delivered
// notices has introduced.
func (m *member) introduceAll(ctx context.Context, to recipients, notices []desk.Event) {
	var chats []*desk.Chat
	var at desk.Cursor
	tickets, _ := read(ctx, m, func(r desk.Reader) (_ []*desk.Ticket, err error) {
		at = r.Cursor()
		chats = r.Chats(desk.ChatFilter{Owner: m.account})
		return m.listedTickets(r)
	})

	for _, ticket := range tickets {
		introduced := slices.ContainsFunc(notices, func(e desk.Event) bool { return e.Ticket == ticket.Number && m.receivesTicket(e) })
		if !introduced && ticket.UnreadFor(m.account) > 0 && ticket.Assignee == m.account {
			m.introduceTicket(ctx, desk.Event{
				Kind:   desk.TicketAssigned,
				Ticket: ticket.Number,
				Seq:    at.Seq,
				At:     ticket.Updated,
			}, to, "")
		}
	}

	// These introductions have no archive ID, so a client that synced MAM may show duplicates.
	for _, chat := range chats {
		m.introduceChat(ctx, desk.Event{Chat: chat.Number, Seq: at.Seq, At: chat.ClaimedAt}, to)
	}
}
