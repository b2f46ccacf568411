// SPDX-License-Identifier: Apache-2.0

package staff

import (
	"slices"
	"strings"
	"testing"

	"refdesk/cluster/desk"
)

func TestTicketSaysWhichTeamItWaitsFor(t *testing.T) {
	l := newLibrary(t)
	n := l.ingestPatronMail("1", "I get error 403.")
	forward := l.do("ana", &desk.ForwardTicket{Ticket: n, To: []string{serviceDesk}, Text: "Can you check?"}).Ticket
	l.do("ana", &desk.ReplyTicket{Ticket: n, Text: "I have asked IT.", State: desk.TicketPending})

	ana := l.as("ana")
	assertWaiting := func(want bool) {
		t.Helper()
		page := ana.get(ticketURL(n)).body
		for what, got := range map[string]bool{
			"the list names the team":     strings.Contains(ana.get("/tickets").body, "Waiting for "+serviceDesk),
			"the page says that it waits": strings.Contains(page, "<dt>Waiting for</dt>"),
			"a reply leaves it open":      !strings.Contains(page, `<option value="pending"`),
		} {
			if got != want {
				t.Errorf("%s: got %v, want %v", what, got, want)
			}
		}
	}

	assertWaiting(true)
	l.ingestTeamMail(forward, "Fixed.")
	assertWaiting(false)
}

func TestReplyAfterMergeIntoTicketWithoutAddress(t *testing.T) {
	const patron = "mara@patron.example"
	l := newLibrary(t)
	n := l.ingestPatronMail("1", "I get error 403.")
	into := l.do("ana", &desk.OpenTicket{Department: "reference", Subject: "Proxy outage"}).Ticket
	l.do("ana", &desk.MergeTickets{Ticket: n, Into: into})

	ana := l.as("ana")
	if !strings.Contains(ana.get(ticketURL(into)).body, `value="`+patron+`" checked`) {
		t.Errorf("the reply box does not select %s", patron)
	}
	ana.post(ticketURL(into)+"/reply", "ticks", "1", "forwards", "1", "to", patron, "text", "It works again.")

	if e := l.newestEntry(n); e.Purpose != desk.MailAnswer || !slices.Equal(e.Recipients, []string{patron}) {
		t.Errorf("got entry %+v, want a reply to %s", e, patron)
	}
}
