// SPDX-License-Identifier: Apache-2.0

package board_test

import (
	"fmt"
	"testing"

	"refdesk/cluster/desk"
	"refdesk/gateway/web/staff/internal/stafftest"
)

func TestBrowserUnreadMessageOutlastsNotifications(t *testing.T) {
	t.Parallel()
	v := stafftest.NewLive(t, lastingSessions)
	s, _ := startShift(t, v)
	v.Do("lena", &desk.SendDirectMessage{To: "ana", Body: "Where is the key?"})

	var last uint64
	for i := range 32 {
		last = v.OpenTicket(fmt.Sprint("Question ", i), fmt.Sprintf("p%d@patron.example", i))
		v.Do("lena", &desk.AssignTicket{Ticket: last, To: "ana"})
	}

	const kept = `["#told-colleagues", "#latest"].every((id) => $(id).textContent.includes("Where is the key?"))`
	s.WaitFor(`$("#told-desk a[href='` + stafftest.TicketURL(last) + `']") && all("#told-desk li").length >= 32 && ` + kept)
	s.Open("/faqs")
	s.WaitFor(kept)
}

func TestBrowserAcceptedOfferDisappears(t *testing.T) {
	t.Parallel()
	v := stafftest.NewLive(t, lastingSessions)
	n := v.OpenChat("p1", "Mia", "Hello?")
	v.Do("ben", &desk.ClaimChat{Chat: n})
	s, _ := startShift(t, v)

	v.Do("ben", &desk.TransferChat{Chat: n, To: "ana"})
	s.WaitFor(`$("#told").textContent.includes("Mia")`)
	s.Click("#list-offered .take")
	s.WaitFor(`$("#list-mine li") && !$("#told li") && $("#latest").textContent === ""`)
}

func TestBrowserStaysAwakeWhileOnline(t *testing.T) {
	t.Parallel()
	s := stafftest.NewScreen(t, stafftest.NewLive(t))
	s.Inject(`window.AudioContext = class { state = "running"; constructor() { window.audio = this } async resume() { this.state = "running" } }`)
	s.SignIn("ana")

	const locks = `(navigator.locks.query().then((q) => (window.lockCount = q.held.length)), window.lockCount)`
	s.Click("#start")
	s.WaitFor(locks + ` === 1`)

	s.Run(`audio.state = "interrupted", document.dispatchEvent(new Event("visibilitychange"))`)
	s.WaitFor(`audio.state === "running"`)

	s.Click("#end-shift")
	s.WaitFor(`$("[data-goes-off]") && $("#duty").textContent === "You are online."`)
	s.Click("[data-goes-off]")
	s.WaitFor(`location.pathname === "/board" && $("#duty").textContent.startsWith("You are offline") && ` + locks + ` === 0`)
}

func TestBrowserBellKeepsBulkAssignmentReachable(t *testing.T) {
	t.Parallel()
	v := stafftest.NewLive(t, lastingSessions)
	s, _ := startShift(t, v)
	for i := range 50 {
		n := v.OpenTicket(fmt.Sprint("Question ", i), fmt.Sprintf("p%d@patron.example", i))
		v.Do("lena", &desk.AssignTicket{Ticket: n, To: "ana"})
	}
	v.Do("lena", &desk.SendDirectMessage{To: "ana", Body: "They are all yours."})

	const assigned = `all("#told li").filter((li) => li.textContent.includes("assigned you")).length`
	s.WaitFor(assigned + ` === 50 && $("#team-unread").textContent === "1"`)
	s.Click(`[popovertarget="notices"]`)
	s.WaitFor(`$("#team-unread").textContent === ""`) // the server has sent the list again
	if got := s.Text(`String(` + assigned + `)`); got != "50" {
		t.Fatalf("the open bell lists %s assignments, want 50", got)
	}

	s.Open("/faqs")
	s.Click(`[popovertarget="notices"]`)
	s.WaitFor(assigned + ` === 30`)
	s.Screenshot("bell-older")
	s.Click("#told-older")
	s.WaitFor(assigned + ` === 50 && $("#told-older").hidden && $("#notices").contains(document.activeElement)`)
}
