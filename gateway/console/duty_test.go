// SPDX-License-Identifier: Apache-2.0

package console

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/desktest"
	"refdesk/gateway/stafftext"
)

// withRota gives the reference desk a rota, on a Monday at ten (eleven in Dublin): Sally until
// five, Ben from then on, and Sally at the Booking desk on Wednesdays until midnight.
func withRota(t *testing.T, s *deskStore) {
	t.Helper()
	const day = 24 * time.Hour
	var d *desk.Department
	s.read(staff("sally"), func(r desk.Reader) (err error) {
		d, err = r.Department("reference")
		return err
	})

	d.TimeZone = "Europe/Dublin"
	s.admin(&desk.SetDepartment{Department: *d})
	shifts := []desk.Shift{
		{Staff: "sally", Days: 1 << 1, Every: 1, From: 9 * 60, To: 17 * 60},
		{Staff: "ben", Days: 1 << 1, Every: 1, From: 17 * 60, To: 20 * 60},
		{
			Staff:    "sally",
			Location: "Booking desk",
			Days:     1 << 3,
			Every:    1,
			From:     20 * 60,
			To:       24 * 60,
			Except:   []desk.Day{desk.DayOf(s.Now().Std()) + 9},
		},
	}

	s.admin(&desk.SetRota{Department: "reference", Shifts: shifts})
	// Dublin time is an hour ahead of UTC.
	calendar := desk.Calendar{Department: "reference", Open: []desk.Interval{{From: s.Now().Add(-day), To: s.Now().Add(56 * day)}}}
	midnight := desktest.Start.Add(-11 * time.Hour)

	for n := range desk.Day(56) {
		for _, shift := range shifts {
			if shift.On(desk.DayOf(s.Now().Std()) + n) {
				at := midnight.Add(time.Duration(n) * day)
				calendar.Shifts = append(calendar.Shifts, desk.ShiftInterval{Staff: shift.Staff, Interval: desk.Interval{
					From: at.Add(time.Duration(shift.From) * time.Minute), To: at.Add(time.Duration(shift.To) * time.Minute),
				}})
			}
		}
	}

	s.admin(&desk.SetCalendar{Calendar: calendar})
}

func TestRotaText(t *testing.T) {
	w := newScriptRunner(t)

	// Staff who are online when the first rota begins would stay on duty for a day.
	w.s.disconnect("sally")
	w.s.disconnect("ben")
	w.s.advance(10 * time.Minute)
	withRota(t, w.s)
	w.s.connect("sally")
	w.s.connect("ben")

	ask := func(who, what, want string) {
		t.Helper()
		a, err := w.c.Handle(t.Context(), Input{Actor: staff(who), Body: what})
		if err != nil || !strings.Contains(a.ForXMPP(), want) {
			t.Errorf("%s: %s\n%s\n%v, want %q", who, what, a.ForXMPP(), err, want)
		}
	}

	ask("sally", "rota", "Reference: you online; Ben not on the rota; next: Ben, 17:00")
	ask("sally", "rota", "Your shifts in Reference: 09:00–17:00, Wed 20:00–24:00 (Booking desk), 14 Sep 09:00–17:00, 21 Sep")
	w.s.read(staff("sally"), func(r desk.Reader) error {
		e := desk.Event{Kind: desk.DutyChanged, Staff: "sally", Value: "on", At: w.s.Now()}
		if got := stafftext.EventForXMPP(r, "sally", e).Text; got != "You are online for Reference until 17:00: chats ring for you." {
			t.Errorf("coming on shift is told as %q", got)
		}

		e.At = w.s.Now().Add(2*24*time.Hour + 10*time.Hour)
		if got := stafftext.EventForXMPP(r, "sally", e).Text; got != "You are online for Reference until 24:00: chats ring for you." {
			t.Errorf("a shift until midnight is told as %q", got)
		}
		return nil
	})

	ask("ben", "status", "You aren't on the rota now")
}

