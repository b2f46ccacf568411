// SPDX-License-Identifier: Apache-2.0

package widget

import (
	"context"
	"fmt"
	"testing"
	"time"

	"github.com/chromedp/cdproto/cdp"
	"github.com/chromedp/cdproto/input"
	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"

	"refdesk/cluster/desk"
	"refdesk/gateway/web/webtest"
)

// movableClock lets a test move the clock of all pages of an origin. Timers don't notice, as during sleep.
const movableClock = `{
	const now = Date.now;
	Date.now = () => now() + Number(localStorage.ahead ?? 0);
}`

// Expressions for a publicComputer.
const (
	storedChat = `JSON.parse(sessionStorage["refdesk:chat:reference"] ?? "null")`
	chatShown  = `!$("#talk").hidden && $("#log").textContent.includes("divorce")`
	formEmpty  = `!$("#pre").hidden && !$("#start").hidden && [...d.querySelectorAll("#question, #name, #email, .field")].every((e) => !e.value)`
	noTrace    = `!/divorce|mia@|Mia K/.test(d.body.textContent + [...d.querySelectorAll("input, textarea")].map((e) => e.value))`
)

// publicComputer is a browser on a website that has the desk's origin. Its pages /first and /second
// have the button, /inline has the inline chat, and /plain has neither.
type publicComputer struct {
	*browser
	site *website
}

func newPublicComputer(t *testing.T) publicComputer {
	t.Helper()
	return newPublicComputerWith(t, webtest.Start)
}

func newPublicComputerWith(t *testing.T, start func(testing.TB) *webtest.Browser) publicComputer {
	t.Helper()
	site := newWebsite(t, false)
	site.pages["/first"] = embedPage("widget.js", "")
	site.pages["/second"] = embedPage("widget.js", "")
	site.pages["/inline"] = embedPage("inline.js", "")
	site.pages["/plain"] = plainPage
	site.fields("reference", twoFields)

	b := &browser{start(t), t}
	b.Inject(movableClock + listen + keepAnnouncements + keepSlowFrame)
	return publicComputer{b, site}
}

// inChatPage returns an expression in which d and $ refer to the inline chat, if the page has one.
func inChatPage(expr string) string {
	return `((d) => (($) => (` + expr + `))((s) => d.querySelector(s)))(d.querySelector(".refdesk-inline iframe")?.contentDocument ?? d)`
}

func (c publicComputer) until(expr string) {
	c.t.Helper()
	c.browser.until(inChatPage(expr))
}

func (c publicComputer) run(expr string) {
	c.t.Helper()
	c.browser.run(inChatPage(expr))
}

// fillIn opens the form on a page, and fills in every field.
func (c publicComputer) fillIn(path string) {
	c.t.Helper()
	c.Navigate(c.site.url + path)
	if path == "/first" || path == "/second" {
		c.until(`button && (button.click(), true)`)
	}
	c.until(`!$("#start").hidden`)
	c.run(`$("#question").value = "Books on divorce?", $("#name").value = "Mia K", $("#email").value = "mia@patron.example",
		$("#field-0").value = "Law", $("#field-1").value = "1234"`)
}

// start starts a chat on a page, which Ana claims.
func (c publicComputer) start(path string) uint64 {
	c.t.Helper()
	c.fillIn(path)
	c.run(`$("#start").requestSubmit()`)
	c.until(`$('[data-tick="sent"]') && $("#pre").hidden`)

	n := c.site.lastChat(desk.Waiting)
	c.site.as("ana", &desk.ClaimChat{Chat: n})
	c.until(`$("#app").dataset.phase === "talking"`)
	return n
}

// answerAndClose has Ana answer and close a chat.
func (c publicComputer) answerAndClose(n uint64) {
	c.t.Helper()
	c.site.as("ana", &desk.PostChatMessage{Chat: n, Kind: desk.TextMessage, Text: "On the second floor."})
	c.site.as("ana", &desk.CloseChat{Chat: n, Tags: []string{"printing"}})
	c.awaitEnd("closed")
}

// awaitEnd waits until the page has noted the chat's end.
func (c publicComputer) awaitEnd(phase string) {
	c.t.Helper()
	c.until(`$("#app").dataset.phase === "` + phase + `" && (!` + storedChat + ` || ` + storedChat + `.ending)`)
}

// setTimeout changes one of the desk's timeouts.
func (c publicComputer) setTimeout(name, value string) {
	c.t.Helper()
	if err := c.site.store.Admin(&desk.SetSetting{Setting: desk.Setting{Name: "clock." + name, Value: value}}); err != nil {
		c.t.Fatal(err)
	}
}

