// SPDX-License-Identifier: Apache-2.0

package widget

import (
	"fmt"
	"testing"

	"github.com/chromedp/chromedp"

	"refdesk/cluster/desk"
)

// untilUncovered waits until the top 30 pixels of each element are on screen with nothing over them.
func (b *browser) untilUncovered(selectors ...string) {
	b.t.Helper()
	for _, selector := range selectors {
		b.until(fmt.Sprintf(`((e) => {
			const box = e.getBoundingClientRect();
			return [2, Math.min(30, box.height - 2)].every((y) => d.elementFromPoint(box.x + box.width / 2, box.y + y) === e);
		})($(%q))`, selector))
	}
}

func TestBrowserStartButtonStaysVisible(t *testing.T) {
	t.Parallel()
	h := newTestDesk(t, options{demo: true})
	for _, way := range []string{"online", "abroad", "twice"} {
		h.publish(desk.FAQ{
			Slug:     way,
			Question: "Can I renew my books " + way + "?",
			Answer:   "Yes. Open My loans in the catalogue and click Renew, unless another reader has reserved the book.",
		})
	}

	b := newBrowser(t)
	b.Do(chromedp.Navigate(h.urls[0] + "/"))
	b.until(`button && button.textContent.includes("Chat with us")`)
	b.run(`button.click()`)
	b.until(`$("#start") && !$("#start").hidden`)

	for _, size := range [][2]int64{{1280, 800}, {320, 568}, {568, 320}, {320, 200}} {
		t.Logf("viewport %d×%d", size[0], size[1])
		b.Do(chromedp.EmulateViewport(size[0], size[1]))

		// The patron has moved on to the email field by the time the suggestions arrive.
		b.run(`$("#email").focus()`)
		b.write("#question", "Can I renew my books?")
		b.until(`d.querySelectorAll("#suggested li").length === 3`)
		b.untilUncovered("#start-button", "#email")

		b.run(`$("#pre").scrollTop = 0`)
		b.untilUncovered("#start-button")
		if size[1] > 480 {
			b.untilUncovered("#keep-not", `#start a[href^="/privacy"]`)
		}
		b.run(`$("#name").focus()`)
		b.untilUncovered("#start-button", "#name")

		b.write("#question", "")
		b.until(`!$("#suggested li")`)
		b.run(`$("#start-button").click()`)
		b.untilUncovered("#start-button", "#start-error", "#question")
	}

	// A long notice pushes the whole form below the fold.
	b.run(`$("#notice").before("We are moving. ".repeat(100)), d.activeElement.blur(), $("#pre").scrollTop = 0`)
	b.untilUncovered("#start-button")
}
