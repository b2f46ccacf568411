// SPDX-License-Identifier: Apache-2.0

package rotafile

import (
	"testing"

	"refdesk/gateway/format/sheet"
)

func TestHiddenAndStruckShiftsAreLeftOut(t *testing.T) {
	const (
		week = "Time,Mon,Tue\n9-10,Ana,Ana\n10-11,,Ana\n"
		list = "who,days,time\nAna,mon,9-10\nAna,tue,10-11\n"
	)

	for name, tc := range map[string]struct {
		table, merged string
		edit          workbookEdit
		want          string
	}{
		"hidden row":         {week, "", hideRow(2), "ana,tue,10,11"},
		"hidden column":      {week, "", hideColumns("C"), "ana,mon,9,10"},
		"struck-out cell":    {week, "", strikeOut("C2"), "ana,mon,9,10 ana,tue,10,11"},
		"struck-out label":   {week, "", strikeOut("A2"), "ana,tue,10,11"},
		"struck-out heading": {week, "", strikeOut("C1"), "ana,mon,9,10"},
		"merged cell":        {"Time,Mon,Tue\n9-10,Ana,\n10-11,,Ana\n", "B2:C2", strikeOut("B2"), "ana,tue,10,11"},
		"row of a list":      {list, "", hideRow(2), "ana,tue,10,11"},
		"cell of a list":     {list, "", strikeOut("B2"), "ana,tue,10,11"},
	} {
		t.Run(name, func(t *testing.T) {
			overrides := sheet.Overrides{
				sheet.AnswerKey(sheet.HiddenDoubt): "skip",
				sheet.AnswerKey(sheet.StruckDoubt): "skip",
			}
			if tc.table != list {
				overrides["mon"] = sheet.DayHeading
				overrides["tue"] = sheet.DayHeading
			}

			file := editWorkbook(t, gridWorkbook(t, tc.merged, tc.table), tc.edit)
			in, err := Import([]byte(file), reference("UTC"), sampleStaff(), thursday, ImportOptions{Overrides: overrides})
			if err != nil || len(in.Doubts) != 1 || in.Doubts[0].Choice != "skip" {
				t.Errorf("got %v and %+v, want one answered doubt", err, in.Doubts)
			}
			assertShifts(t, in, tc.want)
		})
	}
}
