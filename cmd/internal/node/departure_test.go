// SPDX-License-Identifier: Apache-2.0

package node_test

import (
	"net/http"
	"net/url"
	"strings"
	"testing"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/rota"
	"refdesk/cluster/lib/testenv"
	"refdesk/cmd/internal/node/adminapi"
)

func TestLastMemberOfDepartmentLeaves(t *testing.T) {
	testenv.SkipIfShort(t)
	t.Parallel()
	d := newAgingDesk(t)
	d.setUpLibrary()

	hours, _, err := rota.ParseHours("always")
	d.must(err)
	d.admin("department add", desk.Department{ID: "maps", Name: "Maps", Hours: hours, ResponseTargetHours: 8})
	d.admin("staff add", adminapi.StaffArgs{Account: "ida", Name: "Ida Fenn", Departments: []string{"maps"}, NoDevice: true})
	d.as("admin", &desk.SetRota{Department: "maps", Shifts: []desk.Shift{{Staff: "ida", Days: 127, Every: 1, To: 1440}}})

	waitForPromise := func(want bool) {
		testenv.Eventually(t, "the form shows or hides the reply time", func() bool {
			_, _, form := d.fetchPublic("localhost", "/form/maps")
			return strings.Contains(form, "We aim to reply by") == want
		})
	}
	waitForPromise(true)
	d.assertText(d.staffPage("/people/ida", nil), "no one to answer tickets in Maps", "shifts in Maps")

	d.staffPage("/people/ida/disable", url.Values{})
	waitForPromise(false)
	d.waitInStatus("Maps takes questions, but has no staff")
	d.assertText(d.staffPage("/settings", nil), "Maps takes questions, but has no staff")
	d.assertText(d.staffPage("/rota/maps", nil), "without cover", "Shifts are skipped for Ida Fenn")

	d.admin("staff set", adminapi.StaffArgs{Account: "ida", Enable: true})
	waitForPromise(true)
	if strings.Contains(d.staffPage("/rota/maps", nil), "without cover") {
		t.Error("the rota has gaps after the account was enabled, want none")
	}

	d.as("admin", &desk.SetLibrary{Library: desk.Library{ID: "main", Name: "Main", Departments: []string{department}}})
	d.as("admin", &desk.SetLibrary{Library: desk.Library{ID: "annex", Name: "Annex", Departments: []string{"maps"}}})
	d.as("admin", &desk.RemoveLibrary{ID: "annex"})
	for _, path := range []string{"/form/maps", "/chat/maps"} {
		testenv.Eventually(t, path+" is gone", func() bool {
			status, _, _ := d.fetchPublic("localhost", path)
			return status == http.StatusGone
		})
	}
}
