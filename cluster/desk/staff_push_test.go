// SPDX-License-Identifier: Apache-2.0

package desk_test

import (
	"errors"
	"slices"
	"strings"
	"testing"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/desktest"
)

// pushDesk is a desk with push notifications enabled. Ana is connected. Ben isn't, but has a
// subscription.
type pushDesk struct {
	t *testing.T
	s *desktest.Store
}

func newPushDesk(t *testing.T) *pushDesk {
	p := &pushDesk{t, desktest.NewCurrentStore()}
	must(t, p.s.Library())
	must(t, p.s.Admin(&desk.SetSetting{Setting: desk.Setting{Name: desk.PushSetting, Value: "on"}}))
	must(t, p.s.Connect("ana"))
	p.signIn("ben", "b")
	p.node(&desk.SetWebPushSubscription{ID: hash("1"), Account: "ben", Session: hash("b"), Sealed: []byte("x")})
	return p
}

func hash(c string) string { return strings.Repeat(c, 64) }

func (p *pushDesk) node(c desk.Command) {
	p.t.Helper()
	_, err := do(p.t, p.s, desk.Request{Actor: desk.NodeActor("n0"), Command: c})
	must(p.t, err)
}

func (p *pushDesk) as(account string, c desk.Command) {
	p.t.Helper()
	_, err := do(p.t, p.s, desk.Request{Actor: desk.StaffActor(account, desktest.SessionID(account)), Command: c})
	must(p.t, err)
}

func (p *pushDesk) signIn(account, session string) {
	p.t.Helper()
	p.node(&desk.OpenWebSession{Hash: hash(session), Account: account})
}

func (p *pushDesk) openChat() uint64 {
	p.t.Helper()
	result, err := do(p.t, p.s, desk.Request{Actor: desk.PatronActor("p1"), Command: &desk.OpenChat{
		ID:         "1",
		Department: "reference",
		Question:   "Hello?",
		Node:       "n0",
	}})

	must(p.t, err)
	return result.Chat
}

// assertPushes asserts which accounts get a push notification for a chat.
func (p *pushDesk) assertPushes(when string, chat uint64, want ...string) {
	p.t.Helper()
	must(p.t, p.s.View(p.t.Context(), desk.NodeActor("n0"), func(r desk.Reader) error {
		found := r.PushTargetsForChat(chat, p.s.Now())
		var got []string
		for _, b := range found {
			got = append(got, b.Account)
		}

		if !slices.Equal(got, want) {
			p.t.Errorf("%s it rings for %v, want %v", when, got, want)
		}
		return nil
	}))
}

func TestPushForWaitingChat(t *testing.T) {
	p := newPushDesk(t)
	chat := p.openChat()
	p.assertPushes("while it waits,", chat, "ben")
	must(t, p.s.View(t.Context(), desk.NodeActor("n0"), func(r desk.Reader) error {
		if state, _, err := r.Duty("ben", p.s.Now()); state != desk.DutyGone || err != nil {
			t.Errorf("by that, ben is %s, %v", state, err)
		}
		return nil
	}))

	must(t, p.s.Admin(&desk.SetSetting{Setting: desk.Setting{Name: desk.PushSetting}}))
	p.assertPushes("not allowed any more,", chat)
	must(t, p.s.Admin(&desk.SetSetting{Setting: desk.Setting{Name: desk.PushSetting, Value: "on"}}))
	must(t, p.s.Connect("ben"))
	p.assertPushes("when he is connected,", chat)
	p.as("ben", &desk.SetDuty{})
	p.node(&desk.CloseSession{ID: desktest.SessionID("ben"), SignedOff: true})
	p.assertPushes("when he is off,", chat)
}

func TestNoPushForClaimedChat(t *testing.T) {
	p := newPushDesk(t)
	chat := p.openChat()
	p.as("ana", &desk.ClaimChat{Chat: chat})
	p.assertPushes("when ana has it,", chat)
}

func TestPushSubscriptionRemoval(t *testing.T) {
	for how, end := range map[string]func(*pushDesk){
		"signed out there":         func(p *pushDesk) { p.as("ben", &desk.CloseWebSession{Hash: hash("b")}) },
		"signed out everywhere":    func(p *pushDesk) { p.node(&desk.SetWebPassword{Account: "ben", PHC: "$argon2id$v=19$x"}) },
		"disabled":                 func(p *pushDesk) { must(p.t, p.s.Admin(&desk.DisableStaff{Account: "ben"})) },
		"gone at its push service": func(p *pushDesk) { p.node(&desk.RemoveWebPushSubscription{ID: hash("1")}) },
		"used by ana, who is online": func(p *pushDesk) {
			p.signIn("ana", "a")
			p.node(&desk.SetWebPushSubscription{ID: hash("1"), Account: "ana", Session: hash("a"), Sealed: []byte("x")})
		},
		"not used for 60 days": func(p *pushDesk) {
			must(p.t, p.s.Advance(61*24*time.Hour))
			p.node(&desk.Expire{})
		},
	} {
		t.Run(how, func(t *testing.T) {
			p := newPushDesk(t)
			end(p)
			must(t, p.s.View(t.Context(), desk.NodeActor("n0"), func(r desk.Reader) error {
				b, err := r.WebPushSubscription(hash("1"))
				if (err == nil && b.Account == "ben") || (err != nil && !errors.Is(err, &desk.Error{Code: desk.NotFound})) {
					t.Errorf("got %+v, %v, want no subscription for ben", b, err)
				}
				return nil
			}))
		})
	}
}

// Several nodes may generate a key, but browsers subscribe with the first one.
func TestFirstPushKeyIsKept(t *testing.T) {
	p := newPushDesk(t)
	p.node(&desk.SetPushKey{Public: "one", Sealed: []byte("1")})
	p.node(&desk.SetPushKey{Public: "two", Sealed: []byte("2")})
	must(t, p.s.View(t.Context(), desk.NodeActor("n0"), func(r desk.Reader) error {
		if k, err := r.PushKey(); err != nil || k.Public != "one" {
			t.Errorf("PushKey() = %+v, %v, want the first key", k, err)
		}
		return nil
	}))
}
