// SPDX-License-Identifier: Apache-2.0

package desk_test

import (
	"slices"
	"testing"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/desktest"
)

// openNorthChat opens a patron's chat with North.
func (s *testStore) openNorthChat(token string) uint64 {
	s.t.Helper()
	return s.do(desk.PatronActor(token), &desk.OpenChat{
		ID:         token,
		Department: "north",
		Question:   "What does a late book cost?",
		Node:       "n0",
	}).Chat
}

// eventKindsFor lists the kinds of the chat events that an account received.
func (s *testStore) eventKindsFor(account string) (kinds []desk.EventKind) {
	s.t.Helper()
	for b, err := range s.Subscribe(s.t.Context(), node, desk.TopicAccount(account), desk.Cursor{}) {
		must(s.t, err)
		for _, e := range b.Events {
			if e.Chat != 0 {
				kinds = append(kinds, e.Kind)
			}
		}
		return kinds
	}

	return nil
}

// northView returns North's department as patrons see it.
func (s *testStore) northView() (v desk.DepartmentView) {
	s.t.Helper()
	s.view(desk.Actor{}, func(r desk.Reader) { v = r.DepartmentView(must1(r.Department("north")), s.Now()) })
	return v
}

func connect(t *testing.T, s *testStore, accounts ...string) {
	t.Helper()
	for _, a := range accounts {
		must(t, s.Connect(a))
	}
}

// The patron's library rings first. The partner gets no event about a chat that it claims in time.
func TestOwnLibraryRingsFirst(t *testing.T) {
	s := newConsortium(t)
	connect(t, s, "nils", "sam", "eve")
	chat := s.openNorthChat("p1")
	s.do(staffOf("nils"), &desk.RingReceived{Chat: chat, Session: desktest.SessionID("nils")})
	must(t, s.Advance(20*time.Second))
	s.do(staffOf("nils"), &desk.RingReceived{Chat: chat, Session: desktest.SessionID("nils")}) // it has rung again
	must(t, s.Advance(19*time.Second))
	s.do(staffOf("nils"), &desk.ClaimChat{Chat: chat})
	s.do(staffOf("nils"), &desk.PostChatMessage{Chat: chat, Kind: desk.TextMessage, Text: "20 cents a day."})
	s.do(staffOf("nils"), &desk.CloseChat{Chat: chat})
	must(t, s.Advance(time.Hour))

	for _, other := range []string{"sam", "sue", "eve"} {
		if got := s.eventKindsFor(other); len(got) > 0 {
			t.Errorf("%s heard %v", other, got)
		}
	}
}

// After the library's fallback timeout, the partner is rung, claims the chat and answers. A third
// library's staff get no events.
func TestPartnerAnswersIfOwnLibraryDoesNot(t *testing.T) {
	for _, own := range []uint64{0, 25} {
		s := newConsortium(t)
		l := s.library("north")
		l.RingFallback = own
		s.do(staffOf("nora"), &desk.SetLibrary{Library: l})
		connect(t, s, "nils", "sam", "eve")
		chat := s.openNorthChat("p1")
		home := 40 * time.Second
		if own > 0 {
			home = time.Duration(own) * time.Second
		}

		received := &desk.RingReceived{Chat: chat, Session: desktest.SessionID("nils")}
		s.do(staffOf("nils"), received)
		must(t, s.Advance(20*time.Second))
		s.do(staffOf("nils"), received) // it has rung again
		must(t, s.Advance(home-21*time.Second))
		if got := s.eventKindsFor("sam"); len(got) > 0 {
			t.Errorf("after %v the partner heard %v", home-time.Second, got)
		}

		s.assertRefused(staffOf("sam"), &desk.ClaimChat{Chat: chat}, desk.NotFound)
		must(t, s.Advance(time.Second))
		if got := s.eventKindsFor("sam"); !slices.Equal(got, []desk.EventKind{desk.ChatRang}) {
			t.Errorf("after %v the partner heard %v", home, got)
		}

		s.do(staffOf("sam"), &desk.ClaimChat{Chat: chat})
		s.do(staffOf("sam"), &desk.PostChatMessage{Chat: chat, Kind: desk.TextMessage, Text: "20 cents a day."})
		if got := s.eventKindsFor("eve"); len(got) > 0 {
			t.Errorf("the third library heard %v", got)
		}
	}
}

// If only the partner is on duty, chat is open and rings there at once. When its last operator leaves,
// the library is closed.
func TestAPartnerKeepsALibraryOpen(t *testing.T) {
	s := newConsortium(t)
	evening := desk.Interval{From: s.Now().Add(2 * time.Hour), To: s.Now().Add(3 * time.Hour)}
	s.do(node, &desk.SetCalendar{Calendar: desk.Calendar{Department: "north", Open: []desk.Interval{{From: s.Now().Add(24 * time.Hour), To: s.Now().Add(25 * time.Hour)}}}})
	s.do(node, &desk.SetCalendar{Calendar: desk.Calendar{Department: "south", Open: []desk.Interval{evening}}})
	connect(t, s, "sam", "eve")
	ask := &desk.OpenChat{ID: "1", Department: "north", Question: "Hello?", Node: "n0"}
	if v := s.northView(); v.State != desk.StateClosed || v.NextOpen != evening.From {
		t.Errorf("before the evening it is %+v", v)
	}
	s.assertRefused(desk.PatronActor("p1"), ask, desk.Offline)

	must(t, s.Advance(2*time.Hour))
	if v := s.northView(); v.State != desk.StateOnline {
		t.Errorf("in the evening it is %+v", v)
	}
	s.do(desk.PatronActor("p1"), ask)
	if got := s.eventKindsFor("sam"); !slices.Equal(got, []desk.EventKind{desk.ChatRang}) {
		t.Errorf("at once the partner heard %v", got)
	}
	s.do(staffOf("sam"), &desk.ClaimChat{Chat: 1})
	s.do(node, &desk.SetShow{ID: desktest.SessionID("sam"), Show: desk.ShowDND})
	if v := s.northView(); v.State != desk.StateAway {
		t.Errorf("with a busy partner it is %+v", v)
	}
	s.do(node, &desk.CloseSession{ID: desktest.SessionID("sam")})
	if v := s.northView(); v.State != desk.StateClosed {
		t.Errorf("without the partner it is %+v", v)
	}
	s.assertRefused(desk.PatronActor("p2"), ask, desk.Offline)
	s.do(desk.PatronActor("p2"), &desk.AskQuestion{
		ID:         "2",
		Department: "north",
		Question:   "Hello?",
		Email:      "p2@patron.example",
	})

	// Partners keep only a library's departments open. Other departments follow their own hours.
	connect(t, s, "sue")
	s.do(desk.Actor{Kind: desk.AdminKind}, &desk.RemoveLibrary{ID: "north"})
	if v := s.northView(); v.State != desk.StateClosed {
		t.Errorf("without libraries it is %+v", v)
	}
}

// After the last escalation step, a waiting chat rings for partner staff who come on duty.
func TestAPartnerWhoComesLateIsRung(t *testing.T) {
	s := newConsortium(t)
	connect(t, s, "nils")
	s.openNorthChat("p1")
	must(t, s.Advance(2*time.Minute))
	connect(t, s, "sam", "eve")
	if got := s.eventKindsFor("sam"); !slices.Contains(got, desk.ChatRang) {
		t.Errorf("the partner heard %v", got)
	}
	if got := s.eventKindsFor("eve"); len(got) > 0 {
		t.Errorf("the third library heard %v", got)
	}
}
