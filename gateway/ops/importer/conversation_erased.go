// SPDX-License-Identifier: Apache-2.0

package importer

import (
	"slices"

	"refdesk/cluster/desk"
	"refdesk/gateway/format/conversationfile"
)

// erasedRows holds the lines of the rows that were imported, under any reading of their file, and then
// erased or redacted.
type erasedRows map[int]bool

// evidence ranks the ways in which a row can match an erased conversation, weakest first.
type evidence int

const (
	idInOtherZone evidence = iota
	idInSameMinute
	idInCurrentZone
	contentInOtherZone
	contentInCurrentZone
)

// erasedMatches holds the rows that match an erased conversation best. Those that match it less well
// may be other patrons'.
type erasedMatches struct {
	evidence evidence
	messages []int
}

func findErasedRows(r desk.Reader, f *conversationfile.File) erasedRows {
	times := r.ErasedImportTimes()
	unmatched := map[desk.Time]int{} // number of erased conversations without a row, by start
	for _, at := range times {
		unmatched[at]++
	}

	readings := f.Interpretations(times)
	best := map[uint64]erasedMatches{} // by the number of the erased conversation
	for _, reading := range readings {
		for n := range reading.Len() {
			for _, start := range reading.StartTimes(n) {
				number, how := matchErased(r, reading, n, start)
				known := best[number]
				if number == 0 || how < known.evidence {
					continue
				}
				if known.messages == nil {
					unmatched[start.At]--
				}

				lines := reading.RowLines(n)
				if how <= idInCurrentZone && len(lines) > 1 { // the reading may have joined others that reuse the ID
					lines = reading.RowLinesAt(n, r.ErasedMessageTimes(number))
				}
				if how == known.evidence {
					lines = append(known.messages, lines...)
				}
				best[number] = erasedMatches{how, lines}
			}
		}
	}

	erased := erasedRows{}
	for _, line := range findMisreadRows(r, readings, unmatched) {
		erased[line] = true
	}
	for _, matches := range best {
		for _, line := range matches.messages {
			erased[line] = true
		}
	}
	return erased
}

// matchErased returns the number of the erased conversation that conversation n is if it has that
// start, or 0.
func matchErased(r desk.Reader, reading conversationfile.Interpretation, n int, start conversationfile.StartTime) (uint64, evidence) {
	byID, byContent := idInCurrentZone, contentInCurrentZone
	if start.OtherZone {
		byID, byContent = idInOtherZone, contentInOtherZone
	}

	c, number := matchErasedContent(r, reading.File, n, start.At)
	if number != 0 || reading.OtherDates { // chat 1 of 3 April is not chat 1 of 4 March
		return number, byContent
	}
	if !start.Rounded {
		return r.ErasedImport(reading.Kind, &c), byID
	}

	// A minute is weaker evidence than a second, so it takes the same time zone and the whole ID.
	c.Refs = reading.IdentityAt(n).Refs
	if start.OtherZone || r.FirstImportedAs(reading.Kind, &c, c.Refs) == 0 {
		return 0, byID
	}
	return r.ErasedImport(reading.Kind, &c), idInSameMinute
}

// matchErasedContent returns conversation n with another start, and the number of the erased
// conversation that has the same content, or 0.
func matchErasedContent(r desk.Reader, f *conversationfile.File, n int, start desk.Time) (desk.Conversation, uint64) {
	c, ref := withStart(f, n, start)
	content := c
	content.Refs = []desk.SourceRef{ref}
	if legacy, messages, ok := f.LegacyAt(n); ok {
		legacy.Opened = start
		content.Refs = append(content.Refs, contentRef(f.Kind, &legacy, messages))
	}
	return c, r.ErasedImport(f.Kind, &content)
}

// contains reports whether conversation n has an erased row.
func (e erasedRows) contains(f *conversationfile.File, n int) bool {
	return len(e) > 0 && slices.ContainsFunc(f.RowLines(n), func(line int) bool { return e[line] })
}
