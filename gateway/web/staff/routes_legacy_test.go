// SPDX-License-Identifier: Apache-2.0

package staff_test

import (
	"net/http"
	"path"
	"strings"
	"testing"
	"time"

	"refdesk/cluster/desk"
	"refdesk/gateway/account"
	"refdesk/gateway/web/staff"
	"refdesk/gateway/web/staff/internal/stafftest"
	"refdesk/gateway/web/staff/session"
)

// legacyRights are the rows of the legacy routes for TestEachRouteForEachRole.
var legacyRights = []pageRight{
	{route: "POST /departments/clock", least: admins, does: nothing},
	{route: "POST /devices/push/allow", least: admins, does: nothing},
	{route: "POST /nodes/address", least: admins, does: nothing},
	{route: "POST /second-step/rule", least: admins, does: nothing},
	{route: "POST /staff-mail", least: admins, does: nothing},
	{route: "POST /staff-xmpp", least: admins, does: nothing},
	{route: "POST /widget/color", least: admins, does: nothing},
	{route: "POST /widget/parameters", least: admins, does: nothing},
	{route: "POST /import/faqs/undo", least: lead, does: nothing},
	{route: "POST /import/people/undo", least: admins, does: nothing},
	{route: "POST /replies/import", least: trainee, does: nothing},
	{route: "POST /replies/import/undo", least: trainee, does: nothing},
	{route: "POST /patrons", least: lead, does: nothing},
}

func withXMPPDomain(_ *session.Config, d *staff.Deps) { d.Admin.Connect.Library = "library.example" }

func assertSetting(l *stafftest.Library, name, want string) {
	l.T.Helper()
	l.Read(func(r desk.Reader) error {
		if got := r.Setting(name); got != want {
			l.T.Errorf("setting %s: got %q, want %q", name, got, want)
		}
		return nil
	})
}

func TestLegacySettingRoutes(t *testing.T) {
	const (
		saved   = http.StatusSeeOther
		invalid = http.StatusUnprocessableEntity
	)
	l := stafftest.NewLibrary(t, withXMPPDomain)
	rosa := l.As("rosa")

	for _, step := range []struct {
		path, fields  string
		status        int
		setting, want string
	}{
		{path: "/departments/clock", fields: "deadline 90", status: saved, setting: desk.DeadlineSetting, want: "1m30s"},
		{path: "/departments/clock", fields: "deadline 5", status: invalid, setting: desk.DeadlineSetting, want: "1m30s"},
		{path: "/departments/clock", fields: "deadline 0", status: saved, setting: desk.DeadlineSetting, want: ""},
		{path: "/devices/push/allow", fields: "on 1", status: saved, setting: desk.PushSetting, want: "on"},
		{path: "/devices/push/allow", status: saved, setting: desk.PushSetting, want: ""},
		{
			path:    "/nodes/address",
			fields:  "address https://ask.example",
			status:  saved,
			setting: desk.AddressSetting,
			want:    "https://ask.example",
		},
		{
			path:    "/nodes/address",
			fields:  "address https://staff.desk.example",
			status:  invalid,
			setting: desk.AddressSetting,
			want:    "https://ask.example",
		},
		{path: "/nodes/address", status: saved, setting: desk.AddressSetting, want: ""},
		{path: "/staff-mail", fields: "on 1", status: saved, setting: desk.StaffMailSetting, want: "on"},
		{path: "/staff-mail", status: saved, setting: desk.StaffMailSetting, want: ""},
		{path: "/staff-xmpp", fields: "same 1", status: saved, setting: desk.StaffDomainSetting, want: "library.example"},
		{path: "/staff-xmpp", status: saved, setting: desk.StaffDomainSetting, want: ""},
		{path: "/widget/color", fields: "color #7A1F3D", status: saved, setting: desk.ColorSetting, want: "#7a1f3d"},
		{path: "/widget/color", fields: "color #7A1F3D own 1", status: saved, setting: desk.ColorSetting, want: ""},
		{
			path:    "/widget/parameters",
			fields:  "parameters docid,vid",
			status:  saved,
			setting: desk.ParametersSetting,
			want:    "docid vid",
		},
		{path: "/second-step/rule", fields: "idle 30", status: saved, setting: desk.IdleDaysSetting, want: "30"},
		{
			path:    "/second-step/rule",
			fields:  "rule admins",
			status:  saved,
			setting: desk.SecondFactorSetting,
			want:    desk.FactorOfAdmins,
		},
	} {
		if got := rosa.Post(step.path, strings.Fields(step.fields)...).Status; got != step.status {
			t.Errorf("POST %s with %q: got status %d, want %d", step.path, step.fields, got, step.status)
		}
		assertSetting(l, step.setting, step.want)
	}
}

func TestLegacySettingRoutesRequireReauthentication(t *testing.T) {
	for _, tc := range []struct{ path, field, setting, value string }{
		{path: "/staff-xmpp", field: "same", setting: desk.StaffDomainSetting, value: "library.example"},
		{path: "/second-step/rule", field: "rule", setting: desk.SecondFactorSetting, value: desk.FactorOfAdmins},
	} {
		l := stafftest.NewLibrary(t, withXMPPDomain)
		rosa := l.As("rosa")
		l.AdvanceClock(account.ProofLife + time.Second)

		prompt := rosa.Post(tc.path, tc.field, tc.value)
		action := "/settings/" + tc.setting
		if prompt.Status != http.StatusForbidden || !strings.Contains(prompt.Body, `action="`+action+`"`) {
			t.Fatalf("POST %s: got %d %s, want 403 and a form for %s", tc.path, prompt.Status, prompt.Body, action)
		}
		assertSetting(l, tc.setting, "")

		rosa.Post(action, "waiting", prompt.Value("waiting"), "confirm", stafftest.Password)
		assertSetting(l, tc.setting, tc.value)
	}
}

func TestLegacyUploadRoute(t *testing.T) {
	lena := stafftest.NewLibrary(t).As("lena")
	const file = "Name,Email\nAda Quill,ada@library.example\nBen Moss,ben@library.example\n"

	lena.PreviewImport("/patrons", "patrons.csv", file).AssertContains(t, http.StatusOK, "The directory is empty")

	lena.Upload("/patrons", "", "patrons.csv", file)
	lena.Get("/import/patrons").AssertContains(t, http.StatusOK, "2 people are in it")
}

func TestLegacyUndoRoutes(t *testing.T) {
	rosa := stafftest.NewLibrary(t).As("rosa")

	for _, tc := range []struct{ upload, page, file string }{
		{"/replies/import", "/import/replies", "Title,Response\nHours,We open at nine.\n"},
		{"/import/faqs", "/import/faqs", "Question,Answer\nIs there a café?,Yes.\n"},
		{"/import/people", "/import/people", "Name,Email\nNia Moss,nia@library.example\n"},
	} {
		rosa.Upload(tc.upload, "", "file.csv", tc.file, "do", "import")
		id := path.Base(path.Dir(rosa.Get(tc.page).Action(t, "/undo")))

		rosa.PostAndFollow(tc.upload+"/undo", "import", id).AssertContains(t, http.StatusOK, "The import of 1", "was undone")
	}
}
