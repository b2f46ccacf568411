// SPDX-License-Identifier: Apache-2.0

package triage

import (
	"cmp"
	"context"
	"maps"
	"slices"
	"sync"

	"refdesk/cluster/desk"
	"refdesk/gateway/ops/danger"
)

// Backlog identifies the conversations that belong on the first page of a list, however long the
// list is. It holds only numbers: its methods load each record with the caller's permissions.
type Backlog struct {
	dangerChats   numberSet // missed chats in danger
	dangerTickets numberSet // waiting tickets in danger
	missedTickets numberSet // unanswered tickets from missed chats
}

type numberSet map[uint64]bool

func (s numberSet) set(number uint64, member bool) {
	if member {
		s[number] = true
	} else {
		delete(s, number)
	}
}

// ScanBacklog reads all missed chats and waiting tickets. Pages use a BacklogCache instead.
func ScanBacklog(r desk.Reader) Backlog {
	b := Backlog{dangerChats: numberSet{}, dangerTickets: numberSet{}, missedTickets: numberSet{}}
	for _, chat := range r.Chats(desk.ChatFilter{State: desk.Missed}) {
		b.classifyChat(r, chat)
	}
	for t := range WaitingTickets(r, desk.TicketFilter{}) {
		b.classifyTicket(r, t)
	}
	return b
}

func (b Backlog) classifyChat(r desk.Reader, chat *desk.Chat) {
	b.dangerChats.set(chat.Number, chat.List() == desk.Missed && danger.FlagsChat(r, chat))
}

func (b Backlog) classifyTicket(r desk.Reader, t *desk.Ticket) {
	b.dangerTickets.set(t.Number, danger.FlagsTicket(r, t))
	b.missedTickets.set(t.Number, t.UnansweredMissedChat())
}

// updated returns a copy of b in which the conversations that the events mention are reclassified.
func (b Backlog) updated(r desk.Reader, events []desk.Event) Backlog {
	b.dangerChats = maps.Clone(b.dangerChats)
	b.dangerTickets = maps.Clone(b.dangerTickets)
	b.missedTickets = maps.Clone(b.missedTickets)

	chats := numberSet{}
	tickets := numberSet{}
	for _, e := range events {
		chats.set(e.Chat, e.Chat != 0)
		tickets.set(e.Ticket, e.Ticket != 0)
	}

	for number := range chats {
		if chat, err := r.Chat(number); err == nil {
			b.classifyChat(r, chat)
		}
		if t, err := r.TicketOf(number); err == nil {
			tickets[t.Number] = true
		}
	}

	for number := range tickets {
		if t, err := r.Ticket(number); err == nil {
			b.classifyTicket(r, t)
		}
	}
	return b
}

// TicketsInDanger returns the waiting tickets whose patrons may be in danger, oldest first.
func (b Backlog) TicketsInDanger(r desk.Reader) []*desk.Ticket {
	return loadWaiting(r, b.dangerTickets, func(t *desk.Ticket) bool { return danger.FlagsTicket(r, t) })
}

// loadWaiting returns those of the tickets that are readable, still waiting and match, oldest first.
func loadWaiting(r desk.Reader, numbers numberSet, match func(*desk.Ticket) bool) (out []*desk.Ticket) {
	for number := range numbers {
		t, err := r.Ticket(number)
		if err != nil || t.Number != number { // hidden, erased or merged
			continue
		}

		waiting := t.List() == desk.TicketNew || t.List() == desk.TicketOpen
		if waiting && match(t) {
			out = append(out, t)
		}
	}

	slices.SortFunc(out, func(a, b *desk.Ticket) int {
		return cmp.Or(cmp.Compare(a.Since(), b.Since()), cmp.Compare(a.Number, b.Number))
	})
	return out
}

// maxCatchUp is the number of events from which a BacklogCache scans again instead of catching up.
const maxCatchUp = 10_000

// BacklogCache keeps a Backlog up to date from the event log, so that the cost of a page does not
// grow with its list. The zero value is ready for use, and it is safe for concurrent use.
type BacklogCache struct {
	mu      sync.Mutex
	backlog Backlog
	cursor  desk.Cursor
}

// Get returns the current backlog of the whole desk. node must be a node actor.
func (c *BacklogCache) Get(ctx context.Context, store desk.Viewer, node desk.Actor) (Backlog, error) {
	c.mu.Lock()
	defer c.mu.Unlock()

	var cursor desk.Cursor
	backlog, err := desk.Get(ctx, store, node, func(r desk.Reader) Backlog {
		cursor = r.Cursor()
		if c.cursor.Seq == 0 || cursor.Seq >= c.cursor.Seq+maxCatchUp {
			return ScanBacklog(r)
		}

		events, err := r.EventsAfter(c.cursor)
		if err != nil { // the events have expired, or the desk was restored
			return ScanBacklog(r)
		}
		return c.backlog.updated(r, events)
	})
	if err != nil {
		return Backlog{}, err
	}

	c.backlog = backlog
	c.cursor = cursor
	return backlog, nil
}
