// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"iter"
	"slices"
	"sync"
)

// RemovedMail reports, for each record, whether the desk has erased or anonymised its email, so that the
// mailbox's copy must go too. In doubt, it reports false. Nodes only.
func (r Reader) RemovedMail(records []*MailIn) []bool {
	removed := make([]bool, len(records))
	if !r.require(NodeOperations) {
		return removed
	}

	kept := sync.OnceValue(func() []Time { return keptMessageTimes(r.src) })
	for i, in := range records {
		removed[i] = in.removed(r.src, kept)
	}
	return removed
}

// removed is RemovedMail for one record. kept returns keptMessageTimes.
func (in *MailIn) removed(src ReadTx, kept func() []Time) bool {
	if in.Ticket == 0 {
		return in.expired(src, in.Group)
	}

	t := load[Ticket](src, ticketKey(in.Ticket))
	if t == nil {
		return false
	}
	if in.Entry == 0 { // a report about a notification, which quotes the ticket
		return t.Erased() || in.expired(src, hostOf(src, t).Department)
	}

	first, last := in.At, in.At // bounds of the entry's time
	e := load[TicketEntry](src, entryKey(in.Ticket, in.Entry))
	switch {
	case e != nil && e.At <= in.At: // a ticket whose text was deleted reuses its entry numbers
		if t.keepsMessage(src, e) {
			return false
		}
		first, last = e.At, e.At
	case !t.Masked() && t.WasClosedAt == 0:
		return false
	case in.Outcome == ResultVariant:
		first = in.At.Add(-duplicateWindow)
	}

	if len(t.Links) == 0 { // it was never split or merged
		return true
	}

	times := kept()
	i, _ := slices.BinarySearch(times, first)
	return i == len(times) || times[i] > last
}

// expired reports whether a department's retention period has passed since the email was received. It
// uses the last command's time, because a jump of the clock is recorded before any command is stamped.
func (in *MailIn) expired(src ReadTx, department string) bool {
	now := LastStamp(src)
	period := loadOr(src, &Department{ID: department}).RetentionPeriod()
	return now.Sub(in.At) >= period && !ReadTimeStatus(src).Paused(now)
}

// keepsMessage reports whether an entry of t has been neither erased, anonymised nor split off. A
// redacted entry is kept.
func (t *Ticket) keepsMessage(src ReadTx, e *TicketEntry) bool {
	switch {
	case e.Email != "", len(e.Recipients) > 0, len(e.blobHashes()) > 0:
		return true
	case e.What == split, e.Erased():
		return false
	case t.Erased(): // the erasure has yet to reach it, and may copy it
		return true
	}
	return e.At > t.WasClosedAt && !t.whollyMasked(src)
}

// whollyMasked reports whether retention has masked t, and nothing was added since.
func (t *Ticket) whollyMasked(src ReadTx) bool {
	return t.Masked() && !t.Erased() && load[lateAddition](src, (&lateAddition{Number: t.Number}).key()) == nil
}

// keptMessageTimes returns the sorted times of the kept messages in all linked tickets. A split or an
// erasure moves a message to such a ticket, and it keeps its time. Nothing else reliably leads to it:
// retention may delete the split's marker, Ticket.Links has a size limit, and a copy has no origin.
func keptMessageTimes(src ReadTx) (times []Time) {
	for e := range keptLinkedEntries(src) {
		if e.Kind != EntryMailOut {
			times = append(times, e.At)
		}
	}

	slices.Sort(times)
	return times
}

// keptLinkedEntries iterates over the kept entries of all linked tickets, except system entries.
func keptLinkedEntries(src ReadTx) iter.Seq[*TicketEntry] {
	return func(yield func(*TicketEntry) bool) {
		for t := range each[Ticket](src, Range{}) {
			if len(t.Links) == 0 || t.whollyMasked(src) {
				continue
			}

			for _, e := range scan[TicketEntry](src, Range{Prefix: string(t.key())}) {
				if e.Kind != EntrySystem && t.keepsMessage(src, e) && !yield(e) {
					return
				}
			}
		}
	}
}

// MailGroups lists every MailIn.Group, including those of deleted departments. Nodes only.
func (r Reader) MailGroups() (groups []string) {
	next := Range{Limit: 1}
	for {
		found := scanAuthorized[MailIn](r, NodeOperations, next)
		if len(found) == 0 {
			return groups
		}

		groups = append(groups, found[0].Group)
		next.After = string(key("").word(found[0].Group)) + "\xff"
	}
}
