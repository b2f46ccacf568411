// SPDX-License-Identifier: Apache-2.0

package tickets_test

import (
	"testing"

	"refdesk/cluster/desk"
	"refdesk/gateway/web/staff/internal/stafftest"
)

// Staff can redact their own last message by command or dialog, without removing the patron's newer
// one.
func TestBrowserRedactsTheLineThatWasMeant(t *testing.T) {
	v := stafftest.NewLive(t)
	n := v.OpenChat("p1", "Gita", "Is my book there?")
	v.Do("ana", &desk.ClaimChat{Chat: n})
	v.Do("ana", &desk.PostLine{Chat: n, Kind: desk.TextLine, Text: "Your card is 21234."})
	v.PostAsPatron("p1", n, "l2", "Who is this for?")
	s := stafftest.NewScreen(t, v)
	s.SignIn("ana")
	s.Click(`#list-mine [data-chat="` + stafftest.Decimal(n) + `"]`)
	s.WaitFor(`$("#pane-lines").textContent.includes("Who is this for?")`)
	s.Say("!redact last")
	s.WaitFor(`$("#pane-lines").textContent.includes("The latest message, by Gita")`)
	s.CheckLayout("redact")
	s.Say("!1")
	s.WaitFor(`!$("#pane-lines").textContent.includes("21234") && $("#pane-lines").textContent.includes("Who is this for?")`)

	v.Do("ana", &desk.PostLine{Chat: n, Kind: desk.TextLine, Text: "Sorry, that was for somebody else: 4711."})
	v.PostAsPatron("p1", n, "l3", "Never mind.")
	s.WaitFor(`$("#pane-lines").textContent.includes("Never mind.")`)
	s.Click("#pane-do summary")
	s.Click("[data-command=redact]")
	s.WaitFor(`$("#dock-form select")`)
	s.Run(`$("#dock-form select").value = [...$("#dock-form select").options].find((o) => o.text.startsWith("Your last message")).value`)
	s.CheckLayout("redact-form")
	s.Click("#dock-form [type=submit]")
	s.WaitFor(`!$("#pane-lines").textContent.includes("4711") && $("#pane-lines").textContent.includes("Never mind.")`)
}
