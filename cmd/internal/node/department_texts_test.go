// SPDX-License-Identifier: Apache-2.0

package node_test

import (
	"net/url"
	"strings"
	"testing"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/lib/testenv"
)

func TestOwnTextsReachPatrons(t *testing.T) {
	t.Parallel()
	d := newAgingDesk(t)
	d.setUpLibrary()
	d.admin("department add", desk.Department{
		ID:           "maps",
		Name:         "Maps",
		OutageNotice: "The scanner is broken.",
		OutageUntil:  d.now().Add(time.Hour),
		FormIntro:    " Name the sheet.\r\nAnd its scale. ",
	})
	d.admin("library set", desk.Library{ID: "geo", Name: "Geography", Departments: []string{"maps"}, PrivacyURL: "geo.example/privacy"})

	for _, want := range []string{"Geography", "Name the sheet.\nAnd its scale.<", `"https://geo.example/privacy"`, "The scanner is broken."} {
		d.awaitPublicText("/form/maps", want)
	}

	d.saveForm("/details", url.Values{desk.PrivacySetting: {"library.example/privacy"}})
	d.awaitPublicText("/privacy", `"https://library.example/privacy"`)

	d.advance(2 * time.Hour)
	testenv.Eventually(t, "the end of the outage notice", func() bool {
		_, _, page := d.fetchPublic("localhost", "/form/maps")
		return strings.Contains(page, "Name the sheet.") && !strings.Contains(page, "The scanner is broken.")
	})
}

func TestDepartmentSetStoresEveryText(t *testing.T) {
	t.Parallel()
	d := newAgingDesk(t)
	d.setUpLibrary()
	want := desk.Department{
		ID:             "maps",
		Name:           "Maps",
		ShowsDayNames:  true,
		UnansweredText: "Call us.",
		AfterChatText:  "Goodbye!",
		FormIntro:      "Name the sheet.",
		ReceiptText:    "Thank you.",
		EmailFooter:    "Map Room, second floor",
	}
	d.admin("department add", desk.Department{ID: "maps", Name: "Maps"})
	d.admin("department set", want)

	page := d.staffPage("/departments/maps", nil)
	for _, text := range want.Texts() {
		if !strings.Contains(page, *text.Text) {
			t.Errorf("%s is lost, want %q", text.Field, *text.Text)
		}
	}
	if !strings.Contains(page, `name="day_names" value="1" checked`) {
		t.Error("the names of holidays are not shown")
	}
}
