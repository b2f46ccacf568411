// SPDX-License-Identifier: Apache-2.0

package board_test

import (
	"context"
	"fmt"
	"testing"

	"github.com/chromedp/cdproto/input"
	"github.com/chromedp/chromedp"

	"refdesk/cluster/desk"
	"refdesk/gateway/web/staff/internal/stafftest"
)

// pressCtrl presses a shortcut. command is the browser's own action for it.
func pressCtrl(s *stafftest.Screen, key, command string) {
	s.T.Helper()
	s.Do(chromedp.Func(func(ctx context.Context, _ *chromedp.Target) error {
		event := input.DispatchKeyEventParams{Type: "rawKeyDown", Key: key, Modifiers: int64(chromedp.ModifierCtrl), Commands: []string{command}}
		_, err := chromedp.Call(ctx, input.DispatchKeyEvent, event)
		return err
	}))
}

func pasteInto(s *stafftest.Screen, field, html, plain string) {
	s.T.Helper()
	s.Run(fmt.Sprintf(`window.data = new DataTransfer(), data.setData("text/html", %q), data.setData("text/plain", %q), $(%q).focus(),
		document.activeElement.dispatchEvent(new ClipboardEvent("paste", {clipboardData: data, cancelable: true}))`, html, plain, field))
}

func assertValue(s *stafftest.Screen, field, want string) {
	s.T.Helper()
	if got := s.Text(fmt.Sprintf(`$(%q).value`, field)); got != want {
		s.T.Errorf("%s = %q, want %q", field, got, want)
	}
}

func TestBrowserTextBoxesPasteAndUndo(t *testing.T) {
	t.Parallel()
	v := stafftest.NewLive(t, lastingSessions)
	chat := v.OpenChat("p1", "Mia", "How do I book a room?")
	v.Do("lena", &desk.ClaimChat{Chat: chat})
	ticket := stafftest.TicketURL(v.OpenTicket("How?", "leo@patron.example"))
	s := stafftest.NewScreen(t, v)
	s.SignIn("lena")

	const html = `<ol><li>Pick <a href="https://a.example/r">a room</a><b style="display: none">PIN</b><li>Confirm</ol>`
	const plain = "1. Pick a room <https://a.example/r>\n2. Confirm"
	for _, tt := range []struct {
		path, field, want string
		warns             bool
	}{
		{ticket + "?write=reply", "#text", plain, false},
		{"/replies?new=1", "#text", plain, true},
		{"/faqs/new", "#answer", "1. Pick [a room](https://a.example/r)\n2. Confirm", true},
		{"/devices", "#signature", plain, true},
		{"/sign-out/chats", "main textarea", plain, true},
		{"/chats/" + stafftest.Decimal(chat), "#pane-text", plain, true},
	} {
		s.Open(tt.path)
		s.Run(`$("#answer-markdown")?.click()`) // an FAQ starts in the formatted editor
		s.WaitFor(fmt.Sprintf(`$(%q).focus(), document.activeElement.matches(%[1]q)`, tt.field))
		s.Press("So ")
		pasteInto(s, tt.field, html, "")
		s.Press(" it")
		assertValue(s, tt.field, "So "+tt.want+" it")
		if tt.warns && !s.EvalBool(stafftest.WarnsOnLeave) {
			t.Errorf("%s can be left without a warning", tt.path)
		}

		for _, want := range []string{"So " + tt.want, "So ", ""} {
			pressCtrl(s, "z", "undo")
			assertValue(s, tt.field, want)
		}
	}

	// The link is not mistaken for a placeholder, and copying the message keeps its lines.
	pasteInto(s, "#pane-text", html, "")
	s.Enter()
	s.WaitFor(`$("#pane-lines .mine .tick") && $("#pane-lines .mine a").href === "https://a.example/r"`)
	s.Run(`$("#pane-text").blur(), getSelection().selectAllChildren($("#pane-lines .mine .text"))`)
	pressCtrl(s, "c", "copy")
	s.Run(`$("#pane-text").focus()`)
	pressCtrl(s, "v", "paste")
	assertValue(s, "#pane-text", plain)

	const link = `<a href="https://a.example/">https://a.example/</a>`
	for _, tt := range []struct{ html, plain, want string }{
		{"<p style='white-space-collapse: preserve'>A\n\n  B\n" + link, "", "A\n\n  B\nhttps://a.example/"},
		{"<p class=text>A\n" + link + "\nB", "A\r\nhttps://a.example/\r\nB", "A\nhttps://a.example/\nB"},
		{"<p>A\nB\n" + link, "A B https://a.example/", "A B https://a.example/"},
		{"<p>Maps <i class=collapsed>secret</i>" + link, "MAPS https://a.example/", "Maps https://a.example/"},
		{`A<i style="clip: rect(0px, 0px, 0px, 0px)">x</i><i style="opacity:0">y</i><i style="left:-9999px">z</i>`, "Axyz", "A"},
		{`<div style="font-size:0">x<p style="font-size:0.9em">A<i style="visibility:hidden">y</i></div>`, "", "A"},
		{`<ol style="list-style-type: upper-roman"><li hidden>x<li>A<li>B</ol>`, "", "I. A\nII. B"},
	} {
		s.TypeIn("#pane-text", "")
		pasteInto(s, "#pane-text", tt.html, tt.plain)
		assertValue(s, "#pane-text", tt.want)
	}
}

