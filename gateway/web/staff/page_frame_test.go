// SPDX-License-Identifier: Apache-2.0

package staff_test

import (
	"testing"

	"refdesk/cluster/desk"
	"refdesk/gateway/web/staff"
	"refdesk/gateway/web/staff/internal/stafftest"
	"refdesk/gateway/web/staff/session"
	"refdesk/gateway/web/webtest"
)

func TestBrowserAccountTabs(t *testing.T) {
	t.Parallel()
	s := stafftest.NewScreen(t, stafftest.NewLive(t))
	s.SignIn("ana")
	const shown = `all("[data-section]:not([hidden])").map((e) => e.dataset.section).join()`
	s.Open("/devices#alerts")
	s.WaitFor(shown + ` === "notifications"`)

	s.Click(`[href="#section-clients"]`)
	s.WaitFor(shown + ` === "clients"`)
	s.Click(`[action="/devices/lines"] button`)
	s.WaitFor(`$(".flash") && ` + shown + ` === "clients"`)
}

func TestBrowserEndShiftNeedsAShift(t *testing.T) {
	t.Parallel()
	v := stafftest.NewLive(t)
	s := stafftest.NewScreen(t, v)
	s.SignIn("ana")
	s.Resize(1280, 800)
	s.WaitFor(`$("#dock").dataset.status === "off" && !$("#end-shift").offsetWidth`)

	v.Do("ana", &desk.ClaimChat{Chat: v.OpenChat("p1", "Mia", "Hello?")})
	s.WaitFor(`$("#end-shift").offsetWidth`)
}

func TestBrowserSubpageFrame(t *testing.T) {
	t.Parallel()
	s := stafftest.NewScreen(t, stafftest.NewLive(t))
	s.SignIn("rosa")
	s.Resize(1280, 500)
	s.Open("/people/ana")
	const title = `$(".page-title").innerText.replace(/\s+/g, " ")`
	s.WaitFor(title + ` === "Settings Staff Ana Lima" && $("h1").offsetWidth === 1`)
	s.WaitFor(`$(".save-bar .main").getBoundingClientRect().bottom <= innerHeight`)
	s.WaitFor(`$("#duty").textContent.includes("not in a department") && !$("#duty").offsetWidth`)

	s.Resize(390, 800)
	s.WaitFor(title + ` === "Staff" && $("h1").offsetWidth > 1`)
}

func TestBrowserFrameOnLaptop(t *testing.T) {
	t.Parallel()
	v := stafftest.NewLive(t, func(c *session.Config, _ *staff.Deps) { c.Demo = true })
	for _, account := range []string{"lena", "rosa"} {
		s := stafftest.NewScreen(t, v)
		s.Resize(webtest.LaptopWidth, webtest.LaptopHeight)
		s.SignIn(account)
		if got := s.Text(`all("#nav a").filter((e) => !` + stafftest.InWindow + `(e)).map((e) => e.textContent)`); got != "" {
			t.Errorf("%s's menu hides %s", account, got)
		}

		const edge = `$("#dock .bar").getBoundingClientRect().right - parseFloat(getComputedStyle($("#dock .bar")).paddingRight)`
		want := s.Text(edge)
		for _, path := range []string{"/settings", "/bans", "/help/staff/chats"} {
			s.Open(path)
			if got := s.Text(edge); got != want {
				t.Errorf("%s: the top bar's buttons end at %s px, want %s as on Chats", path, got, want)
			}
		}
	}
}
