// SPDX-License-Identifier: Apache-2.0

package board_test

import (
	"fmt"
	"testing"

	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"

	"refdesk/cluster/desk"
	"refdesk/gateway/web/staff/internal/stafftest"
)

const dockFocused = `document.activeElement === $("#dock")`

// pressMouse holds the mouse button down on an element.
func pressMouse(s *stafftest.Screen, selector string) (release func()) {
	s.T.Helper()
	x, y := centreOf(s, selector)
	return pressAt(s, x, y, 1)
}

func centreOf(s *stafftest.Screen, selector string) (x, y float64) {
	s.T.Helper()
	s.WaitInView("press", selector)

	centre := fmt.Sprintf(`((r) => [r.x + r.width / 2, r.y + r.height / 2].join(" "))($(%q).getBoundingClientRect())`, selector)
	if _, err := fmt.Sscan(s.Text(centre), &x, &y); err != nil {
		s.T.Fatal(err)
	}
	return x, y
}

// pressAt begins the nth click of a series.
func pressAt(s *stafftest.Screen, x, y float64, n int) (release func()) {
	s.T.Helper()
	s.Do(chromedp.MouseEvent("mousePressed", x, y, chromedp.ButtonLeft, chromedp.ClickCount(n)))
	return func() { s.Do(chromedp.MouseEvent("mouseReleased", x, y, chromedp.ButtonLeft, chromedp.ClickCount(n))) }
}

func TestBrowserLostClaimSendsNothingToOpenChat(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		path, claim string
		keyboard    bool
	}{
		"mouse":    {"/board", "#list-waiting .take", false},
		"keyboard": {"/board", "#list-waiting .take", true},
		"top bar":  {"/faqs", "#ring .main", false},
	} {
		t.Run(name, func(t *testing.T) {
			v := stafftest.NewLive(t, lastingSessions)
			s, chats := startShift(t, v, "Una")
			s.Resize(1600, 800)
			s.Open(c.path)
			s.WaitFor(`$("#pane-text").placeholder === "Reply to Una"`)
			s.Run(recordAnnouncements)
			s.Click("#pane-text")
			s.Press("Your fine is")
			walt := v.OpenChat("p2", "Walt", "Can I renew?")
			s.WaitFor(`$("` + c.claim + `[accesskey]")`)

			finish := func() { s.Enter() }
			if c.keyboard {
				s.Run(`$("` + c.claim + `").focus()`)
			} else {
				finish = pressMouse(s, c.claim)
			}
			v.Do("ben", &desk.ClaimChat{Chat: walt})
			s.WaitFor(`!$("` + c.claim + `")`)
			finish()
			s.Say("What is your card number?")

			s.WaitFor(dockFocused + ` && $("#pane-text").value === "Your fine is"`)
			s.WaitFor(`$("#told").textContent.includes("Ben claimed chat 2.")`)
			s.WaitForAnnouncement("Ben claimed chat 2.")
			if got := v.Transcript(chats[0]); len(got) != 1 {
				t.Errorf("Una's transcript = %q, want only her question", got)
			}
		})
	}
}

func TestBrowserButtonMovesDuringPress(t *testing.T) {
	t.Parallel()
	v := stafftest.NewLive(t, lastingSessions)
	s, _ := startShift(t, v, "Una")
	first := v.OpenChat("p2", "Jo", "Hello?")
	v.OpenChat("p3", "Walt", "Can I renew?")
	v.OpenChat("p4", "Kim", "Are you open?")
	s.WaitFor(`all("#list-waiting .rings").length === 3`)
	s.Run(recordAnnouncements)

	const claim = "#list-waiting [data-chat='3'] .take"
	release := pressMouse(s, claim)
	v.Do("ben", &desk.ClaimChat{Chat: first})
	s.WaitFor(`all("#list-waiting li").length === 2`)
	release()
	s.WaitForAnnouncement("that had just moved")
	s.WaitFor(`all("#list-waiting li").length === 2`)

	s.Click(claim)
	s.WaitFor(`$("#pane-name").textContent === "Walt" && document.activeElement === $("#pane-text") && !$(".ignored-click")`)
}

