// SPDX-License-Identifier: Apache-2.0

package widget

import (
	"strings"
	"testing"
	"time"

	"github.com/chromedp/chromedp"

	"refdesk/cluster/desk"
	"refdesk/cluster/lib/testenv"
)

// The page fails over to another node when its connection goes silent without closing.
func TestBrowserNodeFallsSilent(t *testing.T) {
	t.Parallel()
	h := newTestDesk(t, options{nodes: 2})
	relay := testenv.NewRelay(t, strings.TrimPrefix(h.urls[0], "http://"))
	b := newBrowser(t)
	b.Do(chromedp.Navigate("http://" + relay.Addr + "/chat/reference"))
	b.ask("Hello")
	n := h.lastChat(desk.Waiting)
	h.as("ana", &desk.ClaimChat{Chat: n})
	b.until(`$("#status").textContent === "You’re chatting with Ana"`)
	relay.Silence()
	h.as("ana", &desk.PostChatMessage{Chat: n, Kind: desk.TextMessage, Text: "Can you hear me?"})
	b.until(`d.querySelectorAll(".line.staff").length === 1`)
	b.say("Now I can")
	b.until(`d.querySelectorAll('[data-tick="sent"]').length === 2`)
}

// An idle page pings less often, and pings immediately when typing resumes. The test fakes the timers.
func TestBrowserPingsLessWhenIdle(t *testing.T) {
	t.Parallel()
	h := newTestDesk(t, options{})
	b := newBrowser(t)
	b.Inject(`window.later = 0; window.waits = []; window.pings = 0;
		const now = Date.now, wait = setTimeout;
		Date.now = () => now() + later;
		setTimeout = (f, ms, ...rest) => (waits.push(ms), ms < 4500 && wait(f, ms, ...rest));
		WebSocket = class extends WebSocket { send(text) { pings += text === '{"type":"ping"}'; super.send(text); } }`)

	b.Do(chromedp.Navigate(h.urls[0] + "/chat/reference"))
	b.ask("Hello")
	n := h.lastChat(desk.Waiting)
	h.as("ana", &desk.ClaimChat{Chat: n})
	b.until(`$("#status").textContent === "You’re chatting with Ana"`)
	b.run(`waits.length = 0, d.dispatchEvent(new Event("visibilitychange"))`)
	b.until(`pings === 1 && waits.includes(4500)`)
	b.run(`later = 60000, d.dispatchEvent(new Event("visibilitychange"))`)
	b.until(`pings === 2 && waits.includes(12000)`)
	b.write("#text", "Are")
	b.until(`pings === 3`)
	b.write("#text", "Are you there?")
	b.say("Are you there?")
	b.until(`d.querySelectorAll('[data-tick="sent"]').length === 2 && pings === 3`)
}

// While commits time out, the page marks a message as unsent and delivers it later.
func TestBrowserNoQuorum(t *testing.T) {
	t.Parallel()
	g, o := withBlockingStore(options{limits: Limits{CommitTimeout: 20 * time.Millisecond}})
	h := newTestDesk(t, o)
	b := newBrowser(t)
	b.Do(chromedp.Navigate(h.urls[0] + "/chat/reference"))
	b.ask("Hello")
	open := g.close("PostLine")
	b.say("Are you there?")
	b.until(`$("#banner").textContent.startsWith("Your message hasn’t gone out yet.") && $(".line.patron:last-child .meta").textContent === "not sent yet"`)
	open()
	b.until(`$("#banner").textContent === "" && d.querySelectorAll('[data-tick="sent"]').length === 2`)
}
