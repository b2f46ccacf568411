// SPDX-License-Identifier: Apache-2.0

package widget

import (
	"testing"
	"time"

	"github.com/chromedp/chromedp"

	"refdesk/cluster/desk"
)

// An urgent chat asks for no rating, whether staff or the patron end it.
func TestBrowserUrgentChatAsksForNoRating(t *testing.T) {
	t.Parallel()
	h := newTestDesk(t, options{})
	b := newBrowser(t)
	b.Inject(`const real = fetch;
		window.fetch = async (...args) => {
			const got = await real(...args);
			if ((await got.clone().text()).includes('"no_rating":true')) setTimeout(() => (window.told = true), 50);
			return got;
		}`)
	b.Do(chromedp.Navigate(h.urls[0] + "/chat/reference"))
	b.ask("Hello")
	n := h.lastChat(desk.Waiting)
	h.as("ana", &desk.ClaimChat{Chat: n})
	h.as("ana", &desk.MarkUrgent{Chat: n})
	h.as("ana", &desk.PostChatMessage{Chat: n, Kind: desk.TextMessage, Text: "I'm here."})
	b.until(`d.querySelectorAll(".line.staff").length === 1 && !window.told`)
	h.as("ana", &desk.CloseChat{Chat: n, Tags: []string{"printing"}})
	b.until(`window.told && $("#rate").hidden`)

	b.run(`window.told = false`)
	b.say("Are you still there?")
	b.until(`$("#status").textContent === "You’re chatting with Ana"`)
	b.run(`$("#end").click(), $("#end-yes").click()`)
	b.until(`window.told && $("#rate").hidden`)
}

// Signs of danger suppress the rating, even without a call for help.
func TestCrisisChatSkipsRating(t *testing.T) {
	t.Parallel()
	h := newTestDesk(t, options{})
	b := newBrowser(t)
	b.Do(chromedp.Navigate(h.urls[0] + "/chat/reference"))
	b.ask("Hello")
	n := h.lastChat(desk.Waiting)
	h.as("ana", &desk.ClaimChat{Chat: n})
	b.say("i want to kill myself")
	h.until("written", func(c *desk.Chat) bool { return c.MessageCount == 2 }, n)
	h.as("ana", &desk.PostChatMessage{Chat: n, Kind: desk.TextMessage, Text: "I'm here."})
	h.as("ana", &desk.CloseChat{Chat: n, Tags: []string{"printing"}})

	if err := h.store.View(t.Context(), desk.NodeActor("n0"), func(rd desk.Reader) error {
		v, err := readStatus(rd, n, time.Now())
		if !v.NoRating || !v.Danger {
			t.Errorf("the status is %+v", v)
		}
		return err
	}); err != nil {
		t.Fatal(err)
	}
}
