// SPDX-License-Identifier: Apache-2.0

package e2e

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/chromedp/chromedp"

	"refdesk/cluster/lib/testenv"
	"refdesk/cmd/internal/test/demotest"
)

// walkChat is the model of one chat's reply box.
type walkChat struct {
	name   string
	patron *demotest.Patron
	texts  []string // the undo history
	at     int      // index of the text that the box should show
	sent   []string
}

func (c *walkChat) text() string { return c.texts[c.at] }

func (c *walkChat) edit(text string) {
	c.at++
	c.texts = append(c.texts[:c.at], text)
}

func (c *walkChat) clearHistory(text string) {
	c.texts = []string{text}
	c.at = 0
}

// chatWalk uses the reply box that two chats share.
type chatWalk struct {
	replyWalk
	open, other *walkChat
}

func (w *chatWalk) show() {
	w.wait("the board is live", `$("lists").dataset.live`)
	w.click(fmt.Sprintf(`[...$("list-mine").querySelectorAll(".chat-row")].find((e) => e.textContent.includes(%q))`, w.open.name))
	w.wait("the chat is open", `$("pane-text").placeholder === `+quote("Reply to "+w.open.name))
}

// act performs an action, and reports whether it should have had an effect.
func (w *chatWalk) act(action string) bool {
	c := w.open
	before := c.text()
	word := fmt.Sprintf("word%d ", w.step)
	w.do(`$("pane-text").focus(), $("pane-text").selectionStart = $("pane-text").value.length`)

	switch action {
	case "type":
		w.typeInto("pane-text", word)
		c.edit(before + word)
	case "overwrite":
		w.do(`$("pane-text").select()`)
		w.typeInto("pane-text", word)
		c.edit(word)
	case "paste":
		w.do(`window.data = new DataTransfer(), data.setData("text/html", "<ol start=4><li>` + word + `"),
			$("pane-text").dispatchEvent(new ClipboardEvent("paste", {clipboardData: data, cancelable: true}))`)
		c.edit(before + "4. " + word)
	case "undo":
		w.Do(chromedp.KeyEvent("z", chromedp.KeyModifiers(chromedp.ModifierCtrl)))
		c.at = max(c.at-1, 0)
	case "redo":
		w.Do(chromedp.KeyEvent("y", chromedp.KeyModifiers(chromedp.ModifierCtrl)))
		c.at = min(c.at+1, len(c.texts)-1)
	case "send":
		w.sayOnBoard(word)
		c.sent = append(c.sent, strings.TrimSpace(before+word))
		c.clearHistory("")
	case "switch":
		w.open, w.other = w.other, w.open
		w.show()
	case "reload":
		w.navigate(`location.reload()`)
		w.show()
		c.clearHistory(before)
		w.other.clearHistory(w.other.text())
		return true
	}
	return w.open.text() != before
}

func TestBrowserReplyBoxKeepsChatsApart(t *testing.T) {
	testenv.Integration(t)
	r := start(t, 1)
	w := &chatWalk{open: &walkChat{name: "Mia"}, other: &walkChat{name: "Leo"}}
	w.browser = startBrowser(t, r.Staff)
	w.signIn(r.Operator(t, "ana"))
	w.wait("the board is live", `$("lists").dataset.live`)
	w.click(`$("start")`)
	w.wait("Ana is online", `$("duty").textContent === "You are online."`)

	chats := []*walkChat{w.other, w.open}
	for _, c := range chats {
		c.clearHistory("")
		c.patron = r.ask(c.name, "", "May I renew?")
		w.click(fmt.Sprintf(`[...$("list-waiting").querySelectorAll(".chat-row")].find((e) => e.textContent.includes(%q))`, c.name))
		w.click(`$("pane-do").querySelector("[data-command=claim]:not([hidden])")`)
		w.wait("the chat is claimed", `$("pane-hint").textContent === "" && $("pane-text").placeholder === `+quote("Reply to "+c.name))
	}

	actions := append(slices.Repeat([]string{"type", "overwrite", "paste", "undo", "undo", "redo", "redo", "switch"}, 3), "send", "reload")
	random := rand.New(rand.NewPCG(1, 2))
	done := map[string]int{}
	for w.step = range 200 {
		action := actions[random.IntN(len(actions))]
		if w.act(action) {
			done[action]++
		}
		if got, want := w.try(`$("pane-text").value`), w.open.text(); got != want {
			t.Fatalf("step %d, %s: %s's box = %q, want %q", w.step, action, w.open.name, got, want)
		}
	}

	for _, action := range actions {
		if done[action] < 3 {
			t.Errorf("%s had an effect %d times, want at least 3", action, done[action])
		}
	}

	// The patron must not receive this.
	w.click(`$("note-tab")`)
	w.typeInto("pane-note", "Has two cards")
	w.click(`$("pane-save-note")`)
	w.wait("the note is saved", `$("pane-lines").querySelector(".staff-note:not(.draft)")`)

	for _, c := range chats {
		r.Until(c.name+" has the replies", func() error {
			events, err := c.patron.History(t.Context(), r.HTTP)
			var got []string
			for _, e := range events {
				if e.From == "staff" {
					got = append(got, e.Text)
				}
			}
			if err == nil && !slices.Equal(got, c.sent) {
				err = fmt.Errorf("got %q, want %q", got, c.sent)
			}
			return err
		})
	}
}
