// SPDX-License-Identifier: Apache-2.0

package importer

import (
	"context"
	"fmt"
	"log/slog"
	"slices"
	"strings"
	"testing"

	"refdesk/cluster/desk"
)

func (d *reimportDesk) eraseIda() {
	d.check(d.store.Admin(&desk.Erase{Person: desk.Person{Email: "ida@a.test"}}))
	d.check(d.worker().desk.repeat(context.Background(), &desk.ContinueErasure{}))
}

func (d *reimportDesk) worker() *Worker {
	return NewWorker(d.store, nil, "n0", slog.New(slog.DiscardHandler))
}

func (d *reimportDesk) lastImport() (last *desk.Import) {
	all, err := desk.Get(context.Background(), d.store, d.Actor, desk.Reader.Imports)
	d.check(err)
	for _, i := range all {
		if last == nil || i.First > last.First {
			last = i
		}
	}
	return last
}

// assertSkipsErased imports a file whose one row about an atlas was erased.
func (d *reimportDesk) assertSkipsErased(kind desk.ImportKind, file string, wantAdded uint64) {
	d.t.Helper()
	p := d.importFile(kind, file)
	if got := p.Summary(); !strings.Contains(got, "Erased or redacted before, and not added again: 1.") || p.Skipped != 1 {
		d.t.Errorf("summary = %q, want one erased row skipped", got)
	}
	if got := d.lastImport(); got.Done != wantAdded || got.Left != 1 {
		d.t.Errorf("got %d added and %d skipped, want %d and 1", got.Done, got.Left, wantAdded)
	}

	last := d.lastImport()
	d.check(d.view(context.Background(), func(r desk.Reader) error {
		listed := slices.ContainsFunc(Undoable(r, kind, last.At), func(x AppliedImport) bool { return x.ID == last.ID })
		if want := wantAdded > 0; listed != want {
			d.t.Errorf("undoable = %t, want %t", listed, want)
		}
		return nil
	}))
	d.check(d.store.Read(func(src desk.ReadTx) error {
		desk.RecordsContaining(src, "atlas", func(table desk.Table) { d.t.Errorf("the erased text is in table %s", table) })
		return nil
	}))
}

func TestErasedRowIsNotImportedAgain(t *testing.T) {
	const (
		heading = "ID,Date,Email,Question\n"
		row     = "7,2026-09-01 10:01,ida@a.test,An atlas?\n"
		changed = "7,2026-09-01 10:01,ida@b.test,The old atlas?\n"
	)

	many := "6,2026-09-01 10:00,tom@a.test,Fees?\n"
	for n := range 150 {
		many += fmt.Sprintf("%d,2026-09-02 10:00,tom@a.test,Fees?\n", 100+n)
	}

	for name, tc := range map[string]struct {
		level uint64
		undo  bool
		rows  string
		added uint64
	}{
		"unchanged":          {level: desk.Level, rows: row},
		"changed":            {level: desk.Level, rows: changed},
		"held":               {level: desk.Floor, rows: changed},
		"after an undo":      {level: desk.Level, rows: changed, undo: true},
		"outside the sample": {level: desk.Level, rows: changed + many, added: 151},
		"same ID or time only": {
			level: desk.Level, added: 2,
			rows: changed + "7,2026-09-03 10:01,tom@a.test,Fees?\n8,2026-09-01 10:01,tom@a.test,Keys?\n",
		},
	} {
		for _, kind := range []desk.ImportKind{desk.ImportedChats, desk.ImportedTickets} {
			t.Run(name+"/"+string(kind), func(t *testing.T) {
				d := newReimportDesk(t, tc.level)
				d.importFile(kind, heading+row)
				d.eraseIda()
				if tc.undo {
					d.check(d.store.Admin(&desk.UndoImport{ID: d.lastImport().ID}))
					d.check(d.worker().processPending(t.Context()))
				}
				d.assertSkipsErased(kind, heading+tc.rows, tc.added)
			})
		}
	}
}

func TestConversationErasedHalfwayThroughImport(t *testing.T) {
	line := "10:00:01 - Ida: " + strings.Repeat("atlas ", 600) + "\n"
	file := "ID,Timestamp,Name,Email,Transcript\n7,2026-09-01 10:00,Ida,ida@a.test,\"" + strings.Repeat(line, 40) + "\"\n"
	d := newReimportDesk(t, desk.Level)
	d.check(d.plan(desk.ImportedChats, file).Apply(t.Context(), d.Importer, nil))

	w := d.worker()
	w.desk.Files = &singleBlob{text: file}
	do := w.desk.Do
	chunks := 0
	w.desk.Do = func(ctx context.Context, c desk.Command) (desk.Result, error) {
		if x, ok := c.(*desk.ImportConversation); ok && !x.Last {
			chunks++
			defer d.eraseIda()
		}
		return do(ctx, c)
	}
	d.check(w.processPending(t.Context()))

	if got := d.lastImport(); chunks != 1 || got.Done != 1 || got.Left != 0 {
		t.Errorf("got %d chunks, %d added and %d skipped, want 1, 1 and 0", chunks, got.Done, got.Left)
	}
	d.assertSkipsErased(desk.ImportedChats, file, 0)
}

func TestRedactedRowIsNotImportedAgain(t *testing.T) {
	const start = "ID,Date,Email,Question\n7,2026-09-01 10:01,ida@a.test,"
	for kind, redact := range map[desk.ImportKind]func(uint64) desk.Command{
		desk.ImportedChats:   func(n uint64) desk.Command { return &desk.RedactChatMessage{Chat: n, Word: "atlas"} },
		desk.ImportedTickets: func(n uint64) desk.Command { return &desk.RedactTicket{Ticket: n, Word: "atlas"} },
	} {
		d := newReimportDesk(t, desk.Level)
		d.importFile(kind, start+"An atlas?\n")
		d.check(d.store.Admin(redact(d.lastImport().First)))
		d.assertSkipsErased(kind, start+"The old atlas?\n", 0)
	}
}

