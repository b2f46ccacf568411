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

// The ticket for an oversized email marks its attachment as unavailable and names the IMAP folder.
func TestLargeMail(t *testing.T) {
	l := stafftest.NewLibrary(t)
	r := l.Do("", &desk.IngestMail{
		Group:      "reference",
		Mailbox:    "INBOX",
		DedupeKey:  "3",
		Department: "reference",
		From:       "mara@patron.example",
		Subject:    "Scans",
		Text:       "Here they are.",
		Kind:       desk.MailHuman,
		Auth:       desk.AuthPass,
		Files:      []desk.MailFile{{Name: "scan.pdf", Type: "application/pdf"}},
		Problems:   []string{"too large: 61 MB"},
	})

	l.As("ana").Get(fmt.Sprintf("/tickets/%d", r.Ticket)).AssertContains(t, http.StatusOK, "too large for the desk (61 MB)", "Refdesk/Too large", "unavailable: the email is too large")
}

// The "Send to this address anyway" checkbox is offered even if the held email follows many entries.
func TestHeldMailInALongTicket(t *testing.T) {
	l := stafftest.NewLibrary(t)
	n := l.OpenTicket("Is the library open?", "mara@patron.example")
	for range 60 {
		l.Do("ana", &desk.AddNote{Ticket: n, Text: "Asked the caretaker."})
	}
	l.IngestForgedMail("1", desk.MailCandidate{Kind: desk.ByToken, Ticket: n})
	at := fmt.Sprintf("/tickets/%d", n)
	l.As("ana").Post(at+"/reply", "text", "Yes.").AssertContains(t, http.StatusUnprocessableEntity, "If the address is right, tick", "Send to this address anyway")
}

// A held email puts its ticket on the list, even if it is closed. Replying to an unverified sender
// needs confirmation.
func TestHeldMail(t *testing.T) {
	l := stafftest.NewLibrary(t)
	ana := l.As("ana")
	n, _ := l.IngestForgedMail("1")
	at := fmt.Sprintf("/tickets/%d", n)
	ana.Get("/tickets").AssertContains(t, http.StatusOK, "1 email on hold: check the sender")
	ana.Get(at).AssertContains(t, http.StatusOK, "this email may be forged", "The sender isn’t verified", "Reject")
	ana.Post(at+"/reply", "text", "Here it is.").AssertContains(t, http.StatusUnprocessableEntity, "Not sent: the sender isn’t verified", "Here it is.")
	if len(l.Entries(n)) != 1 {
		t.Error("the reply was sent without confirmation")
	}
	ana.Post(at+"/reply", "text", "No.", "sure", "1")
	if len(l.Entries(n)) != 2 {
		t.Error("the confirmed reply was not sent")
	}

	k := l.OpenTicket("Is the library open?", "mara@patron.example")
	l.Do("ana", &desk.SetTicketState{Ticket: k, State: desk.TicketClosed, NoAnswer: true})
	_, e := l.IngestForgedMail("2", desk.MailCandidate{Kind: desk.ByToken, Ticket: k})
	list := fmt.Sprintf("Is the library open? #%d", k)
	ana.Get("/tickets").AssertContains(t, http.StatusOK, list)
	ana.PostAndFollow(fmt.Sprintf("/tickets/%d/state", k), "state", "closed", "no-answer", "1").AssertContains(t, http.StatusOK, "an email here is on hold")
	ana.Post(fmt.Sprintf("/tickets/%d/entries/%d/dismiss", k, e))
	ana.Get(fmt.Sprintf("/tickets/%d", k)).AssertContains(t, http.StatusOK, "Staff rejected this email")
	if p := ana.Get("/tickets"); strings.Contains(p.Text(), list) {
		t.Error("a closed ticket is still listed after its held email was reviewed")
	}
}
