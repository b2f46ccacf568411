// SPDX-License-Identifier: Apache-2.0

package board_test

import (
	"testing"

	"refdesk/cluster/desk"
	"refdesk/gateway/web/staff/internal/stafftest"
)

func TestBrowserPaneShowsReplyAddressAndProposal(t *testing.T) {
	t.Parallel()
	v := stafftest.NewLive(t)
	n := v.OpenChat("p1", "Ada", "What do I have on loan?")
	v.Do("ana", &desk.ClaimChat{Chat: n})
	ticket := v.Do("ana", &desk.OpenTicket{Chat: n, Email: "ada.lovelace@example.org", Answer: "Two atlases."}).Ticket

	s := stafftest.NewScreen(t, v)
	s.SignIn("ana")
	s.Click("#list-mine .chat-row")
	s.WaitFor(`$("#patron-state").textContent === "Not verified." && $(".patron-address").hidden`)

	v.DoAsPatron("p1", &desk.SetContact{Chat: n, Email: "guest@example.net"})
	s.WaitFor(`$(".patron-address").textContent.includes("go to ada.lovelace@example.org. A change to guest@example.net")`)
	s.WaitFor(`$("#patron-state").hidden && $("#patron-email-value").textContent === "ada.lovelace@example.org"`)
	s.WaitFor(`$("#patron-verify").textContent === "Verify guest@example.net"`)
	s.CheckLayout("proposed-address")

	v.Do("ana", &desk.SetTicketRequester{Ticket: ticket, Email: "guest@example.net"})
	s.WaitFor(`$(".patron-address").hidden && $("#patron-email-value").textContent === "guest@example.net"`)
}
