// SPDX-License-Identifier: Apache-2.0

package board_test

import (
	"encoding/json"
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

	"refdesk/cluster/desk"
	"refdesk/gateway/web/staff/internal/stafftest"
)

func TestEndShiftListsHeldTextOfEveryChatOnce(t *testing.T) {
	v := stafftest.NewLive(t)
	for _, owner := range []string{"ana", "ben"} {
		chat := v.OpenChat("of-"+owner, "Mia", "Is my fine paid?")
		v.Do(owner, &desk.ClaimChat{Chat: chat})
		v.Do("ana", &desk.HoldText{Chat: chat, Text: "Held in the chat of " + owner, Why: "slip"})
	}
	waiting := v.OpenChat("waiting", "Leo", "Are you open?")
	v.Do("ana", &desk.HoldText{Chat: waiting, Text: "Held in passing", Why: "slip"})
	v.Do("ana", &desk.SetAsideHeldText{Chat: waiting})

	page := v.As("ana").Get("/sign-out/chats").Text()
	for _, text := range []string{"Held in the chat of ana", "Held in the chat of ben", "Held in passing"} {
		if got := strings.Count(page, text); got != 1 {
			t.Errorf("%q is listed %d times, want 1", text, got)
		}
	}
	if page := v.As("ben").Get("/sign-out/chats").Text(); strings.Contains(page, "Held in") {
		t.Errorf("a colleague's page lists the held text: %s", page)
	}

	v.AdvanceClock(11 * time.Minute)
	if page := v.As("ana").Get("/sign-out/chats").Text(); strings.Contains(page, "Held in") {
		t.Errorf("the page lists expired text: %s", page)
	}
}

func TestBrowserEndShiftListsDraftsAndTakesNotes(t *testing.T) {
	t.Parallel()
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
	s.Click("[data-local] button")
	s.CheckLayout("end-shift-drafts")
	s.Click("[name=stay]")
	s.WaitFor(`location.pathname === "/board" && $("#list-waiting")?.textContent.includes("from Ana")`)

	s.Run(`window.confirm = () => false, $('form[action="/sign-out"]').requestSubmit()`)
	s.WaitFor(`location.pathname === "/sign-in"`)

	for chat, want := range map[uint64]bool{mia: true, leo: false} {
		if got := v.Transcript(chat); slices.Contains(got, "note: 2 maps are ordered\n\nUnsent draft: Half typed") != want {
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
		t.Errorf("messages = %q, want %q", got, want)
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
	p.AssertContains(t, http.StatusOK, "reopen ticket "+stafftest.Decimal(ticket))
	if !strings.Contains(p.Body, `value="queue" selected`) {
		t.Error("ending the chat is not preselected")
	}
}

// draftWithFiles gives Ana a ticket with a draft reply (map.pdf) and a draft note without text (plan.pdf).
func draftWithFiles(t *testing.T, l *stafftest.Library) (ticket uint64, files []string) {
	t.Helper()
	ticket = l.OpenTicket("Do you have it?", "kim@patron.example")
	l.Do("ana", &desk.AssignTicket{Ticket: ticket, To: "ana"})
	ana := l.As("ana")
	url := stafftest.TicketURL(ticket)

	for _, name := range []string{"map", "plan"} {
		var upload struct{ File string }
		if err := json.Unmarshal([]byte(ana.Upload("/tickets/new/files", "file-key-"+name, name+".pdf", "%PDF-1.7").Body), &upload); err != nil {
			t.Fatal(err)
		}
		files = append(files, upload.File)
	}

	ana.Post(url+"/kept", "text", "Dear Kim", "cc", "tutor@patron.example", "file", files[0], "note-file", files[1])
	return ticket, files
}

func TestBrowserEndShiftHandsOverWholeDrafts(t *testing.T) {
	t.Parallel()
	v := stafftest.NewLive(t, lastingSessions)
	s, mia, _, open := twoChats(t, v)
	ticket, _ := draftWithFiles(t, v.Library)
	open(mia)
	s.Press("Half typed")
	s.Click("#end-shift")
	s.WaitFor(`all("#unsent-list button").length === 3`)

	s.Run(`window.confirm = (text) => ((window.asked = text), false), $("#hand-over-form").requestSubmit()`)
	s.WaitFor(`window.asked`)

	// The menu's Sign out does not save the notes, so it still asks.
	s.Run(`window.asked = "", all("#unsent-list button").forEach((b) => b.click()), $('form[action="/sign-out"]').requestSubmit()`)
	s.WaitFor(`window.asked`)

	s.Run(`$("#hand-over-form").requestSubmit()`)
	s.WaitFor(`location.pathname === "/sign-in"`)
	v.As("lena").Get(stafftest.TicketURL(ticket)).AssertContains(t, http.StatusOK,
		"Unsent draft: Dear Kim", "tutor@patron.example", "map.pdf", "Unsent draft (internal note)", "plan.pdf")
}

func TestEndShiftAttachesOnlyTickedFiles(t *testing.T) {
	l := stafftest.NewLibrary(t)
	ticket, files := draftWithFiles(t, l)
	ana := l.As("ana")
	note := "note-ticket-" + stafftest.Decimal(ticket)

	p := ana.Post("/sign-out/chats", note, "", "files-"+note, files[0], "files-"+note, "gone")
	p.AssertContains(t, http.StatusUnprocessableEntity, "no longer available", "Your shift has not ended")
	if !strings.Contains(p.Body, files[0]+`" checked`) {
		t.Error("the refused form lost its ticked file")
	}

	ana.Post("/sign-out/chats", note, "", "files-"+note, files[0])
	p = l.As("lena").Get(stafftest.TicketURL(ticket))
	p.AssertContains(t, http.StatusOK, "map.pdf")
	for _, unwanted := range []string{"plan.pdf", "is writing"} {
		if strings.Contains(p.Body, unwanted) {
			t.Errorf("the colleague sees %q", unwanted)
		}
	}

	// Ana has kept the ticket, and can still send the file.
	l.Do("ana", &desk.ReplyWithFiles{Reply: desk.ReplyTicket{Ticket: ticket, Text: "Dear Kim"}, Files: files[:1]})
}

func TestBrowserIgnoredClaimIsExplained(t *testing.T) {
	t.Parallel()
	v := stafftest.NewLive(t, lastingSessions)
	s, mia, _, open := twoChats(t, v)
	open(mia)

	// The event predates the button, however slow the machine is.
	s.Run(`void (window.early = new MouseEvent("click", {bubbles: true, cancelable: true, detail: 1}))`)
	v.OpenChat("p3", "Tom", "Are you open?")
	s.WaitFor(`$("#list-waiting li .take")`)
	s.Run(`$("#list-waiting li .take").dispatchEvent(window.early), window.warned = $(".ignored-click")?.checkVisibility()`)
	s.WaitFor(`window.warned`)

	s.Click("#list-waiting li .take")
	s.WaitFor(`$("#pane-title").textContent.includes("Tom") && !$(".ignored-click")`)
}
