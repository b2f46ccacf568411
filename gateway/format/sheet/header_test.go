// SPDX-License-Identifier: Apache-2.0

package sheet

import (
	"strings"
	"testing"
)

func TestIndentedTitleOrEmptyCorner(t *testing.T) {
	for file, want := range map[string]string{
		",Desk log,Fall 2026\nDate,Help,Who\n2026-12-14,Maps,Tom": "Help",
		",Desk log,Fall 2026\nWhen,Help,Who\n2026-12-14,Maps,Tom": "Help",
		",Desk log,Fall 2026\n,By,Ana\nDate,9-10,10-11":           "9-10",

		",Mon,Tue\nEarly (9-1),Ana,Ben":      "Mon",
		",Mon,Tue\nAna,OFF,OFF\nBen,9-1,1-5": "Mon",
		",Mon,Tue\nDesk,3,4":                 "Mon",
		",Mon,Tue\nDesk 1 (9-1),Ana,Ben":     "Mon",
		",9-10,10-11\nMonday,Ana,Ben":        "9-10",
	} {
		table, err := Read(strings.NewReader(file), TableKind{Bytes: 1 << 10, Names: Headings{"date": "date", "place": "desk"}})
		if err != nil {
			t.Fatal(err)
		}
		if got := table.Heads[1]; got != want {
			t.Errorf("%q: got the heading %q, want %q", file, got, want)
		}
	}
}
