// SPDX-License-Identifier: Apache-2.0

package widget

import (
	"fmt"
	"testing"

	"refdesk/cluster/desk"
)

// postManyReplies makes a chat longer than any window. The last reply is "Shelf 20".
func (h *testDesk) postManyReplies(chat uint64) {
	h.t.Helper()
	for i := range 20 {
		h.as("ana", &desk.PostChatMessage{Chat: chat, Kind: desk.TextMessage, Text: fmt.Sprint("Shelf ", i+1)})
	}
}

// scrollUp scrolls to the first message, and waits until the page has noticed.
func (b chatDriver) scrollUp() {
	b.run(`delete d.body.dataset.top, $("#scroll").addEventListener("scroll", (e) => d.body.dataset.top = e.target.scrollTop)`)
	b.until(`$("#scroll").scrollTop = 0, d.body.dataset.top === "0"`)
}

func TestBrowserReplyOutOfSightIsUnread(t *testing.T) {
	t.Parallel()
	h := newTestDesk(t, options{})
	b := newBrowser(t)
	b.Inject(`WebSocket = class extends WebSocket {
		send(data) { if (JSON.parse(data).type === "seen") window.seen = JSON.parse(data); super.send(data); }
	}`)
	b.Navigate(h.urls[0] + "/chat/reference")
	b.ask("Do you have maps?")
	n := h.lastChat(desk.Waiting)
	h.as("ana", &desk.ClaimChat{Chat: n})
	h.postManyReplies(n)
	b.until(`$("#log").textContent.includes("Shelf 20")`)
	chatDriver{scripter: b}.readOn()

	for name, catchUp := range map[string]func(){
		"click":    func() { b.Click("#newer") },
		"keyboard": func() { b.run(`$("#newer").focus()`); b.press("\r") },
		"scroll":   func() { b.run(`$("#scroll").scrollTop = 1e6`) },
		"reply":    func() { b.say("Thanks") },
	} {
		chatDriver{scripter: b}.scrollUp()
		seq := h.as("ana", &desk.PostChatMessage{Chat: n, Kind: desk.TextMessage, Text: name}).Seq
		b.until(fmt.Sprintf(`seen.seq === %d`, seq))
		if b.isTrue(`seen.visible`) {
			t.Fatalf("%s: a reply that is out of sight was reported as seen", name)
		}
		b.untilUncovered("#newer")
		b.until(`d.title.startsWith("(1)") && $("#scroll").scrollTop === 0 && $("#news").textContent.includes("` + name + `")`)

		catchUp()
		b.until(`$("#newer").hidden && !d.title.startsWith("(") && d.activeElement.matches("#text, #log")`)
		h.until("seen after "+name, func(c *desk.Chat) bool { return c.Shown >= seq }, n)
	}
}

func TestBrowserChimesWhenLocksAreRefused(t *testing.T) {
	t.Parallel()
	h := newTestDesk(t, options{})
	b := newBrowser(t)
	b.Inject(`navigator.locks.request = () => Promise.reject(new DOMException("denied", "SecurityError"))`)
	b.Navigate(h.urls[0] + "/chat/reference")
	b.ask("Do you have maps?")
	b.press("Old") // browsers allow sound only after a gesture
	b.run(`Object.defineProperty(d, "visibilityState", {value: "hidden"})`)

	n := h.lastChat(desk.Waiting)
	h.as("ana", &desk.ClaimChat{Chat: n})
	h.as("ana", &desk.PostChatMessage{Chat: n, Kind: desk.TextMessage, Text: "Yes."})
	b.until(`d.documentElement.dataset.rang`)
}
