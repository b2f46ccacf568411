// SPDX-License-Identifier: Apache-2.0

package sheet

import (
	"strings"
	"testing"
)

func TestColumnPriority(t *testing.T) {
	for _, tc := range []struct {
		row   string
		given Overrides
		want  string
	}{
		{"c,b,a", nil, "a"},
		{"c,b,NULL", nil, "b"},
		{"c,n/a,#N/A", nil, "c"},
		{"c,b,Null", nil, "Null"},
		{"c,b,a", Overrides{"upn": "email"}, "c"},
		{"c,b,a", Overrides{"upn": "email", "work": "email", "mail": "email"}, "a"}, // as the web form submits it
	} {
		kind := TableKind{Bytes: 100, Names: Headings{"email": "mail | work | upn"}, Overrides: tc.given}
		table, err := Read(strings.NewReader("UPN,Work,Mail\n"+tc.row), kind)
		if err != nil {
			t.Fatal(err)
		}
		if row, _ := table.Next(); row.Cell("email") != tc.want {
			t.Errorf("%s with %v: got %q, want %q", tc.row, tc.given, row.Cell("email"), tc.want)
		}
	}
}

func TestSplitName(t *testing.T) {
	for name, want := range map[string]string{
		"Tia Moss, M.L.S.":   "Moss/Tia",
		"Moss, Tia, MA, PhD": "Moss/Tia",
		"Dr. Rex Moss, Jr.":  "Moss Jr./Rex",
		"de la Cruz, Ma":     "de la Cruz/Ma",
		"Moss":               "Moss/",
	} {
		if last, first := SplitName(name); last+"/"+first != want {
			t.Errorf("%s: got %s/%s, want %s", name, last, first, want)
		}
	}
}
