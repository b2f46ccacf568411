// SPDX-License-Identifier: Apache-2.0

package board_test

import (
	"net/http"
	"slices"
	"testing"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/desktest"
	"refdesk/gateway/web/staff/internal/stafftest"
)

// At sign-out, each open chat can be transferred, continued by email or requeued. If one choice is
// invalid, nothing changes.
func TestSignOutWithChats(t *testing.T) {
	l := stafftest.NewLibrary(t)
	ana := l.As("ana")
	if err := l.Store.Connect("ana"); err != nil {
		t.Fatal(err)
	}
	one := l.OpenChat("p1", "Gita", "Have you maps?")
	two := l.OpenChat("p2", "Jo", "And films?")
	three := l.OpenChat("p3", "", "Hello?")
	for _, n := range []uint64{one, two, three} {
		l.Do("ana", &desk.ClaimChat{Chat: n})
	}
	l.Do("ana", &desk.SetContact{Chat: two, Email: "jo@example.org"})

	// In another browser she is still there for them by her XMPP client.
	ana.PostAndFollow("/sign-out").AssertContains(t, http.StatusOK, "You keep your 3 chats")
	l.DoAsAdmin(&desk.CloseSession{ID: desktest.SessionID("ana")})

	ana = l.As("ana")
	ana.PostAndFollow("/sign-out").AssertContains(t, http.StatusOK, "You still have 3 open chats", "1 Gita", "Have you maps?", "Continue by email: jo@example.org", "Ben", "Hand over, but stay signed in")
	ana.Get("/board").AssertContains(t, http.StatusOK)
	ana.Post("/sign-out/chats", "chat-1", "to:lena", "chat-2", "mail", "chat-3", "queue").
		AssertContains(t, http.StatusConflict, "Lena has just gone offline", "You are still signed in")
	if chat := l.Chat(two); chat.State != desk.Claimed || chat.Owner != "ana" {
		t.Errorf("the chat is %s with owner %q, want still claimed by ana", chat.State, chat.Owner)
	}
	ana.PostAndFollow("/sign-out/chats", "chat-1", "to:ben", "chat-2", "mail", "chat-3", "queue").AssertContains(t, http.StatusOK, "You are signed out")
	if chat := l.Chat(one); chat.State != desk.Waiting || len(chat.Rung) != 1 || chat.Rung[0] != "ben" {
		t.Errorf("the first chat is %s and rings for %q, want waiting and ringing for ben", chat.State, chat.Rung)
	}
	if chat := l.Chat(two); chat.State != desk.Closed || chat.MissedAt != 0 {
		t.Errorf("the second chat is %s, want closed and not missed", chat.State)
	}
	if chat := l.Chat(three); chat.State != desk.Waiting || chat.Since != chat.Opened {
		t.Errorf("the third chat is %s since %d, want waiting since it opened", chat.State, chat.Since)
	}
	if p := ana.Get("/board"); p.Status != http.StatusSeeOther {
		t.Errorf("after sign-out: status = %d, want 303", p.Status)
	}
}

// End shift lists the user's unanswered tickets, which stay assigned unless handed over.
func TestEndOfShift(t *testing.T) {
	l := stafftest.NewLibrary(t)
	mine := func(id, text string) uint64 {
		n := l.IngestPatronMail(id, text)
		l.Do("ana", &desk.AssignTicket{Ticket: n, To: "ana"})
		return n
	}

	stays := mine("1", "May I renew?")
	toLena := mine("2", "Is room 3 free?")
	toAll := mine("3", "Have you maps?")
	answered := mine("4", "Are you open?")
	l.Do("ana", &desk.ReplyTicket{Ticket: answered, Text: "Yes."})
	ana := l.As("ana")
	p := ana.Get("/sign-out/chats")
	p.AssertContains(t, http.StatusOK, "End shift", "Tickets waiting for you", "Unassigned (Reference)", "Lena")
	if p.HasField(ticketField(answered)) || !p.HasField(ticketField(stays)) {
		t.Error("the page lists the wrong tickets")
	}

	ana.Post("/sign-out/chats", ticketField(toLena), "to:nobody").AssertContains(t, http.StatusConflict, "can no longer be assigned tickets", "You are still signed in")
	ana.PostAndFollow("/sign-out/chats", ticketField(stays), "", ticketField(toLena), "to:lena", ticketField(toAll), "department").AssertContains(t, http.StatusOK, "You are signed out")
	for n, want := range map[uint64]string{stays: "ana", toLena: "lena", toAll: "", answered: "ana"} {
		if got := l.ReadTicket(n).Assignee; got != want {
			t.Errorf("ticket %d is %q's, want %q", n, got, want)
		}
	}
}

