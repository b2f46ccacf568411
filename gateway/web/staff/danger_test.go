// SPDX-License-Identifier: Apache-2.0

package staff

import (
	"fmt"
	"testing"

	"refdesk/cluster/desk"
)

// A patron writes that she is in danger: the board offers the call for help until it is made. A
// ticket says so in place of its answers.
func TestBrowserCallForHelpIsSuggested(t *testing.T) {
	v := newLive(t)
	n := v.openChat("p1", "Gita", "i dont want to live")
	v.do("ana", &desk.ClaimChat{Chat: n})
	s := newScreen(t, v)
	s.signIn("ana")
	s.click(`#list-mine [data-chat="` + decimal(n) + `"]`)
	s.waitFor(`$("#hand-list").textContent === "Call for help"`)
	s.checkLayout("danger")
	s.click("#hand-list button")
	s.waitFor(`$("#dock-form input") && $("#pane-text").value === ""`)
	s.click("#dock-form [type=submit]")
	s.waitFor(`$("#pane-facts").textContent.startsWith("Urgent") && $("#hand-list").textContent === ""`)

	s.open(fmt.Sprintf("/tickets/%d", v.openTicket("I want to end my life.", "mia@patron.example")))
	s.waitFor(`$("#at-hand-note").textContent.startsWith("The patron may be in danger") && !$("#at-hand-list button")`)
}
