// SPDX-License-Identifier: Apache-2.0

package staff

import (
	"context"
	"fmt"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/chromedp/cdproto/cdp"
	"github.com/chromedp/cdproto/input"
	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"

	"refdesk/cluster/desk"
	"refdesk/gateway/web/staff/session"
	"refdesk/gateway/web/webtest"
)

// hand works on the pages as a person does: with the mouse alone or with the keyboard alone, but
// for the words that are written. It counts clicks or keys.
type hand struct {
	*screen
	keys  bool
	acts  int
	began time.Time
	tasks []string // what was counted
}

// tabbable lists what the Tab key reaches, in its order. In a dialog that is the dialog alone.
const tabbable = `[...(document.querySelector("dialog[open]") || document).querySelectorAll("a[href], button, input, select, textarea, summary, [tabindex='0']")].filter((e) =>
	!e.disabled && e.tabIndex >= 0 && e.checkVisibility({visibilityProperty: true}) && (e.type !== "radio" || e.checked))`

// away counts how many elements of tabbable the focus is from the first that a selector finds.
// Chromium also stops at what scrolls, which the list lacks: the focus is between two of its
// elements then.
const away = `(() => {
	const all = %s, had = document.activeElement, to = all.indexOf(document.querySelector(%s));
	if (all.includes(had)) return to - all.indexOf(had);
	const before = all.filter((e) => had.compareDocumentPosition(e) & Node.DOCUMENT_POSITION_PRECEDING).length;
	return to >= before ? to - before + 1 : to - before;
})()`

// reach brings the focus to an element with the Tab key, backwards if it is before.
func (h *hand) reach(selector string) {
	h.t.Helper()
	h.waitFor("$(" + strconv.Quote(selector) + ") && $(" + strconv.Quote(selector) + ").getClientRects().length")
	for range 40 {
		steps, err := chromedp.Run(h.Ctx, chromedp.Evaluate[int](fmt.Sprintf(away, tabbable, strconv.Quote(selector))))
		if err != nil {
			h.t.Fatal(err)
		}
		if steps == 0 {
			return
		}

		for range max(1, max(steps, -steps)*3/4) { // beyond the end it would begin anew
			h.acts++
			if steps > 0 {
				h.press(kb.Tab)
			} else {
				h.Do(chromedp.KeyEvent(kb.Tab, chromedp.KeyModifiers(chromedp.ModifierShift)))
			}
		}
	}

	h.t.Fatalf("the Tab key doesn't lead to %s; the focus is on %s", selector, h.text(`document.activeElement.outerHTML.slice(0, 200)`))
}

// do presses a button, follows a link or ticks a box.
func (h *hand) do(selector string) {
	h.t.Helper()
	h.acts++
	if !h.keys {
		h.click(selector)
		return
	}

	h.waitFor("$(" + strconv.Quote(selector) + ")")
	if key := h.text("$(" + strconv.Quote(selector) + ").accessKey"); key != "" {
		h.access(key)
		return
	}

	h.reach(selector)
	if h.evalBool(`document.activeElement.type === "checkbox"`) {
		h.press(" ")
	} else {
		h.press(kb.Enter)
	}
}

// access presses an access key, which in Chromium goes with Alt.
func (h *hand) access(key string) {
	h.t.Helper()
	h.Do(chromedp.Func(func(ctx context.Context, target *chromedp.Target) error {
		for _, kind := range []input.DispatchKeyEventType{"keyDown", "keyUp"} {
			_, err := cdp.Call(ctx, target, input.DispatchKeyEvent, input.DispatchKeyEventParams{
				Type:                  kind,
				Key:                   key,
				Text:                  key,
				UnmodifiedText:        key,
				WindowsVirtualKeyCode: int64(strings.ToUpper(key)[0]),
				Modifiers:             int64(chromedp.ModifierAlt),
			})
			if err != nil {
				return err
			}
		}
		return nil
	}))
}

// write writes words into a field. The words themselves are not counted.
func (h *hand) write(selector, words string) {
	h.t.Helper()
	h.waitFor("$(" + strconv.Quote(selector) + ")")
	switch {
	case h.evalBool(`document.activeElement === $(` + strconv.Quote(selector) + `)`):
	case h.keys && h.text("$("+strconv.Quote(selector)+").accessKey") != "":
		h.acts++
		h.access(h.text("$(" + strconv.Quote(selector) + ").accessKey"))
	case h.keys:
		h.reach(selector)
	default:
		h.do(selector)
	}

	h.press(words)
}

