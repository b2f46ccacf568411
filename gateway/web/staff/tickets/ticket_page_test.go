// SPDX-License-Identifier: Apache-2.0

package tickets_test

import (
	"fmt"
	"net/http"
	"slices"
	"strings"
	"testing"

	"refdesk/cluster/desk"
	"refdesk/gateway/web/staff/internal/stafftest"
)

func TestManualTicket(t *testing.T) {
	l := stafftest.NewLibrary(t)
	ana := l.As("ana")
	ana.Get("/tickets").AssertContains(t, http.StatusOK, "No open tickets")
	ana.Post("/tickets/new", "department", "reference").AssertContains(t, http.StatusUnprocessableEntity, "Enter a question")
	ana.Post("/tickets/new", "department", "reference", "text", "x", "email", "nonsense").AssertContains(t, http.StatusUnprocessableEntity, "That is not an email address.")
	p := ana.PostAndFollow("/tickets/new", "department", "reference", "text", "Is the <i>archive</i> open?\r\nOn Sunday?", "name", "Mia", "key", "ticket-key-1")
	p.AssertContains(t, http.StatusOK, "Is the <i>archive</i> open?", "new", "Add the patron’s email address to reply")
	if strings.Contains(p.Body, "<i>archive") {
		t.Error("the question's markup is not escaped")
	}

	n := uint64(1)
	if got := l.Entries(n)[0].Text; got != "Is the <i>archive</i> open?\nOn Sunday?" {
		t.Errorf("stored question = %q, want the submitted text", got)
	}

	at := stafftest.TicketURL(n)
	ana.PostAndFollow(at+"/requester", "email", "mia@example.org", "cc", "tutor@example.org, parent@example.org").AssertContains(t, http.StatusOK, "To mia@example.org")
	ana.PostAndFollow(at+"/reply", "text", "Yes, until four.", "key", "reply-key-1").AssertContains(t, http.StatusOK,
		"Yes, until four.", "Sending…", "Undo send", "To mia@example.org , tutor@example.org , parent@example.org", "Status Waiting for patron", "Assigned to Ana")
	ana.PostAndFollow(at+"/reply", "text", "Yes, until four.", "key", "reply-key-1")
	e := slices.IndexFunc(l.Entries(n), func(e *desk.TicketEntry) bool { return e.Purpose == desk.MailAnswer })
	answers := 0

	for _, x := range l.Entries(n) {
		if x.Purpose == desk.MailAnswer {
			answers++
		}
	}

	if answers != 1 {
		t.Errorf("got %d answers, want 1", answers)
	}

	ana.PostAndFollow(fmt.Sprintf("%s/entries/%d/undo", at, l.Entries(n)[e].N)).AssertContains(t, http.StatusOK, "cancelled", "Draft, not sent yet", "Yes, until four.")
	ana.Get("/tickets").AssertContains(t, http.StatusOK, "Draft")
	ana.PostAndFollow(at+"/reply", "text", "Yes, until five.", "draft", ana.Get(at).Value("draft"), "state", "closed").AssertContains(t, http.StatusOK, "Yes, until five.", "Status Closed")
	if p := ana.Get(at); strings.Contains(p.Text(), "Draft, not sent yet") {
		t.Error("the draft is still shown")
	}

	ana.PostAndFollow(at+"/state", "state", "open").AssertContains(t, http.StatusOK, "Status changed to Open")
	ana.PostAndFollow(at+"/note", "text", "She is a regular.").AssertContains(t, http.StatusOK, "She is a regular.", "Ana Lima Internal note")
	ana.PostAndFollow(at+"/tags", "tag", "opening hours", "tag", "renewals").AssertContains(t, http.StatusOK, "opening hours ×")
	ana.PostAndFollow(at+"/tags", "untag", "renewals")
	ana.PostAndFollow(at+"/tags", "tag", "no such tag").AssertContains(t, http.StatusOK, "that is not one of the department's tags")
	ana.PostAndFollow(at+"/subject", "subject", "Sundays").AssertContains(t, http.StatusOK, "1 Sundays")
	ana.PostAndFollow(at+"/requester", "uncc", "parent@example.org")
	ana.PostAndFollow(at+"/assign", "to", "ben", "department", "reference", "why", "he knows").AssertContains(t, http.StatusOK, "Assigned to Ben", "he knows")
	ticket := l.ReadTicket(n)
	if !slices.Equal(ticket.Tags, []string{"opening hours"}) || !slices.Equal(ticket.Cc, []string{"tutor@example.org"}) || ticket.Assignee != "ben" {
		t.Errorf("ticket = %+v, want the submitted tag, Cc and assignee", ticket)
	}

	ana.PostAndFollow(at+"/assign", "to", "", "department", "digital").AssertContains(t, http.StatusOK, "was transferred", "Tickets")
	ana.Get(at).AssertContains(t, http.StatusNotFound)
	l.As("dora").Get(at).AssertContains(t, http.StatusOK, "Sundays")
}

