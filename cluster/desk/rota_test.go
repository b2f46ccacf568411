// SPDX-License-Identifier: Apache-2.0

package desk_test

import (
	"errors"
	"slices"
	"testing"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/desktest"
)

func TestSetRota(t *testing.T) {
	s := desktest.NewCurrentStore()
	must(t, s.Library())
	good := desk.Shift{Staff: "ana", Location: "Booking desk", Days: 1 << 1, Every: 1, First: 20000, From: 540, To: 780}
	with := func(change func(*desk.Shift)) []desk.Shift {
		shift := good
		change(&shift)
		return []desk.Shift{shift}
	}

	lena := desk.StaffActor("lena", "s")
	for _, tc := range []struct {
		name string
		by   desk.Actor
		x    desk.SetRota
		want error // nil = accepted
	}{
		{"an operator", desk.StaffActor("ana", "s"), desk.SetRota{Department: "reference", Shifts: []desk.Shift{good}}, &desk.Error{Code: desk.NotAllowed}},
		{"a lead of another department", lena, desk.SetRota{Department: "digital", Shifts: []desk.Shift{good}}, &desk.Error{Code: desk.NotAllowed}},
		{"somebody unknown on it", lena, desk.SetRota{Department: "reference", Shifts: with(func(shift *desk.Shift) { shift.Staff = "nobody" })}, &desk.Error{Code: desk.NotFound, Field: "staff"}},
		{"no hours", lena, desk.SetRota{Department: "reference", Shifts: with(func(shift *desk.Shift) { shift.To = shift.From })}, &desk.Error{Code: desk.Invalid, Field: "hours"}},
		{"more than a day", lena, desk.SetRota{Department: "reference", Shifts: with(func(shift *desk.Shift) { shift.To = shift.From + 1441 })}, &desk.Error{Code: desk.Invalid, Field: "hours"}},
		{"an end before the beginning", lena, desk.SetRota{Department: "reference", Shifts: with(func(shift *desk.Shift) { shift.Last = shift.First - 1 })}, &desk.Error{Code: desk.Invalid, Field: "days"}},
		{"every no week", lena, desk.SetRota{Department: "reference", Shifts: with(func(shift *desk.Shift) { shift.Every = 0 })}, &desk.Error{Code: desk.Invalid, Field: "days"}},
		{"a place of two lines", lena, desk.SetRota{Department: "reference", Shifts: with(func(shift *desk.Shift) { shift.Location = "a\nb" })}, &desk.Error{Code: desk.Invalid, Field: "place"}},
		{"too many", lena, desk.SetRota{Department: "reference", Shifts: slices.Repeat([]desk.Shift{good}, desk.MaxShifts+1)}, &desk.Error{Code: desk.Busy, Field: "shifts"}},
		{"a lead of the department", lena, desk.SetRota{Department: "reference", Shifts: []desk.Shift{good}}, nil},
		{"made from an older one", lena, desk.SetRota{Department: "reference"}, &desk.Error{Code: desk.Conflict, Field: "edition"}},
		{"made from the newest", lena, desk.SetRota{
			Department: "reference",
			Version:    1,
			Shifts:     []desk.Shift{good, good},
		}, nil},
	} {
		_, err := s.Do(t.Context(), desk.Request{Actor: tc.by, Command: &tc.x})
		if (tc.want == nil && err != nil) || (tc.want != nil && !errors.Is(err, tc.want)) {
			t.Errorf("%s: got %v, want %v", tc.name, err, tc.want)
		}
	}

	must(t, s.View(t.Context(), desk.StaffActor("ana", "s"), func(r desk.Reader) error {
		got, err := r.Rota("reference")
		if err == nil && (got.Version != 2 || got.By != "lena" || len(got.Shifts) != 2 || got.Shifts[0].Location != "Booking desk") {
			t.Errorf("the rota reads %+v", got)
		}
		return err
	}))
}
