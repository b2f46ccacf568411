// SPDX-License-Identifier: Apache-2.0

package desk_test

import (
	"slices"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/desktest"
)

func operatorIn(account string, departments ...string) *desk.SetStaff {
	return &desk.SetStaff{Staff: desk.Staff{
		Account: account, Name: account, PublicName: account, Role: desk.RoleOperator, Departments: departments,
	}}
}

func (s *testStore) assertAssignee(when string, number uint64, want string) {
	s.t.Helper()
	s.view(byAdmin, func(r desk.Reader) {
		if ticket, err := r.Ticket(number); err != nil || ticket.Assignee != want {
			s.t.Errorf("%s: got %+v, %v, want assignee %q", when, ticket, err, want)
		}
	})
}

func (s *testStore) assertUnstaffed(when string, want ...desk.UnstaffedQueue) {
	s.t.Helper()
	s.view(byAdmin, func(r desk.Reader) {
		if got := r.UnstaffedQueues(); !slices.Equal(got, want) {
			s.t.Errorf("%s: got unstaffed queues %v, want %v", when, got, want)
		}
	})
}

func linkReport(department string) *desk.AskQuestion {
	return &desk.AskQuestion{
		ID: "1", Department: department, Question: "It fails", Email: miaAddress, Answers: fieldValues("problem", "Link"),
	}
}

func routedQueue(assignee string) *desk.SetDepartment {
	return &desk.SetDepartment{Department: desk.Department{ID: "links", Name: "Links", Questions: []desk.CustomField{{
		Name: "problem", Choices: []string{"Link"}, Routes: []desk.OptionRoute{{Option: "Link", Assignee: assignee}},
	}}}}
}

func TestRouteSkipsAssigneeWhileInAnotherDepartment(t *testing.T) {
	s := newConsortium(t)
	s.do(byAdmin, routedQueue("nils"))
	s.assertAssignee("an outside specialist", s.do(desk.Actor{}, linkReport("links")).Ticket, "nils")

	s.do(byAdmin, operatorIn("nils", "links"))
	move := operatorIn("nils", "north")
	s.view(byAdmin, func(r desk.Reader) {
		want := desk.DepartureImpact{Unstaffed: []string{"Links"}, Routes: []string{"Links"}}
		if diff := cmp.Diff(want, r.StaffDeparture(&move.Staff)); diff != "" {
			t.Errorf("effects of the move (-want +got):\n%s", diff)
		}
	})
	s.do(byAdmin, move)
	s.assertAssignee("after moving", s.do(desk.Actor{}, linkReport("links")).Ticket, "")

	s.do(byAdmin, operatorIn("nils", "links"))
	s.assertAssignee("after returning", s.do(desk.Actor{}, linkReport("links")).Ticket, "nils")
}

func TestUnstaffedQueueIsReported(t *testing.T) {
	for name, departure := range map[string]desk.Command{
		"disabled": &desk.DisableStaff{Account: "ida"},
		"moved":    operatorIn("ida", "north"),
	} {
		s := newConsortium(t)
		s.do(byAdmin, routedQueue(""))
		s.assertUnstaffed("a new department")

		s.do(byAdmin, operatorIn("ida", "links"))
		s.do(byAdmin, departure)
		s.assertUnstaffed(name, desk.UnstaffedQueue{Department: "links", Name: "Links"})

		s.do(desk.Actor{}, linkReport("links"))
		s.assertUnstaffed(name, desk.UnstaffedQueue{Department: "links", Name: "Links", Waiting: 1})

		s.do(byAdmin, operatorIn("ida", "links"))
		s.assertUnstaffed("after returning")
	}
}

func TestMovingToAnotherLibraryReturnsTickets(t *testing.T) {
	s := newConsortium(t)
	n := s.do(desk.Actor{}, linkReport("north")).Ticket
	s.do(byAdmin, &desk.AssignTicket{Ticket: n, To: "nils"})

	s.do(byAdmin, operatorIn("nils", "south"))
	s.assertAssignee("at a partner", n, "nils")
	s.do(byAdmin, operatorIn("nils", "east"))
	s.assertAssignee("at another library", n, "")
}

