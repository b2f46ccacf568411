// SPDX-License-Identifier: Apache-2.0

package tickets

import (
	"net/http"
	"net/url"
	"slices"
	"strconv"

	"refdesk/cluster/desk"
	"refdesk/gateway/ops/danger"
	"refdesk/gateway/ops/ticketops"
	"refdesk/gateway/web/staff/session"
)

// Query parameters with which a bulk Close asks the list to confirm its unanswered tickets.
const (
	unansweredParam = "unanswered"
	seenParam       = "seen"
)

// closeConfirmation lists the tickets that a bulk Close skipped because their patrons are waiting.
type closeConfirmation struct {
	Tickets []ticketRow
	Seen    string // event seq of the list in which they were selected
	Undo    string // token for the tickets that were closed at once
}

// CloseMany handles POST /tickets/close. It skips tickets with a held email or a look-up. Unless "no-answer" is
// set, it also skips unanswered ones, and the list then offers to close them without a reply.
func (p *Pages) CloseMany(w http.ResponseWriter, r *http.Request, who *session.Identity) error {
	noAnswer := r.PostFormValue("no-answer") != ""
	why := "a patron is waiting for a reply, or an email is on hold"
	if noAnswer {
		why = "an email is on hold, or a new message has arrived"
	}

	selected := parseSelection(r.PostForm["ticket"])
	closable, err := desk.Get(r.Context(), p.Store, who.Actor, func(rd desk.Reader) []uint64 {
		return slices.DeleteFunc(slices.Clone(selected), func(n uint64) bool { return len(rd.LookedUpChats(n)) > 0 })
	})
	if err != nil {
		return err
	}

	edit := ticketops.SetStatus(desk.TicketClosed, noAnswer, seenSeq(r))
	result, err := p.ops(r, who).ApplyAll(r.Context(), closable, edit)
	if err != nil {
		return err
	}

	change := result.Change.Including(ticketops.ParseChange(r.PostFormValue("undo")))
	to, _ := url.Parse(withUndo(listURL(r), change)) // validated by listURL
	q := to.Query()
	for _, refused := range result.Refused {
		if refused.Reason.Field == desk.FieldUnanswered {
			q.Add(unansweredParam, strconv.FormatUint(refused.Ticket, 10))
			q.Set(seenParam, strconv.FormatUint(seenSeq(r), 10))
		}
	}

	const checkPerson = "a patron was looked up by name, so open their ticket to close it or choose Wrong person"
	if len(result.Refused) == 0 {
		why = checkPerson
	} else if len(closable) < len(selected) {
		why += ", or " + checkPerson
	}
	for _, n := range selected {
		if !slices.Contains(closable, n) {
			result.Refused = append(result.Refused, ticketops.Refused{Ticket: n})
		}
	}

	to.RawQuery = q.Encode()
	return p.finishTickets(w, r, to.String(), result, "closed", "", why)
}

// readCloseConfirmation loads the tickets that CloseMany has put in the list's URL.
func readCloseConfirmation(rd desk.Reader, q url.Values) closeConfirmation {
	c := closeConfirmation{Seen: q.Get(seenParam), Undo: q.Get("undo")}
	for _, n := range parseSelection(q[unansweredParam]) {
		if t := session.OrNil(rd.Ticket(n)); t != nil && t.State != desk.TicketClosed {
			c.Tickets = append(c.Tickets, ticketRow{Ticket: t, Preview: readPreview(rd, t), Danger: danger.FlagsTicket(rd, t)})
		}
	}
	return c
}