func ticketField(n uint64) string { return "ticket-" + stafftest.Decimal(n) }

// Signing out asks for a handover only if the user has no other connected session.
func TestBrowserSignOut(t *testing.T) {
	t.Parallel()
	v := stafftest.NewLive(t)
	s := stafftest.NewScreen(t, v)
	s.SignIn("ana")
	s.WaitFor(`$("#start-here") && !$("#start-here").hidden`)
	s.Click("#start")
	s.WaitFor(`$("#duty").textContent.startsWith("You are on")`)
	n := v.OpenChat("p1", "Gita", "Have you a map of Willowmere from before 1900?")
	m := v.OpenChat("p2", "Jo", "And films?")
	v.Do("ana", &desk.ClaimChat{Chat: n})
	v.Do("ana", &desk.ClaimChat{Chat: m})
	v.Do("ana", &desk.SetContact{Chat: m, Email: "jo@example.org"})

	v.As("ana").PostAndFollow("/sign-out").AssertContains(t, http.StatusOK, "You keep your 2 chats")
	s.Run(`$('form[action="/sign-out"]').requestSubmit()`)
	s.WaitFor(`location.pathname === "/sign-out/chats" && all("select").length === 2`)
	s.CheckLayout("sign-out")
	s.Run(`$("#chat-2").value = "mail", $("#chat-2").form.requestSubmit()`)
	s.WaitFor(`location.pathname === "/sign-in" && document.body.textContent.includes("You are signed out")`)
	if chat := v.Chat(n); chat.State != desk.Waiting {
		t.Errorf("chat state = %s, want waiting", chat.State)
	}
	// Whoever signs in again at once is rung.
	s.SignIn("ana")
	s.WaitFor(`$("#ring") && !$("#ring").hidden && $("#ring").textContent.includes("Gita")`)
}

// Handing over without signing out reassigns chats and tickets and sets the user offline.
func TestBrowserHandOverAndStay(t *testing.T) {
	t.Parallel()
	v := stafftest.NewLive(t, lastingSessions)
	k := v.IngestPatronMail("1", "May I renew?")
	v.Do("ana", &desk.AssignTicket{Ticket: k, To: "ana"})
	s, chats := startShift(t, v, "Gita")
	s.Open("/sign-out/chats")
	s.WaitFor(`$("#duty").textContent.startsWith("You are on")`)
	s.Run(`$("#chat-` + stafftest.Decimal(chats[0]) + `").value = "to:ben", $("#` + ticketField(k) + `").value = "to:lena"`)
	s.Click("[name=stay]")
	s.WaitFor(`location.pathname === "/board" && $(".flash").textContent.includes("You are still signed in.") && $("#duty").textContent.startsWith("You are off")`)
	if chat := v.Chat(chats[0]); chat.State != desk.Waiting || !slices.Equal(chat.Rung, []string{"ben"}) || v.ReadTicket(k).Assignee != "lena" {
		t.Errorf("chat state = %s, ringing for %v, ticket assignee = %q; want waiting, [ben], lena", chat.State, chat.Rung, v.ReadTicket(k).Assignee)
	}
}
