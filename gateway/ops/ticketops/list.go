// SPDX-License-Identifier: Apache-2.0

package ticketops

import (
	"cmp"
	"slices"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/rota"
	"refdesk/gateway/ops/triage"
)

// Query selects a page of a ticket list.
type Query struct {
	// Filter is applied before any limit. Setting its Limit requests a single page without
	// cursors, which is full however few tickets match.
	Filter  desk.TicketFilter
	Page    desk.PageRequest
	Backlog triage.Backlog
	Now     desk.Time
}

// Row is a ticket in a list. Waited and Late are set only with TicketFilter.Waiting.
type Row struct {
	*desk.Ticket
	Waited time.Duration // within the department's opening hours
	Late   bool          // past the department's response target
	Danger bool          // see danger.FlagsTicket

	department *desk.Department // set by List if the ticket has tags
}

// Matches reports whether the ticket passes a filter, which may give an earlier name of a tag.
func (r Row) Matches(f desk.TicketFilter) bool { return f.Matches(r.department, r.Ticket) }

// TagNames returns the current and earlier names of one of the ticket's tags.
func (r Row) TagNames(tag string) []string { return r.department.TagNames(tag) }

// List returns a page of tickets, and the store's page for its cursors.
//
// In lists of open or waiting tickets, the first page starts with all matching patrons who may be in
// danger, so it can exceed the limit. The first page of waiting tickets is then sorted by Waited.
// Everything else is in the order of desk.Reader.Tickets.
func List(rd desk.Reader, q Query) (rows []Row, page desk.Page[*desk.Ticket], err error) {
	page = readPage(rd, q)
	isFirstPage := q.Page.From == ""
	newRow := rowMaker(rd)
	inDanger := map[uint64]bool{}
	if q.Filter.Waiting || q.Filter.Open {
		for _, t := range q.Backlog.TicketsInDanger(rd) {
			inDanger[t.Number] = true
			if row := newRow(t); isFirstPage && row.Matches(q.Filter) {
				row.Danger = true
				rows = append(rows, row)
			}
		}
	}

	for _, t := range page.Rows {
		if !inDanger[t.Number] {
			rows = append(rows, newRow(t))
		}
	}
	if !q.Filter.Waiting {
		return rows, page, nil
	}

	err = measureWaits(rd, rows, q.Now)
	if isFirstPage {
		slices.SortStableFunc(rows, func(a, b Row) int { return cmp.Compare(b.Waited, a.Waited) })
		rows = triage.DangerFirst(rows, func(row Row) bool { return row.Danger })
	}
	return rows, page, err
}

// rowMaker returns a function that makes rows, and loads each department once.
func rowMaker(rd desk.Reader) func(*desk.Ticket) Row {
	departments := map[string]*desk.Department{}
	return func(t *desk.Ticket) Row {
		if len(t.Tags) > 0 && departments[t.Department] == nil {
			departments[t.Department], _ = rd.Department(t.Department) // nil if it no longer exists
		}
		return Row{Ticket: t, department: departments[t.Department]}
	}
}

// maxExtraScans limits how often readPage resumes a scan. After that, the page's cursor leads on.
const maxExtraScans = 20

// readPage reads a page from the store. The store has no index for tags or unassigned tickets, and
// stops after a few hundred mismatches. For the first page of waiting tickets, readPage resumes the
// scan, so that the list does not look empty while patrons wait.
func readPage(rd desk.Reader, q Query) desk.Page[*desk.Ticket] {
	f := q.Filter
	if f.Limit > 0 {
		return desk.Page[*desk.Ticket]{Rows: rd.Tickets(f)}
	}

	page := rd.TicketPage(f, q.Page)
	unindexed := f.Unassigned || f.Tag != ""
	if !f.Waiting || !unindexed || q.Page.From != "" {
		return page
	}

	for scans := 0; scans < maxExtraScans && page.After != "" && len(page.Rows) < q.Page.Limit; scans++ {
		next := rd.TicketPage(f, desk.PageRequest{From: page.After, Limit: q.Page.Limit - len(page.Rows)})
		page.After = next.After
		for _, t := range next.Rows { // a request past the last match returns the last page again
			if !slices.ContainsFunc(page.Rows, func(other *desk.Ticket) bool { return other.Number == t.Number }) {
				page.Rows = append(page.Rows, t)
			}
		}
	}
	return page
}

// measureWaits sets Waited and Late. It loads each department's opening hours once.
func measureWaits(rd desk.Reader, rows []Row, now desk.Time) error {
	byDepartment := map[string][]*Row{}
	for i := range rows {
		row := &rows[i]
		byDepartment[row.Department] = append(byDepartment[row.Department], row)
	}

	for id, rows := range byDepartment {
		d := readDepartment(rd, id)
		oldest := slices.MinFunc(rows, func(a, b *Row) int { return cmp.Compare(a.Since(), b.Since()) })
		open, err := rota.OpenTimeUntil(now.Std(), d, rota.SpecialHoursOf(rd, id), oldest.Since().Std())
		if err != nil {
			return err
		}

		for _, row := range rows {
			row.Waited = open.Since(row.Since())
			row.Late = row.Waited > rota.ResponseTarget(d) && !row.AsksIfAnswered()
		}
	}
	return nil
}
