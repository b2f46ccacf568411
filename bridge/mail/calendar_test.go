// SPDX-License-Identifier: Apache-2.0

package mail

import (
	"runtime"
	"strings"
	"testing"
)

// FuzzCalendar checks that every calendar part produces a non-empty summary.
func FuzzCalendar(f *testing.F) {
	f.Add("BEGIN:VCALENDAR\r\nMETHOD:REQUEST\r\nBEGIN:VEVENT\r\nDTSTART;VALUE=DATE:20261006\r\nSUMMARY:Tour\r\nEND:VEVENT\r\nEND:VCALENDAR\r\n")
	f.Add("END:VEVENT\nEND:\nATTENDEE;CN=\"")
	f.Fuzz(func(t *testing.T, data string) {
		if calendarText(data) == "" {
			t.Errorf("%q became nothing", data)
		}
	})
}

func TestDamagedInvitationGivesItsSummary(t *testing.T) {
	const (
		request = "BEGIN:VCALENDAR\r\nMETHOD:REQUEST\r\nBEGIN:VEVENT\r\n"
		reply   = "BEGIN:VCALENDAR\r\nMETHOD:REPLY\r\nBEGIN:VEVENT\r\nSUMMARY:Tour\r\n"
		tour    = request + "SUMMARY:Tour\r\n"
		invited = "Invitation: Tour"
		start   = invited + "\nTuesday, 6 October 2026, 10:00"
	)

	for name, tc := range map[string]struct{ in, want string }{
		"no END":                  {tour, invited},
		"cut in a value":          {request + "SUMMARY:Tour of th", "Invitation: Tour of th"},
		"cut in a name":           {tour + "LOCAT", invited},
		"cut in a parameter":      {tour + `DTSTART;TZID="Eur`, invited},
		"cut in a date":           {tour + "DTSTART:202610", invited},
		"cut in a quoted URL":     {tour + `LOCATION;ALTREP="https://lib`, invited},
		"cut after a fold":        {request + "SUMMARY:To\r\n ur\r\n ", invited},
		"longer than 64 KiB":      {tour + "DESCRIPTION:" + strings.Repeat("x\r\n ", 30_000), invited},
		"no VCALENDAR":            {"BEGIN:VEVENT\nSUMMARY:Tour\n", "Calendar entry: Tour"},
		"stray lines":             {"END:VEVENT\n" + request + "junk\n\n:\n;\nSUMMARY:Tour\n", invited},
		"an unindented fold":      {request + "DESCRIPTION:a\n(summary: none)\nSUMMARY:Tour\n", invited},
		"lower case":              {"method:request\nbegin:vevent\nsummary:Tour\ndtstart;tzid=CET:20261006T100000", start + " (CET)"},
		"an alarm's summary":      {request + "BEGIN:VALARM\nSUMMARY:Ring\nEND:VALARM\nSUMMARY:Tour", invited},
		"escapes":                 {request + `SUMMARY:A\, B\\n`, `Invitation: A, B\n`},
		"escapes, bad parameter":  {request + `SUMMARY;LANGUAGE:A\, B\\n`, `Invitation: A, B\n`},
		"colon in a parameter":    {tour + `DTSTART;TZID="(UTC+01:00) Rome":20261006T100000`, start + " ((UTC+01:00) Rome)"},
		"comma in a zone":         {tour + "DTSTART;TZID=Bern, Rome:20261006T100000", start + " (Bern, Rome)"},
		"zone, bad parameter":     {tour + "DTSTART;X;TZID=CET:20261006T100000", start + " (CET)"},
		"answer, stray quotes":    {reply + `ATTENDEE;CN=Ann "A" Lee;PARTSTAT=DECLINED:mailto:a@p.test`, "Declined: Tour"},
		"answer, many parameters": {reply + "ATTENDEE;X=" + strings.Repeat(",", 60_000) + ";PARTSTAT=ACCEPTED:a", "Accepted: Tour"},
	} {
		t.Run(name, func(t *testing.T) {
			if got := parse(t, "Content-Type: text/calendar\n\n"+tc.in).Text; got != tc.want {
				t.Errorf("got %q, want %q", got, tc.want)
			}
		})
	}
}

func TestCalendarAllocatesInProportionToItsSize(t *testing.T) {
	data := "BEGIN:VEVENT\nATTENDEE;X=" + strings.Repeat(",", 60_000) + ":a"

	var before, after runtime.MemStats
	runtime.ReadMemStats(&before)
	calendarText(data)
	runtime.ReadMemStats(&after)

	if got, limit := after.TotalAlloc-before.TotalAlloc, 200*uint64(len(data)); got > limit {
		t.Errorf("got %d bytes allocated, want at most %d", got, limit)
	}
}
