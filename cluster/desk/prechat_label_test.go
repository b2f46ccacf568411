// SPDX-License-Identifier: Apache-2.0

package desk_test

import (
	"fmt"
	"strings"
	"testing"

	"refdesk/cluster/desk"
)

func TestNameAnswerIsMaskedWhateverItsLabel(t *testing.T) {
	nameField := func(label string) desk.Command {
		field := desk.ClosingField{Name: "who", Label: label, HoldsName: desk.NameYes}
		return &desk.SetCustomField{Department: "reference", PreChat: true, Field: field}
	}
	transfer := &desk.AssignTicket{Ticket: 1, Department: "digital"}

	for _, label := range []string{"Child", "Child:", "Who is it for?", "A gift? For whom?", "Pour qui ?", "给谁？"} {
		for i, tc := range []struct {
			askedAt uint64
			then    []desk.Command
		}{
			{8, nil},
			{8, []desk.Command{transfer}},
			{desk.Level, nil},
			{desk.Level, []desk.Command{nameField("Reader")}},
		} {
			t.Run(fmt.Sprint(label, i), func(t *testing.T) {
				s := newStoreAtLevel(t, tc.askedAt)
				s.do(byAdmin, nameField(label))
				answers := []string{desk.Labelled(label, "Quill, Tova"), "Kiran", desk.Labelled("Which database?", "Scopus")}
				s.do(desk.PatronActor("token"), &desk.AskQuestion{
					ID: "1", Department: "reference", Email: "reader@patron.test", FieldLines: 3,
					Question: "Tova and Kiran need Scopus, says Quill\n\n" + strings.Join(answers, "\n"),
				})

				for _, c := range tc.then {
					s.do(byAdmin, c)
				}
				s.do(byAdmin, &desk.RaiseLevel{Level: desk.Level})
				s.do(byAdmin, &desk.SetTicketState{Ticket: 1, State: desk.TicketClosed, NoAnswer: true})
				passRetentionPeriod(t, s)
				s.assertWordsStored(true, "[masked] and [masked] need Scopus, says [masked]")
			})
		}
	}
}