func TestBrowserTypingAfterIgnoredClickClaimsNothing(t *testing.T) {
	t.Parallel()
	v := stafftest.NewLive(t, lastingSessions)
	s, _ := startShift(t, v, "Una")
	gus := v.OpenChat("p2", "Gus", "Is my fine paid?")
	hal := v.OpenChat("p3", "Hal", "Can I renew?")
	s.WaitFor(`all("#list-waiting .rings").length === 2`)

	// The click is meant for Gus, but focuses Hal's button, which has taken its place.
	s.Run(`window.early = new MouseEvent("click", {bubbles: true, cancelable: true, detail: 1})`)
	v.Do("ben", &desk.ClaimChat{Chat: gus})
	s.WaitFor(`all("#list-waiting li").length === 1`)
	s.Run(`$("#list-waiting .take").focus(), $("#list-waiting .take").dispatchEvent(early)`)
	if !s.EvalBool(dockFocused) {
		t.Fatal("the button kept the focus, so a space would press it")
	}
	s.Say("Hi Gus, your fine is paid.")

	s.Click("#list-waiting .take")
	s.WaitFor(`$("#pane-name").textContent === "Hal" && document.activeElement === $("#pane-text") && $("#pane-text").value === ""`)
	if got := v.Transcript(hal); len(got) != 1 {
		t.Errorf("Hal's transcript = %q, want only his question", got)
	}
}

func TestBrowserDoubleClickClaimsOnce(t *testing.T) {
	t.Parallel()
	for path, claim := range map[string]string{"/board": "#list-waiting .take", "/faqs": "#ring .main"} {
		t.Run(path[1:], func(t *testing.T) {
			v := stafftest.NewLive(t, lastingSessions)
			s, _ := startShift(t, v)
			s.Resize(1600, 800)
			s.Open(path)
			v.OpenChat("p2", "Gus", "Is my fine paid?")
			v.OpenChat("p3", "Hal", "Can I renew?")
			s.WaitFor(`$("` + claim + `")?.ariaLabel.startsWith("Claim 1") && $("#waiting-chats").textContent === "2"`)

			const typingToGus = `$("#pane-name").textContent === "Gus" && document.activeElement === $("#pane-text")`
			s.Click(claim)
			s.WaitFor(typingToGus + ` && $("` + claim + `")?.ariaLabel.startsWith("Claim 2")`)
			x, y := centreOf(s, claim)
			pressAt(s, x, y, 2)()
			if !s.EvalBool(typingToGus + ` && !$(".ignored-click")`) {
				t.Fatal("the second click moved the focus or caused a warning")
			}

			s.Click(claim)
			s.WaitFor(`$("#pane-name").textContent === "Hal"`)
		})
	}
}

func TestBrowserDoubleClickKeepsCursorInChat(t *testing.T) {
	t.Parallel()
	v := stafftest.NewLive(t, lastingSessions)
	s, _ := startShift(t, v)
	v.OpenChat("p2", "Gus", "Is my fine paid?")
	hal := v.OpenChat("p3", "Hal", "Can I renew?")
	v.Do("ben", &desk.ClaimChat{Chat: hal})
	v.Do("ben", &desk.TransferChat{Chat: hal, To: "ana"})
	s.WaitFor(`$("#list-offered li")`)
	s.Click("#list-waiting .chat-row")

	for _, button := range []string{"#pane-do [data-command=claim]", "#list-offered .not-now"} {
		x, y := centreOf(s, button)
		s.Click(button)
		s.WaitFor(`!$("` + button + `")?.checkVisibility() && !$("#list-waiting li") && document.activeElement === $("#pane-text")`)

		pressAt(s, x, y, 2)()
		if !s.EvalBool(`$("#pane-name").textContent === "Gus" && document.activeElement === $("#pane-text") && !$(".ignored-click")`) {
			t.Fatalf("%s: the second click moved the focus or caused a warning", button)
		}
	}
}

