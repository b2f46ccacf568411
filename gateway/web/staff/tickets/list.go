// SPDX-License-Identifier: Apache-2.0

package tickets

import (
	"cmp"
	"maps"
	"net/http"
	"net/url"
	"slices"
	"strconv"
	"time"

	"refdesk/cluster/desk"
	"refdesk/gateway/ops/ticketops"
	"refdesk/gateway/ops/triage"
	"refdesk/gateway/web/staff/session"
)

// maxCounted limits how many tickets are loaded for the filter counts. For waiting tickets these
// are the oldest, and they are sorted by wait within opening hours. Later pages are sorted by
// wall-clock time.
const maxCounted = 500

// ticketList holds the filters of a ticket list, as given in its URL.
type ticketList struct {
	State      string // a state, "all", or "" for tickets waiting for staff
	Department string
	Whose      string // assignee: an account, "mine", "nobody", or "" for any
	Tag        string
	Age        string // a key of ageFilters, or "" for any

	page url.Values // pagination parameters
}

// Keys of the age filters.
const (
	ageLate  = "late" // past the department's response target
	ageWeek  = "week"
	ageMonth = "month"
)

var ageFilters = []struct {
	key, name string
	minAge    time.Duration
}{
	{ageLate, "Overdue", 0},
	{ageWeek, "Over a week", 7 * 24 * time.Hour},
	{ageMonth, "Over a month", 30 * 24 * time.Hour},
}

// parseList parses the query parameters of a list URL.
func parseList(q url.Values) ticketList {
	l := ticketList{
		State:      q.Get("state"),
		Department: q.Get("department"),
		Whose:      q.Get("whose"),
		Tag:        q.Get("tag"),
		Age:        q.Get("age"),
		page:       url.Values{},
	}

	for _, name := range []string{"page", "from", "until"} {
		if v := q.Get(name); v != "" {
			l.page.Set(name, v)
		}
	}
	return l
}

// query is the inverse of parseList.
func (l ticketList) query() url.Values {
	q := url.Values{}
	maps.Copy(q, l.page)

	filters := map[string]string{
		"state":      l.State,
		"department": l.Department,
		"whose":      l.Whose,
		"tag":        l.Tag,
		"age":        l.Age,
	}
	for name, v := range filters {
		if v != "" {
			q.Set(name, v)
		}
	}
	return q
}

// link returns the URL of the list's first page.
func (l ticketList) link() string {
	l.page = nil
	if q := l.query().Encode(); q != "" {
		return "/tickets?" + q
	}
	return "/tickets"
}

// Waits reports whether this is a list of tickets waiting for staff.
func (l ticketList) Waits() bool {
	return l.State == "" || l.State == string(desk.TicketNew) || l.State == string(desk.TicketOpen)
}

// Snoozed reports whether this is the list of snoozed tickets.
func (l ticketList) Snoozed() bool { return l.State == string(desk.ListSnoozed) }

// Spam reports whether this is the spam list.
func (l ticketList) Spam() bool { return l.State == string(desk.ListSpam) }

// MixesStatuses reports whether the rows need a Status column. Otherwise the view's name says it.
func (l ticketList) MixesStatuses() bool { return l.Waits() || l.State == "all" }

// Filtered reports whether any filter other than the state is set.
func (l ticketList) Filtered() bool { return l.Department+l.Whose+l.Tag+l.Age != "" }

// filter converts the list's filters to a store query for account me.
func (l ticketList) filter(me string, now desk.Time) desk.TicketFilter {
	f := desk.TicketFilter{Department: l.Department, Tag: l.Tag, Waiting: l.Waits(), Held: true, Checks: true}
	if l.State != "all" {
		f.State = desk.TicketState(l.State)
	}

	switch l.Whose {
	case "":
	case "nobody":
		f.Unassigned = true
	case "mine":
		f.Assignee = me
	default:
		f.Assignee = l.Whose
	}

	for _, a := range ageFilters {
		if a.key == l.Age && a.minAge != 0 {
			f.Until = now.Add(-a.minAge)
		}
	}
	return f
}

// filterField returns a pointer to the field for the named query parameter.
func (l *ticketList) filterField(name string) *string {
	return map[string]*string{"department": &l.Department, "whose": &l.Whose, "tag": &l.Tag, "age": &l.Age}[name]
}

// matches reports whether a ticket passes all of the list's filters.
func (l ticketList) matches(t ticketops.Row, me string, now desk.Time) bool {
	f := l.filter(me, now)
	f.Waiting = false // the list also has closed tickets with held email
	return t.Matches(f) && (l.Age != ageLate || t.Late)
}

// listResult is one page of a ticket list, plus the tickets used for the filter counts.
type listResult struct {
	rows    []ticketops.Row
	first   int // index of rows[0] in the list, if it is paginated in memory
	paging  session.Paging
	counted []ticketops.Row
	more    bool // counted was truncated at maxCounted
}

