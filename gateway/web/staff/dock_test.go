// SPDX-License-Identifier: Apache-2.0

package staff

import (
	"testing"
	"time"

	"github.com/chromedp/chromedp"

	"refdesk/cluster/desk"
	"refdesk/gateway/web/staff/session"
	"refdesk/gateway/web/webtest"
)

// The status menu sets Online or Offline for a limited time and shows when it ends. Starting a shift
// links to missed chats.
func TestBrowserDutyForATime(t *testing.T) {
	v := newLive(t)
	v.openMissedChat("p1", "Nora", "Is it open?")
	s := newScreen(t, v)
	s.signIn("ana")
	s.waitFor(`$("#lists").dataset.live`) // what is told as a duty begins is for pages that are connected
	s.click("#start")
	s.waitFor(`$("#duty").textContent === "You are online."`)
	s.waitFor(`$("#told a[href='/missed']") && $("#told").textContent.includes("1 missed chat needs following up. See missed chats")`)

	choose := func(what string) {
		s.click("#duty-open")
		s.waitFor(`$("#duty-times").matches(":popover-open")`)
		s.click(`#duty-times [aria-label="` + what + `"]`)
	}

	choose("Online for 2 h")
	s.waitFor(`/^You are online until \d\d:\d\d.$/.test($("#duty").textContent) && /^until \d\d:\d\d$/.test($("#duty-end").innerText)`)
	choose("Offline for 30 min")
	s.waitFor(`/^You are offline until \d\d:\d\d. Chats won’t ring.$/.test($("#duty").textContent)`)
	s.click("#duty-open")
	s.waitFor(`$("#duty-usual").offsetWidth`)
	s.run(`$("#duty-at").value = "17:30"`)
	s.click("#duty-on-until")
	s.waitFor(`$("#duty").textContent.startsWith("You are online until")`)
	if now := v.store.Now(); v.sessionsOf("ana")[0].Show != desk.ShowOnline {
		t.Errorf("at %v she isn't online", now)
	}

	s.click("#duty-open")
	s.click("#duty-usual")
	s.waitFor(`$("#duty").textContent === "You are online." && !$("#duty-end").offsetWidth`)
}

// checkBothWidths checks the page in a narrow and a wide window.
func (s *screen) checkBothWidths(state string) {
	s.t.Helper()
	for _, width := range []int64{360, 1280} {
		s.resize(width, 800)
		s.check(state, width)
	}
}

// The test ring tries the sound, notification and page title, and reports which are off or blocked.
func TestBrowserTestRing(t *testing.T) {
	v := newLive(t)
	s := newScreen(t, v)
	s.Inject(webtest.Axe(t))
	s.signIn("ana")
	s.open("/devices#alerts")
	s.waitFor(`$("#alert-ring").value === "normal"`)
	s.run(`window.Notification = Object.assign(function () {}, {permission: "denied"})`)
	s.click("#alert-test")
	s.waitFor(`all("#alert-results li").length === 3 && document.title.startsWith("(1) Test ring") && Number(document.documentElement.dataset.rang) > 0`)
	if got := s.text(`$("#alert-results").innerText`); !s.evalBool(`$("#alert-results").innerText.includes("Sound: played.") && $("#alert-results .bad").innerText.includes("this browser blocks it. Click the icon")`) {
		t.Errorf("it says %q", got)
	}

	s.checkBothWidths("test ring")
	s.run(`$("#alert-ring").value = "off", $("#alert-ring").dispatchEvent(new Event("change"))`)
	s.click("#alert-test")
	s.waitFor(`$("#alert-results li").textContent === "Sound: you have turned it off above."`)
	s.Do(chromedp.Reload())
	s.waitFor(`$("#alert-ring").value === "off"`)
}

// At 1280 px a docked chat sits beside the ticket, also after a reload. On a phone it starts hidden.
func TestBrowserChatBesideATicket(t *testing.T) {
	v := newLive(t, func(_ *session.Config, d *Deps) { d.Board.SessionGrace = time.Minute })
	n := v.openTicket("Is there a map?", "mia@patron.example")
	chat := v.openChat("p1", "Jo", "Do you have a scanner?")
	v.do("ana", &desk.ClaimChat{Chat: chat})
	s := newScreen(t, v)
	s.Inject(webtest.Axe(t))
	s.Do(chromedp.EmulateViewport(1280, 800))
	s.signIn("ana")
	s.open(ticketURL(n))
	s.click("#dock-chats .chip")
	const apart = `$(".reply-bar").getBoundingClientRect().right <= $("#pane").getBoundingClientRect().left`
	s.waitFor(`$("#pane").offsetWidth && ` + apart)
	s.AccessibleWide("ticket with chat")
	s.run(`sessionStorage.setItem("width", $("main").getBoundingClientRect().width)`)
	s.Do(chromedp.Reload())
	s.waitFor(`$("main") && String($("main").getBoundingClientRect().width) === sessionStorage.getItem("width") && $("#pane").offsetWidth && ` + apart)
	s.Do(chromedp.EmulateViewport(360, 800), chromedp.Reload()) // on a telephone it would cover the ticket
	s.waitFor(`$("#dock-chats .chip") && !$("#pane").offsetWidth`)
	s.Do(chromedp.EmulateViewport(1280, 800), chromedp.Reload())
	s.waitFor(`$("#pane").offsetWidth`)
	s.click("#pane-back")
	s.waitFor(`!$("#pane").offsetWidth && $("main").getBoundingClientRect().width > Number(sessionStorage.getItem("width"))`)
}
