// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"maps"
	"slices"
	"strings"
)

// maxErasureMentions limits ErasureMentions.Shown.
const maxErasureMentions = 50

// ErasureMentions has the matches that an erasure would remove from other people's records.
type ErasureMentions struct {
	Shown  []ErasureMention
	More   int // matches beyond the limit of Shown
	Hidden int // matches outside conversations, or in texts that the reader may not see
}

// ErasureMention is a match in a chat or ticket.
type ErasureMention struct {
	Kind   ErasureKind
	Number uint64
	RedactionMatch
}

// reviewRecord notes what a record would lose, and the similar names and numbers that it would keep.
// number is the record's chat or ticket, or 0.
func (c *erasureCounter) reviewRecord(number uint64, x record) {
	level := FeatureLevel(c.src)
	matcher := c.person.matcherFor(c.src, x)
	kind := EraseTicket
	if load[Chat](c.src, chatKey(number)) != nil {
		kind = EraseChat
	}

	Person{}.redactWith(x, level, []textKind{textWords, textName, textItem}, func(text *string) bool {
		for _, m := range matcher.Find(*text) {
			switch {
			case number == 0 || !c.reader.maySeeText(x, *text):
				c.mentions.Hidden++
			case len(c.mentions.Shown) == maxErasureMentions:
				c.mentions.More++
			default:
				c.mentions.Shown = append(c.mentions.Shown, ErasureMention{kind, number, RedactionMatch{}.withContext(*text, m)})
			}
		}

		for _, name := range matcher.Similar(*text) {
			if match := (ErasureNearMatch{kind, number, name}); number != 0 && !slices.Contains(c.review.NearMatches, match) {
				c.review.NearMatches = append(c.review.NearMatches, match)
			}
		}
		return false
	})
}

// reviewAuditLog lists the audit entries that may name the person, or the patron of an erased chat or
// ticket. Entries of earlier releases can have an FAQ's slug, and the hash chain forbids changing them.
func (c *erasureCounter) reviewAuditLog() {
	patrons := map[Person]bool{c.person: true}
	note := func(name, email string) {
		if !isFullName(name) {
			name = ""
		}
		patrons[Person{Name: name, Email: email}] = true
	}
	for number := range c.seen {
		if chat := load[Chat](c.src, chatKey(number)); chat != nil {
			note(chat.Name, chat.Email)
		} else if t := load[Ticket](c.src, ticketKey(number)); t != nil && t.Parent == 0 {
			note(t.Name, t.Email)
		}
	}

	all := slices.Collect(maps.Keys(patrons))
	for a := range each[AuditEntry](c.src, Range{}) {
		if a.What == AuditChanged && slices.ContainsFunc(all, a.mayName) {
			c.review.Audit = append(c.review.Audit, a)
		}
	}
}

func (a *AuditEntry) mayName(p Person) bool {
	inChange := func(c AuditChange) bool { return p.inSlug(c.From) || p.inSlug(c.To) }
	return p.inSlug(a.Of) || slices.ContainsFunc(a.Changes, inChange)
}

// NamesContaining returns the value for Person.Except: the names of staff, other patrons and other senders
// that contain the person's. It reads all chats and tickets, which is too slow for Apply.
func (r Reader) NamesContaining(p Person) (string, error) {
	if err := r.authorize(EraseRecords, AccessObject{}); err != nil || p.Name == "" {
		return "", err
	}

	names := map[string]bool{}
	for member := range each[Staff](r.src, Range{}) {
		if !p.hasAddress(member.Email) {
			names[member.Name] = true
		}
	}
	for chat := range each[Chat](r.src, Range{}) {
		if !p.owns(chat.Name, chat.Email) {
			names[chat.Name] = true
		}
	}
	for t := range each[Ticket](r.src, Range{}) {
		if !p.hasAddress(t.Email) && !p.ownsTicket(r.src, t) {
			names[t.Name] = true
		}
	}
	for e := range each[TicketEntry](r.src, Range{}) {
		if e.Email != "" && !p.hasAddress(e.Email) {
			names[e.Name] = true
		}
	}

	matcher := p.matcher()
	maps.DeleteFunc(names, func(name string, _ bool) bool { return !matcher.IsPartOf(name) })
	return strings.Join(slices.Sorted(maps.Keys(names)), "\n"), nil
}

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

			isJoint := func(j MergedPatronsEntry) bool { return j.Entry == EntryRef{e.Ticket, e.N} }
			if !c.seen[number] || slices.ContainsFunc(c.review.Joint, isJoint) || slices.Contains(c.rescued, EntryRef{e.Ticket, e.N}) {
				out = append(out, IrreplaceableOriginal{e.Ticket, e.N, e.At})
			}
		}
	}
	return out
}
