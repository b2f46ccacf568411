// SPDX-License-Identifier: Apache-2.0

package importer

import (
	"errors"
	"fmt"
	"strings"
	"testing"

	"github.com/xuri/excelize/v2"

	"refdesk/cluster/desk"
	"refdesk/gateway/format/sheet"
)

// answerDoubt adds an answer to the choices for the next imports.
func (d *reimportDesk) answerDoubt(id, option string) {
	d.columns = append(d.columns, desk.FieldValue{Name: sheet.AnswerKey(id), Value: option})
}

// assertRefused checks that a file raises exactly one doubt, and cannot be imported.
func (d *reimportDesk) assertRefused(t *testing.T, kind desk.ImportKind, file, id string) sheet.OpenQuestion {
	t.Helper()
	p := d.plan(kind, file)
	err := p.Apply(t.Context(), d.Importer, func(int, int) {})
	if open := p.OpenDoubts(); !errors.Is(err, sheet.ErrOpenQuestions) || len(open) != 1 || open[0].ID != id {
		t.Fatalf("got %v and %+v, want a refusal for %q", err, open, id)
	}
	return p.OpenDoubts()[0]
}

// obscuredWorkbook converts CSV without quotes. It hides row 3, or strikes out the cell A3.
func obscuredWorkbook(t *testing.T, table, doubt string) string {
	t.Helper()
	book := excelize.NewFile()
	style, err := book.NewStyle(&excelize.Style{Font: &excelize.Font{Strike: true}})
	for i, line := range strings.Split(table, "\n") {
		err = errors.Join(err, book.SetSheetRow("Sheet1", fmt.Sprint("A", i+1), new(strings.Split(line, ","))))
	}

	if doubt == sheet.HiddenDoubt {
		err = errors.Join(err, book.SetRowVisible("Sheet1", 3, false))
	} else {
		err = errors.Join(err, book.SetCellStyle("Sheet1", "A3", "A3", style))
	}

	var file strings.Builder
	if err := errors.Join(err, book.Write(&file), book.Close()); err != nil {
		t.Fatal(err)
	}
	return file.String()
}

const twoChats = "Date,Name,Message\n2026-06-13 10:00,Mia,Atlas?\n2026-06-14 10:00,Tom,Zebra?"

func TestEveryImportAsksAboutHiddenRows(t *testing.T) {
	count := func(c deskContents) int {
		patrons := strings.Count(c.Patrons, "@")
		return len(c.FAQs) + len(c.Staff) + len(c.Replies) + len(c.Questions) + len(c.Chats) + len(c.Tickets) + patrons
	}

	for kind, table := range map[desk.ImportKind]string{
		desk.ImportedFAQs:         "Question,Answer\nKites?,Yes.\nSafe?,1234",
		desk.ImportedSavedReplies: "Name,Text\nhello,Hello!\nold,We are closed.",
		desk.ImportedStaff:        "Name,Email\nMia Quill,mia@library.test\nTom Reed,tom@library.test",
		desk.ImportedPatrons:      "Name,Email\nMia Quill,mia@patron.test\nTom Reed,tom@patron.test",
		desk.ImportedQuestions:    "Date,Topic\n2026-06-13 10:00,Maps\n2026-06-14 10:00,Fees",
		desk.ImportedChats:        twoChats,
	} {
		for _, id := range []string{sheet.HiddenDoubt, sheet.StruckDoubt} {
			for answer, want := range map[string]int{"import": 2, "skip": 1} {
				t.Run(fmt.Sprint(kind, "/", id, "/", answer), func(t *testing.T) {
					d := newReimportDesk(t, desk.Level)
					d.answerDoubt("library", "north")
					before := count(d.contents())
					file := obscuredWorkbook(t, table, id)
					d.assertRefused(t, kind, file, id)

					d.answerDoubt(id, answer)
					d.importFile(kind, file)
					if got := count(d.contents()) - before; got != want {
						t.Errorf("got %d new items, want %d", got, want)
					}
				})
			}
		}
	}
}

func TestSkippedHiddenRowNeedsNoAnswer(t *testing.T) {
	for kind, table := range map[desk.ImportKind]string{
		desk.ImportedSavedReplies: "Name,Text\nhello,Hello!\nold,",
		desk.ImportedStaff:        "Name,Active\nMia Quill,yes\nTom Reed,no",
		desk.ImportedQuestions:    "Date,Topic\n2026-06-13 10:00,Maps\nsoon,Fees",
		desk.ImportedChats:        "Date,Name,Message\n2026-06-13 10:00,Mia,Atlas?\n2026-06-14 10:00,Tom,",
	} {
		p := newReimportDesk(t, desk.Level).plan(kind, obscuredWorkbook(t, table, sheet.HiddenDoubt))
		if len(p.Doubts) > 0 {
			t.Errorf("%s: got %+v, want no doubt", kind, p.Doubts)
		}
	}
}

func TestSumOfSkippedHiddenRowIsFound(t *testing.T) {
	d := newReimportDesk(t, desk.Level)
	d.mapColumns(dayChoices)
	d.answerDoubt(sheet.HiddenDoubt, "skip")

	const tally = "Topic,6/13/26,6/14/26\nMaps,4,5\nFees,3,2\nLoans,1,6\nEnquiries,8,13"
	p := d.plan(desk.ImportedQuestions, obscuredWorkbook(t, tally, sheet.HiddenDoubt))
	if got := fmt.Sprint(p.Remarks, p.Doubts); !strings.Contains(got, "«Enquiries» on line 5") {
		t.Errorf("got %s, want the row of sums", got)
	}
}
