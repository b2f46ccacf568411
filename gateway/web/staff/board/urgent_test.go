// SPDX-License-Identifier: Apache-2.0

package board_test

import (
	"fmt"
	"net/http"
	"strings"
	"testing"
	"time"

	"refdesk/cluster/desk"
	"refdesk/gateway/web/staff/internal/stafftest"
	"refdesk/gateway/web/staff/session"
)

// A call for help escalates from the contact to all online staff. Other operators can read the chat
// only if they respond.
func TestBrowserUrgentChat(t *testing.T) {
	t.Parallel()
	v := stafftest.NewLive(t)
	pass := func(d time.Duration) {
		if err := v.Store.Advance(d); err != nil {
			t.Fatal(err)
		}
	}
	v.As("rosa").Get("/urgent").AssertContains(t, http.StatusOK, "alerts Rosa", "No urgent chats.", "Safeguarding contacts")
	v.As("rosa").PostAndFollow("/urgent/contacts", "key", "contacts-0123456789", "contact", "lena").AssertContains(t, http.StatusOK, "alerts Lena", "Saved.")
	v.As("rosa").PostAndFollow("/urgent/contacts", "key", "contacts-9876543210", "contact", "rosa").AssertContains(t, http.StatusOK, "alerts Rosa", "Saved.")

	n := v.OpenChat("p1", "Gita", "I can't go on.")
	v.Do("ana", &desk.ClaimChat{Chat: n})
	rosa := stafftest.NewScreen(t, v)
	rosa.SignIn("rosa")
	lena := stafftest.NewScreen(t, v)
	lena.SignIn("lena")
	lena.WaitFor(`$("#start-here") && !$("#start-here").hidden`)
	lena.Click("#start")
	lena.WaitFor(`$("#duty").textContent.startsWith("You are on")`)
	ana := stafftest.NewScreen(t, v)
	ana.SignIn("ana")
	ana.Click(`#list-mine [data-chat="` + stafftest.Decimal(n) + `"]`)
	ana.WaitFor(`$("#pane-do summary")`)
	ana.Click("#pane-do summary")
	ana.Click("[data-command=urgent]")
	ana.WaitFor(`$("#dock-form input")`)
	ana.Run(`$("#dock-form input").value = "talks of harming herself"`)
	ana.Click("#dock-form [type=submit]")
	ana.WaitFor(`$("#pane-lines").textContent.includes("The desk is calling Rosa to chat 1.")`)
	rosa.WaitFor(`$("#call").textContent.includes("URGENT in chat 1: Ana needs your help. Gita, Reference") && $("#news a").getAttribute("href") === "/urgent"`)
	rosa.CheckLayout("urgent-contact")
	ana.WaitFor(`/^Urgent Nobody has answered yet. Ana called for help.*The call has reached Rosa .staff page./.test($("#pane-facts").textContent)`)
	pass(5 * time.Second)
	ana.WaitFor(`$("#pane-lines").textContent.includes("Chat 1: the call has reached Rosa (staff page).")`)
	ana.CheckLayout("urgent")
	if lena.EvalBool(`$("#call").textContent !== ""`) {
		t.Error("Lena was called before the urgent contact's timeout")
	}

	pass(25 * time.Second)
	lena.WaitFor(`$("#call").textContent.includes("URGENT in chat 1: Ana needs your help. Nobody has answered yet.")`)
	lena.WaitFor(`document.title.includes("1 is urgent")`)
	lena.CheckLayout("urgent-called")
	v.As("lena").Get(session.ChatURL(n)).AssertContains(t, http.StatusNotFound)
	lena.Open("/faqs") // a page that comes later rings, too
	lena.WaitFor(`$("#call .main") && $("#call .main").textContent === "Respond"`)
	lena.Click("#call .main")
	lena.WaitFor(`$("#pane-title").textContent === "1 Gita" && $("#pane-lines").textContent.includes("I can't go on.")`)
	ana.WaitFor(`$("#pane-lines").textContent.includes("Lena has answered your call for help in chat 1")`)
	ana.WaitFor(`$("#pane-facts").textContent.startsWith("Urgent Lena has answered.")`)
	rosa.WaitFor(`$("#call").textContent === ""`)
	ana.CheckLayout("urgent-answered")

	v.Do("ana", &desk.TagChat{Chat: n, Tags: []string{"renewals"}})
	v.Do("ana", &desk.PostChatMessage{Chat: n, Kind: desk.TextMessage, Text: "Lena will call you."})
	v.Do("ana", &desk.CloseChat{Chat: n})
	for _, tookPart := range []string{"ana", "lena"} {
		v.As(tookPart).Get(session.ChatURL(n)).AssertContains(t, http.StatusOK, "Urgent.", "Lena will call you.")
	}
	v.As("ben").Get(session.ChatURL(n)).AssertContains(t, http.StatusNotFound)
	if p := v.As("ben").Get("/urgent"); strings.Contains(p.Body, "harming") {
		t.Error("Ben sees the urgent chat's text")
	}
	v.As("rosa").Get("/urgent").AssertContains(t, http.StatusOK, "Gita", "talks of harming herself", "called by Ana", "answered by Lena")
	v.As("rosa").Get("/audit?what=answered").AssertContains(t, http.StatusOK, "lena answered the call for help in chat 1")
	settle := fmt.Sprintf("/urgent/%d/settle", n)
	v.As("rosa").PostAndFollow(settle, "key", "settle-0123456789").AssertContains(t, http.StatusOK, "is settled", "No urgent chats.")
	v.As("rosa").PostAndFollow(settle, "key", "settle-9876543210").AssertContains(t, http.StatusOK, "is not marked as urgent")
	v.As("ana").Get(session.ChatURL(n)).AssertContains(t, http.StatusOK, "Lena will call you.")
}
