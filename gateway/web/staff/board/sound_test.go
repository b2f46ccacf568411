// SPDX-License-Identifier: Apache-2.0

package board_test

import (
	"os"
	"strconv"
	"strings"
	"testing"
	"time"

	"refdesk/gateway/web/staff"
	"refdesk/gateway/web/staff/internal/stafftest"
	"refdesk/gateway/web/staff/session"
	"refdesk/gateway/web/webtest"
)

const (
	soundPlayed = `Number(document.documentElement.dataset.rang) > 0`

	// soundWarning is true if the warning is on screen and nothing covers it.
	soundWarning = `((r) => document.elementFromPoint(r.x + r.width / 2, r.y + r.height / 2).closest("#sound"))` +
		`($("#sound").getBoundingClientRect())`
)

func keepSessionAcrossPages(_ *session.Config, d *staff.Deps) { d.Board.SessionGrace = time.Hour }

func TestBrowserRingsAfterPageChange(t *testing.T) {
	t.Parallel()
	v := stafftest.NewLive(t, keepSessionAcrossPages)
	s := stafftest.NewScreen(t, v)
	s.UseRealAudio()
	s.SignIn("ana")
	s.Click("#start")
	s.WaitFor(`$("#duty").textContent === "You are online."`)
	s.Click(`#nav [href="/tickets"]`)
	s.WaitFor(`location.pathname === "/tickets" && $("#duty").textContent === "You are online."`)

	v.OpenChat("p1", "Mia", "Where are the maps?")
	s.WaitFor(soundPlayed + ` && $("#sound").hidden`)
}

// A tab without any gesture may not play audio.
func TestBrowserWarnsOfBlockedSound(t *testing.T) {
	t.Parallel()
	v := stafftest.NewLive(t, keepSessionAcrossPages)
	s := stafftest.NewScreen(t, v)
	s.UseRealAudio()
	s.Inject(webtest.Axe(t))
	s.SignIn("ana")
	s.Run(`$("#start").click()`)
	s.WaitFor(`$("#duty").textContent === "You are online."`)
	s.Open("/tickets")
	s.WaitFor(soundWarning)

	v.OpenChat("p1", "Mia", "Where are the maps?")
	for _, width := range []int64{390, 1280} {
		s.Resize(width, 800)
		s.WaitFor(`$("#ring button") && ` + soundWarning)
		s.WaitFor(`((tip, page) => tip.bottom <= page.top + 1 || tip.right <= page.left)` +
			`($("#sound").getBoundingClientRect(), $("main").getBoundingClientRect())`)
		s.Check("sound blocked", width)
	}
	for _, height := range []int64{600, 700} {
		s.Resize(1366, height)
		s.WaitInView("muted-"+strconv.FormatInt(height, 10), "#nav a, #sound")
	}
	if s.EvalBool(soundPlayed) {
		t.Error("the ring was played without a gesture")
	}

	s.Click("#sound")
	s.WaitFor(soundPlayed + ` && $("#sound").hidden`)
}

// Firefox needs a gesture on every page.
func TestFirefoxWarnsOfBlockedSound(t *testing.T) {
	t.Parallel()
	v := stafftest.NewLive(t, keepSessionAcrossPages)
	tab := webtest.StartFirefox(t).Tab(t)
	waitFor := func(expr string) {
		t.Helper()
		if err := tab.Until(stafftest.ScriptPrefix + "(" + expr + ")})()"); err != nil {
			t.Fatalf("timed out waiting for %s: %v", expr, err)
		}
	}
	click := func(selector string) { tab.Click("document.querySelector(" + strconv.Quote(selector) + ")") }

	tab.Navigate(strings.Replace(v.Server.URL, "127.0.0.1", "staff.localhost", 1) + "/sign-in?next=%2Fboard")
	waitFor(`$("[autocomplete=username]").value = "ana", $("[type=password]").value = ` + strconv.Quote(stafftest.Password))
	click("form .main")
	waitFor(`$("#lists").dataset.live`)
	click("#dock-show label")
	waitFor(`$("#duty").textContent === "You are online."`)
	click(`#nav [href="/tickets"]`)
	waitFor(`location.pathname === "/tickets" && ` + soundWarning)

	v.OpenChat("p1", "Mia", "Where are the maps?")
	waitFor(`$("#ring button") && navigator.getAutoplayPolicy("audiocontext") === "disallowed" && ` + soundWarning)
	click("#sound")
	waitFor(`navigator.getAutoplayPolicy("audiocontext") === "allowed"`)

	// Unlike Chromium, Firefox starts audio only if it has an output device.
	if os.Getenv("PULSE_SERVER") != "" {
		waitFor(soundPlayed + ` && $("#sound").hidden`)
	}
}
