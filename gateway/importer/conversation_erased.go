// SPDX-License-Identifier: Apache-2.0

package importer

import (
	"maps"
	"slices"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/transcript"
)

// erasedRows holds the lines of the rows that were imported, under any reading of their file, and then
// erased or redacted.
type erasedRows map[int]bool

func findErasedRows(r desk.Reader, f *transcript.File) erasedRows {
	// Both map the number of an erased conversation to lines.
	byContent := map[uint64][]int{}
	byID := map[uint64][]int{}
	for _, reading := range f.Readings(r.ErasedImportTimes()) {
		for n := range reading.Len() {
			c, _ := withContentRef(reading, n)
			ids := c.Refs[1:]
			c.Refs = []desk.SourceRef{c.Refs[0]}
			if legacy := withLegacyRef(reading, n, c.Refs[0]); legacy != nil {
				c.Refs = append(c.Refs, legacy.Refs[0])
			}
			if number := r.ErasedImport(reading.Kind, &c); number != 0 {
				byContent[number] = append(byContent[number], reading.Lines(n)...)
			}

			c.Refs = ids
			if number := r.ErasedImport(reading.Kind, &c); number != 0 {
				byID[number] = append(byID[number], reading.Lines(n)...)
			}
		}
	}

	// The content shows exactly which rows were erased. Others with their ID may be other patrons'.
	maps.Copy(byID, byContent)

	erased := erasedRows{}
	for _, lines := range byID {
		for _, line := range lines {
			erased[line] = true
		}
	}
	return erased
}

// contains reports whether conversation n has an erased row.
func (e erasedRows) contains(f *transcript.File, n int) bool {
	return len(e) > 0 && slices.ContainsFunc(f.Lines(n), func(line int) bool { return e[line] })
}
