// SPDX-License-Identifier: Apache-2.0

package desk_test

import (
	"testing"
	"time"

	"refdesk/cluster/desk"
)

func TestStaffNoticeNeedsAnEndAndIsThenDeleted(t *testing.T) {
	s := newTestStore(t)
	set := func(text string, until desk.Time) desk.Command {
		return s.departmentChange("reference", func(d *desk.Department) {
			d.StaffNotice = text
			d.StaffNoticeUntil = until
		})
	}
	assertStored := func(want string) {
		t.Helper()
		s.view(node, func(r desk.Reader) {
			if d := must1(r.Department("reference")); d.StaffNotice != want || (d.StaffNoticeUntil == 0) != (want == "") {
				t.Errorf("got %q until %d, want %q", d.StaffNotice, d.StaffNoticeUntil, want)
			}
		})
	}

	s.assertRefused(lena, set("Fire drill", 0), desk.Invalid)
	s.assertRefused(lena, set("Fire drill", s.Now()), desk.Invalid)
	s.assertRefused(lena, set("Fire\x00drill", s.Now().Add(time.Hour)), desk.Invalid)

	s.do(lena, set("Fire drill", s.Now().Add(time.Hour)))
	s.do(lena, set("Fire drill", s.Now().Add(2*time.Hour)))
	s.advance(2*time.Hour - time.Second)
	assertStored("Fire drill")
	s.advance(time.Second)
	assertStored("")

	// Other settings can be saved while the timer is late.
	end := s.Now().Add(time.Hour)
	s.do(lena, set("Fire drill", end))
	s.Jump(2 * time.Hour)
	s.assertRefused(lena, set("Another drill", end), desk.Invalid)
	s.do(lena, set("Fire drill", end))
	s.advance(time.Minute)
	assertStored("")
}
