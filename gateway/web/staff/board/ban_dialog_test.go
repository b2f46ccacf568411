// SPDX-License-Identifier: Apache-2.0

package board_test

import (
	"testing"

	"github.com/chromedp/chromedp"

	"refdesk/cluster/desk"
	"refdesk/cluster/lib/testenv"
	"refdesk/gateway/web/staff/internal/stafftest"
)

func TestBrowserBanDialogOffersAddress(t *testing.T) {
	t.Parallel()
	v := stafftest.NewLive(t)
	s, _ := startShift(t, v, "Mia")
	s.Do(chromedp.EmulateViewport(1280, 595))
	s.Run(`$("[data-command=ban]").click()`)
	s.WaitFor(`$("dialog[open] [type=checkbox]")?.checked === false && $("dialog[open]").innerText.includes("a whole school")`)
	s.Screenshot("ban")

	s.Run(`$("dialog[open] [type=checkbox]").click()`)
	s.Run(`$("dialog[open] form").requestSubmit()`)

	var ban *desk.Ban
	testenv.Eventually(t, "the patron is banned", func() bool {
		ban, _ = desk.Read(t.Context(), v.Store, desk.NodeActor("n0"), func(r desk.Reader) (*desk.Ban, error) { return r.BrowserBan(1) })
		return ban != nil
	})
	if ban.BrowserOnly {
		t.Error("the ban covers only the browser, although the box was ticked")
	}
}