// wait moves the browser's clock.
func (c publicComputer) wait(d time.Duration) {
	c.t.Helper()
	c.run(fmt.Sprintf(`localStorage.ahead = Number(localStorage.ahead ?? 0) + %d`, d.Milliseconds()))
}

// assertNow has the page compare its deadlines, and asserts that expr is true afterwards.
func (c publicComputer) assertNow(expr string) {
	c.t.Helper()
	c.run(`[1, 2].forEach(() => d.defaultView.dispatchEvent(new Event("pageshow")))`)
	if !c.isTrue(inChatPage(expr)) {
		c.t.Fatalf("got false, want true: %s", expr)
	}
}

func (c publicComputer) awaitForgotten() {
	c.t.Helper()
	c.until(formEmpty + ` && $("#talk").hidden`)
	c.until(noTrace)
	c.until(`!sessionStorage.length`)
	c.until(`!document.cookie`)
}

func TestBrowserForgetsEndedChat(t *testing.T) {
	t.Parallel()
	for _, tc := range []struct {
		name, path string
		end        func(c publicComputer, n uint64)
	}{
		{"closed", "/first", publicComputer.answerAndClose},
		{"closed in the inline chat", "/inline", publicComputer.answerAndClose},
		{"closed in its own window", "/chat/reference", publicComputer.answerAndClose},
		{"missed", "/first", func(c publicComputer, n uint64) {
			c.site.as("ana", &desk.CloseChat{Chat: n, Tags: []string{"printing"}})
			c.awaitEnd("missed")
			c.run(`$("#text").value = "More on divorce"`)
		}},
		{"missed and continued by email", "/first", func(c publicComputer, n uint64) {
			c.site.as("ana", &desk.CloseChat{Chat: n, Tags: []string{"printing"}})
			c.awaitEnd("missed")
			c.site.as("ana", &desk.OpenTicket{Chat: n})
			c.awaitEnd("ticketed")
		}},
		{"ended by the patron", "/first", func(c publicComputer, _ uint64) {
			c.run(`$("#end").click(), $("#end-yes").click()`)
			c.awaitEnd("left")
		}},
		{"ended by silence", "/first", func(c publicComputer, n uint64) {
			c.setTimeout("silent_told", "5s")
			c.setTimeout("silent_warned", "10s")
			c.setTimeout("silent_ended", "15s")
			c.site.as("ana", &desk.PostChatMessage{Chat: n, Kind: desk.TextMessage, Text: "Which country?"})
			c.site.advance(15 * time.Second)
			c.awaitEnd("closed")
		}},
		{"banned", "/first", func(c publicComputer, n uint64) {
			c.site.as("ana", &desk.BanPatron{Chat: n})
			c.awaitEnd("closed")
		}},
		{"unknown to the desk", "/chat/reference", func(c publicComputer, _ uint64) {
			c.Navigate(c.site.url + "/plain")
			c.run(`sessionStorage["refdesk:chat:reference"] = JSON.stringify({...` + storedChat + `, chat: "99"})`)
			c.Navigate(c.site.url + "/chat/reference")
			c.awaitEnd("lost")
		}},
	} {
		t.Run(tc.name, func(t *testing.T) {
			t.Parallel()
			c := newPublicComputer(t)
			tc.end(c, c.start(tc.path))

			c.wait(27 * time.Minute)
			c.assertNow(chatShown + ` && !$(".expiry")`)
			c.wait(time.Minute + 20*time.Second)
			c.until(chatShown + ` && ` + inSight(".expiry p, .expiry button"))
			c.wait(2 * time.Minute)
			c.awaitForgotten()
		})
	}
}

// The next person follows a link, and presses the button.
func TestBrowserHiddenChatExpiresDespitePageLoads(t *testing.T) {
	t.Parallel()
	c := newPublicComputer(t)
	c.answerAndClose(c.start("/first"))
	c.until(`document.title === "Library"`)
	c.run(`$("#close").click()`)

	c.wait(20 * time.Minute)
	c.Navigate(c.site.url + "/second")
	c.awaitEnd("closed")
	c.Click("h1")
	c.press("maps")

	c.wait(9 * time.Minute)
	c.until(`$(".expiry")`)
	c.assertNow(`button.ariaLabel === "Back to your chat" && document.title === "Library" && !d.documentElement.dataset.rang`)

	c.wait(time.Minute)
	c.awaitForgotten()
	c.until(`button.ariaLabel === "Chat with us"`)
}

