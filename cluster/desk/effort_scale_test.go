// SPDX-License-Identifier: Apache-2.0

package desk_test

import (
	"fmt"
	"testing"
	"time"

	"refdesk/cluster/desk"
)

func TestRenamedReadOptionsKeepLevels(t *testing.T) {
	s := newStoreAtLevel(t, 6)
	field := desk.ReadScale()
	must(t, s.Admin(&desk.SetCustomField{Department: "reference", Field: field}))

	want := ""
	for step, names := range [][]string{{"1", "2"}, {"Wayfinding", "1-5 minutes"}, {"3 steps", "Quick"}, {"1", "1-5 minutes"}} {
		if step == 2 {
			must(t, s.Admin(&desk.RaiseLevel{Level: desk.Level}))
		}

		renamed := []desk.FormerChoice{{Was: field.Choices[0], Now: names[0]}, {Was: field.Choices[1], Now: names[1]}}
		field.Choices = names
		must(t, s.Admin(&desk.SetCustomField{Department: "reference", Field: field, Renamed: renamed}))
		for _, name := range names {
			details := desk.QuestionDetails{Fields: []desk.Field{{Name: "read", Value: name}}}
			s.do(ana, &desk.RecordQuestion{Department: "reference", Channel: desk.ChannelDesk, QuestionDetails: details})
			must(t, s.Advance(time.Second))
		}

		got := ""
		want += "1 true, 2 false, "
		s.view(ana, func(r desk.Reader) {
			must(t, r.EachRecordedFigure(desk.FiguresFilter{To: s.Now()}, func(q desk.QuestionFigure) error {
				got += fmt.Sprint(q.ReadLevel, q.Directional, ", ")
				return nil
			}))
		})
		if got != want {
			t.Errorf("after renaming to %q: got %s, want %s", names, got, want)
		}
	}
}
