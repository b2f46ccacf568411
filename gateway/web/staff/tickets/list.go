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
	"refdesk/gateway/web/staff/session"
)

// maxCounted is how many tickets the filters count: of those that wait for the library, the ones that have waited longest. These are also
// sorted by the time in which their departments were open. Behind them the list goes on by the clock.
const maxCounted = 500

// ticketList says which tickets a list has. It stands in the list's address.
type ticketList struct {
	State      string // "" = those that wait for the library, "all", or a state
	Department string
	Whose      string // "" = anybody's, "mine", "nobody", or an account
	Tag        string
	Age        string // one of ages; "" = any

	page url.Values // which page it is
}

// The filters by age.
const (
	ageLate  = "late" // past the department's target
	ageWeek  = "week"
	ageMonth = "month"
)

var ages = []struct {
	key, name string
	least     time.Duration
}{{ageLate, "Overdue", 0}, {ageWeek, "Over a week", 7 * 24 * time.Hour}, {ageMonth, "Over a month", 30 * 24 * time.Hour}}

// parseList reads the query of a list's address.
func parseList(q url.Values) ticketList {
	l := ticketList{
		State: q.Get("state"), Department: q.Get("department"), Whose: q.Get("whose"), Tag: q.Get("tag"), Age: q.Get("age"), page: url.Values{},
	}
	for _, name := range []string{"page", "from", "until"} {
		if v := q.Get(name); v != "" {
			l.page.Set(name, v)
		}
	}
	return l
}

// query is the list's address without its path.
func (l ticketList) query() url.Values {
	q := url.Values{}
	maps.Copy(q, l.page)
	for name, v := range map[string]string{"state": l.State, "department": l.Department, "whose": l.Whose, "tag": l.Tag, "age": l.Age} {
		if v != "" {
			q.Set(name, v)
		}
	}
	return q
}

// link is the address of the list's first page.
func (l ticketList) link() string {
	l.page = nil
	if q := l.query().Encode(); q != "" {
		return "/tickets?" + q
	}
	return "/tickets"
}

// Waits reports whether the list has tickets that wait for the library.
func (l ticketList) Waits() bool {
	return l.State == "" || l.State == string(desk.TicketNew) || l.State == string(desk.TicketOpen)
}

// PutOff reports whether the list has tickets that come back.
func (l ticketList) PutOff() bool { return l.State == string(desk.ListPostponed) }

// Spam reports whether the list has tickets that are marked as spam.
func (l ticketList) Spam() bool { return l.State == string(desk.ListSpam) }

// Filtered reports whether the list leaves out tickets of its state.
func (l ticketList) Filtered() bool { return l.Department+l.Whose+l.Tag+l.Age != "" }

