// SPDX-License-Identifier: Apache-2.0

package desk_test

import (
	"fmt"
	"testing"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/desktest"
)

// standbyDesk is a pushDesk on which Ben uses a phone, with either kind of push.
type standbyDesk struct {
	*pushDesk
	frontEnd string
	sessions int
}

// newStandbyDesk returns a desk on which Ben's phone has registered and fallen asleep.
func newStandbyDesk(t *testing.T, frontEnd string) *standbyDesk {
	p := &standbyDesk{pushDesk: newPushDesk(t), frontEnd: frontEnd}
	p.set(desk.PushDomainsSetting, "push.example")
	p.set(desk.XMPPPushSetting, "on")
	must(t, p.s.Admin(&desk.AddDevice{Device: desk.Device{
		Account: "ben", Name: "phone", Salt: make([]byte, 16), Iterations: 4096,
		Stored1: make([]byte, 20), Server1: make([]byte, 20), Stored256: make([]byte, 32), Server256: make([]byte, 32),
	}}))

	p.wake(desk.ShowOnline)
	if frontEnd != desk.WebFrontEnd {
		p.node(&desk.SetPushDevice{Session: p.session(), Domain: "push.example", Sealed: []byte("x")})
	}
	p.as("ben", &desk.SetDuty{On: true, For: 24 * time.Hour})
	p.sleep()
	p.assertDuty("asleep", desk.DutyOn)
	return p
}

func withEachPhone(t *testing.T, test func(*testing.T, *standbyDesk)) {
	for _, frontEnd := range []string{"xmpp", desk.WebFrontEnd} {
		t.Run(frontEnd, func(t *testing.T) { test(t, newStandbyDesk(t, frontEnd)) })
	}
}

func (p *standbyDesk) session() string { return fmt.Sprintf("session-of-phone-%d", p.sessions) }

func (p *standbyDesk) sleep()                  { p.node(&desk.CloseSession{ID: p.session(), SignedOff: true}) }
func (p *standbyDesk) advance(d time.Duration) { must(p.t, p.s.Advance(d)) }

func (p *standbyDesk) set(name, value string) {
	must(p.t, p.s.Admin(&desk.SetSetting{Setting: desk.Setting{Name: name, Value: value}}))
}

func (p *standbyDesk) wake(show desk.PresenceShow) {
	p.sessions++
	open := &desk.OpenSession{ID: p.session(), Account: "ben", FrontEnd: p.frontEnd, Node: "n0", Resource: "phone"}
	if p.frontEnd != desk.WebFrontEnd {
		open.Device = "phone"
	}
	p.node(open)
	p.as("ben", &desk.SetShow{ID: p.session(), Show: show})
}

func (p *standbyDesk) view(f func(desk.Reader)) {
	must(p.t, p.s.View(p.t.Context(), desk.NodeActor("n0"), func(r desk.Reader) error {
		f(r)
		return nil
	}))
}

func (p *standbyDesk) chat(number uint64) *desk.Chat {
	chat, err := desk.Read(p.t.Context(), p.s, desk.NodeActor("n0"), func(r desk.Reader) (*desk.Chat, error) { return r.Chat(number) })
	must(p.t, err)
	return chat
}

func (p *standbyDesk) assertDuty(when string, want desk.DutyState) {
	p.view(func(r desk.Reader) {
		got, _, _ := r.Duty("ben", p.s.Now())
		status, _ := r.StaffStatus("ben", p.s.Now())
		if got != want || status.Duty != want {
			p.t.Errorf("%s: got duty %q and status %q, want %q", when, got, status.Duty, want)
		}
	})
}

// putOnRota replaces Ben's timed !on with a shift.
func (p *standbyDesk) putOnRota() {
	day := desk.Interval{From: p.s.Now(), To: p.s.Now().Add(24 * time.Hour)}
	must(p.t, p.s.Admin(&desk.SetCalendar{Calendar: desk.Calendar{
		Department: "reference",
		Open:       []desk.Interval{day},
		Shifts:     []desk.ShiftInterval{{Staff: "ben", Interval: day}},
	}}))
	p.as("ben", &desk.SetDuty{On: true})
	p.assertDuty("on the rota", desk.DutyOn)
}

