// SPDX-License-Identifier: Apache-2.0

package board_test

import (
	"testing"

	"refdesk/cluster/desk"
	"refdesk/gateway/web/staff/internal/stafftest"
)

// A page without chats gets no event when a colleague's duty state changes.
func TestBrowserIdlePageFollowsColleagues(t *testing.T) {
	t.Parallel()
	v := stafftest.NewLive(t, lastingSessions)
	v.OpenBoard(v.Session("lena"), stafftest.Object{"show": "online"}).WaitFor("board")
	s := stafftest.NewScreen(t, v)
	s.SignIn("ana")
	s.WaitFor(`$("#colleagues-present [data-to=lena] .state.online")`)

	if _, err := v.Store.Do(t.Context(), desk.Request{Actor: desk.StaffActor("lena", ""), Command: &desk.SetDuty{On: false}}); err != nil {
		t.Fatal(err)
	}
	s.WaitFor(`!$("#colleagues [data-to=lena] .state.online")`)
}

// Before a shift starts, the Chats page shows live counts of pending work and offers a practice chat.
func TestBrowserShiftStart(t *testing.T) {
	t.Parallel()
	v := stafftest.NewLive(t)
	s := stafftest.NewScreen(t, v)
	s.SignIn("ana")
	s.WaitFor(`all("#news b").map((b) => b.textContent).join() === "0,0,0"`)
	v.OpenChat("p1", "Mia", "Where are the maps?")
	n := v.OpenChat("p2", "Noor", "Is the hall warm?")
	if _, err := v.Store.Do(t.Context(), desk.Request{Actor: stafftest.PatronActor("p2"), Command: &desk.LeaveChat{Chat: n}}); err != nil {
		t.Fatal(err)
	}

	s.WaitFor(`all("#news b").map((b) => b.textContent).join() === "1,0,0" && $("#news a").getAttribute("href") === "/missed"`)
	s.Click("#practise")
	s.WaitFor(`$("#ring").textContent.includes("Robin") && $("#told").textContent.includes("is ringing. Claim it, reply twice")`)
	s.CheckLayout("practice")
	s.Run(`$("#notices").hidePopover()`)
	s.Click("#start")
	s.WaitFor(`$("#start-here").hidden`)
}
