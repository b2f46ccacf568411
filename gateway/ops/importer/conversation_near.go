// SPDX-License-Identifier: Apache-2.0

package importer

import (
	"time"

	"refdesk/cluster/desk"
	"refdesk/gateway/format/conversationfile"
)

// maxZoneShift is the largest offset of a time zone from UTC, plus any dropped seconds. It is well below the
// 24 hours after which daily IDs recur.
const maxZoneShift = 14*time.Hour + time.Minute

// idMatch is a chat or ticket that a row would duplicate. The zero value means none.
type idMatch struct {
	repeat repeat
	number uint64
}

// or returns the first of two matches that exists, with the lower number.
func (m idMatch) or(other idMatch) idMatch {
	switch {
	case m.number == 0:
		return other
	case other.number != 0:
		m.number = min(m.number, other.number)
	}
	return m
}

// matchID finds the chats and tickets that have the ID of conversation n, and are the same conversation.
// With addChanged, the user has said that an equal ID and start time don't make it the same.
func matchID(r desk.Reader, f *conversationfile.File, n int, id conversationfile.Identity, addChanged bool) (m idMatch) {
	if id.Number != 0 && r.HasConversation(id.Number, &id.Header, id.IsExport) {
		m = idMatch{repeatExported, id.Number}
	}
	if first := r.FirstImportedAs(f.Kind, &id.Header, id.Refs); first != 0 && !addChanged {
		m = m.or(idMatch{repeatChanged, first})
	}

	for _, start := range r.ImportedStartTimes(&id.Header, id.Refs, maxZoneShift) {
		if start == id.Header.Opened {
			continue
		}
		if near := matchStart(r, f, n, id, start); near.repeat != repeatChanged || !addChanged {
			m = m.or(near)
		}
	}

	other := f.AsOtherKind()
	id = other.IdentityAt(n)
	for _, start := range r.ImportedStartTimes(&id.Header, id.Refs, maxZoneShift) {
		if mayBeShifted(other, id, start) {
			m = m.or(matchContent(r, other, n, start, repeatOtherKind))
		}
	}
	return m
}

// matchStart checks whether conversation n was imported with another start. Within the minute its ID
// suffices. Beyond that the content must match too, since other systems and days have the same IDs.
func matchStart(r desk.Reader, f *conversationfile.File, n int, id conversationfile.Identity, start desk.Time) idMatch {
	if !mayBeShifted(f, id, start) {
		return idMatch{}
	}
	if conversationfile.StartOffset(id.Header.Opened, start) != 0 {
		return matchContent(r, f, n, start, repeatOtherZone)
	}

	id.Header.Opened = start
	first := r.FirstImportedAs(f.Kind, &id.Header, id.Refs)
	if first == 0 {
		return idMatch{}
	}

	c, ref := withStart(f, n, start)
	if r.FirstImportedWith(&c, ref) != 0 {
		return idMatch{repeatSame, first}
	}
	return idMatch{repeatChanged, first}
}

// mayBeShifted reports whether start may be a row's start time, read in this or another time zone.
func mayBeShifted(f *conversationfile.File, id conversationfile.Identity, start desk.Time) bool {
	opened := id.Header.Opened.Std().In(f.Zone())
	earlier := start.Std().In(f.Zone())

	// With daily IDs, two anonymous chats on consecutive days can be alike in everything else.
	distinctive := id.Header.Email != "" || (opened.Second() != 0 && earlier.Second() != 0)
	sameDay := opened.Day() == earlier.Day()
	return conversationfile.StartOffset(id.Header.Opened, start)%(15*time.Minute) == 0 && (sameDay || distinctive)
}

// matchContent finds an imported conversation with the IDs, patron and text of conversation n, and this start.
func matchContent(r desk.Reader, f *conversationfile.File, n int, start desk.Time, as repeat) idMatch {
	c, ref := withStart(f, n, start)
	if first := r.FirstImportedAs(f.Kind, &c, []desk.SourceRef{ref}); first != 0 {
		return idMatch{as, first}
	}
	return idMatch{}
}

// withStart returns conversation n with another start, and its contentRef.
func withStart(f *conversationfile.File, n int, start desk.Time) (desk.Conversation, desk.SourceRef) {
	c, messages := f.At(n)
	c.Opened = start
	return c, contentRef(f.Kind, &c, messages)
}
