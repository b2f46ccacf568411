// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"cmp"
	"slices"
)

// SplitTicket moves a patron's message to a new ticket with the same department, assignee and absent
// owner, and leaves a link in its place. The wait for a reply moves too, and keeps its start time.
// MergeTickets undoes it. The result refers to the new ticket. It fails with Conflict (Field
// "split") unless Reader.CanSplit is true.
type SplitTicket struct{ Ticket, Entry uint64 }

// split is the What of the system entry that replaces a moved message. Its Ref is the new ticket.
const split = "split"

// splitFrom is the What of the system entry in the new ticket. Its Ref is the old one.
const splitFrom = "split-from"

func (x *SplitTicket) apply(s *state) (Result, error) {
	root, e, err := s.entry(x.Ticket, x.Entry)
	if err != nil {
		return Result{}, err
	}
	if e.What == split {
		return Result{Ticket: e.Ref}, nil
	}

	own := s.loadTicket(e.Ticket)
	if !canSplit(s.tx, root, e) {
		return Result{}, refuseField(Conflict, split)
	}

	t := s.newSplitTicket(e, own, root)
	moved := *e
	moved.References = nil
	moved.NewSubject = false
	moved.Aside = false
	if moved.Held == HeldUnknownSender { // the sender is the new ticket's requester
		moved.Held = NotHeld
	}

	s.releaseMail(e)
	put(s, &TicketEntry{
		Ticket: e.Ticket,
		N:      e.N,
		Seq:    e.Seq,
		At:     e.At,
		Kind:   EntrySystem,
		From:   FromSystem,
		By:     s.staffActor(),
		What:   split,
		Ref:    t.Number,
	})

	s.dropFromWaits(own, e)
	if !e.Auto && e.Held != HeldDismissed {
		root.Unread -= min(root.Unread, 1)
		t.Unread = 1
	}

	s.linkBoth(t, root)
	s.updateState(root)
	s.saveTicket(root, split, "")
	result := s.addEntry(t, moved)
	if moved.CardMasked { // addEntry has found no number left to mask
		added := get[TicketEntry](s, entryKey(t.Number, result.Entry))
		added.CardMasked = true
		put(s, added)
	}

	// Thread future replies to this message into the new ticket.
	for _, m := range find[mailID](s, Range{Prefix: string(key("").word(e.MessageID))}) {
		if m.Ticket == e.Ticket && m.Entry == e.N {
			m.Ticket = t.Number
			m.Entry = result.Entry
			put(s, m)
		}
	}

	s.addSystemEntry(t, splitFrom, "", root.Number)
	result.Seq = s.meta.Seq
	return result, nil
}

// newSplitTicket creates the ticket for entry e of own, whose merge root is root.
func (s *state) newSplitTicket(e *TicketEntry, own, root *Ticket) *Ticket {
	t := Ticket{
		Department: root.Department,
		With:       root.With,
		Assignee:   root.Assignee,
		KeptFor:    root.KeptFor,
		Subject:    firstWords(e.Text),
		Name:       e.Name,
		Email:      e.Email,
		Others:     e.Others,
		Locale:     own.Locale,
		By:         s.staffActor(),
		Verified:   e.Auth == AuthPass,
		Acked:      true,
		SplitFrom:  root.Number,
		Origin:     own.Number,
	}
	if e.NewSubject || t.Subject == "" {
		t.Subject = cmp.Or(e.Subject, own.Subject)
	}

	if own.waitKey(e.Email) == "" {
		t.Name = cmp.Or(e.Name, own.Name)
		t.copyContact(own)
		t.Verified = t.Verified || (own.Verified && e.Held == NotHeld)
	}

	t.addListed(s.withoutStaff(e.Cc))
	return s.newTicket(t)
}

// dropFromWaits removes a moved message from t's current waits, and from ended waits that could
// resume if a reply fails. The message's entry must already be replaced.
func (s *state) dropFromWaits(t *Ticket, gone *TicketEntry) {
	entries := find[TicketEntry](s, Range{Prefix: string(ticketKey(t.Number))})
	without := func(waits []ReplyWait) (left []ReplyWait) {
		for _, w := range waits {
			if w.Ticket != 0 || w.Email != t.waitKey(gone.Email) || gone.N < w.Entry || gone.Seq > w.Last {
				left = append(left, w)
				continue
			}

			rest := slices.DeleteFunc(slices.Clone(entries), func(e *TicketEntry) bool {
				return !e.needsAnswer() || t.waitKey(e.Email) != w.Email || e.N < w.Entry || e.Seq > w.Last
			})

			// Unless both are true, the wait also covers other messages, possibly in the ticket's chat.
			began := w.Since >= gone.At
			ended := w.Last == gone.Seq
			if began && len(rest) > 0 {
				w.Entry = rest[0].N
				w.Since = rest[0].At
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

// canSplit reports whether e is a patron's message that can be split off. t is the merge root. A
// ticket's only message, chat messages, and messages in the ticket of an urgent chat cannot.
func canSplit(src ReadTx, t *Ticket, e *TicketEntry) bool {
	message := func(e *TicketEntry) bool {
		return e.From == FromPatron && e.Held != HeldDismissed && (e.Kind == EntryMailIn || e.Kind == EntryPublic)
	}
	if !message(e) || e.Ref != 0 || t.Parent != 0 || t.Masked() || ticketObject(src, t).Urgent {
		return false
	}

	if e.Text == erasedMask {
		return false // with that subject, the new ticket would pass for erased and never expire
	}

	first := scan[TicketEntry](src, Range{Prefix: string(ticketKey(e.Ticket)), Limit: splitScanLimit})
	return slices.ContainsFunc(first, func(o *TicketEntry) bool {
		return o.N != e.N && (message(o) || (o.From == FromStaff && o.N < e.N))
	})
}

// splitScanLimit is how many entries canSplit searches for another message.
const splitScanLimit = 50

// CanSplit reports whether SplitTicket would accept an entry of t's thread.
func (r Reader) CanSplit(t *Ticket, e *TicketEntry) bool {
	return canSplit(r.src, t, e)
}

// RelatedBySplit reports whether one ticket was split from the other, or both from a third, which means
// that staff consider them different questions.
func RelatedBySplit(a, b *Ticket) bool {
	from := func(t, o *Ticket) bool { return t.SplitFrom == o.Number || slices.Contains(o.Parts, t.SplitFrom) }
	return from(a, b) || from(b, a) || (a.SplitFrom != 0 && a.SplitFrom == b.SplitFrom)
}
