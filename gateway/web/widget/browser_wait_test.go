// SPDX-License-Identifier: Apache-2.0

package widget

import (
	"testing"
	"time"

	"refdesk/cluster/desk"
)

// hideablePage lets a test hide a page with setHidden. With window.frozen its sockets deliver nothing
// until thaw is called, as on a locked phone.
const hideablePage = `{
	let hidden = false;
	Object.defineProperty(Document.prototype, "hidden", {get: () => hidden});
	Object.defineProperty(Document.prototype, "visibilityState", {get: () => hidden ? "hidden" : "visible"});
	window.setHidden = (on) => { hidden = on; document.dispatchEvent(new Event("visibilitychange")) };

	const held = [];
	window.thaw = () => { window.frozen = false; held.splice(0).forEach((deliver) => deliver()) };
	WebSocket = class extends WebSocket {
		constructor(...args) {
			super(...args);
			this.addEventListener("message", (m) => {
				if (!window.frozen || JSON.parse(m.data).type !== "event") return;
				m.stopImmediatePropagation();
				held.push(() => this.dispatchEvent(new MessageEvent("message", {data: m.data})));
			});
		}
	};
}`

const (
	revealed      = `!$(".concealed")`
	clearedNotice = `$("#cleared").textContent === "For your privacy, an earlier chat was cleared from this computer."`
)

func newHideableComputer(t *testing.T) publicComputer {
	t.Helper()
	c := newPublicComputer(t)
	c.Inject(hideablePage)
	return c
}

// pass moves the clocks of the browser and the desk. A page that shows an ended chat first learns when it ended.
func (c publicComputer) pass(d time.Duration) {
	c.t.Helper()
	c.until(`!` + storedChat + `?.over || ` + storedChat + `.wait`)
	c.site.advance(d)
	c.wait(d)
}

func (c publicComputer) hide() {
	c.t.Helper()
	c.run(`d.defaultView.setHidden(true)`)
}

func (c publicComputer) wake() {
	c.t.Helper()
	c.run(`d.defaultView.setHidden(false)`)
	c.until(revealed)
}

// assertForgottenAfter asserts that the chat stays for about d, and no longer.
func (c publicComputer) assertForgottenAfter(d time.Duration) {
	c.t.Helper()
	c.pass(d - 3*time.Minute)
	c.assertNow(chatShown)
	c.pass(3 * time.Minute)
	c.awaitForgotten()
	c.assertNow(clearedNotice)
}

func TestBrowserUnreadAnswerWaitsForPatron(t *testing.T) {
	t.Parallel()
	const answerRead = `$(".line.staff") && ` + storedChat + `.read >= $(".line.staff").dataset.seq`

	for name, play := range map[string]func(c publicComputer, n uint64){
		"background tab": func(c publicComputer, n uint64) {
			c.hide()
			c.answerAndClose(n)
			c.pass(2 * time.Hour)
			c.assertNow(chatShown)
			c.wake()
			c.until(answerRead)

			c.Navigate(c.site.url + "/second")
			c.until(`$(".line.staff") && ` + revealed)
		},
		"locked phone": func(c publicComputer, n uint64) {
			c.hide()
			c.run(`d.defaultView.frozen = true`)
			c.site.as("ana", &desk.PostChatMessage{Chat: n, Kind: desk.TextMessage, Text: "On the second floor."})
			c.site.as("ana", &desk.CloseChat{Chat: n, Tags: []string{"printing"}})
			c.pass(2 * time.Hour)
			c.wake()
			c.run(`d.defaultView.thaw()`)
			c.awaitEnd("closed")
			c.until(answerRead)
		},
		"page without the widget": func(c publicComputer, n uint64) {
			c.Navigate(c.site.url + "/plain")
			c.site.as("ana", &desk.PostChatMessage{Chat: n, Kind: desk.TextMessage, Text: "On the second floor."})
			c.site.as("ana", &desk.CloseChat{Chat: n, Tags: []string{"printing"}})
			c.pass(10 * time.Minute)
			c.Navigate(c.site.url + "/second")
			c.awaitEnd("closed")
			c.until(answerRead)
		},
		"only the first return counts": func(c publicComputer, n uint64) {
			c.run(`$("#close").click()`)
			c.hide()
			c.answerAndClose(n)
			c.pass(time.Hour)
			c.wake()
			c.hide()
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			c := newHideableComputer(t)
			play(c, c.start("/first"))
			c.assertForgottenAfter(30 * time.Minute)
		})
	}
}

func TestBrowserUnreadAnswerWaitsThreeHours(t *testing.T) {
	t.Parallel()
	c := newHideableComputer(t)
	n := c.start("/first")
	c.hide()
	c.answerAndClose(n)
	c.assertForgottenAfter(3 * time.Hour)

	// The notice is stored nowhere.
	c.Navigate(c.site.url + "/chat/reference")
	c.until(formEmpty + ` && !$("#cleared").textContent`)
}

func TestBrowserChatGetsNoExtraTime(t *testing.T) {
	t.Parallel()
	for name, play := range map[string]func(c publicComputer){
		"minimised on a visible page": func(c publicComputer) {
			n := c.start("/first")
			c.run(`$("#close").click()`)
			c.until(`!frame.checkVisibility()`)
			c.answerAndClose(n)
			c.hide()
		},
		"read before the page was hidden": func(c publicComputer) {
			n := c.start("/first")
			seq := c.site.as("ana", &desk.PostChatMessage{Chat: n, Kind: desk.TextMessage, Text: "On the second floor."}).Seq
			c.site.until("seen", func(chat *desk.Chat) bool { return chat.Shown == seq }, n)
			c.hide()
			c.site.as("ana", &desk.CloseChat{Chat: n, Tags: []string{"printing"}})
			c.awaitEnd("closed")
		},
		"read in another tab": func(c publicComputer) {
			n := c.start("/chat/reference")
			c.hide()
			other := publicComputer{c.tab(), c.site}
			other.Navigate(c.site.url + "/chat/reference")
			other.until(`$("#app").dataset.phase === "talking"`)
			c.answerAndClose(n)
			c.until(storedChat + `.wait?.until === 0`)
		},
		"not to be kept": func(c publicComputer) {
			c.fillIn("/first")
			c.run(`$("#keep-not").click(), $("#start").requestSubmit()`)
			c.until(`$('[data-tick="sent"]')`)
			n := c.site.lastChat(desk.Waiting)
			c.site.as("ana", &desk.ClaimChat{Chat: n})
			c.hide()
			c.answerAndClose(n)
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			c := newHideableComputer(t)
			play(c)
			c.wait(27 * time.Minute)
			c.assertNow(chatShown)
			c.wait(3 * time.Minute)
			c.awaitForgotten()
		})
	}
}

func TestBrowserAnswerReadOnAnotherSiteGetsNoExtraTime(t *testing.T) {
	t.Parallel()
	c := newHideableComputer(t)
	n := c.start("/first")
	c.hide()
	c.answerAndClose(n)

	c.run(`fetch("/api/v1/chats/" + ` + storedChat + `.chat + "/seen", {
		method: "POST",
		headers: {Authorization: "Bearer " + ` + storedChat + `.opening.token, "Content-Type": "application/json"},
		body: JSON.stringify({seq: Number($(".line.staff").dataset.seq), visible: true}),
	})`)
	c.site.until("seen", func(chat *desk.Chat) bool { return chat.Shown > chat.PatronSeq }, n)
	c.pass(time.Hour)
	c.wake()
	c.awaitForgotten()
}
