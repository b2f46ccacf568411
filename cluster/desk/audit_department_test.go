// SPDX-License-Identifier: Apache-2.0

package desk_test

import (
	"testing"

	"refdesk/cluster/desk"
)

func TestAuditRecordsDepartmentSettings(t *testing.T) {
	l := newAuditLog(t)
	hours := func(to uint16) desk.Command {
		return &desk.SetDepartment{Department: desk.Department{ID: "atlas", Name: "Atlas", Hours: []desk.OpeningSpan{{Weekday: 1, From: 540, To: to}}}}
	}
	field := func(required bool) desk.Command {
		return &desk.SetCustomField{Department: "atlas", PreChat: true, Field: desk.CustomField{Name: "card", Required: required}}
	}
	widget := &desk.SetWidget{Widget: desk.Widget{Department: "atlas", Text: "Ask us", Color: "#7a1f3d"}}
	if got := l.do(byAdmin, hours(1020)); len(got) != 1 {
		t.Errorf("adding a department: got %q, want one entry", got)
	}

	for _, c := range []struct {
		command desk.Command
		want    string
	}{
		{hours(750), "hours on Monday 09:00-17:00>09:00-12:30"},
		{&desk.SetSpecialHours{Department: "atlas", Text: "25 December closed"}, "special hours"},
		{field(false), "pre-chat questions >card; pre-chat question card"},
		{field(true), "pre-chat question card"},
		{&desk.RemoveCustomField{Department: "atlas", Name: "card"}, "pre-chat question card; pre-chat questions card>"},
		{widget, "widget text; widget colour >#7a1f3d"},
	} {
		if got, want := l.changesOf(c.command), "settings of atlas; "+c.want; got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}

	if got := l.do(byAdmin, widget); len(got) != 0 {
		t.Errorf("saving without a change: got %q, want no entry", got)
	}
}
