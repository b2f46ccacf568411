// SPDX-License-Identifier: Apache-2.0

package desk_test

import (
	"testing"

	"refdesk/cluster/desk"
)

func TestLeadSetsOutOfOfficeOnlyInOwnLibrary(t *testing.T) {
	s := newConsortium(t)
	s.do(byAdmin, &desk.SetDepartment{Department: desk.Department{ID: "shared", Name: "Shared"}})
	for _, member := range []desk.Staff{
		employee("nora", desk.RoleLead, "north", "shared"),
		employee("nils", desk.RoleOperator, "north", "shared"),
		employee("sam", desk.RoleOperator, "south", "shared"),
	} {
		s.do(byAdmin, &desk.SetStaff{Staff: member})
	}

	s.do(staffOf("nora"), &desk.SetOutOfOffice{Account: "nils"})
	s.assertRefused(staffOf("nora"), &desk.SetOutOfOffice{Account: "sam"}, desk.NotAllowed)
}

func TestOutOfOfficeStaffAreNotTheirOwnDeputy(t *testing.T) {
	s := newTestStore(t)
	s.assertRefused(lena, &desk.SetOutOfOffice{Account: "ana", OutOfOffice: desk.OutOfOffice{Deputy: "ana"}}, desk.NotFound)
	s.do(lena, &desk.SetOutOfOffice{Account: "ana", OutOfOffice: desk.OutOfOffice{Deputy: "lena"}})
}
