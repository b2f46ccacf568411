// SPDX-License-Identifier: Apache-2.0

package desk_test

import (
	"slices"
	"testing"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/desktest"
)

// defaults lists the departments that are the default one.
func defaults(t *testing.T, s *desktest.Store) (out []string) {
	t.Helper()
	must(t, s.View(t.Context(), desk.NodeActor("n0"), func(r desk.Reader) error {
		for _, d := range r.DepartmentNames() {
			if d.Default {
				out = append(out, d.ID)
			}
		}
		return nil
	}))

	return out
}

func TestOneDepartmentIsTheDefault(t *testing.T) {
	set := func(s *desktest.Store, id string, isDefault bool) {
		t.Helper()
		must(t, s.Admin(&desk.SetDepartment{Department: desk.Department{ID: id, Name: id, Default: isDefault}}))
	}
	is := func(s *desktest.Store, when string, want ...string) {
		t.Helper()
		if got := defaults(t, s); !slices.Equal(got, want) {
			t.Errorf("%s: %q, want %q", when, got, want)
		}
	}
	s := desktest.NewCurrentStore()
	set(s, "reference", false)
	is(s, "the first", "reference")
	set(s, "reference", false)
	is(s, "the only one", "reference")
	set(s, "archive", false)
	is(s, "another", "reference")
	set(s, "archive", true)
	is(s, "another that is chosen", "archive")
}

// A provider can admit a user whose groups assign no departments.
func TestProviderStaffWithoutDepartments(t *testing.T) {
	s := desktest.NewCurrentStore()
	must(t, s.Library())
	admit := func() {
		t.Helper()
		_, err := do(t, s, desk.Request{Actor: desk.NodeActor("n0"), Command: &desk.AdmitIdentity{
			Issuer: "https://login.example", Subject: "1", Account: "maya", Name: "Maya", Role: desk.RoleOperator, Managed: true, OwnDepartments: true,
		}})
		must(t, err)
	}

	departments := func() (out []string) {
		must(t, s.View(t.Context(), desk.NodeActor("n0"), func(r desk.Reader) error {
			p, err := r.StaffMember("maya")
			if err == nil {
				out = p.Departments
			}
			return err
		}))
		return out
	}

	admit()
	if got := departments(); !slices.Equal(got, []string{"reference"}) {
		t.Errorf("new: %q", got)
	}

	must(t, s.Admin(&desk.SetStaff{Staff: desk.Staff{
		Account:     "maya",
		Name:        "Maya",
		PublicName:  "Maya",
		Role:        desk.RoleOperator,
		Departments: []string{"digital"},
	}}))

	admit()
	if got := departments(); !slices.Equal(got, []string{"digital"}) {
		t.Errorf("after another sign-in: %q", got)
	}
}
