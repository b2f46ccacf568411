// SPDX-License-Identifier: Apache-2.0

package board_test

import (
	"fmt"
	"slices"
	"strings"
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

// A chat rings and is claimed, answered, tagged and closed in the browser, without an XMPP client.
func TestBrowserBoardAlone(t *testing.T) {
	t.Parallel()
	v := stafftest.NewLive(t)
	s := stafftest.NewScreen(t, v)
	s.SignIn("ana")
	s.WaitFor(`$("#start-here") && !$("#start-here").hidden`)
	s.Click("#start")
	s.WaitFor(`$("#duty").textContent.startsWith("You are on")`)

	if _, err := v.Store.Do(t.Context(), desk.Request{Actor: stafftest.PatronActor("p1"), Command: &desk.OpenChat{
		ID: "q1", Department: "reference", Question: "how do i renew a <b>book</b>?", Name: "Mia", Node: "n0",
	}}); err != nil {
		t.Fatal(err)
	}
	s.WaitFor(`$("#ring").textContent.includes("Mia") && document.title.includes("1 is waiting")`)
	s.WaitFor(`Number(document.documentElement.dataset.rang) > 0`) // it could be heard
	s.Click("[accesskey=t]")
	s.WaitFor(`$("#pane-title").textContent === "1 Mia" && all("#pane-lines li:not(.claimed)").length === 1 && document.activeElement === $("#pane-text")`)
	if got := s.Text(`$("#pane-lines .text").textContent`); got != "how do i renew a <b>book</b>?" {
		t.Errorf("displayed question = %q, want its markup as text", got)
	}
	s.WaitFor(`$("#ring").textContent === "" && !document.title.includes("waiting")`)

	s.Press("On your account page.")
	v.Eventually("the patron's page is told of typing", func() bool {
		v.Hints.Mu.Lock()
		defer v.Hints.Mu.Unlock()
		return slices.Contains(v.Hints.StaffTyping, true)
	})
	s.Enter()
	s.WaitFor(`all("#pane-lines .mine .tick").length === 1 && $("#pane-text").value === ""`)
	v.Hints.SetPatronTyping(1, true)
	s.WaitFor(`$("#pane-typing").textContent === "Mia is typing…"`)
	v.PostAsPatron("p1", 1, "l3", "Thanks!")
	s.WaitFor(`$("#pane-lines li:nth-child(2)").textContent.startsWith("You claimed this chat after")`)
	s.WaitFor(`all("#pane-lines li.patron").length === 2 && $("#pane-typing").textContent === ""`)

	// A probable typo is held and shown.
	s.Say("note she was quick")
	s.WaitFor(`!$("#held").hidden && $("#held-text").textContent === "note she was quick"`)

	// A tag by its form, then the end.
	s.Choose("tag")
	s.WaitFor(`$("dialog[open] input[value=renewals]")`)
	s.Run(`$("dialog[open] input[value=renewals]").click()`)
	s.Click(`dialog[open] .main`)
	s.WaitFor(`$("#pane-tags").textContent === "renewals"`)
	s.Click(`[data-command=close]`)
	s.WaitFor(`$("dialog[open]")`)
	s.Click(`dialog[open] .main`)
	s.WaitFor(`$("#pane-facts").textContent.includes("closed")`)
	c := v.Chat(1)
	if c.State != desk.Closed || !slices.Equal(c.Tags, []string{"renewals"}) || c.Owner != "ana" {
		t.Errorf("chat state, tags and owner = %s, %v, %s; want closed, [renewals], ana", c.State, c.Tags, c.Owner)
	}
	want := []string{"patron: how do i renew a <b>book</b>?", "staff: On your account page.", "patron: Thanks!"}
	if got := v.Transcript(1); !slices.Equal(got, want) {
		t.Errorf("messages = %v, want %v", got, want)
	}
	s.Press(kb.Escape)
	s.WaitFor(`$("#pane").hidden`)
}

// Arrow keys move through the chat lists, Enter opens a chat and Escape leaves it.
func TestBrowserKeyboard(t *testing.T) {
	t.Parallel()
	v := stafftest.NewLive(t)
	for i, name := range []string{"Mia", "Jo", "Kim"} {
		v.OpenChat(fmt.Sprint("p", i), name, "Question of "+name)
	}

	s := stafftest.NewScreen(t, v)
	s.SignIn("ana")
	s.WaitFor(`all(".chat-row").length === 3 && $("#lists").dataset.live`)
	s.Run(`all(".chat-row")[0].focus()`)
	s.Press(kb.ArrowDown)
	s.WaitFor(`document.activeElement === all(".chat-row")[1]`)
	s.Press(kb.End)
	s.Press(kb.ArrowUp)
	s.WaitFor(`document.activeElement.textContent.includes("Jo") && all(".chat-row[tabindex='0']").length === 1`)
	s.Press(kb.Enter)
	s.WaitFor(`!$("#pane").hidden && $("#pane-title").textContent === "2 Jo" && all("#pane-lines li:not(.claimed)").length === 1`)
	s.Press(kb.Escape)
	s.WaitFor(`$("#pane").hidden && document.activeElement.textContent.includes("Jo")`)

	// New messages of a chat that isn't looked at are counted in its name.
	v.Do("ana", &desk.ClaimChat{Chat: 1})
	s.WaitFor(`$("#list-mine .chat-row")`)
	v.PostAsPatron("p0", 1, "more-1", "Are you there?")
	s.WaitFor(`$("#list-mine .unread") && $("#list-mine .news").textContent === "(1 new, awaiting reply)" && document.title.startsWith("(1)")`)
	s.Run(`$("#list-mine .chat-row").click()`)
	s.WaitFor(`!$("#list-mine .unread") && $("#list-mine .news").textContent === "(awaiting reply)" && all("#pane-lines li:not(.claimed)").length === 2 && !document.title.startsWith("(")`)
}

// Enter does not send during IME composition. A preference swaps the roles of Enter and Shift+Enter.
func TestBrowserEnter(t *testing.T) {
	t.Parallel()
	v := stafftest.NewLive(t)
	n := v.OpenChat("p1", "Yuki", "図書館は開いていますか")
	v.Do("ana", &desk.ClaimChat{Chat: n})
	s := stafftest.NewScreen(t, v)
	s.SignIn("ana")
	s.Click("#list-mine .chat-row")
	s.WaitFor(`document.activeElement === $("#pane-text")`)
	s.Press("はい")
	for _, of := range []string{"isComposing: true", "keyCode: 229"} { // Chromium's, and Safari's after the composition
		s.Run(`$("#pane-text").dispatchEvent(new KeyboardEvent("keydown", {key: "Enter", bubbles: true, cancelable: true, ` + of + `}))`)
	}

	s.Enter(chromedp.ModifierShift)
	s.Say("9:00")
	s.WaitFor(`all("#pane-lines .mine .tick").length === 1`)
	s.Open("/devices#keys")
	s.WaitFor(`$("#enter-sends").checked`)
	s.Click("#enter-sends")
	s.Open("/board")
	s.WaitFor(`$("#pane-title").textContent === "1 Yuki"`)
	s.Click("#pane-text")
	s.Say("17:00")
	s.Press("18:00")
	s.Enter(chromedp.ModifierShift)
	s.WaitFor(`all("#pane-lines .mine .tick").length === 2`)
	if got, want := v.Transcript(n)[1:], []string{"staff: はい\n9:00", "staff: 17:00\n18:00"}; !slices.Equal(got, want) {
		t.Errorf("sent messages = %q, want %q", got, want)
	}
}

// The dock rings, counts unread messages and keeps drafts across pages other than Chats.
func TestBrowserDock(t *testing.T) {
	t.Parallel()
	v := stafftest.NewLive(t, func(_ *session.Config, d *staff.Deps) { d.Board.SessionGrace = time.Minute })
	first := v.OpenChat("p1", "Mia", "Where is the map room?")
	v.Do("ana", &desk.ClaimChat{Chat: first})
	s := stafftest.NewScreen(t, v)
	s.SignIn("ana")
	s.Click("#start")
	s.WaitFor(`$("#duty").textContent.startsWith("You are on")`)
	s.Open("/tickets/new")
	s.WaitFor(`$("#dock-show input[value=online]").checked && $("#dock-chats .chip")`)
	s.Run(`window.top0 = $("h1").getBoundingClientRect().top`)
	second := v.OpenChat("p2", "Jo", "Do you have a scanner?")
	s.WaitFor(`$("#ring").textContent.includes("Jo") && document.title.includes("2 is waiting")`)
	if !s.EvalBool(`$("h1").getBoundingClientRect().top === window.top0`) {
		t.Error("the page moves when a chat rings")
	}
	v.PostAsPatron("p1", first, "l2", "Hello?")
	s.WaitFor(`$("#dock-chats .unread-count").innerText === "1" && document.title.startsWith("(2)")`)
	s.CheckLayout("dock-ringing")

	// By keyboard: not now, then the chat with something new, an answer, and back to the page.
	s.Run(`$("#ring .quiet").focus()`)
	s.Press(kb.Enter)
	s.WaitFor(`$("#ring").textContent === "" && document.title.startsWith("(1)")`)
	s.Run(`$("#dock-chats .chip").focus()`)
	s.Press(kb.Enter)
	s.WaitFor(`$("#pane-title").textContent === "1 Mia" && all("#pane-lines li:not(.claimed)").length === 2 && document.activeElement === $("#pane-text") && !document.title.startsWith("(")`)
	s.Say("On the second floor.")
	s.WaitFor(`all("#pane-lines .mine .tick").length === 1`)
	s.Press("And it is")
	s.CheckLayout("dock-chat")
	s.Open("/faqs")
	s.Click("#dock-chats .chip")
	s.WaitFor(`$("#pane-text").value === "And it is" && all("#pane-lines li:not(.claimed)").length === 3`)
	s.Run(`$("#pane-text").focus()`)
	s.Say(" open until six.")
	s.WaitFor(`all("#pane-lines .mine .tick").length === 2`)
	s.Press(kb.Escape)
	s.WaitFor(`$("#pane").hidden && document.activeElement === $("#dock-chats .chip")`)
	if got, want := v.Transcript(first)[2:4], []string{"staff: On the second floor.", "staff: And it is open until six."}; !slices.Equal(got, want) {
		t.Errorf("sent messages = %q, want %q", got, want)
	}
	if chat := v.Chat(second); chat.State != desk.Waiting || !slices.Contains(chat.Declined, "ana") {
		t.Errorf("the second chat is %s and declined by %v, want waiting and declined by ana", chat.State, chat.Declined)
	}
	if got := v.SessionsOf("ana"); len(got) != 1 || got[0].Show != desk.ShowOnline {
		t.Errorf("sessions = %v, want one online session", got)
	}
}

// Staff can message a colleague and open a reply by keyboard, and focus returns afterwards.
func TestBrowserColleagues(t *testing.T) {
	t.Parallel()
	v := stafftest.NewLive(t)
	s := stafftest.NewScreen(t, v)
	s.SignIn("ana")
	s.WaitFor(`all("#colleagues button").length > 1`)
	lena := v.OpenBoard(v.Session("lena"), stafftest.Object{"show": "online"})
	s.WaitFor(`$("#colleagues [data-to=lena] .state.online")`)
	s.Run(`$("#colleagues [data-to=lena]").focus()`)
	s.Press(kb.Enter)
	s.WaitFor(`$("dialog[open] textarea") === document.activeElement || ($("dialog[open] textarea") && $("dialog[open] textarea").focus(), false)`)
	s.Press("Coffee?")
	s.Run(`$("dialog[open] form").requestSubmit()`)
	if m := lena.WaitFor("message"); m["text"] != "Coffee?" || m["from"] != "ana" {
		t.Errorf("Lena received %v, want Ana's message", m)
	}

	s.WaitFor(`$("#told").textContent.includes("You to Lena: Coffee?") && document.activeElement.dataset.to === "lena"`)
	lena.Send(stafftest.Object{"type": "tell", "id": "tell-0001", "to": "ana", "text": "<b>At four</b>"})
	s.WaitFor(`$("#told").textContent.includes("Lena: <b>At four</b>")`)
	s.Click("[popovertarget=notices]")
	s.Run(`$("#told button").focus()`)
	s.Press(kb.Enter)
	s.WaitFor(`$("dialog[open]") && $("#form-title").textContent === "Message Lena"`)
	s.Press(kb.Escape)
	s.WaitFor(`!$("dialog[open]") && document.activeElement === $("#told button")`)
}

// Select all, bulk close and Undo work on the ticket list.
func TestBrowserBulk(t *testing.T) {
	t.Parallel()
	v := stafftest.NewLive(t)
	a := v.OpenTicket("Lost my card", "a@example.org")
	b := v.OpenTicket("Scanner", "b@example.org")
	s := stafftest.NewScreen(t, v)
	s.SignIn("ana")
	s.Open("/tickets")
	s.WaitFor(`$("[data-all]") && !$("[data-all]").hidden`)
	s.Run(`$("[data-all]").click()`)
	s.WaitFor(`all("input[name=ticket]:checked").length === 2`)
	s.Run(`all("input[name=ticket]")[0].click()`)
	s.WaitFor(`$("[data-all]").indeterminate`)
	s.Run(`all("input[name=ticket]")[0].click()`)
	s.Run(`$(".bulk-bar [formaction='/tickets/close']").click()`)
	s.WaitFor(`all("#close-unanswered li").length === 2`)
	s.Run(`$("button[name=no-answer]").click()`)
	s.WaitFor(`$("#undo")`)
	if got := v.TicketStates(a, b); got[0] != desk.TicketClosed || got[1] != desk.TicketClosed {
		t.Errorf("states = %v, want both closed", got)
	}

	s.Click(`#undo`)
	s.WaitFor(`all("input[name=ticket]").length === 2 && $("p.flash").textContent === "2 tickets restored."`)
}

// Open chats and unsent messages survive a disconnection and a reload, without duplicates.
func TestBrowserReconnects(t *testing.T) {
	t.Parallel()
	v := stafftest.NewLive(t, func(_ *session.Config, d *staff.Deps) { d.Board.SessionGrace = time.Minute })
	n := v.OpenChat("p1", "Mia", "Hello?")
	v.Do("ana", &desk.ClaimChat{Chat: n})
	s := stafftest.NewScreen(t, v)
	s.SignIn("ana")
	s.WaitFor(`$("#list-mine .chat-row")`)
	s.Click("#start")
	s.Click("#list-mine .chat-row")
	s.WaitFor(`all("#pane-lines li:not(.claimed)").length === 1`)
	v.Store.Refuse(&desk.Error{Code: desk.NoQuorum})
	s.Say("first")
	s.Say("second")
	s.WaitFor(`all("#pane-lines .draft").length === 2 && all("#pane-lines .tick").length === 0`)
	v.Server.CloseClientConnections()
	v.Store.Refuse(nil)
	s.WaitFor(`all("#pane-lines .draft").length === 0 && all("#pane-lines .mine .tick").length === 2`)
	v.PostAsPatron("p1", n, "l9", "Still there?")
	s.WaitFor(`all("#pane-lines li:not(.claimed)").length === 4`)
	s.Do(chromedp.Reload())
	s.WaitFor(`all("#pane-lines li:not(.claimed)").length === 4 && $("#pane-title").textContent === "1 Mia"`)
	want := []string{"patron: Hello?", "staff: first", "staff: second", "patron: Still there?"}
	if got := v.Transcript(n); !slices.Equal(got, want) {
		t.Errorf("messages = %v, want %v", got, want)
	}

	if got := v.SessionsOf("ana"); len(got) != 1 || got[0].Show != desk.ShowOnline {
		t.Errorf("sessions = %v, want one online session", got)
	}
}

// shift fills a library with what the pages of a shift show, and returns its states: name, page,
// what to wait for.
func shift(v *stafftest.Live) []struct{ name, path, ready string } {
	for i, x := range [][2]string{{"Mia Lindqvist", "How do I renew a book that somebody else has asked for? It is due today and I am abroad."}, {"", "scanner broken???"}, {"Jonas", "Où sont les cartes anciennes de la ville ?"}} {
		v.OpenChat(fmt.Sprint("w", i), x[0], x[1])
	}

	mine := v.OpenChat("m1", "Aisha", "Can I get an article from a journal that you don't have?")
	v.Do("ana", &desk.ClaimChat{Chat: mine})
	v.Do("ana", &desk.PostChatMessage{Chat: mine, Kind: desk.TextMessage, Text: "Yes. Which one? See https://library.example/ill for how it works."})
	v.PostAsPatron("m1", mine, "m2", "Annals of Improbable Research, volume 9")
	v.Do("ana", &desk.PostChatMessage{Chat: mine, Kind: desk.NoteMessage, Text: "Has two loans from abroad already."})
	v.Do("ana", &desk.TagChat{Chat: mine, Tags: []string{"renewals"}})
	other := v.OpenChat("o1", "Lee", "Printing costs?")
	v.Do("ben", &desk.ClaimChat{Chat: other})
	missed := v.OpenMissedChat("x0", "Mia", "Why is my card blocked?")
	v.OpenMissedChat("x1", "Nora", "Is the reading room open tonight, or only the stacks?")
	v.OpenMissedChat("x2", "", "hello")
	k := v.OpenTicket("The scanner on the second floor makes stripes. Could somebody have a look, and where can I scan meanwhile?", "nora.k@example.org")
	v.Do("ana", &desk.ReplyTicket{Ticket: k, Text: "Thank you for telling us.\n\nThere is another one beside the lifts on the first floor."})
	v.Do("ben", &desk.AddNote{Ticket: k, Text: "Technician comes on Thursday."})

	v.Do("", &desk.IngestMail{
		Group:      "main",
		Mailbox:    "INBOX",
		DedupeKey:  strings.Repeat("ab", 32),
		Department: "reference",
		From:       "somebody@example.net",
		FromName:   "Nora",
		Subject:    "Re: scanner",
		Text:       "It is me, from another address.",
		Kind:       desk.MailHuman,
		Auth:       desk.AuthFail,
		Candidates: []desk.MailCandidate{{Kind: desk.ByToken, Ticket: k}},
		BodyHash:   strings.Repeat("cd", 32),
	})

	v.OpenTicket("Lost my card", "a@example.org")
	return []struct{ name, path, ready string }{
		{name: "board", path: "/board", ready: `$("#lists").dataset.live && all("#figures li").length > 0`},
		{name: "chat", path: session.ChatURL(other), ready: `$(".transcript")`},
		{name: "form", path: session.ChatURL(mine) + "/do/close", ready: `$("form.fields")`},
		{name: "missed", path: "/missed", ready: `$(".missed")`},
		{name: "lookup", path: fmt.Sprintf("/missed/%d/lookup", missed), ready: `$("main li.card")`},
		{name: "tickets", path: "/tickets", ready: `$("table")`},
		{name: "away", path: "/away", ready: `$("form.fields")`},
		{name: "new-ticket", path: "/tickets/new", ready: `$("form.fields")`},
		{name: "ticket", path: stafftest.TicketURL(k), ready: `$(".thread")`},
		{name: "search-empty", path: "/search", ready: `$(".examples")`},
		{name: "search", path: "/search?q=scanner", ready: `$(".hit")`},
	}
}

// also brings pages into another state, by name, with what to wait for: selected rows, what a fold
// hides, validation errors, empty lists.
var also = map[string]string{
	"missed":           `all("main details").forEach((e) => (e.open = true))`,
	"missed ready":     `$("details[open]")`,
	"tickets":          `all("[name=ticket]").forEach((e) => e.click()), $(".bulk-bar [formaction='/tickets/close']").click()`,
	"tickets ready":    `$("#close-unanswered")`,
	"new-ticket":       `$("main form").noValidate = true, $("main form").requestSubmit()`,
	"new-ticket ready": `$("#wrong")`,
	"ticket":           `all("main details:not(.dropdown), #value-later").forEach((e) => (e.open = true))`,
	"ticket ready":     `$("#value-later .dropdown-box").style.maxBlockSize`,
	"search":           `location.assign("/missed?department=digital")`,
	"search ready":     `$(".empty")`,
}

// The pages, menus and dialogs used during a shift pass the accessibility checks.
func TestBrowserAccessible(t *testing.T) {
	t.Parallel()
	axe := webtest.Axe(t)
	for _, width := range []int64{390, 1280} {
		if width > 390 && !webtest.Thorough() {
			continue
		}
		t.Run(fmt.Sprint(width), func(t *testing.T) {
			t.Parallel()
			at := desk.TimeOf(time.Date(2026, 9, 7, 9, 58, 0, 0, time.UTC))
			v := stafftest.NewLive(t, stafftest.WithDirectory, func(_ *session.Config, d *staff.Deps) {
				d.Tickets.Searcher = &stafftest.FakeSearcher{Found: desk.SearchResults{
					Total:  3,
					Facets: map[string][]desk.FacetCount{"tag": {{Value: "printing", Docs: 4}, {Value: "renewals", Docs: 1}}, "dept": {{Value: "reference", Docs: 5}}},
					Next:   "x",
					Hits: []desk.SearchHit{
						{
							Number:     4,
							State:      "claimed",
							Department: "reference",
							Name:       "Aisha",
							At:         at,
							Messages:   []desk.MatchingMessage{{At: at, Text: desk.Excerpt{Text: "the scanner on the second floor makes stripes", Highlights: []desk.Highlight{{Start: 4, End: 11}}}}},
						},
						{
							Ticket:     true,
							Number:     8,
							State:      "open",
							Department: "reference",
							Name:       "Mia",
							At:         at,
							Title:      desk.Excerpt{Text: "The scanner on the second floor", Highlights: []desk.Highlight{{Start: 4, End: 11}}},
						},
					},
				}}
			})

			states := shift(v)
			s := stafftest.NewScreen(t, v)
			s.Inject(axe)
			s.Inject(stafftest.SavedReplies)
			s.Do(chromedp.EmulateViewport(width, webtest.LaptopHeight))
			s.SignIn("ana")

			look := func(state string) {
				t.Helper()
				s.WaitFor(`document.readyState === "complete"`) // the foot of a page comes last
				s.Check(state, width)
			}

			for _, x := range states {
				s.Open(x.path)
				s.WaitFor(x.ready + ` && $("#duty").textContent`)
				s.Steady(x.name)
				look(x.name)

				if act := also[x.name]; act != "" { // the page's other state
					s.Run(act)
					s.WaitFor(also[x.name+" ready"])
					look(x.name + "-2")
				}

				if x.name != "board" {
					continue
				}

				s.Click("#start")
				s.WaitFor(`$("#lists .rings")`)
				look("board-ringing")
				s.Run(`$("#list-mine .chat-row").click()`)
				s.WaitFor(`all("#pane-lines li:not(.claimed)").length === 4`)
				look("board-chat")
				s.Click("#answers-open")
				s.WaitFor(`all("#answers-list li").length === 2`)
				look("board-answers")
				s.Press(kb.Escape)

				if width < 1200 {
					s.Click("#pane-do summary")
					s.Click("#patron-open")
					look("board-patron")
					s.Press(kb.Escape)
				}

				s.Click(`[data-command=close]`)
				s.WaitFor(`$("dialog[open] input")`)
				look("board-form")
				s.Press(kb.Escape)
				s.WaitFor(`!$("dialog[open]")`)
				s.Click("#pane-do summary")
				look("board-menu")
				s.Press(kb.Escape)
				s.Press(kb.Escape) // on a phone an open chat is the whole page
				s.Click("#duty-open")
				look("board-times")
				s.Press(kb.Escape)
				s.Click("[popovertarget=notices]")
				look("board-notices")
				s.Press(kb.Escape)
			}
		})
	}
}
