// SPDX-License-Identifier: Apache-2.0

package rota

import (
	"context"
	"strings"
	"testing"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/desktest"
)

// newStore returns an always-open desk with the given rota, at 10:00 on a Monday.
func newStore(t *testing.T, shifts ...desk.Shift) *desktest.Store {
	t.Helper()
	s := desktest.NewCurrentStore()
	if err := s.Library(); err != nil {
		t.Fatal(err)
	}
	if err := s.Admin(&desk.SetDepartment{Department: desk.Department{ID: "reference", Name: "Reference", Hours: AlwaysOpen()}}); err != nil {
		t.Fatal(err)
	}

	setRota(t, s, 0, shifts...)
	for _, who := range []string{"ana", "ben", "lena"} {
		if err := s.Connect(who); err != nil {
			t.Fatal(err)
		}
	}
	return s
}

func setRota(t *testing.T, s *desktest.Store, edition uint64, shifts ...desk.Shift) {
	t.Helper()
	if err := s.Admin(&desk.SetRota{Department: "reference", Version: edition, Shifts: shifts}); err != nil {
		t.Fatal(err)
	}
	if err := Refresh(t.Context(), s, desk.NodeActor("n0"), "reference", 0, s.Now().Std()); err != nil {
		t.Fatal(err)
	}
}

func staffOnDuty(t *testing.T, s *desktest.Store) string {
	t.Helper()
	var free []string
	if err := s.View(t.Context(), desk.NodeActor("n0"), func(r desk.Reader) (err error) {
		free, _, err = r.AvailableStaff("reference", s.Now())
		return err
	}); err != nil {
		t.Fatal(err)
	}

	return strings.Join(free, " ")
}

func TestDutyFollowsRota(t *testing.T) {
	today := desk.DayOf(desktest.Start.Std())
	morning := desk.Shift{Staff: "ana", Days: 127, Every: 1, First: today - 7, From: 9 * 60, To: 12 * 60}
	noon := desk.Shift{
		Staff:  "ben",
		Days:   127,
		Every:  1,
		First:  today - 7,
		From:   12 * 60,
		To:     14 * 60,
		Except: []desk.Day{today + 1},
	}

	s := newStore(t, morning, noon)
	check := func(when, want string) {
		t.Helper()
		if got := staffOnDuty(t, s); got != want {
			t.Errorf("%s: on are %q, want %q", when, got, want)
		}
	}

	after := func(d time.Duration) {
		t.Helper()
		if err := s.Advance(d); err != nil {
			t.Fatal(err)
		}
	}

	check("at ten", "ana")
	if _, err := s.Do(t.Context(), desk.Request{Actor: desk.StaffActor("lena", "s"), Command: &desk.SetDuty{On: true, For: time.Hour}}); err != nil {
		t.Fatal(err)
	}

	check("with Lena, who said !on", "ana lena")
	after(2 * time.Hour)
	check("at noon", "ben")
	after(2 * time.Hour)
	check("at two", "")
	after(22*time.Hour + time.Minute)
	check("at noon of the day that Ben has off", "")
	setRota(t, s, 1)
	check("without a rota", "ana ben lena")
}

// racingStore changes the rota once, between the caller's read and its write.
type racingStore struct {
	*desktest.Store
	t    *testing.T
	once bool
}

func (x *racingStore) Do(ctx context.Context, r desk.Request) (desk.Result, error) {
	if _, ok := r.Command.(*desk.SetCalendar); ok && !x.once {
		x.once = true
		setRota(x.t, x.Store, 1, desk.Shift{Staff: "ben", Days: 127, Every: 1, First: 1, To: 1440})
	}
	return x.Store.Do(ctx, r)
}

func TestRefreshRetriesAfterConcurrentChange(t *testing.T) {
	s := newStore(t, desk.Shift{Staff: "ana", Days: 127, Every: 1, First: 1, To: 1440})
	if err := Refresh(t.Context(), &racingStore{Store: s, t: t}, desk.NodeActor("n0"), "reference", 0, s.Now().Std()); err != nil {
		t.Fatal(err)
	}
	if got := staffOnDuty(t, s); got != "ben" {
		t.Errorf("on are %q, want ben: his rota is the newest", got)
	}
}

// Staff who are always on duty for one department are still notified when a shift for another begins.
func TestShiftNotifiesStaffOnDutyElsewhere(t *testing.T) {
	s := newStore(t, desk.Shift{
		Staff: "ana",
		Days:  127,
		Every: 1,
		From:  11 * 60,
		To:    12 * 60,
	}, desk.Shift{
		Staff: "ana",
		Days:  127,
		Every: 1,
		From:  12 * 60,
		To:    13 * 60,
	}, desk.Shift{ // the rota has begun, so Ana gets no grace period
		Staff: "ben",
		Days:  127,
		Every: 1,
		From:  9 * 60,
		To:    11 * 60,
	})

	if err := s.Admin(&desk.SetStaff{Staff: desk.Staff{Account: "ana", Name: "Ana Lima", PublicName: "Ana", Role: desk.RoleOperator, Departments: []string{"digital", "reference"}}}); err != nil {
		t.Fatal(err)
	}

	told := func() (n int) {
		for b, err := range s.Subscribe(t.Context(), desk.NodeActor("n0"), desk.TopicAccount("ana"), desk.Cursor{}) {
			if err != nil {
				t.Fatal(err)
			}

			for _, e := range b.Events {
				if e.Kind == desk.DutyChanged {
					n++
				}
			}
			break
		}
		return n
	}

	before := told()
	for _, tc := range []struct {
		when string
		want int
	}{{"at eleven, when it begins", 1}, {"at noon, when it goes on", 1}, {"at one, when it ends", 1}} {
		if err := s.Advance(time.Hour); err != nil {
			t.Fatal(err)
		}
		if got := told() - before; got != tc.want {
			t.Errorf("%s: told %d times, want %d", tc.when, got, tc.want)
		}
	}
}
