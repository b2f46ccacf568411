// SPDX-License-Identifier: Apache-2.0

package statistics_test

import (
	"encoding/csv"
	"encoding/json"
	"net/http"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"refdesk/cluster/desk"
	"refdesk/gateway/web/staff/internal/stafftest"
)

// The statistics feed serves CSV and JSON without personal data. Replacing or revoking its link
// disables the old one.
func TestStatisticsFeed(t *testing.T) {
	l := stafftest.NewLibrary(t)
	l.DoAsAdmin(&desk.SetDepartment{Department: desk.Department{
		ID:       "reference",
		Name:     "Auskünfte",
		Default:  true,
		TimeZone: "Europe/Berlin",
	}})

	chat := l.OpenChat("p1", "Mia Lindqvist", "secret question")
	if err := l.Store.Advance(42 * time.Second); err != nil {
		t.Fatal(err)
	}

	l.Do("ana", &desk.ClaimChat{Chat: chat})
	l.OpenTicket("secret ticket", "nora@example.org")
	l.As("lena").Post("/figures/address", "do", "make").AssertContains(t, http.StatusForbidden)
	rosa := l.As("rosa")
	rosa.Get("/figures").AssertContains(t, http.StatusOK, "Power BI", "Create feed link")
	address := regexp.MustCompile(`https://staff\.desk\.example(/figures/[a-z0-9]+/)days\.csv`)

	made := func() string {
		t.Helper()
		p := rosa.Post("/figures/address", "do", "make")
		p.AssertContains(t, http.StatusOK, "It is shown only once")
		found := address.FindStringSubmatch(p.Body)
		if found == nil {
			t.Fatalf("the page shows no feed URL: %s", p.Text())
		}
		return found[1]
	}

	first := made()
	program := l.Visit()
	for file, want := range map[string][][]string{
		"days.csv": {
			{"date", "department", "chats", "missed", "wait_median_seconds", "wait_80_percent_seconds", "tickets", "tickets_open", "ratings", "rating_total"},
			{"2026-09-07", "reference", "1", "0", "42", "42", "1", "1", "0", "0"},
		},
		"chats.csv": {
			{"chat", "date", "time", "department", "missed", "wait_seconds", "rating"},
			{"1", "2026-09-07", "12:00:00", "reference", "0", "42", ""},
		},
		"tickets.csv": {
			{"ticket", "date", "time", "department", "closed_date", "closed_time"},
			{"2", "2026-09-07", "12:00:42", "reference", "", ""},
		},
	} {
		p := program.Get(first + file)
		rows, err := csv.NewReader(strings.NewReader(p.Body)).ReadAll()
		if diff := cmp.Diff(want, rows); diff != "" || err != nil || p.Status != http.StatusOK {
			t.Errorf("feed %s = %d, %v; want 200; rows (-want +got):\n%s", file, p.Status, err, diff)
		}

		var objects []map[string]any
		p = program.Get(first + strings.Replace(file, ".csv", ".json", 1))
		if err := json.Unmarshal([]byte(p.Body), &objects); err != nil || len(objects) != 1 || objects[0]["date"] != "2026-09-07" {
			t.Errorf("%s as JSON: got %v, %s; want one object for 2026-09-07", file, err, p.Body)
		}
	}

	if p := program.Get(first + "days.csv?from=2026-09-08&to=2026-09-09"); p.Status != http.StatusOK || strings.Count(p.Body, "\n") != 1 {
		t.Errorf("days without chats: status = %d, want 200 and only a header:\n%s", p.Status, p.Body)
	}

	program.Get(first+"days.csv?from=soon").AssertContains(t, http.StatusBadRequest, "A date looks like this")
	program.Get(first+"people.csv").AssertContains(t, http.StatusNotFound, "days, chats and tickets")
	second := made()
	program.Get(first+"days.csv").AssertContains(t, http.StatusNotFound, "no longer works")
	if p := program.Get(second + "days.csv"); p.Status != http.StatusOK {
		t.Errorf("new feed URL: status = %d, want 200", p.Status)
	}

	rosa.PostAndFollow("/figures/address", "do", "end").AssertContains(t, http.StatusOK, "no longer works")
	program.Get(second+"days.csv").AssertContains(t, http.StatusNotFound, "no longer works")
}
