// SPDX-License-Identifier: Apache-2.0

package widget

import (
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/chromedp/chromedp"

	"refdesk/cluster/desk"
	"refdesk/cluster/lib/testenv"
	"refdesk/gateway/web"
	"refdesk/gateway/web/webtest"
)

// browser drives the patron's pages in a browser.
type browser struct {
	*webtest.Browser
	t *testing.T
}

func newBrowser(t *testing.T) *browser {
	t.Helper()
	return &browser{webtest.Start(t), t}
}

// in is the start of an expression on the chat page, whether it is the page or the widget's frame.
const in = `(() => {
  const host = document.querySelector('[id^="refdesk:"]');
  const frame = host?.shadowRoot?.querySelector("iframe");
  const d = frame ? frame.contentDocument : document;
  const $ = (s) => d.querySelector(s);
  const button = host?.shadowRoot?.querySelector("button.edge");
  return `

// until waits until a JavaScript expression is true. It may use d (the chat's document), $ and button.
func (b *browser) until(expr string) {
	b.t.Helper()
	err := b.Until(in + "(" + expr + ")})()")
	if err == nil {
		return
	}
	text, _ := chromedp.Run(b.Ctx, chromedp.Evaluate[string](in+`d && d.body ? d.body.innerText : "nothing"})()`))
	b.t.Fatalf("never: %s (%v)\n%s", expr, err, text)
}

// run evaluates an expression for its effect.
func (b *browser) run(expr string) {
	b.t.Helper()
	b.Do(chromedp.Evaluate[chromedp.Void](in + "(" + expr + ", 1)})()"))
}

// press types keys as a keyboard would, into whatever has the focus.
func (b *browser) press(keys string) {
	b.t.Helper()
	b.Do(chromedp.KeyEvent(keys))
}

// scripter evaluates expressions in the chat's document.
type scripter interface {
	until(expr string)
	run(expr string)
}

// chatDriver acts as the patron, in any browser and wherever the chat is embedded.
type chatDriver struct {
	scripter
	open func(department string) // loads a page with the department's chat
}

func (b *browser) say(text string)          { chatDriver{scripter: b}.say(text) }
func (b *browser) write(field, text string) { chatDriver{scripter: b}.write(field, text) }
func (b *browser) ask(question string)      { chatDriver{scripter: b}.ask(question) }
func (b *browser) pick(pairs ...string)     { chatDriver{scripter: b}.pick(pairs...) }

// say types a message and sends it.
func (b chatDriver) say(text string) {
	b.run(`$("#text").value = ` + strconv.Quote(text) + `, $("#compose").requestSubmit()`)
}

// write puts a text into a field as one that is typed.
func (b chatDriver) write(field, text string) {
	b.run(`$(` + strconv.Quote(field) + `).value = ` + strconv.Quote(text) + `, $(` + strconv.Quote(field) + `).dispatchEvent(new Event("input"))`)
}

// ask fills in the question and starts.
func (b chatDriver) ask(question string) {
	// In one step, because the button loads a frame again that is slow to answer.
	b.until(`$("#start") && !$("#start").hidden && ($("#question").value = ` + strconv.Quote(question) + `, $("#start").requestSubmit(), true)`)
	b.until(`$("#app").dataset.phase === "waiting" && $("#pre").hidden`)
}

// lines are the texts in the list, own ones with their state behind a bar.
func (b *browser) lines() []string {
	b.t.Helper()
	out, err := chromedp.Run(b.Ctx, chromedp.Evaluate[[]string](in+`[...d.querySelectorAll(".line.patron, .line.staff")].map((l) =>
		l.querySelector(".text").textContent + (l.dataset.tick === "none" ? "" : "|" + l.dataset.tick))})()`))
	if err != nil {
		b.t.Fatal(err)
	}
	return out
}

// lastChat is the number of the newest chat that waits.
func (h *testDesk) lastChat(state desk.ChatState) uint64 {
	h.t.Helper()
	var n uint64
	err := h.store.View(h.t.Context(), desk.NodeActor("test"), func(rd desk.Reader) error {
		for _, c := range rd.Chats(desk.ChatFilter{State: state}) {
			n = max(n, c.Number)
		}
		return nil
	})
	if err != nil || n == 0 {
		h.t.Fatalf("no %s chat: %v", state, err)
	}

	return n
}

