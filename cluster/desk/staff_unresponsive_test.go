// SPDX-License-Identifier: Apache-2.0

package desk_test

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/desktest"
)

// ignoredDesk is a desk with AutoOfflineSetting, on which only Ben is connected.
type ignoredDesk struct {
	*standbyDesk
	patrons map[uint64]desk.Actor
}

func newIgnoredDesk(t *testing.T, frontEnd string) *ignoredDesk {
	p := &ignoredDesk{&standbyDesk{pushDesk: newPushDesk(t), frontEnd: frontEnd}, map[uint64]desk.Actor{}}
	p.set(desk.PushSetting, "")
	p.set(desk.AutoOfflineSetting, desk.SettingOn)
	p.as("ana", &desk.SetShow{ID: desktest.SessionID("ana")})
	p.wake(desk.ShowOnline)
	return p
}

func (p *ignoredDesk) ask() uint64 {
	patron := desk.PatronActor(fmt.Sprint("p", len(p.patrons)))
	open := &desk.OpenChat{ID: "1", Department: "reference", Question: "Hello?", Node: "n0"}
	result, err := do(p.t, p.s, desk.Request{Actor: patron, Command: open})
	must(p.t, err)

	p.patrons[result.Chat] = patron
	return result.Chat
}

// miss has a patron ask, wait and leave.
func (p *ignoredDesk) miss(wait time.Duration) {
	chat := p.ask()
	p.advance(wait)
	_, err := do(p.t, p.s, desk.Request{Actor: p.patrons[chat], Command: &desk.LeaveChat{Chat: chat}})
	must(p.t, err)
}

func (p *ignoredDesk) missTwo() {
	p.miss(5 * time.Minute)
	p.miss(time.Minute)
}

func (p *ignoredDesk) assertOpen(want bool) {
	p.t.Helper()
	p.view(func(r desk.Reader) {
		all := r.Departments(p.s.Now())
		i := slices.IndexFunc(all, func(d desk.DepartmentView) bool { return d.ID == "reference" })
		if (all[i].State != desk.StateClosed) != want || r.Unresponsive("ben") == want {
			p.t.Errorf("chat is %s and Ben unresponsive = %v, want open = %v", all[i].State, r.Unresponsive("ben"), want)
		}
	})
}

func TestUnresponsiveNeedsTwoIgnoredChats(t *testing.T) {
	claimLate := func(p *ignoredDesk, wait time.Duration) {
		chat := p.ask()
		p.advance(wait)
		p.as("ana", &desk.ClaimChat{Chat: chat})
	}

	for name, play := range map[string]func(*ignoredDesk){
		"one long wait": func(p *ignoredDesk) { p.miss(time.Hour) },
		"close together": func(p *ignoredDesk) {
			p.miss(5*time.Minute - time.Second)
			p.miss(time.Hour)
		},
		"left at once": func(p *ignoredDesk) {
			p.miss(5 * time.Minute)
			p.miss(5 * time.Second)
		},
		"first claimed late": func(p *ignoredDesk) {
			claimLate(p, 5*time.Minute)
			p.miss(time.Minute)
		},
		"second claimed late": func(p *ignoredDesk) {
			p.miss(5 * time.Minute)
			claimLate(p, 90*time.Second)
		},
		"acted while the first rang": func(p *ignoredDesk) {
			p.ask()
			p.as("ben", &desk.RecordActivity{})
			p.advance(5 * time.Minute)
			p.miss(time.Minute)
		},
		"acted in between": func(p *ignoredDesk) {
			p.miss(5 * time.Minute)
			p.as("ben", &desk.SendDirectMessage{To: "ana", Body: "Shelving"})
			p.miss(time.Minute)
		},
		"setting off": func(p *ignoredDesk) {
			p.set(desk.AutoOfflineSetting, "")
			p.missTwo()
		},
	} {
		t.Run(name, func(t *testing.T) {
			p := newIgnoredDesk(t, "xmpp")
			play(p)
			p.assertOpen(true)
		})
	}
}

func TestUnresponsiveUntilDeliberateActionOrShift(t *testing.T) {
	for name, end := range map[string]func(*ignoredDesk){
		"on":          func(p *ignoredDesk) { p.as("ben", &desk.SetDuty{On: true}) },
		"activity":    func(p *ignoredDesk) { p.as("ben", &desk.RecordActivity{}) },
		"setting off": func(p *ignoredDesk) { p.set(desk.AutoOfflineSetting, "") },
		"next shift": func(p *ignoredDesk) {
			shift := desk.Interval{From: p.s.Now().Add(time.Hour), To: p.s.Now().Add(2 * time.Hour)}
			p.node(&desk.SetCalendar{Calendar: desk.Calendar{
				Department: "reference",
				Open:       []desk.Interval{{From: p.s.Now(), To: shift.To}},
				Shifts:     []desk.ShiftInterval{{Staff: "ben", Interval: shift}},
			}})
			p.assertOpen(false)
			p.advance(time.Hour)
		},
	} {
		for _, frontEnd := range []string{"xmpp", desk.WebFrontEnd} {
			t.Run(name+"/"+frontEnd, func(t *testing.T) {
				p := newIgnoredDesk(t, frontEnd)
				p.missTwo()
				p.sleep()
				p.wake(desk.ShowOnline)
				p.as("ben", &desk.SetAccountData{Namespace: "keys", Item: "1", Data: []byte("x")})
				p.assertOpen(false)
				p.assertDuty("after reconnecting", desk.DutyOff)

				end(p)
				p.miss(time.Minute)
				p.assertOpen(true)
				p.assertDuty("afterwards", desk.DutyOn)
			})
		}
	}
}

func TestUnresponsiveKeepsChatsAndHearsWaitingPatrons(t *testing.T) {
	p := newIgnoredDesk(t, "xmpp")
	own := p.ask()
	p.as("ben", &desk.ClaimChat{Chat: own})
	p.miss(5 * time.Minute)
	waiting := p.ask()
	p.advance(2 * time.Minute)
	p.assertOpen(false)

	before := p.chat(waiting).Rings
	p.advance(2 * time.Minute)
	if got := p.chat(waiting); got.Rings == before || !got.Unattended {
		t.Errorf("got %+v, want an unattended chat that has rung again", got)
	}
	if got := p.chat(own); got.Owner != "ben" || got.State != desk.Claimed {
		t.Errorf("got %+v, want Ben to keep his chat", got)
	}

	p.as("ana", &desk.SetShow{ID: desktest.SessionID("ana"), Show: desk.ShowOnline})
	later := p.ask()
	p.advance(2 * time.Minute)
	if got := p.chat(later).Rung; slices.Contains(got, "ben") {
		t.Errorf("a later chat rang for %v, want only Ana", got)
	}
}
