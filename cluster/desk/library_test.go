// SPDX-License-Identifier: Apache-2.0

package desk_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"testing/quick"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/desktest"
)

// newConsortium is a desk that three libraries share, see desktest.Store.Consortium.
func newConsortium(t *testing.T) *testStore {
	t.Helper()
	s := &testStore{Store: desktest.NewCurrentStore(), t: t}
	must(t, s.Consortium())
	return s
}

func staffOf(account string) desk.Actor { return desk.StaffActor(account, desktest.SessionID(account)) }

func (s *testStore) library(id string) (l desk.Library) {
	s.t.Helper()
	s.view(node, func(r desk.Reader) { l = *must1(r.Library(id)) })
	return l
}

// Only admins define libraries. Leads can set the profile, appearance and fallback timeout of their
// own library only.
func TestLeadsRunTheirLibrary(t *testing.T) {
	s := newConsortium(t)
	change := func(id string, f func(*desk.Library)) *desk.SetLibrary {
		l := s.library(id)
		f(&l)
		return &desk.SetLibrary{Library: l}
	}
	card := change("north", func(l *desk.Library) { l.Profile, l.RingFallback, l.Color = "Fees: 20 cents a day.", 30, "#7a1f3d" })
	s.assertRefused(staffOf("nils"), card, desk.NotAllowed)
	s.assertRefused(staffOf("sue"), card, desk.NotAllowed)
	s.do(staffOf("nora"), card)
	if l := s.library("north"); l.ProfileBy != "nora" || l.ProfileConfirmed != s.Now() || l.RingFallback != 30 {
		t.Errorf("the library is %+v", l)
	}
	s.assertRefused(staffOf("nora"), change("north", func(l *desk.Library) { l.Name = "Far North" }), desk.NotAllowed)
	s.assertRefused(staffOf("nora"), change("north", func(l *desk.Library) { l.ID = "new" }), desk.NotAllowed)
	s.assertRefused(staffOf("nora"), &desk.RemoveLibrary{ID: "south"}, desk.NotAllowed)

	must(t, s.Advance(100*24*time.Hour))
	s.assertRefused(staffOf("sue"), &desk.ConfirmLibraryProfile{Library: "north"}, desk.NotAllowed)
	s.do(staffOf("nora"), &desk.ConfirmLibraryProfile{Library: "north"})
	if l := s.library("north"); l.ProfileConfirmed != s.Now() {
		t.Errorf("the card was confirmed at %v", l.ProfileConfirmed)
	}
	for what, f := range map[string]func(*desk.Library){
		"no name":                     func(l *desk.Library) { l.Name = "" },
		"no department":               func(l *desk.Library) { l.Departments = nil },
		"an unknown department":       func(l *desk.Library) { l.Departments = []string{"west"} },
		"a neighbour's department":    func(l *desk.Library) { l.Departments = []string{"north", "south"} },
		"one department twice":        func(l *desk.Library) { l.Departments = []string{"north", "north"} },
		"a colour by name":            func(l *desk.Library) { l.Color = "red" },
		"a script for an address":     func(l *desk.Library) { l.URL = "javascript:alert(1)" },
		"a card that is a book":       func(l *desk.Library) { l.Profile = strings.Repeat("é", desk.MaxLibraryProfile+1) },
		"backups that ring after all": func(l *desk.Library) { l.RingFallback = 1 },
	} {
		if _, err := do(t, s.Store, desk.Request{Actor: desk.Actor{Kind: desk.AdminKind}, Command: change("north", f)}); err == nil {
			t.Errorf("%s is accepted", what)
		}
	}
}

// A lead can close on 24 December and add a colleague without an admin, but cannot change another
// library's hours or staff, or create an admin.
func TestALeadNeedsNoAdmin(t *testing.T) {
	s := newConsortium(t)
	nora := staffOf("nora")
	s.do(nora, &desk.SetSpecialHours{Department: "north", Text: "24 Dec closed"})
	s.assertRefused(nora, &desk.SetSpecialHours{Department: "south", Text: "24 Dec closed"}, desk.NotAllowed)
	paul := desk.Staff{
		Account:     "paul",
		Name:        "Paul Ode",
		PublicName:  "Paul",
		Role:        desk.RoleOperator,
		Departments: []string{"north"},
		Email:       "paul@north.example",
	}
	s.do(nora, &desk.SetStaff{Staff: paul, New: true})
	s.do(nora, &desk.CreateOneTimeLink{Account: "paul", Kind: desk.LinkInvite, Hash: hash("a")})

	with := func(p desk.Staff, f func(*desk.Staff)) *desk.SetStaff { f(&p); return &desk.SetStaff{Staff: p} }
	s.do(nora, with(paul, func(p *desk.Staff) { p.Role, p.Email = desk.RoleLead, "paul.ode@north.example" }))
	var sam, nils desk.Staff
	s.view(node, func(r desk.Reader) { sam, nils = *must1(r.StaffMember("sam")), *must1(r.StaffMember("nils")) })
	connect(t, s, "nils")
	for what, c := range map[string]desk.Command{
		"an admin":                         with(paul, func(p *desk.Staff) { p.Role = desk.RoleAdmin }),
		"nobody's colleague":               with(paul, func(p *desk.Staff) { p.Account, p.Departments = "pia", nil }),
		"a neighbour's new colleague":      with(paul, func(p *desk.Staff) { p.Account, p.Departments = "pia", []string{"south"} }),
		"a colleague of both":              with(paul, func(p *desk.Staff) { p.Departments = []string{"north", "south"} }),
		"the neighbour's colleague":        with(sam, func(p *desk.Staff) { p.Departments = []string{"north"} }),
		"a colleague who is out":           with(nils, func(p *desk.Staff) { p.Disabled = true }),
		"where a colleague gets mail":      with(nils, func(p *desk.Staff) { p.Email = "nora@north.example" }),
		"a link to a colleague's desk":     &desk.CreateOneTimeLink{Account: "nils", Kind: desk.LinkInvite, Hash: hash("b")},
		"a link to a new password":         &desk.CreateOneTimeLink{Account: "paul", Kind: desk.LinkReset, Hash: hash("c")},
		"a link to a neighbour's desk":     &desk.CreateOneTimeLink{Account: "sue", Kind: desk.LinkInvite, Hash: hash("d")},
		"the end of a neighbour's account": &desk.DisableStaff{Account: "sam"},
	} {
		if _, err := do(t, s.Store, desk.Request{Actor: nora, Command: c}); err == nil {
			t.Errorf("a lead makes %s", what)
		}
	}
	s.assertRefused(staffOf("nils"), with(paul, func(p *desk.Staff) { p.Account = "pia" }), desk.NotAllowed)

	// Outside a library, only admins manage staff.
	other := newTestStore(t)
	other.assertRefused(lena, with(paul, func(p *desk.Staff) { p.Departments = []string{"reference"} }), desk.NotAllowed)
}

