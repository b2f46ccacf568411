// SPDX-License-Identifier: Apache-2.0

package desk_test

import (
	"errors"
	"strings"
	"testing"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/desktest"
)

func TestSetSynonyms(t *testing.T) {
	s := desktest.NewCurrentStore()
	must(t, s.Library())
	lena := desk.StaffActor("lena", "s")
	most := strings.Repeat("é", desk.MaxSynonyms/2)

	for _, tc := range []struct {
		name, text string
		by         desk.Actor
		want       error
		keeps      string
	}{
		{"a lead", "ILL = interlibrary loan\nfine = late fee\n", lena, nil, "ILL = interlibrary loan\nfine = late fee\n"},
		{"an operator", "a = b", desk.StaffActor("ana", "s"), &desk.Error{Code: desk.NotAllowed}, "ILL = interlibrary loan\nfine = late fee\n"},
		{"as long as it may be", most, lena, nil, most},
		{"too long", most + "x", lena, &desk.Error{Code: desk.Invalid, Field: "text"}, most},
		{"control characters", "a = \x00b", lena, &desk.Error{Code: desk.Invalid, Field: "text"}, most},
		{"back to the program's list", "", lena, nil, ""},
		{"back once more", "", lena, nil, ""},
	} {
		_, err := s.Do(t.Context(), desk.Request{Actor: tc.by, Command: &desk.SetSynonyms{Text: tc.text}})
		if (tc.want == nil && err != nil) || (tc.want != nil && !errors.Is(err, tc.want)) {
			t.Errorf("%s: got %v, want %v", tc.name, err, tc.want)
		}

		must(t, s.View(t.Context(), lena, func(r desk.Reader) error {
			got := r.Setting(desk.SynonymsSetting)
			if got != tc.keeps {
				t.Errorf("%s: the desk keeps %.80q", tc.name, got)
			}
			return nil
		}))
	}
}
