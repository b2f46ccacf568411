// SPDX-License-Identifier: Apache-2.0

package tickets_test

import (
	"net/http"
	"strings"
	"testing"

	"refdesk/cluster/desk"
	"refdesk/gateway/web/staff/internal/stafftest"
)

// Closing an unanswered ticket needs "Close without reply", which fails if there is an unseen message.
func TestNoAnswerNeeded(t *testing.T) {
	l := stafftest.NewLibrary(t)
	n := l.IngestPatronMail("1", "Thank you!")
	ana := l.As("ana")
	p := ana.Get(stafftest.TicketURL(n))
	p.AssertContains(t, http.StatusOK, "Close without reply")
	ana.PostAndFollow(stafftest.TicketURL(n)+"/state", "key", "state-0001", "state", "closed").
		AssertContains(t, http.StatusOK, "someone is still waiting for an answer here; reply, or click “Close without reply”.")
	l.IngestPatronMail("2", "One more thing.", desk.MailCandidate{Kind: desk.ByToken, Ticket: n})
	excuse := func(seen string) stafftest.Page {
		return ana.PostAndFollow(stafftest.TicketURL(n)+"/state", "key", "state-"+seen, "state", "closed", "no-answer", "1", "seen", seen)
	}

	p = excuse(p.Value("seen"))
	p.AssertContains(t, http.StatusOK, "there is a new message that you haven't seen yet", "One more thing.")
	excuse(p.Value("seen")).AssertContains(t, http.StatusOK, "Ticket closed without a reply.", "is marked “No reply needed”", "Undo")
	if got := l.ReadTicket(n); got.State != desk.TicketClosed {
		t.Errorf("ticket status = %v, want closed", got.State)
	}
	ana.Get("/tickets?state=closed").AssertContains(t, http.StatusOK, "No reply needed")
}

// Reading a ticket marks it as read only for that user. Replying clears it for everyone.
func TestUnreadStateIsPerUser(t *testing.T) {
	l := stafftest.NewLibrary(t)
	n := l.IngestPatronMail("1", "Hello?")
	ana := l.As("ana")
	ben := l.As("ben")
	ana.Get("/tickets").AssertContains(t, http.StatusOK, "1 new")
	ana.Get(stafftest.TicketURL(n))
	if p := ana.Get("/tickets"); strings.Contains(p.Text(), "1 new") {
		t.Error("the ticket is still unread for a user who opened it")
	}

	ben.Get("/tickets").AssertContains(t, http.StatusOK, "1 new")
	l.Do("ana", &desk.ReplyTicket{Ticket: n, Text: "Hello."})
	if p := ben.Get("/tickets"); strings.Contains(p.Text(), "1 new") {
		t.Error("the ticket is still unread after a colleague replied")
	}
}
