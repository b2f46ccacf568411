// SPDX-License-Identifier: Apache-2.0

package importer

import (
	"fmt"
	"log/slog"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/desktest"
)

var linkedExports = map[desk.ImportKind]string{
	desk.ImportedChats: `Chat ID,Name,Answerer,Timestamp,User Field 1,Initial Question,Transcript,Ticket ID,RA Transaction IDs
41,Mia,Rosa Roe,2026-08-14 10:00:00,Patron type: Student,Lift?,10:00:20 - Rosa Roe : Left.,0,"91, 99"
42,Tom,,2026-08-15 10:00:00,,Maps?,,81,
`,
	desk.ImportedTickets: `Ticket ID,Created,Question,Answer,Owner,Status
81,2026-08-15 10:05:00,Maps?,Nine.,Rosa Roe,Closed
41,2026-08-16 10:05:00,Fees?,None.,Rosa Roe,Closed
`,
	desk.ImportedQuestions: `Id,Date,Chat #,Ticket #,Method,Topic,READ,Consultation
91,2026-08-14 10:03:00,0,0,Chat,Building,1,no
92,2026-08-17 12:00:00,0,81,Email,Maps,4,yes
93,2026-08-18 12:00:00,0,0,Phone,Law,3,no
`,
}

// processImports commits commands, and processes the imports with text as their file.
func processImports(t *testing.T, d *Importer, text string, commands ...desk.Command) {
	t.Helper()
	for _, c := range commands {
		if err := d.Store.(*desktest.Store).Admin(c); err != nil {
			t.Fatal(err)
		}
	}
	if err := NewWorker(d.Store, &singleBlob{text: text}, "n0", slog.New(slog.DiscardHandler)).processPending(t.Context()); err != nil {
		t.Fatal(err)
	}
}

func importExport(t *testing.T, d *Importer, kind desk.ImportKind, department, text string) {
	t.Helper()
	id := string(kind)
	if kind == desk.ImportedQuestions {
		importQuestions(t, d, id, text)
		return
	}

	set := &desk.SetImport{ID: id, Kind: kind, File: desktest.FileHash(text), Departments: []desk.FieldValue{{Value: department}}}
	processImports(t, d, text, set, &desk.BeginImport{ID: id})
}

func deskWithExports(t *testing.T, order []desk.ImportKind) *Importer {
	t.Helper()
	d := newQuestionDesk(t)
	for _, kind := range order {
		importExport(t, d, kind, "north", linkedExports[kind])
	}
	return d
}

func countedQuestions(t *testing.T, d *Importer) (all []string) {
	t.Helper()
	err := d.Store.View(t.Context(), desk.NodeActor("n0"), func(r desk.Reader) error {
		return r.EachQuestionStats(desk.StatsFilter{To: desktest.Start}, func(q desk.QuestionStats) error {
			if !q.FollowUp {
				all = append(all, fmt.Sprintf("%s %v %v answered=%t consultation=%t", q.Channel, q.Tags, q.Choices, q.Answered, q.Consultation))
			}
			return nil
		})
	})
	if err != nil {
		t.Fatal(err)
	}
	return all
}

func TestExportsJoinInAnyOrder(t *testing.T) {
	const c, k, q = desk.ImportedChats, desk.ImportedTickets, desk.ImportedQuestions
	want := []string{
		"chat [Building] [{who Student} {read 1}] answered=true consultation=false",
		"chat [Maps] [{read 4}] answered=true consultation=true",
		"imported [] [] answered=true consultation=false",
		"phone [Law] [{read 3}] answered=true consultation=false",
	}

	for _, order := range [][]desk.ImportKind{{c, k, q}, {c, q, k}, {k, c, q}, {k, q, c}, {q, c, k}, {q, k, c}} {
		d := deskWithExports(t, order)
		for i, kind := range order {
			if diff := cmp.Diff(want, countedQuestions(t, d)); diff != "" {
				t.Fatalf("%v, %d imported again (-want +got):\n%s", order, i, diff)
			}

			if kind == q {
				processImports(t, d, "", &desk.UndoQuestionImport{Import: string(kind)})
			} else {
				processImports(t, d, "", &desk.UndoImport{ID: string(kind)})
			}

			without := deskWithExports(t, slices.Concat(order[:i], order[i+1:]))
			if diff := cmp.Diff(countedQuestions(t, without), countedQuestions(t, d)); diff != "" {
				t.Fatalf("%v, %s undone (-want +got):\n%s", order, kind, diff)
			}
			importExport(t, d, kind, "north", linkedExports[kind])
		}
	}
}

func TestExportsOfOtherLibrariesAndYearsDoNotJoin(t *testing.T) {
	tickets := linkedExports[desk.ImportedTickets]
	for department, text := range map[string]string{"south": tickets, "north": strings.ReplaceAll(tickets, "2026", "2021")} {
		d := deskWithExports(t, []desk.ImportKind{desk.ImportedChats})
		importExport(t, d, desk.ImportedTickets, department, text)
		if got := countedQuestions(t, d); len(got) != 4 {
			t.Errorf("%s: got %q, want 4 questions", department, got)
		}
	}
}

func TestJoinsSpanPages(t *testing.T) {
	const n = 520
	chats := []string{"Chat ID,Timestamp,Initial Question"}
	questions := []string{"Chat ID,Date,Consultation"}
	for i := range n {
		chats = append(chats, fmt.Sprintf("%d,2026-08-14 10:00,Lift?", i+1))
		questions = append(questions, fmt.Sprintf("%d,2026-08-14 10:00,yes", i+1))
	}

	d := newQuestionDesk(t)
	importExport(t, d, desk.ImportedChats, "north", strings.Join(chats, "\n"))
	importQuestions(t, d, "1", strings.Join(questions, "\n"))
	if diff := cmp.Diff(slices.Repeat([]string{"chat [] [] answered=false consultation=true"}, n), countedQuestions(t, d)); diff != "" {
		t.Errorf("questions (-want +got):\n%s", diff)
	}
}

func TestUndoKeepsValuesOfOtherTransactions(t *testing.T) {
	d := deskWithExports(t, []desk.ImportKind{desk.ImportedChats})
	importQuestions(t, d, "1", "Id,Date,Topic,READ\n91,2026-08-14 10:03,Building,1")
	importQuestions(t, d, "2", "Id,Date,Topic,READ\n99,2026-08-14 10:09,Building,2\n99,2026-08-14 10:12,Building,2")

	for i, want := range []string{"chat [Building] [{who Student} {read 2}]", "chat [] [{who Student}]"} {
		processImports(t, d, "", &desk.UndoQuestionImport{Import: fmt.Sprint(i + 1)})
		if got := countedQuestions(t, d)[0]; !strings.HasPrefix(got, want) {
			t.Errorf("after undo %d: got %s, want %s", i+1, got, want)
		}
	}
}

func TestJoinedRowsAreRecognisedInAnotherFormat(t *testing.T) {
	const file = "Id,Date,Chat #\n91,2026-08-14,\n92,2026-08-14,42\n93,2026-08-14,77\n"
	d := deskWithExports(t, []desk.ImportKind{desk.ImportedChats})
	importQuestions(t, d, "1", file)
	if p := importQuestions(t, d, "2", strings.ReplaceAll(file, "2026-08-14", "14.08.2026")); p.New != 0 {
		t.Errorf("got %q, want no new question", p.Summary())
	}
}
