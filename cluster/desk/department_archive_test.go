// SPDX-License-Identifier: Apache-2.0

package desk_test

import (
	"errors"
	"testing"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/desktest"
)

func plainDepartment(id string) *desk.SetDepartment {
	return &desk.SetDepartment{Department: desk.Department{ID: id, Name: id}}
}

// newAnnexStore returns a desk with the departments main (the default), annex and annex2.
func newAnnexStore(t *testing.T) *desktest.Store {
	t.Helper()
	s := desktest.NewCurrentStore()
	for _, id := range []string{"main", "annex", "annex2"} {
		must(t, s.Admin(plainDepartment(id)))
	}
	return s
}

func assertAdminRefused(t *testing.T, s *desktest.Store, c desk.Command, code desk.ErrorCode, field string) {
	t.Helper()
	want := &desk.Error{Code: code, Field: field}
	if err := s.Admin(c); !errors.Is(err, want) {
		t.Errorf("%T: got %v, want %v", c, err, want)
	}
}

func TestArchiveDepartment(t *testing.T) {
	s := newAnnexStore(t)
	assertAnnex := func(wantIntake string, wantReason desk.ClosedReason) {
		t.Helper()
		must(t, s.View(t.Context(), byAdmin, func(r desk.Reader) error {
			d, err := r.Department("annex")
			must(t, err)
			if got := r.IntakeDepartment("annex"); got != wantIntake {
				t.Errorf("got intake department %q, want %q", got, wantIntake)
			}
			if got := r.ClosedReason(d, s.Now()); got != wantReason {
				t.Errorf("got reason %q, want %q", got, wantReason)
			}
			return nil
		}))
	}

	assertAdminRefused(t, s, &desk.ArchiveDepartment{ID: "main", Archived: true}, desk.Conflict, desk.DepartmentIsDefault)
	must(t, s.Admin(&desk.ArchiveDepartment{ID: "annex", Archived: true}))
	must(t, s.Admin(plainDepartment("annex"))) // an edit does not unarchive it
	assertAnnex("main", desk.ClosedArchived)

	makeDefault := plainDepartment("annex")
	makeDefault.Department.Default = true
	assertAdminRefused(t, s, makeDefault, desk.Invalid, desk.FieldArchived)

	// Questions stay within the library.
	east := desk.Library{ID: "east", Name: "East", Departments: []string{"annex", "annex2"}}
	must(t, s.Admin(&desk.SetLibrary{Library: east}))
	assertAnnex("annex2", desk.ClosedArchived)
	assertAdminRefused(t, s, &desk.ArchiveDepartment{ID: "annex2", Archived: true}, desk.Conflict, desk.DepartmentIsLast)

	must(t, s.Admin(&desk.ArchiveDepartment{ID: "annex"}))
	assertAnnex("annex", desk.ClosedNoHours)
}

func TestDeleteDepartmentInUse(t *testing.T) {
	annex := []string{"annex"}
	for field, use := range map[string]desk.Command{
		desk.DepartmentIsDefault:   &desk.SetDepartment{Department: desk.Department{ID: "annex", Name: "A", Default: true}},
		desk.DepartmentHelpsOthers: &desk.SetDepartment{Department: desk.Department{ID: "law", Name: "L", AnsweredBy: annex}},
		desk.DepartmentInLibrary:   &desk.SetLibrary{Library: desk.Library{ID: "east", Name: "East", Departments: annex}},
		desk.DepartmentHasStaff: &desk.SetStaff{Staff: desk.Staff{
			Account: "eli", Name: "Eli", PublicName: "Eli", Role: desk.RoleOperator, Departments: annex,
		}},
	} {
		s := newAnnexStore(t)
		must(t, s.Admin(use))
		assertAdminRefused(t, s, &desk.DeleteDepartment{ID: "annex"}, desk.Conflict, field)
	}
}

func TestDeleteDepartmentRemovesOnlyItsOwnRecords(t *testing.T) {
	s := newAnnexStore(t)
	must(t, s.Admin(&desk.SetRota{Department: "annex"}))
	must(t, s.Admin(&desk.SetRota{Department: "annex2"}))

	must(t, s.Admin(&desk.DeleteDepartment{ID: "annex"}))
	assertAdminRefused(t, s, &desk.DeleteDepartment{ID: "annex"}, desk.NotFound, desk.FieldDepartment)

	// A new department with that ID starts at rota version 0, and the other rota keeps its version.
	must(t, s.Admin(plainDepartment("annex")))
	must(t, s.Admin(&desk.SetRota{Department: "annex", Version: 0}))
	must(t, s.Admin(&desk.SetRota{Department: "annex2", Version: 1}))
}

func TestNewTicketsAvoidArchivedDepartment(t *testing.T) {
	s := newShift(t)
	year := desk.CustomField{Name: "year", Choices: []string{"First"}}
	s.do(byAdmin, &desk.SetCustomField{Department: "reference", Field: year, PreChat: true})
	chat := s.claimNewChat("")
	s.do(ana, &desk.OpenTicket{Chat: chat, Department: "digital"})
	s.do(byAdmin, &desk.ArchiveDepartment{ID: "digital", Archived: true})

	promised := s.do(mia, &desk.SetContact{Chat: chat, Email: miaAddress})
	outgoing := s.do(node, &desk.IngestMail{
		Group: "digital", Department: "digital", DedupeKey: "1", BodyHash: "1", Kind: desk.MailColleague,
		From: "digital@desk.test", Cc: []string{"ida@patron.test"}, Text: "Your scan is ready.", Auth: desk.AuthPass,
	})
	form := s.do(desk.PatronActor("p"), &desk.AskQuestion{
		ID: "1", Department: "digital", Question: "?", Email: "joe@patron.test", Answers: fieldValues("year", "First"),
	})

	for name, result := range map[string]desk.Result{"promised": promised, "outgoing": outgoing, "form": form} {
		if got := s.ticketNumber(result.Ticket).Department; got != "reference" {
			t.Errorf("%s: got department %q, want reference", name, got)
		}
	}
	assertFieldValues(t, "form", s.ticketNumber(form.Ticket).Fields, "year", "First")
}