func TestBrowserConversation(t *testing.T) {
	t.Parallel()
	h := newTestDesk(t, options{demo: true})
	b := newBrowser(t)
	b.Do(chromedp.Navigate(h.urls[0] + "/"))
	b.until(`button && button.textContent.includes("Chat with us")`)
	b.run(`button.click()`)
	b.until(`$("#availability").textContent.includes("Library staff are here")`)
	b.ask("Do you have maps? 😀")
	n := h.lastChat(desk.Waiting)
	h.as("ana", &desk.ClaimChat{Chat: n})
	b.until(`$("#status").textContent === "You’re chatting with Ana"`)
	b.say("Old ones: <b>مرحبا</b>")
	b.until(`d.querySelectorAll('[data-tick="sent"]').length === 2`)
	h.as("ana", &desk.PostChatMessage{Chat: n, Kind: desk.TextMessage, Text: "Yes: https://maps.example/a?b=1."})
	b.until(`$(".line.staff a").href === "https://maps.example/a?b=1"`)
	h.until("shown", func(c *desk.Chat) bool { return c.Shown == c.PatronSeq+1 }, n)

	// Escape closes and gives the focus back; what comes then is counted in the button's name.
	b.run(`d.dispatchEvent(new KeyboardEvent("keydown", {key: "Escape"}))`)
	b.until(`!frame.checkVisibility() && host.shadowRoot.activeElement === button`)
	h.as("ana", &desk.PostChatMessage{Chat: n, Kind: desk.TextMessage, Text: "Still there?"})
	b.until(`button.getAttribute("aria-label") === "Back to your chat, 1 new message"`)

	// The chat survives a reload of the library's page.
	b.Do(chromedp.Reload())
	b.until(`button && button.textContent.startsWith("Back to your chat")`)
	b.run(`button.click()`)
	b.until(`$("#status").textContent === "You’re chatting with Ana"`)
	b.until(`d.querySelectorAll(".line.staff").length === 2`)
	want := "Do you have maps? 😀|sent, Old ones: <b>مرحبا</b>|sent, Yes: https://maps.example/a?b=1., Still there?"
	if got := strings.Join(b.lines(), ", "); got != want {
		t.Errorf("after the reload: %s", got)
	}
	h.as("ana", &desk.CloseChat{Chat: n, Tags: []string{"printing"}})
	b.until(`$("#status").textContent === "Ana ended this chat." && $("#compose-hint").textContent.includes("reopens")`)
	b.run(`window.print = frame.contentWindow.print = () => { d.documentElement.dataset.printed = "1" }`)
	b.until(`$("#save") && $("#print")`)
	b.run(`$("#print").click()`)
	b.until(`d.documentElement.dataset.printed === "1"`)
	b.say("One more")
	b.until(`$("#app").dataset.phase === "talking"`)
}

// A message gets its check mark only after the commit. Reloading before then does not duplicate it.
func TestBrowserDeliveryCheckMarks(t *testing.T) {
	t.Parallel()
	g, o := withBlockingStore(options{limits: Limits{CommitTimeout: time.Minute}})
	h := newTestDesk(t, o)
	b := newBrowser(t)
	b.Do(chromedp.Navigate(h.urls[0] + "/chat/reference"))
	b.ask("Hello")
	n := h.lastChat(desk.Waiting)
	b.until(`d.querySelectorAll('[data-tick="sent"]').length === 1`)
	open := g.close("PostLine")
	b.say("Held up")
	testenv.Eventually(t, "PostLine is held up", func() bool { return g.count("PostLine") != 0 })
	b.until(`$(".line.patron:last-child .meta").textContent === "sending…" && !$(".line.patron:last-child .tick")`)
	b.Do(chromedp.Reload())
	b.until(`$("#talk") && !$("#talk").hidden && d.querySelectorAll(".line.patron").length === 2`)
	if got := strings.Join(b.lines(), ", "); got != "Hello|sent, Held up|sending" && got != "Hello|sending, Held up|sending" {
		t.Errorf("before the commit: %s", got)
	}

	open()
	b.until(`d.querySelectorAll('[data-tick="sent"]').length === 2`)
	var texts []string
	err := h.store.View(t.Context(), desk.NodeActor("test"), func(rd desk.Reader) error {
		messages, err := rd.ChatMessages(n, 0, 0)
		for _, m := range messages {
			texts = append(texts, m.Text)
		}
		return err
	})
	if err != nil || strings.Join(texts, ", ") != "Hello, Held up" {
		t.Errorf("the desk has %v (%v)", texts, err)
	}
}

