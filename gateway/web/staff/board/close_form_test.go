// SPDX-License-Identifier: Apache-2.0

package board_test

import (
	"fmt"
	"net/http"
	"strings"
	"testing"

	"refdesk/cluster/desk"
	"refdesk/gateway/web/staff/internal/stafftest"
)

func TestBrowserCloseKeepsOfferedChatOpen(t *testing.T) {
	t.Parallel()
	v := stafftest.NewLive(t, lastingSessions)
	s, chats := startShift(t, v, "Mia")
	v.Do("ana", &desk.PostChatMessage{Chat: chats[0], Text: "We have them on the second floor."})
	colleague := stafftest.NewScreen(t, v)
	colleague.SignIn("tia")
	colleague.Click("#start")
	colleague.WaitFor(`$("#duty").textContent === "You are online."`)
	v.Do("ana", &desk.TransferChat{Chat: chats[0], To: "tia"})
	colleague.WaitFor(`$("#list-offered li")`)

	const warning = "Tia has not accepted this chat yet"
	v.As("ana").Get("/chats/1/do/close").AssertContains(t, http.StatusOK, warning, "Keep chat open")
	openAndTag := func() {
		s.Choose("close")
		s.WaitFor(`$("dialog[open]")?.textContent.includes("` + warning + `") && document.activeElement.textContent === "Keep chat open"`)
		s.Click("dialog[open] input")
		typeKeys(s, "REN")
		s.Enter()
	}

	openAndTag()
	s.CheckLayout("close-offered")
	s.Enter()
	s.WaitFor(`!$("#dock-form form")`)
	if got := v.Chat(chats[0]).Offer.To; got != "tia" {
		t.Fatalf("offer after Enter = %q, want tia", got)
	}

	openAndTag()
	s.Click("dialog[open] .quiet")
	colleague.WaitFor(`!$("#list-offered li") && $("#latest").textContent.includes("closed before you accepted")`)

	v.Do("ana", &desk.UndoChat{Chat: chats[0]})
	v.Do("ana", &desk.TransferChat{Chat: chats[0], To: "tia"})
	colleague.WaitFor(`$("#list-offered li") && !$("#dock").textContent.includes("no longer offered")`)

	v.DoAsPatron("mine0", &desk.LeaveChat{Chat: chats[0]})
	s.Open("/sign-out/chats")
	s.WaitFor(`$("#duty").textContent`)
	s.Run(`$("#wrap-up [name=tags]").value = "renewals"`)
	s.Click("#wrap-up button[value=close]")
	s.WaitFor(`$("dialog[open]")?.textContent.includes("` + warning + `")`)
}

// No event tells a colleague in another department of the close.
func TestWithdrawnOfferReachesOtherDepartment(t *testing.T) {
	v := stafftest.NewLive(t)
	n := v.OpenChat("p1", "Mia", "Hello?")
	v.Do("ana", &desk.ClaimChat{Chat: n})
	dora := v.OpenBoard(v.Session("dora"), stafftest.Object{"show": "online"})
	dora.WaitFor("board")
	v.Do("ana", &desk.TransferChat{Chat: n, To: "dora"})
	dora.WaitFor("board", func(f stafftest.Object) bool { return strings.Contains(fmt.Sprint(f), "Mia") })

	v.Do("ana", &desk.CloseChat{Chat: n, Tags: []string{"renewals"}})
	dora.WaitFor("withdrawn")
}

func TestBrowserCloseShowsUnsentAndUnreadText(t *testing.T) {
	t.Parallel()
	v := stafftest.NewLive(t, lastingSessions)
	s, chats := startShift(t, v, "Mia")
	s.Say("@ben which floor?")
	s.WaitFor(`!$("#held").hidden && $("#held").textContent.includes("for a colleague.") && !$(".told.bad")`)
	s.CheckLayout("held-reason")

	const offersForce = `$("dialog[open]").innerText.includes("Close even if")`
	s.Choose("close")
	s.WaitFor(`$("dialog[open]")?.textContent.includes("Not sent yet: “@ben which floor?”") && !` + offersForce)

	v.PostAsPatron("mine0", chats[0], "l2", "One more thing.")
	s.WaitFor(`document.title.startsWith("(1)")`) // the dialog covers it
	typeKeys(s, "REN")
	s.Enter()
	s.Enter()
	s.WaitFor(offersForce)
	s.Run(`document.activeElement.click()`)
	s.Click("dialog[open] .main")
	s.WaitFor(`!$("dialog[open]") && !$("#list-mine li")`)
}

func TestClosePageOffersForceAfterRefusal(t *testing.T) {
	v := stafftest.NewLive(t)
	v.Do("ana", &desk.ClaimChat{Chat: v.OpenChat("p1", "Mia", "Hello?")})
	ana := v.As("ana")

	if ana.Get("/chats/1/do/close").HasField("force") {
		t.Error("the form offers force before a refusal")
	}
	if !ana.Post("/chats/1/do/close", "tags", "renewals", "got", "1").HasField("force") {
		t.Error("the form does not offer force after a refusal")
	}
}
