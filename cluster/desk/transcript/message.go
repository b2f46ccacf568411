// SPDX-License-Identifier: Apache-2.0

package transcript

import (
	"cmp"
	"slices"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/rota"
	"refdesk/cluster/desk/sheet"
)

// messagesApart reports whether a table has a row for each message instead of each conversation. Then it says who wrote it.
func messagesApart(t *sheet.Table) bool {
	return t.Has("id") && t.Has("author", "author id") && !t.Has("transcript") && textColumn(t) != ""
}

// textColumn names the column that has the messages; "" if there is none.
func textColumn(t *sheet.Table) string {
	for _, column := range []string{"message", "comment", "details"} {
		if t.Has(column) {
			return column
		}
	}
	return ""
}

// sentAt reads when a message was written; ok is false if its row doesn't say it.
func (f *File) sentAt(row sheet.Row) (at time.Time, ok bool) {
	at, err := rota.ParseMoment(cmp.Or(row.Cell("sent"), row.Cell("opened")), f.o.Dates, f.o.Zone)
	return at, err == nil && !at.After(f.o.Now)
}

// sortMessages puts the rows of a conversation in the order in which its messages were written, those without a time last.
func (f *File) sortMessages(rows []sheet.Place) {
	type message struct {
		row sheet.Place
		at  time.Time
	}
	all := make([]message, len(rows))
	for i, row := range rows {
		at, ok := f.sentAt(f.table.At(row))
		if !ok {
			at = f.o.Now
		}
		all[i] = message{row, at}
	}
	slices.SortStableFunc(all, func(a, b message) int { return a.at.Compare(b.at) })
	for i, m := range all {
		rows[i] = m.row
	}
}

// messages reads what was said in a conversation whose messages have rows of their own.
func (f *File) messages(p place) (out []said) {
	last, column := p.opened, textColumn(f.table)
	for _, place := range p.rows {
		row := f.table.At(place)
		if at, ok := f.sentAt(row); ok && at.After(last) {
			last = at
		}
		text := plain(row.Text(column))
		if text == "" {
			continue
		}
		who, note := noted(cmp.Or(row.Cell("author"), row.Cell("author id")))
		note = note || says(row.Cell("private"), true) || says(row.Cell("public"), false)
		out = append(out, said{at: last, who: who, note: note, text: text})
	}
	return out
}

// says reports whether a cell says yes, or no.
func says(cell string, yes bool) bool {
	switch sheet.Key(cell) {
	case "true", "yes", "1", "t", "y":
		return yes
	case "false", "no", "0", "f", "n":
		return !yes
	}
	return false
}

// name takes from a message who the patron is, and who was the first to answer, where no column says it.
func (c *conversation) name(s said, l *desk.ImportedLine) {
	switch {
	case l.From == desk.FromPatron && c.Name == "":
		c.Name = desk.CutBytes(s.who, 200)
		if c.Email == "" && address.MatchString(s.who) {
			c.Email = s.who
		}
	case l.From == desk.FromStaff && !l.Note && c.Staff == "":
		c.Staff, c.Claimed = l.By, l.At
	}
}
