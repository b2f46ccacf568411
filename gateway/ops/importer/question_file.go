// SPDX-License-Identifier: Apache-2.0

package importer

import (
	"cmp"
	"errors"
	"fmt"
	"io"
	"maps"
	"slices"
	"strings"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/rota"
	"refdesk/gateway/format/rotafile"
	"refdesk/gateway/format/sheet"
)

const (
	maxQuestionFile = 64 << 20 // bytes

	// maxGridBytes limits the work on a grid, whose rows are parsed again for each cell.
	maxGridBytes = 4 * maxQuestionFile

	// maxCategories limits the distinct topics and locations in a file. A column with more holds
	// free text, which recorded questions must not store.
	maxCategories = 200

	// customColumn marks a column that is imported into the custom field with the same label.
	customColumn = "custom"
)

// questionNames returns the recognised headings of a Reference Analytics export. Libraries name
// most of its columns themselves. The question, answer and notes are never read.
func questionNames() sheet.Headings {
	return sheet.Headings{
		"id":           "id transactionid",
		"date":         "date datetime timestamp asked created",
		"time":         "time",
		"channel":      "channel communication questionformat format method contactmethod contacttype mode medium howasked | source",
		"topic":        "topic tag questiontype typeofquestion category | type thema theme tema",
		"location":     "location servicepoint desk whereasked branch | locationname standort lieu lugar",
		"spent":        "timespent duration length minutes | dauer duree duracion",
		"consultation": "consultation appointment",
		"read":         "read readscale readlevel",
		"staff":        "enteredby answeredby staff",
		"linked":       "ticket chat ticketid chatid",
		"count":        "count tally quantity numberofquestions anzahl cantidad",
		"fields":       "fields",
		customColumn:   "",

		sheet.DayHeading:     "",
		sheet.TimeHeading:    "",
		sheet.TopicHeading:   "",
		sheet.ChannelHeading: "",
	}
}

// questionFile parses a table of reference transactions for one department.
type questionFile struct {
	sheet.Report
	tally
	department *desk.Department
	people     *sheet.People
	topics     sheet.Target
	values     *sheet.Mapper
	zone       *time.Location
	dates      rota.DateOrder
	now        time.Time

	namesChannel bool // a heading or the user says which column holds the channel

	layout     []layoutColumn
	questions  []fileQuestion
	noted      map[string]bool
	repeats    map[string]int               // rows so far, by identity
	categories map[string]map[string]string // column → folded value → spelling
}

type fileQuestion struct {
	desk.RecordedQuestion
	line     int
	sourceID string
	legacy   legacyValues
}

func newQuestionFile(i *desk.Import, d *desk.Department, staff []*desk.Staff) *questionFile {
	return &questionFile{
		department: d,
		people:     sheet.NewPeople("Person", staff),
		topics:     topicTarget(d),
		zone:       rota.Zone(d),
		dates:      dateOrder(i),
		now:        i.At.Std(),
		noted:      map[string]bool{},
		repeats:    map[string]int{},
		categories: map[string]map[string]string{"topic": {}, "location": {}},
	}
}

// open reads the headings. A column with the label of a multiple-choice field goes to that field.
func (f *questionFile) open(body io.Reader, overrides sheet.Overrides) (*sheet.Table, error) {
	names := questionNames()
	builtIn := strings.Fields(strings.Join(slices.Collect(maps.Values(names)), " "))

	for _, field := range f.department.AllFields() {
		heading := sheet.Key(field.Title())
		holds, mapped := overrides[heading]
		if len(field.Choices) > 0 && (holds == customColumn || (!mapped && !slices.Contains(builtIn, heading))) {
			names[customColumn+field.Name] = heading
			if mapped {
				overrides[heading] = customColumn + field.Name
			}
		}
	}

	t, err := sheet.Read(body, sheet.TableKind{
		Names:     names,
		Overrides: overrides,
		Bytes:     maxQuestionFile,
		Large:     "export one year at a time",
		Lines:     2000,

		Prefixes:   []string{"question", "enquiry", "inquiry"},
		Unprefixed: []string{"id", "linked"},
		HasColumns: hasQuestionDates,
	})
	if err != nil {
		return nil, err
	}

	remarks, err := f.prepare(t, overrides)
	if err != nil {
		f.Report = t.Report()
		return nil, err
	}

	f.namesChannel = t.Has("channel")
	detectQuestionColumns(t, f.grid != "")
	f.Report = t.Report()
	for _, remark := range remarks {
		f.Warn(0, "%s", remark)
	}

	f.askAboutTotals(overrides)
	t.WarnOfDiscarded(&f.Report, "count", "linked", customColumn)
	f.values = sheet.NewMapper(&f.Report, overrides, false)
	for i, c := range f.Columns {
		if c.Holds == customColumn {
			f.Warn(0, "«%.100s» is not imported, because there is no multiple-choice field with that label", c.Heading)
		}
		if strings.HasPrefix(c.Holds, customColumn) {
			f.Columns[i].Holds = customColumn
		}
	}

	if err := t.PrepareGrid(&f.Report, rotafile.GridDays(t, false)); err != nil {
		return nil, err
	}
	if err := f.checkDateColumn(t); err != nil {
		return nil, err
	}
	if err := t.CheckDateColumns("date", "time", "spent"); err != nil {
		return nil, err
	}
	if t.Has("read") && f.department.ReadScaleField() == nil {
		f.Warn(0, "READ scores are not imported; to keep them, first add the READ scale to %s", f.department.Name)
	}
	return t, f.checkLayout(t, overrides)
}

