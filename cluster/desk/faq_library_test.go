// SPDX-License-Identifier: Apache-2.0

package desk_test

import (
	"errors"
	"reflect"
	"slices"
	"testing"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/lib/testenv"
)

func renewal(slug, library string) *desk.SetFAQ {
	return &desk.SetFAQ{FAQ: desk.FAQ{
		Slug:     slug,
		Question: "How do I renew?",
		Answer:   "Online.",
		State:    desk.FAQPublished,
		Library:  library,
	}}
}

// Leads can edit only their own library's FAQs. Shared FAQs apply to all patrons, so only admins can
// edit them.
func TestLeadsWriteTheirLibrarysFAQs(t *testing.T) {
	s := newConsortium(t)
	s.do(staffOf("nora"), renewal("north-renew", "north"))
	s.do(desk.Actor{Kind: desk.AdminKind}, renewal("renew", ""))
	s.assertRefused(staffOf("nils"), renewal("north-renew", "north"), desk.NotAllowed)
	for _, c := range []desk.Command{
		renewal("north-renew", "north"), renewal("north-renew", "south"), renewal("renew", ""), renewal("renew", "south"), renewal("another", "north"),
		&desk.DeleteFAQ{Slug: "north-renew"}, &desk.DeleteFAQ{Slug: "renew"},
	} {
		s.assertRefused(staffOf("sue"), c, desk.NotAllowed)
	}
	s.assertRefused(desk.Actor{Kind: desk.AdminKind}, renewal("another", "west"), desk.NotFound)
	s.view(staffOf("sue"), func(r desk.Reader) {
		for library, want := range map[string]bool{"": false, "north": false, "south": true} {
			if got := r.CanWriteFAQs(library); got != want {
				t.Errorf("Sue writes the FAQs of %q: %v, want %v", library, got, want)
			}
		}
	})

	// The FAQs of a removed library await an admin's decision.
	s.do(desk.Actor{Kind: desk.AdminKind}, &desk.RemoveLibrary{ID: "north"})
	s.assertRefused(staffOf("sue"), renewal("north-renew", "south"), desk.NotAllowed)
	s.do(desk.Actor{Kind: desk.AdminKind}, renewal("north-renew", "north"))
}

// ask opens a chat that the patron's library does not claim, so that it also rings for the fallback
// staff.
func (s *testStore) ask(patron, department string) uint64 {
	s.t.Helper()
	chat := s.do(desk.PatronActor(patron), &desk.OpenChat{
		ID:         patron,
		Department: department,
		Question:   "How do I renew?",
		Node:       "n0",
	}).Chat

	must(s.t, s.Advance(50*time.Second))
	return chat
}

// Staff who answer for another library are offered that library's FAQs in its chats, and their own
// elsewhere.
func TestFAQsFollowTheChat(t *testing.T) {
	s := newConsortium(t)
	must(t, errors.Join(s.Connect("nils"), s.Connect("sam")))
	chat := s.ask("p1", "north")
	s.do(staffOf("sam"), &desk.ClaimChat{Chat: chat})

	s.view(staffOf("sam"), func(r desk.Reader) {
		for number, want := range map[uint64]string{chat: "north", 0: "south", chat + 100: ""} {
			if got := r.FAQLibraries(number); len(got) > 1 || slices.Concat(got, []string{""})[0] != want {
				t.Errorf("in %d Sam is offered the FAQs of %v, want %q", number, got, want)
			}
		}
	})
}

