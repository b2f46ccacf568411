// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"maps"
	"slices"
)

// noteChange records that an erasure changes e. Call it in the order of a ticket's entries.
func (c *erasureCounter) noteChange(e *TicketEntry) {
	if _, ok := c.changed[e.Ticket]; !ok {
		c.changed[e.Ticket] = e.N
	}
}

// soleOriginals returns ErasurePlan.SoleOriginals. An erasure cannot be dry-run, so this lists all that
// follow a change or are in a related ticket or forward, even if some will be kept.
func (c *erasureCounter) soleOriginals() (out []IrreplaceableOriginal) {
	from := maps.Clone(c.changed)
	for number := range c.changed {
		related := relatedTickets(c.src, hostOf(c.src, loadOr(c.src, &Ticket{Number: number})))
		for _, t := range append(related, forwardsOf(c.src, related...)...) {
			if t.Number != number {
				from[t.Number] = 0
			}
		}
	}

	for _, number := range slices.Sorted(maps.Keys(from)) {
		for e := range each[TicketEntry](c.src, Range{Prefix: string(ticketKey(number))}) {
			if e.N < from[number] || !e.hasSoleOriginal() || c.person.ownsEntry(e) {
				continue
			}

			isJoint := func(j JointEntry) bool { return j.Entry == EntryRef{e.Ticket, e.N} }
			if !c.seen[number] || slices.ContainsFunc(c.review.Joint, isJoint) || slices.Contains(c.rescued, EntryRef{e.Ticket, e.N}) {
				out = append(out, IrreplaceableOriginal{e.Ticket, e.N, e.At})
			}
		}
	}
	return out
}
