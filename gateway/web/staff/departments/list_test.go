// SPDX-License-Identifier: Apache-2.0

package departments_test

import (
	"net/http"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"refdesk/cluster/desk"
	"refdesk/gateway/web/staff/internal/stafftest"
)

func TestDepartments(t *testing.T) {
	l := stafftest.NewLibrary(t)
	lead := l.As("lena")
	lead.Get("/departments").AssertContains(t, http.StatusOK, "Reference", "Digital Learning", "60 seconds", "Ask an admin to change")
	lead.Get("/departments/digital").AssertContains(t, http.StatusOK, "Ask an admin or one of this department’s leads")
	lead.PostBlank("/departments/digital", "name", "Mine", "zone", "Europe/Dublin").AssertContains(t, http.StatusForbidden)
	l.As("ana").PostBlank("/departments/reference", "name", "Mine", "zone", "Europe/Dublin").AssertContains(t, http.StatusForbidden)
	lead.Get("/departments/reference").AssertContains(t, http.StatusOK, "renewals", "Ask an admin to change these settings")
	lead.PostBlankAndFollow("/departments/reference", "name", "Reference", "tags", "renewals", "zone", "Europe/Dublin", "from1", "9", "to1", "17",
		"special", "25 Dec", "notice", "Renew in your <b>account</b>.", "no_store", "1", "retention", "1", "backups", "ana").
		AssertContains(t, http.StatusOK, "Reference was saved", "Renew in your <b>account</b>.")
	l.Read(func(rd desk.Reader) error {
		got, err := rd.Department("reference")
		if got.NoStore || got.Retention != 0 || len(got.Fallbacks) != 0 || got.Greeting != "Renew in your <b>account</b>." {
			t.Errorf("department after a lead's edit = %+v, want the new notice and no change to admin-only fields", got)
		}
		return err
	})

	if err := l.Store.Connect("ana"); err != nil {
		t.Fatal(err)
	}
	v := l.As("rosa")
	v.PostAndFollow("/departments", "name", "Maps & Atlases", "id", "").AssertContains(t, http.StatusOK, "Maps & Atlases was created", "maps-atlases")
	v.Post("/departments", "name", "Maps & Atlases").AssertContains(t, http.StatusUnprocessableEntity, "already")
	v.Post("/departments", "name", "", "id", "x").AssertContains(t, http.StatusUnprocessableEntity, "Enter a name")
	v.Post("/departments", "name", "X", "id", "Über uns").AssertContains(t, http.StatusUnprocessableEntity, "A short name must be")

	v.SaveAndFollow("/departments/maps-atlases", "name", "Maps", "tags", "old maps\r\n\r\n  copies ", "untagged", "1", "zone", "Europe/Dublin",
		"from1", "9:00", "to1", "12.30", "from1", "14", "to1", "24:00", "from6", "10:00", "to6", "11:00",
		"answered_by", "reference", "backups", "ana", "backups", "#digital", "retention", "30", "deadline", "90", "no_store", "1", "close_after", " 21").
		AssertContains(t, http.StatusOK, "Maps was saved")
	l.Read(func(rd desk.Reader) error {
		got, err := rd.Department("maps-atlases")
		want := &desk.Department{
			ID:          "maps-atlases",
			Name:        "Maps",
			Tags:        []string{"old maps", "copies"},
			TagOptional: true,
			TimeZone:    "Europe/Dublin",
			Hours:       []desk.OpeningSpan{{Weekday: 1, From: 540, To: 750}, {Weekday: 1, From: 840, To: 1440}, {Weekday: 6, From: 600, To: 660}},
			AnsweredBy:  []string{"reference"},
			Fallbacks:   []string{"ana", "#digital"},
			Retention:   30,
			Deadline:    90,
			NoStore:     true,

			CloseAfter:      21,
			CloseAfterSince: got.CloseAfterSince,
		}

		if d := cmp.Diff(want, got); d != "" {
			t.Errorf("saved department mismatch (-want +got):\n%s", d)
		}

		for _, x := range rd.Departments(l.Store.Now()) { // it is Monday, 11:00 in Dublin
			if x.ID == "maps-atlases" && x.State != desk.StateOnline {
				t.Errorf("department state during opening hours = %s, want online", x.State)
			}
		}

		if err == nil {
		}
		return err
	})
	p := v.Get("/departments/maps-atlases")
	if p.Value("from1") != "9:00" || p.Value("to6") != "11:00" || p.Value("zone") != "Europe/Dublin" {
		t.Error("the form does not show what was saved")
	}
	for name, c := range map[string][]string{
		"Monday: enter hours":       {"from1", "9:00", "to1", "8:00"},
		"Tuesday: enter hours":      {"from2", "nine", "to2", "17:00"},
		"Sunday: enter hours":       {"from0", "9:00", "to0", ""},
		"Unknown time zone":         {"zone", "Atlantis/Deep"},
		"the number of days":        {"retention", "long"},
		"up to ten years":           {"retention", "900000"},
		"from 10 to 3,600":          {"deadline", "5"},
		"There is no department":    {"answered_by", "cellar"},
		"Enter a name":              {"name", ""},
		"A tag can have at most 64": {"tags", "01234567890123456789012345678901234567890123456789012345678901234"},
		"has no account":            {"backups", "nobody"},
		"Wednesday: enter hours ":   {"from3", "9:60", "to3", "12:00"},
	} {
		pairs := append([]string{}, c...)
		if c[0] != "name" {
			pairs = append(pairs, "name", "Maps")
		}
		if c[0] != "zone" {
			pairs = append(pairs, "zone", "UTC")
		}
		v.Save("/departments/maps-atlases", pairs...).AssertContains(t, http.StatusUnprocessableEntity, name)
	}
}

