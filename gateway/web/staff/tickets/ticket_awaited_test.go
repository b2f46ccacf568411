// SPDX-License-Identifier: Apache-2.0

package tickets_test

import (
	"slices"
	"strings"
	"testing"
	"time"

	"refdesk/cluster/desk"
	"refdesk/gateway/web/staff/internal/stafftest"
)

func TestTicketSaysWhichTeamItWaitsFor(t *testing.T) {
	l := stafftest.NewLibrary(t)
	n := l.IngestPatronMail("1", "I get error 403.")
	forward := l.Do("ana", &desk.ForwardTicket{Ticket: n, To: []string{serviceDesk}, Text: "Can you check?"}).Ticket
	l.Do("ana", &desk.ReplyTicket{Ticket: n, Text: "I have asked IT.", State: desk.TicketPending})

	l.AdvanceClock(3 * 24 * time.Hour)
	ana := l.As("ana")
	assertWaiting := func(want bool) {
		t.Helper()
		page := ana.Get(stafftest.TicketURL(n)).Body
		for what, got := range map[string]bool{
			"the list names the team":     strings.Contains(ana.Get("/tickets").Body, "Waiting for "+serviceDesk+" (3 days)"),
			"the page says that it waits": strings.Contains(page, "<dt>Waiting for</dt>"),
			"a reply leaves it open":      strings.Contains(page, `name="default-state" value="open"`),
		} {
			if got != want {
				t.Errorf("%s: got %v, want %v", what, got, want)
			}
		}
	}

	assertWaiting(true)
	ingestTeamMail(l, forward, "Fixed.")
	assertWaiting(false)
}

func TestReplyAfterMergeIntoTicketWithoutAddress(t *testing.T) {
	const patron = "mara@patron.example"
	l := stafftest.NewLibrary(t)
	n := l.IngestPatronMail("1", "I get error 403.")
	into := l.Do("ana", &desk.OpenTicket{Department: "reference", Subject: "Proxy outage"}).Ticket
	l.Do("ana", &desk.MergeTickets{Ticket: n, Into: into})

	ana := l.As("ana")
	if !strings.Contains(ana.Get(stafftest.TicketURL(into)).Body, `value="`+patron+`" checked`) {
		t.Errorf("the reply box does not select %s", patron)
	}
	ana.Post(stafftest.TicketURL(into)+"/reply", "ticks", "1", "forwards", "1", "to", patron, "text", "It works again.")

	if e := l.NewestEntry(n); e.Purpose != desk.MailAnswer || !slices.Equal(e.Recipients, []string{patron}) {
		t.Errorf("got entry %+v, want a reply to %s", e, patron)
	}
}
