// SPDX-License-Identifier: Apache-2.0

package importer

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/rota"
	"refdesk/gateway/format/rotafile"
	"refdesk/gateway/format/sheet"
)

// tally holds what is known about a file whose rows or cells are numbers of questions.
type tally struct {
	counted    bool     // the file is a tally sheet
	grid       string   // see sheet.Table.GridKind
	uses24Hour bool     // one of the grid's times is on the 24-hour clock
	doubtful   []string // how the grid's times without am or pm were read

	wrongTotals []wrongTotal
}

// wrongTotal is a column of counts that is headed as a total, but is not the sum of the others.
type wrongTotal struct {
	sheet.Column
	line int // the first on which it differs
}

// gridFields maps each kind of heading to the field that receives it. A day keeps a field of its own,
// because a weekday also needs the row's date.
var gridFields = map[string]string{
	sheet.DayHeading:     sheet.DayHeading,
	sheet.TimeHeading:    "time",
	sheet.TopicHeading:   "topic",
	sheet.ChannelHeading: "channel",
}

// totalColumnDoubt is about the columns in tally.wrongTotals.
var totalColumnDoubt = sheet.OpenQuestion{ID: "total-column", Options: []sheet.Option{
	{ID: "ignore", Label: "Count only the other columns"},
	{ID: answerCount, Label: "Count it as further questions"},
}}

// answerCount is the option that counts what may be a sum.
const answerCount = "count"

// prepare unpivots a grid, and keeps a total from being added to its parts. It returns remarks on the
// columns that are counted.
func (y *tally) prepare(t *sheet.Table, overrides sheet.Overrides) (remarks []string, err error) {
	y.grid, err = t.GridKind()
	if err != nil {
		return nil, err
	}

	_, columns := t.Sample()
	columns = slices.DeleteFunc(columns, func(c sheet.SampledColumn) bool { return c.Holds != cmp.Or(y.grid, "count") })
	parts := slices.DeleteFunc(slices.Clone(columns), func(c sheet.SampledColumn) bool { return isTotalHeading(c.Heading) })
	totals := slices.DeleteFunc(slices.Clone(columns), func(c sheet.SampledColumn) bool { return len(parts) == 0 || !isTotalHeading(c.Heading) })

	var added []string
	for _, c := range columns {
		if len(parts) == 0 || !isTotalHeading(c.Heading) {
			added = append(added, c.Heading)
		}
	}

	for i, line := range firstWrongSums(t, totals, parts) {
		c := totals[i]
		if line == 0 {
			t.Remap(c, "")
			remarks = append(remarks, fmt.Sprintf("«%.60s» is not counted, because it is the total of the other columns", c.Heading))
			continue
		}

		y.wrongTotals = append(y.wrongTotals, wrongTotal{c.Column, line})
		if overrides.Answer(totalColumnDoubt) == answerCount {
			added = append(added, c.Heading)
		} else {
			t.Remap(c, "")
		}
	}

	y.counted = len(added) > 0
	if y.grid != "" {
		t.Unpivot(y.grid, gridFields[y.grid], "count")
	} else if len(added) > 1 {
		remarks = append(remarks, fmt.Sprintf("the numbers under «%.300s» are added up; ignore any column that includes another", strings.Join(added, "», «")))
	}
	return remarks, nil
}

// askAboutTotals adds a doubt if a counted total is not the sum of the other columns.
func (f *questionFile) askAboutTotals(overrides sheet.Overrides) {
	if len(f.wrongTotals) == 0 {
		return
	}

	// The page posts the report's columns as the user's choices. As ignored ones, they would end the doubt.
	var headings []string
	for _, total := range f.wrongTotals {
		headings = append(headings, total.Heading)
		f.Unread = slices.DeleteFunc(f.Unread, func(heading string) bool { return heading == total.Heading })
		if i := slices.Index(f.Columns, sheet.Column{Heading: total.Heading}); i >= 0 {
			f.Columns[i] = total.Column
		}
	}

	d := totalColumnDoubt
	d.Cause = fmt.Sprintf("«%.300s» differs from the sum of the other columns, first on line %d", strings.Join(headings, "», «"), f.wrongTotals[0].line)
	f.Ask(overrides, d)
}

// isTotalHeading reports whether a column is headed as a total. "Morning subtotal" is not, since it is often
// the only count of its questions.
func isTotalHeading(heading string) bool {
	return sheet.IsTotalLabel(heading) || sheet.Key(heading) == "subtotal"
}

// firstWrongSums returns, for each total, the first line on which it is not the sum of the parts, or 0.
func firstWrongSums(t *sheet.Table, totals, parts []sheet.SampledColumn) []int {
	if len(totals) == 0 {
		return nil
	}

	lines := make([]int, len(totals))
	for row := range t.Peek() {
		sum := 0
		for _, part := range parts {
			sum += countIn(part.TextIn(row))
		}

		for i, total := range totals {
			if lines[i] == 0 && countIn(total.TextIn(row)) != sum {
				lines[i] = row.Line
			}
		}
	}
	return lines
}