func TestStandbyNeedsShiftOrTimedOn(t *testing.T) {
	withEachPhone(t, func(t *testing.T, p *standbyDesk) {
		p.as("ben", &desk.SetDuty{On: true})
		p.assertDuty("in opening hours", desk.DutyGone)

		must(t, p.s.Admin(&desk.SetCalendar{Calendar: desk.Calendar{Department: "reference"}}))
		p.as("ben", &desk.SetDuty{On: true})
		p.assertDuty("after !on outside them", desk.DutyGone)
	})
}

func TestStandbyLapsesAlthoughPhoneReconnects(t *testing.T) {
	for _, staysConnected := range []bool{false, true} {
		p := newStandbyDesk(t, "xmpp")
		p.as("ana", &desk.SetDuty{})
		chat := p.openChat()
		p.advance(50 * time.Second)
		p.wake(desk.ShowOnline)
		if !staysConnected {
			p.sleep()
		}

		p.advance(10 * time.Second)
		p.assertDuty("at the deadline", desk.DutyGone)
		p.wake(desk.ShowOnline)
		p.assertDuty("after reconnecting", desk.DutyGone)
		if !p.chat(chat).Unattended {
			t.Error("the patron was not told that no staff are left")
		}

		p.as("ben", &desk.SetDuty{On: true, For: time.Hour})
		p.assertDuty("after !on 1h", desk.DutyOn)
	}
}

func TestLiveSessionOverrulesPhone(t *testing.T) {
	p := newStandbyDesk(t, "xmpp")
	must(t, p.s.Connect("ben"))
	p.openChat()
	p.advance(time.Minute)
	p.assertDuty("at the PC after an unclaimed chat", desk.DutyOn)

	p.wake(desk.ShowOnline)
	p.as("ben", &desk.SetShow{ID: desktest.SessionID("ben"), Show: desk.ShowDND})
	p.assertDuty("do not disturb, phone connected", desk.DutyAway)
	p.sleep()
	p.assertDuty("do not disturb, phone asleep", desk.DutyAway)
}

func TestUnclaimedChatRemindsAtGrowingIntervals(t *testing.T) {
	p := &standbyDesk{pushDesk: newPushDesk(t)}
	chat := p.openChat()
	p.advance(time.Minute)

	var minutes []int
	for minute := 2; minute <= 50; minute++ {
		before := p.chat(chat).Rings
		p.advance(time.Minute)
		if p.chat(chat).Rings > before {
			minutes = append(minutes, minute)
		}
	}
	if got, want := fmt.Sprint(minutes), "[2 4 8 16 31 46]"; got != want {
		t.Errorf("got reminders in minutes %s, want %s", got, want)
	}
}

func TestStandbyLastsUntilMissedRing(t *testing.T) {
	withEachPhone(t, func(t *testing.T, p *standbyDesk) {
		p.as("ana", &desk.SetDuty{})
		p.advance(3 * time.Hour)
		chat := p.openChat()
		p.advance(59 * time.Second)
		p.assertDuty("before the deadline", desk.DutyOn)

		p.advance(time.Second)
		p.assertDuty("at the deadline", desk.DutyGone)
		if !p.chat(chat).Unattended {
			t.Error("the patron was not told that no staff are left")
		}

		p.wake(desk.ShowOnline)
		p.as("ben", &desk.ClaimChat{Chat: chat})
		p.sleep()
		p.assertDuty("after claiming it", desk.DutyOn)
	})
}

func TestStandbyWhenColleagueClaims(t *testing.T) {
	for frontEnd, want := range map[string]desk.DutyState{"xmpp": desk.DutyGone, desk.WebFrontEnd: desk.DutyOn} {
		p := newStandbyDesk(t, frontEnd)
		p.as("ana", &desk.ClaimChat{Chat: p.openChat()})
		p.advance(2 * time.Minute)
		p.assertDuty(frontEnd, want)
	}
}

