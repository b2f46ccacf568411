// SPDX-License-Identifier: Apache-2.0

package departments_test

import (
	"net/http"
	"testing"

	"refdesk/gateway/web/staff/internal/stafftest"
)

func TestRouteEditor(t *testing.T) {
	lena := stafftest.NewLibrary(t).As("lena")
	lena.PostAndFollow(stafftest.ReferenceFields, "pre_chat", "1", "label", "Problem", "options", "Login").
		AssertContains(t, http.StatusOK, "Route tickets by option")

	edit := func(assignee string) []string {
		return []string{
			"name", "problem", "pre_chat", "1", "label", "Problem", "was", "Login", "option", "Password",
			"department.Login", "digital", "assignee.Login", assignee, "tag.Login", "access",
		}
	}
	rejected := lena.PostBlank(stafftest.ReferenceFields, edit("nobody")...)
	rejected.AssertContains(t, http.StatusUnprocessableEntity, "must be the username")
	if got := rejected.Value("tag.Login"); got != "access" {
		t.Errorf("got tag %q after an error, want access", got)
	}
	if got := lena.PostBlankAndFollow(stafftest.ReferenceFields, edit(" Ana")...).Value("assignee.Password"); got != "ana" {
		t.Errorf("got assignee %q for the renamed option, want ana", got)
	}
}
