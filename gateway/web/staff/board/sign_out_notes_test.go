// SPDX-License-Identifier: Apache-2.0

package board_test

import (
	"net/http"
	"slices"
	"strings"
	"testing"

	"refdesk/cluster/desk"
	"refdesk/gateway/web/staff/internal/stafftest"
)

func TestBrowserEndShiftListsDraftsAndTakesNotes(t *testing.T) {
	v := stafftest.NewLive(t, lastingSessions)
	s, mia, leo, open := twoChats(t, v)
	ticket := v.OpenTicket("Do you have it?", "kim@patron.example")
	v.Do("ana", &desk.AssignTicket{Ticket: ticket, To: "ana"})
	v.As("ana").Post(stafftest.TicketURL(ticket)+"/kept", "text", "Dear Kim")
	v.Do("ana", &desk.HoldText{Chat: leo, Text: "Held back", Why: "slip"})
	open(mia)
	s.Press("Half typed")
	s.WaitFor(stafftest.WarnsOnLeave) // closing the tab would lose it, but following a link does not

	s.Click("#end-shift")
	s.WaitFor(`["Dear Kim", "Held back", "Half typed"].every((text) => $("#unsent").innerText.includes(text))`)
	s.TypeIn("[name=note-chat-"+stafftest.Decimal(mia)+"]", "2 maps are ordered")
	s.TypeIn("[name^=note-ticket]", "Ask the archive")
	s.TypeIn("[name^=ticket]", "to:lena")
	s.WaitFor(`all("#unsent-list button").length === 3`)
	s.Click("[data-field^=ticket] button")
	s.Click("[data-field^=ticket] button")
	s.WaitFor(`$("[name^=note-ticket]").value === "Ask the archive\n\nUnsent draft: Dear Kim"`)
	s.CheckLayout("end-shift-drafts")
	s.Click("[name=stay]")
	s.WaitFor(`location.pathname === "/board" && $("#list-waiting")?.textContent.includes("from Ana")`)

	for chat, want := range map[uint64]bool{mia: true, leo: false} {
		if got := v.Transcript(chat); slices.Contains(got, "note: 2 maps are ordered") != want {
			t.Errorf("chat %d = %q, want the note: %v", chat, got, want)
		}
	}
	v.As("lena").Get(stafftest.TicketURL(ticket)).AssertContains(t, http.StatusOK, "has an unsent draft", "Ask the archive", "Unsent draft: Dear Kim")
	v.As("ana").Get(stafftest.TicketURL(ticket)).AssertContains(t, http.StatusOK, "Dear Kim")
}

func TestRefusedEndShiftKeepsNotes(t *testing.T) {
	l := stafftest.NewLibrary(t)
	n := l.OpenChat("p1", "Mia", "Where is it?")
	l.Do("ana", &desk.ClaimChat{Chat: n})
	ana := l.As("ana")
	field := "chat-" + stafftest.Decimal(n)

	tooLong := strings.Repeat("x", desk.MaxText+1)
	ana.Post("/sign-out/chats", "note-"+field, tooLong).AssertContains(t, http.StatusUnprocessableEntity, "Your shift has not ended", tooLong)

	key := ana.Get("/sign-out/chats").Value("key")
	for range 2 {
		ana.Post("/sign-out/chats", "key", key, "note-"+field, "Shelf 4", field, "to:nobody").AssertContains(t, http.StatusConflict, "Your notes were saved")
	}
	if got, want := l.Transcript(n)[1:], []string{"note: Shelf 4"}; !slices.Equal(got, want) {
		t.Errorf("lines = %q, want %q", got, want)
	}
}

func TestEndShiftDoesNotPreselectReopeningATicket(t *testing.T) {
	l := stafftest.NewLibrary(t)
	n := l.OpenChat("p1", "Mia", "Where is it?")
	l.Do("ana", &desk.ClaimChat{Chat: n})
	l.Do("ana", &desk.SetContact{Chat: n, Email: "mia@patron.example"})
	ticket := l.Do("ana", &desk.OpenTicket{Chat: n}).Ticket
	l.Do("ana", &desk.ReplyTicket{Ticket: ticket, Text: "Upstairs.", State: desk.TicketClosed})
	l.DoAsPatron("p1", &desk.LeaveChat{Chat: n})

	p := l.As("ana").Get("/sign-out/chats")
	p.AssertContains(t, http.StatusOK, "leave ticket "+stafftest.Decimal(ticket)+" open")
	if !strings.Contains(p.Body, `value="queue" selected`) {
		t.Error("ending the chat is not preselected")
	}
}
