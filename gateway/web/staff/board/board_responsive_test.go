// SPDX-License-Identifier: Apache-2.0

package board_test

import (
	"fmt"
	"io"
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"

	"refdesk/cluster/desk"
	"refdesk/cluster/lib/testenv"
	"refdesk/gateway/web/staff"
	"refdesk/gateway/web/staff/internal/stafftest"
	"refdesk/gateway/web/staff/session"
)

// busy opens chats that are Ana's, and returns their numbers. The first one has many messages.
func busy(v *stafftest.Live) []uint64 {
	var chats []uint64
	for i, name := range []string{"Mia", "Jonas", "Aisha", "Lee", "Mia"} {
		n := v.OpenChat(fmt.Sprint("p", i), name, "Question of "+name)
		v.Do("ana", &desk.ClaimChat{Chat: n})
		chats = append(chats, n)
	}

	for i := range 6 {
		v.Do("ana", &desk.PostChatMessage{
			Chat: chats[0],
			Kind: desk.TextMessage,
			Text: "Let me have a look at it, and at what else there is.",
		})
		v.PostAsPatron("p0", chats[0], fmt.Sprint("a", i), "Thank you.")
		v.PostAsPatron("p0", chats[0], fmt.Sprint("b", i), "I am at the desk on the second floor.")
	}

	return chats
}

// atEnd is true when the newest message of the open chat is in sight.
const atEnd = `$("#pane-lines li:last-child") && $("#pane-lines li:last-child").getBoundingClientRect().bottom <= $("#pane-log").getBoundingClientRect().bottom`

// Outside the Chats page, the dock gives access to all five chats, counts unread ones and scrolls to
// the newest message.
func TestBrowserAllChatsInTheDock(t *testing.T) {
	t.Parallel()
	v := stafftest.NewLive(t, func(_ *session.Config, d *staff.Deps) { d.Board.SessionGrace = time.Minute })
	chats := busy(v)
	s := stafftest.NewScreen(t, v)
	s.Inject(stafftest.SavedReplies)
	s.SignIn("ana")
	s.Click("#start")
	s.Click("#list-mine [data-chat='" + stafftest.Decimal(chats[0]) + "']")
	s.WaitFor(`all("#hand-list button").length === 1 && ` + atEnd)

	for _, width := range []int64{1024, 1280} {
		s.Do(chromedp.EmulateViewport(width, 800))
		for _, path := range []string{"/faqs", "/tickets"} {
			s.Open(path)
			s.WaitFor(`all("#dock-chats .chip").length === 5`)
			openChip(s, chats[0])
			s.WaitFor(`all("#hand-list button").length === 1 && all("#dock-chats .chip").length === 5`)
			s.WaitFor(atEnd)
		}

		last := chats[len(chats)-1]
		v.PostAsPatron("p4", last, fmt.Sprint("new", width), "Hello?")
		s.WaitFor(`$("#dock-rest summary").ariaLabel === "+4 more of my chats, 1 new"`)
		for _, n := range slices.Concat(chats[1:], chats[:1]) {
			openChip(s, n)
			s.WaitFor(`$("#pane-title").textContent.startsWith("` + stafftest.Decimal(n) + ` ")`)
		}

		s.Click("#dock-rest summary")
		s.CheckLayout("dock-rest")
		s.Press(kb.Escape)
		s.WaitFor(`!$("#dock-rest").open && !$("#pane").hidden`)
	}
}

// openChip opens one of the person's chats from the dock.
func openChip(s *stafftest.Screen, n uint64) {
	s.T.Helper()
	chip := "#dock-chats [data-chat='" + stafftest.Decimal(n) + "'] button"
	s.WaitFor(`$("` + chip + `")`)
	if s.EvalBool(`$("` + chip + `").closest("#dock-rest")`) {
		s.Click("#dock-rest summary")
	}
	s.Click(chip)
}

// At 1366 × 768 and up to 200% zoom, the conversation is unobscured and fills at least half the
// height.
func TestBrowserZoom(t *testing.T) {
	t.Parallel()
	v := stafftest.NewLive(t)
	n := busy(v)[0]
	s := stafftest.NewScreen(t, v)
	s.Inject(stafftest.SavedReplies)
	s.SignIn("ana")
	s.Click("#start")
	s.Click("#list-mine [data-chat='" + stafftest.Decimal(n) + "']")
	s.WaitFor(`all("#hand-list button").length === 1`)

	for _, size := range [][2]int64{{1366, 768}, {911, 512}, {683, 384}} {
		s.Do(chromedp.EmulateViewport(size[0], size[1]))
		s.WaitFor(atEnd + ` && $("#pane-log").clientHeight >= innerHeight / 2 && $("#pane-log").getBoundingClientRect().bottom <= $("#pane-form").getBoundingClientRect().top + 1 && ` + inSight)
		s.Screenshot(fmt.Sprint("letters-", size[0]))
	}

	// A long text makes the field higher, and the messages stay in sight.
	s.Run(`$("#pane-text").value = "one\ntwo\nthree\nfour", $("#pane-text").dispatchEvent(new Event("input"))`)
	s.WaitFor(`$("#pane-text").offsetHeight > 60 && ` + atEnd)

	// Consecutive messages share one sender name, and those of the same minute share one timestamp.
	if got := s.Text(`all("#pane-lines li.patron").slice(-2).map((li) => li.querySelector(".by").offsetWidth > 1 ? "name" : "no name").join()`); got != "name,no name" {
		t.Errorf("consecutive messages of one sender show %s, want the name only on the first", got)
	}
}

