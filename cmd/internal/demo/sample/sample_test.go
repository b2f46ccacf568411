// SPDX-License-Identifier: Apache-2.0

package sample

import (
	"bytes"
	"encoding/csv"
	"slices"
	"strings"
	"testing"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/rota"
)

// parseRows returns the rows of a generated file, each by column name.
func parseRows(t *testing.T, generate func(time.Time) ([]byte, error), now time.Time) []map[string]string {
	t.Helper()
	data, err := generate(now)
	if err != nil {
		t.Fatal(err)
	}
	records, err := csv.NewReader(bytes.NewReader(data)).ReadAll()
	if err != nil {
		t.Fatal(err)
	}

	var rows []map[string]string
	for _, record := range records[1:] {
		row := map[string]string{}
		for i, column := range records[0] {
			row[column] = record[i]
		}
		rows = append(rows, row)
	}
	return rows
}

func TestHistoryAtAnyTime(t *testing.T) {
	for _, now := range []time.Time{
		time.Date(2027, 1, 1, 0, 0, 0, 0, time.FixedZone("", 13*3600)),
		time.Date(2027, 5, 31, 11, 30, 0, 0, time.FixedZone("", -8*3600)),
		time.Date(2027, 8, 15, 14, 5, 0, 0, time.FixedZone("", 5*3600+1800)),
		time.Date(2028, 2, 29, 23, 59, 0, 0, time.UTC),
	} {
		t.Run(now.Format(time.DateOnly), func(t *testing.T) {
			springYear := now.Year()
			if now.Month() < time.June {
				springYear--
			}

			days := map[desk.Day]bool{}
			scannerLastSpring := false
			for _, row := range slices.Concat(parseRows(t, Chats, now), parseRows(t, Tickets, now), parseRows(t, ClosedTickets, now)) {
				sent, err := rota.ParseTimestamp(row["date"], rota.UnknownOrder, time.UTC)
				if err != nil || sent.After(now) {
					t.Fatalf("date %q: got %v, %v, want a time before %v", row["date"], sent, err, now)
				}
				if text := row["subject"] + row["message"] + row["feedback"]; strings.ContainsAny(text, "{|}$") {
					t.Fatalf("got %q, want no template syntax", text)
				}

				days[desk.DayOf(sent)] = true
				inSpring := sent.Year() == springYear && sent.Month() >= time.March && sent.Month() <= time.May
				if inSpring && strings.Contains(row["message"], "scanner") {
					scannerLastSpring = true
				}
			}

			for ago := desk.Day(1); ago <= 366; ago++ {
				if !days[desk.DayOf(now)-ago] {
					t.Errorf("%d days ago: got no message, want at least one", ago)
				}
			}
			if !scannerLastSpring {
				t.Error(`got no match for the search example "scanner last spring", want at least one`)
			}
		})
	}
}

func TestClosedTicketsFillTheYear(t *testing.T) {
	now := time.Date(2027, 1, 4, 9, 0, 0, 0, time.UTC)
	tickets := map[string]bool{}
	seen := map[string]bool{}
	for _, row := range parseRows(t, ClosedTickets, now) {
		tickets[row["ticket id"]] = true
		seen[row["department"]] = true
		seen[row["date"][:7]+" "+row["original channel"]] = true
	}

	if n := len(tickets); n < 350 || n > 450 {
		t.Errorf("got %d tickets, want about 400", n)
	}

	wanted := []string{"reference", "digital", "eresources"}
	for month := range 12 {
		name := now.AddDate(0, -1-month, 0).Format("2006-01")
		wanted = append(wanted, name+" email", name+" form")
	}
	for _, want := range wanted {
		if !seen[want] {
			t.Errorf("got no ticket for %s", want)
		}
	}
}

func TestRotaCoversEveryHour(t *testing.T) {
	for hour := range 7 * 24 {
		at := time.Date(2027, 3, 1, hour, 0, 0, 0, time.UTC)
		if onShift(at) == "" {
			t.Errorf("%s: got no shift, want one", at.Format("Mon 15:04"))
		}
	}
}

func TestTicketPatronsAreInDirectory(t *testing.T) {
	directory, err := Patrons()
	if err != nil {
		t.Fatal(err)
	}

	for _, row := range parseRows(t, Tickets, time.Now()) {
		if got := bytes.Count(directory, []byte(","+row["email"])); got != 1 {
			t.Errorf("%s: got %d directory entries, want 1", row["email"], got)
		}
	}
}
