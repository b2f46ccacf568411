// SPDX-License-Identifier: Apache-2.0

package rota

import (
	"cmp"
	"fmt"
	"math"
	"slices"

	"refdesk/cluster/desk"
)

// maxFoldedGap is the longest break in a folded series, in days. Each week of it costs an exception.
const maxFoldedGap = 12 * 7

// fit folds the imported shifts if they exceed a rota's limits, and fails if they still do.
func (imp *importer) fit(department string, staff []*desk.Staff) error {
	r := desk.Rota{Department: department, Version: math.MaxUint16, At: desk.At(imp.now), Shifts: imp.out.Shifts}
	for _, s := range staff { // any of them may save it
		if len(s.Account) > len(r.By) {
			r.By = s.Account
		}
	}
	if r.Fits() {
		return nil
	}

	count := len(r.Shifts)
	if count <= maxExpandedShifts { // otherwise the file was not read to its end
		r.Shifts = foldWeekly(r.Shifts)
	}

	switch {
	case len(r.Shifts) > desk.MaxShifts:
		return fmt.Errorf("the file has %d shifts, but the limit is %d per department, counting weekly repeats once: export fewer weeks",
			len(r.Shifts), desk.MaxShifts)
	case !r.Fits():
		return fmt.Errorf("the file's %d shifts need more than a rota's %d KiB: export fewer weeks, or shorten the locations",
			count, desk.MaxRotaSize>>10)
	}

	imp.out.Shifts = r.Shifts
	imp.out.Note(0, "weekly repeats were combined, so the file's %d shifts are stored as %d, with the same dates", count, len(r.Shifts))
	return nil
}

// foldWeekly combines one-off shifts that differ only by whole weeks into series with the same dates.
func foldWeekly(shifts []desk.Shift) (out []desk.Shift) {
	type slot struct {
		staff, place string
		from, to     uint16
		weekday      uint8
	}

	latest := map[slot]int{} // index in out
	byStart := func(a, b desk.Shift) int { return cmp.Compare(a.First, b.First) }
	for _, s := range slices.SortedStableFunc(slices.Values(shifts), byStart) {
		day := s.First
		key := slot{s.Staff, s.Place, s.From, s.To, day.Weekday()}
		i, seen := latest[key]
		oneOff := day != 0 && day == s.Last && len(s.Except) == 0 && s.On(day)

		switch {
		case !oneOff, seen && out[i].Last == day:
			out = append(out, s)
		case seen && day-out[i].Last <= maxFoldedGap && len(out[i].Except)+maxFoldedGap/7 <= desk.MaxExcept:
			extendWeekly(&out[i], day)
		default:
			latest[key] = len(out)
			out = append(out, s)
		}
	}
	return out
}

// extendWeekly adds a later date with the same weekday to a shift.
func extendWeekly(series *desk.Shift, day desk.Day) {
	for skipped := series.Last + 7; skipped < day; skipped += 7 {
		series.Except = append(series.Except, skipped)
	}
	series.Days = 1 << day.Weekday()
	series.Every = 1
	series.Last = day
}
