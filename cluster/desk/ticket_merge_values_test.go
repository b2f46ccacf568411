// SPDX-License-Identifier: Apache-2.0

package desk_test

import (
	"fmt"
	"testing"

	"refdesk/cluster/desk"
)

func TestMergeCarriesTagsAndFields(t *testing.T) {
	const bea = "bea@patron.test"
	merge := &desk.MergeTickets{Ticket: 1, Into: 2}
	mergeOn := &desk.MergeTickets{Ticket: 2, Into: 3}
	unmerge := &desk.UnmergeTicket{Ticket: 1}
	setCard := &desk.SetTicketFields{Ticket: 2, Fields: []desk.FieldValue{{Name: "card", Value: "B2"}}}

	for name, tc := range map[string]struct {
		target   string // the patron of tickets 2 and 3
		commands []desk.Command
		want     string // tags and fields of the ticket that 2 leads to
	}{
		"same patron":           {bea, []desk.Command{merge}, "[fees maps] [{group Student} {card A1}]"},
		"other patron":          {"col@patron.test", []desk.Command{merge}, "[fees maps] [{group Student}]"},
		"own value wins":        {bea, []desk.Command{setCard, merge}, "[fees maps] [{card B2} {group Student}]"},
		"unmerged":              {bea, []desk.Command{merge, unmerge}, "[fees] []"},
		"edited, then unmerged": {bea, []desk.Command{merge, setCard, unmerge}, "[fees] [{card B2}]"},
		"chain":                 {bea, []desk.Command{merge, mergeOn}, "[fees maps] [{group Student} {card A1}]"},
		"unmerged from a chain": {bea, []desk.Command{merge, mergeOn, unmerge}, "[fees] []"},
	} {
		t.Run(name, func(t *testing.T) {
			s := newTestStore(t)
			must(t, s.Admin(&desk.SetDepartment{Department: desk.Department{
				ID: "reference", Name: "Reference", Default: true,
				Fields: []desk.CustomField{{Name: "group", Choices: []string{"Student", "Staff"}}, {Name: "card"}},
			}}))
			for _, email := range []string{bea, tc.target, tc.target} {
				s.do(ana, &desk.OpenTicket{Department: "reference", Subject: "Atlas", Email: email})
			}
			s.do(ana, &desk.TagTicket{Ticket: 1, Tags: []string{"maps", "fees"}})
			s.do(ana, &desk.TagTicket{Ticket: 2, Tags: []string{"fees"}})
			s.do(ana, &desk.SetTicketFields{Ticket: 1, Fields: []desk.FieldValue{{Name: "group", Value: "Student"}, {Name: "card", Value: "A1"}}})

			for _, c := range tc.commands {
				s.do(ana, c)
			}
			s.view(ana, func(r desk.Reader) {
				ticket, err := r.Ticket(2)
				must(t, err)
				if got := fmt.Sprint(ticket.Tags, ticket.Fields); got != tc.want {
					t.Errorf("got %s, want %s", got, tc.want)
				}
			})
		})
	}
}
