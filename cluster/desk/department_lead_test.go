// SPDX-License-Identifier: Apache-2.0

package desk_test

import (
	"strings"
	"testing"

	"refdesk/cluster/desk"
)

// Leads can change their own departments' settings. Only admins can change who else answers, the
// retention period, or other departments.
func TestLeadsRunTheirDepartments(t *testing.T) {
	s := newTestStore(t)
	read := func(id string) desk.Department {
		var d *desk.Department
		s.view(node, func(r desk.Reader) { d = must1(r.Department(id)) })
		return *d
	}
	change := func(id string, f func(*desk.Department)) *desk.SetDepartment {
		d := read(id)
		f(&d)
		return &desk.SetDepartment{Department: d}
	}
	hours := change("reference", func(d *desk.Department) {
		d.Name = "Information"
		d.Tags = []string{"loans"}
		d.Hours = []desk.OpeningSpan{{Weekday: 1, From: 540, To: 1020}}
	})

	s.do(lena, hours)
	s.do(lena, change("reference", func(d *desk.Department) { d.Greeting, d.OfflineMessage = "Ask us.", "Renew in your account." }))
	s.do(lena, &desk.SetSpecialHours{Department: "reference", Text: "25 Dec"})
	if d := read("reference"); d.Name != "Information" || d.OfflineMessage != "Renew in your account." {
		t.Errorf("the department is %+v", d)
	}
	for what, f := range map[string]func(*desk.Department){
		"how long names are kept": func(d *desk.Department) { d.Retention = 1 },
		"whether lines are kept":  func(d *desk.Department) { d.NoStore = !d.NoStore },
		"who answers too":         func(d *desk.Department) { d.AnsweredBy = append(d.AnsweredBy, "digital") },
		"who is rung later":       func(d *desk.Department) { d.Fallbacks = append(d.Fallbacks, "ana") },
		"the default department":  func(d *desk.Department) { d.Default = !d.Default },
		"another department":      func(d *desk.Department) { d.ID = "digital" },
		"a new department":        func(d *desk.Department) { d.ID = "annex" },
	} {
		t.Run(what, func(t *testing.T) { s.assertRefused(lena, change("reference", f), desk.NotAllowed) })
	}
	s.assertRefused(ana, hours, desk.NotAllowed)
	s.assertRefused(lena, change("reference", func(d *desk.Department) { d.Greeting = strings.Repeat("x", desk.MaxNotice+1) }), desk.Invalid)
}
