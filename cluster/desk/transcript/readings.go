// SPDX-License-Identifier: Apache-2.0

package transcript

import (
	"slices"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/rota"
	"refdesk/cluster/desk/sheet"
)

// Readings returns the ways in which an earlier import may have read the file: as chats or tickets,
// with rows joined or apart. Each has only the conversations that may have started at one of the times,
// which must be sorted.
func (f *File) Readings(times []desk.Time) (readings []*File) {
	starts := f.findStarts(times)
	if len(starts) == 0 {
		return nil
	}

	isStart := func(row sheet.Place) bool { return !starts[row.Line()].IsZero() }
	for _, layout := range f.layouts() {
		groups, _ := layout.groupRows() // an earlier import would have failed too
		groups = slices.DeleteFunc(groups, func(g rowGroup) bool {
			return !slices.ContainsFunc(g.rows, isStart) || g.size() > maxConversationBytes
		})

		for _, kind := range []desk.ImportKind{desk.ImportedChats, desk.ImportedTickets} {
			reading := *layout
			reading.Kind = kind
			for _, g := range groups {
				if reading.rowPerMessage {
					reading.sortMessages(g.rows)
				}

				g.opened = starts[g.rows[0].Line()]
				if isStart(g.rows[0]) && len(reading.parseFromStart(&g).messages) > 0 {
					reading.groups = append(reading.groups, g)
				}
			}
			readings = append(readings, &reading)
		}
	}
	return readings
}

// findStarts returns, by line, the time of each row that may start a conversation at one of the times.
func (f *File) findStarts(times []desk.Time) map[int]time.Time {
	if len(times) == 0 {
		return nil
	}

	starts := map[int]time.Time{}
	for row := range f.table.Peek() {
		opened, err := rota.ParseMoment(openedAt(row), f.opts.Dates, f.opts.Zone)
		if err != nil {
			continue
		}

		latest := opened
		if hasOnlyDate(row, opened) { // see parseFromStart
			latest = opened.AddDate(0, 0, 2)
		}
		if i, _ := slices.BinarySearch(times, desk.At(opened)); i < len(times) && times[i] <= desk.At(latest) {
			starts[row.Line] = opened
		}
	}
	return starts
}

// layouts returns f's own layout, and those that other choices for the ID and the sender would give.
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
