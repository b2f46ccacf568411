// SPDX-License-Identifier: Apache-2.0

package node_test

import (
	"net/url"
	"strings"
	"testing"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/rota"
	"refdesk/cluster/lib/testenv"
	"refdesk/cmd/internal/ctl"
)

func TestPeriodAndStaffNoticeOnARealNode(t *testing.T) {
	t.Parallel()
	d := newAgingDesk(t)
	d.setUpLibrary()
	const page = "/departments/" + department
	d.admin("department set", desk.Department{
		ID:               department,
		Name:             "Reference",
		Default:          true,
		Hours:            rota.AlwaysOpen(),
		StaffNotice:      "Fire drill at noon",
		StaffNoticeUntil: d.now().Add(time.Hour),
	})

	today := d.now().Std().UTC()
	d.saveForm(page+"/period", url.Values{
		"name":  {"Refurbishment"},
		"first": {today.AddDate(0, 0, -1).Format(time.DateOnly)},
		"last":  {today.AddDate(0, 0, 20).Format(time.DateOnly)},
		"from3": {"10:15"},
		"to3":   {"11:45"},
	})
	d.staffPage(page+"/members", url.Values{"add": {"admin"}})

	// The CLI sends back the whole record.
	var stored desk.Department
	if err := ctl.Call(t.Context(), d.cfg.Desk.Dir, "department get", department, &stored); err != nil {
		t.Fatal(err)
	}
	stored.Name = "Enquiries"
	d.admin("department set", stored)
	if body := d.staffPage(page, nil); !strings.Contains(body, "Refurbishment") {
		t.Error("the period is lost")
	}
	if body := d.staffPage("/board", nil); !strings.Contains(body, "Fire drill at noon") {
		t.Error("the Chats page lacks the notice for staff")
	}

	d.awaitPublicText("/faq", "10:15")
	for _, path := range []string{"/faq", "/form/" + department, "/chat/" + department, "/api/v1/departments"} {
		if _, _, body := d.fetchPublic("localhost", path); strings.Contains(body, "Refurbishment") || strings.Contains(body, "Fire drill") {
			t.Errorf("%s shows patrons the period's name or the notice for staff", path)
		}
	}

	d.advance(2 * time.Hour)
	d.signIn()
	testenv.Eventually(t, "the end of the notice for staff", func() bool {
		body := d.staffPage(page, nil)
		return strings.Contains(body, "Refurbishment") && !strings.Contains(body, "Fire drill")
	})
}