func TestShiftsAreSwapped(t *testing.T) {
	w := newScriptRunner(t)
	withRota(t, w.s)
	ask := func(who, what, want string) {
		t.Helper()
		a, err := w.c.Handle(t.Context(), Input{Actor: staff(who), Body: what})
		if err != nil || !strings.Contains(a.ForXMPP(), want) {
			t.Errorf("%s: %s\n%s\n%v, want %q", who, what, a.ForXMPP(), err, want)
		}
	}
	told := func(who string, kind desk.EventKind, want string) {
		t.Helper()
		all := w.s.events(0)
		w.s.read(staff(who), func(r desk.Reader) error {
			for i := len(all) - 1; i >= 0; i-- {
				if all[i].Kind == kind {
					if got := stafftext.EventForXMPP(r, who, all[i]).Text; got != want {
						t.Errorf("%s is told %q, want %q", who, got, want)
					}
					return nil
				}
			}

			t.Errorf("nothing like %s has happened", kind)
			return nil
		})
	}
	ask("sally", "swap", "Your next shifts in Reference:\n!1 Wed 9 Sep 20:00–24:00\n")
	ask("sally", "swap 1", "!swap 1 NAME")
	ask("sally", "swap 1 nobody", "Not done: no colleague is called nobody.")
	ask("sally", "swap 1 ben", "You have asked Ben to take your shift Wed 9 Sep 20:00–24:00 (Reference). Nothing changes until they agree.")
	told("ben", desk.ShiftOffered, "Sally has asked you to take a shift: Wed 9 Sep 20:00–24:00.\nAccept: !swap yes\nDecline: !swap no")
	told("sally", desk.ShiftOffered, "")
	ask("ben", "swap", "Accept request 1: !swap yes 1")
	ask("ben", "swap no", "Sally has been told that you declined.")
	told("sally", desk.ShiftAnswered, "Ben can't take your shift Wed 20:00. It stays yours.")
	ask("ben", "swap yes", "Not done: nobody has asked you to take a shift.")
	ask("sally", "swap 1 ben", "You have asked Ben")
	ask("sally", "!undo", "Your request to Ben is withdrawn. The shift stays yours.")
	ask("sally", "!undo", "Not undone: your last action here is already undone.")
	ask("ben", "swap yes", "Not done: nobody has asked you to take a shift.")
	ask("sally", "swap 1 ben", "You have asked Ben")
	ask("ben", "swap no", "Sally has been told that you declined.")
	ask("sally", "!undo", "Not undone: your request to Ben was withdrawn or has already been answered.")
	ask("sally", "swap 1 ben", "You have asked Ben")
	ask("sally", "swap 2 ben", "You have asked Ben")
	ask("ben", "swap cancel", "no request of yours")
	ask("sally", "swap cancel", "Withdraw one: !1")
	ask("sally", "!2", "Ben no longer needs to answer.")
	ask("sally", "swap cancel", "Ben no longer needs to answer.")
	ask("ben", "swap yes", "Not done: nobody has asked you to take a shift.")
	ask("sally", "swap ben", "Ben: Mon 7 Sep 17:00–20:00")
	ask("sally", "swap 1 99", "Not done: no colleague in Reference has the shift 99.")
	a, err := w.c.Handle(t.Context(), Input{Actor: staff("sally"), Body: "swap ben all"})
	if err != nil {
		t.Fatal(err)
	}
	n := 0
	for i, line := range strings.Split(a.ForXMPP(), "\n") {
		if strings.Contains(line, "Ben: Mon 14 Sep") {
			n = i
		}
	}
	ask("sally", fmt.Sprintf("swap 1 %d", n), "You have asked Ben to swap your shift Wed 9 Sep 20:00–24:00 (Reference) for Mon 14 Sep 17:00–20:00 (Reference).")
	ask("ben", "swap yes", "Wed 9 Sep 20:00–24:00 is now yours.")
	told("sally", desk.ShiftAnswered, "Ben has agreed to take your shift Wed 20:00.")
	ask("ben", "rota", "Wed 20:00–24:00 (Booking desk)")
	ask("sally", "swap", "Mon 14 Sep 17:00–20:00")

	conversation := Conversation{}
	f, err := w.c.Form(t.Context(), staff("sally"), conversation, "swap")
	if err != nil || len(f.Fields) != 2 || len(f.Fields[0].Options) == 0 {
		t.Fatalf("form: %+v, %v", f, err)
	}
	filled := map[string][]string{varText: {f.Fields[0].Options[0].Value}, varTo: {"bella"}}
	if a, err := w.c.Submit(t.Context(), Input{Actor: staff("sally")}, "swap", filled); err != nil || !strings.Contains(a.Text, "You have asked Bella to take") {
		t.Errorf("filled in: %q, %v", a.Text, err)
	}
}

// Staff without a department can go online, but are told why nothing rings and who can change that.
func TestNoDepartmentWarning(t *testing.T) {
	w := newScriptRunner(t)
	otto := desk.Staff{Account: "otto", Name: "Otto Berg", PublicName: "Otto", Role: desk.RoleOperator}
	w.s.admin(&desk.SetStaff{Staff: otto, New: true})
	w.s.connect("otto")

	is := func(want string) {
		t.Helper()
		a, err := w.c.Handle(t.Context(), Input{Actor: staff("otto"), Body: "on 2h"})
		if err != nil || a.Text != want {
			t.Errorf("on 2h: %q, %v", a.Text, err)
		}

		w.s.read(staff("otto"), func(r desk.Reader) error {
			if got := stafftext.EventForXMPP(r, "otto", desk.Event{Kind: desk.DutyChanged, Staff: "otto", Value: "off-shift", At: w.s.Now()}).Text; got != want {
				t.Errorf("coming online: %q", got)
			}
			return nil
		})
	}

	is("You aren't in a department, so no chats ring for you. To join one, ask an admin.")
	for account, name := range map[string]string{"rosa": "Rosa Diaz", "ida": "Ida Brand"} {
		w.s.admin(&desk.SetStaff{Staff: desk.Staff{
			Account:    account,
			Name:       name,
			PublicName: name,
			Role:       desk.RoleAdmin,
		}, New: true})
	}

	is("You aren't in a department, so no chats ring for you. To join one, ask Ida Brand or Rosa Diaz.")
	otto.Role = desk.RoleAdmin
	w.s.admin(&desk.SetStaff{Staff: otto})
	w.s.connect("otto")
	is("You aren't in a department, so no chats ring for you. To join one, edit your account on the Staff page.")
}
