// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"cmp"
	"slices"
)

// jointEntry is a note, or the start of a forward, that was written while several tickets were merged.
// It may be about any of their patrons, whichever ticket stores it. A later unmerge does not change that.
type jointEntry struct {
	*TicketEntry
	tickets []*Ticket // the thread at that time, by number
}

// MergedPatronsEntry describes a note or forward that was written while the tickets of several patrons were
// merged. Only a person can tell whom it is about, so export and erasure list it for review.
type MergedPatronsEntry struct {
	Entry   EntryRef
	Forward uint64 // the forward that the entry started; 0 = it is a note
	By      string // account
	At      Time
	MovesTo uint64 // in an ErasurePlan, the ticket that takes it over; 0 = it stays where it is
}

func (j jointEntry) describe() MergedPatronsEntry {
	return MergedPatronsEntry{Entry: EntryRef{j.Ticket, j.N}, Forward: j.forward(), By: j.By, At: j.At}
}

// forward returns the number of the forward that j started, or 0 for a note.
func (j jointEntry) forward() uint64 {
	if j.What != ForwardStarted {
		return 0
	}
	return j.Ref
}

// jointEntries returns the entries that t, a ticket of the patron's, shares with other patrons.
func (p patron) jointEntries(src ReadTx, t *Ticket) (joint []jointEntry) {
	related := append(loadMergeHistory(src, t).tickets, t)
	if len(related) == 1 {
		return nil
	}
	slices.SortFunc(related, func(a, b *Ticket) int { return cmp.Compare(a.Number, b.Number) })

	var entries []*TicketEntry
	for _, other := range related {
		entries = append(entries, scan[TicketEntry](src, Range{Prefix: string(other.key())})...)
	}
	slices.SortStableFunc(entries, func(a, b *TicketEntry) int { return cmp.Compare(a.Seq, b.Seq) })

	isAnothers := func(other *Ticket) bool { return other != t && !p.ownsTicket(src, other) }
	merges := mergeTargets{}
	for _, e := range entries {
		switch {
		case e.What == merged:
			merges[e.Ticket] = e.Ref
		case e.What == unmerged:
			delete(merges, e.Ticket)
		case e.What == mergedFrom: // the other ticket's entries may have expired
			merges[e.Ref] = e.Ticket
		case e.What == unmergedFrom:
			delete(merges, e.Ref)
		case isNoteOrForward(src, e) && !p.ownsEntry(e):
			thread := merges.threadOf(e, related)
			if slices.Contains(thread, t) && slices.ContainsFunc(thread, isAnothers) {
				joint = append(joint, jointEntry{e, thread})
			}
		}
	}
	return joint
}

// isNoteOrForward reports whether an entry is a note or starts a forward, and that still has content.
func isNoteOrForward(src ReadTx, e *TicketEntry) bool {
	if e.What == ForwardStarted {
		forward := loadOr(src, &Ticket{Number: e.Ref})
		return forward.Entries > 0 && !forward.Erased()
	}
	return e.Kind == EntryNote && (e.Redactable() || len(entryFiles(src, e)) > 0)
}

// mergeTargets holds the values of Ticket.Merged at some time, by ticket number.
type mergeTargets map[uint64]uint64

func (m mergeTargets) root(number uint64) uint64 {
	for range m { // no chain is longer, unless damaged data has a cycle
		number = cmp.Or(m[number], number)
	}
	return number
}

// threadOf returns those of the tickets in whose thread an entry was written. m must be from that time.
func (m mergeTargets) threadOf(e *TicketEntry, tickets []*Ticket) []*Ticket {
	root := m.root(e.Ticket)
	return slices.DeleteFunc(slices.Clone(tickets), func(t *Ticket) bool {
		if len(e.WrittenIn) > 0 {
			return !slices.Contains(e.WrittenIn, t.Number)
		}
		return m.root(t.Number) != root
	})
}

// describeJoint describes entries in the order in which they were written, each once.
func describeJoint(entries []jointEntry, describe func(jointEntry) MergedPatronsEntry) (out []MergedPatronsEntry) {
	slices.SortFunc(entries, func(a, b jointEntry) int { return cmp.Or(cmp.Compare(a.At, b.At), cmp.Compare(a.Seq, b.Seq)) })
	for _, j := range entries {
		out = append(out, describe(j))
	}
	return slices.Compact(out)
}
