// SPDX-License-Identifier: Apache-2.0

package stats

import (
	"cmp"
	"context"
	"slices"
	"strconv"
	"strings"
	"time"

	"refdesk/cluster/desk"
	"refdesk/gateway/format/sheet"
)

// questionHeadings are the columns that precede those of custom fields.
var questionHeadings = []string{
	"Date", "Weekday", "Hour", "Department", "Channel", "Tags", "Answered", "Location", "Time spent", "Staff",
}

// questionRow is a question's cells.
type questionRow struct {
	cells   []string          // for questionHeadings
	hour    int               // 0 if it is withheld
	options map[string]string // by field label
}

// questionSheet collects the rows of QuestionRows.
type questionSheet struct {
	report      *Report // for its departments, filter and spellings; it counts nothing
	departments map[string]*desk.Department
	showsHour   map[string]bool // by department
	staffName   func(account string) string
	rows        []questionRow
	usedLabels  map[string]bool
}

// QuestionRows returns CSV records: the headings, and a row for each question that Tally.Questions
// counts. Viewers may read them, so they hold no numbers, ratings or free text. The hour could tie a
// row to a patron, and is given only to those who may read the department's transcripts.
func QuestionRows(ctx context.Context, rd desk.Reader, q Query) ([][]string, error) {
	report, err := newReport(rd, q)
	if err != nil {
		return nil, err
	}

	s := &questionSheet{
		report:      report,
		departments: map[string]*desk.Department{},
		showsHour:   map[string]bool{},
		staffName:   rd.StaffNames(),
		usedLabels:  map[string]bool{},
	}
	for _, d := range report.departments {
		s.departments[d.ID] = d
		s.showsHour[d.ID] = rd.CanReadTranscripts(d)
	}

	err = rd.EachQuestionStats(q.Filter, func(x desk.QuestionStats) error {
		if !x.FollowUp && report.selects(x.Staff) {
			s.add(&x)
		}
		return ctx.Err()
	})
	if err != nil {
		return nil, err
	}
	return s.records(), nil
}

func (s *questionSheet) add(q *desk.QuestionStats) {
	d := cmp.Or(s.departments[q.Department], &desk.Department{Name: q.Department})
	at := q.At.Std().In(s.report.query.Filter.Zone)
	row := questionRow{options: map[string]string{}}

	hour := ""
	if s.showsHour[q.Department] {
		row.hour = at.Hour()
		hour = strconv.Itoa(row.hour)
	}

	var tags []string
	for _, tag := range q.Tags {
		tags = append(tags, s.report.spelling(tag))
	}
	slices.Sort(tags) // so that equal sets are one value in a pivot table

	answered := "no"
	if q.Answered {
		answered = "yes"
	}

	staff := ""
	if q.Staff != "" {
		staff = cmp.Or(s.staffName(q.Staff), q.Staff)
	}

	row.cells = []string{
		at.Format(time.DateOnly), at.Weekday().String(), hour, d.Name, channelOf(q.Channel).label,
		strings.Join(slices.Compact(tags), ", "), answered, q.Location, q.Spent.Label(), staff,
	}
	for _, c := range q.Choices {
		if f := d.CustomField(c.Name); f != nil {
			row.options[f.Title()] = c.Value
			s.usedLabels[f.Title()] = true
		}
	}
	s.rows = append(s.rows, row)
}

// labels returns the labels of the fields that have options, and of the others that a row has a value for.
func (s *questionSheet) labels() (labels []string) {
	for _, d := range s.report.departments {
		active := len(d.Fields) + len(d.Questions)
		for i, f := range d.AllFields() {
			offered := i < active && len(f.Choices) > 0 && !d.Archived
			if (offered || s.usedLabels[f.Title()]) && !slices.Contains(labels, f.Title()) {
				labels = append(labels, f.Title())
			}
		}
	}
	return labels
}

// headingRow returns the headings of all columns. A field's label gets a suffix if it repeats one of
// questionHeadings, because pivot tables and CSV readers identify columns by their headings.
func headingRow(labels []string) []string {
	headings := slices.Clone(questionHeadings)
	for _, label := range labels {
		if slices.ContainsFunc(questionHeadings, func(heading string) bool { return strings.EqualFold(heading, label) }) {
			label += " (custom field)"
		}
		headings = append(headings, label)
	}
	return headings
}

// records sorts the rows by their cells alone, because the order of arrival would betray the time of day.
func (s *questionSheet) records() [][]string {
	labels := s.labels()
	for i := range s.rows {
		row := &s.rows[i]
		for _, label := range labels {
			row.cells = append(row.cells, row.options[label])
		}
	}

	slices.SortFunc(s.rows, func(a, b questionRow) int {
		return cmp.Or(strings.Compare(a.cells[0], b.cells[0]), cmp.Compare(a.hour, b.hour), slices.Compare(a.cells, b.cells))
	})

	records := [][]string{headingRow(labels)}
	for _, row := range s.rows {
		records = append(records, row.cells)
	}
	for _, record := range records {
		for i, cell := range record {
			record[i] = sheet.EscapeFormulas(cell)
		}
	}
	return records
}
