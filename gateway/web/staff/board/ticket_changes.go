// SPDX-License-Identifier: Apache-2.0

package board

import (
	"context"
	"maps"
	"slices"
	"sync"

	"refdesk/cluster/desk"
)

// anyTicket in a "ticket" frame makes every ticket page and list refetch.
const anyTicket = 0

// maxPendingTickets limits the changes queued for one page. Further ones become anyTicket.
const maxPendingTickets = 100

// ticketChanges collects changed tickets for the pages that show tickets. It gets all events, because
// leads and admins can read tickets whose events are not addressed to them. The zero value is ready
// for concurrent use.
type ticketChanges struct {
	mu      sync.Mutex
	lastSeq uint64 // no ticket has changed since
	pending map[*eventFeed]map[uint64]bool
}

// watch queues changes for a page that was rendered at sequence number seen, until stop is called.
func (c *ticketChanges) watch(feed *eventFeed, seen uint64) (stop func()) {
	c.mu.Lock()
	defer c.mu.Unlock()

	if c.pending == nil {
		c.pending = map[*eventFeed]map[uint64]bool{}
	}
	c.pending[feed] = map[uint64]bool{}
	if c.lastSeq > seen {
		c.queue(feed, anyTicket)
	}

	return func() {
		c.mu.Lock()
		defer c.mu.Unlock()
		delete(c.pending, feed)
	}
}

// skipTo records that the events up to seq are unknown. Open sockets reconnect after such a gap.
func (c *ticketChanges) skipTo(seq uint64) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.lastSeq = max(c.lastSeq, seq)
}

func (c *ticketChanges) add(e *desk.Event) {
	number := e.Ticket
	if e.Kind == desk.ChatMessagePosted || e.Kind == desk.ChatMessageRedacted {
		number = e.Chat // its ticket, if it has one, shows the transcript
	}
	if number == 0 || e.Kind == desk.DraftChanged || e.Kind == desk.TicketTypingChanged {
		return
	}

	c.mu.Lock()
	defer c.mu.Unlock()

	onlyRead := e.Kind == desk.TicketChanged && e.Value == desk.ValueSeen
	if !onlyRead {
		c.lastSeq = e.Seq
	}

	for feed := range c.pending {
		who := feed.client.who
		switch {
		case e.Kind == desk.TicketAssigned && e.Value != e.Department && slices.Contains(who.Departments, e.Value):
			c.queue(feed, anyTicket) // it left their department, so they may be unable to read it
		case !onlyRead || e.Staff == who.Account:
			c.queue(feed, number)
		}
	}
}

// queue requires c.mu.
func (c *ticketChanges) queue(feed *eventFeed, ticket uint64) {
	if len(c.pending[feed]) >= maxPendingTickets {
		ticket = anyTicket
	}
	c.pending[feed][ticket] = true
	feed.wake.Set()
}

func (c *ticketChanges) take(feed *eventFeed) []uint64 {
	c.mu.Lock()
	defer c.mu.Unlock()

	tickets := slices.Collect(maps.Keys(c.pending[feed]))
	clear(c.pending[feed])
	return tickets
}

// sendTicketChanges sends the numbers of the changed tickets that the user may read.
func (feed *eventFeed) sendTicketChanges(ctx context.Context) error {
	if feed.client.ticketsSeen == 0 {
		return nil
	}

	for _, changed := range feed.client.board.overview.tracker.tickets.take(feed) {
		pages, err := get(ctx, feed, func(r desk.Reader) []uint64 { return pagesShowing(r, changed) })
		if err != nil {
			return feed.closeOnReadError(ctx, err)
		}

		for _, number := range pages {
			if err := feed.client.conn.Write(ctx, serverFrame{Type: "ticket", Ticket: number}); err != nil {
				return err
			}
		}
	}
	return nil
}

// pagesShowing returns the readable tickets whose pages show a ticket or chat, following merges and forwards.
func pagesShowing(r desk.Reader, number uint64) []uint64 {
	if number == anyTicket {
		return []uint64{anyTicket}
	}

	if t, err := r.TicketOf(number); err == nil { // chats and tickets share one sequence of numbers
		number = t.Number
	}

	t, err := r.Ticket(number)
	switch {
	case err != nil:
		return nil
	case t.Parent != 0:
		return pagesShowing(r, t.Parent)
	}
	return slices.Compact([]uint64{number, t.Number})
}
