// SPDX-License-Identifier: Apache-2.0

package board_test

import (
	"context"
	"fmt"
	"net/http"
	"strings"
	"testing"
	"time"

	"refdesk/cluster/desk"
	"refdesk/gateway/web/staff/internal/stafftest"
	"refdesk/gateway/web/staff/session"
)

// leaveChat has a patron end their chat, with an address or without.
func leaveChat(l *stafftest.Library, patron string, chat uint64, email string) {
	l.T.Helper()
	for _, c := range []desk.Command{&desk.SetContact{Chat: chat, Email: email}, &desk.LeaveChat{Chat: chat}} {
		if _, err := l.Store.Do(context.Background(), desk.Request{Actor: stafftest.PatronActor(patron), Command: c}); err != nil {
			l.T.Fatal(err)
		}
	}
}

// A ticket created from a chat shows the chat's messages and files once, even in another department,
// and reflects redactions.
func TestTicketShowsItsChat(t *testing.T) {
	l := stafftest.NewLibrary(t)
	if err := l.Store.Connect("ana"); err != nil {
		t.Fatal(err)
	}
	n := l.OpenChat("p1", "Gita", "Have you a map of Willowmere?")
	l.Do("ana", &desk.ClaimChat{Chat: n})
	l.Do("ana", &desk.PostChatMessage{Chat: n, Kind: desk.TextMessage, Text: "Of which year?"})
	l.PostAsPatron("p1", n, "l2", "Of 1921.")
	l.Do("ana", &desk.PostChatMessage{Chat: n, Kind: desk.NoteMessage, Text: "ask Ben"})
	ana := l.As("ana")
	ana.Get(session.ChatURL(n)).AssertContains(t, http.StatusOK, "The patron will see this message.")

	leaveChat(l, "p1", n, "")
	ana.Get(session.ChatURL(n)).AssertContains(t, http.StatusOK, "Gita has left the chat and gave no email address")
	leaveChat(l, "p1", n, "gita@example.org")
	ana.Get(session.ChatURL(n)).AssertContains(t, http.StatusOK, "Gita has left the chat. Your reply will be emailed to gita@example.org.")
	l.Do("ana", &desk.PostChatMessage{Chat: n, Kind: desk.TextMessage, Text: "It is on shelf 12."})
	ana.Upload(fmt.Sprintf("/chats/%d/files", n), "key-00001", "map.pdf", "%PDF-1.7")
	if err := l.Store.Advance(time.Minute); err != nil {
		t.Fatal(err)
	}
	p := ana.Get("/tickets/2")
	p.AssertContains(t, http.StatusOK, "Assigned to Ana", "Have you a map of Willowmere?", "Of which year?", "Of 1921.", "Note by Ana", "ask Ben", "It is on shelf 12.", "map.pdf", "To gita@example.org")
	thread, _, _ := strings.Cut(p.Body, "Quote their message")
	for _, once := range []string{"It is on shelf 12.", "Of 1921.", `href="https://files.localhost/f/`} {
		if c := strings.Count(thread, once); c != 1 {
			t.Errorf("%q appears %d times, want once", once, c)
		}
	}
	// Staff who answer the ticket may read the chat's messages there, even if the chat is another
	// department's.
	l.Do("ana", &desk.AssignTicket{Ticket: 2, Department: "digital", To: "dora"})
	l.As("dora").Get("/tickets/2").AssertContains(t, http.StatusOK, "Of 1921.")
	l.Do("ana", &desk.RedactChatMessage{Chat: n, Word: "Willowmere"})
	if p := l.As("dora").Get("/tickets/2"); strings.Contains(p.Body, "Willowmere") {
		t.Error("the ticket still shows text that was redacted from the chat")
	}
}

// After the patron leaves, an operator unsends a reply and writes another. Only the second appears in
// the ticket, along with the patron's response.
func TestBrowserAnswerToAPatronWhoHasLeft(t *testing.T) {
	t.Parallel()
	v := stafftest.NewLive(t)
	s := stafftest.NewScreen(t, v)
	s.SignIn("ana")
	s.WaitFor(`$("#start-here") && !$("#start-here").hidden`)
	s.Click("#start")
	s.WaitFor(`$("#duty").textContent.startsWith("You are on")`)
	n := v.OpenChat("p1", "Gita", "Have you a map of Willowmere?")
	s.Click("[accesskey=t]")
	s.WaitFor(`document.activeElement === $("#pane-text")`)
	leaveChat(v.Library, "p1", n, "gita@example.org")
	s.WaitFor(`$("#pane-form").textContent.includes("Gita has left the chat. Your reply will be emailed to gita@example.org.")`)
	s.Say("It is on shelf 21.")
	s.WaitFor(`$("#pane-lines .told-do") && $("#pane-lines .told-do").textContent === "Unsend"`)
	s.CheckLayout("left")
	s.Click("#pane-lines .told-do")
	s.WaitFor(`!$("#held").hidden && $("#held-text").textContent === "It is on shelf 21."`)
	s.Click("#pane-text")
	s.Say("It is on shelf 12.")
	s.WaitFor(`$("#pane-lines .told-do") && $("#pane-lines .told-do").textContent === "Unsend"`)
	if err := v.Store.Advance(time.Minute); err != nil {
		t.Fatal(err)
	}

	s.WaitFor(`$("#pane-facts").textContent.includes("icket 2")`)
	v.Do("", &desk.IngestMail{
		Group:      "help",
		Mailbox:    "INBOX",
		Department: "reference",
		From:       "gita@example.org",
		Text:       "Thank you!",
		Kind:       desk.MailHuman,
		Auth:       desk.AuthPass,
		BodyHash:   fmt.Sprintf("%064d", 1),
		Blob:       fmt.Sprintf("%064d", 1),
		DedupeKey:  fmt.Sprintf("%064d", 1),
		Candidates: []desk.MailCandidate{{Kind: desk.ByToken, Ticket: 2}},
	})

	s.Open("/tickets/2")
	s.WaitFor(`$(".thread") && $(".thread").textContent.includes("Thank you!")`)
	if got := s.Text(`$(".thread").innerText`); strings.Contains(got, "shelf 21") || !strings.Contains(got, "shelf 12") || !strings.Contains(got, "Willowmere") {
		t.Errorf("ticket thread = %s, want the question and only the corrected reply", got)
	}
	s.CheckLayout("ticket")
}
