// SPDX-License-Identifier: Apache-2.0

package desk_test

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"refdesk/cluster/desk"
)

// newFieldStore returns a consortium whose department north has the READ scale, a free-text field
// and a pre-chat question.
func newFieldStore(t *testing.T) *testStore {
	s := newConsortium(t)
	connect(t, s, "nils")

	year := desk.CustomField{Name: "year", Choices: []string{"First", "Second"}}
	s.do(byAdmin, &desk.SetCustomField{Department: "north", Field: desk.ReadScalePreset()})
	s.do(byAdmin, &desk.SetCustomField{Department: "north", Field: desk.CustomField{Name: "course"}})
	s.do(byAdmin, &desk.SetCustomField{Department: "north", Field: year, PreChat: true})
	return s
}

func fieldValues(pairs ...string) (out []desk.FieldValue) {
	for pair := range slices.Chunk(pairs, 2) {
		out = append(out, desk.FieldValue{Name: pair[0], Value: pair[1]})
	}
	return out
}

func assertFieldValues(t *testing.T, of string, got []desk.FieldValue, pairs ...string) {
	t.Helper()
	if want := fieldValues(pairs...); !slices.Equal(got, want) {
		t.Errorf("%s: got fields %v, want %v", of, got, want)
	}
}

func TestStoredOptionSurvivesEdits(t *testing.T) {
	s := newFieldStore(t)
	edit := func(was, now string, options ...string) desk.Command {
		return &desk.SetCustomField{
			Department: "north",
			PreChat:    true,
			Field:      desk.CustomField{Name: "year", Choices: options},
			Renamed:    []desk.FormerChoice{{Was: was, Now: now}},
		}
	}

	for _, step := range []struct {
		name string
		do   desk.Command
		want string
	}{
		{"reorder", edit("First", "Second", "Second", "First"), "First"},
		{"rename", edit("First", "1st", "1st", "Second"), "1st"},
		{"rename again", edit("1st", "Year 1", "Year 1", "Second"), "Year 1"},
		{"remove the option", edit("", "", "Second"), "Year 1"},
		{"remove the field", &desk.RemoveCustomField{Department: "north", Name: "year"}, "Year 1"},
		{"restore as free text", edit("", ""), "Year 1"},
		{"offer it again", edit("", "", "First"), "First"},
	} {
		s.do(byAdmin, step.do)
		s.view(node, func(r desk.Reader) {
			d := must1(r.Department("north"))
			if got, ok := d.Choice(desk.FieldValue{Name: "year", Value: "First"}); got != step.want || !ok {
				t.Errorf("%s: got %q, %t, want %q, true", step.name, got, ok, step.want)
			}
			if _, ok := d.Choice(desk.FieldValue{Name: "year", Value: "typed"}); ok {
				t.Errorf("%s: free text counts as an option", step.name)
			}
		})
	}
}

func TestStaffFieldLimit(t *testing.T) {
	s := newFieldStore(t)
	field := func(name string) desk.Command {
		return &desk.SetCustomField{Department: "north", Field: desk.CustomField{Name: name}}
	}

	s.assertRefused(byAdmin, field("year"), desk.Invalid)
	for i := 2; i < desk.MaxStaffFields; i++ {
		s.do(byAdmin, field(fmt.Sprint("f", i)))
	}
	s.assertRefused(byAdmin, field("eleventh"), desk.Invalid)
}

func TestOnlyOptionsOutliveThePatron(t *testing.T) {
	for _, how := range []string{"retention", "erasure"} {
		t.Run(how, func(t *testing.T) {
			s := newFieldStore(t)
			nils := staffOf("nils")
			chat := s.do(desk.PatronActor("p"), &desk.OpenChat{
				ID: "1", Department: "north", Question: "?", Email: "ida@patron.example", Node: "n0",
				Answers: preChatValues("year", "First", "read", "6", "course", "forged"),
			}).Chat
			assertFieldValues(t, "new chat", s.chatNow(chat).Fields, "year", "First")

			s.do(nils, &desk.ClaimChat{Chat: chat})
			s.do(nils, &desk.PostChatMessage{Chat: chat, Kind: desk.TextMessage, Text: "Hello"})
			ticket := s.do(nils, &desk.OpenTicket{Chat: chat}).Ticket
			s.do(nils, &desk.CloseChat{Chat: chat, Fields: fieldValues("read", "2", "course", "Law")})
			s.do(nils, &desk.SetTicketFields{Ticket: ticket, Fields: fieldValues("read", "4", "course", "Art")})
			s.do(nils, &desk.SetTicketState{Ticket: ticket, State: desk.TicketClosed, NoAnswer: true})
			assertFieldValues(t, "closed chat", s.chatNow(chat).Fields, "year", "First", "course", "Law", "read", "4")

			if how == "erasure" {
				s.do(byAdmin, &desk.Erase{Chat: chat})
				finishErasures(t, s.Store, "ida@patron.example")
			} else {
				must(t, s.Advance(100*24*time.Hour))
				s.do(node, &desk.Expire{})
				s.assertRefused(nils, &desk.SetTicketFields{Ticket: ticket, Fields: fieldValues("course", "Art")}, desk.Invalid)
			}

			assertFieldValues(t, "chat", s.chatNow(chat).Fields, "year", "First", "read", "4")
			s.view(node, func(r desk.Reader) {
				assertFieldValues(t, "ticket", must1(r.Ticket(ticket)).Fields, "year", "First", "read", "4")
			})
		})
	}
}

