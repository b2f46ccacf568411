// SPDX-License-Identifier: Apache-2.0

package staff_test

import (
	"fmt"
	"testing"
	"time"

	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"

	"refdesk/cluster/desk"
	"refdesk/gateway/web/staff"
	"refdesk/gateway/web/staff/internal/stafftest"
	"refdesk/gateway/web/staff/session"
	"refdesk/gateway/web/webtest"
)

// sendLine sends what stands in the field of the chat.
func sendLine(h *stafftest.User) {
	h.T.Helper()
	lines := h.Text(`all("#pane-lines .mine .tick").length`)
	if h.Keyboard {
		h.Actions++
		h.Enter()
	} else {
		h.Activate("#pane-send")
	}

	h.WaitFor(`all("#pane-lines .mine .tick").length > ` + lines)
}

// chooseFromMenu opens the menu of a chat and chooses from it.
func chooseFromMenu(h *stafftest.User, command string) {
	h.T.Helper()
	h.Activate("#pane-do summary")
	h.Activate(`#pane-do [data-command=` + command + `]`)
	h.WaitFor(`$("dialog[open]")`)
}

// runCommand runs a command of the open chat that has a key of its own.
func runCommand(h *stafftest.User, name, key string) {
	h.T.Helper()
	h.WaitFor(`$("#pane-lines").children.length`) // the buttons are in the markup before the chat has loaded
	h.WaitFor(`!$("#pane-do [data-command=` + name + `]").hidden`)
	switch {
	case h.Keyboard:
		h.Actions++
		h.PressAccessKey(key)
	case h.EvalBool(`$("#pane-do > [data-command=` + name + `]")`):
		h.Activate("#pane-do [data-command=" + name + "]")
	default:
		chooseFromMenu(h, name)
	}
}

// pickTag chooses a tag in the form that is open, and sends the form. By keyboard the first letters of
// the tag are enough.
func pickTag(h *stafftest.User, letters, tag string) {
	h.T.Helper()
	if !h.Keyboard {
		h.Activate("dialog[open] input[value=" + tag + "]")
		h.Activate("dialog[open] .main")
		return
	}

	h.Write("dialog[open] input[type=search]", letters)
	h.Actions += 2
	h.Enter()
	h.WaitFor(`$("dialog[open] input[value=` + tag + `]").checked`)
	h.Enter()
}

// A whole shift can be worked by mouse or by keyboard, without typing a command.
func TestBrowserGuide(t *testing.T) {
	t.Parallel()
	for _, keys := range []bool{false, true} {
		t.Run(map[bool]string{false: "mouse", true: "keyboard"}[keys], func(t *testing.T) {
			t.Parallel()
			found := &stafftest.FakeSearcher{Found: desk.SearchResults{Total: 1, Hits: []desk.SearchHit{{
				Number:     1,
				State:      "closed",
				Department: "reference",
				Name:       "Mia",
			}}}}

			v := stafftest.NewLive(t, stafftest.WithDirectory, func(_ *session.Config, d *staff.Deps) { d.Tickets.Searcher, d.Board.SessionGrace = found, time.Minute })
			s := stafftest.NewScreen(t, v)
			s.Inject(stafftest.SavedReplies)
			s.Do(chromedp.EmulateViewport(1280, 800))
			h := &stafftest.User{Screen: s, Keyboard: keys}
			workShift(h)
			for _, task := range h.Tasks {
				t.Log(task)
			}
		})
	}
}

