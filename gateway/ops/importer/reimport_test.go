// SPDX-License-Identifier: Apache-2.0

package importer

import (
	"context"
	"log/slog"
	"reflect"
	"slices"
	"strings"
	"testing"
	"time"

	"pgregory.net/rapid"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/desktest"
	"refdesk/gateway/format/sheet"
	"refdesk/gateway/ops/faqops"
)

// reimportDesk is a desk on which an admin imports, as the CLI does, and a lead edits.
type reimportDesk struct {
	*Importer
	t     rapid.TB
	store *desktest.Store

	columns    []desk.FieldValue // the user's choices
	dayFirst   bool
	monthFirst bool

	askUnanswered bool // otherwise, unanswered tickets without a status are imported as closed
}

func newReimportDesk(t rapid.TB, level uint64) *reimportDesk {
	s := desktest.NewStoreAt(level)
	d := &reimportDesk{t: t, store: s, Importer: &Importer{Store: s, Actor: desk.Actor{Kind: desk.AdminKind}, Patrons: &fakePatrons{}}}
	d.Do = func(ctx context.Context, c desk.Command) (desk.Result, error) {
		return s.Do(ctx, desk.Request{Actor: d.Actor, Command: c})
	}
	d.check(s.ConsortiumAt(level))
	return d
}

// mapColumns sets the choices for the next imports, as in "Heading=field;Other=".
func (d *reimportDesk) mapColumns(choices string) {
	d.columns = nil
	for choice := range strings.SplitSeq(choices, ";") {
		if heading, field, ok := strings.Cut(choice, "="); ok {
			d.columns = append(d.columns, desk.FieldValue{Name: heading, Value: field})
		}
	}
}

func (d *reimportDesk) check(err error) {
	d.t.Helper()
	if err != nil {
		d.t.Fatal(err)
	}
}

func (d *reimportDesk) plan(kind desk.ImportKind, text string) *Plan {
	d.t.Helper()
	i := desk.Import{Kind: kind, Columns: d.columns, File: desktest.FileHash(text), At: d.store.Now(), Departments: []desk.FieldValue{{Value: "north"}}}
	i.ID = NewID(i.At.Std())
	if !d.askUnanswered {
		i.Columns = append(slices.Clone(i.Columns), desk.FieldValue{Name: sheet.AnswerKey("unanswered"), Value: "closed"})
	}
	i.DayFirst = d.dayFirst
	i.MonthFirst = d.monthFirst
	p, err := d.Plan(context.Background(), kind, &File{Import: i, Body: strings.NewReader(text)})
	d.check(err)
	return p
}

func (d *reimportDesk) importFile(kind desk.ImportKind, text string) *Plan {
	d.t.Helper()
	ctx := context.Background()
	p := d.plan(kind, text)
	d.check(p.Apply(ctx, d.Importer, func(int, int) {}))
	d.check(NewWorker(d.store, &singleBlob{text: text}, "n0", slog.New(slog.DiscardHandler)).processPending(ctx))
	d.check(d.store.Advance(time.Minute))
	return p
}

func (d *reimportDesk) doAsLead(c desk.Command) {
	d.t.Helper()
	_, err := d.store.Do(context.Background(), desk.Request{Actor: desk.StaffActor("nora", ""), Command: c})
	d.check(err)
}

// deskContents is everything that imports write.
type deskContents struct {
	FAQs      []*desk.FAQ
	Staff     []*desk.Staff
	Replies   []*desk.SavedReply
	Questions []*desk.RecordedQuestion
	Chats     []*desk.Chat
	Tickets   []*desk.Ticket
	Patrons   string
}

func (d *reimportDesk) contents() (c deskContents) {
	c.Patrons = d.Patrons.(*fakePatrons).file
	d.check(d.view(context.Background(), func(r desk.Reader) (err error) {
		c.FAQs = r.FAQs()
		c.Staff = r.StaffList()
		c.Questions = slices.Collect(r.RecordedQuestions("north", 0, d.store.Now()))
		for n := range uint64(30) {
			if chat, err := r.Chat(n); err == nil {
				c.Chats = append(c.Chats, chat)
			} else if ticket, err := r.Ticket(n); err == nil {
				c.Tickets = append(c.Tickets, ticket)
			}
		}
		c.Replies, err = r.SavedReplies("")
		return err
	}))
	return c
}

// drawTable generates a file from columns of the form "Heading:value|value". A heading that starts with
// "?" is optional.
func drawTable(t *rapid.T, columns []string) (text string, has map[string]bool) {
	has = map[string]bool{}
	rows := make([][]string, rapid.IntRange(2, 6).Draw(t, "lines"))
	for _, column := range columns {
		column, optional := strings.CutPrefix(column, "?")
		heading, values, _ := strings.Cut(column, ":")
		if optional && !rapid.Bool().Draw(t, heading) {
			continue
		}

		has[heading] = true
		rows[0] = append(rows[0], heading)
		for i := 1; i < len(rows); i++ {
			rows[i] = append(rows[i], rapid.SampledFrom(strings.Split(values, "|")).Draw(t, heading))
		}
	}

	for _, row := range rows {
		text += strings.Join(row, ",") + "\n"
	}
	return text, has
}