func TestRemovedLibraryTakesNoFormQuestions(t *testing.T) {
	s := newConsortium(t)
	east := s.library("east")
	s.assertRefused(byAdmin, &desk.ArchiveDepartment{ID: "east", Archived: true}, desk.Conflict)

	s.do(byAdmin, &desk.RemoveLibrary{ID: "east"})
	s.assertRefused(desk.Actor{}, linkReport("east"), desk.NotFound)
	s.do(byAdmin, &desk.ArchiveDepartment{ID: "east", Archived: true})
	s.do(byAdmin, &desk.DisableStaff{Account: "eve"})
	s.do(byAdmin, &desk.DisableStaff{Account: "emil"})
	s.assertUnstaffed("after winding down")

	s.ingest(miaAddress, "east")
	s.assertUnstaffed("after an email", desk.UnstaffedQueue{Department: "east", Name: "East desk", Waiting: 1})

	s.do(byAdmin, &desk.SetLibrary{Library: east})
	s.do(byAdmin, &desk.ArchiveDepartment{ID: "east"})
	s.do(desk.Actor{}, linkReport("east"))
}

func TestImportedOpenTicketNeedsActiveOwner(t *testing.T) {
	s := &testStore{Store: desktest.NewCurrentStore(), t: t}
	must(t, s.Consortium())

	s.do(byAdmin, &desk.DisableStaff{Account: "nils"})
	s.do(byAdmin, &desk.SetImport{ID: "1", Kind: desk.ImportedTickets, File: desktest.FileHash("tickets")})
	s.do(byAdmin, &desk.BeginImport{ID: "1"})
	s.do(node, &desk.ReserveImport{ID: "1", Count: 3})

	opened := s.Now().Add(-time.Hour)
	for i, owner := range []string{"Pat Gone", "nils", "nora"} {
		s.do(node, &desk.ImportConversation{
			Import:       "1",
			At:           uint64(i),
			Last:         true,
			Messages:     []desk.ImportedMessage{{At: opened, From: desk.FromPatron, Text: "Hello?"}},
			Conversation: desk.Conversation{Department: "north", Opened: opened, State: desk.TicketOpen, Staff: owner},
		})
	}

	for i, want := range []string{"", "", "nora"} {
		s.assertAssignee("imported", uint64(i+1), want)
	}
}

func TestShiftsAreSkippedDuringDeparture(t *testing.T) {
	for name, change := range map[string]struct{ leave, undo desk.Command }{
		"disabled": {&desk.DisableStaff{Account: "ida"}, operatorIn("ida", "links")},
		"moved":    {operatorIn("ida", "maps"), operatorIn("ida", "links")},
		"archived": {&desk.ArchiveDepartment{ID: "links", Archived: true}, &desk.ArchiveDepartment{ID: "links"}},
	} {
		s := newConsortium(t)
		s.do(byAdmin, routedQueue(""))
		s.do(byAdmin, &desk.SetDepartment{Department: desk.Department{ID: "maps", Name: "Maps"}})
		s.do(byAdmin, operatorIn("ida", "links"))

		hour := desk.Interval{From: s.Now(), To: s.Now().Add(time.Hour)}
		s.do(node, &desk.SetCalendar{Calendar: desk.Calendar{
			Department: "links", Open: []desk.Interval{hour}, Shifts: []desk.ShiftInterval{{Staff: "ida", Interval: hour}},
		}})

		assertOn := func(want bool) {
			s.view(byAdmin, func(r desk.Reader) {
				if c, err := r.Calendar("links"); err != nil || c.On("ida", s.Now()) != want {
					t.Errorf("%s: got calendar %+v, %v, want on shift = %t", name, c, err, want)
				}
			})
		}
		s.do(byAdmin, change.leave)
		assertOn(false)
		s.do(byAdmin, change.undo)
		assertOn(true)
	}
}

func TestAPITicketFollowsSuccessor(t *testing.T) {
	s := newShift(t)
	s.do(byAdmin, addCatalogueKey("digital"))
	s.do(byAdmin, &desk.ArchiveDepartment{ID: "digital", Archived: true})

	n := s.do(byCatalogue, submission("digital")).Ticket
	if got := s.ticketNumber(n).Department; got != "reference" {
		t.Errorf("department = %q, want reference", got)
	}
}
