// SPDX-License-Identifier: Apache-2.0

package importer

import (
	"fmt"
	"strings"
	"testing"

	"refdesk/cluster/desk"
)

func TestRowWithNearbyStart(t *testing.T) {
	const (
		ida       = "7,2026-09-01 10:00:37,ida@a.test,An atlas?\n"
		idaMinute = "7,2026-09-01 10:00,ida@a.test,An atlas?\n"
	)

	for name, tc := range map[string]struct {
		first, second string
		otherKind     bool
		cause         string // of the doubt, if any
		added         uint64
	}{
		"seconds dropped":       {first: ida, second: idaMinute},
		"seconds added":         {first: idaMinute, second: ida},
		"ID of letters":         {first: "AB-CD" + ida[1:], second: "AB-CD" + idaMinute[1:]},
		"dropped and changed":   {first: ida, second: "7,2026-09-01 10:00,ida@a.test,Maps?\n", cause: "other content"},
		"added and changed":     {first: idaMinute, second: "7,2026-09-01 10:00:37,ida@a.test,Maps?\n", cause: "other content"},
		"other seconds":         {first: ida, second: "7,2026-09-01 10:00:38,tom@a.test,Fees?\n", added: 1},
		"next minute":           {first: ida, second: "7,2026-09-01 10:01,tom@a.test,Fees?\n", added: 1},
		"other ID":              {first: ida, second: "8" + idaMinute[1:], added: 1},
		"part of the ID":        {first: "2026 " + ida, second: "2026 8" + idaMinute[1:], added: 1},
		"other zone":            {first: ida, second: "7,2026-09-01 16:00:37,ida@a.test,An atlas?\n", cause: "time zone"},
		"other zone and date":   {first: ida, second: "7,2026-08-31 23:30,ida@a.test,An atlas?\n", cause: "time zone"},
		"other system":          {first: ida, second: "7,2026-09-01 16:00:37,tom@a.test,Fees?\n", added: 1},
		"next day":              {first: ida, second: "7,2026-09-02 10:00:37,ida@a.test,An atlas?\n", added: 1},
		"anonymous daily ID":    {first: "1,2026-09-01 20:00,,Hello?\n", second: "1,2026-09-02 09:00,,Hello?\n", added: 1},
		"anonymous, other zone": {first: "1,2026-09-01 20:00,,Hello?\n", second: "1,2026-09-01 14:00,,Hello?\n", cause: "time zone"},
		"other kind":            {first: ida, second: ida, otherKind: true, cause: "before as"},
		"other kind, by minute": {first: ida, second: idaMinute, otherKind: true, cause: "before as"},
		"chat and ticket":       {first: ida, second: "7,2026-09-01 10:00:37,ida@a.test,Maps?\n", otherKind: true, added: 1},
	} {
		for kind, other := range map[desk.ImportKind]desk.ImportKind{desk.ImportedChats: desk.ImportedTickets, desk.ImportedTickets: desk.ImportedChats} {
			for _, level := range []uint64{desk.Floor, desk.Level} {
				t.Run(fmt.Sprint(name, kind, level), func(t *testing.T) {
					d := newReimportDesk(t, level)
					d.importFile(kind, zoneHeading+tc.first)
					kind := kind
					if tc.otherKind {
						kind = other
					}

					if tc.cause != "" {
						p := d.assertAsks(kind, zoneHeading+tc.second, "changed")
						if got := p.OpenDoubts()[0].Cause; !strings.Contains(got, tc.cause) || p.Same != 0 {
							t.Errorf("got %q and %d unchanged, want %q and 0", got, p.Same, tc.cause)
						}
						d.answer("changed", "skip")
					}

					d.importFile(kind, zoneHeading+tc.second)
					if got := d.lastImport().Done; got != tc.added {
						t.Errorf("got %d added, want %d", got, tc.added)
					}
				})
			}
		}
	}
}

func TestErasedRowStaysOutWithOrWithoutSeconds(t *testing.T) {
	for name, rows := range map[string][2]string{
		"same":          {"7,2026-09-01 10:00%s,ida@a.test,An atlas?\n", "7,2026-09-01 10:00%s,ida@a.test,An atlas?\n"},
		"changed":       {"7,2026-09-01 10:00%s,ida@a.test,An atlas?\n", "7,2026-09-01 10:00%s,ida@a.test,The old atlas?\n"},
		"ID of letters": {"AB-CD,2026-09-01 10:00%s,ida@a.test,An atlas?\n", "AB-CD,2026-09-01 10:00%s,ida@a.test,The old atlas?\n"},
		"without an ID": {",2026-09-01 10:00%s,ida@a.test,An atlas?\n", ",2026-09-01 10:00%s,ida@a.test,An atlas?\n"},
		"other zone":    {"7,2026-09-01 10:00%s,ida@a.test,An atlas?\n", "7,2026-09-01 16:00%s,ida@a.test,An atlas?\n"},
		"own offset":    {"7,2026-09-01 10:00%s,ida@a.test,An atlas?\n", "7,2026-09-01T12:00%s+02:00,ida@a.test,The old atlas?\n"},
	} {
		for _, seconds := range [][2]string{{":37", ":00"}, {":00", ":37"}} {
			for _, kind := range []desk.ImportKind{desk.ImportedChats, desk.ImportedTickets} {
				t.Run(fmt.Sprint(name, seconds, kind), func(t *testing.T) {
					d := newReimportDesk(t, desk.Level)
					d.importFile(desk.ImportedTickets, zoneHeading+fmt.Sprintf(rows[0], seconds[0]))
					d.eraseIda()
					d.assertSkipsErased(kind, zoneHeading+fmt.Sprintf(rows[1], seconds[1]), 0)
				})
			}
		}
	}
}

func TestErasureSparesOtherRowsOfItsMinute(t *testing.T) {
	d := newReimportDesk(t, desk.Level)
	d.importFile(desk.ImportedChats, zoneHeading+"2026 7,2026-09-01 10:00:37,ida@a.test,An atlas?\n")
	d.eraseIda()

	d.importFile(desk.ImportedChats, zoneHeading+"2026 8,2026-09-01 10:00,tom@a.test,Fees?\n"+
		"2026 7,2026-09-01 10:00:38,tom@a.test,Maps?\n2026 7,2026-09-01 12:00,tom@a.test,Keys?\n")
	if got := d.lastImport().Done; got != 3 {
		t.Errorf("got %d added, want 3", got)
	}
}
