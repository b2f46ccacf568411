// SPDX-License-Identifier: Apache-2.0

package desk

import "slices"

// An erased chat or ticket keeps its importOrigin, so that importing its row again does not bring it
// back, even if the row has changed. So does one that lost text to a redaction or to another
// person's erasure.

// erasedImport returns the number of an erased conversation of c's library that has c's start time and
// one of its refs, or 0.
func erasedImport(src ReadTx, kind ImportKind, c *Conversation) uint64 {
	return firstErased(src, kind, c, sharingRef[importOrigin](src, c.Refs, c.Opened))
}

func firstErased(src ReadTx, kind ImportKind, c *Conversation, candidates []*importOrigin) uint64 {
	for _, o := range candidates {
		if o.matches(kind, c) && o.inLibraryOf(src, c.Department) && (o.isRedacted() || isErased(src, o.Number)) {
			return o.Number
		}
	}
	return 0
}

// isRedacted is false for a partial conversation, because an import must still be able to finish it.
func (o *importOrigin) isRedacted() bool { return o.Redacted && !o.Partial }

// ErasedImport returns the number under which a conversation was imported and then erased or redacted, or 0. It
// requires the permission to import into c's department, and covers that department's whole library.
func (r Reader) ErasedImport(kind ImportKind, c *Conversation) uint64 {
	if !mayJoinIn(r.src, *r.who, c.Department) {
		return 0
	}

	// sharingRef stops at maxJoinsPerRef, which an ID that is reused every day exceeds.
	var candidates []*importOrigin
	for _, e := range sourceEntries(c.Refs, c.Opened) {
		candidates = append(candidates, scan[importOrigin](r.src, Range{Index: bySource, Prefix: e.Value})...)
	}
	return firstErased(r.src, kind, c, candidates)
}

// ErasedImportTimes returns the start times for which ErasedImport may find anything, in ascending order.
func (r Reader) ErasedImportTimes() (times []Time) {
	if !r.require(ImportRecords) {
		return nil
	}

	anyErasure := scanFirst[Erasure](r.src, Range{}) != nil
	for o := range each[importOrigin](r.src, Range{}) {
		if o.isRedacted() || (anyErasure && isErased(r.src, o.Number)) {
			times = append(times, o.Opened)
		}
	}

	slices.Sort(times)
	return times
}

// ErasedMessageTimes returns the times of the messages of a conversation that ErasedImport has found, in
// ascending order. It returns none if they have been deleted.
func (r Reader) ErasedMessageTimes(number uint64) (times []Time) {
	o := load[importOrigin](r.src, chatKey(number))
	if !r.require(ImportRecords) || o == nil || (!o.isRedacted() && !isErased(r.src, number)) {
		return nil
	}

	for m := range each[ChatMessage](r.src, Range{Prefix: string(chatKey(number))}) {
		times = append(times, m.At)
	}
	for e := range each[TicketEntry](r.src, Range{Prefix: string(ticketKey(number))}) {
		times = append(times, e.At)
	}

	slices.Sort(times)
	return times
}

// markImportRedacted keeps a chat or ticket from being imported again, if it was imported.
func (s *state) markImportRedacted(number uint64) {
	if o := get[importOrigin](s, chatKey(number)); o != nil {
		o.Redacted = true
		put(s, o)
	}
}

// markRedactedImports marks every chat and ticket from which the running redaction or erasure has
// removed text.
func (s *state) markRedactedImports() {
	for _, e := range s.events {
		switch {
		case e.Kind == TicketChanged && e.Value == ValueRedacted:
			s.markImportRedacted(e.Ticket)
		case e.Kind == ChatMessageRedacted, e.Kind == ContactChanged:
			s.markImportRedacted(e.Chat)
		}
	}
}
