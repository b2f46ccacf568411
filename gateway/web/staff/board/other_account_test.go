// SPDX-License-Identifier: Apache-2.0

package board_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/coder/websocket"

	"refdesk/cluster/desk"
	"refdesk/gateway/web/staff/internal/stafftest"
)

// noSocket keeps a page from reconnecting.
const noSocket = `window.WebSocket = class { send() {} close() {} }`

func assertDuty(t *testing.T, v *stafftest.Live, account string, wantOnline bool) {
	t.Helper()
	v.Read(func(r desk.Reader) error {
		state, _, err := r.Duty(account, v.Store.Now())
		if online := state != desk.DutyOff && state != desk.DutyGone; online != wantOnline {
			t.Errorf("duty of %s = %v, want online = %t", account, state, wantOnline)
		}
		return err
	})
}

func TestHelloOfAnotherAccountIsRefused(t *testing.T) {
	v := stafftest.NewLive(t, lastingSessions)
	cookie := v.Session("tia")

	page := v.OpenBoard(cookie, stafftest.Object{"account": "ana", "show": "online"})
	if first := page.Past[0]; first["code"] != "other-account" {
		t.Fatalf("first frame = %v, want the error other-account", first)
	}
	if code := page.WaitForClose(); code != websocket.StatusPolicyViolation {
		t.Errorf("close code = %d, want %d", code, websocket.StatusPolicyViolation)
	}
	assertDuty(t, v, "tia", false)

	v.OpenBoard(cookie, stafftest.Object{"account": "tia", "show": "online"}).WaitFor("ready")
	assertDuty(t, v, "tia", true)
}

func newTab(s *stafftest.Screen) *stafftest.Screen {
	return &stafftest.Screen{Browser: s.Tab(), T: s.T, Live: s.Live}
}

func endWebSessions(v *stafftest.Live, account string) {
	var sessions []*desk.WebSession
	v.Read(func(r desk.Reader) error {
		sessions = r.WebSessions(account)
		return nil
	})
	for _, session := range sessions {
		v.Do(account, &desk.CloseWebSession{Hash: session.Hash})
	}
}

// sharedBrowser is a browser in which Ana was online, with unsent text in two tabs, when her session ended.
type sharedBrowser struct {
	v          *stafftest.Live
	team, chat *stafftest.Screen // the second has gone to the sign-in page
}

// leaveBrowser runs a script in the Team chat tab before the session ends.
func leaveBrowser(t *testing.T, script string) sharedBrowser {
	v := stafftest.NewLive(t, lastingSessions)
	chat, _ := startShift(t, v, "Mia")
	chat.Click("#list-mine .chat-row")
	chat.WaitFor(replyFocused)
	chat.Press("Private reply")

	team := newTab(chat)
	team.Open(referenceRoom)
	team.WaitFor(`$("#duty").textContent.startsWith("You are on")`)
	team.Click("#team-text")
	team.Press("Private remark")
	team.Run(`addEventListener("beforeunload", (e) => e.preventDefault())`) // as a form with unsaved input does
	team.Run(`addEventListener("pagehide", () => (sessionStorage.hidden = !document.body.checkVisibility()))`)
	team.Run(script)

	endWebSessions(v, "ana")
	chat.WaitFor(`location.pathname === "/sign-in" && JSON.stringify(sessionStorage).includes("Private reply")`)
	return sharedBrowser{v: v, team: team, chat: chat}
}

// assertLeftFor checks that Ana's tabs have nothing of hers, and have done nothing for another account.
func (b sharedBrowser) assertLeftFor(t *testing.T, account string) {
	t.Helper()
	b.team.WaitFor(fmt.Sprintf(`$("#nav").dataset.account === %q && $("#duty").textContent.startsWith("You are off")`, account))
	if !b.team.EvalBool(`sessionStorage.hidden === "true" && location.pathname !== "/team"`) {
		t.Error("the page was reloaded, or stayed visible while it left")
	}
	for _, tab := range []*stafftest.Screen{b.team, b.chat} {
		tab.WaitFor(`!JSON.stringify(sessionStorage).includes("Private")`)
	}

	assertDuty(t, b.v, account, false)
	if page := b.v.As("ben").Get(referenceRoom).Text(); strings.Contains(page, "Private") {
		t.Errorf("Team chat has the unsent text: %s", page)
	}
}

func TestBrowserOldTabsLeaveWhenAnotherAccountSignsIn(t *testing.T) {
	t.Parallel()
	b := leaveBrowser(t, noSocket)
	next := newTab(b.team)
	next.SignIn("tia")
	next.Run(`window.stayed = true`)

	b.assertLeftFor(t, "tia")
	if !next.EvalBool(`window.stayed && document.body.checkVisibility()`) {
		t.Error("the new user's tab left too")
	}
}

// No page of the new account loads here, so only the desk's refusal can tell the old tab.
func TestBrowserOldTabLeavesWhenItsSocketIsRefused(t *testing.T) {
	t.Parallel()
	b := leaveBrowser(t, "0")
	b.chat.Run(`fetch("/sign-in", {method: "POST", body: new URLSearchParams({username: "tia", password: "` + stafftest.Password + `"})})`)
	b.assertLeftFor(t, "tia")
}

func TestBrowserOldTabsKeepTextForTheSameAccount(t *testing.T) {
	t.Parallel()
	b := leaveBrowser(t, "0")
	b.team.WaitFor(`$("#dock-link").textContent.startsWith("You are signed out.")`)
	b.chat.SignIn("ana")
	b.chat.WaitFor(`$("#pane-text").value === "Private reply"`)

	b.team.WaitFor(`dispatchEvent(new Event("online")) && $("#dock-link").textContent === ""`)
	b.team.Run(`$("#team-form").requestSubmit()`)
	b.team.WaitFor(`$("#team-messages .mine .text")?.textContent === "Private remark"`)
}
