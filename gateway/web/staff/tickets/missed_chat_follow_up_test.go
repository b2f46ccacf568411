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

func TestMissedListStartsWithDanger(t *testing.T) {
	l := stafftest.NewLibrary(t)
	for i := range 53 {
		l.OpenMissedChat(fmt.Sprint("p", i), "Mia", "Where can I print?")
	}
	l.OpenMissedChat("last", "Gita", "I want to end my life.")

	ana := l.As("ana")
	first := ana.Get("/missed")
	if before, _, _ := strings.Cut(first.Body, "Where can I print?"); !strings.Contains(before, "May be in danger") {
		t.Error("the first page does not start with the patron in danger")
	}
	if strings.Contains(ana.Get(first.Next()).Body, "end my life") {
		t.Error("the patron in danger is also on the second page")
	}
}

// Patrons in danger are listed first, even if their records are beyond the first read batch.
func TestDangerComesFirstInLargeBacklog(t *testing.T) {
	l := stafftest.NewLibrary(t)
	for i := range 510 {
		l.OpenMissedChat(fmt.Sprint("p", i), "Mia", "Where can I print?")
		l.OpenTicket("Where can I print?", fmt.Sprintf("p%d@uni.example", i))
	}

	ana := l.As("ana")
	assertFirst := func(path string, want int) {
		t.Helper()
		top, _, _ := strings.Cut(ana.Get(path).Body, "Where can I print?")
		if got := strings.Count(top, "May be in danger"); got != want {
			t.Errorf("%s starts with %d patrons in danger, want %d", path, got, want)
		}
	}

	// The first round is found by the initial scan, and the second from events.
	var ticket uint64
	for round := 1; round <= 2; round++ {
		l.OpenMissedChat(fmt.Sprint("gita", round), "Gita", "I want to end my life.")
		chat := l.OpenMissedChat(fmt.Sprint("dan", round), "Dan", "I want to die.")
		ticket = l.Do("ana", &desk.OpenTicket{Chat: chat, Email: "dan@uni.example"}).Ticket
		assertFirst("/missed", 2*round)
		assertFirst("/tickets", round)
	}

	l.Do("ana", &desk.ReplyTicket{Ticket: ticket, Text: "We are here.", State: desk.TicketPending})
	assertFirst("/missed", 3)
	assertFirst("/tickets", 1)

	// The cache is shared, but permissions still apply.
	l.DoAsAdmin(&desk.SetStaff{Staff: desk.Staff{Account: "ben", Name: "Ben", PublicName: "Ben", Role: desk.RoleOperator}})
	for _, path := range []string{"/missed", "/tickets"} {
		page := l.As("ben").Get(path)
		page.AssertContains(t, http.StatusOK)
		if strings.Contains(page.Body, "I want to") {
			t.Errorf("%s shows a patron of another department", path)
		}
	}
}

func BenchmarkMissedBacklog(b *testing.B) {
	l := stafftest.NewLibrary(b)
	for i := range 5000 {
		l.OpenMissedChat(fmt.Sprint("p", i), "Mia", "I want to print my thesis, but my card does not work.")
	}

	ana := l.As("ana")
	ana.Get("/missed") // the initial scan
	for b.Loop() {
		ana.Get("/missed")
	}
}

func TestEndShiftShowsWhoIsWaiting(t *testing.T) {
	l := stafftest.NewLibrary(t)
	answered := l.OpenChat("p1", "Mia", "Where can I print?")
	l.Do("ana", &desk.ClaimChat{Chat: answered})
	l.Do("ana", &desk.PostChatMessage{Chat: answered, Kind: desk.TextMessage, Text: "Upstairs."})
	l.Do("ana", &desk.ClaimChat{Chat: l.OpenChat("p2", "Gita", "I want to end my life.")})

	first, rest, _ := strings.Cut(l.As("ana").Get("/sign-out/chats").Body, "end my life")
	if !strings.Contains(rest, "Where can I print?") {
		t.Error("the patron in danger is not first")
	}
	if !strings.Contains(first, "awaiting reply") || strings.Contains(rest, "awaiting reply") {
		t.Error("want only the unanswered chat marked as awaiting reply")
	}
}

func TestMissedChatStaysListedUntilTicketIsAnswered(t *testing.T) {
	l := stafftest.NewLibrary(t)
	n := l.OpenMissedChat("p1", "Mia", "Is it in? I am mia@uni.example.")
	ana := l.As("ana")
	ana.Get("/missed").AssertContains(t, http.StatusOK, "no email address", "Use this email and create ticket")

	ana.PostAndFollow(fmt.Sprintf("/missed/%d/ticket", n), "email", "mia@uni.example")
	ana.Get("/missed").AssertContains(t, http.StatusOK, fmt.Sprint("Answer ticket ", n+1))

	l.Do("ana", &desk.ReplyTicket{Ticket: n + 1, Text: "Yes.", State: desk.TicketPending})
	ana.Get("/missed").AssertContains(t, http.StatusOK, "No missed chats.")
}

