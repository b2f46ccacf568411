// SPDX-License-Identifier: Apache-2.0

package desk_test

import (
	"errors"
	"strings"
	"testing"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/desktest"
)

func TestSetSpecialHours(t *testing.T) {
	s := desktest.NewCurrentStore()
	must(t, s.Library())
	rosa := desk.Actor{Kind: desk.AdminKind, ID: "test"}
	for _, tc := range []struct {
		name, department, text string
		by                     desk.Actor
		want                   error
	}{
		{"an operator", "reference", "25 Dec", desk.StaffActor("ana", "s"), &desk.Error{Code: desk.NotAllowed}},
		{"another department's lead", "digital", "25 Dec", desk.StaffActor("lena", "s"), &desk.Error{Code: desk.NotAllowed}},
		{"no such department", "cellar", "25 Dec", rosa, &desk.Error{Code: desk.NotFound, Field: "department"}},
		{"too long", "reference", strings.Repeat("x", desk.MaxSpecialHours+1), rosa, &desk.Error{Code: desk.Invalid, Field: "special"}},
		{"its lead", "reference", "25 Dec", desk.StaffActor("lena", "s"), nil},
		{"an admin", "reference", "25 Dec\n26 Dec\n", rosa, nil},
		{"no days any more", "reference", "", rosa, nil},
	} {
		_, err := s.Do(t.Context(), desk.Request{Actor: tc.by, Command: &desk.SetSpecialHours{Department: tc.department, Text: tc.text}})
		if (tc.want == nil && err != nil) || (tc.want != nil && !errors.Is(err, tc.want)) {
			t.Errorf("%s: got %v, want %v", tc.name, err, tc.want)
		}

		must(t, s.View(t.Context(), rosa, func(r desk.Reader) error {
			if got := r.SpecialHours("reference"); (tc.want != nil && got != "") || (tc.want == nil && got != tc.text) {
				t.Errorf("%s: the desk keeps %q", tc.name, got)
			}
			return nil
		}))
	}
}
