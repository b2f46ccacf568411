// SPDX-License-Identifier: Apache-2.0

package rota_test

import (
	"strings"
	"testing"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/desktest"
	"refdesk/cluster/desk/rota"
)

// TestDutyPreview previews unsaved rotas on a Monday at 10:00, in a department that is open from 9:00 to
// 17:00.
func TestDutyPreview(t *testing.T) {
	s := desktest.NewCurrentStore()
	if err := s.Library(); err != nil {
		t.Fatal(err)
	}

	hours, _, err := rota.ParseHours("mon-fri 9:00-17:00")
	if err != nil {
		t.Fatal(err)
	}

	d := desk.Department{ID: "reference", Name: "Reference", Default: true, Hours: hours}
	for _, c := range []desk.Command{&desk.RaiseLevel{Level: desk.Level}, &desk.SetDepartment{Department: d}} {
		if err := s.Admin(c); err != nil {
			t.Fatal(err)
		}
	}

	if err := rota.Refresh(t.Context(), s, desk.NodeActor("n0"), "reference", 0, s.Now().Std()); err != nil {
		t.Fatal(err)
	}

	for _, who := range []string{"ana", "ben"} {
		if err := s.Connect(who); err != nil {
			t.Fatal(err)
		}
	}

	const weekdays = 0b0111110
	for _, tc := range []struct {
		name   string
		shifts []desk.Shift
		now    string
		days   string    // the first two
		gaps   string    // the first two
		back   desk.Time // Ana's return date
	}{
		{
			name: "none", now: "On now: Ana Lima, Ben Okoro.", gaps: "",
			days: "Mon 7 Sep 10:00-17:00 everybody; Tue 8 Sep 9:00-17:00 everybody",
		},
		{
			name:   "a shift that has begun",
			shifts: []desk.Shift{{Staff: "ana", Days: weekdays, Every: 1, From: 540, To: 780}},
			now:    "On now: Ana Lima, Ben Okoro. Anyone without a shift stays online until they go offline or disconnect, or Reference closes.",
			days:   "Mon 7 Sep 10:00-13:00 Ana Lima; 10:00-17:00 Ana Lima, Ben Okoro; Tue 8 Sep 9:00-13:00 Ana Lima",
			gaps:   "Tue 8 Sep 13:00-17:00; Wed 9 Sep 13:00-17:00",
		},
		{
			name:   "a shift to come",
			shifts: []desk.Shift{{Staff: "ana", Days: weekdays, Every: 1, From: 780, To: 1020}},
			now:    "On now: Ana Lima, Ben Okoro. Until the first shift begins, chats ring for everyone. Anyone online at that point stays online until they go offline or disconnect, or Reference closes.",
			days:   "Mon 7 Sep 10:00-13:00 everybody; 13:00-17:00 Ana Lima; Tue 8 Sep 13:00-17:00 Ana Lima",
			gaps:   "Tue 8 Sep 9:00-13:00; Wed 9 Sep 9:00-13:00",
		},
		{
			name:   "a shift during an absence",
			shifts: []desk.Shift{{Staff: "ana", Days: weekdays, Every: 1, From: 780, To: 1020}},
			back:   s.Now().Add(28 * time.Hour),
			now:    "On now: Ana Lima, Ben Okoro. Until the first shift begins, chats ring for everyone. Anyone online at that point stays online until they go offline or disconnect, or Reference closes.",
			days:   "Mon 7 Sep 10:00-13:00 everybody; 13:00-17:00 Ana Lima; Tue 8 Sep 13:00-17:00 Ana Lima",
			gaps:   "Mon 7 Sep 13:00-17:00; Tue 8 Sep 9:00-14:00",
		},
	} {
		t.Run(tc.name, func(t *testing.T) {
			if err := s.Admin(&desk.SetOutOfOffice{Account: "ana", OutOfOffice: desk.OutOfOffice{Until: tc.back}}); err != nil {
				t.Fatal(err)
			}

			var o rota.DutyPreview
			err := s.View(t.Context(), desk.StaffActor("lena", desktest.SessionID("lena")), func(rd desk.Reader) (err error) {
				o, err = rota.Preview(rd, d, tc.shifts, s.Now().Std())
				return err
			})
			if err != nil {
				t.Fatal(err)
			}

			var days []string
			for _, day := range o.Days[:2] {
				days = append(days, day.Day+" "+strings.Join(day.On, "; "))
			}

			if got := strings.Join(days, "; "); o.Now != tc.now || got != tc.days || strings.Join(o.Gaps[:min(2, len(o.Gaps))], "; ") != tc.gaps {
				t.Errorf("got:\n%s\n%s\n%v\nwant:\n%s\n%s\n%s", o.Now, got, o.Gaps, tc.now, tc.days, tc.gaps)
			}
		})
	}
}
