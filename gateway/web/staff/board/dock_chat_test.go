// SPDX-License-Identifier: Apache-2.0

package board_test

import (
	"slices"
	"testing"

	"github.com/chromedp/chromedp/kb"

	"refdesk/cluster/desk"
	"refdesk/gateway/web/staff/internal/stafftest"
)

// screenInChat signs in, goes online and opens a new chat of the user's own.
func screenInChat(t *testing.T, v *stafftest.Live, account string) (*stafftest.Screen, uint64) {
	t.Helper()
	n := v.OpenChat("p1", "Jo", "Do you have a scanner?")
	v.Do(account, &desk.ClaimChat{Chat: n})

	s := stafftest.NewScreen(t, v)
	s.SignIn(account)
	s.Click("#start")
	s.WaitFor(`$("#duty").textContent.startsWith("You are on")`)
	s.Click(`#list-mine [data-chat="` + stafftest.Decimal(n) + `"]`)
	s.WaitFor(`document.activeElement === $("#pane-text")`)
	return s, n
}

func TestBrowserReplyToColleagueFromTopBar(t *testing.T) {
	t.Parallel()
	v := stafftest.NewLive(t)
	s, own := screenInChat(t, v, "lena")
	asked := v.OpenChat("p2", "Mia", "Where are the maps?")
	v.Do("ana", &desk.ClaimChat{Chat: asked})
	ana := v.OpenBoard(v.Session("ana"), stafftest.Object{"show": "online"})
	ana.Send(stafftest.Object{"type": "run", "id": "ask-00001", "chat": asked, "command": "ask", "values": stafftest.Object{"text": []string{"Which floor?"}}})
	ana.Answer("ask-00001")

	s.WaitFor(`$("#latest-reply").checkVisibility() && $("#latest-reply").ariaLabel === "Reply to Ana"`)
	s.CheckLayout("colleague asks")
	s.Click("#latest-reply")
	s.WaitFor(`$("dialog[open] .fixed").textContent.includes("Which floor?") && document.activeElement === $("dialog textarea")`)
	s.CheckLayout("reply to colleague")
	s.Say("The second.")
	s.WaitFor(`$("#latest").textContent === "You to Ana: The second." && $("#latest-reply").hidden`)

	if got := v.Transcript(asked); !slices.Contains(got, "note: The second.") {
		t.Errorf("the colleague's chat = %q, want the reply as a note", got)
	}
	if got := v.Transcript(own); len(got) != 1 {
		t.Errorf("the open chat = %q, want only its question", got)
	}
}

func TestBrowserDockedChatStartsCollapsed(t *testing.T) {
	t.Parallel()
	v := stafftest.NewLive(t, keepSessionAcrossPages)
	ticket := stafftest.TicketURL(v.OpenTicket("Is there a map?", "mia@patron.example"))
	s, _ := screenInChat(t, v, "ana")
	s.Press("Yes, on the")

	const collapsed = `$("#dock-chats .chip") && !$("#pane").offsetWidth && !$("body.beside")`
	s.Open("/tickets")
	s.WaitFor(collapsed)

	s.Resize(1920, 1000)
	s.Open("/tickets")
	s.WaitFor(`$("#pane").offsetWidth`)
	s.Open(ticket)
	s.WaitFor(collapsed)

	s.Click("#dock-chats .chip")
	s.WaitFor(`$("#pane").offsetWidth && $("#pane-text").value === "Yes, on the"`)
}

func TestBrowserEscapeDuringComposition(t *testing.T) {
	t.Parallel()
	s, _ := screenInChat(t, stafftest.NewLive(t), "ana")
	cancelCandidate := func() {
		t.Helper()
		s.Run(`window.field = document.activeElement`)
		for _, ime := range []string{"isComposing: true", "keyCode: 229"} {
			s.Run(`field.dispatchEvent(new KeyboardEvent("keydown", {key: "Escape", bubbles: true, ` + ime + `}))`)
			if !s.EvalBool(`field.checkVisibility() && document.activeElement === field`) {
				t.Fatalf("Esc with %s closed %s", ime, s.Text("field.id"))
			}
		}
		s.Press(kb.Escape)
		s.WaitFor(`!field.checkVisibility()`)
	}

	s.Click("#answers-open")
	cancelCandidate()
	s.Choose("close")
	s.WaitFor(`document.activeElement.closest("dialog[open]")`)
	cancelCandidate()
	s.Click("#pane-text")
	cancelCandidate()
}

func TestBrowserTitleFitsBesideDockedChat(t *testing.T) {
	t.Parallel()
	s, _ := screenInChat(t, stafftest.NewLive(t), "lena")
	s.Open("/import/replies")
	s.WaitFor(`$("#dock .chip")`)

	if !s.EvalBool(`$(".crumb-current").scrollWidth <= $(".crumb-current").clientWidth`) {
		t.Errorf("the title %q is cut, want it whole", s.Text(`$(".crumb-current").textContent`))
	}
}