func TestBrowserUndoHistoryStaysWithItsChat(t *testing.T) {
	t.Parallel()
	s, mia, leo, open := twoChats(t, stafftest.NewLive(t))
	for _, field := range []string{"#patron-card", "#pane-text"} {
		focus := func(chat uint64) {
			open(chat)
			s.Click("#patron-edit:not([hidden])")
			s.Click(field)
		}

		focus(mia)
		s.Press("2468")
		pressCtrl(s, "a", "selectAll")
		pressCtrl(s, "x", "cut")

		focus(leo)
		pressCtrl(s, "z", "undo")
		assertValue(s, field, "")
		s.Run(`document.activeElement.blur(), document.execCommand("undo")`)
		assertValue(s, field, "")
	}

	open(mia)
	pressCtrl(s, "z", "undo")
	assertValue(s, "#pane-text", "2468")
}

func TestBrowserSuggestsNoOtherPatronsText(t *testing.T) {
	t.Parallel()
	s, mia, leo, open := twoChats(t, stafftest.NewLive(t))
	s.Run(fmt.Sprintf(`window.real = fetch, window.fetch = async (url, how) => {
		if (!url.startsWith("/answers")) return real(url, how);
		if (!url.includes("chat=%d&")) return new Promise(() => {});
		return Response.json({answers: [{kind: "answer", title: "Fees?", text: "You owe 12."}, {kind: "reply", title: "hi", text: "Hi Mia"}]});
	}`, mia))

	open(mia)
	s.WaitFor(`$("#hand-list").textContent === "Insert reply: Hi Mia"`)
	s.Click("#answers-open")
	s.WaitFor(`all("#answers-list li").length === 2`)

	// While Leo's list is loading, Mia's cannot be chosen from.
	open(leo)
	s.Click("#answers-open")
	s.WaitFor(`!$("#answers").hidden && !$("#answers-list li, #hand-list li")`)
}

func TestBrowserWarnsOfUnfinishedTicketForm(t *testing.T) {
	t.Parallel()
	v := stafftest.NewLive(t, lastingSessions)
	s, mia, leo, open := twoChats(t, v)
	open(mia)
	s.Choose("ticket")
	s.Click("dialog[open] textarea")
	s.WaitFor("!" + stafftest.WarnsOnLeave)
	s.Press("In the basement.")

	open(leo)
	s.WaitFor(stafftest.WarnsOnLeave)
	open(mia)
	s.Choose("close")
	s.WaitFor(`$("dialog[open] .warn").textContent.includes("You started a ticket")`)
	s.CheckLayout("unfinished-ticket")
	s.Click("dialog[open] .quiet")

	open(leo)
	v.Do("ana", &desk.CloseChat{Chat: mia, Tags: []string{"renewals"}, Force: true})
	s.WaitFor(`$("#told").textContent.includes("In the basement.") && !` + stafftest.WarnsOnLeave)
}

func TestBrowserTeamChatKeepsPastedSuperscript(t *testing.T) {
	t.Parallel()
	s := stafftest.NewScreen(t, stafftest.NewLive(t, lastingSessions))
	s.SignIn("ana")
	s.Open(referenceRoom)

	pasteInto(s, "#team-text", "<p>Copies cost $0.25<sup>2</sup></p>", "Copies cost $0.252")
	assertValue(s, "#team-text", "Copies cost $0.25²")
}