func TestStandbyFollowsShifts(t *testing.T) {
	withEachPhone(t, func(t *testing.T, p *standbyDesk) {
		now := p.s.Now()
		must(t, p.s.Admin(&desk.SetCalendar{Calendar: desk.Calendar{
			Department: "reference",
			Open:       []desk.Interval{{From: now, To: now.Add(24 * time.Hour)}},
			Shifts: []desk.ShiftInterval{
				{Staff: "ana", Interval: desk.Interval{From: now, To: now.Add(24 * time.Hour)}},
				{Staff: "ben", Interval: desk.Interval{From: now.Add(48 * time.Hour), To: now.Add(49 * time.Hour)}},
			},
		}}))
		p.advance(47 * time.Hour)
		p.assertDuty("before the shift", desk.DutyGone)
		p.advance(time.Hour)
		p.assertDuty("during the shift", desk.DutyOn)
		p.advance(time.Hour)
		p.assertDuty("after the shift", desk.DutyGone)

		p.as("ben", &desk.SetDuty{On: true, For: 2 * time.Hour})
		p.assertDuty("after !on 2h", desk.DutyOn)
		p.advance(2 * time.Hour)
		p.assertDuty("two hours later", desk.DutyGone)
	})
}

func TestStandbyEnds(t *testing.T) {
	for how, end := range map[string]func(*standbyDesk){
		"!off":     func(p *standbyDesk) { p.as("ben", &desk.SetDuty{}) },
		"disabled": func(p *standbyDesk) { must(p.t, p.s.Admin(&desk.DisableStaff{Account: "ben"})) },
		"signed out": func(p *standbyDesk) {
			p.signIn("ben", "c")
			p.as("ben", &desk.CloseWebSession{Hash: hash("c"), Leaves: true})
		},
		"out of office": func(p *standbyDesk) {
			p.putOnRota()
			p.as("ben", &desk.SetOutOfOffice{OutOfOffice: desk.OutOfOffice{Until: p.s.Now().Add(48 * time.Hour)}})
		},
		"offline": func(p *standbyDesk) {
			p.wake(desk.ShowNone)
			p.sleep()
		},
		"settings": func(p *standbyDesk) {
			p.set(desk.PushSetting, "")
			p.set(desk.PushDomainsSetting, "other.example")
		},
		"revoked": func(p *standbyDesk) {
			p.as("ben", &desk.RevokeDevice{Account: "ben", Device: "phone"})
			p.node(&desk.RemoveWebPushSubscription{ID: hash("1")})
		},
	} {
		t.Run(how, func(t *testing.T) {
			withEachPhone(t, func(_ *testing.T, p *standbyDesk) {
				end(p)
				p.assertDuty(how, desk.DutyGone)
			})
		})
	}
}

func TestStandbyKeepsAway(t *testing.T) {
	withEachPhone(t, func(_ *testing.T, p *standbyDesk) {
		p.wake(desk.ShowDND)
		p.sleep()
		p.assertDuty("asleep", desk.DutyAway)
	})
}

func TestStandbyAcceptsTransfer(t *testing.T) {
	withEachPhone(t, func(_ *testing.T, p *standbyDesk) {
		chat := p.openChat()
		p.as("ana", &desk.ClaimChat{Chat: chat})
		p.as("ana", &desk.TransferChat{Chat: chat, To: "ben"})
		p.wake(desk.ShowOnline)
		p.as("ben", &desk.AcceptTransfer{Chat: chat})
		p.sleep()
		p.advance(90 * time.Second)
		p.assertDuty("after waking in time", desk.DutyOn)
	})
}

