// SPDX-License-Identifier: Apache-2.0

package statistics_test

import (
	"net/http"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"refdesk/cluster/desk"
	"refdesk/gateway/web/staff/internal/stafftest"
)

func TestCountsAreNotComparedWithAPeriodBeforeRecordsBegin(t *testing.T) {
	l := stafftest.NewLibrary(t)
	ask := func(id, department string) {
		l.Do("", &desk.AskQuestion{ID: id, Department: department, Question: "Hello?", Email: id + "@patron.example"})
	}

	ask("first", "reference") // on 7 September
	l.AdvanceClock(2 * 24 * time.Hour)
	ask("second", "digital")
	l.AdvanceClock(6 * 24 * time.Hour)
	for _, id := range []string{"a", "b", "c", "d"} {
		ask(id, "digital")
	}

	comparison := regexp.MustCompile(`class="stats-before">((?:from|No change)[^<]*)`)
	for _, c := range []struct {
		query string
		want  []string // the comparisons of Questions and Missed chats
	}{
		{"from=2026-09-14&to=2026-09-20", []string{"from 2", "No change"}}, // the baseline begins on 7 September
		{"from=2026-09-14&to=2026-09-20&department=digital", []string{"from 1", "No change"}},
		{"from=2026-09-14&to=2026-09-21", nil},
		{"from=2026-09-10&to=2026-09-30", nil},
	} {
		l.AdvanceClock(30 * 24 * time.Hour) // the period is over
		page := l.As("lena").Get("/figures?" + c.query)
		page.AssertContains(t, http.StatusOK, "Summary")

		var got []string
		for _, m := range comparison.FindAllStringSubmatch(page.Body, -1) {
			got = append(got, m[1])
		}
		if !slices.Equal(got, c.want) {
			t.Errorf("%s: got comparisons %q, want %q", c.query, got, c.want)
		}

		above, _, _ := strings.Cut(page.Body, "stats-headlines")
		if got := strings.Contains(above, "Records begin on 7 September 2026"); got != (c.want == nil) {
			t.Errorf("%s: names the first record = %v, want %v", c.query, got, !got)
		}
	}
}

func TestUnfinishedPeriodIsExplainedAboveTheHeadlines(t *testing.T) {
	l := stafftest.NewLibrary(t)
	l.OpenTicket("Atlases", "mia@example.org")
	l.AdvanceClock(100 * 24 * time.Hour) // so that the records cover the earlier period
	l.OpenTicket("Maps", "nora@example.org")

	above, _, _ := strings.Cut(l.As("lena").Get("/figures").Body, "stats-headlines")
	if !strings.Contains(above, "This period is not over") {
		t.Errorf("got no explanation above the headlines:\n%s", above)
	}
}
