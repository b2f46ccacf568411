// SPDX-License-Identifier: Apache-2.0

package people_test

import (
	"net/http"
	"strings"
	"testing"

	"refdesk/cluster/desk"
	"refdesk/gateway/web/staff/internal/stafftest"
)

func TestAdminChoosesAColleaguesEmailNotifications(t *testing.T) {
	l := stafftest.NewLibrary(t)
	eli := desk.Staff{Account: "eli", Name: "Eli Marsh", PublicName: "Eli", Role: desk.RoleOperator, Departments: []string{"reference"}}
	l.DoAsAdmin(&desk.SetStaff{Staff: eli})
	rosa := l.As("rosa")
	rosa.Get("/people/eli").AssertContains(t, http.StatusOK, "First add their email address above.")

	eli.Email = "eli@library.example"
	l.DoAsAdmin(&desk.SetStaff{Staff: eli})
	assertForm := func(page stafftest.Page, action string) {
		t.Helper()
		if !strings.Contains(page.Body, `action="`+action+`"`) {
			t.Errorf("no form posts to %s:\n%s", action, page.Text())
		}
	}

	const action = "/people/eli/queues"
	assertForm(rosa.Get("/people/eli"), action)
	rosa.PostAndFollow(action, "key", "queues-001", "department", "digital").
		AssertContains(t, http.StatusOK, "Choose only active departments")
	rosa.PostAndFollow(action, "key", "queues-002", "department", "reference").
		AssertContains(t, http.StatusOK, "Email notifications saved for Eli Marsh.")
	_, queues, _ := strings.Cut(rosa.Get("/people/eli").Body, action)
	if !strings.Contains(queues, `value="reference" checked`) {
		t.Errorf("got %s, want Eli's choice ticked", queues)
	}

	l.Read(func(rd desk.Reader) error {
		for account, want := range map[string]bool{"eli": true, "rosa": false} {
			for _, c := range rd.QueueChoices(account) {
				if c.ID == "reference" && c.Subscribed != want {
					t.Errorf("%s: subscribed = %v, want %v", account, c.Subscribed, want)
				}
			}
		}
		return nil
	})

	assertForm(l.As("eli").Get("/devices"), "/devices/queues")
}
