// SPDX-License-Identifier: Apache-2.0

package conversationfile

import (
	"maps"
	"slices"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/rota"
	"refdesk/gateway/format/sheet"
)

// Interpretation is one way in which an earlier import may have read a file. Its timestamps are read as UTC;
// StartTimes accounts for the time zone.
type Interpretation struct {
	*File
	OtherDates bool // it has another date order

	times []desk.Time
	zone  *time.Location // in which the file is read now
}

// Interpretations returns the ways in which an earlier import may have read the file: as chats or tickets,
// with rows joined or apart, with fewer column choices, and in either date order. Each has only the
// conversations that may have started at one of the times, which must be sorted.
func (f *File) Interpretations(times []desk.Time) (readings []Interpretation) {
	timings := f.findTimings(times)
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
				reading.opts.Zone = time.UTC
				reading.addGroups(groups, t.starts)
				readings = append(readings, Interpretation{&reading, t.order != f.opts.Dates, times, f.opts.Zone})
			}
		}
	}
	return readings
}

// addGroups adds the conversations whose first row is in starts.
func (f *File) addGroups(groups []rowGroup, starts map[int]time.Time) {
	isStart := func(row sheet.RowPosition) bool { return !starts[row.Line()].IsZero() }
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
	starts map[int]time.Time // by line, read as UTC
}

// findTimings returns the distinct timings under which a row may start a conversation at one of the times.
func (f *File) findTimings(times []desk.Time) (timings []timing) {
	if len(times) == 0 {
		return nil
	}

	for _, order := range []rota.DateOrder{f.opts.Dates, rota.DayFirst, rota.MonthFirst} {
		starts := f.findStarts(times, order)
		isSame := func(t timing) bool { return maps.EqualFunc(t.starts, starts, time.Time.Equal) }
		if len(starts) > 0 && !slices.ContainsFunc(timings, isSame) {
			timings = append(timings, timing{order, starts})
		}
	}
	return timings
}

// findStarts returns, by line, the time of each row that may start a conversation at one of the times.
func (f *File) findStarts(times []desk.Time, order rota.DateOrder) map[int]time.Time {
	starts := map[int]time.Time{}
	for row := range f.table.Peek() {
		opened, err := rota.ParseTimestamp(openedAt(row), order, time.UTC)
		if err != nil || !anyBetween(times, opened.AddDate(0, 0, -1), opened.AddDate(0, 0, 3)) {
			continue
		}

		// parseFromStart may move the start of a row with only a date.
		if hasOnlyDate(row, opened) || len(startsInAnyZone(opened, times, f.opts.Zone)) > 0 {
			starts[row.Line] = opened
		}
	}
	return starts
}

func anyBetween(sorted []desk.Time, first, last time.Time) bool {
	i, _ := slices.BinarySearch(sorted, desk.TimeOf(first))
	return i < len(sorted) && sorted[i] <= desk.TimeOf(last)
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

// RowLines returns the first line of each row of conversation n.
func (f *File) RowLines(n int) (lines []int) {
	for _, row := range f.groups[n].rows {
		lines = append(lines, row.Line())
	}
	return lines
}
