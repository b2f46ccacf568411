// SPDX-License-Identifier: Apache-2.0

package board_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/chromedp/chromedp"

	"refdesk/cluster/desk"
	"refdesk/gateway/web/staff/internal/stafftest"
	"refdesk/gateway/web/webtest"
)

// expireHeld moves the clock past the lifetime of held texts, without ending any chat.
func expireHeld(v *stafftest.Live) { v.Store.Jump(10*time.Minute + time.Second) }

// waitForNotSent waits until the notifications about unsent text are exactly those given, newest first.
func waitForNotSent(s *stafftest.Screen, want ...string) {
	s.T.Helper()
	const listed = `all("#told li > span").map((e) => e.textContent).filter((text) => text.startsWith("Not sent")).join("|")`
	s.WaitFor(fmt.Sprintf(`%s === %q`, listed, strings.Join(want, "|")))
}

func notSent(chat uint64, text string) string {
	return fmt.Sprintf("Not sent in chat %d: “%s”", chat, text)
}

func TestHeldFrameListsOwnTextsUntilTheyExpire(t *testing.T) {
	v := stafftest.NewLive(t, lastingSessions)
	chat := v.OpenChat("p1", "Mia", "Is my fine paid?")
	v.Do("ana", &desk.ClaimChat{Chat: chat})
	v.Do("ben", &desk.HoldText{Chat: chat, Text: "Ben's remark", Why: "slip"})
	isEmpty := stafftest.Has("held", nil)

	page := v.OpenBoard(v.Session("ana"), nil)
	if first := page.WaitFor("held"); !isEmpty(first) {
		t.Errorf("first list = %v, want it empty", first)
	}
	v.Do("ana", &desk.HoldText{Chat: chat, Text: "Hi Leo", Why: "slip"})
	if list := fmt.Sprint(page.WaitFor("held")); !strings.Contains(list, "Hi Leo") || strings.Contains(list, "remark") {
		t.Errorf("list = %s, want only Ana's text", list)
	}

	expireHeld(v)
	page.Send(stafftest.Object{"type": "form", "id": "form-0001", "chat": chat, "command": "send"})
	if text := fmt.Sprint(page.WaitFor("error")["text"]); !strings.Contains(text, "held messages expire") {
		t.Errorf("answer to Send to patron = %q, want it to name the expiry", text)
	}
	page.WaitFor("held", isEmpty)
}

func TestBrowserExpiredHeldTextIsQuotedOnce(t *testing.T) {
	t.Parallel()
	v := stafftest.NewLive(t, lastingSessions)
	s, mia, leo, open := twoChats(t, v)
	open(mia)
	s.Say("Hi Leo")
	s.WaitFor(`!$("#held").hidden`)
	open(leo)
	s.Open("/board") // this page never opens Mia's chat
	s.Click("#pane-text")
	s.Say("Hi Mia")
	s.WaitFor(`!$("#held").hidden`)
	s.Say("Hi Mia, again")
	s.WaitFor(`!$("#held-earlier").hidden && $("#held-text").textContent === "Hi Mia, again"`)
	waitForNotSent(s)

	expireHeld(v)
	want := []string{notSent(leo, "Hi Mia"), notSent(leo, "Hi Mia, again"), notSent(mia, "Hi Leo")}
	waitForNotSent(s, want...)
	s.WaitFor(`$("#held").hidden && $("#held-earlier").hidden && $("#pane-text").value === "" && !$("#told li button")`)
	s.WaitFor(`$("#latest").textContent.startsWith("Not sent in chat") && all("#pane-lines .told.bad").length === 1`)
	s.CheckLayout("held-expired")

	s.Open("/board")
	v.Do("ana", &desk.HoldText{Chat: leo, Text: "Later", Why: "slip"})
	s.WaitFor(`$("#held-text").textContent === "Later"`)
	waitForNotSent(s, want...)
	s.Run(`window.confirm = (text) => (window.asked = text, false), $('form[action="/sign-out"]').requestSubmit()`)
	s.WaitFor(`window.asked?.includes("Notifications")`)
}

// Each row ends a held text. Another text, which does expire, shows that the page has dealt with both.
func TestBrowserEndedHeldTextIsNotQuoted(t *testing.T) {
	t.Parallel()
	inOtherTab := func(button string) func(*stafftest.Screen, uint64) {
		return func(s *stafftest.Screen, chat uint64) {
			other := newTab(s)
			other.Open(fmt.Sprint("/board#chat-", chat))
			other.WaitFor(`!$("#held").hidden`)
			other.Click(button)
		}
	}
	rows := []struct {
		name string
		away bool // the tab shows no staff page until both texts would have expired
		end  func(s *stafftest.Screen, chat uint64)
	}{
		{"edited here", false, func(s *stafftest.Screen, _ uint64) { s.Click("#held-edit") }},
		{"sent in another tab", false, inOtherTab("#held-send")},
		{"discarded in another tab", false, inOtherTab("#held-drop")},
		{"sent while away", true, func(s *stafftest.Screen, chat uint64) { s.Live.Do("ana", &desk.SendHeldText{Chat: chat}) }},
		{"discarded while away", true, func(s *stafftest.Screen, chat uint64) { s.Live.Do("ana", &desk.DiscardHeldText{Chat: chat}) }},
	}

	for _, row := range rows {
		t.Run(row.name, func(t *testing.T) {
			v := stafftest.NewLive(t, lastingSessions)
			s, mia, leo, open := twoChats(t, v)
			v.Do("ana", &desk.HoldText{Chat: mia, Text: "Forgotten", Why: "slip"})
			open(leo)
			s.Say("Hi Mia")
			s.WaitFor(`!$("#held").hidden`)

			if row.away {
				s.Do(chromedp.Navigate("about:blank"))
			}
			row.end(s, leo)
			if !row.away {
				s.WaitFor(`$("#held").hidden`)
			}
			expireHeld(v)
			if row.away {
				s.Open("/board")
			}
			waitForNotSent(s, notSent(mia, "Forgotten"))
		})
	}
}