// readList reads a page of a list.
func (p *Pages) readList(
	rd desk.Reader, r *http.Request, backlog triage.Backlog, l ticketList, me string,
) (result listResult, err error) {
	unfiltered := ticketList{State: l.State}
	if l.Waits() {
		unfiltered.State = ""
	}

	counted, nextCursor, err := p.readFirst(rd, backlog, unfiltered, me)
	if err != nil {
		return result, err
	}
	result.counted = counted
	result.more = nextCursor != ""

	part := session.RequestedPage(r)
	if l.Waits() && part.From == "" {
		all := p.applyFilters(counted, l, me)
		if result.more && (l.Filtered() || l.State != "") { // matches may lie beyond the counted tickets
			all, nextCursor, err = p.readFirst(rd, backlog, l, me)
		}

		paginateWaiting(r, all, nextCursor, &result)
		return result, err
	}

	rows, found, err := ticketops.List(rd, ticketops.Query{Filter: l.filter(me, p.Now()), Page: part, Backlog: backlog, Now: p.Now()})
	result.rows = rows
	result.paging = session.NewPaging(r, "/tickets", found, "Newer", "Older")
	if l.Waits() {
		result.rows = p.applyFilters(rows, l, me)
		result.paging = session.NewPaging(r, "/tickets", found, "Previous", "Next")
	}
	return result, err
}

// readFirst returns the first maxCounted tickets of a list. nextCursor points to the remaining ones,
// or is "" if there are none.
func (p *Pages) readFirst(
	rd desk.Reader, backlog triage.Backlog, l ticketList, me string,
) (rows []ticketops.Row, nextCursor string, err error) {
	rows, found, err := ticketops.List(rd, ticketops.Query{
		Filter:  l.filter(me, p.Now()),
		Page:    desk.PageRequest{Limit: maxCounted},
		Backlog: backlog,
		Now:     p.Now(),
	})
	return p.applyFilters(rows, l, me), found.After, err
}

// paginateWaiting selects the requested page of the first tickets. The last page links to the
// remaining tickets through nextCursor.
func paginateWaiting(r *http.Request, all []ticketops.Row, nextCursor string, result *listResult) {
	result.rows, result.paging = session.Paginate(r, "/tickets", "page", all, session.PageSize)
	if len(result.rows) > 0 {
		result.first = slices.IndexFunc(all, func(t ticketops.Row) bool { return t.Number == result.rows[0].Number })
	}
	if result.paging.On.URL == "" && nextCursor != "" {
		result.paging.On = session.NewPaging(r, "/tickets", desk.Page[*desk.Ticket]{After: nextCursor}, "", "Next").On
	}
}

// applyFilters returns the tickets that match l.
func (p *Pages) applyFilters(all []ticketops.Row, l ticketList, me string) (out []ticketops.Row) {
	for _, t := range all {
		if l.matches(t, me, p.Now()) {
			out = append(out, t)
		}
	}
	return out
}

// ticketFilter is a group of buttons that narrow a list or a search down.
type ticketFilter struct {
	Name   string
	Values []filterValue
	More   []filterValue // the less frequent values, folded away
}

// filterValue is one button of a ticketFilter.
type filterValue struct {
	Name  string
	Count string // "" if not counted
	Link  string // URL that toggles this filter
	On    bool
	New   uint64 // number of unread messages; set only for the spam list
	n     int
}

// maxFilterValues limits the number of buttons in a filter.
const maxFilterValues = 12

// listViews holds the links to the predefined lists.
type listViews struct {
	Tabs      []filterValue
	All, Spam filterValue
	Filtered  bool // a filter is set that the selected tab does not imply
}

// readViews builds the links to the predefined lists. They keep the current filters.
func (p *Pages) readViews(rd desk.Reader, l ticketList, me string, result listResult) listViews {
	base := l
	if l.Waits() && (l.Whose == "mine" || l.Whose == "nobody") {
		base.Whose = ""
	}

	view := func(name string, state desk.TicketState, whose string) filterValue {
		other := base
		other.State = string(state)
		other.Whose = whose
		if !other.Waits() && l.Age == ageLate {
			other.Age = "" // only tickets waiting for staff can be overdue
		}

		sameState := other.State == l.State || (other.Waits() && l.Waits())
		v := filterValue{Name: name, Link: other.link(), On: sameState && whose == l.Whose}
		switch {
		case state == "all" || state == desk.TicketClosed: // too many for a count to be useful
		case other.Waits() && l.Waits() && (!result.more || !other.Filtered() || l.Age == ageLate):
			v.Count = formatCount(len(p.applyFilters(result.counted, other, me)), result.more)
		default:
			found := rd.TicketPage(other.filter(me, p.Now()), desk.PageRequest{Limit: maxCounted})
			v.Count = formatCount(len(found.Rows), found.After != "")
			if state == desk.ListSpam {
				for _, t := range found.Rows {
					v.New += t.UnreadFor(me)
				}
			}
		}
		return v
	}

	colleague := l.Whose
	if colleague == "mine" || colleague == "nobody" {
		colleague = ""
	}

	return listViews{
		Tabs: []filterValue{
			view("Mine", "", "mine"),
			view("Unassigned", "", "nobody"),
			view("All open", "", colleague),
			view("Waiting for patron", desk.TicketPending, base.Whose),
			view("Snoozed", desk.ListSnoozed, base.Whose),
			view("Closed", desk.TicketClosed, base.Whose),
		},
		All:      view("All tickets", "all", base.Whose),
		Spam:     view("Spam", desk.ListSpam, base.Whose),
		Filtered: base.Filtered(),
	}
}

