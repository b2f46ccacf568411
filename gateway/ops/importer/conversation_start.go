// SPDX-License-Identifier: Apache-2.0

package importer

import (
	"maps"
	"slices"
	"time"

	"refdesk/cluster/desk"
	"refdesk/gateway/format/conversationfile"
)

// startMatches holds, by conversation, what the rows without an ID may repeat. Once such a row has
// changed, only its kind, department and start time can show that it was imported before.
type startMatches map[int]startMatch

type startMatch struct {
	repeat repeat      // repeatSame or repeatSameStart
	minute startMinute // the row's
	erased int         // how many of the conversations that it may repeat were erased or redacted
}

// startMinute groups start times by minute, because a spreadsheet drops their seconds when it saves a file.
type startMinute struct {
	department string
	minute     desk.Time
}

func minuteOf(department string, opened desk.Time) startMinute {
	return startMinute{department, desk.TimeOf(opened.Std().Truncate(time.Minute))}
}

// importsAt holds the conversations that were imported into a department with one start time.
type importsAt struct {
	all    []desk.ImportedStart
	inFile map[desk.SourceRef]bool // by ref: it is the contentRef of a row

	missing, erased int // those that the file does not have unchanged, and of those the erased ones
}

// findStartMatches compares the rows that have a time of day and no ID with the conversations numbered
// below limit. A conversation that the file has unchanged matches no other row.
func findStartMatches(r desk.Reader, f *conversationfile.File, erased erasedRows, limit uint64) startMatches {
	if !f.HasTimes() {
		return nil
	}

	rows := map[startMinute][]int{}
	withoutID := map[int]desk.Time{} // their start times
	for n := range f.Len() {
		id := f.IdentityAt(n)
		minute := minuteOf(id.Header.Department, id.Header.Opened)
		rows[minute] = append(rows[minute], n)
		if len(id.Refs) == 0 && !id.OnlyDate {
			withoutID[n] = id.Header.Opened
		}
	}
	if len(withoutID) == 0 {
		return nil
	}

	matches := startMatches{}
	for minute, imports := range readImportsAt(r, f.Kind, rows, limit) {
		unchanged := markUnchanged(f, rows[minute], imports)
		for _, n := range rows[minute] {
			if !unchanged[n] && erased.contains(f, n) {
				markErased(f.IdentityAt(n).Header.Opened, imports)
			}
		}

		for _, n := range rows[minute] {
			opened, ok := withoutID[n]
			if !ok {
				continue
			}

			m := startMatch{minute: minute}
			for start, at := range imports {
				if at.missing > 0 && conversationfile.StartOffset(opened, start) == 0 {
					m.repeat = repeatSameStart
					m.erased += at.erased
				}
			}
			if unchanged[n] {
				m = startMatch{repeat: repeatSame}
			}
			matches[n] = m
		}
	}
	return matches
}

// readImportsAt returns the conversations numbered below limit that started in the minute of any row.
func readImportsAt(r desk.Reader, kind desk.ImportKind, rows map[startMinute][]int, limit uint64) map[startMinute]map[desk.Time]*importsAt {
	hasRow := func(department string, opened desk.Time) bool { return len(rows[minuteOf(department, opened)]) > 0 }

	found := map[startMinute]map[desk.Time]*importsAt{}
	for _, c := range r.ImportedStarts(kind, hasRow) {
		if c.Number >= limit {
			continue
		}

		minute := minuteOf(c.Department, c.Opened)
		if found[minute] == nil {
			found[minute] = map[desk.Time]*importsAt{}
		}
		at := found[minute][c.Opened]
		if at == nil {
			at = &importsAt{inFile: map[desk.SourceRef]bool{}}
			found[minute][c.Opened] = at
		}

		at.all = append(at.all, c)
		for _, ref := range c.Refs {
			at.inFile[ref] = false
		}
	}
	return found
}

// markUnchanged returns those rows of a minute that equal one of its imports, and counts the other imports.
func markUnchanged(f *conversationfile.File, rows []int, imports map[desk.Time]*importsAt) map[int]bool {
	unchanged := map[int]bool{}
	mark := func(n int, c desk.Conversation, messages []desk.ImportedMessage) {
		opened := c.Opened
		for start, at := range imports {
			if conversationfile.StartOffset(opened, start) != 0 {
				continue
			}

			c.Opened = start
			ref := contentRef(f.Kind, &c, messages)
			if _, imported := at.inFile[ref]; imported {
				at.inFile[ref] = true
				unchanged[n] = true
			}
		}
	}

	for _, n := range rows {
		c, messages := f.At(n)
		mark(n, c, messages)
		if c, messages, ok := f.LegacyAt(n); ok {
			mark(n, c, messages)
		}
	}

	for _, at := range imports {
		for _, c := range at.all {
			if slices.ContainsFunc(c.Refs, func(ref desk.SourceRef) bool { return at.inFile[ref] }) {
				continue
			}

			at.missing++
			if c.Erased {
				at.erased++
			}
		}
	}
	return unchanged
}

// markErased accounts for a row that findErasedRows has recognised by its ID or under another reading of
// the file, so that its conversation matches no other row.
func markErased(opened desk.Time, imports map[desk.Time]*importsAt) {
	for _, start := range slices.Sorted(maps.Keys(imports)) {
		if at := imports[start]; at.erased > 0 && conversationfile.StartOffset(opened, start) == 0 {
			at.missing--
			at.erased--
			return
		}
	}
}

// repeatOf says why conversation n is not imported, if its start time decides that.
func (m startMatches) repeatOf(n int, addChanged bool) repeat {
	if addChanged && m[n].repeat == repeatSameStart {
		return notRepeated
	}
	return m[n].repeat
}

// countErasedStarts returns how many of the rows that are repeatSameStart may be erased conversations, and
// the first of them. For each start minute, it counts at most as many rows as conversations were erased.
func (x repeats) countErasedStarts() (count, first int) {
	counted := map[startMinute]int{}
	for n, why := range x.asked {
		m := x.byStart[n]
		if why != repeatSameStart || counted[m.minute] >= m.erased {
			continue
		}

		if count == 0 {
			first = n
		}
		counted[m.minute]++
		count++
	}
	return count, first
}
