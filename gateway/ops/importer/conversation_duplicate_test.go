// SPDX-License-Identifier: Apache-2.0

package importer

import (
	"context"
	"errors"
	"fmt"
	"reflect"
	"slices"
	"strings"
	"testing"
	"time"

	"refdesk/cluster/desk"
	"refdesk/gateway/format/sheet"
)

// answer answers a doubt in the next imports, until mapColumns is called.
func (d *reimportDesk) answer(doubt, option string) {
	d.columns = append(d.columns, desk.FieldValue{Name: sheet.AnswerKey(doubt), Value: option})
}

// assertAsks checks that a file has exactly one open doubt, and is refused.
func (d *reimportDesk) assertAsks(kind desk.ImportKind, file, doubt string) *Plan {
	d.t.Helper()
	p := d.plan(kind, file)
	if open := p.OpenDoubts(); len(open) != 1 || open[0].ID != doubt {
		d.t.Fatalf("%.200q: got doubts %v, want %s", file, open, doubt)
	}
	if err := p.Apply(context.Background(), d.Importer, nil); !errors.Is(err, sheet.ErrOpenQuestions) {
		d.t.Fatalf("%.200q: got %v, want a refusal", file, err)
	}
	return p
}

func TestChangedConversationIsLeftOut(t *testing.T) {
	const heading = "ID,Ticket ID,Date,Question\n"

	var daily, many string
	for n := range 120 {
		daily += "1,," + time.Date(2026, 3, 3+n, 0, 0, 0, 0, time.UTC).Format(time.DateOnly) + ",Fees?\n"
		many += fmt.Sprintf("%d,,2026-05-02 10:00,Fees?\n", 100+n)
	}

	for name, tc := range map[string]struct {
		first, second string
		asks          bool
		added         uint64
	}{
		"other text":       {"7,,2026-05-01 10:00,Maps?\n", "7,,2026-05-01 10:00,Keys?\n", true, 0},
		"among new rows":   {"7,,2026-05-01 10:00,Maps?\n", "6,,2026-04-01,Fees?\n7,,2026-05-01 10:00,Keys?\n" + many, true, 121},
		"daily ID":         {daily, "1,,2026-06-20,Keys?\n", true, 0},
		"ID of letters":    {"ABD-EGH-JLMN,,2026-05-01,Maps?\n", "ABD-EGH-JLMN,,2026-05-01,Keys?\n", true, 0},
		"ticket added":     {"7,,2026-05-01,Maps?\n", "7,9,2026-05-01,Maps?\n", true, 0},
		"unchanged":        {"ABD-EGH-JLMN,,2026-05-01,Maps?\n", "ABD-EGH-JLMN,,2026-05-01,Maps?\n", false, 0},
		"other start":      {"7,,2026-05-01 10:00,Maps?\n", "7,,2026-05-01 11:00,Keys?\n", false, 1},
		"same ticket":      {"7,9,2026-05-01,Maps?\n", "8,9,2026-05-01,Keys?\n", false, 1},
		"part of the ID":   {"2026 7,,2026-05-01,Maps?\n", "2026 8,,2026-05-01,Keys?\n", false, 1},
		"rounded IDs":      {"1.73426E+12,,2026-05-01,Maps?\n", "1.73426E+12,,2026-05-01,Keys?\n", false, 1},
		"its number as ID": {"1,,2026-05-01,Maps?\n", "1,,2026-05-01,Keys?\n", true, 0},
	} {
		for _, level := range []uint64{desk.Floor, desk.Level} {
			t.Run(fmt.Sprint(name, level), func(t *testing.T) {
				d := newReimportDesk(t, level)
				d.importFile(desk.ImportedChats, heading+tc.first)
				if tc.asks {
					d.assertAsks(desk.ImportedChats, heading+tc.second, "changed")
					d.answer("changed", "skip")
				}

				d.importFile(desk.ImportedChats, heading+tc.second)
				if got := d.lastImport().Done; got != tc.added {
					t.Errorf("got %d added, want %d", got, tc.added)
				}
			})
		}
	}
}

func TestOtherConversationsWithTheSameIDsAndDates(t *testing.T) {
	const (
		heading = "ID,Date,Email,Question\n"
		first   = heading + "1,2026-09-01,tom@a.test,Fees?\n2,2026-09-01,eva@a.test,Keys?\n"
		second  = heading + "1,2026-09-01,ida@a.test,An atlas?\n2,2026-09-01,max@a.test,Rooms?\n3,2026-09-02,uma@a.test,Hours?\n"
	)

	for _, kind := range []desk.ImportKind{desk.ImportedChats, desk.ImportedTickets} {
		for _, level := range []uint64{desk.Floor, desk.Level} {
			t.Run(fmt.Sprint(kind, level), func(t *testing.T) {
				d := newReimportDesk(t, level)
				d.importFile(kind, first)
				d.assertAsks(kind, second, "changed")

				d.answer("changed", "add")
				p := d.importFile(kind, second)
				if got := d.lastImport().Done; got != 3 || p.Conversations.New != 3 || p.Conversations.Changed != 0 {
					t.Errorf("got %d added and %q, want 3", got, p.Summary())
				}
				if !slices.ContainsFunc(p.Doubts, func(q sheet.OpenQuestion) bool { return q.Choice == "add" }) {
					t.Errorf("got doubts %v, want the answer kept for the page", p.Doubts)
				}

				want := d.contents()
				for _, file := range []string{first, second} {
					if p := d.importFile(kind, file); p.Conversations.New != 0 || !reflect.DeepEqual(d.contents(), want) {
						t.Errorf("imported again: got %q, want no change", p.Summary())
					}
				}

				d.eraseIda()
				d.assertSkipsErased(kind, strings.Replace(second, "An atlas", "The old atlas", 1), 0)
			})
		}
	}
}

