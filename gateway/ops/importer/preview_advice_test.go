// SPDX-License-Identifier: Apache-2.0

package importer

import (
	"fmt"
	"strings"
	"testing"

	"refdesk/cluster/desk"
)

func TestScriptIsWarnedOfStaffListWithoutHeadings(t *testing.T) {
	p := newReimportDesk(t, desk.Level).plan(desk.ImportedStaff, "nia@a.test\nraj@a.test\numa@a.test\n")
	if got := fmt.Sprint(p.Remarks); p.New != 2 || !strings.Contains(got, "«nia@a.test»") {
		t.Errorf("got %d new and %s, want 2 and a warning about the first row", p.New, got)
	}
}

func TestPreviewWarnsIfColumnsSuggestOtherKind(t *testing.T) {
	const file = "Date,Details,Held\n2026-03-16,An atlas?,20\n"
	d := newReimportDesk(t, desk.Level)
	for choices, want := range map[string]bool{"": false, "Held=wait": true} {
		d.mapColumns(choices)
		i := desk.Import{Kind: desk.ImportedTickets, Columns: d.columns, At: d.store.Now()}
		f, err := d.readTranscript(t.Context(), &i, strings.NewReader(file), true)
		d.check(err)

		if got := strings.Contains(fmt.Sprint(f.Remarks), "suggest chats"); got != want {
			t.Errorf("%q: warned = %t, want %t", choices, got, want)
		}
	}
}

func TestTicketsWithoutStatus(t *testing.T) {
	for file, want := range map[string]bool{
		"Date,Question,Answer\n2026-06-01,Maps?,":             true,
		"Date,Question,Answer\n2026-06-01,Maps?,Upstairs":     false,
		"Date,Question,Answer,Status\n2026-06-01,Maps?,,open": false,
	} {
		if p := newReimportDesk(t, desk.Level).plan(desk.ImportedTickets, file); hasRemark(p, "no status column") != want {
			t.Errorf("%q: got %v, want a warning: %t", file, p.Remarks, want)
		}
	}
}
