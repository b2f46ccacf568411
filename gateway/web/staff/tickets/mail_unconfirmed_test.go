// SPDX-License-Identifier: Apache-2.0

package tickets_test

import (
	"fmt"
	"net/http"
	"testing"

	"refdesk/cluster/desk"
	"refdesk/gateway/web/staff/internal/stafftest"
)

// A ticket shows when delivery is unconfirmed, and staff can mark the email as delivered.
func TestDoubtfulMail(t *testing.T) {
	l := stafftest.NewLibrary(t)
	mail, ticket := l.QueueReply("Is the café open?", "Yes.", stafftest.SystemMailBody)
	l.ClaimMail(mail)
	for range 3 {
		l.Do("", &desk.MailDataSent{ID: mail, Term: 7})
		l.Do("", &desk.MailOutcomeUnknown{ID: mail, Term: 7, Why: "no answer"})
		l.Do("", &desk.ClaimMail{ID: mail, Term: 7, Retry: true})
	}

	ana := l.As("ana")
	at := fmt.Sprintf("/tickets/%d", ticket)
	ana.Get(at).AssertContains(t, http.StatusOK, "Delivery unconfirmed", "Resend", "Mark as delivered", "did not confirm delivery")
	ana.Get("/outbox").AssertContains(t, http.StatusOK, "review it in the ticket")
	entry := 0

	for _, e := range l.Entries(ticket) {
		if e.Mail == desk.OutUnconfirmed {
			entry = int(e.N)
		}
	}

	ana.Post(fmt.Sprintf("%s/entries/%d/arrived", at, entry))
	ana.Get(at).AssertContains(t, http.StatusOK, "Email sent", "The email was marked as delivered.")
}
