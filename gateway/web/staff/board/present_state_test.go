// SPDX-License-Identifier: Apache-2.0

package board_test

import (
	"testing"
	"time"

	"refdesk/cluster/desk"
	"refdesk/gateway/web/staff/internal/stafftest"
)

// manualNoticeTimers makes the timers of routine notifications wait for a call of expire.
const manualNoticeTimers = `{
	const real = setTimeout, pending = [];
	window.setTimeout = (f, ms) => (ms === 12000 ? -pending.push(f) : real(f, ms));
	window.expire = () => pending.splice(0).forEach((f) => f());
}`

func TestBrowserRoutineNoticeLeavesTopBar(t *testing.T) {
	v := stafftest.NewLive(t, lastingSessions)
	s := stafftest.NewScreen(t, v)
	s.Inject(manualNoticeTimers)
	s.SignIn("ana")
	const offline = `$("#duty").textContent.includes("won’t ring") && $("#duty").offsetWidth > 100`
	s.WaitFor(offline)

	v.Do("lena", &desk.AssignTicket{Ticket: v.OpenTicket("Maps", "mia@example.org"), To: "ana"})
	const shown = `$("#latest").textContent.includes("assigned you")`
	s.WaitFor(shown + " && " + offline)

	s.Run(`$("#latest a").focus(), expire()`)
	s.WaitFor(shown)
	s.Run(`window.unread = $("#notices-new").textContent, $("#latest a").blur(), expire()`)
	s.WaitFor(`$("#latest").textContent === "" && unread && $("#notices-new").textContent === unread`)

	v.Do("lena", &desk.SendMessage{To: "ana", Body: "Where is the key?"})
	s.WaitFor(`(expire(), $("#latest").textContent.includes("the key")) && ` + offline)
}

func TestBrowserPromiseStaysInTopBarUntilResolved(t *testing.T) {
	v := stafftest.NewLive(t, lastingSessions)
	s, chats := startShift(t, v, "Mia", "Jo")
	s.Inject(manualNoticeTimers)
	v.Do("ana", &desk.PromiseWait{Chat: chats[1], Minutes: 1})
	v.AdvanceClock(45 * time.Second)
	const shown = `$("#latest").textContent.includes("Jo in chat 2")`
	s.WaitFor(shown)

	s.Open("/tickets")
	s.WaitFor(`(expire(), ` + shown + `)`)
	v.Do("ana", &desk.PromiseWait{Chat: chats[1], Minutes: 5})
	s.WaitFor("!" + shown)
}

func TestBrowserMentionIsReadWithItsRoom(t *testing.T) {
	v := stafftest.NewLive(t, lastingSessions)
	s, _ := startShift(t, v)
	const room = "/team?room=reference"
	ben := v.As("ben")

	for range 2 { // the first read marker must not cover the second mention
		s.Open("/faqs")
		ben.Post(room, "key", ben.Get(room).Value("key"), "text", "@ana where is the key?")
		s.WaitFor(`$("#latest").textContent.includes("mentioned you")`)
		s.Open(room)
		s.WaitFor(`$("#told").textContent.includes("mentioned you") && !$("#latest").textContent && !$("#notices-new").textContent`)
	}
}

func TestBrowserIdleTimeFollowsChat(t *testing.T) {
	v := stafftest.NewLive(t, lastingSessions)
	s, chats := startShift(t, v, "Mia")
	v.Do("ana", &desk.PostLine{Chat: chats[0], Kind: desk.TextLine, Text: "They are upstairs."})
	v.AdvanceClock(5 * time.Minute)
	const warned = `$("#pane").innerText.split("close automatically").length === 2`
	s.WaitFor(warned)

	s.Open("/board")
	s.WaitFor(warned + ` && /for 5 min.*still there/s.test($("#pane-timer").innerText)`)
	s.CheckLayout("idle")
	v.PostAsPatron("mine0", chats[0], "l2", "Thanks")
	s.WaitFor(`!$("#pane").innerText.includes("close automatically")`)
}

func TestBrowserLogOmitsWhatPaneShows(t *testing.T) {
	v := stafftest.NewLive(t, lastingSessions)
	s, chats := startShift(t, v, "Mia")
	n := chats[0]
	const log = `all("#pane-lines .told:not(.claimed)").map((e) => e.textContent).join("|")`

	v.DoAsPatron("mine0", &desk.SetContact{Chat: n, Name: "Mia Roy"})
	v.Do("ana", &desk.PostLine{Chat: n, Kind: desk.TextLine, Text: "They are upstairs."})
	s.WaitFor(`$("#pane-name").textContent === "Mia Roy" && $("#pane-lines .mine") && ` + log + ` === ""`)

	for _, address := range []string{"mia@example.org", "roy@example.org"} {
		v.DoAsPatron("mine0", &desk.SetContact{Chat: n, Email: address})
		s.WaitFor(log + ` === "The email address is now ` + address + ` (not verified)."`)
	}

	v.Do("ana", &desk.CloseChat{Chat: n, Tags: []string{"renewals"}, Force: true})
	v.DoAsPatron("mine0", &desk.RateChat{Chat: n, Score: 4})
	v.DoAsPatron("mine0", &desk.RateChat{Chat: n, Score: 5, Comment: "Quick"})
	s.WaitFor(`/^[^|]*\|[^|]*5 out of 5\.$/.test(` + log + `) && !` + log + `.includes("earlier events")`)
}

func TestBrowserOfflineDropsEarlierEndTime(t *testing.T) {
	s, _ := startShift(t, stafftest.NewLive(t, lastingSessions))
	s.Click("#duty-open")
	s.Click("#duty-on-for button")
	s.WaitFor(`$("#duty-end").textContent`)
	s.Click("#dock-show label:has([value=off])")
	s.WaitFor(`$("#duty").textContent.startsWith("You are offline.") && !$("#duty-end").textContent`)
}

func TestBrowserHeldNoteNamesButton(t *testing.T) {
	s, _ := startShift(t, stafftest.NewLive(t, lastingSessions), "Mia")
	s.Say("note: rude last time")
	s.WaitFor(`!$("#held").hidden && !$("#held").textContent.includes("!")`)
	clickStep(s, "Save it as a note")
	s.WaitFor(`$("#held").hidden && $("#held-earlier").hidden && $(".staff-note .text")?.textContent === "rude last time"`)
}