func TestBrowserHeldTextIsQuotedWhenItsChatLeaves(t *testing.T) {
	t.Parallel()
	v := stafftest.NewLive(t, lastingSessions)
	s, mia, leo, open := twoChats(t, v)
	open(mia)
	v.Do("ana", &desk.PostChatMessage{Chat: mia, ID: "farewell", Text: farewell})
	v.Do("ana", &desk.CloseChat{Chat: mia, Tags: []string{"renewals"}, Force: true})
	s.WaitFor(`$("#pane-facts").textContent.includes("closed") && all("#list-mine li").length === 1`)
	s.Say("One more thing")
	s.WaitFor(`!$("#held").hidden`)
	s.Say("And another")
	s.WaitFor(`!$("#held-earlier").hidden`)
	waitForNotSent(s)

	open(leo)
	waitForNotSent(s, notSent(mia, "One more thing"), notSent(mia, "And another"))
	s.WaitFor(`$("#pane-text").value === ""`)

	v.Do("ana", &desk.DiscardHeldText{Chat: mia})
	waitForNotSent(s, notSent(mia, "One more thing"))

	v.Do("ana", &desk.HoldText{Chat: leo, Text: "Forgotten", Why: "slip"})
	s.WaitFor(`!$("#held").hidden`)
	expireHeld(v)
	waitForNotSent(s, notSent(leo, "Forgotten"), notSent(mia, "One more thing"))
}

func TestBrowserLongHeldTextScrolls(t *testing.T) {
	t.Parallel()
	c := openComposer(t, "ana")
	c.Resize(webtest.LaptopWidth, webtest.LaptopHeight)
	send := func(text string) {
		c.Run(fmt.Sprintf(`$("#pane-text").value = %q, $("#pane-form").requestSubmit()`, text))
		c.WaitFor(fmt.Sprintf(`$("#held-text").textContent === %q`, text))
	}
	check := func(state string, minLogHeight int) {
		t.Helper()
		c.WaitInView(state, "#held > p, #held button, #pane-text, #pane-send")
		c.WaitFor(fmt.Sprintf(`$("#pane-log").clientHeight >= %d && $("#held-text").scrollHeight > $("#held-text").clientHeight`, minLogHeight))
		c.CheckLayout(state)
	}

	send(strings.Repeat("Open the catalogue, sign in with your card, and choose the next item on the list of loans.\n", 55) + "Done.")
	check("held-long", 150)

	c.closeChat("ana")
	send(strings.Repeat("Take the next step.\n", 20) + "Done.")
	check("held-long-twice", 60)
}

func TestBrowserHeldTextKeepsItsReason(t *testing.T) {
	t.Parallel()
	v := stafftest.NewLive(t, lastingSessions)
	s, mia, _, open := twoChats(t, v)
	open(mia)
	s.Say("Hi Leo")
	s.WaitFor(`!$("#held").hidden`)
	s.Say("@ben which floor?")

	const explained = `$("#held-earlier strong")?.textContent.includes("Leo") && $("#held-reason").textContent.includes("for a colleague")`
	sendsTo := func(name string) {
		t.Helper()
		s.WaitFor(fmt.Sprintf(`all(".held-send").filter((b) => b.textContent === %q).length === 2`, "Send to "+name))
	}
	s.WaitFor(explained)
	s.Open("/board")
	s.WaitFor(explained)
	sendsTo("Mia")

	long := strings.TrimSpace(strings.Repeat("Wolfeschlegelstein ", 5))
	v.Do("ana", &desk.SetContact{Chat: mia, Name: long})
	sendsTo(long)
	s.Resize(390, 844)
	s.WaitFor(`all("#pane .held .buttons").every((row) => row.children[0].offsetTop === row.children[2].offsetTop)`)
	s.CheckLayout("held-long-name")
}

func TestBrowserHeldTextForgetsThatChatWasClosed(t *testing.T) {
	t.Parallel()
	v := stafftest.NewLive(t, lastingSessions)
	s, chats := startShift(t, v, "")
	v.Do("ana", &desk.PostChatMessage{Chat: chats[0], ID: "farewell", Text: farewell})
	v.Do("ana", &desk.CloseChat{Chat: chats[0], Tags: []string{"renewals"}, Force: true})
	s.WaitFor(`$("#pane-facts").textContent.includes("closed")`)
	s.Say("One more thing")
	s.WaitFor(`$("#held-reason").textContent.includes("closed") && $("#held-send").textContent === "Send to patron"`)

	s.Say("!reopen")
	s.WaitFor(`!$("#held").hidden && $("#held-reason").textContent === "Not sent yet:"`)
}
