// SPDX-License-Identifier: Apache-2.0

package tickets_test

import (
	"net/http"
	"strings"
	"testing"
	"time"

	"refdesk/cluster/desk"
	"refdesk/gateway/web/staff"
	"refdesk/gateway/web/staff/internal/stafftest"
	"refdesk/gateway/web/staff/session"
)

func TestOutbox(t *testing.T) {
	l := stafftest.NewLibrary(t, func(c *session.Config, _ *staff.Deps) { c.Demo = true })
	v := l.As("ana")
	v.Get("/outbox").AssertContains(t, http.StatusOK, "No outgoing email", "This demo has no mail server")
	id, ticket := l.QueueReply("Is the café open?", "Yes.", stafftest.SystemMailBody)
	path := "/outbox/" + stafftest.Decimal(id)
	v.Get("/outbox").AssertContains(t, http.StatusOK, "Re: café [#1]", "pat@patron.example", "held, can be undone")
	v.Get(path).AssertContains(t, http.StatusOK, "Willow Library", "Dear Pat, the café is open.", "<script>alert(1)</script>", "Once it has been sent, reload this page to reply")
	v.Post(path+"/reply", "text", "Too early").AssertContains(t, http.StatusConflict, "Once it has been sent")
	if err := l.Store.Advance(4 * time.Minute); err != nil {
		t.Fatal(err)
	}
	v.Get("/outbox").AssertContains(t, http.StatusOK, "not sent yet")
	for _, c := range []struct {
		command desk.Command
		says    string
	}{
		{&desk.ClaimMail{ID: id}, "sending"},
		{&desk.MailDeferred{
			ID:  id,
			At:  l.Store.Now().Add(time.Minute),
			Why: "421 <b>later</b>",
		}, "not sent yet until today"},
		{nil, "421 <b>later</b>"},
	} {
		if c.command != nil {
			l.Do("", c.command)
		}
		v.Get("/outbox").AssertContains(t, http.StatusOK, c.says)
	}
	if err := l.Store.Advance(2 * time.Minute); err != nil {
		t.Fatal(err)
	}
	l.Do("", &desk.ClaimMail{ID: id})
	l.Do("", &desk.MailDataSent{ID: id})
	l.Do("", &desk.MailSent{ID: id, QueueID: "q1"})
	v.Get(path).AssertContains(t, http.StatusOK, "sent", "Reply as the patron")

	v.Post(path+"/reply", "text", " ").AssertContains(t, http.StatusUnprocessableEntity, "Enter the patron’s reply")
	if p := v.Post(path+"/reply", "text", "Thank you!\r\nPat"); p.Location() != "/tickets/"+stafftest.Decimal(ticket) || len(l.PatronReplies) != 1 || l.PatronReplies[0] != stafftest.Decimal(id)+" Thank you!\nPat" {
		t.Errorf("got %d to %q with patron replies %q, want one reply and a redirect to the ticket", p.Status, p.Location(), l.PatronReplies)
	}
	l.As("dora").Get(path).AssertContains(t, http.StatusNotFound)
	if p := l.As("dora").Get("/outbox"); strings.Contains(p.Text(), "pat@patron.example") {
		t.Error("Dora sees another department's email")
	}
	l.As("dora").Post(path+"/reply", "text", "x").AssertContains(t, http.StatusNotFound)
}

func TestReplyAsPatronIsForTheDemo(t *testing.T) {
	l := stafftest.NewLibrary(t)
	id, _ := l.QueueReply("Is the café open?", "Yes.", stafftest.SystemMailBody)
	v := l.As("ana")
	if p := v.Get("/outbox/" + stafftest.Decimal(id)); strings.Contains(p.Text(), "Reply as the patron") {
		t.Error("replying as the patron is offered outside the demo")
	}

	v.Post("/outbox/"+stafftest.Decimal(id)+"/reply", "text", "x").AssertContains(t, http.StatusNotFound)
	if len(l.PatronReplies) != 0 {
		t.Error("replying as the patron works outside the demo")
	}
}

// Only admins see notices in the outbox, because invitations grant access to accounts.
func TestNoticesAreForAdmins(t *testing.T) {
	l := stafftest.NewLibrary(t)
	r := l.Do("", &desk.QueueSystemMail{
		To:        "nia@library.example",
		MessageID: "<n1@library.example>",
		Body:      []byte("Subject: Your account\r\n\r\nsecret\r\n"),
	})

	l.As("rosa").Get("/outbox").AssertContains(t, http.StatusOK, "Your account", "nia@library.example")
	l.As("rosa").Get("/outbox/"+stafftest.Decimal(r.Mail)).AssertContains(t, http.StatusOK, "secret")
	l.As("lena").Get("/outbox/"+stafftest.Decimal(r.Mail)).AssertContains(t, http.StatusNotFound)
	l.As("lena").Get("/outbox").AssertContains(t, http.StatusOK, "No outgoing email")
}

func TestOutboxPages(t *testing.T) {
	l := stafftest.NewLibrary(t)
	for i := range 50 + 3 {
		l.Do("", &desk.QueueSystemMail{
			To:        "a@b.example",
			MessageID: "<n" + stafftest.Decimal(uint64(i+1)) + "@b.example>",
			Body:      []byte("Subject: No " + stafftest.Decimal(uint64(i+1)) + "\r\n\r\nx"),
		})
	}

	v := l.As("rosa")
	p := v.Get("/outbox")
	if strings.Count(p.Body, `"/outbox/`) != 50 || p.Next() == "" {
		t.Errorf("the first page does not have 50 emails and a Next link: %s", p.Text())
	}

	v.Get(p.Next()).AssertContains(t, http.StatusOK, "No 3", "No 1", "Newer")
	v.Get("/outbox?from=x").AssertContains(t, http.StatusOK, "No 53")
}