// send sends what stands in the field of the chat.
func (h *hand) send() {
	h.t.Helper()
	lines := h.text(`all("#pane-lines .mine .tick").length`)
	if h.keys {
		h.acts++
		h.enter()
	} else {
		h.do("#pane-send")
	}

	h.waitFor(`all("#pane-lines .mine .tick").length > ` + lines)
}

// more opens the menu of a chat and chooses from it.
func (h *hand) more(command string) {
	h.t.Helper()
	h.do("#pane-do summary")
	h.do(`#pane-do [data-command=` + command + `]`)
	h.waitFor(`$("dialog[open]")`)
}

// command runs a command of the open chat that has a key of its own.
func (h *hand) command(name, key string) {
	h.t.Helper()
	h.waitFor(`$("#pane-lines").children.length`) // the buttons are in the markup before the chat has loaded
	h.waitFor(`!$("#pane-do [data-command=` + name + `]").hidden`)
	switch {
	case h.keys:
		h.acts++
		h.access(key)
	case h.evalBool(`$("#pane-do > [data-command=` + name + `]")`):
		h.do("#pane-do [data-command=" + name + "]")
	default:
		h.more(name)
	}
}

// tag chooses a tag in the form that is open, and sends the form. By keyboard the first letters of
// the tag are enough.
func (h *hand) tag(letters, tag string) {
	h.t.Helper()
	if !h.keys {
		h.do("dialog[open] input[value=" + tag + "]")
		h.do("dialog[open] .main")
		return
	}

	h.write("dialog[open] input[type=search]", letters)
	h.acts += 2
	h.enter()
	h.waitFor(`$("dialog[open] input[value=` + tag + `]").checked`)
	h.enter()
}

// task counts what f does.
func (h *hand) task(name string, f func()) {
	h.t.Helper()
	h.acts, h.began = 0, time.Now()
	f()
	of := "clicks"
	if h.keys {
		of = "keys"
	}
	h.tasks = append(h.tasks, fmt.Sprintf("%s: %d %s, %.1f s", name, h.acts, of, time.Since(h.began).Seconds()))
}

// A whole shift can be worked by mouse or by keyboard, without typing a command.
func TestBrowserGuide(t *testing.T) {
	for _, keys := range []bool{false, true} {
		t.Run(map[bool]string{false: "mouse", true: "keyboard"}[keys], func(t *testing.T) {
			t.Parallel()
			found := &fakeFinder{found: desk.Findings{Total: 1, Hits: []desk.FindHit{{
				Number:     1,
				State:      "closed",
				Department: "reference",
				Name:       "Mia",
			}}}}

			v := newLive(t, withRecords, func(_ *session.Config, d *Deps) { d.Tickets.Finder, d.Board.SessionGrace = found, time.Minute })
			s := newScreen(t, v)
			s.Inject(cannedAnswers)
			s.Do(chromedp.EmulateViewport(1280, 800))
			h := &hand{screen: s, keys: keys}
			h.shift()
			for _, task := range h.tasks {
				t.Log(task)
			}
		})
	}
}

