// SPDX-License-Identifier: Apache-2.0

package staff_test

import (
	"testing"

	"refdesk/cluster/desk"
	"refdesk/gateway/web/staff/internal/stafftest"
)

func TestBrowserAccountTabs(t *testing.T) {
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
	v := stafftest.NewLive(t)
	s := stafftest.NewScreen(t, v)
	s.SignIn("ana")
	s.Resize(1280, 800)
	s.WaitFor(`$("#dock").dataset.status === "off" && !$("#end-shift").offsetWidth`)

	v.Do("ana", &desk.ClaimChat{Chat: v.OpenChat("p1", "Mia", "Hello?")})
	s.WaitFor(`$("#end-shift").offsetWidth`)
}

func TestBrowserSubpageFrame(t *testing.T) {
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