// editOutsideFile changes every imported record in fields for which the file has no column.
func (d *reimportDesk) editOutsideFile(t *rapid.T, has map[string]bool) {
	c := d.contents()
	for _, q := range c.FAQs {
		states := []desk.FAQState{q.State, desk.FAQDraft, desk.FAQStaffOnly} // a withdrawal outlasts even a status
		d.doAsLead(&desk.SetFAQ{FAQ: faqops.Patch{
			Also:     onlyIf(!has["Keywords"], []string{"in other words"}),
			Topics:   onlyIf(!has["Topics"], []string{"Edited"}),
			Language: onlyIf(!has["Language"], "de"),
			Owner:    new("nils"),
			State:    new(rapid.SampledFrom(states).Draw(t, "state")),
		}.Apply(*q)})
	}
	for _, s := range c.Staff {
		s.PublicName = "Edited"
		d.check(d.store.Admin(&desk.SetStaff{Staff: *s}))
	}
	for _, reply := range c.Replies {
		reply.Holding = true
		d.check(d.store.Admin(&desk.SetSavedReply{SavedReply: *reply}))
	}
	for _, q := range c.Questions {
		d.doAsLead(&desk.SetQuestionDetails{ID: q.ID, QuestionDetails: desk.QuestionDetails{Spent: desk.TimeSpentLong}})
	}
	for _, chat := range c.Chats {
		d.doAsLead(&desk.TagChat{Chat: chat.Number, Tags: []string{"edited"}})
	}
	for _, ticket := range c.Tickets {
		d.doAsLead(&desk.TagTicket{Ticket: ticket.Number, Tags: []string{"edited"}})
	}
}

func TestImportingAgainKeepsEdits(t *testing.T) {
	const (
		dates  = "Date:2026-09-01|2026-09-01 10:00|2026-09-02 11:30:15"
		names  = "Name:Ida Fenn|Tom Reed"
		emails = "Email:ida@a.test|ida@b.test|tom@a.test"
		area   = "?Area:East|West"
		ids    = "?ID:1|2|3|"
	)

	for kind, columns := range map[desk.ImportKind][]string{
		desk.ImportedFAQs: {
			"Question:Hours?|Hours!|Hours 2|New", `Answer:Nine.|<p>Ten.</p>|\\a\b`, "Library:north", ids, area,
			"?URL:https://a.test/faq/1|https://b.test/faq/1|", "?Slug:hours|new|", "?Status:Published|Draft|",
			"?Keywords:open|", "?Topics:Visits|", "?Language:en|",
		},
		desk.ImportedStaff:        {names, "?" + emails, "?Role:Agent|Lead", area},
		desk.ImportedSavedReplies: {"Name:hello|bye", "Text:Hello.|Goodbye.", area},
		desk.ImportedPatrons:      {names, emails, area},
		desk.ImportedQuestions:    {dates, ids, "?Method:Virtual|Phone|", "?Topic:Maps|Fees", area},
		desk.ImportedChats:        {dates, ids, "?" + names, "Question:Maps?|Fees?", "Answer:Yes.|No.", area},
		desk.ImportedTickets:      {dates, ids, "?" + emails, "Question:Maps?|Fees?", "?Status:Open|Closed|On hold", area},
	} {
		t.Run(string(kind), rapid.MakeCheck(func(t *rapid.T) {
			d := newReimportDesk(t, desk.Level)
			d.answerDoubt("library", "north")
			file, has := drawTable(t, columns)
			empty := d.contents()
			d.importFile(kind, file)
			if reflect.DeepEqual(d.contents(), empty) {
				t.Fatalf("the first import added nothing:\n%s", file)
			}

			d.editOutsideFile(t, has)
			want := d.contents()
			p := d.importFile(kind, file)
			if !reflect.DeepEqual(d.contents(), want) || p.Same == 0 || strings.Contains(p.Summary(), "waiting") {
				t.Fatalf("second import: got %s %v, want no change\n%s", p.Summary(), p.Rows, file)
			}
		}))
	}
}

func TestOverlappingFileAddsOnlyNewConversations(t *testing.T) {
	const first = "ID,Date,Name,Question\n1,2026-09-01,Ida,Maps?\n,2026-09-01,Tom,Fees?\n,2026-09-01,Tom,Fees?\n"
	d := newReimportDesk(t, desk.Level)
	d.importFile(desk.ImportedChats, first)

	second := first + "1,2026-09-01,Ida,Keys?\n,2026-09-01,Eva,Fees?\n"
	d.assertAsks(desk.ImportedChats, second, "changed")
	d.answer("changed", "skip")
	p := d.importFile(desk.ImportedChats, second)
	if got := len(d.contents().Chats); got != 4 || !strings.Contains(p.Summary(), "Imported before, and not added again: 3.") {
		t.Errorf("got %d chats and %q, want 4 and 3 repeats", got, p.Summary())
	}
}
