// SPDX-License-Identifier: Apache-2.0

package rotafile

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/rota"
	"refdesk/gateway/format/sheet"
)

// Options of the doubt about a table that may be meant for one week.
const (
	onlyThatWeek = "no"
	everyWeek    = "yes"
)

func isOpenEnded(s desk.Shift) bool { return s.Last == 0 }

// checkWeekly asks before shifts repeat every week, if a title names one week or the headings recur. lines
// lists the imported rows.
func (imp *importer) checkWeekly(t *sheet.Table, lines []int) {
	if !slices.ContainsFunc(imp.out.Shifts, isOpenEnded) {
		return
	}

	titles := t.Titles(lines)
	title, start := imp.findWeek(titles)
	var causes []string
	if title != "" {
		causes = append(causes, fmt.Sprintf("the title «%.60s» names one week", title))
	}
	if len(titles.Repeats) > 0 {
		causes = append(causes,
			fmt.Sprintf("line %d repeats the headings, so the rows below it may not belong to the same days", titles.Repeats[0]))
	}

	if len(causes) == 0 {
		if imp.first == 0 {
			t.WarnOfWeeklyTitle(&imp.out.Report)
		}
		return
	}

	doubt := sheet.OpenQuestion{
		ID:      "weekly",
		Cause:   "the shifts would repeat every week, although " + strings.Join(causes, ", and "),
		Options: []sheet.Option{{ID: everyWeek, Label: "Repeat all shifts every week"}},
	}

	dated := inWeek(imp.out.Shifts, start)
	if start != 0 && slices.ContainsFunc(dated, func(s desk.Shift) bool { return !imp.isOver(s) }) {
		once := sheet.Option{ID: onlyThatWeek, Label: "Only " + formatDates(start, start+6)}
		doubt.Options = slices.Insert(doubt.Options, 0, once)
	} else {
		doubt.Cause += " (to limit them, write each day as a date with its year)"
	}

	if imp.out.Ask(imp.given, doubt) == onlyThatWeek {
		imp.first, _ = rota.Span(dated)
		imp.out.Shifts = slices.DeleteFunc(slices.Clone(dated), imp.isOver)
		imp.out.Over += len(dated) - len(imp.out.Shifts)
	}
}

// findWeek returns the first title that names one week. start is that week's first day, or 0 if it is
// unknown or the titles name several weeks.
func (imp *importer) findWeek(titles sheet.Titles) (title string, start desk.Day) {
	several := false
	for i, text := range slices.Concat(titles.Above, titles.Between) {
		day, ok := parseWeekTitle(text, imp.givenOrder, imp.today)
		if !ok {
			continue
		}

		title = cmp.Or(title, text)
		if i >= len(titles.Above) {
			several = several || day != start
		} else if day != 0 { // "Week 2" may be another name for the same week
			start = cmp.Or(start, day)
			several = several || day != start
		}
	}

	if several {
		return title, 0
	}
	return title, start
}

// inWeek replaces open-ended shifts with single ones in the seven days from start.
func inWeek(shifts []desk.Shift, start desk.Day) (out []desk.Shift) {
	for _, s := range shifts {
		if !isOpenEnded(s) {
			out = append(out, s)
			continue
		}

		for day := start; day < start+7; day++ {
			if s.On(day) {
				out = append(out, singleShift(s, day))
			}
		}
	}
	return out
}
