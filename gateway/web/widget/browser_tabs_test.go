// SPDX-License-Identifier: Apache-2.0

package widget

import (
	"strings"
	"testing"

	"github.com/chromedp/chromedp"

	"refdesk/cluster/desk"
)

// Tabs share one chat and its messages, but not drafts. The chat is forgotten when the last tab
// closes.
func TestBrowserTabs(t *testing.T) {
	t.Parallel()
	h := newTestDesk(t, options{})
	page := newLibrary(t, h)
	b := newBrowser(t)
	open := func() *browser {
		tab := b.tab()
		tab.Do(chromedp.Navigate(page))
		tab.until(`button`)
		tab.run(`button.click()`)
		return tab
	}
	one := open()
	one.ask("Do you have maps?")
	n := h.lastChat(desk.Waiting)
	h.as("ana", &desk.ClaimChat{Chat: n})
	h.as("ana", &desk.PostChatMessage{Chat: n, Kind: desk.TextMessage, Text: "See the second record."})
	one.until(`d.querySelectorAll(".line.staff").length === 1`)
	one.write("#text", "Thank you, I am")

	two := open()
	two.until(`$("#app").dataset.phase === "talking" && $("#text").value === "" && d.activeElement === $("#text")`)
	two.say("Found it")
	two.until(`$(".line.patron:last-child").dataset.tick === "sent"`)
	h.as("ana", &desk.PostChatMessage{Chat: n, Kind: desk.TextMessage, Text: "Good!"})
	const want = "Do you have maps?|sent, See the second record., Found it|sent, Good!"
	for _, tab := range []*browser{one, two} {
		tab.until(`d.querySelectorAll(".line.staff").length === 2 && d.querySelectorAll('[data-tick="sent"]').length === 2`)
		if got := strings.Join(tab.lines(), ", "); got != want {
			t.Errorf("a tab has %s", got)
		}
	}
	one.until(`$("#text").value === "Thank you, I am"`)

	// Only the tab that ends it keeps it, and going back to it resumes it in both.
	one.run(`$("#end").click(), $("#end-yes").click()`)
	two.until(`$("#app").dataset.phase === "pre" && !d.body.textContent.includes("second record")`)
	one.run(`$("#back").click()`)
	one.until(`$("#app").dataset.phase === "talking"`)
	two.until(`$("#app").dataset.phase === "talking"`)

	two.Close()
	one.say("Still here")
	one.until(`$(".line.patron:last-child").dataset.tick === "sent"`)
	h.until("present in the other tab", func(c *desk.Chat) bool { return len(c.Attached) == 1 }, n)
	one.Close()
	three := open()
	three.until(`!$("#start").hidden && $("#app").dataset.phase === "pre" && frame.contentWindow.sessionStorage.length === 0`)
}

// While the widget is hidden, every tab announces a new message and counts it in the title, until it
// is read in one of them.
func TestBrowserHiddenPanel(t *testing.T) {
	t.Parallel()
	h := newTestDesk(t, options{})
	page := newLibrary(t, h)
	one := newBrowser(t)
	one.Do(chromedp.Navigate(page))
	one.until(`button`)
	one.run(`button.click()`)
	one.ask("Do you have maps?")
	n := h.lastChat(desk.Waiting)
	h.as("ana", &desk.ClaimChat{Chat: n})
	one.until(`$("#app").dataset.phase === "talking"`)
	one.run(`button.click()`)
	two := one.tab()
	two.Do(chromedp.Navigate(page))
	two.until(`$("#app")?.dataset.phase === "talking"`)
	h.as("ana", &desk.PostChatMessage{Chat: n, Kind: desk.TextMessage, Text: "Yes, a secret one."})
	for _, tab := range []*browser{one, two} {
		tab.until(`document.title === "(1) Catalogue" && host.shadowRoot.querySelector("[role=status]").textContent === "Back to your chat, 1 new message"`)
	}

	two.run(`button.click()`)
	for _, tab := range []*browser{one, two} {
		tab.until(`document.title === "Catalogue" && host.shadowRoot.querySelector("[role=status]").textContent === ""`)
	}
}