func TestRecordQuestionRefusesInvalidInput(t *testing.T) {
	s := newFieldStore(t)
	for _, x := range []desk.RecordQuestion{
		{Tag: "Ida's fines"},
		{Location: "Ida's office"},
		{At: s.Now().Add(time.Hour)},
		{At: 1},
		{QuestionDetails: desk.QuestionDetails{Fields: fieldValues("course", "Law")}},
		{QuestionDetails: desk.QuestionDetails{Fields: fieldValues("read", "7")}},
		{QuestionDetails: desk.QuestionDetails{Spent: 9}},
	} {
		x.Department = "north"
		x.Channel = desk.ChannelDesk
		s.assertRefused(staffOf("nils"), &x, desk.Invalid)
	}
}

func TestRecordedQuestionsAreDepartmentHistory(t *testing.T) {
	s := newTestStore(t)
	s.do(byAdmin, &desk.SetDepartment{Department: desk.Department{ID: "maps", Name: "Maps"}})

	record := &desk.RecordQuestion{Department: "maps", Channel: desk.ChannelDesk}
	s.do(byAdmin, record)
	s.assertRefused(byAdmin, &desk.DeleteDepartment{ID: "maps"}, desk.Conflict)

	s.do(byAdmin, &desk.ArchiveDepartment{ID: "maps", Archived: true})
	s.assertRefused(byAdmin, record, desk.Invalid)
}

func TestTicketFollowsUpRecordedQuestion(t *testing.T) {
	s := newFieldStore(t)
	nils := staffOf("nils")
	id := s.do(nils, &desk.RecordQuestion{Department: "north", Channel: desk.ChannelPhone}).Value
	ticket := s.do(nils, &desk.OpenTicket{Department: "north", Subject: "Maps", Question: id}).Ticket
	s.do(nils, &desk.SetQuestionDetails{ID: id, QuestionDetails: desk.QuestionDetails{Fields: fieldValues("read", "3")}})

	assertLinked := func(want string) {
		s.view(nils, func(r desk.Reader) {
			got := must1(r.Ticket(ticket))
			assertFieldValues(t, "ticket", got.Fields, "read", "3")
			if got.Question != want {
				t.Errorf("got question %q, want %q", got.Question, want)
			}
		})
	}

	assertLinked(id)
	s.do(nils, &desk.DeleteQuestion{ID: id})
	assertLinked("")
}

func TestRedactedWordIsRemovedFromFreeTextFields(t *testing.T) {
	s := newFieldStore(t)
	nils := staffOf("nils")
	chat := s.do(desk.PatronActor("p"), &desk.OpenChat{
		ID: "1", Department: "north", Question: "I take First Aid", Email: "ida@patron.example", Node: "n0",
		Answers: preChatValues("year", "First"),
	}).Chat
	s.do(nils, &desk.ClaimChat{Chat: chat})
	s.do(nils, &desk.TagChat{Chat: chat, Fields: fieldValues("course", "First Aid")})
	ticket := s.do(nils, &desk.OpenTicket{Chat: chat}).Ticket
	s.do(nils, &desk.SetTicketFields{Ticket: ticket, Fields: fieldValues("course", "First Aid")})

	s.do(nils, &desk.RedactChatMessage{Chat: chat, Word: "First"})
	assertFieldValues(t, "chat", s.chatNow(chat).Fields, "year", "First", "course", "[redacted] Aid")
	assertFieldValues(t, "ticket", s.ticketNumber(ticket).Fields, "year", "First", "course", "[redacted] Aid")
}

func preChatValues(pairs ...string) (answers [desk.MaxPreChatQuestions]desk.FieldValue) {
	copy(answers[:], fieldValues(pairs...))
	return answers
}
