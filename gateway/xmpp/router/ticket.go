// SPDX-License-Identifier: Apache-2.0

package router

import (
	"context"
	"slices"

	"refdesk/cluster/desk"
	"refdesk/gateway/ops/chatstate"
	"refdesk/gateway/ops/ticketops"
	"refdesk/gateway/stafftext"
)

// Limits for tickets as contacts.
const (
	maxOwnTickets    = 100 // tickets assigned to the account
	maxOpenedTickets = 50  // other tickets that it has opened
	maxIntroEntries  = 30  // entries that a ticket's introduction quotes
)

// listedTickets returns the tickets in the account's roster: its open assigned tickets, and others
// that it is viewing.
func (m *member) listedTickets(r desk.Reader) ([]*desk.Ticket, error) {
	out := r.Tickets(desk.TicketFilter{Assignee: m.account, Open: true, Limit: maxOwnTickets})
	for _, ticket := range out {
		out = append(out, r.Forwards(ticket)...)
	}

	for n := range m.tickets {
		ticket, err := optional(r.Ticket(n))
		if err != nil {
			return nil, err
		}
		if ticket != nil && ticket.Number == n && ticket.Assignee != m.account {
			out = append(out, ticket)
		}
	}

	return out, nil
}

func (m *member) ticketContact(ticket *desk.Ticket) contact {
	return contact{
		jid:          m.r.domains.TicketAddress(ticket.Number),
		name:         stafftext.TicketName(ticket),
		subscription: conversationSubscription,
		groups:       []string{groupTickets},
	}
}

// refreshTicket updates the contacts of a ticket and its forwards.
func (m *member) refreshTicket(ctx context.Context, number uint64) {
	var forwards []*desk.Ticket
	k, ok := read(ctx, m, func(r desk.Reader) (contact, error) {
		t, err := optional(r.Ticket(number))
		if t == nil {
			return contact{}, err
		}

		forwards = r.Forwards(t)
		own := t.Assignee == m.account && t.State != desk.TicketClosed
		if t.Number != number || (!own && !m.tickets[number]) { // a merged ticket resolves to its target
			return contact{}, nil
		}
		return m.ticketContact(t), nil
	})
	if !ok {
		return
	}

	if k.jid == "" {
		delete(m.tickets, number)
	}
	m.updateContact(m.r.domains.TicketAddress(number), k)

	for _, forward := range forwards {
		m.refreshTicket(ctx, forward.Number)
	}
}

// openTicket adds a ticket to the roster and introduces it to the requesting client.
func (m *member) openTicket(ctx context.Context, c *client, number uint64) {
	m.listTicket(ctx, number)
	m.introduceTicket(ctx, desk.Event{Ticket: number}, recipients{clients: []*client{c}}, "")
}

// listTicket makes a ticket one of the listedTickets, whose new entries are delivered. The caller must refresh it.
func (m *member) listTicket(ctx context.Context, number uint64) {
	if len(m.tickets) >= maxOpenedTickets {
		for n := range m.tickets { // evict an arbitrary one; it can be opened again
			delete(m.tickets, n)
			m.refreshTicket(ctx, n)
			break
		}
	}

	m.tickets[number] = true
}

// setTicketItem handles a client's edit of a ticket's roster item. Tickets not assigned to the
// account can be removed; other edits are reverted.
func (m *member) setTicketItem(ctx context.Context, number uint64, remove bool) {
	if remove {
		delete(m.tickets, number)
	}
	if !remove || m.ownsTicket(ctx, number) {
		m.roster.remove(m.r.domains.TicketAddress(number))
	}
	m.refreshTicket(ctx, number)
}

// introduceTicket sends a ticket's summary and recent entries from the ticket's JID, below an
// optional heading.
func (m *member) introduceTicket(ctx context.Context, e desk.Event, to recipients, heading string) {
	text, _ := read(ctx, m, func(r desk.Reader) (string, error) {
		ticket, err := r.Ticket(e.Ticket)
		if err != nil {
			return "", err
		}

		newest := r.Thread(ticket, desk.PageRequest{Limit: maxIntroEntries})
		slices.Reverse(newest.Rows)
		transcript, err := r.TicketChatMessages(ticket.Number, maxIntroMessages)
		if err != nil {
			return "", err
		}

		view := m.r.console.ReadTicketView(r, m.account, ticket)
		view.Entries = newest.Rows
		view.Chat = m.r.transcriptMessages(transcript)
		return stafftext.TicketIntro(view, stafftext.PublicNames(r)), nil
	})
	if text == "" {
		return
	}

	m.refreshTicket(ctx, e.Ticket) // the roster push must precede the first message
	id := "ticket-" + newStanzaID()
	if e.Seq != 0 {
		id = introID(e.Seq, e.Ticket)
	}
	from := m.r.domains.TicketAddress(e.Ticket)
	if heading != "" {
		text = heading + "\n" + text
	}

	text = stafftext.DeskPrefix + text
	m.deliverSplit(to, e, from, id, text, m.r.splitText(from, text, 0))
}

