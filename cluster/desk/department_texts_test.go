// SPDX-License-Identifier: Apache-2.0

package desk_test

import (
	"strings"
	"testing"
	"time"

	"refdesk/cluster/desk"
)

func (s *testStore) setOutage(notice string, until desk.Time) desk.Command {
	return s.departmentChange("reference", func(d *desk.Department) {
		d.OutageNotice = notice
		d.OutageUntil = until
	})
}

func (s *testStore) assertOutage(when, notice string, until desk.Time) {
	s.t.Helper()
	s.view(node, func(r desk.Reader) {
		d := must1(r.Department("reference"))
		shown := r.DepartmentView(d, s.Now()).Outage
		if d.OutageNotice != notice || shown != notice || d.OutageUntil != until {
			s.t.Errorf("%s: got %q (shown: %q) until %d, want %q until %d", when, d.OutageNotice, shown, d.OutageUntil, notice, until)
		}
	})
}

func TestOutageNoticeEnds(t *testing.T) {
	s := newTestStore(t)
	first, second := s.Now().Add(time.Hour), s.Now().Add(2*time.Hour)
	s.assertRefused(lena, s.setOutage("Down", s.Now()), desk.Invalid)

	s.do(lena, s.setOutage("Down", first))
	s.do(lena, s.setOutage("Down", second))
	s.advance(2*time.Hour - time.Second)
	s.assertOutage("after the end was moved", "Down", second)
	s.advance(time.Second)
	s.assertOutage("at the end", "", 0)

	s.do(lena, s.setOutage("Down", s.Now().Add(time.Hour)))
	s.do(lena, s.setOutage("Down", 0))
	s.advance(2 * time.Hour)
	s.assertOutage("after the end was removed", "Down", 0)

	s.do(lena, s.setOutage("", s.Now().Add(time.Hour)))
	s.assertOutage("an end without a notice", "", 0)
}

func TestOutageEndWithLateTimer(t *testing.T) {
	for notice, want := range map[string]string{"Down": "", "Printers are down": "Printers are down"} {
		s := newTestStore(t)
		end := s.Now().Add(time.Hour)
		s.do(lena, s.setOutage("Down", end))
		s.Jump(2 * time.Hour)

		s.do(lena, s.setOutage(notice, end))
		s.advance(time.Minute)
		s.assertOutage("after saving "+notice, want, 0)
	}
}

func TestDepartmentViewSeparatesOutage(t *testing.T) {
	s := newTestStore(t)
	s.do(lena, s.departmentChange("reference", func(d *desk.Department) {
		d.OutageNotice = "Down"
		d.Greeting = "Welcome"
		d.OfflineMessage = "Closed"
	}))

	for _, message := range []string{"Closed", "Welcome"} {
		s.view(node, func(r desk.Reader) {
			v := r.DepartmentView(must1(r.Department("reference")), s.Now())
			if v.Outage != "Down" || v.Message != message || v.Notice != "Down\n"+message {
				t.Errorf("got %+v, want the outage and %q, both apart and joined", v, message)
			}
		})
		if message == "Closed" {
			must(t, s.Connect("lena"))
		}
	}
}

func TestDepartmentTextsAreValidated(t *testing.T) {
	s := newTestStore(t)
	for i := range new(desk.Department).Texts() {
		set := func(text string) desk.Command {
			return s.departmentChange("reference", func(d *desk.Department) { *d.Texts()[i].Text = text })
		}

		s.do(lena, set(strings.Repeat("é", desk.MaxNotice-2)+"\nx"))
		s.assertRefused(lena, set(strings.Repeat("é", desk.MaxNotice+1)), desk.Invalid)
		s.assertRefused(lena, set("a\x00b"), desk.Invalid)
	}
}

func TestCleanLink(t *testing.T) {
	for typed, want := range map[string]string{
		" library.example/legal#privacy ":      "https://library.example/legal#privacy",
		"http://library.example/?p=1":          "http://library.example/?p=1",
		"library.example/go?to=https://a.test": "https://library.example/go?to=https://a.test",
		"privacy":                              "",
		"/privacy.html":                        "",
		"javascript:alert(document.domain)":    "",
		"mailto:privacy@library.example":       "",
	} {
		if got := desk.CleanLink(typed); got != want {
			t.Errorf("CleanLink(%q) = %q, want %q", typed, got, want)
		}
	}
}

func TestLibraryPrivacyURLHasNoFallback(t *testing.T) {
	s := newConsortium(t)
	s.do(byAdmin, &desk.SetSetting{Setting: desk.Setting{Name: desk.PrivacySetting, Value: "https://desk.example/privacy"}})

	north := s.library("north")
	north.PrivacyURL = "javascript:alert(1)"
	s.assertRefused(staffOf("nora"), &desk.SetLibrary{Library: north}, desk.Invalid)
	north.PrivacyURL = "https://north.example/privacy"
	s.do(staffOf("nora"), &desk.SetLibrary{Library: north})

	for department, want := range map[string]string{"north": north.PrivacyURL, "south": "", "": "https://desk.example/privacy"} {
		s.view(desk.Actor{}, func(r desk.Reader) {
			if got := r.PrivacyURL(department); got != want {
				t.Errorf("PrivacyURL(%q) = %q, want %q", department, got, want)
			}
		})
	}
}