// Each library's statistics show the help given and received, even after retention has masked the
// chats.
func TestStatisticsCountPartnerHelp(t *testing.T) {
	testenv.SkipIfShort(t)
	s := newConsortium(t)
	begin := s.Now()
	must(t, errors.Join(s.Connect("nils"), s.Connect("sam")))
	answer := func(patron, department, account string) {
		chat := s.ask(patron, department)
		if account != "" {
			s.do(staffOf(account), &desk.ClaimChat{Chat: chat})
			s.do(staffOf(account), &desk.PostChatMessage{Chat: chat, Text: "Press Renew."})
			s.do(staffOf(account), &desk.CloseChat{Chat: chat, Force: true})
		}
	}
	answer("p1", "north", "nils")
	answer("p2", "north", "sam")
	answer("p3", "north", "sam")
	answer("p4", "south", "nils")
	answer("p5", "north", "")
	must(t, s.Advance(200*24*time.Hour))
	s.do(node, &desk.Expire{})
	s.do(desk.Actor{Kind: desk.AdminKind}, &desk.SetStaff{Staff: desk.Staff{
		Account:     "sam",
		Name:        "Sam",
		PublicName:  "Sam",
		Role:        desk.RoleOperator,
		Departments: []string{"east"},
	}})

	month := begin.Std().Format("2006-01")
	north := desk.LibraryStats{Library: "north", Month: month, Chats: 4, ByOwnStaff: 1, ByPartners: 2, ForPartners: 1}
	north.By = map[string]int{"south": 2}
	north.For = map[string]int{"south": 1}
	south := desk.LibraryStats{Library: "south", Month: month, Chats: 1, ByPartners: 1, ForPartners: 2}
	south.By = map[string]int{"north": 1}
	south.For = map[string]int{"north": 2}
	for who, want := range map[desk.Actor][]desk.LibraryStats{
		{Kind: desk.AdminKind}: {north, south}, staffOf("nora"): {north}, staffOf("sue"): {south}, staffOf("emil"): nil, staffOf("nils"): nil,
	} {
		s.view(who, func(r desk.Reader) {
			if got := r.LibraryStats(desk.StatsFilter{From: begin, To: s.Now()}); !reflect.DeepEqual(got, want) {
				t.Errorf("%v sees %+v, want %+v", who, got, want)
			}
		})
	}
	if north.Unanswered() != 1 {
		t.Errorf("%d unanswered", north.Unanswered())
	}
}

func TestPatronsAreToldOfPartners(t *testing.T) {
	s := newConsortium(t)
	s.do(desk.Actor{Kind: desk.AdminKind}, &desk.SetDepartment{Department: desk.Department{
		ID:          "east",
		Name:        "East desk",
		TagOptional: true,
		Fallbacks:   []string{"nils", "emil", "nora"},
	}})

	s.view(desk.PatronActor("p1"), func(r desk.Reader) {
		for department, want := range map[string]string{"north": "south", "south": "north", "east": "north"} {
			if got := r.TenantScope(department).Partners; len(got) != 1 || got[0].ID != want || got[0].Profile != "" {
				t.Errorf("%s is helped by %+v, want %s", department, got, want)
			}
		}
	})
}

// A search without results is visible only in the library where it was made.
func TestFAQMissesAreScopedToLibrary(t *testing.T) {
	s := newConsortium(t)
	for _, x := range []desk.CountFAQMiss{{Query: "piano", Library: "north"}, {Query: "sauna", Library: "south"}, {Query: "kayaks"}, {Query: "skis", Library: "north"}, {Query: "skis", Library: "south"}} {
		s.do(node, &x)
	}

	sees := func(who desk.Actor) (out []string) {
		s.view(who, func(r desk.Reader) {
			for _, m := range r.FAQMisses(0) {
				out = append(out, m.Query)
			}
		})
		slices.Sort(out)
		return out
	}

	for who, want := range map[desk.Actor][]string{
		{Kind: desk.AdminKind}: {"kayaks", "piano", "sauna", "skis"}, staffOf("nora"): {"piano", "skis"},
		staffOf("nils"): nil, staffOf("emil"): nil,
	} {
		if got := sees(who); !slices.Equal(got, want) {
			t.Errorf("%v sees %q, want %q", who, got, want)
		}
	}

	s.do(node, &desk.CountFAQMiss{Query: "sauna"})
	if got := sees(staffOf("emil")); len(got) > 0 {
		t.Errorf("after a desk-wide search, another library's lead got %q, want nothing", got)
	}
	if got, want := sees(staffOf("sue")), []string{"sauna", "skis"}; !slices.Equal(got, want) {
		t.Errorf("after a desk-wide search, the library's lead got %q, want %q", got, want)
	}
}

func TestFAQDraftsStayInTheirLibrary(t *testing.T) {
	s := newConsortium(t)
	draft := renewal("north-renew", "north")
	draft.FAQ.State = desk.FAQDraft
	s.do(staffOf("nora"), draft)

	for actor, want := range map[desk.Actor]bool{
		staffOf("nora"): true, staffOf("nils"): true, {Kind: desk.AdminKind}: true, staffOf("sue"): false, {}: false,
	} {
		s.view(actor, func(r desk.Reader) {
			_, err := r.FAQ("north-renew")
			if listed := len(r.FAQs()) > 0; listed != want || (err == nil) != want {
				t.Errorf("%v: listed = %t, err = %v; want readable = %t", actor, listed, err, want)
			}
		})
	}
}