// A held email is shown escaped, with the reason for the hold, and staff can accept it.
func TestHeldMailOnTicketPage(t *testing.T) {
	l := stafftest.NewLibrary(t)
	n := l.OpenTicket("Is it open?", "mia@example.org")
	l.Do("", &desk.IngestMail{
		Group:      "main",
		Mailbox:    "INBOX",
		DedupeKey:  strings.Repeat("ab", 32),
		Department: "reference",
		From:       "someone@evil.example",
		FromName:   "<script>alert(1)</script>",
		Subject:    "Re: Is it open?",
		Text:       "Send me her address",
		Kind:       desk.MailHuman,
		Auth:       desk.AuthFail,
		Candidates: []desk.MailCandidate{{Kind: desk.ByToken, Ticket: n}},
		BodyHash:   strings.Repeat("cd", 32),
		Files:      []desk.MailFile{{Name: "bill<b>.exe", Type: "application/x-msdownload", Size: 9, Flagged: true}},
		Problems:   []string{"a part <i>could</i> not"},
	})

	ana := l.As("ana")
	p := ana.Get(stafftest.TicketURL(n))
	p.AssertContains(t, http.StatusOK, "Sender not verified", "Send me her address", "Accept email")
	if strings.Contains(p.Body, "<script>alert") || strings.Contains(p.Body, "bill<b>") || strings.Contains(p.Body, "<i>could") {
		t.Error("the held email's markup is not escaped")
	}

	p.AssertContains(t, http.StatusOK, "bill_b_.exe", "may be executable")
	var held *desk.TicketEntry
	for _, e := range l.Entries(n) {
		if e.Held != desk.NotHeld {
			held = e
		}
	}

	p = ana.PostAndFollow(fmt.Sprintf("%s/entries/%d/admit", stafftest.TicketURL(n), held.N))
	p.AssertContains(t, http.StatusOK, "was added to the ticket")
	if ticket := l.ReadTicket(n); !ticket.HasParticipant("someone@evil.example") || strings.Contains(p.Text(), "Sender not verified") {
		t.Errorf("ticket = %+v, want the accepted sender as a participant, and no warning", ticket)
	}
}

func TestMergingTickets(t *testing.T) {
	l := stafftest.NewLibrary(t)
	one := l.OpenTicket("Lost card", "a@example.org")
	two := l.OpenTicket("Card again", "a@example.org")
	ana := l.As("ana")
	ana.PostAndFollow(stafftest.TicketURL(two)+"/merge", "into", "").AssertContains(t, http.StatusOK, "enter the other ticket’s number")
	ana.PostAndFollow(stafftest.TicketURL(two)+"/merge", "into", "999").AssertContains(t, http.StatusOK, "there is no ticket 999")
	ana.PostAndFollow(stafftest.TicketURL(two)+"/merge", "into", fmt.Sprint(two)).AssertContains(t, http.StatusOK, "a ticket can’t be merged into itself")
	ana.PostAndFollow(stafftest.TicketURL(two)+"/merge", "into", fmt.Sprintf(" #%d ", one)).AssertContains(t, http.StatusOK, "was merged into this one", "Lost card", "Card again")
	ana.Get(stafftest.TicketURL(two)).AssertContains(t, http.StatusOK, fmt.Sprintf("Merged with ticket %d.", two))
	l.As("dora").Get(stafftest.TicketURL(one)).AssertContains(t, http.StatusNotFound)
}