// formatCount formats n, with a plus sign if it is a lower bound.
func formatCount(n int, more bool) string {
	if more {
		return strconv.Itoa(n) + "+"
	}
	return strconv.Itoa(n)
}

// menuFilters builds the Filter menu, with a ticket count for each value.
func (p *Pages) menuFilters(
	rd desk.Reader, l ticketList, me string, result listResult, departments func(string) string,
) []ticketFilter {
	now := p.Now()
	// Each filter's counts are computed with all the other filters applied.
	tally := func(key string, values func(ticketops.Row) []string) map[string]int {
		wider := l
		n := map[string]int{}
		*wider.filterField(key) = ""
		for _, t := range p.applyFilters(result.counted, wider, me) {
			for _, v := range values(t) {
				n[v]++
			}
		}

		return n
	}

	byAge := tally("age", func(t ticketops.Row) (out []string) {
		for _, a := range ageFilters {
			if (a.key == ageLate && t.Late) || (a.key != ageLate && t.Since() <= now.Add(-a.minAge)) {
				out = append(out, a.key)
			}
		}
		return out
	})

	age := ticketFilter{Name: "Age"}
	for _, a := range ageFilters {
		if n := byAge[a.key]; n > 0 || l.Age == a.key {
			age.Values = append(age.Values, l.buildFilterValue("age", a.key, a.name, n, result.more))
		}
	}

	byAssignee := tally("whose", func(t ticketops.Row) []string {
		switch t.Assignee {
		case "":
			return []string{"nobody"}
		case me:
			return []string{"mine"}
		}
		return []string{t.Assignee}
	})

	byDepartment := tally("department", func(t ticketops.Row) []string { return []string{t.Department} })

	anyTag := l
	anyTag.Tag = ""
	byTag := countTags(p.applyFilters(result.counted, anyTag, me), l.Tag)

	out := []ticketFilter{
		age,
		l.buildFilter("Assigned to", "whose", l.Whose, byAssignee, result.more, func(v string) string {
			switch v {
			case "nobody":
				return "Unassigned"
			case "mine":
				return "Me"
			}
			return session.StaffName(rd, v)
		}),
		l.buildFilter("Department", "department", l.Department, byDepartment, result.more, departments),
		l.buildFilter("Tag", "tag", l.Tag, byTag, result.more, func(v string) string { return v }),
	}

	// Hide filters that offer no choice.
	return slices.DeleteFunc(out, func(f ticketFilter) bool {
		return len(f.Values) == 0 || (f.Name == "Department" && len(f.Values) == 1 && l.Department == "")
	})
}

// buildFilter builds a filter with the selected value first and the rest by descending count.
func (l ticketList) buildFilter(
	name, key, selected string, n map[string]int, more bool, label func(string) string,
) ticketFilter {
	f := ticketFilter{Name: name}
	if _, ok := n[selected]; !ok && selected != "" {
		n[selected] = 0
	}

	for v, n := range n {
		f.Values = append(f.Values, l.buildFilterValue(key, v, label(v), n, more))
	}

	slices.SortFunc(f.Values, func(a, b filterValue) int {
		return cmp.Or(trueFirst(a.On, b.On), cmp.Compare(b.n, a.n), cmp.Compare(a.Name, b.Name))
	})

	if len(f.Values) > maxFilterValues {
		f.More = f.Values[maxFilterValues:]
		f.Values = f.Values[:maxFilterValues]
	}
	return f
}

// trueFirst is a comparison function that orders true before false.
func trueFirst(a, b bool) int {
	switch {
	case a == b:
		return 0
	case a:
		return -1
	}
	return 1
}

// buildFilterValue builds the button that toggles one filter value.
func (l ticketList) buildFilterValue(key, value, name string, n int, more bool) filterValue {
	field := l.filterField(key)
	v := filterValue{Name: name, Count: formatCount(n, more), On: *field == value, n: n}
	*field = value
	if v.On {
		*field = ""
	}
	v.Link = l.link()
	return v
}