// filter is the list for the desk.
func (l ticketList) filter(me string, now desk.Time) desk.TicketFilter {
	f := desk.TicketFilter{Department: l.Department, Tag: l.Tag, Held: true}
	switch l.State {
	case "":
		f.Waiting = true
	case "all":
	default:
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
	for _, a := range ages {
		if a.key == l.Age && a.least != 0 {
			f.Until = now.Add(-a.least)
		}
	}
	return f
}

// narrowing returns the field of the filter with a name, as addresses have it.
func (l *ticketList) narrowing(name string) *string {
	return map[string]*string{"department": &l.Department, "whose": &l.Whose, "tag": &l.Tag, "age": &l.Age}[name]
}

// fits reports whether a ticket is in the list.
func (l ticketList) fits(t waitingTicket, me string, now desk.Time) bool {
	f := l.filter(me, now)
	return (l.State == "" || l.State == "all" || f.State == t.List()) && (f.Department == "" || f.Department == t.Department) &&
		(f.Assignee == "" || f.Assignee == t.Assignee) && (!f.Unassigned || t.Assignee == "") && (f.Tag == "" || slices.Contains(t.Tags, f.Tag)) &&
		(f.Until == 0 || t.Since() <= f.Until) && (l.Age != ageLate || t.Late)
}

// foundTickets is a page of a list, and what its filters count.
type foundTickets struct {
	rows    []waitingTicket
	first   int // place of the first row in the list, where it is read whole
	paging  session.Paging
	counted []waitingTicket
	more    bool // than were counted
}

// readList reads a page of a list.
func (p *Pages) readList(rd desk.Reader, r *http.Request, l ticketList, me string) (x foundTickets, err error) {
	part := session.PartOf(r)
	if l.Waits() {
		behind := ""
		if x.counted, behind, err = p.readWaiting(rd); err != nil {
			return x, err
		}
		x.more = behind != ""
		if part.From == "" {
			p.cutWaiting(r, l, me, behind, &x)
			return x, nil
		}
	}
	found := rd.TicketPage(l.filter(me, p.Now()), part)
	if l.Waits() {
		rows, err := p.measure(rd, found.Rows)
		x.rows, x.paging = p.inList(rows, l, me), session.NewPaging(r, "/tickets", found, "Previous", "Next")
		return x, err
	}
	counted := rd.TicketPage(ticketList{State: l.State}.filter(me, p.Now()), desk.PageRequest{Limit: maxCounted})
	x.rows, x.counted, x.more = notWaiting(found.Rows), notWaiting(counted.Rows), counted.After != ""
	x.paging = session.NewPaging(r, "/tickets", found, "Newer", "Older")
	return x, nil
}

// cutWaiting takes a page out of the tickets that were counted. The last one leads to those behind them.
func (p *Pages) cutWaiting(r *http.Request, l ticketList, me, behind string, x *foundTickets) {
	all := p.inList(x.counted, l, me)
	x.rows, x.paging = session.Cut(r, "/tickets", "page", all, session.OnPage)
	if len(x.rows) > 0 {
		x.first = slices.IndexFunc(all, func(t waitingTicket) bool { return t.Number == x.rows[0].Number })
	}
	if x.paging.On.URL == "" && behind != "" {
		x.paging.On = session.NewPaging(r, "/tickets", desk.Page[*desk.Ticket]{After: behind}, "", "Next").On
	}
}

// inList picks the tickets of a list.
func (p *Pages) inList(all []waitingTicket, l ticketList, me string) (out []waitingTicket) {
	for _, t := range all {
		if l.fits(t, me, p.Now()) {
			out = append(out, t)
		}
	}
	return out
}

// ticketFilter is a group of buttons that narrow a list or a search down.
type ticketFilter struct {
	Name   string
	Values []filterValue
}

// filterValue is one of them.
type filterValue struct {
	Name  string
	Count string // "" = it isn't counted
	Link  string // with this filter or, if it is on, without it
	On    bool
	New   uint64 // messages that the reader hasn't seen, of spam
	n     int
}

// maxFilterValues is how many buttons a filter has.
const maxFilterValues = 12

// states are the buttons above the list.
func (p *Pages) states(rd desk.Reader, l ticketList, me string, x foundTickets) ticketFilter {
	out := ticketFilter{Name: "State"}
	for _, s := range []struct{ state, name string }{
		{"", "Waiting for us"},
		{"pending", "Waiting for the patron"},
		{string(desk.ListPostponed), "Put off"},
		{string(desk.ListSpam), "Spam"},
		{"closed", "Closed"},
		{"all", "All"},
	} {
		other := l
		other.State = s.state
		if s.state != "" && l.Age == ageLate {
			other.Age = "" // only the library can be late
		}
		v := filterValue{Name: s.name, Link: other.link(), On: s.state == l.State || s.state == "" && l.Waits()}
		switch {
		case s.state == "all":
		case s.state == "" && l.Waits():
			v.Count = count(len(p.inList(x.counted, other, me)), x.more)
		default:
			found := rd.TicketPage(other.filter(me, p.Now()), desk.PageRequest{Limit: maxCounted})
			v.Count = count(len(found.Rows), found.After != "")
			if s.state == string(desk.ListSpam) {
				for _, t := range found.Rows {
					v.New += t.UnreadFor(me)
				}
			}
		}
		out.Values = append(out.Values, v)
	}
	return out
}

// count is a number, with a plus if there may be more.
func count(n int, more bool) string {
	if more {
		return strconv.Itoa(n) + "+"
	}
	return strconv.Itoa(n)
}

// filters are the buttons beside the list, each with the number of tickets that it leads to.
func (p *Pages) filters(rd desk.Reader, l ticketList, me string, x foundTickets, departments func(string) string) []ticketFilter {
	now := p.Now()
	// A filter counts the tickets that fit all the others.
	tally := func(key string, values func(waitingTicket) []string) map[string]int {
		wider, n := l, map[string]int{}
		*wider.narrowing(key) = ""
		for _, t := range p.inList(x.counted, wider, me) {
			for _, v := range values(t) {
				n[v]++
			}
		}
		return n
	}
	late := tally("age", func(t waitingTicket) (out []string) {
		for _, a := range ages {
			if a.key == ageLate && t.Late || a.key != ageLate && t.Since() <= now.Add(-a.least) {
				out = append(out, a.key)
			}
		}
		return out
	})
	age := ticketFilter{Name: "Age"}
	for _, a := range ages {
		if n := late[a.key]; n > 0 || l.Age == a.key {
			age.Values = append(age.Values, l.value("age", a.key, a.name, n, x.more))
		}
	}
	whose := tally("whose", func(t waitingTicket) []string {
		switch t.Assignee {
		case "":
			return []string{"nobody"}
		case me:
			return []string{"mine"}
		}
		return []string{t.Assignee}
	})
	out := []ticketFilter{
		age,
		l.group("Colleague", "whose", l.Whose, whose, x.more, func(v string) string {
			switch v {
			case "nobody":
				return "Nobody"
			case "mine":
				return "Me"
			}
			return session.PublicName(rd, v)
		}),
		l.group("Department", "department", l.Department, tally("department", func(t waitingTicket) []string { return []string{t.Department} }), x.more, departments),
		l.group("Tag", "tag", l.Tag, tally("tag", func(t waitingTicket) []string { return t.Tags }), x.more, func(v string) string { return v }),
	}
	return slices.DeleteFunc(out, func(f ticketFilter) bool { // a single department is no choice
		return len(f.Values) == 0 || f.Name == "Department" && len(f.Values) == 1 && l.Department == ""
	})
}

// group makes the buttons of a filter, those with most tickets first. The one that is on is always among them.
func (l ticketList) group(name, key, on string, n map[string]int, more bool, called func(string) string) ticketFilter {
	f := ticketFilter{Name: name}
	if _, ok := n[on]; !ok && on != "" {
		n[on] = 0
	}
	for v, n := range n {
		f.Values = append(f.Values, l.value(key, v, called(v), n, more))
	}
	slices.SortFunc(f.Values, func(a, b filterValue) int {
		return cmp.Or(trueFirst(a.On, b.On), cmp.Compare(b.n, a.n), cmp.Compare(a.Name, b.Name))
	})
	f.Values = f.Values[:min(len(f.Values), maxFilterValues)]
	return f
}

// trueFirst sorts what has a property before what hasn't.
func trueFirst(a, b bool) int {
	switch {
	case a == b:
		return 0
	case a:
		return -1
	}
	return 1
}

// value makes one button.
func (l ticketList) value(key, value, name string, n int, more bool) filterValue {
	at := l.narrowing(key)
	v := filterValue{Name: name, Count: count(n, more), On: *at == value, n: n}
	if *at = value; v.On {
		*at = ""
	}
	v.Link = l.link()
	return v
}
