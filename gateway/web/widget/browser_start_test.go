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

// clickAt clicks where an element of the chat is, without scrolling to it.
func (b *browser) clickAt(selector string) {
	b.t.Helper()
	b.until(inSight(selector))
	centre := fmt.Sprintf(`((r, f) => [f.x + r.x + r.width / 2, f.y + r.y + r.height / 2])(
		$(%q).getBoundingClientRect(), frame?.getBoundingClientRect() ?? new DOMRect())`, selector)
	at, err := chromedp.Run(b.Ctx, chromedp.Evaluate[[2]float64](in+centre+"})()"))
	if err != nil {
		b.t.Fatal(err)
	}
	b.Do(chromedp.MouseClickXY(at[0], at[1]))
}

func TestBrowserOptOutStaysVisibleAboveCookieBanner(t *testing.T) {
	t.Parallel()
	h := newTestDesk(t, options{demo: true})
	h.publish(desk.FAQ{Slug: "renew", Question: "Can I renew my books?", Answer: "Yes, in the catalogue."})
	h.changeReference(func(d *desk.Department) {
		d.Greeting = "The reading room is closed this week. Please collect your books at the door."
	})
	b := newBrowser(t)
	b.Resize(1280, 595)
	b.Navigate(h.urls[0] + "/")
	b.run(`d.body.prepend(d.createElement("div")), d.body.firstChild.style.cssText = "position: fixed; inset: auto 0 0; height: 130px"`)
	b.until(`button.getBoundingClientRect().bottom < 595 - 130`)
	b.run(`button.click()`)
	b.until(`!$("#start").hidden && host.shadowRoot.getAnimations().length === 0`)

	b.write("#question", "Can I renew my books?")
	b.until(`$("#suggested li") && ` + inSight("#question, #start-privacy, #start-button"))
	b.clickAt("#keep-not")
	b.until(`$("#keep-not").checked`)
	b.clickAt("#start-button")
	b.until(`$('[data-tick="sent"]')`)
	h.until("not kept", func(c *desk.Chat) bool { return c.NoStore }, h.lastChat(desk.Waiting))
}

// A phone's keyboard leaves about this much room.
func TestBrowserFooterLeavesEmailFieldUncovered(t *testing.T) {
	t.Parallel()
	h := newTestDesk(t, options{})
	b := newBrowser(t)
	b.Resize(390, 350)
	b.Navigate(h.urls[0] + "/chat/reference?lang=de")
	b.until(`!$("#start").hidden`)

	b.clickAt("#email")
	b.until(`d.activeElement === $("#email")`)
}
