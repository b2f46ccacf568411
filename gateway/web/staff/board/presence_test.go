// SPDX-License-Identifier: Apache-2.0

//go:build !quick

package board

import (
	"testing"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/desktest"
)

// presenceFixture is a library in which a patron talks to ana, who uses the staff pages alone.
type presenceFixture struct {
	*testing.T
	store *desktest.Store
	one   *presence
	two   *presence // of another node
}

func newPresenceFixture(t *testing.T) *presenceFixture {
	t.Helper()
	s := &presenceFixture{T: t, store: desktest.NewCurrentStore()}
	s.one, s.two = newPresence("n0", s.store, 0), newPresence("n1", s.store, 0)
	if err := s.store.Library(); err != nil {
		t.Fatal(err)
	}
	return s
}

func (s *presenceFixture) do(actor desk.Actor, c desk.Command) {
	s.Helper()
	if _, err := s.store.Do(s.Context(), desk.Request{Actor: actor, Command: c}); err != nil {
		s.Fatalf("command %s failed: %v", desk.CommandName(c), err)
	}
}

func (s *presenceFixture) open(p *presence, remembered desk.PresenceShow) *pageSession {
	s.Helper()
	x, err := p.connect(s.Context(), "ana", remembered)
	if err != nil {
		s.Fatal(err)
	}
	return x
}

// leave closes a page, and has the time pass after which its session would end.
func (s *presenceFixture) leave(p *presence, x *pageSession) {
	p.disconnect(x, time.Now())
	p.sweep(s.Context(), 0)
}

func (s *presenceFixture) duty() (state desk.DutyState) {
	s.Helper()
	err := s.store.View(s.Context(), desk.NodeActor("n0"), func(r desk.Reader) (err error) {
		state, _, err = r.Duty("ana", s.store.Now())
		return err
	})
	if err != nil {
		s.Fatal(err)
	}

	return state
}

func (s *presenceFixture) chat() (chat *desk.Chat) {
	s.Helper()
	err := s.store.View(s.Context(), desk.NodeActor("n0"), func(r desk.Reader) (err error) {
		chat, err = r.Chat(1)
		return err
	})
	if err != nil {
		s.Fatal(err)
	}

	return chat
}

func (s *presenceFixture) wait(d time.Duration) {
	s.Helper()
	if err := s.store.Advance(d); err != nil {
		s.Fatal(err)
	}
}

// An operator stays online while moving between pages and nodes. The disconnection timeouts start when
// the last page closes.
func TestOnlineWhileAnyPageIsOpen(t *testing.T) {
	s := newPresenceFixture(t)
	board := s.open(s.one, desk.ShowOnline)
	s.do(desk.PatronActor("p1"), &desk.OpenChat{ID: "q", Department: "reference", Question: "Hello?", Node: "n0"})
	s.do(board.actor, &desk.ClaimChat{Chat: 1})
	s.do(board.actor, &desk.PostChatMessage{Chat: 1, Kind: desk.TextMessage, Text: "One moment."})
	still := func(where string) {
		t.Helper()
		s.wait(4 * time.Minute)
		if chat := s.chat(); s.duty() != desk.DutyOn || chat.LostAt != 0 || chat.Owner != "ana" {
			t.Fatalf("%s: duty = %s, chat = %s, owner = %q, LostAt = %d; want Ana on duty with her chat", where, s.duty(), chat.State, chat.Owner, chat.LostAt)
		}
	}
	tickets := s.open(s.one, desk.ShowNone)
	s.leave(s.one, board)
	still("from the board to the tickets")
	faqs := s.open(s.two, desk.ShowNone)
	s.leave(s.one, tickets)
	still("to a page of another node")

	s.leave(s.two, faqs)
	if s.duty() != desk.DutyGone || s.chat().LostAt == 0 {
		t.Errorf("duty without an open page = %s, want gone, with the chat marked as lost", s.duty())
	}
	s.wait(61 * time.Second)
	if !s.chat().OwnerLossNotified {
		t.Error("the patron was not told of the disconnection")
	}
	back := s.open(s.one, desk.ShowNone) // a page that remembers nothing
	if chat := s.chat(); chat.LostAt != 0 || chat.OwnerLossNotified {
		t.Error("the chat is still marked as lost after Ana reconnected")
	}
	s.leave(s.one, back)
	s.wait(4 * time.Minute)
	if chat := s.chat(); chat.State != desk.Waiting {
		t.Errorf("chat state = %s, want waiting", chat.State)
	}
}

// An availability change applies on all nodes, and a page with stale state cannot override it.
func TestAvailabilityAppliesToAllPages(t *testing.T) {
	s := newPresenceFixture(t)
	here := s.open(s.one, desk.ShowOnline)
	there := s.open(s.two, desk.ShowNone)
	for _, c := range []struct {
		show desk.PresenceShow
		want desk.DutyState
	}{{desk.ShowAway, desk.DutyAway}, {desk.ShowNone, desk.DutyGone}, {desk.ShowOnline, desk.DutyOn}, {desk.ShowNone, desk.DutyGone}} {
		if err := s.two.setShow(t.Context(), there, c.show); err != nil {
			t.Fatal(err)
		}
		if got := s.duty(); got != c.want {
			t.Errorf("%q: she is %s, want %s", c.show, got, c.want)
		}
	}

	s.open(s.two, desk.ShowOnline) // it was cut off when she went off
	if got := s.duty(); got != desk.DutyGone {
		t.Errorf("duty after a stale page connected = %s, want gone", got)
	}
	s.leave(s.one, here)
}
