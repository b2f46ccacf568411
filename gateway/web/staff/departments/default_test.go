// SPDX-License-Identifier: Apache-2.0

package departments_test

import (
	"net/http"
	"slices"
	"strings"
	"testing"

	"refdesk/cluster/desk"
	"refdesk/gateway/web/staff/internal/stafftest"
)

// Admins can choose the default department and add all staff without a department to it.
func TestDefaultDepartment(t *testing.T) {
	l := stafftest.NewLibrary(t)
	rosa := l.As("rosa")
	rosa.Get("/departments").AssertContains(t, http.StatusOK, "Reference default")
	l.DoAsAdmin(&desk.SetStaff{Staff: desk.Staff{
		Account:    "otto",
		Name:       "Otto Berg",
		PublicName: "Otto",
		Role:       desk.RoleOperator,
	}, New: true})
	rosa.Get("/people").AssertContains(t, http.StatusOK, "Some staff are not in a department", "Add them to Reference")

	rosa.Get("/departments/reference").AssertContains(t, http.StatusOK, "This is the default department")
	rosa.SaveAndFollow("/departments/digital", "name", "Digital Learning", "zone", "UTC", "default", "1").AssertContains(t, http.StatusOK, "This is the default department")
	rosa.Get("/departments").AssertContains(t, http.StatusOK, "Digital Learning default")
	rosa.PostAndFollow("/default-department/people").AssertContains(t, http.StatusOK, "1 person was added to Digital Learning.")
	l.Read(func(rd desk.Reader) error {
		otto, err := rd.StaffMember("otto")
		if err == nil && !slices.Equal(otto.Departments, []string{"digital"}) {
			t.Errorf("Otto's departments = %q, want only digital", otto.Departments)
		}
		return err
	})
	if p := rosa.Get("/people"); strings.Contains(p.Text(), "Some staff are not") {
		t.Error("the page still warns of staff without a department")
	}

	// None is the default one: the page asks for it.
	l.DoAsAdmin(&desk.SetDepartment{Department: desk.Department{ID: "digital", Name: "Digital Learning"}})
	rosa.Get("/departments").AssertContains(t, http.StatusOK, "Which is the default department?")
	rosa.PostAndFollow("/default-department", "id", "nowhere").AssertContains(t, http.StatusOK, "Nothing was changed")
	if p := rosa.PostAndFollow("/default-department", "id", "reference"); !strings.Contains(p.Text(), "Reference is the default department.") || strings.Contains(p.Text(), "Which is") {
		t.Errorf("the page does not confirm the default department: %s", p.Text())
	}
}

// Staff without a department are told why no chats ring and how to join one.
func TestBoardWithoutDepartment(t *testing.T) {
	v := stafftest.NewLive(t)
	v.DoAsAdmin(&desk.SetStaff{Staff: desk.Staff{
		Account:    "otto",
		Name:       "Otto Berg",
		PublicName: "Otto",
		Role:       desk.RoleOperator,
	}, New: true})

	for account, want := range map[string]string{
		"otto": "You aren't in a department, so no chats ring for you. To join one, ask Rosa Diaz.",
		"rosa": "You aren't in a department, so no chats ring for you. To join one, edit your account on the Staff page.",
	} {
		b := v.OpenBoard(v.Session(account), stafftest.Object{"show": "online"})
		me := b.WaitFor("board")["board"].(stafftest.Object)["me"].(stafftest.Object)
		if me["duty"] != "no-department" || me["shifts"] != want {
			t.Errorf("%s: duty, shifts = %v, %v; want no-department, %v", account, me["duty"], me["shifts"], want)
		}
	}
}

func TestNewSMSNumberPreselectsDefaultDepartment(t *testing.T) {
	const want = `<option value="reference" selected>`
	if p := stafftest.NewLibrary(t).As("rosa").Get("/sms"); !strings.Contains(p.Body, want) {
		t.Errorf("the page lacks %s:\n%s", want, p.Body)
	}
}
