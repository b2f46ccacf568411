// SPDX-License-Identifier: Apache-2.0

package importer

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/rota"
	"refdesk/cluster/desk/sheet"
)

// tally holds what is known about a file whose rows or cells are numbers of questions.
type tally struct {
	counted    bool     // the file is a tally sheet
	grid       string   // see sheet.Table.GridKind
	uses24Hour bool     // one of the grid's times is on the 24-hour clock
	doubtful   []string // how the grid's times without am or pm were read
}

// gridFields maps each kind of heading to the field that receives it. A day keeps a field of its own,
// because a weekday also needs the row's date.
var gridFields = map[string]string{
	sheet.DayHeading:     sheet.DayHeading,
	sheet.TimeHeading:    "time",
	sheet.TopicHeading:   "topic",
	sheet.ChannelHeading: "channel",
}

// prepare unpivots a grid, and keeps a total from being added to its parts. It returns remarks on the
// columns that are counted.
func (y *tally) prepare(t *sheet.Table) (remarks []string, err error) {
	y.grid, err = t.GridKind()
	if err != nil {
		return nil, err
	}

	_, columns := t.Sample()
	columns = slices.DeleteFunc(columns, func(c sheet.SampledColumn) bool { return c.Holds != cmp.Or(y.grid, "count") })
	parts := slices.DeleteFunc(slices.Clone(columns), func(c sheet.SampledColumn) bool { return isTotalHeading(c.Heading) })

	var added []string
	for _, c := range columns {
		switch {
		case len(parts) == 0 || !isTotalHeading(c.Heading):
		case isSumOf(c, parts):
			t.Remap(c, "")
			remarks = append(remarks, fmt.Sprintf("«%.60s» is not counted, because it is the total of the other columns", c.Heading))
			continue
		default:
			remarks = append(remarks, fmt.Sprintf("«%.60s» is counted too, because it differs from the sum of the other columns; "+
				"if it is a total, ignore that column", c.Heading))
		}
		added = append(added, c.Heading)
	}

	y.counted = len(added) > 0
	if y.grid != "" {
		t.Unpivot(y.grid, gridFields[y.grid], "count")
	} else if len(added) > 1 {
		remarks = append(remarks, fmt.Sprintf("the numbers under «%.300s» are added up; ignore any column that includes another", strings.Join(added, "», «")))
	}
	return remarks, nil
}

// isTotalHeading reports whether a column is headed as a total. "Morning subtotal" is not, since it is often
// the only count of its questions.
func isTotalHeading(heading string) bool {
	return sheet.NamesTotal(heading) || sheet.Key(heading) == "subtotal"
}

// isSumOf reports whether a column is the sum of the parts in every sampled row.
func isSumOf(total sheet.SampledColumn, parts []sheet.SampledColumn) bool {
	for row, cell := range total.Cells {
		rest, _ := strconv.Atoi(cell) // an empty cell is 0
		for _, part := range parts {
			n, _ := strconv.Atoi(part.Cells[row])
			rest -= n
		}
		if rest != 0 {
			return false
		}
	}
	return true
}

// adviseOnCounts says how to count the unmapped columns of numbers.
func (f *questionFile) adviseOnCounts(headings []string) {
	if len(headings) == 0 {
		return
	}
	if len(headings) == 1 {
		f.Note(0, "each row counts as one question; if «%.60s» is a number of questions, map it to count", headings[0])
		return
	}

	parts := slices.DeleteFunc(slices.Clone(headings), isTotalHeading)
	totals := "totals"
	if len(parts) == 0 {
		parts = headings
	} else if i := slices.IndexFunc(headings, isTotalHeading); i >= 0 {
		totals = fmt.Sprintf("«%s»", headings[i])
	}

	f.Note(0, "each row counts as one question; if this is a tally sheet, map each column of counts («%.600s») to %q, %q, %q or %q, "+
		"whichever its heading is, and leave %s ignored",
		strings.Join(parts, "», «"), sheet.TopicHeading, sheet.ChannelHeading, sheet.TimeHeading, sheet.DayHeading, totals)
}

// timestamp returns when a row's questions were asked, for rota.ParseMoment. In a grid, a time range
// stands for its start.
func (f *questionFile) timestamp(row sheet.Row) (string, error) {
	if f.grid == "" {
		return askedAt(row), nil
	}

	const maxListed = 24

	date, _ := rota.SplitTimestamp(row, "date")
	label := row.Cell("time")
	if f.grid == sheet.DayHeading {
		day, warning, err := rota.GridDate(row.Cell(sheet.DayHeading), date, f.dates)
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

	minute, doubtful, err := rota.GridStart(desk.CutBytes(label, sheet.MaxDate), f.uses24Hour)
	reading := fmt.Sprintf("«%.40s» at %s", label, rota.Clock(minute))
	if doubtful && len(f.doubtful) < maxListed && !slices.Contains(f.doubtful, reading) {
		f.doubtful = append(f.doubtful, reading)
	}
	return date + " " + rota.Clock(minute), err
}

// noteCountedDays warns if a tally adds to days that have imported questions. Another sheet, or another
// mapping of this one, may describe the same questions. fresh must be sorted by time.
func (f *questionFile) noteCountedDays(r desk.Reader, fresh []desk.RecordedQuestion) {
	const margin = 25 * time.Hour // the longest day

	if !f.counted || len(fresh) == 0 {
		return
	}

	dayOf := func(at desk.Time) string { return at.Std().In(f.zone).Format(time.DateOnly) }
	days := map[string]bool{}
	for _, q := range fresh {
		days[dayOf(q.At)] = true
	}

	outcome := "if they are the same questions, undo one of the imports, or they count twice"
	if len(fresh) < len(f.questions) { // noteDuplicate has given the advice
		outcome = "only those that are not already recorded are added"
	}

	for old := range r.RecordedQuestions(f.department.ID, max(0, fresh[0].At.Add(-margin)), fresh[len(fresh)-1].At.Add(margin)) {
		if old.Import != "" && days[dayOf(old.At)] {
			f.Note(0, "some of these days, such as %s, already have imported questions; %s", dayOf(old.At), outcome)
			return
		}
	}
}
