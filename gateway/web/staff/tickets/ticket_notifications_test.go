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

// The menu counts the waiting tickets that the user may read, even after they have been read.
func TestWaitingTicketsAreCounted(t *testing.T) {
	l := stafftest.NewLibrary(t)
	ana := l.As("ana")
	ana.Get("/rota").AssertContains(t, http.StatusOK, "Tickets Transcripts")
	ask := &desk.AskQuestion{
		ID:         "q1",
		Department: "reference",
		Email:      "bea@example.org",
		Question:   "How do I renew from abroad?",
	}

	result, err := l.Store.Do(t.Context(), desk.Request{Actor: stafftest.PatronActor("bea"), Command: ask})
	if err != nil {
		t.Fatal(err)
	}

	ana.Get("/rota").AssertContains(t, http.StatusOK, "Tickets 1 Transcripts")
	l.As("dora").Get("/rota").AssertContains(t, http.StatusOK, "Tickets Transcripts")
	ana.Get(fmt.Sprintf("/tickets/%d", result.Ticket)).AssertContains(t, http.StatusOK, "Tickets 1 Transcripts")
	l.Do("ana", &desk.ReplyTicket{Ticket: result.Ticket, Text: "Online."})
	ana.Get("/rota").AssertContains(t, http.StatusOK, "Tickets Transcripts")
}

// A patron's reply updates the menu's ticket count and notifies the assignee without a reload.
func TestBrowserNotifiesOfTicketReply(t *testing.T) {
	t.Parallel()
	v := stafftest.NewLive(t)
	s := stafftest.NewScreen(t, v)
	s.SignIn("ana")
	s.Open("/rota")
	s.WaitFor(`$("#dock").dataset.account === "ana" && $("#unread-tickets").textContent === ""`)

	ask := &desk.AskQuestion{
		ID:         "q1",
		Department: "reference",
		Email:      "bea@example.org",
		Question:   "How do I renew from abroad?",
	}

	result, err := v.Store.Do(t.Context(), desk.Request{Actor: stafftest.PatronActor("bea"), Command: ask})
	if err != nil {
		t.Fatal(err)
	}

	s.WaitFor(`$("#unread-tickets").textContent === "1"`)
	v.Do("ana", &desk.AssignTicket{Ticket: result.Ticket, To: "ana"})
	v.Do("ana", &desk.ReplyTicket{Ticket: result.Ticket, Text: "Online."})
	s.WaitFor(`$("#unread-tickets").textContent === ""`)
	hash := strings.Repeat("b", 64)

	mail := &desk.IngestMail{
		Group:      "help",
		Mailbox:    "INBOX",
		Department: "reference",
		From:       "bea@example.org",
		Subject:    "Re",
		Text:       "And by phone?",
		Kind:       desk.MailHuman,
		Auth:       desk.AuthPass,
		BodyHash:   hash,
		Blob:       hash,
		DedupeKey:  hash,
		Candidates: []desk.MailCandidate{{Kind: desk.ByToken, Ticket: result.Ticket}},
	}

	if _, err := v.Store.Do(t.Context(), desk.Request{Actor: desk.NodeActor("n0"), Command: mail}); err != nil {
		t.Fatal(err)
	}

	s.WaitFor(`$("#unread-tickets").textContent === "1" && $("#dock").textContent.includes("New email in ticket")`)
	s.CheckLayout("unread-tickets")
}