// The profile is visible to staff who may answer the library's chats: its own, and its fallback staff.
func TestLibraryCardAccess(t *testing.T) {
	s := newConsortium(t)
	for account, want := range map[string]bool{"nils": true, "sam": true, "eve": false, "emil": false} {
		s.view(staffOf(account), func(r desk.Reader) {
			of := r.LibraryOf("north")
			if got := of.Profile != ""; got != want || of.Name != "North Library" {
				t.Errorf("%s reads the card of %s: %v, want %v", account, of.Name, got, want)
			}
			if own := must1(r.LibrariesOf(account)); len(own) != 1 || own[0].Profile == "" {
				t.Errorf("%s works for %+v", account, own)
			}
		})
	}

	s.view(desk.PatronActor("p1"), func(r desk.Reader) {
		for _, l := range r.Libraries() {
			if l.Profile != "" {
				t.Errorf("patrons read the card of %s", l.ID)
			}
		}
	})
}

// A department in AnsweredBy can read everything in the other one, so both must be in the same
// library.
func TestAnsweredByCannotCrossLibraries(t *testing.T) {
	s := newConsortium(t)
	admin := desk.Actor{Kind: desk.AdminKind}
	across := &desk.SetDepartment{Department: desk.Department{ID: "east", Name: "East", AnsweredBy: []string{"south"}}}
	s.assertRefused(admin, across, desk.Invalid)

	s.do(admin, &desk.SetDepartment{Department: desk.Department{
		ID:         "west",
		Name:       "West",
		AnsweredBy: []string{"south"},
	}})

	s.assertRefused(admin, &desk.SetLibrary{Library: desk.Library{
		ID:          "west",
		Name:        "West",
		Departments: []string{"west"},
	}}, desk.Invalid)
}

func TestCleanWebAddress(t *testing.T) {
	for typed, want := range map[string]string{
		"WWW.Library.example/north/": "https://www.library.example/north/", "http://a.example:8080/b?c=d#e": "http://a.example:8080/b?c=d",
		" north.example ": "https://north.example", "": "", "*.north.example": "", "javascript:alert(1)": "", "https://user:secret@a.example/": "", "mailto:a@b.example": "",
	} {
		if got := desk.CleanWebAddress(typed); got != want {
			t.Errorf("%q becomes %q, want %q", typed, got, want)
		}
	}

	stays := func(s string) bool { once := desk.CleanWebAddress(s); return desk.CleanWebAddress(once) == once }
	if err := quick.Check(stays, nil); err != nil {
		t.Error(err)
	}
}

// Twice a year, leads are reminded to review the profile until it is confirmed, even if the desk was
// down on that day.
func TestLeadsAreRemindedOfTheCard(t *testing.T) {
	s := newConsortium(t)
	s.do(desk.Actor{Kind: desk.AdminKind}, &desk.SetStaff{Staff: desk.Staff{
		Account:     "nora",
		Name:        "Nora",
		PublicName:  "Nora",
		Role:        desk.RoleLead,
		Departments: []string{"north"},
		Email:       "nora@north.example",
	}})

	told := func() (accounts []string) {
		var all []*desk.StaffNotice
		s.view(node, func(r desk.Reader) { all = r.StaffNotices(9) })
		for _, n := range all {
			accounts = append(accounts, n.Account+" "+n.Library)
			queued := s.do(node, &desk.QueueStaffNotice{
				Notice:    *n,
				To:        "nora@north.example",
				From:      "north@desk.example",
				MessageID: fmt.Sprint(n.At),
				Body:      []byte("x"),
			})
			s.view(node, func(r desk.Reader) {
				if got := must1(r.MailOut(queued.Mail)).Purpose; got != desk.MailNotice {
					t.Errorf("got purpose %v, want a notice, which belongs to no ticket", got)
				}
			})
		}

		return accounts
	}

	must(t, s.Advance(desk.ProfileReviewInterval-time.Hour))
	if got := told(); got != nil {
		t.Errorf("before its time %q are told", got)
	}

	s.do(staffOf("nora"), &desk.ConfirmLibraryProfile{Library: "north"})
	must(t, s.Advance(48*time.Hour))
	if got := told(); got != nil {
		t.Errorf("after she has confirmed it %q are told", got)
	}

	for range 2 {
		must(t, s.Advance(desk.ProfileReviewInterval+48*time.Hour)) // the desk runs its timers late
		if got := told(); !slices.Equal(got, []string{"nora north"}) {
			t.Errorf("half a year later %q are told", got)
		}
	}
}
