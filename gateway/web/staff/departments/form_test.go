// SPDX-License-Identifier: Apache-2.0

package departments_test

import (
	"net/http"
	"testing"

	"refdesk/cluster/desk"
	"refdesk/gateway/web/staff/internal/stafftest"
	"refdesk/gateway/web/webtest"
)

func TestDepartmentSavesAllSections(t *testing.T) {
	const path = "/departments/reference"
	lena := stafftest.NewLibrary(t).As("lena")
	fields := []string{"name", "Reference", "zone", "UTC", "special", "2 Feb Stocktaking"}

	rejected := lena.Save(path, append(fields, "within", "soon")...)
	rejected.AssertContains(t, http.StatusUnprocessableEntity, "whole number of hours", "2 Feb Stocktaking")
	if got := rejected.Value("within"); got != "soon" {
		t.Errorf("rejected response target = %q, want soon", got)
	}

	saved := lena.SaveAndFollow(path, append(fields, "within", "6")...)
	saved.AssertContains(t, http.StatusOK, "2 Feb Stocktaking")
	if got := saved.Value("within"); got != "6" {
		t.Errorf("saved response target = %q, want 6", got)
	}

	if got := lena.SaveAndFollow(path, fields...).Value("within"); got != "6" {
		t.Errorf("response target after saving again = %q, want 6", got)
	}
}

func TestDepartmentConflictPrecedesValidation(t *testing.T) {
	const path = "/departments/reference"
	rosa := stafftest.NewLibrary(t).As("rosa")
	stale := rosa.Get(path).Value("seen")
	rosa.SaveAndFollow(path, "name", "Enquiries", "zone", "UTC")

	for _, field := range []string{"colleague", "within", "deadline", "retention", "zone"} {
		p := rosa.Save(path, "seen", stale, "name", "Help desk", field, "typo")
		p.AssertContains(t, http.StatusConflict, "“Name”", "in the meantime")
		if got := p.Value(field); got != "typo" {
			t.Errorf("%s = %q, want typo", field, got)
		}
	}
}

func TestBrowserDepartmentForm(t *testing.T) {
	t.Parallel()
	s := stafftest.NewScreen(t, stafftest.NewLive(t))
	s.SignIn("lena")
	s.Open("/departments/reference#section-hours")
	s.WaitFor(`$("select#zone")?.offsetParent && !$("#name").offsetParent && !` + stafftest.WarnsOnLeave)

	s.TypeIn("#zone", "America/Toronto")
	s.TypeIn("[name=from1]", "8:15")
	s.TypeIn("[name=to1]", "16:45")
	s.Click("#copy-hours")
	s.Click(`[href="#section-holidays"]`)
	s.TypeIn("#special", "2 Feb Stocktaking")
	s.WaitFor(stafftest.WarnsOnLeave)

	// An error opens the tab that it belongs to.
	s.TypeIn("#within", "soon")
	s.Click("#department-form .main")
	s.WaitFor(`$("#wrong") && $("select#zone") && $("#within").offsetParent`)

	s.TypeIn("#within", "6")
	s.Click("#department-form .main")
	s.WaitFor(`$(".flash") && $("select#zone") && $("#within").offsetParent`)

	got := s.Text(`["zone", "from2", "to5", "special", "within"].map((name) => $("[name=" + name + "]").value)`)
	if want := "America/Toronto,8:15,16:45,2 Feb Stocktaking,6"; got != want {
		t.Errorf("saved values = %q, want %q", got, want)
	}
	s.WaitFor(`$("[name=from6]").value !== "8:15"`)
}

func TestBrowserZoneListHasCurrentNames(t *testing.T) {
	t.Parallel()
	v := stafftest.NewLive(t)
	v.DoAsAdmin(&desk.SetDepartment{Department: desk.Department{ID: "maps", Name: "Maps", TimeZone: "Asia/Saigon"}})
	s := stafftest.NewScreen(t, v)
	s.SignIn("rosa")
	s.Open("/departments/maps#section-hours")
	s.WaitFor(`$("select#zone")?.value === "Asia/Saigon"`)

	got := s.Text(`[...$("#zone").options].map((o) => o.value).filter((zone) => /Kiev|Kyiv|Calcutta|Kolkata|Saigon|Minh/.test(zone))`)
	if want := "Asia/Ho_Chi_Minh,Asia/Kolkata,Asia/Saigon,Europe/Kyiv"; got != want {
		t.Errorf("got zones %q, want %q", got, want)
	}
}

// TestLooks only sees the first tab, so this test checks the others.
func TestBrowserDepartmentTabsAccessible(t *testing.T) {
	t.Parallel()
	s := stafftest.NewScreen(t, stafftest.NewLive(t))
	s.Inject(webtest.Axe(t))
	s.SignIn("rosa")
	s.Resize(320, 800)
	s.Open("/departments/reference")

	for _, tab := range []string{"hours", "holidays", "texts", "chats", "tickets", "routing", "privacy"} {
		s.Click(`[href="#section-` + tab + `"]`)
		s.WaitFor(`$("[data-section=` + tab + `]").offsetParent`)
		s.Check("department-"+tab, 320)
	}
}
