// SPDX-License-Identifier: Apache-2.0

package tickets

import (
	"cmp"
	"fmt"
	"net/http"
	"net/url"
	"slices"
	"strconv"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/gateway/ops/ticketops"
	"refdesk/gateway/ops/triage"
	"refdesk/gateway/web/staff/session"
)

// Query parameters of a ticket URL that identify the list the user came from.
const (
	listParam     = "list"  // the list's query string
	positionParam = "place" // the ticket's listPosition
)

// listLinks holds a ticket page's links to its list and to the next ticket in it.
type listLinks struct {
	Back string
	Next string // "" if there is no next ticket or no list
	Name string // number and subject of the next ticket
}

// listPosition is where a ticket was when the user opened it. It finds the ticket's successor even
// after a change has moved the ticket, or taken it off the list.
type listPosition struct {
	index int // in a list of waiting tickets

	// In any other list, the ticket's sort key. number is 0 if it is unknown.
	since  desk.Time
	number uint64
}

// parsePosition is the inverse of listPosition.String. It returns the zero value for invalid input.
func parsePosition(s string) (p listPosition) {
	if _, err := fmt.Sscanf(s, "%d-%d", &p.since, &p.number); err == nil && p.since >= 0 {
		return p
	}

	index, _ := strconv.Atoi(s)
	return listPosition{index: max(0, index)}
}

func (p listPosition) String() string {
	if p.number != 0 {
		return fmt.Sprintf("%d-%d", p.since, p.number)
	}
	return strconv.Itoa(p.index)
}

// ticketURL returns the URL of a ticket, recording this list and the ticket's position in it.
func (l ticketList) ticketURL(t *desk.Ticket, index int) string {
	position := listPosition{since: t.Since(), number: t.Number}
	if l.Waits() {
		position = listPosition{index: index}
	}

	q := url.Values{listParam: {l.query().Encode()}, positionParam: {position.String()}}
	return ticketURL(t.Number) + "?" + q.Encode()
}

// originList returns the list from which the user opened a ticket. It uses the request URL or, for
// form submissions and plain links, the Referer.
func originList(r *http.Request) (l ticketList, position listPosition, ok bool) {
	q := r.URL.Query()
	if from, err := url.Parse(r.Referer()); !q.Has(listParam) && err == nil {
		switch {
		case from.Path == "/tickets":
			return parseList(from.Query()), listPosition{}, true
		case strings.HasPrefix(from.Path, "/tickets/"):
			q = from.Query()
		}
	}

	list, err := url.ParseQuery(q.Get(listParam))
	if err != nil || !q.Has(listParam) {
		return ticketList{}, listPosition{}, false
	}
	return parseList(list), parsePosition(q.Get(positionParam)), true
}

// originListURL returns the URL of the list from which the user opened a ticket, or of the default list.
func originListURL(r *http.Request) string {
	l, _, _ := originList(r)
	return "/tickets" + querySuffix(l.query().Encode())
}

// originQuery returns the query parameters that pass the request's origin list on to another page.
func originQuery(r *http.Request) url.Values {
	q := url.Values{}
	if l, position, ok := originList(r); ok {
		q.Set(listParam, l.query().Encode())
		q.Set(positionParam, position.String())
	}
	return q
}

// querySuffix returns an encoded query with its "?", or "" if it is empty.
func querySuffix(query string) string {
	if query == "" {
		return ""
	}
	return "?" + query
}

// returnURL returns the ticket URL to redirect to after a form submission.
func returnURL(r *http.Request, n uint64) string {
	return returnURLWithFiles(r, n, nil)
}

// returnURLWithFiles is like returnURL, and keeps the attachments of an unsent reply.
func returnURLWithFiles(r *http.Request, n uint64, attached []string) string {
	q := originQuery(r)
	q["file"] = attached
	return ticketURL(n) + querySuffix(q.Encode())
}

// readLinks computes the Back and Next links of a ticket page.
func (p *Pages) readLinks(
	rd desk.Reader, r *http.Request, backlog triage.Backlog, me string, t *desk.Ticket,
) (listLinks, error) {
	l, opened, ok := originList(r)
	if !ok {
		return listLinks{Back: "/tickets"}, nil
	}

	var next *desk.Ticket
	position := opened.index
	anchor := t.Number
	if l.Waits() {
		all, _, err := p.readFirst(rd, backlog, l, me)
		if err != nil {
			return listLinks{}, err
		}

		i := slices.IndexFunc(all, func(o ticketops.Row) bool { return o.Number == t.Number })
		switch {
		case i >= 0:
			position = i + 1
		case position >= len(all):
			position = 0 // wrap around, since earlier tickets may still be waiting
		}

		if position < len(all) {
			next = all[position].Ticket
		}
		if i < 0 && next != nil {
			anchor = next.Number
		}

		l.page = url.Values{}
		if i < 0 {
			i = position
		}
		if page := i / session.PageSize; page > 0 {
			l.page.Set("page", strconv.Itoa(page+1))
		}
	} else {
		next = nextByTime(rd, l.filter(me, p.Now()), t, opened)
	}

	x := listLinks{Back: fmt.Sprintf("/tickets?%s#t-%d", l.query().Encode(), anchor)}
	if next != nil {
		x.Next = l.ticketURL(next, position)
		x.Name = fmt.Sprintf("#%d %s", next.Number, next.Subject)
	}
	return x, nil
}

// nextByTime returns the ticket that follows the position at which t was opened, or nil.
func nextByTime(rd desk.Reader, f desk.TicketFilter, t *desk.Ticket, opened listPosition) *desk.Ticket {
	f.Before = t
	if opened.number != 0 {
		f.Before = &desk.Ticket{Number: opened.number, Updated: opened.since}
	}

	// Past the end of the list, TicketPage returns the last page instead of an empty one. A change may
	// also have moved t itself further down.
	for _, next := range rd.TicketPage(f, desk.PageRequest{Limit: 2}).Rows {
		if next.Number != t.Number && listedAfter(next, f.Before) {
			return next
		}
	}
	return nil
}

// listedAfter reports whether a follows b in a list that has the newest ticket first.
func listedAfter(a, b *desk.Ticket) bool {
	return cmp.Or(cmp.Compare(a.Since(), b.Since()), cmp.Compare(a.Number, b.Number)) < 0
}