func TestFollowUpEmailIsEditable(t *testing.T) {
	l := stafftest.NewLibrary(t, stafftest.WithDirectory)
	n := l.OpenMissedChat("p1", "Mia", "Why is my card blocked?")
	ana := l.As("ana")
	ana.Get(fmt.Sprintf("/missed/%d/lookup", n)).AssertContains(t, http.StatusOK, "Someone with your name")

	ticket := ana.PostAndFollow(fmt.Sprintf("/missed/%d/reach", n),
		"name", "Mia Lindqvist", "email", "mia@example.org", "subject", "We missed you", "text", "Dear Mia,\r\n\r\nCan we help?")
	ticket.AssertContains(t, http.StatusOK, "We missed you", "Can we help?", fmt.Sprint("Open chat ", n))
	if strings.Contains(ticket.Body, "card blocked") {
		t.Error("the ticket contains the chat's question")
	}
}

func TestBrowserHoldingReplyAndTypedEmail(t *testing.T) {
	t.Parallel()
	v := stafftest.NewLive(t)
	v.As("ana").PostBlankAndFollow("/replies", "name", "stacks", "text", "Off to the stacks, {name}!", "holding", "1")
	n := v.OpenChat("p1", "Mia", "Is it in? I am mia@uni.example.")
	v.Do("ana", &desk.ClaimChat{Chat: n})

	s := stafftest.NewScreen(t, v)
	s.SignIn("ana")
	s.Click(`#dock-show label:has([value="online"])`)
	s.Click(`#list-mine [data-chat="` + stafftest.Decimal(n) + `"]`)
	s.WaitFor(`$("#typed-emails").textContent.includes("mia@uni.example")`)
	s.CheckLayout("typed-email")

	(&stafftest.User{Screen: s}).Write("#pane-text", "Off to the stacks, Mia!")
	s.Click("#pane-send")
	s.Click("#typed-emails button")
	s.WaitFor(`$("#typed-emails").hidden`)
	if got := v.Chat(n); got.Email != "mia@uni.example" || got.MessageCount != 2 || got.Answered {
		t.Errorf("got email %q, %d messages, answered %v; want mia@uni.example, 2, false", got.Email, got.MessageCount, got.Answered)
	}

	s.Click(`#dock-show label:has([value="off"])`)
	s.WaitFor(`$("#notices:popover-open")?.textContent.includes("You still have 1 open chat: ` + stafftest.Decimal(n) + ` Mia.")`)
}

func TestOfflineWarningOnlyAfterGoingOffline(t *testing.T) {
	v := stafftest.NewLive(t)
	n := v.OpenChat("p1", "Mia", "Is it in?")
	v.Do("ana", &desk.ClaimChat{Chat: n})
	b := v.OpenBoard(v.Session("ana"), stafftest.Object{"show": "off"})
	b.WaitFor("ready")
	id := v.SessionsOf("ana")[0].ID

	for _, step := range []struct {
		name     string
		command  desk.Command
		warnings int
	}{
		{name: "session opens offline", command: &desk.SetShow{ID: id, Show: desk.ShowNone}, warnings: 0},
		{name: "online", command: &desk.SetShow{ID: id, Show: desk.ShowOnline}, warnings: 0},
		{name: "offline", command: &desk.SetShow{ID: id, Show: desk.ShowNone}, warnings: 1},
		{name: "still offline", command: &desk.SetShow{ID: id, Show: desk.ShowNone}, warnings: 0},
		{name: "online again", command: &desk.SetShow{ID: id, Show: desk.ShowOnline}, warnings: 0},
		{name: "off duty", command: &desk.SetDuty{}, warnings: 1},
		{name: "offline while off duty", command: &desk.SetShow{ID: id, Show: desk.ShowNone}, warnings: 0},
	} {
		b.Past = nil
		v.Do("ana", step.command)
		// Events arrive in order, so any warning precedes this message.
		v.Do("ben", &desk.SendDirectMessage{To: "ana", Body: step.name})
		b.WaitFor("message")

		got := 0
		for _, frame := range b.Past {
			if frame["while"] == "offline" {
				got++
			}
		}
		if got != step.warnings {
			t.Errorf("%s: got %d warnings, want %d", step.name, got, step.warnings)
		}
	}
}