func TestBrowserUseKeepsEndedChat(t *testing.T) {
	t.Parallel()
	c := newPublicComputer(t)
	c.Inject(webtest.Axe(t))
	c.answerAndClose(c.start("/chat/reference"))

	for i, use := range []func(){
		func() { c.Accessible("warning"); c.Click("#expiry-keep") },
		func() {
			c.run(`$("#copy").focus()`)
			c.press(kb.Tab)
			c.until(`d.activeElement === $("#expiry-keep")`)
			c.press(kb.Enter)
		},
		func() { c.Click(".line.staff") },
		func() { c.press(kb.ArrowUp) },
		func() {
			c.Do(chromedp.Func(func(ctx context.Context, target *chromedp.Target) error {
				_, err := cdp.Call(ctx, target, input.SynthesizeScrollGesture, input.SynthesizeScrollGestureParams{
					X: 640, Y: 300, YDistance: 20, GestureSourceType: "mouse",
				})
				return err
			}))
		},
	} {
		c.wait(28*time.Minute + time.Second)
		c.until(fmt.Sprintf(`$(".expiry") && said.filter((s) => s.includes("in two minutes")).length === %d`, i+1))
		use()
		c.until(`!$(".expiry") && (` + fmt.Sprint(i > 1) + ` || d.activeElement !== d.body)`)
		c.assertNow(chatShown)
	}

	c.Do(chromedp.Reload())
	c.awaitEnd("closed")
	c.wait(27 * time.Minute)
	c.assertNow(chatShown)

	// A click that comes too late, as on a computer that has just woken, does not bring it back.
	c.run(`localStorage.ahead = Number(localStorage.ahead) + 4 * 60000, $("#log").click()`)
	c.awaitForgotten()
}

func TestBrowserKeepsChatThatRunsAgain(t *testing.T) {
	t.Parallel()
	for name, answered := range map[string]bool{"reopened": true, "claimed late": false} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			c := newPublicComputer(t)
			n := c.start("/first")
			var resume desk.Command = &desk.ClaimChat{Chat: n}
			if answered {
				c.answerAndClose(n)
				resume = &desk.ReopenChat{Chat: n}
			} else {
				c.site.as("ana", &desk.CloseChat{Chat: n, Tags: []string{"printing"}})
				c.awaitEnd("missed")
			}

			c.wait(29 * time.Minute)
			c.until(`$(".expiry")`)
			c.site.as("ana", resume)
			c.until(`$("#app").dataset.phase === "talking" && !$(".expiry")`)
			c.wait(time.Hour)
			c.assertNow(chatShown)

			c.Navigate(c.site.url + "/second") // it replays the first ending
			c.until(`$("#app").dataset.phase === "talking"`)
			c.answerAndClose(n)
			c.wait(27 * time.Minute)
			c.assertNow(chatShown)
			c.wait(3 * time.Minute)
			c.awaitForgotten()
		})
	}
}

func TestBrowserKeepsChatWhileWritable(t *testing.T) {
	t.Parallel()
	c := newPublicComputer(t)
	c.setTimeout("reopen", "1h")
	c.answerAndClose(c.start("/first"))

	c.wait(57 * time.Minute)
	c.assertNow(chatShown + ` && !$(".expiry")`)
	c.wait(3 * time.Minute)
	c.awaitForgotten()
}

// The time counts from the end, also if no page was there to see it. Only an unread answer delays it.
func TestBrowserChatEndedWhileAway(t *testing.T) {
	t.Parallel()
	c := newPublicComputer(t)
	n := c.start("/first")
	c.site.as("ana", &desk.PostChatMessage{Chat: n, Kind: desk.TextMessage, Text: "On the second floor."})
	c.site.until("seen", func(chat *desk.Chat) bool { return chat.Shown > chat.PatronSeq }, n)
	c.Navigate(c.site.url + "/plain")
	c.site.as("ana", &desk.CloseChat{Chat: n, Tags: []string{"printing"}})
	c.site.advance(10 * time.Minute)
	c.wait(10 * time.Minute)

	c.Navigate(c.site.url + "/second")
	c.awaitEnd("closed")
	c.wait(17 * time.Minute)
	c.assertNow(chatShown)
	c.wait(3 * time.Minute)
	c.awaitForgotten()
}

