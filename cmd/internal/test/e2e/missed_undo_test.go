// SPDX-License-Identifier: Apache-2.0

package e2e

import (
	"testing"

	"refdesk/cluster/lib/testenv"
)

// A dismissed chat is brought back on its page and with the bot's command, and then handed over with a note.
func TestBrowserMissedChatIsRestoredAndHandedOver(t *testing.T) {
	testenv.Integration(t)
	r := start(t, 1)
	w := &replyWalk{browser: startBrowser(t, r.Staff)}
	w.signIn(r.Operator(t, "ana"))
	w.wait("the board is live", `$("lists").dataset.live`)
	w.click(`$("start")`)
	w.wait("Ana is online", `$("duty").textContent === "You are online."`)

	r.ask("Mia", "", "May I renew?")
	w.click(`$("list-waiting").querySelector(".chat-row")`)
	w.click(`$("pane-do").querySelector("[data-command=claim]:not([hidden])")`)
	w.wait("the chat is claimed", `$("pane-hint").textContent === "" && $("pane-text").placeholder === "Reply to Mia"`)
	number := w.try(`$("pane-number").textContent.trim()`)
	w.sayOnBoard("!close! renewals")
	w.wait("the chat is missed", `$("missed-chats").textContent === "1"`)

	const dismiss = `document.querySelector(".missed [action$=dismiss] button").click()`
	w.navigate(`location.href = "/missed"`)
	w.navigate(dismiss)
	w.navigate(`$("undo").click()`)
	w.waitText("1 chat restored")

	w.navigate(dismiss)
	w.navigate(`location.href = "/board"`)
	w.do(`$("ask-text").value = "!undo ` + number + `", $("ask").requestSubmit()`)
	w.waitText("is back under Missed chats")

	w.navigate(`location.href = "/missed"`)
	w.navigate(`document.querySelector(".missed [action$=claim] button").click()`)
	w.navigate(`location.href = "/sign-out/chats"`)
	w.navigate(`document.querySelector("main textarea").value = "Try her tutor", document.querySelector("[name=stay]").click()`)
	w.navigate(`location.href = "/chats/` + number + `"`)
	w.waitText("Try her tutor")
}