// countIn returns the number of questions in a cell, or 0 if it holds anything else.
func countIn(cell string) int {
	m := wholeNumber.FindStringSubmatch(cell)
	if m == nil {
		return 0
	}

	n, _ := strconv.Atoi(m[1]) // the pattern guarantees the syntax
	return n
}

// requireCountChoice refuses a file until the user has mapped or ignored the unmapped columns of numbers
// with these headings. A total next to its parts needs no choice.
func (f *questionFile) requireCountChoice(headings []string, overrides sheet.Overrides) error {
	parts := slices.DeleteFunc(slices.Clone(headings), isTotalHeading)
	if len(parts) == 0 {
		parts = headings
	}

	var open []string
	for _, heading := range parts {
		_, ignored := overrides[sheet.Key(heading)]
		switch {
		case sheet.Key(heading) == "": // such as "#", which can be neither mapped nor ignored
			f.Warn(0, "each row counts as one question; if «%.60s» is a number of questions, change that heading to Count", heading)
		case !ignored && !slices.Contains(open, heading):
			open = append(open, heading)
		}
	}
	if len(open) == 0 {
		return nil
	}

	if len(open) == 1 {
		f.mustChoose("count", open)
		return fmt.Errorf("the column «%.60s» may hold numbers of questions; map it to \"count\", "+
			"or choose to ignore it, which counts each row as one question", open[0])
	}

	f.mustChoose(sheet.TopicHeading, open)
	return fmt.Errorf("the columns «%.600s» may hold numbers of questions; map each to %q, %q, %q or %q, whichever its heading is, "+
		"or choose to ignore them, which counts each row as one question",
		strings.Join(open, "», «"), sheet.TopicHeading, sheet.ChannelHeading, sheet.TimeHeading, sheet.DayHeading)
}

// requireChoiceForOtherParts refuses a tally of which the user has mapped some columns of numbers, until the
// others are mapped or ignored. A column that is headed as the count or the total leaves none open.
func (f *questionFile) requireChoiceForOtherParts(overrides sheet.Overrides) error {
	if !f.counted {
		return nil
	}

	countHeadings := strings.Fields(questionNames()["count"])
	var open []string
	for _, c := range f.layout {
		key := sheet.Key(c.heading)
		_, chosen := overrides[key]
		isWhole := !chosen || isTotalHeading(c.heading) || slices.Contains(countHeadings, key)
		if f.grid == "" && c.field == "count" && isWhole {
			return nil
		}

		undecided := c.field == "" && !chosen && key != "" && !slices.Contains(open, c.heading)
		if undecided && c.looksLikeCount() && !isTotalHeading(c.heading) {
			open = append(open, c.heading)
		}
	}
	if len(open) == 0 {
		return nil
	}

	field := cmp.Or(f.grid, "count")
	f.mustChoose(field, open)
	if len(open) == 1 {
		return fmt.Errorf("the column «%.60s» may hold numbers of questions too; map it to %q, or choose to ignore it", open[0], field)
	}
	return fmt.Errorf("the columns «%.600s» may hold numbers of questions too; map each to %q, or choose to ignore it",
		strings.Join(open, "», «"), field)
}

// mustChoose reports the columns that stop the import, and the field that they may hold.
func (f *questionFile) mustChoose(field string, headings []string) {
	f.MustChoose = headings[0]
	f.Undecided = slices.Insert(f.Undecided, 0, sheet.ColumnQuestion{Field: field, Headings: headings})
}

// timestamp returns when a row's questions were asked, for rota.ParseTimestamp. In a grid, a time range
// stands for its start.
func (f *questionFile) timestamp(row sheet.Row) (string, error) {
	if f.grid == "" {
		return askedAt(row), nil
	}

	const maxListed = 24

	date, _ := sheet.SplitTimestamp(row, "date")
	label := row.Cell("time")
	if f.grid == sheet.DayHeading {
		day, warning, err := rotafile.GridDate(row.Cell(sheet.DayHeading), date, f.dates)
		if err != nil {
			return "", err
		}
		if warning != "" {
			f.noteOnce(sheet.Row{}, "%s", warning)
		}
		date = day
	} else if label == "" || rota.IsDate(label) {
		return askedAt(row), nil
	}
	if date == "" || label == "" {
		return date, nil
	}

	minute, doubtful, err := rotafile.GridStart(desk.CutBytes(label, rota.MaxDate), f.uses24Hour)
	reading := fmt.Sprintf("«%.40s» at %s", label, rota.FormatTimeOfDay(minute))
	if doubtful && len(f.doubtful) < maxListed && !slices.Contains(f.doubtful, reading) {
		f.doubtful = append(f.doubtful, reading)
	}
	return date + " " + rota.FormatTimeOfDay(minute), err
}