func TestAddingChangedRowsLeavesOutOtherRepeats(t *testing.T) {
	d := newReimportDesk(t, desk.Level)
	d.importFile(desk.ImportedChats, zoneHeading+"7,2026-09-01 10:00,ida@a.test,Maps?\n8,2026-09-01 11:00,tom@a.test,Fees?\n")

	const otherZone = zoneHeading + "7,2026-09-01 16:00,ida@a.test,Maps?\n"
	d.answer("changed", "add")
	d.assertAsks(desk.ImportedChats, otherZone, "changed")

	p := d.importFile(desk.ImportedChats, otherZone+"8,2026-09-01 11:00,eva@a.test,Keys?\n")
	if got := d.lastImport().Done; got != 1 || p.Conversations.New != 1 || p.Conversations.Changed != 1 {
		t.Errorf("got %d added and %q, want 1 added and 1 left out", got, p.Summary())
	}
}

// exportTicket returns the only ticket in the layout of the desk's export.
func (d *reimportDesk) exportTicket(zone *time.Location) string {
	t := d.contents().Tickets[0]
	return fmt.Sprintf("Number,Kind,Opened,State,Subject,E-mail\n%d,ticket,%s,%s,%s,%s\n",
		t.Number, t.Opened.Std().In(zone).Format(time.DateTime), t.State, t.Subject, t.Email)
}

func TestOwnExportAddsNothing(t *testing.T) {
	for _, state := range []string{"opened here", "imported", "erased"} {
		d := newReimportDesk(t, desk.Level)
		d.check(d.store.Advance(7*time.Second + time.Millisecond))
		if state == "imported" {
			d.importFile(desk.ImportedTickets, "ID,Date,Email,Question,Status\n70,2026-09-01 10:00:07,ida@a.test,An atlas?,open\n")
		} else {
			d.doAsLead(&desk.OpenTicket{Department: "north", Subject: "An atlas?", Email: "ida@a.test", Text: "An atlas?"})
		}

		file := d.exportTicket(time.UTC)
		files := []string{file, d.exportTicket(time.FixedZone("", -5*60*60)), strings.Replace(file, ":07,", ",", 1)}
		if state == "erased" {
			d.eraseIda()
		}
		d.check(d.store.Advance(time.Hour))

		want := d.contents()
		for _, file := range files {
			p := d.importFile(desk.ImportedTickets, file)
			if !reflect.DeepEqual(d.contents(), want) || len(p.Rows) > 0 || !strings.Contains(p.Summary(), "Exported from this desk") {
				t.Errorf("%s: got %s %v, want no change\n%s", state, p.Summary(), p.Rows, file)
			}
		}

		d.importFile(desk.ImportedTickets, strings.Replace(file, ":07,", ":08,", 1))
		if got := d.lastImport().Done; got != 1 {
			t.Errorf("%s: got %d added from another desk's export, want 1", state, got)
		}
	}
}

func TestUnansweredTicketWithoutStatus(t *testing.T) {
	const heading = "ID,Date,Question,Answer,Status,Closed,Last updated\n"

	for row, asks := range map[string]bool{
		"2026-09-01,Maps?,,,,":           true,
		"2026-09-01,Maps?,,Escalated,,":  true,
		"2026-09-01,Maps?,,,,2026-09-02": true,
		"2026-06-10,Maps?,,,,":           true,
		"2026-06-08,Maps?,,Escalated,,":  false,
		"2026-09-01,Maps?,Upstairs,,,":   false,
		"2026-09-01,Maps?,,Solved,,":     false,
		"2026-09-01,Maps?,,Parked,,":     false,
		"2026-09-01,Maps?,,,2026-09-02,": false,
	} {
		for _, answer := range []desk.TicketState{desk.TicketOpen, desk.TicketClosed} {
			file := heading + "7," + row + "\n"
			d := newReimportDesk(t, desk.Level)
			d.askUnanswered = true
			d.mapColumns(sheet.ValueKey("Status", "Parked") + "=closed")
			want := desk.TicketClosed
			if asks {
				d.assertAsks(desk.ImportedTickets, file, "unanswered")
				d.answer("unanswered", string(answer))
				want = answer
			}

			d.importFile(desk.ImportedTickets, file)
			d.mapColumns("")
			d.importFile(desk.ImportedTickets, file) // needs no answer
			if got := d.contents().Tickets; len(got) != 1 || got[0].State != want {
				t.Errorf("%s with %s: got %+v, want one %s ticket", row, answer, got, want)
			}
		}
	}
}

func TestUnansweredTicketWithRowPerMessage(t *testing.T) {
	d := newReimportDesk(t, desk.Level)
	d.askUnanswered = true
	p := d.assertAsks(desk.ImportedTickets, "Ticket ID,Date,Author,Message\n"+
		"7,2026-09-01 10:00,Ida,Maps?\n7,2026-09-01 11:00,Librarian,Upstairs\n7,2026-09-01 12:00,Ida,Thanks\n"+
		"8,2026-09-02 10:00,Tom,Fees?\n8,2026-09-03 10:00,Tom,Anyone?\n", "unanswered")
	if got := p.Doubts[0].Cause; !strings.Contains(got, "the ticket on line 5") {
		t.Errorf("got %q, want only the ticket on line 5", got)
	}
}
