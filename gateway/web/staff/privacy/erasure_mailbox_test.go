// SPDX-License-Identifier: Apache-2.0

package privacy_test

import (
	"net/http"
	"strings"
	"testing"

	"refdesk/cluster/desk"
	"refdesk/gateway/web/staff/internal/stafftest"
)

func TestErasureShowsEachMailbox(t *testing.T) {
	l := stafftest.NewLibrary(t)
	for _, a := range []desk.MailAccount{
		{ID: "ask", IMAP: "imap.example:993", IMAPTLS: "tls", Departments: []string{"reference"}},
		{ID: "old", IMAP: "imap.example:993", IMAPTLS: "tls", Off: true},
		{ID: "sender"},
	} {
		a.Address = a.ID + "@library.example"
		a.Server = "smtp.example:465"
		a.TLS = "tls"
		a.SignIn = desk.MailPassword
		l.Do("", &desk.SetMailAccount{Account: a})
	}

	l.Do("", &desk.Erase{Person: desk.Person{Email: "ada@patron.example"}})
	l.Do("", &desk.ContinueErasure{})
	v := l.As("rosa")

	p := v.Get("/erase/1")
	p.AssertContains(t, http.StatusOK, "have yet to be deleted from the mailbox ask@library.example. That usually")
	p.AssertContains(t, http.StatusOK, "old@library.example. The desk does that once its mail account is enabled")
	if strings.Contains(p.Body, "sender@") {
		t.Error("got a state for an account without a mailbox, want none")
	}

	l.Do("", desk.SaveSweep("ask", desk.MailboxSweep{Erasure: 1, Unmatched: 1}))
	p = v.Get("/erase/1")
	p.AssertContains(t, http.StatusOK, "have yet to be deleted from the mailbox ask@library.example")
	p.AssertContains(t, http.StatusOK, "At its last sweep: 1 email matches no record and stays")

	l.Do("", desk.SaveSweep("ask", desk.MailboxSweep{Erasure: 1, Sent: true}))
	v.Get("/erase/1").AssertContains(t, http.StatusOK, "have been deleted from the mailbox ask@library.example")

	l.Do("", desk.SaveSweep("ask", desk.MailboxSweep{Erasure: 1, Unmatched: 2, Sent: true}))
	p = v.Get("/erase/1")
	p.AssertContains(t, http.StatusOK, "2 emails match no record and stay")
	if strings.Contains(p.Body, "Any erased emails have been deleted") {
		t.Error("got the claim that all were deleted, although some match no record")
	}
}
