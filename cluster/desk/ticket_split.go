// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"cmp"
	"slices"
)

// SplitTicket makes a patron's message a ticket of its own, with the same department and assignee. Its writer waits there since the message
// came, and no longer for it in the old ticket, which keeps a link in its place. MergeTickets joins them again. The reply is about the new
// ticket. It is refused as a Conflict (Field "split") unless Reader.CanSplit.
type SplitTicket struct{ Ticket, Entry uint64 }

// split is the What of the system entry that stands where a message was; its Ref is the message's new ticket.
const split = "split"

func (x *SplitTicket) apply(s *state) (Reply, error) {
	on, e, err := s.entry(x.Ticket, x.Entry)
	if err != nil {
		return Reply{}, err
	}
	if e.What == split {
		return Reply{Ticket: e.Ref}, nil
	}
	own := s.loadTicket(e.Ticket)
	if !canSplit(s.tx, on, e) {
		return Reply{}, refuseField(Conflict, split)
	}
	t := s.ticketFor(e, own, on)
	moved := *e
	moved.References, moved.NewSubject, moved.Aside = nil, false, false
	if moved.Held == HeldUnknownSender { // in their own ticket they are no stranger
		moved.Held = NotHeld
	}
	s.releaseMail(e)
	put(s, &TicketEntry{Ticket: e.Ticket, N: e.N, Seq: e.Seq, At: e.At, Kind: EntrySystem, From: FromSystem, By: s.staffActor(), What: split, Ref: t.Number})
	s.dropFromWaits(own, e)
	if !e.Auto && e.Held != HeldDismissed {
		on.Unread -= min(on.Unread, 1)
		t.Unread = 1
	}
	s.linkBoth(t, on)
	s.updateState(on)
	s.saveTicket(on, split, "")
	reply := s.addEntry(t, moved)
	for _, m := range find[mailID](s, Range{Prefix: string(key("").word(e.MessageID))}) { // what answers it follows it
		if m.Ticket == e.Ticket && m.Entry == e.N {
			m.Ticket, m.Entry = t.Number, reply.Entry
			put(s, m)
		}
	}
	s.addSystemEntry(t, "split-from", "", on.Number)
	reply.Seq = s.meta.Seq
	return reply, nil
}

// ticketFor opens the ticket for a message that was written in own, which goes on in on.
func (s *state) ticketFor(e *TicketEntry, own, on *Ticket) *Ticket {
	t := Ticket{
		Department: on.Department, With: on.With, Assignee: on.Assignee, Subject: firstWords(e.Text), Name: e.Name, Email: e.Email, Others: e.Others,
		Locale: own.Locale, By: s.staffActor(), Verified: e.Auth == AuthPass, Acked: true, SplitFrom: on.Number,
	}
	if e.NewSubject || t.Subject == "" {
		t.Subject = cmp.Or(e.Subject, own.Subject)
	}
	if own.waiter(e.Email) == "" {
		t.Name, t.Email = cmp.Or(e.Name, own.Name), own.Email
		t.Verified = t.Verified || own.Verified && e.Held == NotHeld
	}
	t.list(s.withoutStaff(e.Cc))
	return s.newTicket(t)
}

// dropFromWaits has nobody wait for an answer to a message that has left a ticket: neither now, nor again if a later answer doesn't arrive.
// The message's entry is gone already.
func (s *state) dropFromWaits(t *Ticket, gone *TicketEntry) {
	entries := find[TicketEntry](s, Range{Prefix: string(ticketKey(t.Number))})
	without := func(waits []Wait) (left []Wait) {
		for _, w := range waits {
			if w.Ticket != 0 || w.Email != t.waiter(gone.Email) || gone.N < w.Entry || gone.Seq > w.Last {
				left = append(left, w)
				continue
			}
			rest := slices.DeleteFunc(slices.Clone(entries), func(e *TicketEntry) bool {
				return !e.asks() || t.waiter(e.Email) != w.Email || e.N < w.Entry || e.Seq > w.Last
			})
			began, ended := w.Since >= gone.At, w.Last == gone.Seq // else they have asked more, perhaps in the ticket's chat
			if began && len(rest) > 0 {
				w.Entry, w.Since = rest[0].N, rest[0].At
			}
			if ended && len(rest) > 0 {
				w.Last = rest[len(rest)-1].Seq
			}
			if len(rest) > 0 || !began || !ended {
				left = append(left, w)
			}
		}
		return left
	}
	t.Waiting = without(t.Waiting)
	put(s, t)
	for _, e := range entries {
		if e.N > gone.N && len(e.Ended) > 0 {
			e.Ended = without(e.Ended)
			put(s, e)
		}
	}
}

// canSplit reports whether an entry is a patron's message that can leave the ticket which goes on in t. The ticket's only message can't, nor
// the lines of a chat, nor what only the contacts of an urgent chat may read.
func canSplit(src Source, t *Ticket, e *TicketEntry) bool {
	message := func(e *TicketEntry) bool {
		return e.From == FromPatron && e.Held != HeldDismissed && (e.Kind == EntryMailIn || e.Kind == EntryPublic)
	}
	if !message(e) || e.Ref != 0 || t.Masked() || ticketObject(src, t).Urgent {
		return false
	}
	first := scan[TicketEntry](src, Range{Prefix: string(ticketKey(e.Ticket)), Limit: firstEntries})
	return slices.ContainsFunc(first, func(o *TicketEntry) bool { return o.N != e.N && (message(o) || o.From == FromStaff && o.N < e.N) })
}

// firstEntries is the number of entries that show who asked.
const firstEntries = 50

// CanSplit reports whether SplitTicket takes an entry of a ticket's thread.
func (r Reader) CanSplit(t *Ticket, e *TicketEntry) bool {
	return FeatureLevel(r.src) >= level5 && canSplit(r.src, t, e)
}

// SplitApart reports whether staff have said that two tickets are different questions: one was split from the other, or both from a third.
func SplitApart(a, b *Ticket) bool {
	from := func(t, o *Ticket) bool { return t.SplitFrom == o.Number || slices.Contains(o.Parts, t.SplitFrom) }
	return from(a, b) || from(b, a) || a.SplitFrom != 0 && a.SplitFrom == b.SplitFrom
}
