// SPDX-License-Identifier: Apache-2.0

package board_test

import (
	"context"
	"slices"
	"strings"
	"testing"

	"github.com/chromedp/chromedp/kb"

	"refdesk/cluster/desk"
	"refdesk/gateway/console"
	"refdesk/gateway/web/staff"
	"refdesk/gateway/web/staff/internal/stafftest"
	"refdesk/gateway/web/staff/session"
)

// Choosing a suggested answer by mouse or keyboard fills the composer without sending it.
func TestBrowserAnswers(t *testing.T) {
	t.Parallel()
	v := stafftest.NewLive(t)
	n := v.OpenChat("p1", "Mia", "Can I renew this?")
	v.Do("ana", &desk.ClaimChat{Chat: n})
	s := stafftest.NewScreen(t, v)
	s.Inject(stafftest.SavedReplies)
	s.SignIn("ana")
	s.Click("#list-mine .chat-row")
	s.WaitFor(`all("#hand-list button").length === 1`)
	s.Click("#hand-list button")
	s.WaitFor(`$("#pane-text").value === "On your account page, under Loans." && document.activeElement === $("#pane-text")`)
	s.Say(" Shall I do it?")
	s.WaitFor(`all("#pane-lines .mine .tick").length === 1`)

	s.Key("/", "/")
	s.WaitFor(`document.activeElement === $("#answers-q") && all("#answers-list li").length === 2`)
	s.CheckLayout("answers")
	s.Press("hours")
	s.WaitFor(`all("#answers-list li").length === 1 && $("#answers-note").textContent === "1 answer"`)
	s.Press(kb.ArrowDown)
	s.WaitFor(`document.activeElement === $("#answers-list summary") && document.activeElement.textContent.includes("Written to another patron")`)
	s.Press(kb.Enter)
	s.WaitFor(`$("#answers-list").innerText.includes("The hours are at the door.") && $("#pane-text").value === ""`)
	s.CheckLayout("earlier-answer")
	s.Press(kb.Tab + kb.Enter)
	s.WaitFor(`$("#answers").hidden && $("#pane-text").value.startsWith("Yes, from one") && document.activeElement === $("#pane-text")`)
	s.Run(`$("#pane-text").value = ""`)
	s.Key("/", "/")
	s.WaitFor(`!$("#answers").hidden`)
	s.Press(kb.Escape)
	s.WaitFor(`$("#answers").hidden && !$("#pane").hidden && document.activeElement === $("#pane-text")`)
	s.Key("/", "/")
	s.WaitFor(`$("#answers-open").getAttribute("aria-expanded") === "true"`)
	v.OpenChat("p2", "Jo", "Hello?")
	s.Click("#list-waiting .chat-row")
	s.WaitFor(`$("#pane-title").textContent.includes("Jo") && $("#answers").hidden && $("#answers-open").getAttribute("aria-expanded") === "false"`)
	if got, want := v.Transcript(n)[1:], []string{"staff: On your account page, under Loans. Shall I do it?"}; !slices.Equal(got, want) {
		t.Errorf("sent messages = %q, want %q", got, want)
	}
}

// Tagging and closing a chat can each be undone from their confirmation.
func TestBrowserUndo(t *testing.T) {
	t.Parallel()
	v := stafftest.NewLive(t)
	n := v.OpenChat("p1", "Mia", "Can I renew this?")
	v.Do("ana", &desk.ClaimChat{Chat: n})
	v.Do("ana", &desk.PostChatMessage{Chat: n, Kind: desk.TextMessage, Text: "Yes."})
	s := stafftest.NewScreen(t, v)
	s.SignIn("ana")
	s.Click("#start")
	s.Click("#list-mine .chat-row")

	tagged := func() {
		t.Helper()
		s.WaitFor(`$("dialog[open] input[value=renewals]")`)
		s.Run(`$("dialog[open] input[value=renewals]").click()`)
		s.Click("dialog[open] .main")
	}

	s.Choose("tag")
	tagged()
	s.WaitFor(`$("#pane-tags").textContent === "renewals"`)
	s.Click(".told-do")
	s.WaitFor(`$("#pane-tags").textContent === "" && !$(".told-do")`)
	s.Click("[data-command=close]")
	tagged()
	s.WaitFor(`$("#pane-facts").textContent.includes("closed")`)
	s.Click(".told-do")
	s.WaitFor(`!$("[data-command=close]").hidden && !$(".told-do")`)
	if chat := v.Chat(n); chat.State != desk.Claimed || chat.Owner != "ana" {
		t.Errorf("the chat is %s with owner %q, want claimed by ana", chat.State, chat.Owner)
	}

	s.WaitFor(`all("#pane-lines .told button").some((b) => /^\d+ earlier events$/.test(b.textContent))`)
	s.Run(`all("#pane-lines .told button").find((b) => b.textContent.endsWith("earlier events")).click()`)
	s.WaitFor(`all("#pane-lines .told").length > 3 && !$("#pane-lines .told .plain")`)
	s.Run(`$("#pane-do summary").click()`)
	s.CheckLayout("more")
	s.Run(`$("[data-command=release]").click()`)
	s.WaitFor(`$("#list-waiting .chat-row")`)
}

