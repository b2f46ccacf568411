// SPDX-License-Identifier: Apache-2.0

package widget

import (
	"strconv"
	"testing"

	"github.com/chromedp/chromedp"

	"refdesk/cluster/desk"
)

// On small or zoomed screens, the messages and composer fill over 70% of the height and no control is
// clipped.
func TestBrowserSmallScreens(t *testing.T) {
	t.Parallel()
	h := newTestDesk(t, options{})
	b := newBrowser(t)
	b.Do(chromedp.Navigate(h.urls[0] + "/chat/reference"))
	b.ask("Do you have maps?")
	n := h.lastChat(desk.Waiting)

	look := func(state string) {
		t.Helper()
		for _, size := range [][2]int64{{320, 568}, {568, 320}, {390, 450}, {640, 400}, {320, 200}} {
			b.Do(chromedp.EmulateViewport(size[0], size[1]))
			at := state + " at " + strconv.FormatInt(size[0], 10) + " × " + strconv.FormatInt(size[1], 10)
			if !b.isTrue(`($("#scroll").clientHeight + $("#compose").clientHeight) / innerHeight > 0.7`) {
				t.Errorf("%s: less than 70 %% of the height are for the messages and the field", at)
			}

			if b.isTrue(`[...d.querySelectorAll(".chat-bar *, .compose *")].some((e) => {
				const { top, left, right, bottom } = e.getBoundingClientRect();
				return e.checkVisibility() && !e.closest(".unseen") && (top < 0 || left < 0 || right > innerWidth + 1 || bottom > innerHeight + 1);
			})`) {
				t.Errorf("%s: something is cut off", at)
			}
		}
	}

	look("waiting")
	h.as("ana", &desk.ClaimChat{Chat: n})
	h.as("ana", &desk.PostChatMessage{Chat: n, Kind: desk.TextMessage, Text: "Three old ones."})
	b.until(`d.querySelectorAll(".line.staff").length === 1`)
	look("talking")
	b.run(`$("#end").click()`)
	look("end")
	h.as("ana", &desk.CloseChat{Chat: n, Tags: []string{"printing"}})
	b.until(`$("#app").dataset.phase === "closed"`)
	look("closed")
}