func TestRowWithErasedMentionIsNotImportedAgain(t *testing.T) {
	const start = "ID,Date,Email,Name,Question\n7,2026-09-01 10:01,cy@a.test,"
	for _, row := range []string{"Cy,A room for Bea Atlas", "Cy and Bea Atlas,A room", "Cy," + strings.Repeat("room ", 40) + "Bea Atlas"} {
		for _, kind := range []desk.ImportKind{desk.ImportedChats, desk.ImportedTickets} {
			for _, undo := range []bool{false, true} {
				t.Run(fmt.Sprintf("%.10s/%s/undo=%t", row, kind, undo), func(t *testing.T) {
					d := newReimportDesk(t, desk.Level)
					d.importFile(kind, start+row+"\n")
					d.check(d.store.Admin(&desk.Erase{Person: desk.Person{Email: "bea@a.test", Name: "Bea Atlas"}}))
					d.check(d.worker().desk.repeat(t.Context(), &desk.ContinueErasure{}))
					if undo {
						d.check(d.store.Admin(&desk.UndoImport{ID: d.lastImport().ID}))
						d.check(d.worker().processPending(t.Context()))
					}
					d.assertSkipsErased(kind, start+row+" today\n8,2026-09-02 10:00,tom@a.test,Tom,Fees?\n", 1)
				})
			}
		}
	}
}

func TestErasedRowStaysOutUnderAnyReading(t *testing.T) {
	const file = "Chat No,Date,From,Email,Message,Wait\n" +
		"1,2026-09-01 10:00,Ana,,Welcome,150\n1,2026-09-01 10:01,Ida,ida@a.test,An atlas?,150\n" +
		"1,2026-09-01 10:02,Ida,ida@a.test,The old atlas?,150\n2,2026-09-02 10:00,Tom,tom@a.test,Fees?,5\n"

	var readings []func(*reimportDesk) *Plan
	for _, kind := range []desk.ImportKind{desk.ImportedChats, desk.ImportedTickets} {
		for _, choices := range []string{"", "Chat No=", "Chat No=;From=author", "Chat No=daily id;From=author"} {
			readings = append(readings, func(d *reimportDesk) *Plan {
				d.mapColumns(choices)
				d.answer("changed", "skip")
				return d.importFile(kind, file)
			})
		}
	}

	for i, first := range readings {
		d := newReimportDesk(t, desk.Level)
		first(d)
		d.eraseIda()
		for j, again := range readings {
			p := again(d)
			if got := fmt.Sprint(p.Rows); p.Conversations.Erased == 0 || strings.Contains(got, "atlas") || !strings.Contains(got, "Fees") {
				t.Errorf("reading %d, then %d: got %s, want only Ida's rows left out", i, j, got)
			}
			d.check(d.store.Read(func(src desk.ReadTx) error {
				desk.RecordsContaining(src, "atlas", func(table desk.Table) { t.Fatalf("reading %d, then %d: the text is in %s", i, j, table) })
				return nil
			}))
		}
	}
}

func TestErasureSparesOtherPatronsWithTheSameNumber(t *testing.T) {
	const file = "Chat ID,Date,Name,Email,Message\n1,2026-09-01 10:00,Ida,ida@a.test,An atlas?\n"
	d := newReimportDesk(t, desk.Level)
	d.importFile(desk.ImportedChats, file)
	d.eraseIda()
	d.assertSkipsErased(desk.ImportedTickets, file+"1,2026-09-02 10:00,Tom,tom@a.test,Fees?\n", 1)
}

func TestErasedRowStaysOutOfCorrectedImport(t *testing.T) {
	const file = "Date,Email,Question,Outcome,Called\n9/1/2026 10:00,ida@a.test,An atlas?,Found,Ida\n"

	for name, tc := range map[string]struct {
		first, again string
		dayFirst     bool
		zone         string
	}{
		"date order":      {dayFirst: true},
		"time zone":       {zone: "Asia/Tokyo"},
		"columns mapped":  {again: "Outcome=answer;Called=name"},
		"one more column": {first: "Called=name", again: "Outcome=answer;Called=name"},
		"column ignored":  {again: "Email="},
	} {
		t.Run(name, func(t *testing.T) {
			d := newReimportDesk(t, desk.Level)
			d.monthFirst = true
			d.mapColumns(tc.first)
			d.importFile(desk.ImportedChats, file)
			d.eraseIda()

			d.dayFirst = tc.dayFirst
			d.monthFirst = !tc.dayFirst
			d.mapColumns(tc.again)
			if tc.zone != "" {
				d.setZone(tc.zone)
			}
			d.assertSkipsErased(desk.ImportedChats, file, 0)
		})
	}
}

func TestErasureSparesSameNumberOnSwappedDate(t *testing.T) {
	const heading = "ID,Date,Email,Question\n"
	d := newReimportDesk(t, desk.Level)
	d.monthFirst = true
	d.importFile(desk.ImportedChats, heading+"1,9/1/2026,ida@a.test,An atlas?\n")
	d.eraseIda()

	d.importFile(desk.ImportedChats, heading+"1,1/9/2026,tom@a.test,Fees?\n")
	if got := d.lastImport().Done; got != 1 {
		t.Errorf("got %d added, want 1", got)
	}
}
