// SPDX-License-Identifier: Apache-2.0

package tickets_test

import (
	"fmt"
	"net/http"
	"strings"
	"testing"

	"refdesk/cluster/desk"
	"refdesk/gateway/web/staff/internal/stafftest"
)

// Replying by email needs both an admin's and the user's opt-in. The ticket marks such replies, and
// shows unverified ones as notes.
func TestAnswersByMail(t *testing.T) {
	l := stafftest.NewLibrary(t)
	ana := l.As("ana")
	rosa := l.As("rosa")
	if p := ana.Get("/devices"); strings.Contains(p.Text(), "Tickets by email") {
		t.Error("replying by email is offered although it is disabled")
	}
	ana.PostAndFollow("/devices/mail", "on", "1").AssertContains(t, http.StatusOK, "Your library has switched this off.")
	rosa.Get("/mail-accounts").AssertContains(t, http.StatusOK, "Replying by email")
	rosa.PostAndFollow("/settings/staff.mail", "value", "on").AssertContains(t, http.StatusOK, "Staff can turn it on", "Sender authentication hasn’t been verified yet")
	var p desk.Staff
	l.Read(func(r desk.Reader) error {
		member, err := r.StaffMember("ana")
		p = *member
		return err
	})
	p.Email = ""
	l.Do("rosa", &desk.SetStaff{Staff: p})
	ana.Get("/devices").AssertContains(t, http.StatusOK, "Your account has no email address yet.")
	p.Email = "ana@library.example"
	l.Do("rosa", &desk.SetStaff{Staff: p})
	ana.Get("/devices").AssertContains(t, http.StatusOK, "Email me my tickets", "ana@library.example")
	ana.PostAndFollow("/devices/mail", "on", "1").AssertContains(t, http.StatusOK, "You get your tickets by email.", "Stop these emails")

	n := l.OpenTicket("Is the library open?", "mara@patron.example")
	var number uint64
	l.Read(func(r desk.Reader) error {
		number = r.StaffMail("ana").Number
		return nil
	})
	answer := func(id string, proven bool) {
		l.Do("", &desk.IngestStaffMail{Ticket: n, Number: number, Proven: proven, Mail: desk.IngestMail{
			Group:      "reference",
			Department: "reference",
			DedupeKey:  id,
			From:       "ana@library.example",
			Text:       "Until nine, " + id,
			Kind:       desk.MailHuman,
			Auth:       desk.AuthPass,
			BodyHash:   id,
		}})
	}
	answer("really", true)
	ana.Get(fmt.Sprintf("/tickets/%d", n)).AssertContains(t, http.StatusOK, "Until nine, really", "by email", "Undo send")
	answer("perhaps", false)
	ana.Get(fmt.Sprintf("/tickets/%d", n)).AssertContains(t, http.StatusOK, "Until nine, perhaps", "Internal note by email",
		"This came from ana@library.example, but the sender couldn’t be verified, so it wasn’t sent to the patron.")
	l.Do("", &desk.IngestMail{
		Group:      "reference",
		Department: "reference",
		DedupeKey:  "her",
		From:       "mara@patron.example",
		Text:       "And tomorrow?",
		Kind:       desk.MailHuman,
		Auth:       desk.AuthUnknown,
		BodyHash:   "her",
		Candidates: []desk.MailCandidate{{Kind: desk.ByToken, Ticket: n}},
	})
	ana.Get(fmt.Sprintf("/tickets/%d", n)).AssertContains(t, http.StatusOK, "confirm their identity")
	ana.PostAndFollow("/devices/mail").AssertContains(t, http.StatusOK, "You no longer get tickets by email.")
}

// A 404 does not use up a form's idempotency key: once the ticket exists, a retry is applied once.
func TestFormRetryAfterNotFound(t *testing.T) {
	l := stafftest.NewLibrary(t)
	ana := l.As("ana")
	n := l.OpenTicket("Is the library open?", "mara@patron.example")
	at := fmt.Sprintf("/tickets/%d/note", n+1)
	for range 2 {
		ana.Post(at, "text", "She called.", "key", "one").AssertContains(t, http.StatusNotFound)
	}

	if next := l.OpenTicket("And tomorrow?", "mara@patron.example"); next != n+1 {
		t.Fatalf("next ticket number = %d, want no ticket created in between", next)
	}

	before := len(l.Entries(n + 1))
	for range 2 {
		ana.PostAndFollow(at, "text", "She called.", "key", "one").AssertContains(t, http.StatusOK, "She called.")
	}

	if got := len(l.Entries(n+1)) - before; got != 1 {
		t.Errorf("got %d notes, want 1", got)
	}
}
