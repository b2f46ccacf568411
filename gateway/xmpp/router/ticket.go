// SPDX-License-Identifier: Apache-2.0

package router

import (
	"context"
	"errors"
	"slices"

	"refdesk/cluster/desk"
	"refdesk/gateway/console"
)

// Limits for tickets as contacts.
const (
	maxOwnTickets    = 100 // tickets of the account itself
	maxOpenedTickets = 50  // other tickets that it has opened
	ticketEntries    = 30  // entries that a ticket's introduction quotes
)

// listedTickets returns the tickets on the account's list: its own open ones, and others that it has opened.
func (m *member) listedTickets(r desk.Reader) ([]*desk.Ticket, error) {
	out := r.Tickets(desk.TicketFilter{Assignee: m.account, Open: true, Limit: maxOwnTickets})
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
		jid: m.r.domains.TicketAddress(ticket.Number), name: console.TicketName(ticket), subscription: "to", groups: []string{groupTickets},
	}
}

// refreshTicket updates a ticket's contact.
func (m *member) refreshTicket(ctx context.Context, number uint64) {
	k, ok := read(ctx, m, func(r desk.Reader) (contact, error) {
		t, err := optional(r.Ticket(number))
		if t == nil {
			return contact{}, err
		}
		own := t.Assignee == m.account && t.State != desk.TicketClosed
		if t.Number != number || !own && !m.tickets[number] { // a merged ticket is read as the one that it went into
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
}

// openTicket adds a ticket to the contact list and introduces it to the client that has asked for it.
func (m *member) openTicket(ctx context.Context, c *client, number uint64) {
	if len(m.tickets) >= maxOpenedTickets {
		for n := range m.tickets { // any: it can be opened again
			delete(m.tickets, n)
			m.refreshTicket(ctx, n)
			break
		}
	}
	m.tickets[number] = true
	m.introduceTicket(ctx, desk.Event{Ticket: number}, recipients{clients: []*client{c}})
}

// setTicketItem answers a client that edits a ticket's contact. Tickets that aren't the account's own can be removed from the
// list; all others come back unchanged.
func (m *member) setTicketItem(ctx context.Context, number uint64, remove bool) {
	if remove {
		delete(m.tickets, number)
	}
	if !remove || m.ownsTicket(ctx, number) {
		m.roster.remove(m.r.domains.TicketAddress(number))
	}
	m.refreshTicket(ctx, number)
}

// introduceTicket says at a ticket's address what it is about and what was written so far.
func (m *member) introduceTicket(ctx context.Context, e desk.Event, to recipients) {
	text, _ := read(ctx, m, func(r desk.Reader) (string, error) {
		ticket, err := r.Ticket(e.Ticket)
		if err != nil {
			return "", err
		}
		newest := r.Thread(ticket, desk.PageRequest{Limit: ticketEntries})
		slices.Reverse(newest.Rows)
		d, errDepartment := r.Department(ticket.Department)
		said, errChat := r.TicketChatLines(ticket.Number, historyLines)
		to := r.AnswerGoesTo(ticket)
		if err := errors.Join(errDepartment, errChat); err != nil {
			return "", err
		}
		return console.TicketIntro(console.TicketView{Ticket: ticket, In: d, To: to, Entries: newest.Rows, Chat: m.r.saidLines(said)}, console.Names(r)), nil
	})
	if text == "" {
		return
	}
	m.refreshTicket(ctx, e.Ticket) // the contact comes before its first message
	id := "ticket-" + newStanzaID()
	if e.Seq != 0 {
		id = eventID(e.Seq)
	}
	m.deliver(to, e, m.r.domains.TicketAddress(e.Ticket), id, console.Mark+text)
}

// entry shows a new entry of a ticket at the ticket's address, to everybody who has the ticket as a contact. At the time of the
// event, the bot may also announce it to others and to the ticket's assignee. Entries written by programs aren't shown.
func (m *member) entry(ctx context.Context, e desk.Event, to recipients) {
	listed, own, on := false, false, e.Ticket // the ticket that it goes on in
	text, _ := read(ctx, m, func(r desk.Reader) (string, error) {
		ticket, err := r.Ticket(e.Ticket)
		if err != nil {
			return "", err
		}
		x, err := r.Entry(e.Ticket, e.Entry)
		if err != nil {
			return "", err
		}
		own, on = ticket.Assignee == m.account, ticket.Number
		if listed = own || m.tickets[on]; !listed {
			return "", nil
		}
		return console.EntryText(r, m.account, x), nil
	})
	if listed && text != "" && e.Staff != m.account && e.N == 0 {
		m.deliver(to, e, m.r.domains.TicketAddress(on), eventID(e.Seq), text)
	}
	if (own || !listed) && !to.late {
		if notice, _ := m.eventText(ctx, e); notice != "" {
			m.deliver(to, e, m.r.domains.Bot(), eventID(e.Seq)+"-notice", notice)
		}
	}
}

// ticketAssigned says who has a ticket now, and introduces it to its new assignee.
func (m *member) ticketAssigned(ctx context.Context, e desk.Event, to recipients) {
	m.refreshTicket(ctx, e.Ticket)
	m.announce(ctx, e, to)
	if e.To == m.account && e.Staff != m.account && e.N != desk.TicketReturned {
		m.introduceTicket(ctx, e, to)
	}
}

// ownsTicket reports whether the account is a ticket's assignee.
func (m *member) ownsTicket(ctx context.Context, number uint64) bool {
	ticket, ok := read(ctx, m, func(r desk.Reader) (*desk.Ticket, error) { return r.Ticket(number) })
	return ok && ticket.Assignee == m.account
}
