// SPDX-License-Identifier: Apache-2.0

package people_test

import (
	"errors"
	"net/http"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"refdesk/cluster/desk"
	"refdesk/gateway/web/staff/internal/stafftest"
)

func TestAddPerson(t *testing.T) {
	l := stafftest.NewLibrary(t)
	v := l.As("rosa")
	for name, c := range map[string]struct {
		edit []string
		says string
	}{
		"account taken":            {[]string{"account", "ana"}, "username is already taken"},
		"account with a blank":     {[]string{"account", "a na"}, "A username must be"},
		"account with a slash":     {[]string{"account", "a/b"}, "A username must be"},
		"account that looks alike": {[]string{"account", "аna"}, "A username must be"},
		"no account":               {[]string{"account", ""}, "A username must be"},
		"no name":                  {[]string{"name", " "}, "Enter a name"},
		"no role":                  {[]string{"role", "king"}, "Please choose a role"},
		"no such department":       {[]string{"departments", "cellar"}, "There is no department"},
		"no address":               {[]string{"email", "nia"}, "valid email address"},
		"a limit in words":         {[]string{"limit", "two"}, "can be up to"},
	} {
		t.Run(name, func(t *testing.T) {
			form := map[string]string{"account": "nia", "name": "Nia Berg", "role": "operator", c.edit[0]: c.edit[1]}
			var pairs []string
			for k, v := range form {
				pairs = append(pairs, k, v)
			}

			p := v.Post("/people", pairs...)
			p.AssertContains(t, http.StatusUnprocessableEntity, c.says)
			if c.edit[0] != "name" && p.Value("name") != "Nia Berg" {
				t.Error("the rejected form lost its input")
			}
		})
	}

	v.PostAndFollow("/people", "account", "Nia.B", "name", " Nia  Berg ", "role", "trainee", "departments", "reference", "departments", "digital", "limit", "2").
		AssertContains(t, http.StatusOK, "Nia Berg was added")
	l.Read(func(rd desk.Reader) error {
		got, err := rd.StaffMember("nia.b")
		want := &desk.Staff{
			Account:     "nia.b",
			Name:        "Nia Berg",
			PublicName:  "Nia",
			Role:        desk.RoleTrainee,
			Departments: []string{"reference", "digital"},
			Limit:       2,
		}

		if d := cmp.Diff(want, got); d != "" {
			t.Errorf("saved staff member mismatch (-want +got):\n%s", d)
		}
		return err
	})

	if len(l.Mails) != 0 {
		t.Error("an invitation was sent without being requested")
	}
}

func TestSetPerson(t *testing.T) {
	l := stafftest.NewLibrary(t)
	v := l.As("rosa")
	v.Get("/people/ana").AssertContains(t, http.StatusOK, "Ana Lima", "Operator", "Disable account")
	v.SaveAndFollow("/people/ana", "name", "Ana Lima-Roe", "public_name", "Ana", "role", "lead", "email", "ana@library.example", "departments", "").
		AssertContains(t, http.StatusOK, "Ana Lima-Roe was updated")
	v.Save("/people/ana", "name", "", "role", "lead").AssertContains(t, http.StatusUnprocessableEntity, "Enter a name")
	v.Get("/people").AssertContains(t, http.StatusOK, "Ana Lima-Roe ana lead none")

	v.Save("/people/rosa", "name", "Rosa", "role", "operator").AssertContains(t, http.StatusUnprocessableEntity, "can't remove your own admin role")
	v.PostAndFollow("/people/rosa/disable").AssertContains(t, http.StatusOK, "can't disable your own account")

	v.PostAndFollow("/people/ana/disable").AssertContains(t, http.StatusOK, "can't sign in", "disabled", "Enable account")
	v.PostAndFollow("/people/ana/invite", "kind", "invite").AssertContains(t, http.StatusOK, "Enable the account first")
	v.SaveAndFollow("/people/ana", "name", "Ana Lima", "role", "operator").AssertContains(t, http.StatusOK, "can sign in again")
	l.Read(func(rd desk.Reader) error {
		p, err := rd.StaffMember("ana")
		if p.Disabled || p.Role != desk.RoleOperator {
			t.Errorf("staff = %+v, want an enabled operator", p)
		}
		return err
	})
	v.PostAndFollow("/people/rosa/invite", "kind", "reset").AssertContains(t, http.StatusOK, "A password reset link is on its way to rosa@library.example")
}

// If the invitation cannot be queued, the account is still created and the link is shown instead.
func TestMailThatCanNotBeQueued(t *testing.T) {
	l := stafftest.NewLibrary(t)
	l.MailErr = errors.New("disk full")
	l.As("rosa").Post("/people", "account", "nia", "name", "Nia Berg", "email", "nia@library.example", "role", "operator", "invite", "1").
		AssertContains(t, http.StatusOK, "Nia Berg", "could not be put into the outbox", "Here is the link")
	l.Visit().PostAndFollow("/forgot", "username", "rosa").AssertContains(t, http.StatusOK, "If there is such an account", "ask an admin")
}

// A lead cannot add staff through another library's page, even to the lead's own departments.
func TestColleaguesAreAddedOnOwnPage(t *testing.T) {
	l := stafftest.NewLibrary(t)
	l.DoAsAdmin(&desk.SetDepartment{Department: desk.Department{ID: "far", Name: "Far", TimeZone: "UTC"}})
	l.DoAsAdmin(&desk.SetLibrary{Library: desk.Library{ID: "far", Name: "Far Library", Departments: []string{"far"}}})
	l.DoAsAdmin(&desk.SetLibrary{Library: desk.Library{
		ID:          "willow",
		Name:        "Willow Library",
		Departments: []string{"reference"},
	}})

	lena := l.As("lena")
	kim := []string{"account", "kim", "name", "Kim Lee", "role", "operator", "departments", "reference"}
	lena.Post("/libraries/far/people", kim...).AssertContains(t, http.StatusForbidden)
	lena.Post("/libraries/willow/people", kim...).AssertContains(t, http.StatusOK, "Kim Lee")
}

func TestCampusSignInIsHiddenWithoutSingleSignOn(t *testing.T) {
	page := stafftest.NewLibrary(t).As("rosa").Get("/people")
	page.AssertContains(t, http.StatusOK, "Staff")
	if strings.Contains(page.Text(), "Campus sign-in") {
		t.Errorf("got %s, want no section on campus sign-in", page.Text())
	}
}
