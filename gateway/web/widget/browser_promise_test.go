// SPDX-License-Identifier: Apache-2.0

package widget

import (
	"testing"
	"time"

	"github.com/chromedp/chromedp"

	"refdesk/cluster/desk"
)

// The promised wait stays visible after a file, a reload, a transfer and a holding reply, until the
// owner answers or ends it.
func TestBrowserPromise(t *testing.T) {
	t.Parallel()
	h := newTestDesk(t, options{})
	if err := h.store.Connect("ben"); err != nil {
		t.Fatal(err)
	}

	b := newBrowser(t)
	b.Do(chromedp.Navigate(h.urls[0] + "/chat/reference"))
	b.ask("Where are the maps?")
	n := h.lastChat(desk.Waiting)
	h.as("ana", &desk.ClaimChat{Chat: n})
	b.until(`$("#status").textContent === "You’re chatting with Ana"`)
	// The widget's estimate of the server's clock lags, as on a slow network.
	b.run(`Date.now = ((now) => () => now() - 600_000)(Date.now)`)
	h.as("ana", &desk.PromiseWait{Chat: n, Minutes: 5})
	b.until(`$("#status").textContent === "Please give us about 5 minutes."`)
	h.staffFile("ana", n, "plan.pdf", "application/pdf", "%PDF-1.7")
	b.until(`d.querySelectorAll(".line.staff").length === 1`)
	h.advance(3 * time.Minute)
	b.Do(chromedp.Reload())
	b.until(`$("#status") && $("#status").textContent === "Please give us about 2 minutes."`)
	h.as("ana", &desk.TransferChat{Chat: n, To: "ben"})
	h.as("ben", &desk.AcceptTransfer{Chat: n})
	b.until(`$("#log").textContent.includes("Ben joined the chat") && $("#status").textContent === "Please give us about 2 minutes."`)
	h.as("ben", &desk.PostChatMessage{Chat: n, Kind: desk.TextMessage, Text: "One moment.", Holding: true})
	b.until(`$("#log").textContent.includes("One moment") && $("#status").textContent.startsWith("Please give us")`)

	const answered = `$("#log")?.textContent.includes("third floor") && $("#status").textContent === "You’re chatting with Ben"`
	h.as("ben", &desk.PostChatMessage{Chat: n, Kind: desk.TextMessage, Text: "On the third floor."})
	b.until(answered)
	b.Do(chromedp.Reload())
	b.until(answered)

	h.as("ben", &desk.PromiseWait{Chat: n, Minutes: 3})
	b.until(`$("#status").textContent === "Please give us about 3 minutes."`)
	h.as("ben", &desk.EndPromise{Chat: n})
	b.until(`$("#status").textContent === "You’re chatting with Ben"`)
}
