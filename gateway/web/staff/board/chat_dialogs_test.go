// SPDX-License-Identifier: Apache-2.0

package board_test

import (
	"fmt"
	"net/http"
	"slices"
	"strings"
	"testing"

	"github.com/chromedp/chromedp/kb"

	"refdesk/cluster/desk"
	"refdesk/gateway/web/staff/internal/stafftest"
)

// typeKeys types with whole key events, as a keyboard sends them: only these show whether a field
// with the focus has the caret too.
func typeKeys(s *stafftest.Screen, text string) {
	s.T.Helper()
	for _, c := range text {
		s.Key(string(c), string(c))
	}
}

// assertTypingReachesComposer types without a click, and checks that the text arrives in the field of the open chat.
func assertTypingReachesComposer(s *stafftest.Screen, after string) {
	s.T.Helper()
	typeKeys(s, "HELLO")
	if got := s.Text(`$("#pane-text").value`); got != "HELLO" {
		s.T.Errorf("composer after %s = %q, want HELLO; the focus is on %s", after, got, s.Text(`document.activeElement.outerHTML.slice(0, 80)`))
	}
	s.Run(`$("#pane-text").value = ""`)
}

// Focus returns to the composer when a dialog closes, but not when the focused row disappears or a
// message arrives.
func TestBrowserFocusGoesToTheField(t *testing.T) {
	t.Parallel()
	v := stafftest.NewLive(t, lastingSessions)
	n := v.OpenChat("p1", "Mia", "i dont want to live")
	v.Do("ana", &desk.ClaimChat{Chat: n})
	s := stafftest.NewScreen(t, v)
	s.SignIn("ana")
	s.Click("#list-mine .chat-row")
	s.WaitFor(`$("#hand-list").textContent === "Call for help"`)
	s.Click("#hand-list button")
	s.WaitFor(`$("dialog[open] input") === document.activeElement`)
	s.Say("talks of dying")
	s.WaitFor(`$("#pane-facts").textContent.startsWith("Urgent") && !$("#hand-list button") && !$("#dock-form form")`)
	assertTypingReachesComposer(s, "the call for help")

	jo := v.OpenChat("p2", "Jo", "Hello?")
	s.WaitFor(`$("#list-waiting .chat-row")`)
	s.Run(`$("#list-waiting .chat-row").focus()`)
	v.Do("ben", &desk.ClaimChat{Chat: jo})
	s.WaitFor(`!$("#list-waiting .chat-row") && document.activeElement === $("#dock")`)

	s.Click("#pane-text")
	s.Click("#pane-facts") // whoever leaves the field stays away from it
	v.PostAsPatron("p1", n, "l3", "Are you there?")
	s.WaitFor(`$("#pane-lines").textContent.includes("Are you there?")`)
	if s.EvalBool(`document.activeElement === $("#pane-text")`) {
		t.Error("the focus returned to the composer without user action")
	}
}

// The composer works each time a patron reopens a closed chat, even if the chat already had the
// closing tag.
func TestBrowserTypingAfterAClose(t *testing.T) {
	t.Parallel()
	v := stafftest.NewLive(t, lastingSessions)
	s, chats := startShift(t, v, "Mia")
	for i, tag := range []string{"REN", "REN", "PRI"} {
		s.Say("On the second floor.")
		s.WaitFor(fmt.Sprintf(`all("#pane-lines .mine .tick").length === %d`, i+1))
		s.Click("[data-command=close]")
		s.WaitFor(`$("dialog[open] form")`)
		typeKeys(s, tag)
		s.Enter()

		if i < 2 {
			s.Enter()
		} else {
			s.Click("dialog[open] .main")
		}

		s.WaitFor(`$("#pane-facts").textContent.includes("closed") && !$("#dock-form form")`)
		v.PostAsPatron("mine0", chats[0], fmt.Sprint("again", i), "One more thing.")
		s.WaitFor(`!$("[data-command=close]").hidden`)
		assertTypingReachesComposer(s, "closing")
	}
}