// Expiry affects one tab, and Clear from this computer all of them.
func TestBrowserExpiryAndClearAcrossTabs(t *testing.T) {
	t.Parallel()
	c := newPublicComputer(t)
	n := c.start("/chat/reference")
	openTab := func() publicComputer {
		tab := publicComputer{c.tab(), c.site}
		tab.Inject(movableClock)
		tab.Navigate(c.site.url + "/chat/reference")
		tab.until(`$("#app").dataset.phase === "talking"`)
		return tab
	}
	used := openTab()
	cleared := openTab()
	c.answerAndClose(n)

	c.wait(20 * time.Minute)
	for _, tab := range []publicComputer{used, cleared} {
		tab.awaitEnd("closed")
		tab.run(`$("#log").click()`)
	}
	c.wait(10 * time.Minute)
	c.awaitForgotten()
	used.assertNow(chatShown)

	cleared.run(`$("#clear").click()`)
	cleared.awaitForgotten()
	used.awaitForgotten()
}

func TestBrowserInlineChatAndButtonShareTheirUse(t *testing.T) {
	t.Parallel()
	c := newPublicComputer(t)
	c.site.pages["/both"] = embedPage("inline.js", "") + `<script src="/widget.js" data-department="reference"></script>`
	n := c.start("/first")
	c.Navigate(c.site.url + "/both")
	c.answerAndClose(n)
	c.browser.until(`$("#app").dataset.phase === "closed"`)

	c.wait(20 * time.Minute)
	c.browser.run(`frame.contentWindow.addEventListener("storage", () => window.heard = true)`)
	c.run(`$("#log").click()`)
	c.until(`window.heard`)
	c.wait(20 * time.Minute)
	c.browser.run(`[1, 2].forEach(() => frame.contentWindow.dispatchEvent(new Event("pageshow")))`)
	c.assertNow(chatShown + ` && ` + storedChat)
}

func TestBrowserEmptiesFormOnceSent(t *testing.T) {
	t.Parallel()
	c := newPublicComputer(t)
	c.fillIn("/chat/reference")
	c.wait(time.Hour)
	c.assertNow(`$("#name").value === "Mia K" && $("#field-1").value === "1234"`)

	c.run(`$("#start").requestSubmit()`)
	c.until(chatShown + ` && !$("#name").value && !$("#email").value && !$("#field-0").value && !$("#field-1").value`)
	c.run(`$("#end").click(), $("#end-yes").click(), $("#again").click()`)
	c.awaitForgotten()
	c.assertNow(`$("#name").autocomplete === "name" && $("#email").autocomplete === "email"`)
}

func TestBrowserReceiptExpires(t *testing.T) {
	t.Parallel()
	const hostedFormEmpty = `$("#form").checkVisibility() && !$("#email").value && !$("#question").value`
	const fill = `$("#question").value = "Books on divorce?", $("#email").value = "mia@patron.example"`

	for _, tc := range []struct{ name, path, ready, send, empty string }{
		{"chat page", "/chat/digital", `!$("#start").hidden`, `$("#name").value = "Mia K", $("#start").requestSubmit()`, formEmpty},
		{"question form", "/form/digital?q=divorce", `d.readyState === "complete"`, `$("#send").click()`, hostedFormEmpty},
		{"question form as a new page", "/form/digital", `$("#form")`, `$("#form").submit()`, hostedFormEmpty},
		{"library's own form", "/own", `$("form")`, `$("form").submit()`, formEmpty},
	} {
		t.Run(tc.name, func(t *testing.T) {
			t.Parallel()
			c := newPublicComputer(t)
			c.site.pages["/own"] = `<form method="post" action="/form/digital"><input id="question" name="question"><input id="email" name="email"></form>`
			const receipt = `d.readyState === "complete" && d.body.innerText.includes("mia@patron.example")`

			c.Navigate(c.site.url + tc.path)
			c.until(tc.ready)
			c.run(fill + `, ` + tc.send)
			c.until(receipt)

			c.wait(29 * time.Minute)
			c.run(`d.body.click()`)
			c.wait(29 * time.Minute)
			c.assertNow(receipt)
			c.wait(time.Minute)
			c.until(tc.empty + ` && ` + noTrace)
		})
	}
}

func TestBrowserReceiptTimeoutSparesNextQuestion(t *testing.T) {
	t.Parallel()
	c := newPublicComputer(t)
	c.site.fields("digital", twoFields)
	c.fillIn("/chat/digital")
	c.run(`$("#start").requestSubmit()`)
	c.until(`!$("#asked").hidden`)
	c.run(`$("#asked-more").click()`)
	c.awaitForgotten()

	c.run(`$("#name").value = "Noor"`)
	c.wait(time.Hour)
	c.assertNow(`$("#name").value === "Noor"`)
}
