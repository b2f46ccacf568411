// SPDX-License-Identifier: Apache-2.0

package e2e

import (
	"strings"
	"testing"

	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"

	"refdesk/cluster/lib/testenv"
	"refdesk/gateway/web/webtest"
)

// attach chooses a file in the open chat.
func (b *browser) attach(name, content string) {
	b.t.Helper()
	b.wait("it is chosen", `($("pane-file").files = `+webtest.Files(name, content)+`.files, $("pane-file").dispatchEvent(new Event("change")))`)
	b.wait(name+" is attached", `$("pane-files").textContent.includes(`+quote(name)+`)`)
}

// pickAnswer types a slash into an empty field, waits for the list, and then types a query and a last key without a pause.
func (b *browser) pickAnswer(field, list, query, last string) {
	b.t.Helper()
	b.wait(field+" is empty", `($(`+quote(field)+`).value = "", $(`+quote(field)+`).focus(), document.activeElement.id === `+quote(field)+`)`)
	mustSucceed(b.t, b.Driver().Press(webtest.Key{Name: "/"}))
	b.wait("there are suggestions", `$(`+quote(list)+`).querySelector(".choice")`)
	mustSucceed(b.t, b.Driver().Press(append(webtest.Keys(query), webtest.Key{Name: last})...))
}

func TestBrowserSendsWhatLibrarianSaw(t *testing.T) {
	testenv.Integration(t)
	t.Parallel()
	r := start(t, 1)
	ana := r.startShift(t, "ana")
	mia := r.ask("Mia", "mia@patron.test", "How do I renew a book?")
	ana.openRow("Mia")
	ana.pressCommand("claim")

	const goodbye = `.includes("Have a good day!")`
	ana.pickAnswer("pane-text", "answers-list", "goodbye", "Enter")
	ana.wait("the saved reply is inserted", `$("pane-text").value`+goodbye)
	ana.pickAnswer("pane-text", "answers-list", "goodbye", "ArrowDown")
	ana.wait("the saved reply has the focus", `document.activeElement.matches(".choice") && document.activeElement.textContent`+goodbye)
	ana.Do(chromedp.KeyEvent(kb.Enter))

	ana.attach("hours.txt", "9 to 5")
	ana.click(`$("pane-do").querySelector("[data-command=close]")`)
	ana.wait("Close chat warns", `/Not sent yet: “You’re welcome.*” and the file hours.txt/.test($("dock-form").textContent)`)
	ana.press("Cancel")

	ana.wait("the box is empty", `($("pane-text").value = "", !$("dock-form").open)`)
	ana.sayAndWait("note the opening hours")
	ana.wait("the message is held with its file", `!$("held").hidden && $("pane-files").textContent.includes("hours.txt")`)
	ana.click(`$("held-send")`)
	r.hasFile(mia, "hours.txt", "9 to 5")

	ana.attach("fines.txt", "Unpaid")
	ana.sayAndWait("note her fines")
	ana.click(`$("held-drop")`)
	ana.sayAndWait("!note Discarded")
	ana.wait("a discarded message sends no file", `$("pane-files").textContent.includes("fines.txt")`)

	ana.click(`$("patron-open")`)
	ana.click(`$("patron-edit").offsetParent && $("patron-edit")`)
	ana.typeInto("patron-card", "0042")
	ana.click(`$("patron-save")`)
	ana.wait("the card is a note", `$("pane-lines").textContent.includes("Library card: 0042") && $("patron-said").textContent.includes("internal note")`)
	if shown := ana.try(`$("patron").innerText`); strings.Contains(shown, "Not given") {
		t.Errorf("the Patron panel shows %q, want no missing card", shown)
	}

	ana.sayAndWait("!close renewals")
	ana.click(`$("pane-back")`)
	ana.wait("the lost file is reported", `/Not sent in chat.*fines.txt/.test($("latest").textContent)`)

	ana.Do(chromedp.Navigate(r.Staff + "/tickets/new"))
	ana.pickAnswer("answer", "at-hand-list", "goodbye", "Enter")
	ana.wait("the saved reply is inserted in the ticket", `$("answer").value`+goodbye)
}
