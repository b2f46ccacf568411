// SPDX-License-Identifier: Apache-2.0

package board_test

import (
	"testing"
	"time"

	"github.com/chromedp/chromedp"

	"refdesk/cluster/desk"
	"refdesk/gateway/web/staff"
	"refdesk/gateway/web/staff/internal/stafftest"
	"refdesk/gateway/web/staff/session"
	"refdesk/gateway/web/webtest"
)

// The status menu sets Online or Offline for a limited time and shows when it ends. Starting a shift
// links to missed chats.
func TestBrowserDutyForATime(t *testing.T) {
	t.Parallel()
	v := stafftest.NewLive(t)
	v.OpenMissedChat("p1", "Nora", "Is it open?")
	s := stafftest.NewScreen(t, v)
	s.SignIn("ana")
	s.WaitFor(`$("#lists").dataset.live`) // what is told as a duty begins is for pages that are connected
	s.Click("#start")
	s.WaitFor(`$("#duty").textContent === "You are online."`)
	s.WaitFor(`$("#told a[href='/missed']") && $("#told").textContent.includes("1 missed chat needs following up. See missed chats")`)

	choose := func(what string) {
		s.Click("#duty-open")
		s.WaitFor(`$("#duty-times").matches(":popover-open")`)
		s.Click(`#duty-times [aria-label="` + what + `"]`)
	}

	choose("Online for 2 h")
	s.WaitFor(`/^You are online until \d\d:\d\d.$/.test($("#duty").textContent) && /^until \d\d:\d\d$/.test($("#duty-end").innerText)`)
	choose("Offline for 30 min")
	s.WaitFor(`/^You are offline until \d\d:\d\d. Chats won’t ring.$/.test($("#duty").textContent)`)
	s.Click("#duty-open")
	s.WaitFor(`$("#duty-usual").offsetWidth`)
	s.Run(`$("#duty-at").value = "17:30"`)
	s.Click("#duty-on-until")
	s.WaitFor(`$("#duty").textContent.startsWith("You are online until")`)
	if now := v.Store.Now(); v.SessionsOf("ana")[0].Show != desk.ShowOnline {
		t.Errorf("Ana is not online at %v", now)
	}

	s.Click("#duty-open")
	s.Click("#duty-usual")
	s.WaitFor(`$("#duty").textContent === "You are online." && !$("#duty-end").offsetWidth`)
}

// The test ring tries the sound, notification and page title, and reports which are off or blocked.
func TestBrowserTestRing(t *testing.T) {
	t.Parallel()
	v := stafftest.NewLive(t)
	s := stafftest.NewScreen(t, v)
	s.Inject(webtest.Axe(t))
	s.SignIn("ana")
	s.Open("/devices#alerts")
	s.WaitFor(`$("#alert-ring").value === "normal"`)
	s.Run(`window.Notification = Object.assign(function () {}, {permission: "denied"})`)
	s.Click("#alert-test")
	s.WaitFor(`all("#alert-results li").length === 3 && document.title.startsWith("(1) Test ring") && Number(document.documentElement.dataset.rang) > 0`)
	if got := s.Text(`$("#alert-results").innerText`); !s.EvalBool(`$("#alert-results").innerText.includes("Sound: played.") && $("#alert-results .bad").innerText.includes("this browser blocks it. Click the icon")`) {
		t.Errorf("test ring result = %q, want sound played and notifications blocked", got)
	}

	s.CheckBothWidths("test ring")
	s.Run(`$("#alert-ring").value = "off", $("#alert-ring").dispatchEvent(new Event("change"))`)
	s.Click("#alert-test")
	s.WaitFor(`$("#alert-results li").textContent === "Sound: you have turned it off above."`)
	s.Do(chromedp.Reload())
	s.WaitFor(`$("#alert-ring").value === "off"`)
}

// At 1280 px a docked chat sits beside the ticket, also after a reload. On a phone it starts hidden.
func TestBrowserChatBesideATicket(t *testing.T) {
	t.Parallel()
	v := stafftest.NewLive(t, func(_ *session.Config, d *staff.Deps) { d.Board.SessionGrace = time.Minute })
	n := v.OpenTicket("Is there a map?", "mia@patron.example")
	chat := v.OpenChat("p1", "Jo", "Do you have a scanner?")
	v.Do("ana", &desk.ClaimChat{Chat: chat})
	s := stafftest.NewScreen(t, v)
	s.Inject(webtest.Axe(t))
	s.Do(chromedp.EmulateViewport(1280, 800))
	s.SignIn("ana")
	s.Open(stafftest.TicketURL(n))
	s.Click("#dock-chats .chip")
	const apart = `$(".reply-bar").getBoundingClientRect().right <= $("#pane").getBoundingClientRect().left`
	s.WaitFor(`$("#pane").offsetWidth && ` + apart)
	s.AccessibleWide("ticket with chat")
	s.Run(`sessionStorage.setItem("width", $("main").getBoundingClientRect().width)`)
	s.Do(chromedp.Reload())
	s.WaitFor(`$("main") && String($("main").getBoundingClientRect().width) === sessionStorage.getItem("width") && $("#pane").offsetWidth && ` + apart)
	s.Do(chromedp.EmulateViewport(360, 800), chromedp.Reload()) // on a telephone it would cover the ticket
	s.WaitFor(`$("#dock-chats .chip") && !$("#pane").offsetWidth`)
	s.Do(chromedp.EmulateViewport(1280, 800), chromedp.Reload())
	s.WaitFor(`$("#pane").offsetWidth`)
	s.Click("#pane-back")
	s.WaitFor(`!$("#pane").offsetWidth && $("main").getBoundingClientRect().width > Number(sessionStorage.getItem("width"))`)
}