func workShift(h *stafftest.User) {
	v, t := h.Live, h.T
	// Logging in, active status.
	h.Open("/sign-in")
	h.Write("#username", "ana")
	h.Write("#password", stafftest.Password)
	h.Activate("form button[type=submit]")
	h.Activate("#start")
	h.WaitFor(`$("#duty").textContent.startsWith("You are on")`)

	// Claiming and replying; a promise to those who wait; the patron's information; a file; FAQs;
	// support from a colleague.
	mia := v.OpenChat("p1", "Mia", "How do I renew a book?")
	h.WaitFor(`$("#ring").textContent.includes("Mia")`)
	h.Task("take and answer a chat", func() {
		h.Activate("[accesskey=t]")
		h.WaitFor(`document.activeElement === $("#pane-text")`)
		h.Write("#pane-text", "Good morning, Mia.")
		sendLine(h)
	})
	h.Activate("#pane-do summary")
	h.Activate(`#pane-wait [value="5"]`)
	h.WaitFor(`$("#pane-lines").textContent.includes("5 min")`)
	h.Activate("#patron-edit")
	h.Write("#patron-email", "mia@patron.example")
	h.Activate("#patron-save")
	h.WaitFor(`$("#patron-said").textContent === "Saved."`)
	h.Run(`$("#pane-file").click = () => { $("#pane-file").files = ` + webtest.Files("form.pdf", "%PDF-1.7") + `.files, $("#pane-file").dispatchEvent(new Event("change")) }`)
	h.Activate("#pane-attach") // the dialog of the computer is not a page
	h.WaitFor(`$("#pane-files li") && document.activeElement === $("#pane-text")`)
	sendLine(h)
	h.WaitFor(`$("#pane-lines .mine a.file")`)
	h.Task("answer with an FAQ", func() {
		h.Activate("#hand-list button")
		sendLine(h)
	})
	chooseFromMenu(h, "ask")
	h.Write("dialog[open] input", "Can you take one more?")
	h.Activate("dialog[open] .main")
	h.WaitFor(`!$("dialog[open]")`)
	h.Task("close with a tag", func() {
		runCommand(h, "close", "c")
		pickTag(h, "ren", "renewals")
		h.WaitFor(`$("#pane-facts").textContent.includes("closed")`)
	})
	if c := v.Chat(mia); c.State != desk.Closed || len(c.Tags) != 1 || c.Email != "mia@patron.example" {
		t.Errorf("first chat = %s, %v, %s; want closed, one tag and Mia's email address", c.State, c.Tags, c.Email)
	}

	// A ticket of what can't be answered at once: the patron gives an address first. Then the chat
	// is tagged and closed.
	jo := v.OpenChat("p2", "Jo", "Have you a map of 1921?")
	h.WaitFor(`$("#ring").textContent.includes("Jo")`)
	h.Activate("[accesskey=t]")
	h.WaitFor(`$("#pane-title").textContent.includes("Jo")`)
	h.Write("#pane-text", "Let me look for it. We'll write to you today.")
	sendLine(h)
	h.Activate("#patron-edit")
	h.Write("#patron-email", "jo@patron.example")
	h.Activate("#patron-save")
	h.WaitFor(`$("#patron-said").textContent === "Saved."`)
	h.Task("ticket with an answer", func() {
		runCommand(h, "ticket", "k")
		h.WaitFor(`[...$("dialog[open]").querySelectorAll("input:not([type=checkbox])")].map((e) => e.value).join() === "jo@patron.example,Have you a map of 1921?"`) // the desk knows it
		h.Write("dialog[open] textarea", "We have found it: it is in the map room.")
		h.Activate("dialog[open] .main")
		h.WaitFor(`$("#pane-facts a[href^='/tickets/']")`)
	})
	h.Activate(`#pane-facts a[href^="/tickets/"]`)
	h.WaitFor(`$(".thread") && $(".thread").textContent.includes("it is in the map room.") && $("#value-with summary").textContent.includes("Ana")`)
	h.Activate("#dock-chats .chip")
	runCommand(h, "close", "c")
	pickTag(h, "printi", "printing")
	h.WaitFor(`$("#pane-facts").textContent.includes("closed")`)
	if c := v.Chat(jo); c.State != desk.Closed || len(c.Tags) != 1 {
		t.Errorf("second chat = %s, %v; want closed and one tag", c.State, c.Tags)
	}

	// Assigning the ticket to a colleague.
	h.Activate("#pane-back") // hiding the chat makes room for the ticket's side panel
	h.Task("assign a ticket", func() {
		h.Activate("#value-with summary")
		h.Activate(`#value-with [value=ben]`)
	})
	h.WaitFor(`$("#value-with summary").textContent.includes("Ben")`)

	// Missed chats: a name alone is looked up, and a ticket is made.
	nora := v.OpenMissedChat("p3", "Mia", "Is the library open?")
	h.Activate(`#nav a[href="/missed"]`)
	h.Activate(fmt.Sprintf(`a[href="/missed/%d/lookup"]`, nora))
	h.Activate("main .card summary")
	h.Activate(fmt.Sprintf(`form[action="/missed/%d/reach"] button`, nora))
	h.WaitFor(`$(".flash") && location.pathname.startsWith("/tickets/")`)

	// Transcripts and FAQs.
	h.Activate(`#nav a[href="/search"]`)
	h.Write("#q", "renew")
	h.Press(kb.Enter)
	h.WaitFor(`location.search.includes("renew") && $("main a[href='/chats/1']")`)
	h.Activate(`#nav a[href="/faqs"]`)
	h.WaitFor(`location.pathname === "/faqs"`) // the page before has such a field, too
	h.Write("#q", "How many books can I borrow?")
	h.Press(kb.Enter)
	h.WaitFor(`location.search.includes("borrow")`)
	h.Activate(".me button")
	h.WaitFor(`location.pathname === "/sign-in"`)
}
