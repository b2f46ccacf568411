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
	t.Parallel()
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

	v.Do("lena", &desk.SendDirectMessage{To: "ana", Body: "Where is the key?"})
	s.WaitFor(`(expire(), $("#latest").textContent.includes("the key")) && ` + offline)
}

func TestBrowserPromiseStaysInTopBarUntilResolved(t *testing.T) {
	t.Parallel()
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

func TestBrowserFailedTransferStaysInTopBar(t *testing.T) {
	t.Parallel()
	v := stafftest.NewLive(t, lastingSessions)
	s, chats := startShift(t, v, "Mia", "Jo")
	s.Inject(manualNoticeTimers)

	const shown = `(expire(), $("#latest").textContent.includes("stays with you"))`
	const removed = `!$("#told").textContent.includes("stays with you") && !` + shown
	offer := func(chat uint64) { v.Do("ana", &desk.TransferChat{Chat: chat, To: "ben"}) }
	write := func(kind desk.ChatMessageKind, text string) {
		v.Do("ana", &desk.PostChatMessage{Chat: chats[0], Kind: kind, Text: text})
	}

	// In the open chat, until the owner writes to the patron.
	offer(chats[0])
	write(desk.TextMessage, "I am passing you to Ben.")
	s.Open("/board")
	s.WaitFor(`$("#pane-lines").textContent.includes("passing you")`)
	s.Run(`document.hasFocus = () => true`)
	v.Do("ben", &desk.DeclineTransfer{Chat: chats[0]})
	s.WaitFor(shown)
	write(desk.NoteMessage, "Who else knows?")
	s.Open("/tickets")
	s.WaitFor(shown)
	write(desk.TextMessage, "I will look myself.")
	s.WaitFor(removed)

	// In another chat, until it moves.
	offer(chats[1])
	v.AdvanceClock(time.Minute)
	s.WaitFor(shown)
	offer(chats[1])
	v.Do("ben", &desk.AcceptTransfer{Chat: chats[1]})
	s.WaitFor(removed)

	// Until the chat ends.
	offer(chats[0])
	v.Do("ben", &desk.DeclineTransfer{Chat: chats[0]})
	s.WaitFor(shown)
	v.Do("ana", &desk.CloseChat{Chat: chats[0], Tags: []string{"renewals"}, Force: true})
	s.WaitFor(removed)

	// The colleague who did not answer gets a routine notification.
	v.Do("ben", &desk.TransferChat{Chat: chats[1], To: "ana"})
	v.AdvanceClock(time.Minute)
	s.WaitFor(`(expire(), $("#told").textContent.includes("no longer offered") && !$("#latest").textContent)`)
}

func TestBrowserNewOfferReplacesFailedTransfer(t *testing.T) {
	t.Parallel()
	v := stafftest.NewLive(t, lastingSessions)
	s, chats := startShift(t, v, "Mia")
	const places = `all("#latest, #told, #pane-lines").filter((e) => e.textContent.includes("has declined")).length`

	v.Do("ana", &desk.TransferChat{Chat: chats[0], To: "ben"})
	v.Do("ben", &desk.DeclineTransfer{Chat: chats[0]})
	s.WaitFor(places + ` === 3`)
	v.Do("ana", &desk.TransferChat{Chat: chats[0], To: "ben"})
	s.WaitFor(places + ` === 0`)

	v.AdvanceClock(time.Minute)
	s.WaitFor(`$("#latest").textContent.includes("stays with you")`)
	v.PostAsPatron("mine0", chats[0], "l2", "Hello?") // refreshes the bell
	s.WaitFor(`$("#list-mine").textContent.includes("Hello?") && ` + places + ` === 0`)
}

func TestBrowserSwitchFollowsDuty(t *testing.T) {
	t.Parallel()
	v := stafftest.NewLive(t, lastingSessions)
	s, _ := startShift(t, v)
	const online = `$("#dock-show :checked").value === "online" && $("#duty").textContent === "You are online."`
	const offline = `$("#dock-show :checked").value === "off" && $("#duty-status").textContent === "Offline"`
	goOff := func(d time.Duration) {
		s.WaitFor(online)
		v.Do("ana", &desk.SetDuty{For: d})
		s.WaitFor(offline)
	}

	goOff(0)
	s.Click("#dock-show label:has([value=online])")

	goOff(time.Minute)
	v.AdvanceClock(time.Minute)

	goOff(time.Hour)
	s.Click("#dock-show label:has([value=off])")
	s.WaitFor(`$("#duty").dataset.state === "gone"`)
	s.Click("#start")
	s.WaitFor(online)
}

func TestBrowserOfflineWithOpenChat(t *testing.T) {
	t.Parallel()
	v := stafftest.NewLive(t, lastingSessions)
	s, _ := startShift(t, v, "Mia")
	s.Resize(1280, 595)
	s.Open(stafftest.TicketURL(v.OpenTicket("Maps", "mia@example.org")))
	assertReadable := func(warning string) {
		s.WaitFor(`$(".chip") && $("#duty").textContent.includes("` + warning + `")`)
		s.Run(`$("#notify").hidden = false, $("#notices").hidePopover()`)
		s.WaitFor(`$("#duty").scrollHeight <= $("#duty").clientHeight`)
	}

	opens := v.Store.Now().Add(48 * time.Hour)
	v.DoAsAdmin(&desk.SetCalendar{Calendar: desk.Calendar{Department: "reference", Open: []desk.Interval{{From: opens, To: opens.Add(time.Hour)}}}})
	assertReadable("Your department is closed until")
	s.Screenshot("closed")

	v.Do("ana", &desk.SetDuty{On: true, For: time.Hour})
	s.WaitFor(`$("#duty").dataset.state === "on"`)
	assertReadable("department is closed until")
	s.Screenshot("online-while-closed")
	v.AdvanceClock(time.Hour)

	open := []desk.Interval{{From: v.Store.Now(), To: v.Store.Now().Add(time.Hour)}}
	v.DoAsAdmin(&desk.SetCalendar{Calendar: desk.Calendar{Department: "reference", Open: open, Shifts: []desk.ShiftInterval{{Staff: "ben", Interval: open[0]}}}})
	assertReadable("not on the rota")
	s.Screenshot("off-shift")

	v.Do("ana", &desk.SetDuty{For: time.Hour})
	assertReadable("offline until")

	s.Click("#dock-show label:has([value=off])")
	s.WaitFor(`$("#duty").dataset.state === "gone"`)
	s.Open("/board")
	s.WaitFor(`$("#end-shift").offsetWidth && $("#start").textContent === "Go online"`)
}

func TestBrowserOutsideOpeningHours(t *testing.T) {
	t.Parallel()
	v := stafftest.NewLive(t, lastingSessions)
	s, _ := startShift(t, v)
	s.Resize(1280, 595)
	opens := v.Store.Now().Add(7 * time.Minute)
	v.DoAsAdmin(&desk.SetCalendar{Calendar: desk.Calendar{Department: "reference", Open: []desk.Interval{{From: opens, To: opens.Add(time.Hour)}}}})
	s.WaitFor(`/^Your department is closed until \d\d:07$/.test($("#shift-status").textContent)`)
	s.WaitFor(`/^Your department is closed until \d\d:07.$/.test($("#duty").textContent)`)

	s.Click("#duty-on")
	s.WaitFor(`$("#shift-status").textContent.startsWith("You are online, but your department is closed until")`)
	s.WaitFor(`$("#duty").textContent.includes("but your department is closed") && $("#duty").offsetWidth > 1`)
	s.WaitFor(`$("#figures").textContent.includes("1 online, closed")`)
	s.Screenshot("online-while-closed")

	v.AdvanceClock(7 * time.Minute)
	s.WaitFor(`$("#shift-status").textContent === "You are online" && !$("#figures").textContent.includes("online, closed")`)
}

func TestBrowserTimerOffersToEndWaitAfterReply(t *testing.T) {
	t.Parallel()
	v := stafftest.NewLive(t, lastingSessions)
	s, chats := startShift(t, v, "Mia")
	v.Do("ana", &desk.PromiseWait{Chat: chats[0], Minutes: 5})
	s.WaitFor(`all("#pane-timer button").length === 1`)
	s.Say("They are upstairs.")
	s.WaitFor(`/left.*End the wait time/s.test($("#pane-timer").innerText)`)
	s.Click("#pane-timer button:last-child")
	s.WaitFor(`$("#pane-timer").hidden`)
}

func TestBrowserMentionIsReadWithItsRoom(t *testing.T) {
	t.Parallel()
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
	t.Parallel()
	v := stafftest.NewLive(t, lastingSessions)
	s, chats := startShift(t, v, "Mia")
	v.Do("ana", &desk.PostChatMessage{Chat: chats[0], Kind: desk.TextMessage, Text: "They are upstairs."})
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
	t.Parallel()
	v := stafftest.NewLive(t, lastingSessions)
	s, chats := startShift(t, v, "Mia")
	n := chats[0]
	const log = `all("#pane-lines .told:not(.claimed)").map((e) => e.textContent).join("|")`

	v.DoAsPatron("mine0", &desk.SetContact{Chat: n, Name: "Mia Roy"})
	v.Do("ana", &desk.PostChatMessage{Chat: n, Kind: desk.TextMessage, Text: "They are upstairs."})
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
	t.Parallel()
	s, _ := startShift(t, stafftest.NewLive(t, lastingSessions))
	s.Click("#duty-open")
	s.Click("#duty-on-for button")
	s.WaitFor(`$("#duty-end").textContent`)
	s.Click("#dock-show label:has([value=off])")
	s.WaitFor(`$("#duty").textContent.startsWith("You are offline.") && !$("#duty-end").textContent`)
}

func TestBrowserHeldNoteNamesButton(t *testing.T) {
	t.Parallel()
	s, _ := startShift(t, stafftest.NewLive(t, lastingSessions), "Mia")
	s.Say("note: rude last time")
	s.WaitFor(`!$("#held").hidden && !$("#held").textContent.includes("!")`)
	clickStep(s, "Save it as a note")
	s.WaitFor(`$("#held").hidden && $("#held-earlier").hidden && $(".staff-note .text")?.textContent === "rude last time"`)
}
