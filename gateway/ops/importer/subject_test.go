// SPDX-License-Identifier: Apache-2.0

package importer

import (
	"slices"
	"strings"
	"testing"

	"refdesk/cluster/desk"
	"refdesk/gateway/format/sheet"
)

const (
	subjectOnly   = "ID,Created,Status,Subject\n7,2026-09-01 10:00,Open,Atlas\n"
	questionOnly  = "ID,Created,Status,Question\n7,2026-09-01 10:00,Open,Is it on loan?\n"
	subjectFirst  = "ID,Created,Status,Subject,Question\n7,2026-09-01 10:00,Open,Atlas,Is it on loan?\n"
	questionFirst = "ID,Created,Status,Question,Title\n7,2026-09-01 10:00,Open,Is it on loan?,Atlas\n"
)

func TestImportKeepsSubjectAndQuestion(t *testing.T) {
	for _, file := range []string{subjectFirst, questionFirst} {
		d := newReimportDesk(t, desk.Level)
		d.importFile(desk.ImportedTickets, file)

		ticket := d.contents().Tickets[0]
		e, err := desk.Read(t.Context(), d.store, d.Actor, func(r desk.Reader) (*desk.TicketEntry, error) { return r.Entry(ticket.Number, 1) })
		d.check(err)
		if ticket.Subject != "Atlas" || e.Text != "Is it on loan?" {
			t.Errorf("%q: got subject %q and text %q, want both columns", file, ticket.Subject, e.Text)
		}
	}
}

// Release 0.7.0 read these files as if they had only the first of the two columns.
func TestRowsImportedWithOneColumnAreNotDoubled(t *testing.T) {
	for earlier, file := range map[string]string{subjectOnly: subjectFirst, questionOnly: questionFirst} {
		d := newReimportDesk(t, desk.Level)
		d.importFile(desk.ImportedTickets, earlier)
		p := d.importFile(desk.ImportedTickets, file+"8,2026-09-02 10:00,Open,Globe,Where?\n")
		if got := len(d.contents().Tickets); got != 2 || p.Same != 1 || !hasRemark(p, "without the subject or question") {
			t.Errorf("%q: got %d tickets, %d repeats and %v, want 2, 1 and a warning", file, got, p.Same, p.Remarks)
		}
	}
}

func hasRemark(p *Plan, text string) bool {
	return slices.ContainsFunc(p.Remarks, func(r sheet.Warning) bool { return strings.Contains(r.Text, text) })
}

func TestImportersWarnOfDiscardedCells(t *testing.T) {
	for kind, file := range map[desk.ImportKind]string{
		desk.ImportedTickets:      "Date,Time,Subject,Tags,Category\n2026-09-01,10:00,Atlas,maps,",
		desk.ImportedFAQs:         "Question,Answer,Description\nWhat is upstairs?,maps,",
		desk.ImportedSavedReplies: "Name,Text,Message\nupstairs,maps,",
		desk.ImportedStaff:        "Name,Email,Nickname,Alias\nIda Fenn,ida@library.example,maps,",
		desk.ImportedPatrons:      "Name,Email,Group,Category\nIda Fenn,ida@patron.test,maps,",
		desk.ImportedQuestions:    "Date,Location,Branch\n2026-09-01 10:00,maps,",
	} {
		for cell, want := range map[string]bool{"music": true, "Maps": false, "": false} {
			p := newReimportDesk(t, desk.Level).plan(kind, file+cell)
			if hasRemark(p, "keeps only one") != want || len(p.Unread) > 0 {
				t.Errorf("%s with %q: got %v and unread columns %v, want a warning = %t", kind, cell, p.Remarks, p.Unread, want)
			}
		}
	}
}