// Text typed while a claim is pending does not go into the previously open chat. A message addressed
// to a waiting patron is held.
func TestBrowserClaimingLeavesTheOpenChat(t *testing.T) {
	t.Parallel()
	v := stafftest.NewLive(t, lastingSessions)
	s, chats := startShift(t, v, "Mia")
	sam := v.OpenChat("p2", "Sam", "Can I talk to somebody?")
	s.WaitFor(`$("#list-waiting .rings")`)
	s.Say("Sam, I am glad you wrote.")
	s.WaitFor(`!$("#held").hidden && $("#held-reason").textContent.includes("Sam in chat ` + stafftest.Decimal(sam) + `")`)
	if got := v.Transcript(chats[0]); len(got) != 1 {
		t.Errorf("Mia's transcript = %q, want only her question", got)
	}

	s.Run(`window.send = WebSocket.prototype.send, WebSocket.prototype.send = function (f) { window.late ??= f.includes('"claim"') ? () => send.call(this, f) : null }`)
	s.Click("#list-waiting .take")
	v.Do("ana", &desk.ClaimChat{Chat: sam})
	s.WaitFor(`all("#list-mine li").length === 2`)
	s.Press("Hello")
	s.Run(`WebSocket.prototype.send = send, late()`)
	s.WaitFor(`$("#pane-title").textContent.includes("Sam") && document.activeElement === $("#pane-text")`)
	s.Click(`#list-mine [data-chat="` + stafftest.Decimal(chats[0]) + `"]`)
	s.WaitFor(`$("#pane-title").textContent.includes("Mia") && $("#pane-text").value === ""`)
}

// The Create ticket dialog stays open and keeps the reply if the email address is missing or invalid.
func TestBrowserRefusedFormStaysOpen(t *testing.T) {
	t.Parallel()
	v := stafftest.NewLive(t, lastingSessions)
	s, chats := startShift(t, v, "Mia")
	s.Choose("ticket")
	s.Click("dialog[open] textarea")
	s.Press("It is on shelf 12.")
	s.Click("dialog[open] .main")
	const asks = `$("dialog[open] .error").textContent.includes("address") && $("dialog[open] textarea").value === "It is on shelf 12." &&
		document.activeElement.labels[0].textContent.includes("address")`
	s.WaitFor(asks)
	s.CheckLayout("form-refused")
	s.Say("mia at patron")
	s.WaitFor(asks + ` && $("dialog[open] .error").textContent.includes("mia at patron")`)
	s.Run(`document.activeElement.value = ""`)
	s.Say("mia@gmail")
	s.WaitFor(`$("dialog[open] .address-warning")`)
	s.Run(`document.activeElement.value = ""`)
	s.Say("mia@patron.example")
	s.WaitFor(`!$("dialog[open]") && $("#pane-lines").textContent.includes("Your answer is on its way") && !$("#pane-lines .told.bad")`)
	if got := v.Chat(chats[0]).Email; got != "mia@patron.example" {
		t.Errorf("email address = %q, want mia@patron.example", got)
	}
}

// Without JavaScript, a rejected Create ticket form also keeps the reply.
func TestRefusedFormComesBack(t *testing.T) {
	l := stafftest.NewLibrary(t)
	n := l.OpenChat("p1", "Mia", "Where is it?")
	l.Do("ana", &desk.ClaimChat{Chat: n})
	p := l.As("ana").Post(fmt.Sprintf("/chats/%d/do/ticket", n), "key", "ticket-0123456789", "to", "reference", "answer", "It is on shelf 12.")
	p.AssertContains(t, http.StatusUnprocessableEntity, "Not created", "address")
	if !strings.Contains(p.Body, "It is on shelf 12.</textarea>") {
		t.Error("the rejected form lost the reply")
	}
}