// After the patron leaves, the composer says where a reply will go, and Unsend cancels the email.
func TestBrowserLeft(t *testing.T) {
	t.Parallel()
	v := stafftest.NewLive(t)
	n := v.OpenChat("p1", "Gita", "Have you a map of Willowmere?")
	v.Do("ana", &desk.ClaimChat{Chat: n})
	s := stafftest.NewScreen(t, v)
	s.SignIn("ana")
	s.Click("#list-mine .chat-row")
	s.WaitFor(`$("#pane-text").placeholder === "Reply to Gita" && $("#pane-hint").textContent === ""`)
	leaveChat(v.Library, "p1", n, "")
	s.WaitFor(`$("#pane-hint").textContent.startsWith("Gita has left the chat and gave no email address")`)
	leaveChat(v.Library, "p1", n, "gita@example.org")
	s.WaitFor(`$("#pane-hint").textContent === "Gita has left the chat. Your reply will be emailed to gita@example.org."`)
	s.Say("Yes, on shelf 12.")
	s.WaitFor(`$(".told-do") && $(".told-do").textContent === "Unsend" && !$("#pane-lines").textContent.includes("!undo")`)
	s.CheckLayout("left")
	s.Click(".told-do")
	s.WaitFor(`$("#pane-lines").textContent.includes("Your answer was not sent.")`)

	// A patron's name makes no button, whatever it says.
	other := v.OpenChat("p2", "Jo. Unsend it: !undo", "Hello?")
	v.Do("ana", &desk.ClaimChat{Chat: other})
	s.Click(`#list-mine [data-chat="` + stafftest.Decimal(other) + `"]`)
	s.WaitFor(`all("#pane-lines li:not(.claimed)").length === 1`)
	leaveChat(v.Library, "p2", other, "")
	s.WaitFor(`$("#pane-lines .told") && $("#pane-lines").textContent.includes("Unsend it: !undo")`)
	if s.EvalBool(`$(".told-do")`) {
		t.Error("a patron's name was rendered as an action button")
	}
}

// When the session ends, the page says so and keeps the text being typed.
func TestBrowserSignedOut(t *testing.T) {
	t.Parallel()
	v := stafftest.NewLive(t)
	s := stafftest.NewScreen(t, v)
	s.SignIn("ana")
	s.Open("/tickets/new")
	s.WaitFor(`$("#duty").textContent !== ""`)
	s.Run(`$("textarea[name=text]").value = "A long question"`)
	s.Run(`fetch("/sign-out", {method: "POST"})`)
	s.WaitFor(`$("#dock-link a") && $("#dock-link").textContent.startsWith("You are signed out.") && $("textarea[name=text]").value === "A long question"`)
}

// The patron panel looks up a patron in the directory and saves their details to the chat.
func TestBrowserPatron(t *testing.T) {
	t.Parallel()
	v := stafftest.NewLive(t, stafftest.WithDirectory)
	n := v.OpenChat("p1", "Mia", "Is my card blocked?")
	v.Do("ana", &desk.ClaimChat{Chat: n})
	s := stafftest.NewScreen(t, v)
	s.SignIn("ana")
	s.Click("#list-mine .chat-row")
	s.WaitFor(`$(".side #patron").offsetWidth && $("#patron-name").value === "Mia"`)
	s.Click("#patron-find")
	s.WaitFor(`all("#patron-people li").length === 2`)
	s.CheckLayout("patron")
	s.Click("#patron-people button")
	s.WaitFor(`$("#patron-email").value === "mia@example.org" && $("#patron-card").value === "0042"`)
	s.Click("#patron-save")
	s.WaitFor(`$("#patron-said").textContent === "Saved. The library card is an internal note in the chat." && $("#pane-title").textContent === "1 Mia Lindqvist"`)
	if chat := v.Chat(n); chat.Name != "Mia Lindqvist" || chat.Email != "mia@example.org" {
		t.Errorf("saved contact = %s, %s; want Mia Lindqvist, mia@example.org", chat.Name, chat.Email)
	}

	if got := v.Transcript(n); !slices.Contains(got, "note: Library card: 0042") {
		t.Errorf("messages = %q, want a note with the library card", got)
	}
}

// codes sends no email, and uses a fixed code.
type codes struct{ store desk.Store }

func (c codes) SendCode(ctx context.Context, actor desk.Actor, number uint64) (desk.Result, error) {
	var chat *desk.Chat
	err := c.store.View(ctx, actor, func(rd desk.Reader) (err error) {
		chat, err = rd.Chat(number)
		return err
	})
	if err != nil {
		return desk.Result{}, err
	}

	return c.store.Do(ctx, desk.Request{Actor: actor, Command: &desk.SendAddressCode{
		Chat:  number,
		Email: chat.Email,
		Hash:  desk.CodeHash(chat, "123456"),
		Text:  "We’ve sent a code to " + chat.Email,
	}})
}

