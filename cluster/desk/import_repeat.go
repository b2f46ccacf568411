// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"slices"
	"strings"
	"time"
)

// FirstImportedAs returns the lowest number of a chat or ticket of c's library that was imported with
// c's start time and all the refs of an ID, or 0. It requires the permission to import into c's
// department.
func (r Reader) FirstImportedAs(kind ImportKind, c *Conversation, id []SourceRef) uint64 {
	if len(id) == 0 || !mayJoinIn(r.src, *r.who, c.Department) {
		return 0
	}

	var numbers []uint64
	for o := range each[importOrigin](r.src, Range{Index: bySource, Prefix: sourceEntries(id, c.Opened)[0].Value}) {
		hasID := !slices.ContainsFunc(id, func(ref SourceRef) bool { return !slices.Contains(o.Refs, ref) })
		if hasID && !o.Partial && o.matches(kind, c) && o.inLibraryOf(r.src, c.Department) {
			numbers = append(numbers, o.Number)
		}
	}

	if len(numbers) == 0 {
		return 0
	}
	return slices.Min(numbers)
}

// ImportedStartTimes returns the start times, within a window around c's, of the chats and tickets of c's
// library that may have an ID, in ascending order. If very many have it, it returns the first ones and
// those of c's minute. It requires the permission to import into c's department.
func (r Reader) ImportedStartTimes(c *Conversation, id []SourceRef, window time.Duration) (starts []Time) {
	if len(id) == 0 || !mayJoinIn(r.src, *r.who, c.Department) {
		return nil
	}

	prefix := key("").num(uint64(id[len(id)-1])) // the first part of an ID is often common to all
	collect := func(from, to Time) (complete bool) {
		seen := 0
		after := string(prefix.num(uint64(max(0, from-1))))
		for o := range each[importOrigin](r.src, Range{Index: bySource, Prefix: string(prefix), After: after, Limit: maxJoinsPerRef}) {
			if o.Opened > to || seen == maxJoinsPerRef {
				break
			}

			seen++
			if o.inLibraryOf(r.src, c.Department) {
				starts = append(starts, o.Opened)
			}
		}
		return seen < maxJoinsPerRef
	}

	if !collect(c.Opened.Add(-window), c.Opened.Add(window)) {
		minute := TimeOf(c.Opened.Std().Truncate(time.Minute))
		collect(minute, minute.Add(time.Minute))
	}

	slices.Sort(starts)
	return slices.Compact(starts)
}

// ImportedStart describes an imported chat or ticket, without anything about its patron.
type ImportedStart struct {
	Number     uint64
	Department string // that it was imported into
	Opened     Time
	Refs       []SourceRef
	Erased     bool // or redacted
}

// ImportedStarts returns the imported chats or tickets whose department and start time match, including
// erased ones. It reads every imported conversation's origin, and omits the departments into which the
// actor may not import.
func (r Reader) ImportedStarts(kind ImportKind, matches func(department string, opened Time) bool) (found []ImportedStart) {
	for o := range each[importOrigin](r.src, Range{}) {
		if o.Ticket != (kind == ImportedTickets) || !matches(o.Department, o.Opened) || !mayJoinIn(r.src, *r.who, o.Department) {
			continue
		}

		erased := o.isRedacted() || isErased(r.src, o.Number)
		if erased || !o.Partial {
			found = append(found, ImportedStart{o.Number, o.Department, o.Opened, o.Refs, erased})
		}
	}
	return found
}

// HasConversation reports whether the desk has, or has erased, a chat or ticket with this number and c's
// start time. isExport means that c's file is laid out as a desk's export. Otherwise imported conversations
// don't count, since their numbers often equal their old IDs. It requires the permission to import into
// c's department.
func (r Reader) HasConversation(number uint64, c *Conversation, isExport bool) bool {
	if !mayJoinIn(r.src, *r.who, c.Department) {
		return false
	}

	var opened Time
	var resembles bool // nothing but the time says that it is another conversation
	if chat := load[Chat](r.src, chatKey(number)); chat != nil {
		opened = chat.Opened
		resembles = chat.Masked || strings.EqualFold(chat.Email, c.Email)
	} else if t := load[Ticket](r.src, ticketKey(number)); t != nil {
		opened = t.Opened
		resembles = t.Masked() || t.Erased() || strings.EqualFold(t.Email, c.Email) || t.Subject == c.Subject
	} else {
		return false
	}

	// An export has whole seconds, which a spreadsheet may drop. It doesn't name its time zone.
	precision := time.Second
	if c.Opened.Std().Second() == 0 {
		precision = time.Minute
	}
	offset := opened.Std().Truncate(precision).Sub(c.Opened.Std().Truncate(precision)).Abs()

	if !isExport {
		return offset == 0 && load[importOrigin](r.src, chatKey(number)) == nil
	}
	return offset == 0 || (resembles && offset < 24*time.Hour && offset%(15*time.Minute) == 0)
}
