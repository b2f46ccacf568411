// SPDX-License-Identifier: Apache-2.0

package stafftest

import (
	"context"
	"fmt"
	"strconv"
	"strings"
	"time"

	"github.com/chromedp/cdproto/cdp"
	"github.com/chromedp/cdproto/input"
	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"
)

// User operates a Screen with only the mouse or only the keyboard, and counts clicks or key presses.
// Typing text is not counted.
type User struct {
	*Screen
	Keyboard bool
	Actions  int
	began    time.Time
	Tasks    []string // what was counted
}

// tabbable lists what the Tab key reaches, in its order. In a dialog that is the dialog alone.
const tabbable = `[...(document.querySelector("dialog[open]") || document).querySelectorAll("a[href], button, input, select, textarea, summary, [tabindex='0']")].filter((e) =>
	!e.disabled && e.tabIndex >= 0 && e.checkVisibility({visibilityProperty: true}) && (e.type !== "radio" || e.checked))`

// tabDistance computes how many tab stops lie between the focus and a selector's first match.
// Chromium also stops at scrollable elements, which tabbable omits.
const tabDistance = `(() => {
	const all = %s, had = document.activeElement, to = all.indexOf(document.querySelector(%s));
	if (all.includes(had)) return to - all.indexOf(had);
	const before = all.filter((e) => had.compareDocumentPosition(e) & Node.DOCUMENT_POSITION_PRECEDING).length;
	return to >= before ? to - before + 1 : to - before;
})()`

// TabTo brings the focus to an element with the Tab key, backwards if it is before.
func (h *User) TabTo(selector string) {
	h.T.Helper()
	h.WaitFor("$(" + strconv.Quote(selector) + ") && $(" + strconv.Quote(selector) + ").getClientRects().length")
	for range 40 {
		steps, err := chromedp.Run(h.Ctx, chromedp.Evaluate[int](fmt.Sprintf(tabDistance, tabbable, strconv.Quote(selector))))
		if err != nil {
			h.T.Fatal(err)
		}
		if steps == 0 {
			return
		}

		for range max(1, max(steps, -steps)*3/4) { // beyond the end it would begin anew
			h.Actions++
			if steps > 0 {
				h.Press(kb.Tab)
			} else {
				h.Do(chromedp.KeyEvent(kb.Tab, chromedp.KeyModifiers(chromedp.ModifierShift)))
			}
		}
	}

	h.T.Fatalf("the Tab key doesn't lead to %s; the focus is on %s", selector, h.Text(`document.activeElement.outerHTML.slice(0, 200)`))
}

// Activate presses a button, follows a link or ticks a box.
func (h *User) Activate(selector string) {
	h.T.Helper()
	h.Actions++
	if !h.Keyboard {
		h.Click(selector)
		return
	}

	h.WaitFor("$(" + strconv.Quote(selector) + ")")
	if key := h.Text("$(" + strconv.Quote(selector) + ").accessKey"); key != "" {
		h.PressAccessKey(key)
		return
	}

	h.TabTo(selector)
	if h.EvalBool(`document.activeElement.type === "checkbox"`) {
		h.Press(" ")
	} else {
		h.Press(kb.Enter)
	}
}

// PressAccessKey presses an access key, which in Chromium goes with Alt.
func (h *User) PressAccessKey(key string) {
	h.T.Helper()
	h.Do(chromedp.Func(func(ctx context.Context, target *chromedp.Target) error {
		for _, kind := range []input.DispatchKeyEventType{"keyDown", "keyUp"} {
			_, err := cdp.Call(ctx, target, input.DispatchKeyEvent, input.DispatchKeyEventParams{
				Type:                  kind,
				Key:                   key,
				Text:                  key,
				UnmodifiedText:        key,
				WindowsVirtualKeyCode: int64(strings.ToUpper(key)[0]),
				Modifiers:             int64(chromedp.ModifierAlt),
			})
			if err != nil {
				return err
			}
		}
		return nil
	}))
}

// Write types text into a field.
func (h *User) Write(selector, words string) {
	h.T.Helper()
	h.WaitFor("$(" + strconv.Quote(selector) + ")")
	switch {
	case h.EvalBool(`document.activeElement === $(` + strconv.Quote(selector) + `)`):
	case h.Keyboard && h.Text("$("+strconv.Quote(selector)+").accessKey") != "":
		h.Actions++
		h.PressAccessKey(h.Text("$(" + strconv.Quote(selector) + ").accessKey"))
	case h.Keyboard:
		h.TabTo(selector)
	default:
		h.Activate(selector)
	}

	h.Press(words)
}

// Task runs f and records how many actions it took.
func (h *User) Task(name string, f func()) {
	h.T.Helper()
	h.Actions, h.began = 0, time.Now()
	f()
	of := "clicks"
	if h.Keyboard {
		of = "keys"
	}
	h.Tasks = append(h.Tasks, fmt.Sprintf("%s: %d %s, %.1f s", name, h.Actions, of, time.Since(h.began).Seconds()))
}
