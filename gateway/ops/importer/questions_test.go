// SPDX-License-Identifier: Apache-2.0

package importer

import (
	"context"
	"fmt"
	"math"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"pgregory.net/rapid"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/desktest"
	"refdesk/gateway/format/sheet"
)

const transactions = `Id,Date,Time,Question,Answer,Entered By,Location,Communication,Question Type,Patron Type,Duration,READ,Ticket #,Chat #
1,2026-03-02,09:15:00,Ida's fines,Paid,nils,Foyer,In Person,BORROWING,student,1-5 minutes,2,,
2,2026-03-02,10:00:00,Thesis,,A Stranger,foyer,Zoom,Research Consultation,Martian,30+ min,0,0,0
2,2026-03-02,10:00:00,Thesis,,A Stranger,foyer,Zoom,Research Consultation,Martian,30+ min,0,0,0
3,2026-03-03,11:00:00,Chatted,,nils,,Chat,,,,3,0,77
4,2099-01-01,11:00:00,Early,,nils,,Phone,,,,,,
`

func newQuestionDesk(t *testing.T) *Importer {
	s := desktest.NewCurrentStore()
	patronType := desk.CustomField{Name: "who", Label: "Patron type", Choices: []string{"Student"}}
	for _, err := range []error{
		s.Consortium(),
		s.Admin(&desk.SetCustomField{Department: "north", Field: desk.ReadScalePreset()}),
		s.Admin(&desk.SetCustomField{Department: "north", Field: patronType}),
	} {
		if err != nil {
			t.Fatal(err)
		}
	}

	nora := desk.StaffActor("nora", "")
	return &Importer{Store: s, Actor: nora, Do: func(ctx context.Context, c desk.Command) (desk.Result, error) {
		return s.Do(ctx, desk.Request{Actor: nora, Command: c})
	}}
}

func importQuestions(t *testing.T, d *Importer, id, text string) *Plan {
	t.Helper()
	f := &File{Import: desk.Import{ID: id, At: desktest.Start}, Body: strings.NewReader(text)}
	p, err := d.Plan(t.Context(), desk.ImportedQuestions, f)
	if err == nil {
		err = p.Apply(t.Context(), d, func(int, int) {})
	}
	if err != nil {
		t.Fatal(err)
	}
	return p
}

func storedQuestions(t *testing.T, d *Importer) []string {
	t.Helper()
	all, err := desk.Get(t.Context(), d.Store, d.Actor, func(r desk.Reader) (out []string) {
		for q := range r.RecordedQuestions("north", 0, math.MaxInt64) {
			out = append(out, fmt.Sprint([]any{q.Channel, q.Tag, q.Location, q.Fields, q.Spent.Label(), q.Consultation, q.By}))
		}
		return out
	})
	if err != nil {
		t.Fatal(err)
	}
	return all
}

func TestImportQuestions(t *testing.T) {
	d := newQuestionDesk(t)
	p := importQuestions(t, d, "1", transactions)
	for _, want := range []string{"Martian", "twice", "chat or ticket number", "future"} {
		if got := fmt.Sprint(p.Remarks); !strings.Contains(got, want) {
			t.Errorf("got remarks %s, want one about %q", got, want)
		}
	}

	if p := importQuestions(t, d, "2", transactions); p.New != 0 || p.Same != 3 || p.Skipped != 2 {
		t.Errorf("second import: got %q, want 0 new, 3 recorded, 2 left out", p.Summary())
	}

	// Identical rows without IDs are separate questions, and need several batches to undo.
	importQuestions(t, d, "3", "Date,Topic\n"+strings.Repeat("2026-04-01,maps\n", 2*desk.QuestionBatchSize))
	if got, want := len(storedQuestions(t, d)), 2+2*desk.QuestionBatchSize; got != want {
		t.Errorf("got %d questions, want %d", got, want)
	}
	if _, err := d.Undo(t.Context(), desk.ImportedQuestions, AppliedImport{ID: "3"}); err != nil {
		t.Fatal(err)
	}

	want := []string{
		"[desk borrowing Foyer [{read 2} {who Student}] Under 5 min false nils]",
		"[video Research Consultation Foyer [] Over 15 min true ]",
	}
	if diff := cmp.Diff(want, storedQuestions(t, d)); diff != "" {
		t.Errorf("questions (-want +got):\n%s", diff)
	}
}

func TestImportQuestionsRejectsFile(t *testing.T) {
	var freeText strings.Builder
	for i := range maxCategories + 1 {
		fmt.Fprintf(&freeText, "2026-04-01,Patron %d called\n", i)
	}

	for want, text := range map[string]string{
		"free text":      "Date,Topic\n" + freeText.String(),
		"no date column": "Topic,Location\nmaps,Foyer\n",
		"3 February":     "Date,Time\n3/2/2026,9:00\n",
	} {
		f := &File{Import: desk.Import{At: desktest.Start}, Body: strings.NewReader(text)}
		_, err := newQuestionDesk(t).Plan(t.Context(), desk.ImportedQuestions, f)
		if err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("got %v, want an error with %q", err, want)
		}
	}
}

func TestParseTimeSpent(t *testing.T) {
	for want, texts := range map[desk.TimeSpent][]string{
		0:                    {"", "brief", "2 sessions"},
		desk.TimeSpentShort:  {"1-5 minutes", "< 5", "90 seconds"},
		desk.TimeSpentMedium: {"6 to 10 min", "15", "6 min 30 sec", ".1 hours", "0,2 h", "1/4 hour"},
		desk.TimeSpentLong:   {"15+ minutes", "15 or more", "1-2 hours", "0.5 hr", "1 Stunde", "0h30", "1,200 sec", "½ hour"},
	} {
		for _, text := range append(texts, want.Label()) {
			if got := parseTimeSpent(text, ""); got != want {
				t.Errorf("%q: got %q, want %q", text, got.Label(), want.Label())
			}
		}
	}

	rapid.Check(t, func(t *rapid.T) {
		minutes := rapid.IntRange(0, 59).Draw(t, "minutes")
		format := rapid.SampledFrom([]string{"%dm", "%d Minutes", "0:%02d", "00:%02d:00"}).Draw(t, "format")
		if got, want := parseTimeSpent(fmt.Sprintf(format, minutes), ""), parseTimeSpent(fmt.Sprint(minutes), ""); got != want {
			t.Errorf("got %q, want %q", got.Label(), want.Label())
		}
	})
}

func FuzzQuestionFile(f *testing.F) {
	f.Add(transactions)
	f.Add("Time,Fields\n2026-03-02T09:15:00Z,\"read: 3, a: \"\n")
	f.Fuzz(func(t *testing.T, text string) {
		d := &desk.Department{Fields: []desk.CustomField{desk.ReadScalePreset()}}
		file := newQuestionFile(&desk.Import{At: desktest.Start}, d, nil)
		if file.read(strings.NewReader(text), sheet.Overrides{}) != nil {
			return
		}

		for _, q := range file.questions {
			if q.At <= 0 || q.At > desktest.Start || q.Channel.Label() == "" || len(q.Tag) > 64 {
				t.Errorf("got %+v, want a question that the desk accepts", q)
			}
		}
	})
}
