// SPDX-License-Identifier: Apache-2.0

package widget

import (
	"testing"

	"refdesk/cluster/desk"
	"refdesk/gateway/web/webtest"
)

func TestBrowserUndoRestoresNothingOfTheLastPatron(t *testing.T) {
	t.Parallel()
	checkUndoRestoresNothing(t, newBrowser(t))
}

func TestWebKitUndoRestoresNothingOfTheLastPatron(t *testing.T) {
	t.Parallel()
	checkUndoRestoresNothing(t, webKit{webtest.StartWebKit(t), t})
}

func checkUndoRestoresNothing(t *testing.T, b layoutBrowser) {
	h, chat := widgetOnAnotherSite(t, b)
	typeInto := func(field, text string) {
		chat.run(`$("` + field + `").focus(), d.execCommand("insertText", false, "` + text + `")`)
		chat.until(`$("` + field + `").value === "` + text + `"`)
	}
	fillInAndSend := func() {
		typeInto("#question", "Books on divorce?")
		typeInto("#name", "Mia")
		typeInto("#email", "mia@patron.example")
		chat.run(`$("#start").requestSubmit()`)
	}
	assertNothingRestored := func() {
		chat.until(`$("#question").checkVisibility()`)
		chat.run(`$("#question").focus(), d.body.dataset.restored = ["undo", "redo"].flatMap((command) => [...Array(12)].map(() =>
			(d.execCommand(command), ["#question", "#name", "#email", "#text"].map((field) => $(field).value).join("")))).join("")`)
		chat.until(`d.body.dataset.restored === ""`)
	}

	chat.open("reference")
	fillInAndSend()
	chat.until(`$('[data-tick="sent"]') && $("#pre").hidden`)
	n := h.lastChat(desk.Waiting)
	h.as("ana", &desk.ClaimChat{Chat: n})
	typeInto("#text", "And on custody")
	h.as("ana", &desk.PostChatMessage{Chat: n, Kind: desk.TextMessage, Text: "On the second floor."})
	h.as("ana", &desk.CloseChat{Chat: n, Tags: []string{"printing"}})
	chat.until(`$("#clear")`)
	chat.run(`$("#clear").click()`)
	assertNothingRestored()

	h.as("ana", &desk.SetDuty{})
	h.forgetDepartments()
	chat.open("reference")
	chat.until(`$("#app").dataset.way === "mail"`)
	fillInAndSend()
	chat.until(`!$("#asked").hidden`)
	chat.run(`$("#asked-more").click()`)
	assertNothingRestored()
}
