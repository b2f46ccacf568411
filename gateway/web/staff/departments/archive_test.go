// SPDX-License-Identifier: Apache-2.0

package departments_test

import (
	"net/http"
	"testing"

	"refdesk/cluster/desk"
	"refdesk/gateway/web/staff/internal/stafftest"
)

func TestArchiveAndDeleteDepartment(t *testing.T) {
	l := stafftest.NewLibrary(t)
	rosa := l.As("rosa")
	stafftest.FillDepartment(l, "digital")
	rosa.PostAndFollow("/departments/digital/archive").AssertContains(t, http.StatusOK, "Finish them first")
	rosa.PostAndFollow("/departments/digital/delete").AssertContains(t, http.StatusOK, "Archive it instead")

	l.DoAsAdmin(&desk.SetDepartment{Department: desk.Department{ID: "annex", Name: "Annex"}})
	rosa.PostAndFollow("/departments/annex/archive").AssertContains(t, http.StatusOK, "go to Reference", "Unarchive Annex")

	// The question goes to Reference, so Annex remains unused.
	l.DoAsPatron("late", &desk.AskQuestion{ID: "q", Department: "annex", Question: "Open?", Email: "mia@patron.example"})
	rosa.PostAndFollow("/departments/annex/unarchive").AssertContains(t, http.StatusOK, "Annex is active")
	rosa.PostAndFollow("/departments/annex/delete").AssertContains(t, http.StatusOK, "Annex was deleted")
}