func (h *hand) shift() {
	v, t := h.v, h.t
	// Logging in, active status.
	h.open("/sign-in")
	h.write("#username", "ana")
	h.write("#password", password)
	h.do("form button[type=submit]")
	h.do("#start")
	h.waitFor(`$("#duty").textContent.startsWith("You are on")`)

	// Claiming and replying; a promise to those who wait; the patron's information; a file; FAQs;
	// support from a colleague.
	mia := v.openChat("p1", "Mia", "How do I renew a book?")
	h.waitFor(`$("#ring").textContent.includes("Mia")`)
	h.task("take and answer a chat", func() {
		h.do("[accesskey=t]")
		h.waitFor(`document.activeElement === $("#pane-text")`)
		h.write("#pane-text", "Good morning, Mia.")
		h.send()
	})
	h.do("#pane-do summary")
	h.do(`#pane-wait [value="5"]`)
	h.waitFor(`$("#pane-lines").textContent.includes("5 min")`)
	h.do("#patron-edit")
	h.write("#patron-email", "mia@patron.example")
	h.do("#patron-save")
	h.waitFor(`$("#patron-said").textContent === "Saved."`)
	h.run(`$("#pane-file").click = () => { $("#pane-file").files = ` + webtest.Files("form.pdf", "%PDF-1.7") + `.files, $("#pane-file").dispatchEvent(new Event("change")) }`)
	h.do("#pane-attach") // the dialog of the computer is not a page
	h.waitFor(`$("#pane-files li") && document.activeElement === $("#pane-text")`)
	h.send()
	h.waitFor(`$("#pane-lines .mine a.file")`)
	h.task("answer with an FAQ", func() {
		h.do("#hand-list button")
		h.send()
	})
	h.more("ask")
	h.write("dialog[open] input", "Can you take one more?")
	h.do("dialog[open] .main")
	h.waitFor(`!$("dialog[open]")`)
	h.task("close with a tag", func() {
		h.command("close", "c")
		h.tag("ren", "renewals")
		h.waitFor(`$("#pane-facts").textContent.includes("closed")`)
	})
	if c := v.chat(mia); c.State != desk.Closed || len(c.Tags) != 1 || c.Email != "mia@patron.example" {
		t.Errorf("the first chat: %s %v %s", c.State, c.Tags, c.Email)
	}

	// A ticket of what can't be answered at once: the patron gives an address first. Then the chat
	// is tagged and closed.
	jo := v.openChat("p2", "Jo", "Have you a map of 1921?")
	h.waitFor(`$("#ring").textContent.includes("Jo")`)
	h.do("[accesskey=t]")
	h.waitFor(`$("#pane-title").textContent.includes("Jo")`)
	h.write("#pane-text", "Let me look for it. We'll write to you today.")
	h.send()
	h.do("#patron-edit")
	h.write("#patron-email", "jo@patron.example")
	h.do("#patron-save")
	h.waitFor(`$("#patron-said").textContent === "Saved."`)
	h.task("ticket with an answer", func() {
		h.command("ticket", "k")
		h.waitFor(`[...$("dialog[open]").querySelectorAll("input")].map((e) => e.value).join() === "jo@patron.example,Have you a map of 1921?"`) // the desk knows it
		h.write("dialog[open] textarea", "We have found it: it is in the map room.")
		h.do("dialog[open] .main")
		h.waitFor(`$("#pane-facts a[href^='/tickets/']")`)
	})
	h.do(`#pane-facts a[href^="/tickets/"]`)
	h.waitFor(`$(".thread") && $(".thread").textContent.includes("it is in the map room.") && $("#value-with summary").textContent.includes("Ana")`)
	h.do("#dock-chats .chip")
	h.command("close", "c")
	h.tag("printi", "printing")
	h.waitFor(`$("#pane-facts").textContent.includes("closed")`)
	if c := v.chat(jo); c.State != desk.Closed || len(c.Tags) != 1 {
		t.Errorf("the second chat: %s %v", c.State, c.Tags)
	}

	// Assigning the ticket to a colleague.
	h.do("#pane-back") // hiding the chat makes room for the ticket's side panel
	h.task("assign a ticket", func() {
		h.do("#value-with summary")
		h.do(`#value-with [value=ben]`)
	})
	h.waitFor(`$("#value-with summary").textContent.includes("Ben")`)

	// Missed chats: a name alone is looked up, and a ticket is made.
	nora := v.openMissedChat("p3", "Mia", "Is the library open?")
	h.do(`#nav a[href="/missed"]`)
	h.do(fmt.Sprintf(`a[href="/missed/%d/lookup"]`, nora))
	h.do("main .card summary")
	h.do(fmt.Sprintf(`form[action="/missed/%d/reach"] button`, nora))
	h.waitFor(`$(".flash") && location.pathname.startsWith("/tickets/")`)

	// Transcripts and FAQs.
	h.do(`#nav a[href="/search"]`)
	h.write("#q", "renew")
	h.press(kb.Enter)
	h.waitFor(`location.search.includes("renew") && $("main a[href='/chats/1']")`)
	h.do(`#nav a[href="/faqs"]`)
	h.waitFor(`location.pathname === "/faqs"`) // the page before has such a field, too
	h.write("#q", "How many books can I borrow?")
	h.press(kb.Enter)
	h.waitFor(`location.search.includes("borrow")`)
	h.do(".me button")
	h.waitFor(`location.pathname === "/sign-in"`)
}
