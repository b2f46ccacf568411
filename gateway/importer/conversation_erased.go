// SPDX-License-Identifier: Apache-2.0

package importer

import (
	"maps"
	"slices"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/rota"
	"refdesk/cluster/desk/transcript"
)

// erasedRows holds the lines of the rows that were imported, under any reading of their file, and then
// erased or redacted.
type erasedRows map[int]bool

func findErasedRows(r desk.Reader, f *transcript.File) erasedRows {
	// Both map the number of an erased conversation to lines.
	byContent := map[uint64][]int{}
	byID := map[uint64][]int{}
	for _, reading := range f.Readings(r.ErasedImportTimes(), importZones(r)) {
		for n := range reading.Len() {
			c, _ := withContentRef(reading.File, n)
			ids := c.Refs[1:]
			c.Refs = []desk.SourceRef{c.Refs[0]}
			if legacy := withLegacyRef(reading.File, n, c.Refs[0]); legacy != nil {
				c.Refs = append(c.Refs, legacy.Refs[0])
			}
			if number := r.ErasedImport(reading.Kind, &c); number != 0 {
				byContent[number] = append(byContent[number], reading.Lines(n)...)
			}

			if reading.OtherTimes {
				continue // chat 1 of 3 April is not chat 1 of 4 March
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

// importZones returns the departments' time zones, and UTC, which applies until one is chosen.
func importZones(r desk.Reader) []*time.Location {
	zones := []*time.Location{time.UTC}
	for _, v := range r.DepartmentNames() {
		d, err := r.Department(v.ID)
		if err != nil {
			continue
		}

		zone := rota.Zone(d)
		if !slices.ContainsFunc(zones, func(z *time.Location) bool { return z.String() == zone.String() }) {
			zones = append(zones, zone)
		}
	}
	return zones
}

// contains reports whether conversation n has an erased row.
func (e erasedRows) contains(f *transcript.File, n int) bool {
	return len(e) > 0 && slices.ContainsFunc(f.Lines(n), func(line int) bool { return e[line] })
}
