// SPDX-License-Identifier: Apache-2.0

package widget

import (
	"testing"
	"time"

	"github.com/chromedp/chromedp"

	"refdesk/cluster/desk"
)

// A waiting patron is offered email when the last operator goes offline, until one comes back.
func TestBrowserUnattended(t *testing.T) {
	t.Parallel()
	h := newTestDesk(t, options{})
	b := newBrowser(t)
	b.Do(chromedp.Navigate(h.urls[0] + "/chat/reference"))
	b.ask("Where are the maps?")
	const closed = `$("#status") && $("#status").textContent === "Sorry, the chat has closed for now." && $("#contact-email").checkVisibility()`
	h.as("ana", &desk.SetDuty{})
	b.until(closed)
	h.advance(70 * time.Second) // past the alarm
	b.Do(chromedp.Reload())
	b.until(closed)
	h.as("ana", &desk.SetDuty{On: true})
	b.until(`$("#status").textContent === "A member of library staff will be with you." && $("#contact").hidden`)
	h.as("ana", &desk.SetDuty{})
	b.until(closed)
	b.run(`$("#contact-email").value = "mia@gmail", $("#contact").requestSubmit()`)
	b.until(`$("#contact-note").textContent.startsWith("Is this address complete?") && $("#contact-check").hidden`)
	b.run(`$("#contact-email").value = "mia@example.org", $("#contact").requestSubmit(), $("#contact-yes").click()`)
	b.until(`$("#after-text").textContent.startsWith("We’ll reply by email. Your question is number")`)
}

// A disconnected page shows "Not connected" instead of the operator's name.
func TestBrowserNotConnected(t *testing.T) {
	t.Parallel()
	h := newTestDesk(t, options{})
	b := newBrowser(t)
	b.Do(chromedp.Navigate(h.urls[0] + "/chat/reference"))
	b.ask("Where are the maps?")
	h.as("ana", &desk.ClaimChat{Chat: h.lastChat(desk.Waiting)})
	b.until(`$("#status").textContent === "You’re chatting with Ana" && !$(".idle")`)
	h.kill(0)
	b.until(`$("#status").textContent === "Not connected" && $(".idle") && $("#banner").textContent.includes("you can carry on here")`)
}