// If the patron writes while the Close dialog is open, the chat stays open and the selected tag is
// remembered.
func TestBrowserMessageArrivesBehindDialog(t *testing.T) {
	t.Parallel()
	v := stafftest.NewLive(t)
	s, chats := startShift(t, v, "Mia")
	s.Say("On the second floor.")
	s.WaitFor(`$("#pane-lines .mine .tick")`)
	s.Click("[data-command=close]")
	s.WaitFor(`$("dialog[open] [type=search]") === document.activeElement`)
	s.Press("x")
	s.WaitFor(`$("dialog[open] fieldset .hint").textContent.startsWith("Nothing matches")`)
	s.CheckLayout("no-tag-fits")
	s.Press(kb.Backspace)
	s.Say("ren")
	v.PostAsPatron("mine0", chats[0], "l3", "And the atlases?")
	s.WaitFor(`$("#pane-lines").textContent.includes("And the atlases?")`)
	s.Enter()
	const ticked = `$("dialog[open] input[value=renewals]").checked`
	s.WaitFor(`$("dialog[open] .error").textContent.includes("And the atlases?") && ` + ticked)
	s.CheckLayout("not-closed")
	s.Press(kb.Escape)
	s.WaitFor(`$("#pane-lines .told.bad") && document.activeElement === $("#pane-text")`)
	s.Say("Beside them.")
	s.WaitFor(`all("#pane-lines .mine .tick").length === 2`)
	s.Click("[data-command=close]")
	s.WaitFor(ticked)
	s.Enter()
	s.WaitFor(`$("#pane-facts").textContent.includes("closed")`)
	if got := v.Chat(chats[0]).Tags; !slices.Equal(got, []string{"renewals"}) {
		t.Errorf("tags = %q, want [renewals]", got)
	}
}

// Every message has a Remove button, and the list preview skips redacted messages.
func TestBrowserRemoveMessage(t *testing.T) {
	t.Parallel()
	v := stafftest.NewLive(t, lastingSessions)
	s, chats := startShift(t, v, "Mia")
	v.Do("ana", &desk.PostChatMessage{Chat: chats[0], Kind: desk.TextMessage, Text: "One moment."})
	const shown = `all("#pane-lines .remove-line").filter((b) => b.checkVisibility({opacityProperty: true})).length`
	s.WaitFor(`$("#pane-lines .mine") && ` + shown + ` === 0`)
	s.Say("Your card is 21234.")
	s.WaitFor(`all("#pane-lines .remove-line").length === 3 && $("#pane-lines li:last-child .remove-line") && ` + shown + ` === 1`)
	s.CheckLayout("take-back")
	s.Click("#pane-lines li:last-child .remove-line")
	s.WaitFor(`$("dialog[open]").textContent.includes("Your card is 21234.")`)
	s.CheckLayout("take-back-form")
	s.Click("dialog[open] .main")
	s.WaitFor(`!$("#pane-lines").textContent.includes("21234") && !$("#dock-form form")`)
	assertTypingReachesComposer(s, "taking back")
	said := v.PostAsPatron("mine0", chats[0], "l2", "My PIN is 4711.")
	s.WaitFor(`$("#list-mine .said").textContent === "My PIN is 4711."`)
	v.Do("ana", &desk.RedactChatMessage{Chat: chats[0], MessageNumber: said.MessageNumber})
	s.WaitFor(`$("#list-mine .said").textContent === "You: One moment."`)
}

func TestBrowserTicketFormStaysWithItsChat(t *testing.T) {
	t.Parallel()
	s, _ := startShift(t, stafftest.NewLive(t, lastingSessions), "Mia", "Tom")
	s.Choose("ticket")
	s.Click("dialog[open] textarea")
	s.Press("For Mia.")
	for _, width := range []int64{390, 1280} {
		s.Resize(width, 800)
		s.WaitFor(stafftest.InWindow + `($("#pane-lines .text"))`)
	}

	for _, tt := range []struct{ chat, want string }{{"2", ""}, {"1", "For Mia."}} {
		s.Click(`#list-mine [data-chat="` + tt.chat + `"]`)
		s.WaitFor(`!$("#dock-form form")`)
		s.Choose("ticket")
		s.WaitFor(`$("dialog[open] textarea").value === "` + tt.want + `"`)
	}
}

func TestBrowserEscapeAsksBeforeDiscardingQuestion(t *testing.T) {
	t.Parallel()
	s, _ := startShift(t, stafftest.NewLive(t, lastingSessions), "Mia")
	s.Run(`window.confirm = () => ((window.asked = true), false)`)
	s.Choose("ask")
	s.Click("dialog[open] input")
	s.Press("Which floor?" + kb.Escape)
	s.WaitFor(`window.asked && $("dialog[open] input").value === "Which floor?"`)
}
