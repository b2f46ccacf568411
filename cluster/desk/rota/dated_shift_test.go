// SPDX-License-Identifier: Apache-2.0

package rota_test

import (
	"errors"
	"strings"
	"testing"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/desktest"
	"refdesk/cluster/desk/rota"
)

// swapFixture is a desk with Ana on mornings and Ben on afternoons, starting at 10:00 on a Monday.
type swapFixture struct {
	t *testing.T
	*desktest.Store
	d desk.Department
}

func newSwapFixture(t *testing.T) *swapFixture {
	t.Helper()
	s := &swapFixture{t, desktest.NewCurrentStore(), desk.Department{
		ID:       "reference",
		Name:     "Reference",
		TimeZone: "Europe/Dublin",
		Hours:    rota.AlwaysOpen(),
	}}

	if err := s.Library(); err != nil {
		t.Fatal(err)
	}

	for _, c := range []desk.Command{
		&desk.RaiseLevel{Level: desk.Level}, &desk.SetDepartment{Department: s.d},
		&desk.SetRota{Department: "reference", Shifts: []desk.Shift{
			{Staff: "ana", Days: 127, Every: 1, From: 540, To: 780}, {Staff: "ben", Days: 127, Every: 1, From: 780, To: 1020},
		}},
	} {
		if err := s.Admin(c); err != nil {
			t.Fatal(err)
		}
	}

	s.refresh()
	return s
}

func (s *swapFixture) refresh() {
	s.t.Helper()
	if err := rota.Refresh(s.t.Context(), s, desk.NodeActor("n0"), "reference", 0, s.Now().Std()); err != nil {
		s.t.Fatal(err)
	}
}

// nextShifts returns the next n shifts of an account.
func (s *swapFixture) nextShifts(account string, n int) (out []desk.DatedShift) {
	s.t.Helper()
	err := s.View(s.t.Context(), desk.NodeActor("n0"), func(rd desk.Reader) error {
		calendar, err := rd.Calendar("reference")
		if err != nil {
			return err
		}
		all, err := rd.Rota("reference")
		out = rota.UpcomingShifts(&s.d, calendar, all, account, false, s.Now())
		return err
	})
	if err != nil {
		s.t.Fatal(err)
	}

	return out[:n]
}

func (s *swapFixture) formatShifts(account string, n int) string {
	var out []string
	for _, t := range s.nextShifts(account, n) {
		out = append(out, rota.FormatShift(&s.d, t))
	}
	return strings.Join(out, "; ")
}

func (s *swapFixture) do(account string, c desk.Command) *desk.Error {
	_, err := s.Do(s.t.Context(), desk.Request{Actor: desk.StaffActor(account, desktest.SessionID(account)), Command: c})
	var refused *desk.Error
	if err != nil && !errors.As(err, &refused) {
		s.t.Fatal(err)
	}
	return refused
}

func (s *swapFixture) assertRefused(code desk.ErrorCode, account string, c desk.Command) {
	s.t.Helper()
	if e := s.do(account, c); e == nil || e.Code != code {
		s.t.Errorf("%s by %s: %v, want %s", desk.CommandName(c), account, e, code)
	}
}

func TestColleagueTakesOverShift(t *testing.T) {
	s := newSwapFixture(t)
	give := s.nextShifts("ana", 1)[0]
	if got := s.formatShifts("ana", 2); got != "Tue 8 Sep 9:00-13:00; Wed 9 Sep 9:00-13:00" {
		t.Fatalf("Ana's shifts: %s", got)
	}

	offer := &desk.OfferShift{Offer: desk.ShiftOffer{Department: "reference", Give: give, To: "lena"}}
	s.assertRefused(desk.NotAllowed, "ben", offer)
	s.assertRefused(desk.NotFound, "ana", &desk.OfferShift{Offer: desk.ShiftOffer{
		Department: "reference",
		Give:       give,
		To:         "dora",
	}})

	if e := s.do("ana", offer); e != nil {
		t.Fatalf("offering the shift: %v", e)
	}

	answer := &desk.AnswerShiftOffer{Department: "reference", Give: give, Take: true}
	s.assertRefused(desk.NotFound, "ben", answer)
	s.assertRefused(desk.NotFound, "ana", answer)
	if got := s.formatShifts("ana", 1); got != "Tue 8 Sep 9:00-13:00" {
		t.Errorf("while Lena hasn't agreed Ana has %s", got)
	}
	if e := s.do("lena", answer); e != nil {
		t.Fatalf("answering the shift offer: %v", e)
	}

	for range 2 { // the calendar that is made anew says the same
		if ana, lena := s.formatShifts("ana", 1), s.formatShifts("lena", 1); ana != "Wed 9 Sep 9:00-13:00" || lena != "Tue 8 Sep 9:00-13:00" {
			t.Errorf("Ana has %s, Lena %s", ana, lena)
		}
		s.refresh()
	}
	s.assertRefused(desk.NotFound, "lena", answer)
}

func TestTwoColleaguesSwapShifts(t *testing.T) {
	s := newSwapFixture(t)
	ana := s.nextShifts("ana", 2)
	ben := s.nextShifts("ben", 3)
	offer := func(want desk.DatedShift) *desk.OfferShift {
		return &desk.OfferShift{Offer: desk.ShiftOffer{Department: "reference", Give: ana[0], To: "ben", Want: want}}
	}

	if e := s.do("ana", offer(ben[2])); e != nil { // Tuesday morning for Wednesday afternoon
		t.Fatalf("offering the shift: %v", e)
	}
	if e := s.do("ben", &desk.AnswerShiftOffer{Department: "reference", Give: ana[0], Take: true}); e != nil {
		t.Fatalf("answering the shift offer: %v", e)
	}
	if a, b := s.formatShifts("ana", 2), s.formatShifts("ben", 3); a != "Wed 9 Sep 9:00-13:00; Wed 9 Sep 13:00-17:00" || b != "Mon 7 Sep 13:00-17:00; Tue 8 Sep 9:00-13:00; Tue 8 Sep 13:00-17:00" {
		t.Errorf("Ana has %s\nBen has %s", a, b)
	}

	s.assertRefused(desk.NotFound, "ana", offer(ben[1]))
	late := &desk.OfferShift{Offer: desk.ShiftOffer{Department: "reference", Give: ana[1], To: "ben"}}
	if err := s.Advance(48 * time.Hour); err != nil {
		t.Fatal(err)
	}
	s.assertRefused(desk.Ended, "ana", late)
}
