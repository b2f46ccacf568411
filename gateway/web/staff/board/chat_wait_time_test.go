// SPDX-License-Identifier: Apache-2.0

package board_test

import (
	"testing"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/rota"
	"refdesk/gateway/web/staff"
	"refdesk/gateway/web/staff/internal/stafftest"
	"refdesk/gateway/web/staff/session"
)

// The chat list and the dock show each patron's wait, longest first. Opening a chat does not reset it.
func TestBrowserWhoseTurn(t *testing.T) {
	t.Parallel()
	v := stafftest.NewLive(t, func(_ *session.Config, d *staff.Deps) { d.Board.SessionGrace = time.Minute })
	mia := v.OpenChat("p1", "Mia", "Where are the maps?")
	v.AdvanceClock(time.Minute)
	jo := v.OpenChat("p2", "Jo", "Do you have a scanner?")
	v.Do("ana", &desk.ClaimChat{Chat: jo})
	v.AdvanceClock(2 * time.Minute)
	v.Do("ana", &desk.ClaimChat{Chat: mia})
	s := stafftest.NewScreen(t, v)
	s.SignIn("ana")
	const turns = `all("#list-mine .chat-row").map((a) => a.querySelector(".who").textContent + ": " + a.querySelector(".when").textContent).join(", ")`
	s.WaitFor(turns + ` === "1 Mia: 3 min, 2 Jo: 2 min"`)
	s.Click(`#list-mine [data-chat="1"]`) // to look is no answer
	s.WaitFor(`document.activeElement === $("#pane-text") && ` + turns + ` === "1 Mia: 3 min, 2 Jo: 2 min"`)
	s.CheckLayout("turns")
	s.Say("On the third floor.")
	s.WaitFor(turns + ` === "2 Jo: 2 min, 1 Mia: "`)
	v.PostAsPatron("p1", mia, "l2", "Thank you. And the atlases?")
	v.AdvanceClock(time.Minute)
	v.Do("ana", &desk.PostChatMessage{Chat: jo, Kind: desk.TextMessage, Text: "Yes, beside the lifts."})
	s.WaitFor(turns + ` === "1 Mia: 1 min, 2 Jo: "`)
	s.Open("/tickets")
	s.WaitFor(`all("#dock-chats .chip").map((b) => b.querySelector(".who").textContent + b.querySelector(".when").textContent).join(", ") === "1 Mia1 min, 2 Jo"`)
	s.CheckLayout("turns-dock")
}

// The operator is reminded before a promised wait ends, even in another chat. When it expires,
// colleagues are asked to take over.
func TestBrowserPromise(t *testing.T) {
	t.Parallel()
	v := stafftest.NewLive(t, func(_ *session.Config, d *staff.Deps) { d.Board.SessionGrace = time.Minute })
	mia := v.OpenChat("p1", "Mia", "Where are the maps?")
	jo := v.OpenChat("p2", "Jo", "Do you have a scanner?")
	s := stafftest.NewScreen(t, v)
	s.SignIn("ana")
	s.Click("#start")
	s.WaitFor(`$("#duty").textContent.startsWith("You are on")`)
	lena := v.OpenBoard(v.Session("lena"), stafftest.Object{"show": "online"})
	v.Do("ana", &desk.ClaimChat{Chat: mia})
	v.Do("ana", &desk.ClaimChat{Chat: jo})
	s.WaitFor(`all("#list-mine .chat-row").length === 2`)
	s.Click("#list-mine [data-chat='1']")
	s.Click("#pane-do summary")
	s.Click("[data-command=wait]")
	s.WaitFor(`$("dialog[open] input")`)
	s.Run(`$("dialog[open] input").value = "1"`)
	s.Click("dialog[open] .main")
	s.WaitFor(`$("#list-mine [data-chat='1'] .when").textContent.includes(" left")`)
	s.Open("/tickets")
	openChip(s, 2)
	s.WaitFor(`$("#pane-title").textContent === "2 Jo"`)
	s.Run(`document.body.click(), window.rang0 = Number(document.documentElement.dataset.rang || 0)`)
	s.Click("#pane-text") // lets the sound out
	s.WaitFor(`$("#sound").hidden`)
	v.AdvanceClock(45 * time.Second)
	s.WaitFor(`$("#latest").textContent.startsWith("The time you gave Mia in chat 1 is nearly up.") && Number(document.documentElement.dataset.rang) > window.rang0`)
	s.WaitFor(`$("#dock-chats [data-chat='1'] .when.long").textContent.endsWith(" left")`)
	s.CheckLayout("promise")
	s.Click("#latest a") // leads to the chat, here
	s.WaitFor(`$("#pane-title").textContent === "1 Mia" && location.pathname === "/tickets" && $("#pane-timer button").textContent === "Give a wait time"`)
	v.AdvanceClock(15 * time.Second)
	s.WaitFor(`$("#pane-lines").textContent.includes("They have been told, and Ben has been asked to take over.")`)
	v.Do("ben", &desk.DeclineTransfer{Chat: mia}) // then the next one is asked
	lena.Send(stafftest.Object{"type": "run", "id": "accept-01", "chat": mia, "command": "accept", "values": stafftest.Object{}})
	lena.Answer("accept-01")
	if chat := v.Chat(mia); chat.Owner != "lena" {
		t.Errorf("chat owner = %s, want lena", chat.Owner)
	}
}