// hasQuestionDates is the sheet.TableKind.HasColumns of recorded questions. It goes by the cells, because a
// cover sheet often has the word "Date", or a date.
func hasQuestionDates(t *sheet.Table) bool {
	days := slices.DeleteFunc(t.FilledUnread(), func(heading string) bool { return !rota.IsDate(heading) })
	if t.Has(sheet.DayHeading) || len(days) > 1 { // a grid, even if it is not mapped yet
		return true
	}

	isRecognised := slices.ContainsFunc(t.Report().Columns, func(c sheet.Column) bool { return c.Holds != "" })
	detectQuestionColumns(t, false)
	for row := range t.Peek() {
		if rota.IsDate(cmp.Or(row.Cell("date"), row.Cell("time"))) {
			return isRecognised
		}
	}
	return false
}

// checkDateColumn returns an error unless a column or a grid's headings can supply the dates.
func (f *questionFile) checkDateColumn(t *sheet.Table) error {
	switch {
	case t.Has("date", sheet.DayHeading):
		return nil
	case slices.ContainsFunc(f.Unread, rota.IsDate):
		if date, _ := firstTimestamp(t, "time"); !rota.IsDate(date) {
			return fmt.Errorf("there is no date column; if each day has a column of counts, map those columns to %q", sheet.DayHeading)
		}
		return nil
	case t.Has("time") && f.grid != sheet.TimeHeading:
		return nil
	}

	f.MissingField = "date"
	return t.Missing("date", "there is no date column")
}

func (f *questionFile) read(body io.Reader, overrides sheet.Overrides) error {
	t, err := f.open(body, overrides)
	if err != nil {
		return err
	}

	rows, err := f.scan(t)
	if err != nil {
		return err
	}

	var imported []sheet.RowPosition
	for _, place := range rows {
		row := t.At(place)
		before := len(f.questions)
		if err := f.add(row); err != nil {
			f.Skip(row.Line, "%s", row.Locate(err))
		}
		if len(f.questions) > before {
			imported = append(imported, place)
		}

		for _, column := range []string{"topic", "location"} {
			if len(f.categories[column]) > maxCategories {
				return fmt.Errorf("the %s column has over %d different values, so it looks like free text; map another column",
					column, maxCategories)
			}
		}
	}

	if f.counted {
		imported = f.askAboutSumRows(t, overrides, imported)
	}
	t.AskAboutHidden(&f.Report, imported)
	if len(f.doubtful) > 0 {
		f.Warn(0, "times without am or pm count as follows: %s; if that is wrong, add am and pm", strings.Join(f.doubtful, ", "))
	}
	if len(f.questions) == 0 {
		return f.NoRowsError("there are no questions to import")
	}
	return nil
}

// scan locates the rows to import, and detects the order of day and month.
func (f *questionFile) scan(t *sheet.Table) (rows []sheet.RowPosition, err error) {
	var dates []string
	size := 0
	for row := range t.Rows() {
		size += row.Position.Len()
		switch {
		case size > maxGridBytes:
			return nil, errors.New("the grid is too large; remove unneeded columns, or import one year at a time")
		case len(rows)+f.Skipped == desk.MaxImported:
			return nil, fmt.Errorf("there are more than %d rows, or cells of a grid; export one year at a time", desk.MaxImported)
		case !row.Whole:
			f.Skip(row.Line, "%s", row.Defect())
			continue
		default:
			rows = append(rows, row.Position)
		}

		if f.grid == "" {
			dates = append(dates, askedAt(row))
			continue
		}
		dates = append(dates, cmp.Or(row.Cell("date"), row.Cell("time")), row.Cell(sheet.DayHeading))
		f.uses24Hour = f.uses24Hour || rotafile.Uses24HourClock(desk.CutBytes(row.Cell("time"), rota.MaxDate))
	}

	if f.dates == rota.UnknownOrder {
		f.dates, err = rota.InferDateOrder(dates)
	}
	return rows, err
}

func askedAt(row sheet.Row) string { return rota.JoinTimestamp(row.Cell("date"), row.Cell("time")) }

func (f *questionFile) add(row sheet.Row) error {
	when, err := f.timestamp(row)
	if err != nil {
		return err
	}

	at, err := rota.ParseTimestamp(when, f.dates, f.zone)
	switch {
	case when == "":
		return errors.New("there is no date")
	case err != nil:
		return err
	case at.After(f.now) || desk.TimeOf(at) <= 0:
		return fmt.Errorf("%.40s is in the future or before 1970", when)
	}

	f.startRow(row, at)
	q := desk.RecordedQuestion{
		At:           desk.TimeOf(at),
		Channel:      f.channel(row),
		Tag:          f.topic(row),
		Location:     f.category(row, "location", f.department.Locations),
		Fields:       f.fields(row),
		Spent:        f.spent(row),
		Consultation: f.isConsultation(row),
		By:           f.people.Account(f.values, row, "staff"),
	}

	return f.identify(row, q)
}

// noteOnce adds a remark at the first row to which it applies.
func (f *questionFile) noteOnce(row sheet.Row, format string, args ...any) {
	if text := fmt.Sprintf(format, args...); !f.noted[text] {
		f.noted[text] = true
		f.Warn(row.Line, "%s", text)
	}
}
