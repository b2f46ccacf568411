// SPDX-License-Identifier: Apache-2.0

package rotafile

import (
	"fmt"
	"slices"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/rota"
	"refdesk/gateway/format/sheet"
)

// Options of the question about shifts before the file's first upcoming date.
const (
	keepEarlier   = "keep"
	deleteEarlier = "delete"
)

// askAboutEarlierShifts asks before an undated or past row makes a file for later dates delete the
// shifts until then. If they are kept, the file applies from its first upcoming date on.
func (imp *importer) askAboutEarlierShifts(current []desk.Shift) {
	var running, upcoming []desk.Shift
	for _, shift := range imp.out.Shifts {
		if shift.First < imp.today {
			running = append(running, shift)
		} else {
			upcoming = append(upcoming, shift)
		}
	}
	if imp.first >= imp.today || len(upcoming) == 0 {
		return
	}

	next, _ := rota.Span(upcoming)
	folded := wasFolded(current)
	isLost := func(shift desk.Shift) bool {
		isDated := (shift.First == shift.Last && shift.First != 0) || (folded && looksFolded(shift))
		replacedBySeries := !isDated && len(running) > 0
		return !replacedBySeries && imp.losesDayBefore(shift, next, running)
	}
	if !slices.ContainsFunc(current, isLost) {
		return
	}

	date := rota.FormatLongDate(next)
	answer := imp.out.Ask(imp.given, sheet.OpenQuestion{
		ID:    "earlier-shifts",
		Cause: fmt.Sprintf("the file has an undated or past shift, so it would also replace the rota's shifts before %s", date),
		Options: []sheet.Option{
			{ID: keepEarlier, Label: "Keep them, and import the file from " + date + " on"},
			{ID: deleteEarlier, Label: "Delete the earlier shifts"},
		},
	})
	if answer != keepEarlier {
		return
	}

	var shifts []desk.Shift
	for _, shift := range imp.out.Shifts {
		if part, ok := partAfter(shift, next-1); ok {
			shifts = append(shifts, part)
		}
	}
	imp.out.Shifts = shifts
	imp.first = next
}

// losesDayBefore reports whether a stored shift has a day, from today until before end, on which the
// file's series do not repeat it.
func (imp *importer) losesDayBefore(shift desk.Shift, end desk.Day, series []desk.Shift) bool {
	if shift.Last != 0 {
		end = min(end, shift.Last+1)
	}

	for day := max(imp.today, shift.First); day < end; day++ {
		repeats := func(s desk.Shift) bool {
			return s.Staff == shift.Staff && s.From == shift.From && s.To == shift.To && s.On(day)
		}
		if shift.On(day) && !slices.ContainsFunc(series, repeats) {
			return true
		}
	}
	return false
}