func TestBrowserQuickWaitAndPreview(t *testing.T) {
	t.Parallel()
	v := stafftest.NewLive(t)
	n := v.OpenChat("p1", "Mia", "Where are the maps?")
	v.Do("ana", &desk.ClaimChat{Chat: n})
	s := stafftest.NewScreen(t, v)
	s.SignIn("ana")
	s.Click(`#list-mine [data-chat="1"]`)
	s.Click(`#quick-wait [value="5"]`)
	s.WaitFor(`$("#pane-lines").textContent.includes("about 5 minutes") && $("#quick-wait").hidden`)

	v.Do("ana", &desk.PostChatMessage{Chat: n, Kind: desk.TextMessage, Text: "Upstairs."})
	v.Do("ana", &desk.PostChatMessage{Chat: n, Kind: desk.NoteMessage, Text: "Room 3 is locked."})
	s.WaitFor(`$("#pane-lines .staff-note") && $("#list-mine .said").textContent === "You: Upstairs."`)

	v.PostAsPatron("p1", n, "l2", "Which room?")
	s.WaitFor(`$("#list-mine .said").textContent === "Which room?" && $("#quick-wait").hidden`)
}

// The reason for a transfer appears in the chat as an internal note. The test also checks that the
// rota shows a holiday as closed.
func TestBrowserTransferReason(t *testing.T) {
	t.Parallel()
	v := stafftest.NewLive(t)
	n := v.OpenChat("p1", "Mia", "Where are the maps?")
	v.Do("ana", &desk.ClaimChat{Chat: n})
	s := stafftest.NewScreen(t, v)
	s.SignIn("ana")
	s.WaitFor(`$("#list-mine .chat-row")`)
	s.Run(`$("#list-mine .chat-row").click()`)
	s.Click("[data-command=transfer]")
	s.WaitFor(`$("dialog[open] select option[value=ben]")`)
	s.Run(`$("dialog[open] select").value = "ben", $("dialog[open] input").value = "knows the old maps"`)
	s.Click("dialog[open] .main")
	s.WaitFor(`$("#pane-lines .staff-note .text").textContent === "For Ben: knows the old maps" && $("#pane-facts").textContent.includes("offered to Ben")`)

	// The rota of the same week says on which day nobody is there, whatever the shifts are.
	v.DoAsAdmin(&desk.SetDepartment{Department: desk.Department{
		ID:      "reference",
		Name:    "Reference",
		Default: true,
		Hours:   rota.AlwaysOpen(),
	}})
	v.DoAsAdmin(&desk.SetSpecialHours{Department: "reference", Text: "9 September 2026 Staff day"})
	v.DoAsAdmin(&desk.SetRota{Department: "reference", Shifts: []desk.Shift{{Staff: "ana", Days: 127, Every: 1, From: 540, To: 780}}})
	s.Open("/rota/reference")
	s.WaitFor(`all(".calendar section").length === 7`)
	if got := s.Text(`all(".calendar ul")[2].textContent.trim()`); got != "Closed" {
		t.Errorf("calendar entry for the staff day = %q, want Closed", got)
	}
}

// After a promised wait expires, the patron counts as waiting until the next reply, even if staff
// wrote last.
func TestExpiredPromise(t *testing.T) {
	v := stafftest.NewLive(t)
	n := v.OpenChat("p1", "Greg", "Have you got it?")
	v.Do("ana", &desk.ClaimChat{Chat: n})
	v.Do("ana", &desk.PostChatMessage{Chat: n, Kind: desk.TextMessage, Text: "Let me look."})
	v.Do("ana", &desk.PromiseWait{Chat: n, Minutes: 1})

	waits := func() (w desk.Waiter) {
		chat := v.Chat(n)
		v.Read(func(rd desk.Reader) error {
			w = rd.Waiter(chat)
			return nil
		})
		return w
	}

	if w := waits(); w.Since != 0 {
		t.Errorf("wait within the promised time = %v, want none", w)
	}

	v.AdvanceClock(90 * time.Second)
	if w := waits(); w.Since != v.Chat(n).Opened || w.For != "ana" {
		t.Errorf("wait after the promised time = %v, want one for ana since the chat opened", w)
	}

	v.Do("ana", &desk.PostChatMessage{Chat: n, Kind: desk.TextMessage, Text: "Yes, on shelf 12."})
	if w := waits(); w.Since != 0 {
		t.Errorf("wait after the reply = %v, want none", w)
	}
}