func TestStandbyOwnerKeepsChatUntilPatronWrites(t *testing.T) {
	withEachPhone(t, func(t *testing.T, p *standbyDesk) {
		chat := p.openChat()
		p.wake(desk.ShowOnline)
		p.as("ben", &desk.ClaimChat{Chat: chat})
		p.as("ben", &desk.PostChatMessage{Chat: chat, ID: "a", Text: "Try the second floor."})
		p.sleep()
		p.node(&desk.AdvanceReadPosition{Account: "ben", Seq: p.chat(chat).PatronSeq})
		p.advance(4 * time.Minute)
		if got := p.chat(chat); got.State != desk.Claimed || got.OwnerLossNotified {
			t.Fatalf("with nothing to deliver: got %+v, want it claimed, and no notice to the patron", got)
		}

		_, err := do(t, p.s, desk.Request{Actor: desk.PatronActor("p1"), Command: &desk.PostChatMessage{Chat: chat, ID: "b", Text: "Where?"}})
		must(t, err)
		p.advance(3 * time.Minute)
		if got := p.chat(chat).State; got != desk.Waiting {
			t.Errorf("with an undelivered message: got %s, want waiting", got)
		}
	})
}

func TestPushDevicesForRing(t *testing.T) {
	p := newStandbyDesk(t, "xmpp")
	ring := desk.Event{Kind: desk.ChatRang, Chat: p.openChat(), At: p.s.Now()}
	assertDevices := func(when string, wantAsleep, wantAwake int) {
		p.view(func(r desk.Reader) {
			if asleep, awake := r.PushDevicesFor(ring); len(asleep) != wantAsleep || len(awake) != wantAwake {
				t.Errorf("%s: got %d asleep and %d awake, want %d and %d", when, len(asleep), len(awake), wantAsleep, wantAwake)
			}
		})
	}

	assertDevices("not rung", 0, 0)
	p.advance(time.Minute)
	assertDevices("on shift after a missed ring", 1, 0)
	p.wake(desk.ShowOnline)
	ring.Audience.Staff = []string{"ben"}
	assertDevices("connected", 0, 1)
	p.set(desk.XMPPPushSetting, "")
	assertDevices("turned off", 0, 0)
}

func TestPushDeviceIsResealed(t *testing.T) {
	p := newStandbyDesk(t, "xmpp")
	p.node(&desk.RemoveWebPushSubscription{ID: hash("1")})
	p.node(&desk.ResealSecret{Kind: desk.SecretPushDevice, ID: "ben/phone", Old: []byte("x"), New: []byte("y")})
	p.view(func(r desk.Reader) {
		if got := r.SealedSecrets(); len(got) != 1 || got[0].ID != "ben/phone" || string(got[0].Sealed) != "y" {
			t.Errorf("got %q, want the resealed registration", got)
		}
	})
}

func TestUnlistedPushServiceIsRecorded(t *testing.T) {
	register := func(p *standbyDesk, domain string) {
		p.node(&desk.SetPushDevice{Session: p.session(), Domain: domain, Sealed: []byte("x")})
	}

	for name, resolve := range map[string]func(*standbyDesk){
		"listed":     func(p *standbyDesk) { p.set(desk.PushDomainsSetting, "other.example") },
		"registered": func(p *standbyDesk) { register(p, "push.example") },
		"revoked":    func(p *standbyDesk) { p.as("ben", &desk.RevokeDevice{Account: "ben", Device: "phone"}) },
	} {
		p := newStandbyDesk(t, "xmpp")
		p.wake(desk.ShowOnline)
		register(p, "other.example")
		got, err := desk.Get(t.Context(), p.s, byNode, desk.Reader.PushRefusals)
		if err != nil || len(got) != 1 || got[0].Domain != "other.example" {
			t.Fatalf("got %+v, %v, want one refusal", got, err)
		}

		resolve(p)
		if got, err := desk.Get(t.Context(), p.s, byNode, desk.Reader.PushRefusals); err != nil || len(got) > 0 {
			t.Errorf("%s: got %+v, %v, want no refusal", name, got, err)
		}
	}
}
