// SPDX-License-Identifier: Apache-2.0

package session_test

import (
	"net/http"
	"testing"

	"refdesk/cluster/desk"
	"refdesk/gateway/auth/signon"
)

func TestAddingAMemberWarnsOfCampusGroups(t *testing.T) {
	u := newUniversity(t, signon.Rules{
		Roles:       map[string]desk.Role{"librarians": desk.RoleOperator},
		Departments: map[string]string{"desk": "reference"},
	})
	u.DoAsAdmin(&desk.SetStaff{Staff: desk.Staff{Account: "eli", Name: "Eli Marsh", PublicName: "Eli", Role: desk.RoleOperator}})

	u.As("rosa").PostAndFollow("/departments/reference/members", "add", "eli").AssertContains(t, http.StatusOK,
		"Eli Marsh is now a member of Reference. Campus groups set the role and departments", "overwrite changes made here")
}
