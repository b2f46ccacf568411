// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"cmp"
	"slices"
)

// maxNewEntries limits how many of a ticket's newest entries are searched for unseen ones.
const maxNewEntries = 100

// newestEntries returns up to maxNewEntries entries of a ticket, newest first.
func newestEntries(src ReadTx, t *Ticket) []*TicketEntry {
	return scan[TicketEntry](src, Range{Prefix: string(ticketKey(t.Number)), Limit: maxNewEntries, Desc: true})
}

// unseenEntries lists the entries after sequence number seen that may affect me's reply, oldest first:
// messages, colleagues' replies and notes, and delivery failures. If own is set, it includes me's
// own replies.
func unseenEntries(src ReadTx, parts []*Ticket, me string, seen uint64, own bool) (out []*TicketEntry) {
	for _, part := range parts {
		for _, e := range newestEntries(src, part) {
			if max(e.Seq, e.DeselectedSeq) > seen && e.affectsReply(me, own) {
				out = append(out, e)
			}
		}
	}

	slices.SortFunc(out, func(a, b *TicketEntry) int { return cmp.Compare(a.Seq, b.Seq) })
	return out
}

// affectsReply reports whether an entry may affect a reply that the account me is writing.
func (e *TicketEntry) affectsReply(me string, own bool) bool {
	switch {
	case e.What == ForwardReplied, e.What == ForwardFailed:
		return e.By == "" || e.By != me
	case e.Kind == EntrySystem:
		return e.What == bounced || e.What == mailFailed || e.What == mailDoubtful
	case e.Kind == EntryMailOut, e.Auto, e.CopyOf != (EntryRef{}):
		return false
	case e.By == "" || e.By != me:
		return true
	}
	return own && e.Purpose == MailAnswer && e.Mail != OutUndone
}

// checkSeen returns NewerMessage if the ticket has entries that the actor hasn't seen. The error's
// Chat and MessageNumber are the ticket and number of the newest one.
func (s *state) checkSeen(t *Ticket, seen uint64) error {
	return s.checkNoUnseenEntries(t, seen, false)
}

// checkNoUnseenEntries is like checkSeen. If own is set, it also fails if the actor has replied from another
// page or device.
func (s *state) checkNoUnseenEntries(t *Ticket, seen uint64, own bool) error {
	if seen == 0 {
		return nil
	}

	found := unseenEntries(s.tx, s.withMerged(t), s.staffActor(), seen, own)
	if len(found) == 0 {
		return nil
	}

	e := found[len(found)-1]
	return &Error{Code: NewerMessage, Field: FieldEntry, Staff: e.By, At: e.At, Chat: e.Ticket, MessageNumber: e.N}
}

// EntriesSince lists the entries after sequence number seen that may affect the actor's reply, oldest
// first.
func (r Reader) EntriesSince(t *Ticket, seen uint64) []*TicketEntry {
	return withText(r.src, unseenEntries(r.src, withMerged(r.src, t), r.who.ID, seen, true))
}
