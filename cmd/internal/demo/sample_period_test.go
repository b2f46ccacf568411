// SPDX-License-Identifier: Apache-2.0

package demo

import (
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/rota"
)

func TestSummerPeriodStaysAhead(t *testing.T) {
	first := desk.DayOf(time.Date(2027, time.January, 1, 0, 0, 0, 0, time.UTC))
	reopened := []desk.Period{nextSummerPeriod(first)}
	moves := 0

	for today := first; today < first+4*365; today++ {
		date := rota.DateOf(today).Format(time.DateOnly)
		fresh := nextSummerPeriod(today)
		if fresh.First < today+summerLeadDays || fresh.First > today+summerLeadDays+366 {
			t.Fatalf("on %s: got a period from %s, want the next summer", date, rota.DateOf(fresh.First))
		}

		if snoozeSummer(reopened, today) {
			moves++
		}
		if diff := cmp.Diff([]desk.Period{fresh}, reopened); diff != "" {
			t.Fatalf("on %s: periods differ (-new demo +reopened demo):\n%s", date, diff)
		}
	}

	if moves != 4 {
		t.Errorf("got %d moves in four years, want 4", moves)
	}
}

func TestEditedSummerPeriodIsNotMoved(t *testing.T) {
	for name, edit := range map[string]func(*desk.Period){
		"name":  func(p *desk.Period) { p.Name = "Refurbishment" },
		"dates": func(p *desk.Period) { p.First-- },
		"hours": func(p *desk.Period) { p.Hours[0].To += 60 },
	} {
		period := summerPeriod(2027)
		edit(&period)
		if snoozeSummer([]desk.Period{period}, period.Last) {
			t.Errorf("edited %s: got a postponed period, want it left alone", name)
		}
	}
}
