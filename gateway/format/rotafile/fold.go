// SPDX-License-Identifier: Apache-2.0

package rotafile

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"time"

	"refdesk/cluster/desk"
)

// maxFoldedGap is the longest break in a folded series, in days. Each week of it costs an exception.
const maxFoldedGap = 12 * 7

// emptyRota returns a rota without shifts whose other fields are as large as they can be when it is saved.
func emptyRota(department string, staff []*desk.Staff, now time.Time) desk.Rota {
	r := desk.Rota{Department: department, Version: math.MaxUint16, At: desk.TimeOf(now)}
	for _, s := range staff { // any of them may save it
		if len(s.Account) > len(r.By) {
			r.By = s.Account
		}
	}
	return r
}

// fit folds the kept and imported shifts if they exceed a rota's limits, and fails if they still do. The
// two are folded separately, kept ones first, so that repeating the import gives the same rota.
func (imp *importer) fit(r desk.Rota) error {
	fits := func() bool {
		r.Shifts = imp.out.Rota()
		return r.WithinLimits()
	}
	if fits() {
		return nil
	}

	count := len(r.Shifts)
	readToEnd := len(imp.out.Shifts) <= maxExpandedShifts
	imp.out.Kept = foldWeekly(imp.out.Kept)
	if readToEnd && !fits() {
		imp.out.Shifts = foldWeekly(imp.out.Shifts)
	}

	subject := "the file"
	if len(imp.out.Kept) > 0 {
		subject = "the file, with the shifts that stay,"
	}

	switch {
	case fits():
		imp.out.Warn(0, "weekly repeats were combined, so %d shifts are stored as %d, with the same dates", count, len(r.Shifts))
		return nil
	case len(r.Shifts) > desk.MaxShifts:
		return fmt.Errorf("%s has %d shifts, but the limit is %d per department, counting weekly repeats once: export fewer weeks",
			subject, len(r.Shifts), desk.MaxShifts)
	}
	return fmt.Errorf("%s has %d shifts, which need more than a rota's %d KiB: export fewer weeks, or shorten the locations",
		subject, count, desk.MaxRotaSize>>10)
}

// looksFolded reports whether foldWeekly could have made a series.
func looksFolded(s desk.Shift) bool {
	return s.First != 0 && s.Last > s.First && s.Every == 1 && s.Days == 1<<s.First.Weekday()
}

// wasFolded reports whether a rota's series probably stand for single shifts, which would not fit.
func wasFolded(shifts []desk.Shift) bool {
	var unfolded desk.Rota
	for _, s := range shifts {
		if !looksFolded(s) {
			unfolded.Shifts = append(unfolded.Shifts, s)
			continue
		}

		for day := s.First; day <= s.Last && len(unfolded.Shifts) <= desk.MaxShifts; day += 7 {
			unfolded.Shifts = append(unfolded.Shifts, singleShift(s, day))
		}
	}
	return !unfolded.WithinLimits()
}

// singleShift returns the occurrence of a series on one day.
func singleShift(s desk.Shift, day desk.Day) desk.Shift {
	return desk.Shift{Staff: s.Staff, Location: s.Location, Every: 1, First: day, Last: day, From: s.From, To: s.To}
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
		key := slot{s.Staff, s.Location, s.From, s.To, day.Weekday()}
		i, seen := latest[key]
		oneOff := day != 0 && day == s.Last && len(s.Except) == 0 && s.On(day)

		switch {
		case !oneOff, seen && out[i].Last == day:
			out = append(out, s)
		case seen && day-out[i].Last <= maxFoldedGap && len(out[i].Except)+maxFoldedGap/7 <= desk.MaxShiftExceptions:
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
