// SPDX-License-Identifier: Apache-2.0

package desk_test

import (
	"slices"
	"testing"
	"time"

	"refdesk/cluster/desk"
)

// ban opens a chat, claims it as by, and bans its patron and the IP address hash mark.
func (s *testStore) ban(by desk.Actor, department, patron, mark string) uint64 {
	s.t.Helper()
	chat := s.do(desk.PatronActor(patron), &desk.OpenChat{
		ID:         "1",
		Department: department,
		Question:   "?",
		Node:       "n0",
	}).Chat

	s.do(by, &desk.ClaimChat{Chat: chat})
	s.do(by, &desk.BanPatron{Chat: chat, Address: true})
	s.do(node, &desk.BanNetwork{Chat: chat, Mark: mark})
	if again := s.do(node, &desk.BanNetwork{Chat: chat, Mark: mark}); again.Seq != 0 {
		s.t.Error("a second node has them told again")
	}
	return chat
}

// assertBannedAt asserts that mark is banned from exactly the wanted departments.
func (s *testStore) assertBannedAt(mark string, want ...string) {
	s.t.Helper()
	var got []string
	s.view(node, func(r desk.Reader) {
		for _, d := range r.DepartmentNames() {
			if r.Banned([]string{"other", mark}, d.ID, s.Now()) {
				got = append(got, d.ID)
			}
		}
	})

	slices.Sort(got)
	if !slices.Equal(got, want) {
		s.t.Errorf("%s is banned at %v, want %v", mark, got, want)
	}
}

func (s *testStore) bans(who desk.Actor) (out []desk.BanView) {
	s.view(who, func(r desk.Reader) { out = r.Bans(s.Now()) })
	return out
}

func TestBanIsScopedToLibrary(t *testing.T) {
	s := newConsortium(t)
	s.do(byAdmin, &desk.SetDepartment{Department: desk.Department{ID: "maps", Name: "Maps"}})
	s.do(byAdmin, &desk.SetDepartment{Department: desk.Department{ID: "free", Name: "Of no library"}})
	s.do(byAdmin, &desk.SetLibrary{Library: northLibrary()})
	connect(t, s, "nils", "eve")
	north := s.ban(staffOf("nils"), "north", "p1", "home")
	s.assertBannedAt("p1", "maps", "north")
	s.assertBannedAt("home", "maps", "north")

	east := s.ban(staffOf("eve"), "east", "p2", "home")
	campus := s.ban(staffOf("eve"), "east", "p3", "")
	s.assertBannedAt("home", "east", "maps", "north")
	s.assertBannedAt("")
	for account, want := range map[string]map[uint64]bool{"nora": {north: true}, "emil": {east: true, campus: false}, "sue": {}, "nils": {}} {
		got := s.bans(staffOf(account))
		if len(got) != len(want) || slices.ContainsFunc(got, func(b desk.BanView) bool { address, ok := want[b.Chat]; return !ok || address != b.Address }) {
			t.Errorf("%s sees %+v", account, got)
		}
	}

	s.do(staffOf("nora"), &desk.LiftBan{Chat: north})
	s.assertBannedAt("p1")
	s.assertBannedAt("home", "east")
	must(t, s.Advance(24*time.Hour))
	s.assertBannedAt("home")
	if got := s.bans(staffOf("emil")); len(got) > 0 {
		t.Errorf("a day later: %+v", got)
	}
}

// A ban from level 16 covers the IP address without a request, even if that is added after the upgrade.
func TestBanFromLevel16CoversAddress(t *testing.T) {
	s := newStoreAtLevel(t, desk.Level)
	connect(t, s, "ana")
	s.ban(ana, "reference", "p1", "home")
	chat := s.do(desk.PatronActor("p2"), &desk.OpenChat{ID: "1", Department: "reference", Question: "?", Node: "n0"}).Chat
	s.do(ana, &desk.ClaimChat{Chat: chat})
	s.do(ana, &desk.BanPatron{Chat: chat})

	upgradeFrom(t, s.Store, 16)
	s.do(node, &desk.BanNetwork{Chat: chat, Mark: "school"})
	s.assertBannedAt("home", "digital", "reference")
	s.assertBannedAt("school", "digital", "reference")
}
