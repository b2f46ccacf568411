// SPDX-License-Identifier: Apache-2.0

package conversationfile

import (
	"cmp"
	"slices"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/rota"
	"refdesk/gateway/format/sheet"
)

// hasRowPerMessage reports whether a table has one row per message rather than per conversation.
// Such tables have an author column.
func hasRowPerMessage(t *sheet.Table) bool {
	return t.Has("id") && t.Has("author", "author id", "author role") && !t.Has("transcript") && textColumn(t) != ""
}

// textColumn returns the field that holds the message text, or "".
func textColumn(t *sheet.Table) string {
	for _, column := range []string{"message", "comment", "details"} {
		if t.Has(column) {
			return column
		}
	}
	return ""
}

// sentAt returns a message's timestamp. ok is false if it is missing, invalid or in the future.
func (f *File) sentAt(row sheet.Row) (at time.Time, ok bool) {
	at, err := rota.ParseTimestamp(cmp.Or(sheet.Timestamp(row, "sent"), openedAt(row)), f.opts.Dates, f.opts.Zone)
	return at, err == nil && !at.After(f.opts.Now)
}

// sortMessages sorts message rows chronologically, with undated ones last.
func (f *File) sortMessages(rows []sheet.RowPosition) {
	type timedRow struct {
		row sheet.RowPosition
		at  time.Time
	}

	all := make([]timedRow, len(rows))
	for i, row := range rows {
		at, ok := f.sentAt(f.table.At(row))
		if !ok {
			at = f.opts.Now
		}
		all[i] = timedRow{row, at}
	}

	slices.SortStableFunc(all, func(a, b timedRow) int { return a.at.Compare(b.at) })
	for i, m := range all {
		rows[i] = m.row
	}
}

// parseMessageRows parses a conversation that has one row per message.
func (c *conversation) parseMessageRows(f *File, g rowGroup) (out []message) {
	last := g.opened
	column := textColumn(f.table)
	for _, place := range g.rows {
		row := f.table.At(place)
		if at, ok := f.sentAt(row); ok && at.After(last) {
			last = at
		}

		text := c.plainText(row.Text(column))
		if text == "" {
			continue
		}

		author, note := cutNoteSuffix(cmp.Or(row.Cell("author"), row.Cell("author id")))
		note = note || isInternal(row)
		msg := message{at: last, author: author, email: row.Cell("email"), note: note, text: text}
		msg.exact = hasSeconds(sheet.Timestamp(row, "sent"))
		if !note {
			msg.from = sideNamed(row.Cell("author role"))
		}
		out = append(out, msg)
	}

	return out
}

// isInternal reports whether a message is for staff only. An unknown visibility counts as internal.
func isInternal(row sheet.Row) bool {
	visibility := row.Cell("public")
	public, _ := sheet.Bool(visibility)
	return sheet.IsSet(row.Cell("private")) || (visibility != "" && !public && sheet.Key(visibility) != "public")
}

// inferParticipants fills in the patron and the assignee from a message, if no column supplied
// them.
func (c *conversation) inferParticipants(msg message, l *desk.ImportedMessage) {
	switch {
	case l.From == desk.FromPatron && c.Name == "" && c.rowPerMessage:
		c.Name = desk.CutBytes(msg.author, 200)
		if desk.ValidEmail(msg.email) { // the first row may have a staff member's
			c.Email = msg.email
		}
		if c.Email == "" && emailPattern().MatchString(msg.author) {
			c.Email = msg.author
		}
	case l.From == desk.FromStaff && !l.Note && c.Claimed == 0 && (c.rowPerMessage || !c.ticket):
		c.Staff = cmp.Or(c.Staff, l.By)
		c.Claimed = max(l.At, c.Opened)
		if msg.from != "" && !c.rowPerMessage { // the answer column has no time of its own
			c.Claimed = c.Opened
		}
	}
}
