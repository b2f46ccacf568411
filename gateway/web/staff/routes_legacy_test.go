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
	{"POST /departments/clock", admins, nothing},
	{"POST /devices/push/allow", admins, nothing},
	{"POST /nodes/address", admins, nothing},
	{"POST /second-step/rule", admins, nothing},
	{"POST /staff-mail", admins, nothing},
	{"POST /staff-xmpp", admins, nothing},
	{"POST /widget/color", admins, nothing},
	{"POST /widget/parameters", admins, nothing},
	{"POST /import/faqs/undo", lead, nothing},
	{"POST /import/people/undo", admins, nothing},
	{"POST /replies/import", trainee, nothing},
	{"POST /replies/import/undo", trainee, nothing},
	{"POST /patrons", lead, nothing},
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
		{"/departments/clock", "deadline 90", saved, desk.DeadlineSetting, "1m30s"},
		{"/departments/clock", "deadline 5", invalid, desk.DeadlineSetting, "1m30s"},
		{"/departments/clock", "deadline 0", saved, desk.DeadlineSetting, ""},
		{"/devices/push/allow", "on 1", saved, desk.PushSetting, "on"},
		{"/devices/push/allow", "", saved, desk.PushSetting, ""},
		{"/nodes/address", "address https://ask.example", saved, desk.AddressSetting, "https://ask.example"},
		{"/nodes/address", "address https://staff.desk.example", invalid, desk.AddressSetting, "https://ask.example"},
		{"/nodes/address", "", saved, desk.AddressSetting, ""},
		{"/staff-mail", "on 1", saved, desk.StaffMailSetting, "on"},
		{"/staff-mail", "", saved, desk.StaffMailSetting, ""},
		{"/staff-xmpp", "same 1", saved, desk.StaffDomainSetting, "library.example"},
		{"/staff-xmpp", "", saved, desk.StaffDomainSetting, ""},
		{"/widget/color", "color #7A1F3D", saved, desk.ColorSetting, "#7a1f3d"},
		{"/widget/color", "color #7A1F3D own 1", saved, desk.ColorSetting, ""},
		{"/widget/parameters", "parameters docid,vid", saved, desk.ParametersSetting, "docid vid"},
		{"/second-step/rule", "idle 30", saved, desk.IdleDaysSetting, "30"},
		{"/second-step/rule", "rule admins", saved, desk.SecondFactorSetting, desk.FactorOfAdmins},
	} {
		if got := rosa.Post(step.path, strings.Fields(step.fields)...).Status; got != step.status {
			t.Errorf("POST %s with %q: got status %d, want %d", step.path, step.fields, got, step.status)
		}
		assertSetting(l, step.setting, step.want)
	}
}

func TestLegacySettingRoutesRequireReauthentication(t *testing.T) {
	for _, tc := range []struct{ path, field, setting, value string }{
		{"/staff-xmpp", "same", desk.StaffDomainSetting, "library.example"},
		{"/second-step/rule", "rule", desk.SecondFactorSetting, desk.FactorOfAdmins},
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
