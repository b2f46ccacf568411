// SPDX-License-Identifier: Apache-2.0

package system_test

import (
	"net/http"
	"strings"
	"testing"
	"time"

	"refdesk/cluster/desk"
	"refdesk/gateway/ops/adminops"
	"refdesk/gateway/web/staff"
	"refdesk/gateway/web/staff/internal/stafftest"
	"refdesk/gateway/web/staff/session"
)

func TestSetupSaysThatTheDepartmentIsClosed(t *testing.T) {
	l := stafftest.NewLibrary(t, func(_ *session.Config, d *staff.Deps) { d.Admin.Cluster = newNode{} })
	for wait, wantClosed := range map[time.Duration]bool{0: false, time.Hour: true} {
		from := l.Store.Now().Add(wait)
		l.DoAsAdmin(&desk.SetCalendar{Calendar: desk.Calendar{Department: "reference", Open: []desk.Interval{{From: from, To: from.Add(time.Hour)}}}})

		page := l.As("rosa").Get("/setup").Body
		for _, part := range []string{"is closed now, and opens ", `href="/departments/reference#section-hours"`} {
			if got := strings.Contains(page, part); got != wantClosed {
				t.Errorf("opening in %v: page contains %q = %v, want %v", wait, part, got, wantClosed)
			}
		}
	}
}

func TestSetupOfXMPP(t *testing.T) {
	for _, c := range []struct {
		connect    adminops.Connect
		want       string
		wantChange string
	}{
		{adminops.Connect{Listen: "127.0.0.1:5300", Port: 5300, LocalOnly: true}, "listens only on 127.0.0.1:5300", `listen = ":5300"`},
		{adminops.Connect{LocalOnly: true}, "The XMPP server is off", `listen = ":5222"`},
		{adminops.Connect{Listen: ":5222", Port: 5222}, "listens on :5222.", ""},
		{adminops.Connect{Listen: "127.0.0.1:5222", LocalOnly: true, Library: "library.example"}, "their accounts on library.example", ""},
	} {
		l := stafftest.NewLibrary(t, func(_ *session.Config, d *staff.Deps) { d.Admin.Connect = c.connect })
		page := l.As("rosa").Get("/setup")
		page.AssertContains(t, http.StatusOK, c.want, c.wantChange)
		if c.wantChange == "" && strings.Contains(page.Body, "[xmpp]") {
			t.Errorf("%+v: got lines to add, want none", c.connect)
		}
	}
}

func TestBrowserNewDepartmentLeadsToHoursAndMembers(t *testing.T) {
	t.Parallel()
	v := stafftest.NewLive(t)
	s := stafftest.NewScreen(t, v)
	s.SignIn("rosa")
	s.Open("/departments")
	s.TypeIn("#name", "Maps")
	s.Click("#add + form .main")
	s.WaitFor(`$("[name=from1]")?.offsetWidth && !$("#no-members")`)

	s.TypeIn("[name=from1]", "9:00")
	s.TypeIn("[name=to1]", "17:00")
	s.Click("#department-form .main")
	s.Click("#no-members a")
	s.Click("form:has([value=rosa]:checked) .main")
	s.WaitFor(`$(".flash")`)

	s.Open("/departments/maps")
	s.WaitFor(`$("#department-form") && !$("#no-members")`)
}