func TestClaimDeadline(t *testing.T) {
	l := stafftest.NewLibrary(t)
	v := l.As("rosa")
	v.PostAndFollow("/settings/clock.claim_deadline", "value", "90").AssertContains(t, http.StatusOK, "The deadline for claiming a chat is set")
	if got := v.Get("/departments").Setting(desk.DeadlineSetting); got != "90" {
		t.Errorf("deadline = %q, want 90", got)
	}

	for _, bad := range []string{"5", "-1", "soon", "9999"} {
		v.Post("/settings/clock.claim_deadline", "value", bad).AssertContains(t, http.StatusUnprocessableEntity, "from 10 to 3600")
	}

	v.PostAndFollow("/settings/clock.claim_deadline", "value", "")
	if got := v.Get("/departments").Setting(desk.DeadlineSetting); got != "60" {
		t.Errorf("deadline = %q, want 60", got)
	}
}

func TestSpecialDays(t *testing.T) {
	l := stafftest.NewLibrary(t)
	v := l.As("rosa")
	today := l.Store.Now().Std().Format("2 Jan")
	week := []string{"name", "Reference", "zone", "UTC", "from1", "0:00", "to1", "24:00"}
	at := "/departments/reference"
	v.SaveAndFollow(at, append(week, "special", today+" Inventory")...).AssertContains(t, http.StatusOK, "Reference was saved", "closed (Inventory)")

	l.Read(func(rd desk.Reader) error {
		calendar, err := rd.Calendar("reference")
		if calendar.OpenAt(l.Store.Now()) {
			t.Error("the department is open on a closure day")
		}
		return err
	})

	v.Save(at, append(week, "special", "Christmas")...).AssertContains(t, http.StatusUnprocessableEntity, "line 1", "write 25 Dec 2026")
	if p := v.Get(at); !strings.Contains(p.Body, today+" Inventory</textarea>") {
		t.Error("invalid input replaced the saved special days")
	}

	v.SaveAndFollow(at, append(week, "special", "")...).AssertContains(t, http.StatusOK, "Reference was saved")
	if p := v.Get(at); strings.Contains(p.Body, "Inventory") {
		t.Error("the deleted special day is still listed")
	}
}

func TestNewDepartmentRequiresNoTag(t *testing.T) {
	p := stafftest.NewLibrary(t).As("rosa").PostAndFollow("/departments", "name", "Map Room")
	if want := `name="untagged" value="1" checked`; !strings.Contains(p.Body, want) {
		t.Errorf("the new department's form = %s, want %s", p.Body, want)
	}
}
