// SPDX-License-Identifier: Apache-2.0

package tickets_test

import (
	"net/http"
	"strings"
	"testing"

	"refdesk/cluster/desk"
	"refdesk/gateway/web/staff"
	"refdesk/gateway/web/staff/internal/stafftest"
	"refdesk/gateway/web/staff/session"
)

func TestPagesShowMailWaitingForAnAccount(t *testing.T) {
	l := stafftest.NewLibrary(t, func(_ *session.Config, d *staff.Deps) { d.Tickets.MailStalled = func() bool { return true } })
	_, ticket := l.QueueReply("Is the café open?", "Yes.", stafftest.SystemMailBody)

	ana := l.As("ana")
	ana.Get(stafftest.TicketURL(ticket)).AssertContains(t, http.StatusOK, "Not sent yet: queued until", "No mail account can send")
	ana.Get("/outbox").AssertContains(t, http.StatusOK, "No mail account can send")
}

func TestPagesShowCapturedMailAsNotSent(t *testing.T) {
	l := stafftest.NewLibrary(t)
	mail, ticket := l.QueueReply("Is the café open?", "Yes.", stafftest.SystemMailBody)
	l.ClaimMail(mail)
	l.Do("", &desk.MailSent{ID: mail, Term: 7, QueueID: desk.CapturedQueueID})

	ana := l.As("ana")
	ana.Get(stafftest.TicketURL(ticket)).AssertContains(t, http.StatusOK, "Not sent: the desk had no mail account", "Resend")
	ana.Get("/outbox").AssertContains(t, http.StatusOK, "the desk had no mail account")
}

func TestReplyFormExplainsMissingQuote(t *testing.T) {
	l := stafftest.NewLibrary(t)
	_, ticket := l.QueueReply("Is the café open?", "Yes.", stafftest.SystemMailBody)

	for _, quote := range []bool{true, false} {
		l.Do("rosa", &desk.SetTicketPolicy{Department: "reference", NoQuote: !quote})
		page := l.As("ana").Get(stafftest.TicketURL(ticket)).Text()
		if got := !strings.Contains(page, "doesn’t quote by default"); got != quote {
			t.Errorf("hint shown: got %v, want %v", got, quote)
		}
	}
}

func TestDeferredCcNamesThePatronsCopy(t *testing.T) {
	for deferred, want := range map[string]string{
		"tutor@x.test": "Sent to the patron. Delayed for tutor@x.test, retrying",
		"mia@x.test":   "tutor@x.test Delayed for mia@x.test, retrying",
		"":             "tutor@x.test Delayed, retrying",
	} {
		l := stafftest.NewLibrary(t)
		n := l.OpenTicket("May I renew?", "mia@x.test")
		result := l.Do("ana", &desk.ReplyTicket{Ticket: n, Text: "Yes.", Cc: []string{"tutor@x.test"}})
		id := l.Do("", &desk.ComposeMail{Ticket: n, Entry: result.Entry, MessageID: "<1@x.test>", Body: []byte(stafftest.SystemMailBody)}).Mail
		l.ClaimMail(id)
		l.Do("", &desk.MailDeferred{ID: id, Term: l.Store.Term, To: strings.Fields(deferred)})

		l.As("ana").Get(stafftest.TicketURL(n)).AssertContains(t, http.StatusOK, want)
	}
}
