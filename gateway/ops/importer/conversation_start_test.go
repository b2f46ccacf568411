// SPDX-License-Identifier: Apache-2.0

package importer

import (
	"fmt"
	"strings"
	"testing"

	"refdesk/cluster/desk"
)

const (
	noIDHeading = "Date,Email,Question,Answer\n"
	idaRow      = "2026-09-01 10:00,ida@a.test,An atlas?,Upstairs\n"
	tomRow      = "2026-09-01 11:00,tom@a.test,Fees?,None\n"
	evaRow      = "2026-09-01 10:00,eva@a.test,Keys?,At the desk\n" // in Ida's minute
	maxRow      = "2026-09-02 09:00,max@a.test,Rooms?,Booked\n"
)

func withLongerAnswers(rows string) string { return strings.ReplaceAll(rows, "\n", " today\n") }

func withSeconds(row, seconds string) string { return strings.Replace(row, ",", ":"+seconds+",", 1) }

func TestChangedRowWithoutID(t *testing.T) {
	for name, tc := range map[string]struct {
		first, second  string
		changed, added int
	}{
		"longer answers":      {idaRow + tomRow, withLongerAnswers(idaRow+tomRow) + maxRow, 2, 1},
		"seconds dropped":     {withSeconds(idaRow, "07"), withLongerAnswers(idaRow), 1, 0},
		"one of two changed":  {idaRow + evaRow, idaRow + withLongerAnswers(evaRow), 1, 0},
		"midnight among many": {"2026-09-01 00:00,a@a.test,Hi?,Hi\n" + tomRow, "2026-09-01 00:00,a@a.test,Hi?,Hello\n" + tomRow, 1, 0},
	} {
		for _, kind := range []desk.ImportKind{desk.ImportedChats, desk.ImportedTickets} {
			for _, level := range []uint64{desk.Floor, desk.Level} {
				t.Run(fmt.Sprint(name, "/", kind, level), func(t *testing.T) {
					d := newReimportDesk(t, level)
					d.importFile(kind, noIDHeading+tc.first)
					for _, file := range untidyCopies(noIDHeading + tc.second) {
						if cause := d.assertAsks(kind, file, "changed").OpenDoubts()[0].Cause; strings.Contains(cause, "erased") {
							t.Errorf("got %q, want no mention of an erasure", cause)
						}
					}

					d.answer("changed", "skip")
					c := d.importFile(kind, noIDHeading+tc.second).Conversations
					if got := int(d.lastImport().Done); got != tc.added || c.New != tc.added || c.Changed != tc.changed {
						t.Errorf("skip: got %d added and the plan %+v, want %d added and %d changed", got, c, tc.added, tc.changed)
					}

					d.answer("changed", "add")
					c = d.importFile(kind, noIDHeading+tc.second).Conversations
					if got := int(d.lastImport().Done); got != tc.changed || c.New != tc.changed {
						t.Errorf("add: got %d added and the plan %+v, want %d", got, c, tc.changed)
					}

					d.mapColumns("")
					d.importFile(kind, noIDHeading+tc.second)
					if got := d.lastImport().Done; got != 0 {
						t.Errorf("imported again: got %d added, want 0", got)
					}
				})
			}
		}
	}
}

func TestChangedRowWithoutIDKeepsErasedPatronOut(t *testing.T) {
	for _, kind := range []desk.ImportKind{desk.ImportedChats, desk.ImportedTickets} {
		for _, undo := range []bool{false, true} {
			d := newReimportDesk(t, desk.Level)
			d.importFile(kind, noIDHeading+idaRow+tomRow)
			d.eraseIda()
			if undo {
				d.check(d.store.Admin(&desk.UndoImport{ID: d.lastImport().ID}))
				d.check(d.worker().processPending(t.Context()))
			}

			file := noIDHeading + withLongerAnswers(idaRow+tomRow) + maxRow
			p := d.assertAsks(kind, file, "changed")
			if got := p.OpenDoubts()[0].Cause; !strings.Contains(got, "erased or redacted 1 ") || !strings.Contains(got, "line 2") {
				t.Errorf("got %q, want one erased conversation, on line 2", got)
			}
			if got := fmt.Sprint(p.Rows); strings.Contains(got, "ida@") || !strings.Contains(got, "Fees") {
				t.Errorf("got the preview %s, want only Ida's row left out", got)
			}

			d.answer("changed", "skip")
			d.importFile(kind, file)
			d.check(d.store.Read(func(src desk.ReadTx) error {
				desk.RecordsContaining(src, "atlas", func(table desk.Table) { t.Errorf("the erased text is in table %s", table) })
				return nil
			}))
		}
	}
}

func TestNewRowWithoutIDNeedsNoAnswer(t *testing.T) {
	dateOnly := strings.NewReplacer(" 10:00", "").Replace
	midnight := strings.NewReplacer(" 10:00", " 00:00:00").Replace

	for name, tc := range map[string]struct {
		first, second string
		added         uint64
	}{
		"unchanged":            {idaRow + tomRow, idaRow + tomRow, 0},
		"another time":         {idaRow, tomRow, 1},
		"another second":       {withSeconds(idaRow, "07"), withSeconds(evaRow, "08"), 1},
		"only dates":           {dateOnly(idaRow), dateOnly(evaRow) + maxRow, 2},
		"dates shown as 00:00": {midnight(idaRow), midnight(evaRow), 1},
		"two in one file":      {tomRow, idaRow + evaRow, 2},
		"two in one minute":    {idaRow, evaRow + idaRow, 1},
	} {
		for _, erase := range []bool{false, true} {
			t.Run(fmt.Sprint(name, "/erase=", erase), func(t *testing.T) {
				d := newReimportDesk(t, desk.Level)
				d.importFile(desk.ImportedTickets, noIDHeading+tc.first)
				if erase {
					d.eraseIda()
				}

				d.importFile(desk.ImportedTickets, noIDHeading+tc.second)
				if got := d.lastImport().Done; got != tc.added {
					t.Errorf("got %d added, want %d", got, tc.added)
				}
			})
		}
	}
}

func TestSameStartTimeInAnotherLogNeedsNoAnswer(t *testing.T) {
	for name, tc := range map[string]struct {
		kind       desk.ImportKind
		department string
		file       string
	}{
		"other kind":       {desk.ImportedChats, "north", noIDHeading + evaRow},
		"other department": {desk.ImportedTickets, "south", noIDHeading + evaRow},
		"row with an ID":   {desk.ImportedTickets, "north", "ID," + noIDHeading + "7," + evaRow},
	} {
		d := newReimportDesk(t, desk.Level)
		d.importFile(desk.ImportedTickets, noIDHeading+idaRow)

		i := desk.Import{Kind: tc.kind, At: d.store.Now(), Departments: []desk.FieldValue{{Value: tc.department}}}
		p, err := d.Plan(t.Context(), tc.kind, &File{Import: i, Body: strings.NewReader(tc.file)})
		if err != nil || len(p.Doubts) > 0 || p.Conversations.New != 1 {
			t.Errorf("%s: got %v, %v and %q, want one new row", name, err, p.Doubts, p.Summary())
		}
	}
}

func TestUnchangedRowWithoutIDOrSeconds(t *testing.T) {
	d := newReimportDesk(t, desk.Level)
	d.importFile(desk.ImportedTickets, noIDHeading+withSeconds(idaRow, "07"))

	p := d.importFile(desk.ImportedTickets, noIDHeading+idaRow+evaRow)
	if got := d.lastImport().Done; got != 1 || p.Same != 1 {
		t.Errorf("got %d added and %q, want only Eva's row added", got, p.Summary())
	}
}