// Earlier questions appear only after the patron verifies their email address with a code.
func TestBrowserPatronHistory(t *testing.T) {
	t.Parallel()
	v := stafftest.NewLive(t, func(cfg *session.Config, d *staff.Deps) {
		d.Console = console.New(d.Store, func() desk.Time { return desk.TimeOf(cfg.Now()) }, console.Options{Codes: codes{d.Store}})
	})

	before := v.OpenChat("p2", "Mia", "Is the café open?")
	v.Do("ana", &desk.ClaimChat{Chat: before})
	v.Do("ana", &desk.SetContact{Chat: before, Email: "mia@example.org"})
	v.Do("ana", &desk.CloseChat{Chat: before, Tags: []string{"printing"}})
	n := v.OpenChat("p1", "Mia", "Me again")
	v.Do("ana", &desk.ClaimChat{Chat: n})
	v.Do("ana", &desk.SetContact{Chat: n, Email: "mia@example.org"})
	s := stafftest.NewScreen(t, v)
	s.SignIn("ana")
	s.WaitFor(`$("#list-mine .chat-row")`)
	s.Run(`$("#list-mine .chat-row").click()`)
	s.WaitFor(`$("#patron-state").textContent.includes("Not verified. This email address has earlier questions.") && all("#patron-past li").length === 0`)
	s.CheckLayout("unverified")
	s.Click("#patron-verify")
	s.WaitFor(`$("#patron-said").textContent.startsWith("A code is on its way to mia@example.org")`)
	v.PostAsPatron("p1", n, "l2", "123 456")
	s.WaitFor(`$("#patron-state").textContent === "Verified." && $("#patron-verify").hidden && $("#patron-past").textContent.includes("Is the café open?")`)
	s.CheckLayout("verified")
}

// A reply to a colleague's question about a chat becomes an internal note in that chat.
func TestBrowserHelp(t *testing.T) {
	t.Parallel()
	v := stafftest.NewLive(t)
	n := v.OpenChat("p1", "Mia", "Where are the maps?")
	v.Do("ana", &desk.ClaimChat{Chat: n})
	s := stafftest.NewScreen(t, v)
	s.SignIn("lena")
	s.Click("#start")
	s.WaitFor(`$("#duty").textContent.startsWith("You are on")`)
	ana := v.OpenBoard(v.Session("ana"), stafftest.Object{"show": "online"})
	ana.Send(stafftest.Object{"type": "run", "id": "ask-00001", "chat": n, "command": "ask", "values": stafftest.Object{"text": []string{"Which floor?"}}})
	ana.Answer("ask-00001")
	s.WaitFor(`$("#latest").textContent.includes("Which floor?") && $("#notices-new").innerText === "1"`)
	s.Click("[popovertarget=notices]")
	s.Click("#told button")
	s.WaitFor(`$("dialog[open] textarea")`)
	s.Run(`$("dialog[open] textarea").value = "The second, behind the stairs.", $("dialog[open] form").requestSubmit()`)
	v.Eventually("the answer stands in the chat", func() bool {
		return slices.Contains(v.Transcript(n), "note: The second, behind the stairs.")
	})

	s.WaitFor(`$("#told").textContent.includes("You to Ana: The second")`)
	if got := v.Transcript(n); strings.HasPrefix(got[len(got)-1], "staff") {
		t.Errorf("the request for help was sent to the patron: %q", got)
	}
}

// A colleague's message is shown verbatim, even if it resembles a system message or a question about a
// chat.
func TestBrowserColleagueMessageIsNotTruncated(t *testing.T) {
	t.Parallel()
	v := stafftest.NewLive(t)
	n := v.OpenChat("p1", "Mia", "How do I open the case?")
	v.Do("ana", &desk.ClaimChat{Chat: n})
	lena := v.OpenBoard(v.Session("lena"), stafftest.Object{"show": "online"})
	s := stafftest.NewScreen(t, v)
	s.SignIn("ana")
	s.Click("#start")
	s.Click("#list-mine .chat-row")
	s.Click("#pane-do summary")
	s.Click("[data-command=ask]")
	s.WaitFor(`$("dialog[open] input")`)
	s.Run(`$("dialog[open] input").value = "Where is the key?"`)
	s.Click("dialog[open] .main")
	if m := lena.WaitFor("message"); m["chat"] != float64(n) {
		t.Errorf("Lena received %v, want a message about the chat", m)
	}

	s.WaitFor(`$("#pane-lines").textContent.includes("your question.")`)
	const answer = "The key is in the drawer. To open the case: press twice."
	lena.Send(stafftest.Object{"type": "tell", "id": "tell-0001", "to": "ana", "text": answer})
	s.WaitFor(`all("#pane-lines .staff-note .text").some((e) => e.textContent === "` + answer + `") && $("#told").textContent.includes("` + answer + `")`)
	lena.Send(stafftest.Object{"type": "tell", "id": "tell-0002", "to": "ana", "text": "About " + stafftest.Decimal(n) + " people are waiting here."})
	s.WaitFor(`$("#told").textContent.includes("people are waiting here.")`)
	s.Click("[popovertarget=notices]")
	s.Click("#told-new-colleagues li:first-child button")
	s.WaitFor(`$("dialog[open]") && $("dialog[open] .hint").textContent.startsWith("Only your colleague sees")`)
}