// deliverEntry sends a new ticket entry from the ticket's JID, if the ticket is in the roster.
// Automatic replies are skipped. For live events, the bot may also notify the assignee and staff
// who don't have the ticket in their roster.
func (m *member) deliverEntry(ctx context.Context, e desk.Event, to recipients) {
	var listed, own bool
	number := e.Ticket // after following merges
	text, _ := read(ctx, m, func(r desk.Reader) (string, error) {
		ticket, err := r.Ticket(e.Ticket)
		if err != nil {
			return "", err
		}

		x, err := r.Entry(e.Ticket, e.Entry)
		if err != nil {
			return "", err
		}

		own = ticket.Assignee == m.account
		number = ticket.Number
		listed = own || m.tickets[number]
		if !listed || m.knowsQuestion(r, ticket, x) {
			return "", nil
		}

		text := stafftext.EntryText(r, m.account, x)
		if text != "" && ticketops.UsableInReply(ticket, x) {
			text += "\n" + stafftext.UseAnswerStep.String()
		}
		return m.r.console.Site().WithEntryLink(text, r, number, x), nil
	})
	if listed && text != "" && e.Staff != m.account && e.N == 0 {
		from := m.r.domains.TicketAddress(number)
		m.deliverSplit(to, e, from, eventID(e.Seq), text, m.r.splitText(from, text, 0))
	}

	if (own || !listed) && !to.delayed {
		if notice, _ := m.eventText(ctx, e); notice != "" {
			m.deliver(to, e, m.r.domains.Bot(), eventID(e.Seq)+"-notice", notice)
		}
	}
}

// knowsQuestion reports whether e only repeats a chat that the account took part in, and has made into ticket.
// Delivering it would open a window with nothing new to read.
func (m *member) knowsQuestion(r desk.Reader, ticket *desk.Ticket, e *desk.TicketEntry) bool {
	if ticket.By != m.account || !e.IsQuestionOf(ticket.Chat) {
		return false
	}

	chat, err := r.Chat(ticket.Chat)
	return err == nil && (chat.Owner == m.account || chatstate.HasJoined(chat, m.account))
}

// ticketAssigned announces an assignment and introduces the ticket to its new assignee.
func (m *member) ticketAssigned(ctx context.Context, e desk.Event, to recipients) {
	m.refreshTicket(ctx, e.Ticket)
	if stafftext.IntroducesTicket(m.account, e) {
		m.introduceAssigned(ctx, e, to)
	} else {
		m.announce(ctx, e, to)
	}
}

// introduceAssigned sends the notice of an assignment, followed by the ticket's introduction.
func (m *member) introduceAssigned(ctx context.Context, e desk.Event, to recipients) {
	for _, c := range to.clients {
		var heading string
		if c.dropsBursts() {
			heading, _ = m.eventText(ctx, e)
		} else {
			m.announce(ctx, e, to.only(c))
		}
		m.introduceTicket(ctx, e, to.only(c), heading)
	}
}

// quotedByIntroduction reports whether e adds the question of a new ticket that another event of the
// batch introduces to the account. Delivering both would show the question twice.
func (m *member) quotedByIntroduction(e desk.Event, batch []desk.Event) bool {
	return e.Kind == desk.EntryAdded && e.Entry == 1 && slices.ContainsFunc(batch, func(other desk.Event) bool {
		return other.Ticket == e.Ticket && stafftext.IntroducesTicket(m.account, other)
	})
}

// ownsTicket reports whether the account is a ticket's assignee.
func (m *member) ownsTicket(ctx context.Context, number uint64) bool {
	ticket, ok := read(ctx, m, func(r desk.Reader) (*desk.Ticket, error) { return r.Ticket(number) })
	return ok && ticket.Assignee == m.account
}
