// SPDX-License-Identifier: Apache-2.0

package tickets

import (
	"fmt"
	"net/http"
	"net/url"
	"slices"
	"strconv"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/gateway/internal/ticketops"
	"refdesk/gateway/internal/triage"
	"refdesk/gateway/web/staff/session"
)

// Query parameters of a ticket URL that identify the list the user came from.
const (
	listParam     = "list"  // the list's query string
	positionParam = "place" // the ticket's index, used to find its successor once it leaves the list
)

// listLinks holds a ticket page's links to its list and to the next ticket in it.
type listLinks struct {
	Back string
	Next string // "" if there is no next ticket or no list
	Name string // number and subject of the next ticket
}

// ticketURL returns the URL of ticket n, recording this list and the ticket's position in it.
func (l ticketList) ticketURL(n uint64, position int) string {
	q := url.Values{listParam: {l.query().Encode()}, positionParam: {strconv.Itoa(position)}}
	return ticketURL(n) + "?" + q.Encode()
}

// rowURL returns the link for a row of the list. Only waiting tickets change position. For other
// lists the Referer is enough.
func (l ticketList) rowURL(n uint64, position int) string {
	if l.Waits() {
		return l.ticketURL(n, position)
	}
	return ticketURL(n)
}

// originList returns the list from which the user opened a ticket. It uses the request URL or, for
// form submissions and plain links, the Referer.
func originList(r *http.Request) (l ticketList, position int, ok bool) {
	q := r.URL.Query()
	if from, err := url.Parse(r.Referer()); !q.Has(listParam) && err == nil {
		switch {
		case from.Path == "/tickets":
			return parseList(from.Query()), 0, true
		case strings.HasPrefix(from.Path, "/tickets/"):
			q = from.Query()
		}
	}

	list, err := url.ParseQuery(q.Get(listParam))
	if err != nil || !q.Has(listParam) {
		return ticketList{}, 0, false
	}

	position, _ = strconv.Atoi(q.Get(positionParam)) // defaults to 0
	return parseList(list), max(0, position), true
}

// returnURL returns the ticket URL to redirect to after a form submission. It preserves the
// attachments that pages of earlier releases submit as "attached".
func returnURL(r *http.Request, n uint64) string {
	return returnURLWithFiles(r, n, r.PostForm["attached"])
}

// returnURLWithFiles is like returnURL, with explicit attachment IDs.
func returnURLWithFiles(r *http.Request, n uint64, attached []string) string {
	q := url.Values{"file": attached}
	if l, position, ok := originList(r); ok {
		q.Set(listParam, l.query().Encode())
		q.Set(positionParam, strconv.Itoa(position))
	}
	return strings.TrimSuffix(ticketURL(n)+"?"+q.Encode(), "?")
}

// readLinks computes the Back and Next links of a ticket page.
func (p *Pages) readLinks(
	rd desk.Reader, r *http.Request, backlog triage.Backlog, me string, t *desk.Ticket,
) (listLinks, error) {
	l, position, ok := originList(r)
	if !ok {
		return listLinks{Back: "/tickets"}, nil
	}

	var next *desk.Ticket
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
		f := l.filter(me, p.Now())
		f.Before = t
		found := rd.TicketPage(f, desk.PageRequest{Limit: 1})
		if len(found.Rows) > 0 {
			next = found.Rows[0]
		}
	}

	x := listLinks{Back: fmt.Sprintf("/tickets?%s#t-%d", l.query().Encode(), anchor)}
	if next != nil {
		x.Next = l.ticketURL(next.Number, position)
		x.Name = fmt.Sprintf("#%d %s", next.Number, next.Subject)
	}
	return x, nil
}
