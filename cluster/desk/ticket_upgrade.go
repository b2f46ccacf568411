// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"slices"
	"time"
)

// Tickets from before level 4 don't say who waits. inferWaits works it out from their entries when a command first needs them, and a timer
// visits all of them once, so that lists are complete. None of them changes its state. Closed ones whose patrons have written last, not
// long ago, are named in a list of their own.

// maxPastEntries limits how far back a ticket is searched for who waits.
const maxPastEntries = 200

// inferWaits fills in who waits in a ticket from before level 4.
func (s *state) inferWaits(t *Ticket) {
	if t.LeftAs != "" || s.meta.Level < level4 {
		return
	}
	t.LeftAs, t.LeftAt = t.State, t.Updated
	if t.State != TicketNew {
		t.AnsweredAt = t.Updated
	}
	if t.State != TicketNew && t.State != TicketOpen || t.Merged != 0 {
		return
	}
	t.LeftAs = TicketOpen // whatever is found, the state stays
	t.Waiting, _ = s.unanswered(t)
	t.WaitingSince = t.Updated
	for _, w := range t.Waiting {
		t.WaitingSince = min(t.WaitingSince, w.Since)
	}
}

// unanswered returns who has written in a ticket since staff last answered, and when that was last; 0 = nobody has.
func (s *state) unanswered(t *Ticket) (waits []Wait, last Time) {
	found := &Ticket{Email: t.Email}
	for _, e := range find[TicketEntry](s, Range{Prefix: string(ticketKey(t.Number)), Limit: maxPastEntries, Desc: true}) {
		if e.isAnswer() {
			break
		}
		if e.asks() {
			last = max(last, e.At)
			found.wait(Wait{Email: found.waiter(e.Email), Entry: e.N, Last: e.Seq, Since: e.At})
		}
	}
	return found.Waiting, last
}

// isAnswer reports whether an entry is an answer by staff that hasn't failed.
func (e *TicketEntry) isAnswer() bool {
	return e.From == FromStaff && e.Held == NotHeld && (e.Kind == EntryPublic || e.Kind == EntryMailIn) &&
		!slices.Contains([]MailState{OutUndone, OutFailed, OutDoubtful}, e.Mail)
}

// recentlyClosed is the greatest age of the last message in a closed ticket that is listed after an upgrade.
const recentlyClosed = 30 * 24 * time.Hour

// overlooked is a ticket that was closed before level 4 although its patron had written last.
type overlooked struct{ Ticket uint64 }

func (o *overlooked) table() Table { return "overlooked" }
func (o *overlooked) key() key     { return ticketKey(o.Ticket) }

// visitTickets starts to go through all tickets, if there are any.
func (s *state) visitTickets() {
	if scanFirst[Ticket](s.tx, Range{}) != nil {
		s.startTimer(DueTickets, 0, 0)
	}
}

// visitNext goes through the next tickets.
func (s *state) visitNext() {
	w := loadOr(s.tx, &sweep{Of: ticketTable})
	found := find[Ticket](s, Range{After: w.After, Limit: pieceRecords})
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
	if len(found) == pieceRecords {
		s.startTimer(DueTickets, 0, 0)
	} else {
		w.After, w.Done = "", true
	}
	put(s, w)
}

// DismissOverlooked clears the actor's list of Reader.Overlooked.
type DismissOverlooked struct{}

func (x *DismissOverlooked) apply(s *state) (Reply, error) {
	if s.env.Actor.Kind != StaffKind {
		return Reply{}, refuse(NotAllowed)
	}
	for _, o := range find[overlooked](s, Range{}) {
		if _, err := s.ticketOrErased(o.Ticket); err == nil {
			remove(s, o)
		}
	}
	return Reply{}, nil
}

// Overlooked lists the tickets that were closed before an upgrade although their patrons had written last, less than 30 days earlier.
// Those that were opened again since are left out.
func (r Reader) Overlooked() (out []*Ticket) {
	for _, o := range scan[overlooked](r.src, Range{}) {
		if t := load[Ticket](r.src, ticketKey(o.Ticket)); t != nil && t.State == TicketClosed && !t.Masked() && r.handles(t) {
			out = append(out, t)
		}
	}
	return out
}
