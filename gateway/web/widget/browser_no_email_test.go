// SPDX-License-Identifier: Apache-2.0

package widget

import (
	"testing"

	"github.com/chromedp/chromedp"

	"refdesk/cluster/desk"
)

func TestBrowserPromisesNoEmailThatIsHeldBack(t *testing.T) {
	t.Parallel()
	h := newTestDesk(t, options{})
	b := newBrowser(t)
	b.Do(chromedp.Navigate(h.urls[0] + "/chat/reference"))
	b.run(`$("#email").value = "mia@example.org"`)
	b.ask("My husband threatens me and he reads my email.")
	n := h.lastChat(desk.Waiting)

	b.run(`$("#end").click(), $("#end-yes").click()`)
	b.until(`$("#after-text").textContent.includes("Do you still want an answer?") && !$("#contact").hidden`)

	b.run(`$("#contact").requestSubmit(), $("#contact-yes").click()`)
	b.until(`$("#after-text").textContent.includes("We’ll reply by email")`)

	h.as("ana", &desk.SetContact{Chat: n, RemoveEmail: true})
	b.until(`!$("#after-text").textContent.includes("We’ll reply") && !$("#after-address").textContent.includes("mia")`)
}
