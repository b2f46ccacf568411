// SPDX-License-Identifier: Apache-2.0

package importer

import (
	"slices"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/transcript"
)

// erasedRows holds the lines of the rows that were imported, under any reading of their file, and then
// erased or redacted.
type erasedRows map[int]bool

// evidence ranks the ways in which a row can match an erased conversation, weakest first.
type evidence int

const (
	idInOtherZone evidence = iota
	idInCurrentZone
	contentInOtherZone
	contentInCurrentZone
)

// erasedMatches holds the rows that match an erased conversation best. Those that match it less well
// may be other patrons'.
type erasedMatches struct {
	evidence evidence
	lines    []int
}

func findErasedRows(r desk.Reader, f *transcript.File) erasedRows {
	best := map[uint64]erasedMatches{} // by the number of the erased conversation
	for _, reading := range f.Readings(r.ErasedImportTimes()) {
		for n := range reading.Len() {
			for _, start := range reading.Starts(n) {
				number, how := matchErased(r, reading, n, start)
				known := best[number]
				if number == 0 || how < known.evidence {
					continue
				}

				lines := reading.Lines(n)
				if how <= idInCurrentZone && len(lines) > 1 { // the reading may have joined others that reuse the ID
					lines = reading.LinesAt(n, r.ErasedMessageTimes(number))
				}
				if how == known.evidence {
					lines = append(known.lines, lines...)
				}
				best[number] = erasedMatches{how, lines}
			}
		}
	}

	erased := erasedRows{}
	for _, matches := range best {
		for _, line := range matches.lines {
			erased[line] = true
		}
	}
	return erased
}

// matchErased returns the number of the erased conversation that conversation n is if it has that
// start, or 0.
func matchErased(r desk.Reader, reading transcript.Reading, n int, start transcript.Start) (uint64, evidence) {
	byID, byContent := idInCurrentZone, contentInCurrentZone
	if start.OtherZone {
		byID, byContent = idInOtherZone, contentInOtherZone
	}

	c, lines := reading.At(n)
	c.Opened = start.At
	content := c
	content.Refs = []desk.SourceRef{contentRef(reading.Kind, &c, lines)}
	if legacy, lines, ok := reading.LegacyAt(n); ok {
		legacy.Opened = start.At
		content.Refs = append(content.Refs, contentRef(reading.Kind, &legacy, lines))
	}

	number := r.ErasedImport(reading.Kind, &content)
	if number != 0 || reading.OtherDates { // chat 1 of 3 April is not chat 1 of 4 March
		return number, byContent
	}
	return r.ErasedImport(reading.Kind, &c), byID
}

// contains reports whether conversation n has an erased row.
func (e erasedRows) contains(f *transcript.File, n int) bool {
	return len(e) > 0 && slices.ContainsFunc(f.Lines(n), func(line int) bool { return e[line] })
}
