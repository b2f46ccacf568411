// SPDX-License-Identifier: Apache-2.0

package stafffile

import (
	"fmt"
	"strings"
	"testing"

	"refdesk/cluster/desk"
	"refdesk/gateway/format/sheet"
)

func TestValueMapping(t *testing.T) {
	const jobs = "Name,Role\nTia,Head of Reference\nRex,Agent"
	head := sheet.ValueKey("Role", "Head of Reference")
	existing := []*desk.Staff{{Account: "ida", Name: "Ida"}}

	for _, tc := range []struct {
		file, want string
		options    Options
	}{
		{jobs, "rex operator", Options{}},
		{jobs, "tia lead, rex operator", Options{Overrides: sheet.Overrides{head: "lead"}}},
		{jobs, "rex operator", Options{Overrides: sheet.Overrides{head: "admin"}}},
		{"Name,Notes\nTia,\nRex,contract ended", "tia operator", Options{}},
		{"Name,HR\nTia,current\nRex,moved on", "tia operator, rex operator", Options{Staff: existing}},
		{"Name,Cohort\nIda,Red\nTia,Red\nRex,Blue", "tia operator, rex operator", Options{Staff: existing}},
		{"Name,Reach\nIda,ida@l.example\nTia,tia.m@l.example", "tia.m operator", Options{Staff: existing}},
		{"Name,Notes\nIda,contract ended\nTia,\nRex,contract ended", "tia operator", Options{Staff: existing}},
		{"Name,Role,Cohort\nIda,Agent,Red\nTia,Agent,Red\nRex,Agent,Blue", "", Options{Staff: existing, Review: true}},
		{"Name,Reach\nIda,x9@l.example", "", Options{Staff: existing, Overrides: sheet.Overrides{"reach": "email"}}},
		{"Name,Role,Type\nTia,Agent,Paid\nRex,Agent,Friend", "tia operator", Options{Overrides: sheet.Overrides{sheet.ValueKey("Type", "Friend"): noAccount}}},
		{"Name,userType\nTia,Member", "tia viewer", Options{Overrides: sheet.Overrides{sheet.ValueKey("userType", "Member"): "viewer"}}},
		{"Name\nTia", "", Options{Review: true}},
	} {
		table, err := Read(strings.NewReader(tc.file), tc.options)
		var people []string
		for _, p := range table.People {
			people = append(people, p.Account+" "+p.Role.String())
		}
		if got := strings.Join(people, ", "); err != nil || got != tc.want {
			t.Errorf("%q: got %q, %v, want %q", tc.file, got, err, tc.want)
		}
	}
}

func TestChoiceOverridesOnlyDepartment(t *testing.T) {
	overrides := sheet.Overrides{sheet.ValueKey("Team", "Bindery"): noDepartment}
	got, err := Read(strings.NewReader("Name,Team\nTia,Loans\nRex,Bindery"), Options{Overrides: overrides, Departments: []desk.DepartmentView{{ID: "reference", Default: true}}})
	if err != nil || len(got.People[0].Departments) != 1 || len(got.People[1].Departments) != 0 {
		t.Errorf("got %+v, %v, want only Tia in the department", got.People, err)
	}
}

func TestJoiningTheOnlyDepartmentIsReportedOnce(t *testing.T) {
	only := []desk.DepartmentView{{ID: "reference", Name: "Reference", Default: true}}
	for file, want := range map[string]int{
		"Name,Team\nTia,Reference\nRex,Circulation\nUna,Bindery": 1,
		"Name,Team\nTia,reference\nRex,":                         0,
	} {
		got, err := Read(strings.NewReader(file), Options{Departments: only})
		if err != nil || len(got.Remarks) != want {
			t.Errorf("%q: got the warnings %v and %v, want %d", file, got.Remarks, err, want)
		}
	}
}

func TestConflictingRowsAreReported(t *testing.T) {
	got, err := Read(strings.NewReader("Name,Role\nTia,Lead\nTia,Lead\nTia,Viewer"), Options{})
	if err != nil || len(got.People) != 1 || len(got.Remarks) != 1 || got.Remarks[0].Line != 4 {
		t.Errorf("got %+v, %v, %v, want one account and a warning for line 4", got.People, got.Remarks, err)
	}
}

func TestReviewAsksAboutGroupsWithoutNameColumn(t *testing.T) {
	const file = "Email,Role,Situation\nnia@library.test,operator,in post\npia@library.test,operator,contract ended\n"
	table, err := Read(strings.NewReader(file), Options{Review: true})
	if table.Unmapped() != 2 || table.Skipped != 2 {
		t.Errorf("got %d unmapped values, %d skipped rows, %v, want 2 of each", table.Unmapped(), table.Skipped, err)
	}
}

func TestInactivePeopleWithAccessAreNamed(t *testing.T) {
	const file = "Name,Status,Role\nIda,Suspended,Agent\nRex,Suspended,Agent\nTia,Active,Wizard\nUma,Suspended,Agent"
	staff := []*desk.Staff{{Account: "ida", Name: "Ida"}, {Account: "rex", Name: "Rex", Disabled: true}, {Account: "tia", Name: "Tia"}}

	table, _ := Read(strings.NewReader(file), Options{Staff: staff})
	got := fmt.Sprint(table.Remarks)
	if strings.Count(got, "still has access") != 1 || !strings.Contains(got, "staff disable ida") {
		t.Errorf("got %s, want only Ida to be named as still having access", got)
	}
}