func TestBrowserMovedTicketRowIgnoresClick(t *testing.T) {
	t.Parallel()
	v := stafftest.NewLive(t, lastingSessions)
	v.OpenTicket("Is there a map?", "jo@patron.example")
	s, _ := startShift(t, v)
	s.Open("/tickets")
	s.WaitFor(`$("#t-1") && $("#duty").textContent`)
	s.Do(chromedp.MouseEvent("mouseMoved", 1, 1)) // the list does not change under a mouse

	s.Run(`window.early = new MouseEvent("click", {bubbles: true, cancelable: true, detail: 1})`)
	v.OpenTicket("Can I renew?", "walt@patron.example")
	s.WaitFor(`$("#t-2")`)
	if !s.EvalBool(`!$("#t-2 a").dispatchEvent(early) && $(".ignored-click")`) {
		t.Fatal("a click that predates the row was not ignored with a warning")
	}

	s.Click("#t-2 a")
	s.WaitFor(`location.pathname === "/tickets/2"`)
}

// A dialog leads to the open chat's message field only if it is that chat's, and the user closes it.
func TestBrowserFocusAfterDialogs(t *testing.T) {
	t.Parallel()
	v := stafftest.NewLive(t, lastingSessions)
	s, chats := startShift(t, v, "Una")
	v.Do("ben", &desk.SendDirectMessage{To: "ana", Body: "Lunch?"})
	s.WaitFor(`$("#told button")`)
	s.Click("[popovertarget=notices]")
	s.Click("#told button")
	s.WaitFor(`$("dialog[open] textarea") === document.activeElement`)
	s.Say("Yes.")
	s.WaitFor(`!$("#dock-form form") && $("#notices:popover-open") && document.activeElement === $("#told button[aria-label^=Reply]")`)
	s.Press(kb.Escape)

	s.Choose("close")
	s.WaitFor(`$("dialog[open]")`)
	s.Press(kb.Escape)
	s.WaitFor(`document.activeElement === $("#pane-text")`)

	v.Do("ana", &desk.TransferChat{Chat: chats[0], To: "ben"})
	s.Choose("close")
	s.WaitFor(`$("dialog[open]")`)
	v.Do("ben", &desk.AcceptTransfer{Chat: chats[0]})
	s.WaitFor(`!$("#dock-form form") && ` + dockFocused)
}

func TestBrowserDecliningReturnsToTheLastField(t *testing.T) {
	t.Parallel()
	v := stafftest.NewLive(t, lastingSessions)
	s, _ := startShift(t, v, "Una")
	walt := v.OpenChat("p2", "Walt", "Can I renew?")
	v.Do("ben", &desk.ClaimChat{Chat: walt})
	v.Do("ben", &desk.TransferChat{Chat: walt, To: "ana"})
	s.WaitFor(`$("#list-offered .not-now")`)

	s.Run(`$("#dock-show input").focus()`) // the status switch is not a field to return to
	s.Click("#list-offered .not-now")
	s.WaitFor(`!$("#list-offered li")`)
	assertTypingReachesComposer(s, "declining a transfer")

	s.Choose("ticket")
	s.Click("dialog[open] textarea")
	s.Press("Patron ")
	v.Do("ben", &desk.TransferChat{Chat: walt, To: "ana"})
	s.WaitFor(`$("#list-offered .not-now")`)
	s.Click("#list-offered .not-now")
	s.WaitFor(`!$("#list-offered li")`)
	s.Press("owes fines")
	s.WaitFor(`$("dialog[open] textarea").value === "Patron owes fines" && $("#pane-text").value === ""`)
}