func TestBrowserLeaves(t *testing.T) {
	t.Parallel()
	h := newTestDesk(t, options{})
	b := newBrowser(t)
	b.Do(chromedp.Navigate(h.urls[0] + "/chat/reference"))
	b.ask("Hello")
	n := h.lastChat(desk.Waiting)
	b.run(`$("#end").click(), $("#end-yes").click()`)
	h.until("missed", func(c *desk.Chat) bool { return c.State == desk.Missed }, n)
	b.until(`$("#again") && !$("#again").hidden`)
	b.run(`$("#again").click()`)
	b.ask("Me again")
	if h.lastChat(desk.Waiting) == n {
		t.Error("the chat was not a new one")
	}
}

// If the page's node dies while messages are being sent, they arrive once and in order through another
// node.
func TestBrowserNodeDies(t *testing.T) {
	t.Parallel()
	h := newTestDesk(t, options{nodes: 2})
	b := newBrowser(t)
	b.Do(chromedp.Navigate(h.urls[0] + "/chat/reference"))
	b.ask("line 0")
	n := h.lastChat(desk.Waiting)
	h.as("ana", &desk.ClaimChat{Chat: n})
	for i := range 4 {
		b.say("line " + strconv.Itoa(i+1))
	}

	h.kill(0)
	for i := range 4 {
		b.say("line " + strconv.Itoa(i+5))
	}

	h.as("ana", &desk.PostChatMessage{Chat: n, Kind: desk.TextMessage, Text: "from the other node"})
	b.until(`d.querySelectorAll('[data-tick="sent"]').length === 9 && d.querySelectorAll(".line.staff").length === 1`)
	var got []string
	err := h.store.View(t.Context(), desk.NodeActor("test"), func(rd desk.Reader) error {
		messages, err := rd.ChatMessages(n, 0, 0)
		for _, m := range messages {
			if m.From == desk.FromPatron {
				got = append(got, m.Text)
			}
		}
		return err
	})
	if err != nil || strings.Join(got, ",") != "line 0,line 1,line 2,line 3,line 4,line 5,line 6,line 7,line 8" {
		t.Errorf("the desk has %v (%v)", got, err)
	}
}

// A page's Content-Security-Policy lists only the nodes that the desk had when it loaded.
func TestBrowserFailsOverToNodeAddedLater(t *testing.T) {
	t.Parallel()
	h := newTestDesk(t, options{nodes: 2, demo: true, frame: func(c *web.Config) { c.Nodes = c.Nodes[:1] }})
	b := newBrowser(t)
	b.Navigate(h.urls[0] + "/")
	b.until(`button && (button.click(), true)`)
	b.until(`d.activeElement === $("#question")`)

	for _, service := range h.services {
		if err := service.server.SetNodes(h.urls, web.SharedURLs{}); err != nil {
			t.Fatal(err)
		}
	}
	b.ask("Hello")
	b.until(`$("#setup").textContent.includes("` + h.urls[1] + `") && $('[data-tick="sent"]') && d.activeElement === $("#text")`)

	h.kill(0)
	b.press("Still there?\r")
	b.until(`d.querySelectorAll('[data-tick="sent"]').length === 2`)
}

// Without WebSocket, the chat falls back to polling.
func TestBrowserWithoutSockets(t *testing.T) {
	t.Parallel()
	h := newTestDesk(t, options{})
	b := newBrowser(t)
	b.Inject(`WebSocket = class { constructor() { throw new Error("no"); } }`)
	b.Do(chromedp.Navigate(h.urls[0] + "/chat/reference"))
	b.ask("Hello")
	n := h.lastChat(desk.Waiting)
	h.as("ana", &desk.ClaimChat{Chat: n})
	b.until(`$("#status").textContent === "You’re chatting with Ana"`)
	b.say("by POST")
	b.until(`d.querySelectorAll('[data-tick="sent"]').length === 2`)
}
