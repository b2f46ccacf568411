// SPDX-License-Identifier: Apache-2.0

package staff

import (
	"fmt"
	"testing"

	"refdesk/cluster/desk"
)

func TestBrowserUnreadMessageOutlastsNotifications(t *testing.T) {
	v := newLive(t, lastingSessions)
	s, _ := startShift(t, v)
	v.do("lena", &desk.SendMessage{To: "ana", Body: "Where is the key?"})

	var last uint64
	for i := range 32 {
		last = v.openTicket(fmt.Sprint("Question ", i), fmt.Sprintf("p%d@patron.example", i))
		v.do("lena", &desk.AssignTicket{Ticket: last, To: "ana"})
	}

	const kept = `["#told-colleagues", "#latest"].every((id) => $(id).textContent.includes("Where is the key?"))`
	s.waitFor(`$("#told-desk a[href='` + ticketURL(last) + `']") && all("#told-desk li").length === 30 && ` + kept)
	s.open("/faqs")
	s.waitFor(kept)
}

func TestBrowserAcceptedOfferDisappears(t *testing.T) {
	v := newLive(t, lastingSessions)
	n := v.openChat("p1", "Mia", "Hello?")
	v.do("ben", &desk.ClaimChat{Chat: n})
	s, _ := startShift(t, v)

	v.do("ben", &desk.TransferChat{Chat: n, To: "ana"})
	s.waitFor(`$("#told").textContent.includes("Mia")`)
	s.click("#list-offered .take")
	s.waitFor(`$("#list-mine li") && !$("#told li") && $("#latest").textContent === ""`)
}

func TestBrowserStaysAwakeWhileOnline(t *testing.T) {
	s := newScreen(t, newLive(t))
	s.Inject(`window.AudioContext = class { state = "running"; constructor() { window.audio = this } async resume() { this.state = "running" } }`)
	s.signIn("ana")

	const locks = `(navigator.locks.query().then((q) => (window.lockCount = q.held.length)), window.lockCount)`
	s.click("#start")
	s.waitFor(locks + ` === 1`)

	s.run(`audio.state = "interrupted", document.dispatchEvent(new Event("visibilitychange"))`)
	s.waitFor(`audio.state === "running"`)

	s.click("#end-shift")
	s.waitFor(`$("[data-goes-off]") && $("#duty").textContent === "You are online."`)
	s.click("[data-goes-off]")
	s.waitFor(`location.pathname === "/board" && $("#duty").textContent.startsWith("You are offline") && ` + locks + ` === 0`)
}
