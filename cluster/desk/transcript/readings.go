// SPDX-License-Identifier: Apache-2.0

package transcript

import (
	"maps"
	"slices"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/rota"
	"refdesk/cluster/desk/sheet"
)

// Reading is one way in which an earlier import may have read a file.
type Reading struct {
	*File
	OtherTimes bool // it has another date order or time zone
}

// Readings returns the ways in which an earlier import may have read the file: as chats or tickets,
// with rows joined or apart, with fewer column choices, in either date order, and in any of the zones.
// Each has only the conversations that may have started at one of the times, which must be sorted.
func (f *File) Readings(times []desk.Time, zones []*time.Location) (readings []Reading) {
	timings := f.findTimings(times, zones)
	if len(timings) == 0 {
		return nil
	}

	for _, layout := range f.layouts() {
		groups, _ := layout.groupRows() // an earlier import would have failed too
		for _, t := range timings {
			for _, kind := range []desk.ImportKind{desk.ImportedChats, desk.ImportedTickets} {
				reading := *layout
				reading.Kind = kind
				reading.opts.Dates = t.order
				reading.opts.Zone = t.zone
				reading.addGroups(groups, t.starts)
				readings = append(readings, Reading{&reading, t.order != f.opts.Dates || t.zone != f.opts.Zone})
			}
		}
	}
	return readings
}

// addGroups adds the conversations whose first row is in starts.
func (f *File) addGroups(groups []rowGroup, starts map[int]time.Time) {
	isStart := func(row sheet.Place) bool { return !starts[row.Line()].IsZero() }
	for _, g := range groups {
		if !slices.ContainsFunc(g.rows, isStart) || g.size() > maxConversationBytes {
			continue
		}
		if f.rowPerMessage {
			g.rows = slices.Clone(g.rows)
			f.sortMessages(g.rows)
		}

		g.opened = starts[g.rows[0].Line()]
		if isStart(g.rows[0]) && len(f.parseFromStart(&g).messages) > 0 {
			f.groups = append(f.groups, g)
		}
	}
}

// timing is one interpretation of a file's timestamps.
type timing struct {
	order  rota.DateOrder
	zone   *time.Location
	starts map[int]time.Time // by line
}

// findTimings returns the distinct timings under which a row may start a conversation at one of the times.
func (f *File) findTimings(times []desk.Time, zones []*time.Location) (timings []timing) {
	if len(times) == 0 {
		return nil
	}

	orders := []rota.DateOrder{rota.DayFirst, rota.MonthFirst}
	rows := f.rowsNear(times, orders)
	add := func(order rota.DateOrder, zone *time.Location) {
		starts := f.findStarts(rows, times, order, zone)
		isSame := func(t timing) bool { return maps.EqualFunc(t.starts, starts, time.Time.Equal) }
		if len(starts) > 0 && !slices.ContainsFunc(timings, isSame) {
			timings = append(timings, timing{order, zone, starts})
		}
	}

	add(f.opts.Dates, f.opts.Zone)
	for _, zone := range zones {
		for _, order := range orders {
			add(order, zone)
		}
	}
	return timings
}

// rowsNear returns the rows that findStarts could accept in any zone, to save a pass per zone.
func (f *File) rowsNear(times []desk.Time, orders []rota.DateOrder) (rows []sheet.Place) {
	for row := range f.table.Peek() {
		text := openedAt(row)
		for _, order := range orders {
			opened, err := rota.ParseMoment(text, order, time.UTC)
			if err == nil && anyBetween(times, opened.AddDate(0, 0, -1), opened.AddDate(0, 0, 3)) {
				rows = append(rows, row.Place)
				break
			}
		}
	}
	return rows
}

// findStarts returns, by line, the time of each row that may start a conversation at one of the times.
func (f *File) findStarts(rows []sheet.Place, times []desk.Time, order rota.DateOrder, zone *time.Location) map[int]time.Time {
	starts := map[int]time.Time{}
	for _, place := range rows {
		row := f.table.At(place)
		opened, err := rota.ParseMoment(openedAt(row), order, zone)
		if err != nil {
			continue
		}

		latest := opened
		if hasOnlyDate(row, opened) { // see parseFromStart
			latest = opened.AddDate(0, 0, 2)
		}
		if anyBetween(times, opened, latest) {
			starts[row.Line] = opened
		}
	}
	return starts
}

func anyBetween(sorted []desk.Time, first, last time.Time) bool {
	i, _ := slices.BinarySearch(sorted, desk.At(first))
	return i < len(sorted) && sorted[i] <= desk.At(last)
}

// layouts returns f's own layout, and those that other column choices would give.
func (f *File) layouts() []*File {
	all := []*File{f.readAs(f.table, f.rowPerMessage)}

	var sample layoutSample
	sample.rows, sample.columns = f.source.WithDefaults(func(c sheet.Column) bool { return c.Holds == "" }).Sample()
	id, _ := sample.findID()
	defaults := f.source.WithDefaults(func(c sheet.Column) bool {
		return c.Heading == id.Heading || c.Holds == "author" || c.Holds == "author role"
	})

	tables := []*sheet.Table{defaults}
	if !slices.Equal(defaults.Report().Columns, f.source.Report().Columns) {
		tables = append(tables, f.source)
	}

	for _, t := range tables {
		plain := f.readAs(t, hasRowPerMessage(t))
		plain.reusesIDs = false
		if f.reusesIDs || !slices.Equal(plain.Columns, f.Columns) {
			all = append(all, plain)
		}
		if l := findMessageLayout(t); l != nil {
			all = append(all, l.variants(plain)...)
		}
	}
	return append(all, f.earlierMappings()...)
}

// earlierMappings returns f without each one of the user's column choices, and without all of them.
func (f *File) earlierMappings() (all []*File) {
	seen := [][]sheet.Column{f.table.Report().Columns}
	addWithout := func(matches func(sheet.Column) bool) {
		t := f.table.WithDefaults(matches)
		detectColumns(t, f.opts.Now)

		other := f.readAs(t, f.rowPerMessage && textColumn(t) != "")
		if !slices.ContainsFunc(seen, func(columns []sheet.Column) bool { return slices.Equal(columns, other.Columns) }) {
			seen = append(seen, other.Columns)
			all = append(all, other)
		}
	}

	for _, chosen := range seen[0] {
		if chosen.Holds != f.table.DefaultField(chosen.Heading) {
			addWithout(func(c sheet.Column) bool { return c == chosen })
		}
	}
	addWithout(func(sheet.Column) bool { return true })
	return all
}

// variants returns the layouts that the advice about joined rows can lead to.
func (l *messageLayout) variants(f *File) []*File {
	daily := l.joined(f)
	daily.reusesIDs = true
	all := []*File{l.joined(f), daily}

	for _, id := range []string{"id", ""} {
		for _, sender := range []string{"name", ""} {
			t := f.table.Clone()
			t.Remap(l.id, id)
			if len(l.senders) > 0 {
				t.Remap(l.senders[0], sender)
			}
			all = append(all, f.readAs(t, false))
		}
	}
	return all
}

// Lines returns the first line of each row of conversation n.
func (f *File) Lines(n int) (lines []int) {
	for _, row := range f.groups[n].rows {
		lines = append(lines, row.Line())
	}
	return lines
}