// inSight is true when nothing covers the field of the open chat.
const inSight = `["#pane-text", "#pane-send"].every((q) => { const r = $(q).getBoundingClientRect(); return r.bottom <= innerHeight && $(q).contains(document.elementFromPoint(r.x + r.width / 2, r.y + r.height / 2)); })`

// On a phone, touch targets are at least 44 px, the composer stays above the keyboard, and Back
// returns to the list. An open chat shows other unread chats and a lost connection.
func TestBrowserOnAPhone(t *testing.T) {
	t.Parallel()
	v := stafftest.NewLive(t, func(_ *session.Config, d *staff.Deps) { d.Board.SessionGrace = time.Minute })
	chats := busy(v)
	relay := testenv.NewRelay(t, v.Server.Listener.Addr().String())
	v.Server.URL = "http://" + relay.Addr
	s := stafftest.NewScreen(t, v)
	s.Do(chromedp.EmulateViewport(390, 844, chromedp.EmulateTouch, chromedp.EmulateMobile))
	s.SignIn("ana")
	s.Click("#start")
	s.WaitFor(`matchMedia("(pointer: coarse)").matches`)
	const small = `all("button, summary, select, .segments label, .pick, a.button, .chat-row, input:not([type=radio], [type=checkbox])").filter((e) => e.checkVisibility() && e.offsetWidth > 1 && !e.matches(".unseen") && (e.offsetHeight < 44 || e.offsetWidth < 44)).map((e) => e.outerHTML.slice(0, 120) + " " + e.offsetWidth + "×" + e.offsetHeight)`
	fingers := func(where string) {
		t.Helper()
		if got := s.Text(small + `.join("\n")`); got != "" {
			t.Errorf("%s: touch targets are too small:\n%s", where, got)
		}
		s.Screenshot("phone-" + where)
	}
	fingers("board")
	s.Click("[popovertarget=notices]")
	s.WaitFor(`$("#notices a[href='/devices#alerts']").offsetWidth`)
	s.Run(`$("#notices").hidePopover()`)

	s.Click("#list-mine [data-chat='" + stafftest.Decimal(chats[0]) + "']")
	s.WaitFor(`!$("#pane").hidden && !$("#lists").offsetWidth`)
	v.PostAsPatron("p1", chats[1], "x1", "Are you there?")
	s.WaitFor(`$("#pane-others").innerText.trim().startsWith("1") && $("#pane-back").offsetWidth`)
	fingers("chat")
	s.Press("Second floor.")
	s.Click("#pane-send")
	s.WaitFor(`$("#pane-text").value === "" && document.activeElement === $("#pane-text")`)
	for _, size := range [][2]int64{{390, 430}, {844, 390}, {390, 844}} {
		s.Do(chromedp.EmulateViewport(size[0], size[1], chromedp.EmulateTouch, chromedp.EmulateMobile))
		s.WaitFor(inSight + " && " + atEnd)
		s.Screenshot(fmt.Sprintf("phone-%dx%d", size[0], size[1]))
	}
	// A keyboard covers the lower half. The browser tells of it, and the page keeps its size.
	keyboard := func(height int) {
		t.Helper()
		s.Run(fmt.Sprintf(`Object.defineProperty(visualViewport, "height", {value: %d, configurable: true}), visualViewport.dispatchEvent(new Event("resize"))`, height))
		s.WaitFor(fmt.Sprintf(`$("#pane-form").getBoundingClientRect().bottom <= %d && $("#pane-log").clientHeight > 100 && `, height) + inSight + " && " + atEnd)
	}
	keyboard(430)
	s.Screenshot("phone-keyboard")
	keyboard(844)
	s.Open("/faqs")
	openChip(s, chats[0])
	s.WaitFor(`$("#pane").offsetWidth`)
	keyboard(430)
	keyboard(844)
	s.Open("/board")
	s.WaitFor(`!$("#pane").hidden && !$("#lists").offsetWidth`) // it was open on the page before

	s.Run(`history.back()`)
	s.WaitFor(`location.pathname === "/board" && $("#pane").hidden && $("#lists").offsetWidth`)
	s.Click("#list-mine [data-chat='" + stafftest.Decimal(chats[1]) + "']")
	s.WaitFor(`$("#pane-title").textContent.includes("Jonas")`)
	s.Click("#pane-back")
	s.WaitFor(`$("#pane").hidden && history.state === null`)

	s.Click("#list-mine [data-chat='" + stafftest.Decimal(chats[1]) + "']")
	if err := v.Server.Listener.Close(); err != nil {
		t.Fatal(err)
	}
	relay.Silence()
	s.WaitFor(`$("#dock-link").offsetWidth > 100 && $("#dock-link").textContent.startsWith("Connection lost.")`)
	s.Screenshot("phone-cut")
}

// The web app manifest and icons are served without authentication.
func TestHomeScreen(t *testing.T) {
	v := stafftest.NewLive(t)
	for path, want := range map[string][2]string{
		"/manifest.webmanifest": {"application/manifest+json", `"start_url": "/board"`},
		"/icon.svg":             {"image/svg+xml", "<svg"},
		"/icon.png":             {"image/png", "PNG"},
	} {
		r, err := http.NewRequestWithContext(t.Context(), http.MethodGet, v.Server.URL+path, nil)
		if err != nil {
			t.Fatal(err)
		}

		r.Host = "staff.localhost"
		got, err := v.Server.Client().Do(r)
		if err != nil {
			t.Fatal(err)
		}

		body, err := io.ReadAll(got.Body)
		got.Body.Close()
		if err != nil || got.StatusCode != http.StatusOK || got.Header.Get("Content-Type") != want[0] || !strings.Contains(string(body), want[1]) {
			t.Errorf("GET %s = %s %s, %v; want 200 with %q", path, got.Status, got.Header.Get("Content-Type"), err, want)
		}
	}
}
