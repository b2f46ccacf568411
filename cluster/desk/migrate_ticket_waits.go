// SPDX-License-Identifier: Apache-2.0

package desk

import "time"

// Tickets from before level 4 have no recorded waits. inferWaits derives them from the entries when
// Migrate first loads the ticket, and migrateBatch does the rest. TimerTickets marks that work as
// unfinished. No ticket changes state. Recently closed tickets whose patron wrote last are listed as
// overlooked.

// recentlyClosed is the maximum age of the last message of a ticket that is listed as overlooked.
const recentlyClosed = 30 * 24 * time.Hour

// overlooked is a ticket that was closed before level 4 although its patron had written last.
type overlooked struct{ Ticket uint64 }

func (o *overlooked) table() Table { return "overlooked" }
func (o *overlooked) key() key     { return ticketKey(o.Ticket) }

// startTicketMigration schedules the migration of all tickets, if there are any.
func (s *state) startTicketMigration() {
	if scanFirst[Ticket](s.tx, Range{}) != nil {
		s.startTimer(TimerTickets, 0, 0)
	}
}

// migrateTicketBatch migrates the next batch of tickets.
func (s *state) migrateTicketBatch() {
	w := loadOr(s.tx, &sweep{Of: ticketTable})
	found := find[Ticket](s, Range{After: w.After, Limit: batchRecords})
	for _, t := range found {
		w.After = string(t.key())
		if t.State == TicketClosed && !t.Masked() && t.Merged == 0 && s.now.Sub(t.Updated) < recentlyClosed {
			if _, last := s.unanswered(t); last != 0 && s.now.Sub(last) < recentlyClosed {
				put(s, &overlooked{Ticket: t.Number})
			}
		}
		s.inferWaits(t)
		put(s, t)
	}

	if len(found) == batchRecords {
		s.startTimer(TimerTickets, 0, 0)
	} else {
		w.After = ""
		w.Done = true
	}
	put(s, w)
}

// DismissOverlooked clears the actor's list of Reader.OverlookedTickets.
type DismissOverlooked struct{}

func (x *DismissOverlooked) apply(s *state) (Result, error) {
	if s.env.Actor.Kind != StaffKind {
		return Result{}, refuse(NotAllowed)
	}

	for _, o := range find[overlooked](s, Range{}) {
		if _, err := s.ticketOrErased(o.Ticket); err == nil {
			remove(s, o)
		}
	}
	return Result{}, nil
}

// OverlookedTickets lists the tickets that were closed before an upgrade although their patrons had
// written last, less than 30 days earlier. Those that were opened again since are left out.
func (r Reader) OverlookedTickets() (out []*Ticket) {
	for _, o := range scan[overlooked](r.src, Range{}) {
		t := load[Ticket](r.src, ticketKey(o.Ticket))
		if t != nil && t.State == TicketClosed && !t.Masked() && r.canReadTicket(t) {
			out = append(out, t)
		}
	}
	return out
}
