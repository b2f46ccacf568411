// SPDX-License-Identifier: Apache-2.0

package board_test

import (
	"fmt"
	"testing"
	"time"

	"refdesk/cluster/desk"
	"refdesk/gateway/web/staff/internal/stafftest"
)

func TestBrowserLogStatesEventsOnce(t *testing.T) {
	t.Parallel()
	v := stafftest.NewLive(t, lastingSessions)
	v.OpenBoard(v.Session("ben"), stafftest.Object{"show": "online"}).WaitFor("board")
	s, chats := startShift(t, v, "Mia")
	s.Click(`#quick-wait [value="5"]`)
	s.Say("!transfer ben Maps")
	s.WaitFor(`/For Ben: Maps.*is offered to Ben/.test($("#pane-lines").textContent)`)

	v.AdvanceClock(time.Second)
	v.Do("ben", &desk.AcceptTransfer{Chat: chats[0]})
	s.WaitFor(`all("#pane-lines .told .text").map((e) => e.textContent).join("|") === "Please give us about 5 minutes.|Ben claimed this chat"`)
}

func TestBrowserQuestionLeavesTopBarWithItsChat(t *testing.T) {
	t.Parallel()
	v := stafftest.NewLive(t, lastingSessions)
	n := v.OpenChat("p1", "Mia", "Hello?")
	v.Do("ben", &desk.ClaimChat{Chat: n})
	s, _ := startShift(t, v)
	v.Do("ben", &desk.SendDirectMessage{To: "ana", ID: desk.QuestionID(n, "q"), Body: "Which floor?"})
	s.WaitFor(`$("#latest").textContent.includes("Which floor?")`)

	const onlyInBell = `$("#told").textContent.includes("Which floor?") && !$("#latest").textContent.includes("Which floor?")`
	v.Do("ben", &desk.CloseChat{Chat: n, Tags: []string{"renewals"}})
	s.WaitFor(onlyInBell)
	s.Open("/tickets")
	s.WaitFor(onlyInBell)
}

func TestBrowserIsNotOnlineWithoutConnection(t *testing.T) {
	t.Parallel()
	s := stafftest.NewScreen(t, stafftest.NewLive(t, lastingSessions))
	s.Inject(`window.WebSocket = class extends WebSocket {
		constructor(url, protocol) { super(url + (sessionStorage.suffix ?? ""), protocol); window.socket = this }
	}`)
	s.SignIn("ana")
	s.Click("#start")
	const online = `document.body.textContent.includes("You are online")`
	s.WaitFor(online)

	s.Run(`sessionStorage.suffix = "-missing", socket.close()`)
	s.WaitFor(`$("#dock-link").textContent && !` + online)
	s.Open("/board")
	s.WaitFor(`$("#dock-link").textContent && !` + online)

	s.Run(`sessionStorage.suffix = ""`)
	s.WaitFor(online)
}

func TestBrowserOnlineUntilUsesLibraryZone(t *testing.T) {
	t.Parallel()
	s := stafftest.NewScreen(t, stafftest.NewLive(t, lastingSessions))
	s.SetTimeZone("Asia/Kolkata")
	s.Inject(`Date.now = () => 1e12`) // the browser's clock is wrong, and stands still like the desk's
	s.SignIn("ana")
	s.Click("#duty-open")
	s.Run(`$("#duty-at").value = "13:00"`)
	s.Click("#duty-on-until")
	s.WaitFor(`$("#duty").textContent === "You are online until 13:00."`)
}

func TestBrowserHomeWithoutDepartment(t *testing.T) {
	t.Parallel()
	s := stafftest.NewScreen(t, stafftest.NewLive(t))
	s.SignIn("rosa")
	s.WaitFor(`/not in a department\s+Chats won’t ring\. \w/.test($("#start-here").innerText) && $("#duty").offsetWidth <= 1`)
}

func TestBrowserEndShiftButtonStaysInView(t *testing.T) {
	t.Parallel()
	v := stafftest.NewLive(t, lastingSessions)
	s, chats := startShift(t, v, "Mia", "Jo", "Kim", "Lee")
	for i, n := range chats {
		v.DoAsPatron(fmt.Sprint("mine", i), &desk.LeaveChat{Chat: n})
	}

	s.Resize(1366, 700)
	s.Open("/sign-out/chats")
	s.WaitInView("end-shift", "#hand-over-form .main")
}

func TestBrowserWaitTimerFollowsChat(t *testing.T) {
	t.Parallel()
	v := stafftest.NewLive(t, lastingSessions)
	s, _ := startShift(t, v, "Mia")
	const promised = `/Promised answer: .* left.*Give a wait time/s.test($("#pane-log").innerText)`
	s.Say("!wait 1 1")
	s.WaitFor(promised)

	v.AdvanceClock(45 * time.Second)
	s.WaitFor(promised + ` && !$("#pane-lines").textContent.includes("nearly up")`)
	s.Say("They are upstairs.")
	s.WaitFor(`!` + promised)
}

func TestBrowserCloseDialogEndsWhenTransferIsAccepted(t *testing.T) {
	t.Parallel()
	v := stafftest.NewLive(t, lastingSessions)
	v.OpenBoard(v.Session("ben"), stafftest.Object{"show": "online"}).WaitFor("board")
	s, chats := startShift(t, v, "Mia")
	v.Do("ana", &desk.TransferChat{Chat: chats[0], To: "ben"})
	s.Choose("close")
	s.WaitFor(`$("dialog[open]")?.textContent.includes("Ben has not accepted")`)

	v.Do("ben", &desk.AcceptTransfer{Chat: chats[0]})
	s.WaitFor(`!$("dialog[open]") && $("#pane-lines").textContent.includes("Ben claimed this chat")`)
}