// A reload restores the draft and reports an interrupted upload once.
func TestBrowserDraft(t *testing.T) {
	t.Parallel()
	h := newTestDesk(t, options{})
	b := newBrowser(t)
	b.Inject(`addEventListener("pagehide", (e) => e.stopImmediatePropagation(), true)`) // it would save what the page knows
	b.Do(chromedp.Navigate(h.urls[0] + "/chat/reference"))
	b.ask("Do you have maps?")
	b.write("#text", "One from before")
	b.run(`sessionStorage.setItem("refdesk:chat:reference", JSON.stringify({...JSON.parse(sessionStorage.getItem("refdesk:chat:reference")), uploads: [{id: "u1", name: "map.png"}]}))`)
	b.Do(chromedp.Reload())
	b.until(`$("#text") && $("#text").value === "One from before"`)
	b.until(`$('[data-tick="refused"]') && $('[data-tick="refused"]').textContent.includes("map.png") && $("#file-note").textContent.startsWith("map.png: Not sent")`)
	b.Do(chromedp.Reload())
	b.until(`$("#text") && $("#text").value === "One from before" && !$('[data-tick="refused"]')`)
}

// A tab restored after more than 15 minutes forgets its chat, which protects patrons on shared
// computers.
func TestBrowserRestoredTabIsEmpty(t *testing.T) {
	t.Parallel()
	h := newTestDesk(t, options{})
	b := newBrowser(t)
	b.Do(chromedp.Navigate(h.urls[0] + "/chat/reference"))
	b.ask("Do you have maps?")
	b.run(`window.saved = sessionStorage.getItem("refdesk:chat:reference")`)
	saved, err := chromedp.Run(b.Ctx, chromedp.Evaluate[string](`saved`))
	if err != nil {
		t.Fatal(err)
	}

	for _, c := range []struct{ minutes, phase string }{{"14", "waiting"}, {"16", "pre"}} {
		tab := newBrowser(t)
		tab.Do(chromedp.Navigate(h.urls[0] + "/health"))
		tab.run(`sessionStorage.setItem("refdesk:chat:reference", JSON.stringify({...` + saved + `, at: Date.now() - ` + c.minutes + ` * 60000}))`)
		tab.Do(chromedp.Navigate(h.urls[0] + "/chat/reference"))
		tab.until(`$("#app").dataset.phase === "` + c.phase + `" && ($("#pre").hidden || !$("#start").hidden)`)
		if c.phase == "pre" && tab.isTrue(`sessionStorage.length`) {
			t.Error("the chat is still stored")
		}
	}
}

// The browser asks for confirmation before leaving only while there is an unsent question.
func TestBrowserAsksBeforeLeaving(t *testing.T) {
	t.Parallel()
	h := newTestDesk(t, options{})
	b := newBrowser(t)
	b.Do(chromedp.Navigate(h.urls[0] + "/chat/reference"))
	b.until(`$("#start") && !$("#start").hidden`)
	const asks = `!dispatchEvent(new Event("beforeunload", { cancelable: true }))`
	if b.isTrue(asks) {
		t.Error("it asks although nothing was written")
	}

	b.write("#question", "Do you have")
	if !b.isTrue(asks) {
		t.Error("it doesn't ask")
	}

	b.ask("Do you have maps?")
	if b.isTrue(asks) {
		t.Error("it asks during a chat")
	}
}

// A reply in a background tab updates the title and plays one chime, unless sound is off.
func TestBrowserNotifiesOfReplies(t *testing.T) {
	t.Parallel()
	h := newTestDesk(t, options{})
	b := newBrowser(t)
	b.Inject(`Object.defineProperty(Document.prototype, "visibilityState", { get: () => window.away ? "hidden" : "visible" })`)
	b.Do(chromedp.Navigate(h.urls[0] + "/chat/reference"))
	b.ask("Do you have maps?")
	n := h.lastChat(desk.Waiting)
	h.as("ana", &desk.ClaimChat{Chat: n})
	b.until(`$("#app").dataset.phase === "talking"`)
	b.press("a")
	look := func(away string) {
		b.run(`window.away = ` + away + `, document.dispatchEvent(new Event("visibilitychange"))`)
	}

	say := func(text string) { h.as("ana", &desk.PostChatMessage{Chat: n, Kind: desk.TextMessage, Text: text}) }
	say("Yes.")
	b.until(`d.querySelectorAll(".line.staff").length === 1`)
	look("true")
	say("Three.")
	b.until(`document.title === "(1) Chat – Reference" && document.documentElement.dataset.rang === "2"`) // a chime has two tones
	b.run(`$("#sound").click()`)
	say("Old ones.")
	b.until(`document.title === "(2) Chat – Reference" && $("#sound").ariaPressed === "false"`)
	b.Do(chromedp.Reload())
	b.run(`window.away = true`)
	b.until(`$("#sound") && $("#sound").ariaPressed === "false" && d.querySelectorAll(".line.staff").length === 3`)
	look("false")
	b.until(`document.title === "Chat – Reference"`)
	if b.isTrue(`document.documentElement.dataset.rang`) {
		t.Error("it rang after the patron had turned the sound off")
	}
}
