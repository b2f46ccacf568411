// SPDX-License-Identifier: Apache-2.0

package board_test

import (
	"testing"

	"refdesk/gateway/web/staff/internal/stafftest"
	"refdesk/gateway/web/webtest"
)

// On a laptop, nothing moves when the user's chats and status arrive over the socket.
func TestBrowserPagesLoadSteadily(t *testing.T) {
	t.Parallel()
	v := stafftest.NewLive(t, stafftest.WithDirectory)
	pages := shift(v)
	s := stafftest.NewScreen(t, v)
	s.Resize(webtest.LaptopWidth, webtest.LaptopHeight)
	s.SignIn("ana")

	checkPages := func(status, ready string) {
		for _, page := range pages {
			s.Open(page.path)
			s.WaitFor(ready + ` && $("#dock .chip, #list-mine .chat-row")`)
			s.Steady(page.name + ", " + status)
		}
	}

	checkPages("offline", `$("#duty").textContent`)
	s.Click(`#dock-show label:has([value=online])`)
	s.WaitFor(`$("#duty").dataset.state === "on"`)
	checkPages("ringing", `$("#ring button, #lists .rings")`)
}
