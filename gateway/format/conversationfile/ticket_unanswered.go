// SPDX-License-Identifier: Apache-2.0

package conversationfile

import (
	"fmt"
	"slices"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/lazyregexp"
	"refdesk/gateway/format/sheet"
)

// recentDays is how long a patron may still be waiting for an answer.
const recentDays = 90

// unansweredDoubt has ticket states as the IDs of its options.
var unansweredDoubt = sheet.OpenQuestion{ID: "unanswered", Options: []sheet.Option{
	{ID: string(desk.TicketOpen), Label: "Import as waiting for staff"},
	{ID: string(desk.TicketClosed), Label: "Import as closed"},
}}

// isInDoubt reports whether a recent ticket has no answer, and nothing in its row says that it is closed.
func (f *File) isInDoubt(c *conversation, row sheet.Row) bool {
	if c.Opened.Std().Before(f.opts.Now.AddDate(0, 0, -recentDays)) {
		return false
	}

	heading, status := f.statusCell(row)
	_, chosen := ticketStatuses.Find(f.opts.Columns[sheet.ValueKey(heading, status)])
	_, known := ticketState(status)
	if chosen || (known && sheet.Key(status) != "") {
		return false
	}
	return !hasClosingDate(row) && !c.hasStaffReply(f)
}

// updatedHeading matches the headings of the field "ended" that open tickets have too.
var updatedHeading = lazyregexp.New(`update|aktualis|modifica|miseajour|actualiza`)

// hasClosingDate reports whether a column such as "Closed" has a date or a yes.
func hasClosingDate(row sheet.Row) bool {
	for heading, cell := range row.Cells("ended") {
		yes, _ := sheet.Bool(cell)
		if !updatedHeading().MatchString(sheet.Key(heading)) && (yes || strings.ContainsAny(cell, "123456789")) {
			return true
		}
	}
	return false
}

// hasStaffReply reports whether staff wrote to the patron. It ignores authorCounts, so that the result is
// the same during the scan and after it.
func (c *conversation) hasStaffReply(f *File) bool {
	alone := *f
	alone.authorCounts = nil
	speakers := c.identifySpeakers(&alone)

	return slices.ContainsFunc(c.messages, func(m message) bool {
		side := m.from
		if side == "" {
			side = speakers.byName[strings.ToLower(m.author)].side
		}
		return side == desk.FromStaff && !m.note
	})
}

// AskAboutUnanswered adds a doubt to r if recent tickets have neither an answer nor a known status. isNew
// says whether conversation n would be imported.
func (f *File) AskAboutUnanswered(r *sheet.Report, isNew func(n int) bool) {
	var lines []int
	for n, g := range f.groups {
		if g.inDoubt && isNew(n) {
			lines = append(lines, g.rows[0].Line())
		}
	}
	if len(lines) == 0 {
		return
	}

	d := unansweredDoubt
	d.Cause = fmt.Sprintf("the ticket on line %d has no answer, and its status is unknown or missing", lines[0])
	if len(lines) > 1 {
		d.Cause = fmt.Sprintf("%d tickets of the last %d days have no answer, and their status is unknown or missing (the first is on line %d)",
			len(lines), recentDays, slices.Min(lines))
	}
	r.Ask(f.opts.Columns, d)
}
