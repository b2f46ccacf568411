// SPDX-License-Identifier: Apache-2.0

//go:build !quick

package rotas

import (
	"math/rand/v2"
	"testing"

	"refdesk/cluster/desk/rota"
)

func TestArrangeShiftsHidesNothing(t *testing.T) {
	random := rand.New(rand.NewPCG(7, 8))
	for range 500 {
		blocks := make([]calendarBlock, random.IntN(8))
		for i := range blocks {
			from := uint16(15 * random.IntN(80))
			blocks[i] = calendarBlock{From: from, To: from + uint16(15+15*random.IntN(16)), Shifts: make([]calendarShift, 1)}
		}

		shown := 0
		arranged := arrangeShifts(blocks, nil)
		for i, a := range arranged {
			shown += len(a.Shifts)
			for _, b := range arranged[i+1:] {
				if sideBySide := a.Lane+b.Lane == 3; b.From < a.drawnUntil() && !sideBySide {
					t.Fatalf("%s in lane %d hides %s in lane %d", b.Hours(), b.Lane, a.Hours(), a.Lane)
				}
			}
		}
		if shown != len(blocks) {
			t.Fatalf("the blocks have %d shifts, want %d", shown, len(blocks))
		}
	}
}

func TestWeekTitle(t *testing.T) {
	for monday, want := range map[string]string{
		"2027-01-11": "11–17 January 2027",
		"2026-09-28": "28 Sep – 4 Oct 2026",
		"2026-12-28": "28 Dec 2026 – 3 Jan 2027",
	} {
		day, err := rota.ParseDate(monday)
		if got := weekTitle(day); err != nil || got != want {
			t.Errorf("weekTitle(%s) = %q, %v, want %q", monday, got, err, want)
		}
	}
}
