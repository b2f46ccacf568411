// SPDX-License-Identifier: Apache-2.0

package query

import (
	"strings"
	"testing"
	"time"
)

func TestDateExpressions(t *testing.T) {
	zone := time.FixedZone("desk", -5*3600)
	now := time.Date(2026, 10, 14, 23, 0, 0, 0, zone) // a Wednesday
	for in, want := range map[string]string{
		"maps March 2026":                    "maps 2026-03-01..2026-04-01",
		"März 2026 maps":                     "maps 2026-03-01..2026-04-01",
		"maps 2026-04-14":                    "maps 2026-04-14..2026-04-15",
		"maps on April 14th, 2026":           "maps 2026-04-14..2026-04-15",
		"14th of april maps":                 "maps 2026-04-14..2026-04-15",
		"maps 24 dec":                        "maps 2025-12-24..2025-12-25",
		"maps 03/2026":                       "maps 2026-03-01..2026-04-01",
		"maps last spring":                   "maps 2026-03-01..2026-06-01",
		"maps last autumn":                   "maps 2025-09-01..2025-12-01",
		"maps this fall":                     "maps 2026-09-01..2026-12-01",
		"maps last winter":                   "maps 2025-12-01..2026-03-01",
		"maps in november":                   "maps 2025-11-01..2025-12-01",
		"maps in 2025":                       "maps 2025-01-01..2026-01-01",
		"maps yesterday":                     "maps 2026-10-13..2026-10-14",
		"maps last week":                     "maps 2026-10-05..2026-10-12",
		"maps last wednesday":                "maps 2026-10-07..2026-10-08",
		"maps last month":                    "maps 2026-09-01..2026-10-01",
		"maps last year":                     "maps 2025-01-01..2026-01-01",
		"maps past 3 days":                   "maps 2026-10-11..2026-10-15",
		"maps since june":                    "maps 2026-06-01..",
		"maps before:31.05.2026":             "maps ..2026-05-31",
		"before: 31 May 2026 maps":           "maps ..2026-05-31",
		"after:5/31/2026 maps":               "maps 2026-06-01..",
		`during:"summer 2025" maps`:          "maps 2025-06-01..2025-09-01",
		`maps "march 2026"`:                  `maps "march 2026"`,
		"maps from march to may 2025":        "maps 2025-03-01..2025-06-01",
		"maps between november and february": "maps 2025-11-01..2026-03-01",
		"maps 2026-04-14 to 2026-04-20":      "maps 2026-04-14..2026-04-21",
		"maps since monday":                  "maps 2026-10-12..",
		"open on sunday":                     "open on sunday",
		"hours in summer":                    "hours in summer",
		"from monday to friday":              "from monday to friday",
		"volumes 1998 to 2004":               "volumes 1998 to 2004",
		"census 2021":                        "census 2021",
		"may I renew in person":              "may I renew in person",
		"newspapers from march 1918":         "newspapers from march 1918",
		"exams june 2027":                    "exams june 2027",
		"MARC 21 version 2.4.1":              "MARC 21 version 2.4.1",
		"silent spring":                      "silent spring",
		"31 february 2026":                   "31 2026-02-01..2026-03-01",
	} {
		q, _ := Parse(in).WithDateFilters(now)
		got := Query{Clauses: q.Clauses}.String()
		for _, f := range q.Filters {
			from, to := f.Span(now, zone)
			got += " " + strings.ReplaceAll(from.Format(time.DateOnly)+".."+to.Format(time.DateOnly), "0001-01-01", "")
		}

		if got != want {
			t.Errorf("%q: got %q, want %q", in, got, want)
		}
	}

	if _, said := Parse("last spring").WithDateFilters(now); len(said) != 1 || !strings.Contains(said[0], "1 March to 31 May 2026") {
		t.Errorf("said %q", said)
	}
	if q, said := Parse("maps on 03/04/2026").WithDateFilters(now); len(q.Filters) > 0 || len(said) != 1 || !strings.Contains(said[0], "during:2026-04-03 or") {
		t.Errorf("a date with two readings: %v, %q", q, said)
	}
}

func TestUnknownFilters(t *testing.T) {
	for _, tc := range []struct{ in, want, says string }{
		{"type:ticket maps", "maps is:ticket", "no filter type:ticket, so this is for is:ticket"},
		{"type:chat", "-is:ticket", "-is:ticket"},
		{"-status:Resolved", "-is:closed", "-is:closed"},
		{"has:attachment", "has:file", "has:file"},
		{"assignee:ana", "staff:ana", "staff:ana"},
		{"from:mia", "patron:mia", "patron:mia"},
		{"from:2026-03", "since:2026-03", "since:2026-03"},
		{"last:week", `during:"last week"`, "during:"},
		{"is:urgent", "is:urgent", "is: takes one of missed, open"},
		{"before:03/04/2026", "before:03/04/2026", "write before:2026-04-03 or before:2026-03-04"},
		{"colour:red", "colour:red", "Filters are tag: dept:"},
		{"doi:10.1000/182 https://library.example Note: 10:30", "doi:10.1000/182 https://library.example Note: 10:30", ""},
	} {
		q, remarks := Parse(tc.in).WithCorrectedFilters()
		if said := strings.Join(remarks, " "); q.String() != tc.want || !strings.Contains(said, tc.says) || (said == "") != (tc.says == "") {
			t.Errorf("%q: got %q, %q", tc.in, q, said)
		}
	}
}
