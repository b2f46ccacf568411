// SPDX-License-Identifier: Apache-2.0

package admin

import (
	"cmp"
	"fmt"
	"maps"
	"net/http"
	"net/url"
	"slices"
	"strconv"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/rota"
	"refdesk/gateway/web/staff/form"
	"refdesk/gateway/web/staff/session"
	"refdesk/gateway/wording"
)

// A period covers at most maxPeriodYears. Above maxDailyRows days, it is grouped by month.
const (
	maxPeriodYears = 10
	maxDailyRows   = 62
)

// statsQuery is the period, department and tag selected on the Statistics page, with their options.
type statsQuery struct {
	From, To    string // the first and the last day, "2026-09-07"
	Department  string
	Tag         string
	Departments []form.Choice
	Tags        []string
	Spans       []session.PageLink // links to preset periods
	labels      map[string]string  // closing field labels by name
	Libraries   []libraryStatsRow  // empty on a desk without libraries
	Wrong       string             // validation error
	Zone        string             // name of the time zone used for grouping
}

// statsTable breaks the statistics down by one dimension. Time-based tables also have a chart.
type statsTable struct {
	ID, Title, Of string
	Chart         *chart
	Rows          []statsRow
}

// statsRow holds the statistics of one group.
type statsRow struct {
	Name  string
	Tally *desk.Tally
}

// formatDuration formats d for a table cell, or returns "" if ok is false.
func (statsRow) formatDuration(d time.Duration, ok bool) string {
	if !ok {
		return ""
	}
	return wording.Duration(d)
}

// MedianWait returns the median wait.
func (r statsRow) MedianWait() string { return r.formatDuration(r.Tally.Wait(50)) }

// P80Wait returns the 80th percentile wait.
func (r statsRow) P80Wait() string { return r.formatDuration(r.Tally.Wait(80)) }

// Age returns the median time that tickets were open.
func (r statsRow) Age() string { return r.formatDuration(r.Tally.Age(50)) }

// Rating returns the mean rating with one decimal, or "" without ratings.
func (r statsRow) Rating() string { return meanRating(r.Tally) }

func meanRating(t *desk.Tally) string {
	if t.Ratings == 0 {
		return ""
	}
	return strconv.FormatFloat(float64(t.Stars)/float64(t.Ratings), 'f', 1, 64)
}

// fieldCountRow counts the uses of one option of a closing field.
type fieldCountRow struct {
	Field, Value string
	Count        int
}

// parseStatsQuery parses the requested period. The default is the last 30 days.
func (p *Pages) parseStatsQuery(r *http.Request, actor desk.Actor) (query statsQuery, f desk.FiguresFilter, err error) {
	q := r.URL.Query()
	zone, err := desk.Get(r.Context(), p, actor, func(rd desk.Reader) *time.Location {
		return p.statsZone(rd, q.Get("department"))
	})
	if err != nil {
		return query, f, err
	}

	now := p.Config.Now().In(zone)
	today := time.Date(now.Year(), now.Month(), now.Day(), 0, 0, 0, 0, zone)
	day := func(name string, otherwise time.Time) time.Time {
		t, err := time.ParseInLocation(time.DateOnly, q.Get(name), zone)
		if err != nil {
			if q.Get(name) != "" {
				query.Wrong = "That isn't a date. A date looks like this: " + today.Format(time.DateOnly) + "."
			}
			return otherwise
		}
		return t
	}

	to := day("to", today)
	from := day("from", to.AddDate(0, 0, -29))
	if from.After(to) {
		from, to = to, from
	}
	if from.Before(to.AddDate(-maxPeriodYears, 0, 0)) {
		from = to.AddDate(-maxPeriodYears, 0, 1)
		query.Wrong = fmt.Sprintf("Statistics cover %d years at most, so these start later.", maxPeriodYears)
	}

	query.From = from.Format(time.DateOnly)
	query.To = to.Format(time.DateOnly)
	query.Department = q.Get("department")
	query.Tag = form.Line(q.Get("tag"))
	month := today.AddDate(0, 0, 1-today.Day())
	year := time.Date(today.Year(), 1, 1, 0, 0, 0, 0, zone)
	for _, s := range []struct {
		name     string
		from, to time.Time
	}{
		{"Last 7 days", today.AddDate(0, 0, -6), today},
		{"Last 30 days", today.AddDate(0, 0, -29), today},
		{"This month", month, today},
		{"Last month", month.AddDate(0, -1, 0), month.AddDate(0, 0, -1)},
		{"This year", year, today},
		{"Last year", year.AddDate(-1, 0, 0), year.AddDate(0, 0, -1)},
	} {
		link := query.link("/figures", s.from.Format(time.DateOnly), s.to.Format(time.DateOnly))
		query.Spans = append(query.Spans, session.PageLink{URL: link, Text: s.name})
	}

	query.Zone = zone.String()
	if query.Zone == "Local" {
		query.Zone, _ = now.In(zone).Zone() // Go knows only the abbreviation of the local zone
	}

	return query, desk.FiguresFilter{
		From:       desk.At(from),
		To:         desk.At(to.AddDate(0, 0, 1)),
		Now:        desk.At(now),
		Department: query.Department,
		Tag:        query.Tag,
		Zone:       zone,
		Monthly:    from.AddDate(0, 0, maxDailyRows).Before(to),
	}, nil
}

// statsZone returns the time zone for grouping by day and hour. It uses the given department's, or
// else the default department's, so that all nodes agree.
func (p *Pages) statsZone(rd desk.Reader, department string) *time.Location {
	if department == "" {
		department = defaultOrFirstDepartment(rd.DepartmentNames())
	}
	if d, err := rd.Department(department); err == nil && d.TimeZone != "" {
		return rota.Zone(d)
	}
	return p.Config.Zone
}

// File returns the URL of the export at path for the current selection.
func (s *statsQuery) File(path string) string { return s.link(path, s.From, s.To) }

// link returns the URL of path for the given dates, keeping the department and tag.
func (s *statsQuery) link(path, from, to string) string {
	q := url.Values{"from": {from}, "to": {to}}
	if s.Department != "" {
		q.Set("department", s.Department)
	}
	if s.Tag != "" {
		q.Set("tag", s.Tag)
	}
	return path + "?" + q.Encode()
}

// readOptions loads the department and tag options, and the labels of the closing fields.
func (s *statsQuery) readOptions(rd desk.Reader, views []desk.DepartmentView) error {
	s.labels = map[string]string{}
	s.Departments = departmentChoices(views, s.Department)
	for _, v := range views {
		d, err := rd.Department(v.ID)
		if err != nil {
			return err
		}
		s.Tags = append(s.Tags, d.Tags...)
		for _, f := range d.Fields {
			s.labels[f.Name] = cmp.Or(f.Label, f.Name)
		}
	}

	slices.Sort(s.Tags)
	s.Tags = slices.Compact(s.Tags)
	return nil
}

// buildStatsTables returns the tables in display order. Days without chats are included.
func buildStatsTables(x *desk.Figures, f desk.FiguresFilter, name func(department string) string) []statsTable {
	periods := statsTable{ID: "periods", Title: "By day", Of: "Day"}
	step := func(t time.Time) time.Time { return t.AddDate(0, 0, 1) }
	layout := "Mon 2 Jan"
	key := time.DateOnly
	from := f.From.Std().In(f.Zone)

	if f.Monthly {
		periods.Title = "By month"
		periods.Of = "Month"
		step = func(t time.Time) time.Time { return t.AddDate(0, 1, 0) }
		layout = "January 2006"
		key = "2006-01"
		from = from.AddDate(0, 0, 1-from.Day())
	}

	for t := from; t.Before(f.To.Std()); t = step(t) {
		periods.Rows = append(periods.Rows, statsRow{t.Format(layout), cmp.Or(x.Periods[t.Format(key)], &desk.Tally{})})
	}

	week := statsTable{ID: "weekdays", Title: "By weekday", Of: "Weekday"}
	for _, d := range weekdays() {
		week.Rows = append(week.Rows, statsRow{d.String(), &x.Weekdays[d]})
	}

	hours := statsTable{ID: "hours", Title: "By hour", Of: "Hour"}
	for h := range x.Hours {
		hours.Rows = append(hours.Rows, statsRow{fmt.Sprintf("%02d:00", h), &x.Hours[h]})
	}

	all := []statsTable{periods, week, hours}
	for i := range all {
		all[i].Chart = newChart(all[i].Rows)
	}

	return append(all,
		statsTable{ID: "departments", Title: "By department", Of: "Department", Rows: rowsByVolume(x.Departments, name)},
		statsTable{
			ID:    "tags",
			Title: "By tag",
			Of:    "Tag",
			Rows:  rowsByVolume(x.Tags, func(tag string) string { return tag }),
		},
	)
}

// rowsByVolume returns the groups sorted by their number of chats and tickets, descending.
func rowsByVolume(groups map[string]*desk.Tally, name func(string) string) (out []statsRow) {
	for _, id := range slices.Sorted(maps.Keys(groups)) {
		out = append(out, statsRow{name(id), groups[id]})
	}
	slices.SortStableFunc(out, func(a, b statsRow) int {
		return cmp.Compare(b.Tally.Chats+b.Tally.Tickets, a.Tally.Chats+a.Tally.Tickets)
	})
	return out
}

// fieldCounts returns the closing field counts, sorted by field and value.
func (s *statsQuery) fieldCounts(choices map[desk.Field]int) (out []fieldCountRow) {
	for f, n := range choices {
		out = append(out, fieldCountRow{cmp.Or(s.labels[f.Name], f.Name), f.Value, n})
	}
	slices.SortFunc(out, func(a, b fieldCountRow) int {
		return cmp.Or(cmp.Compare(a.Field, b.Field), cmp.Compare(a.Value, b.Value))
	})
	return out
}

// viewStats is like View, but runs one query at a time, because a long period can keep a core busy
// for seconds.
func (p *Pages) viewStats(r *http.Request, actor desk.Actor, read func(desk.Reader) error) error {
	release, err := acquire(r, p.statsSem)
	if err != nil {
		return err
	}
	defer release()
	return p.View(r.Context(), actor, read)
}

// readStats computes the totals and tables for the requested period.
func (p *Pages) readStats(r *http.Request, who *session.Identity) (*statsData, error) {
	wanted, filter, err := p.parseStatsQuery(r, who.Actor)
	if err != nil {
		return nil, err
	}

	data := &statsData{statsQuery: wanted}
	return data, p.viewStats(r, who.Actor, func(rd desk.Reader) error {
		x := rd.Figures(filter)
		views := rd.DepartmentNames()
		if err := data.readOptions(rd, views); err != nil {
			return err
		}
		data.All = statsRow{Tally: &x.All}
		data.Tables = buildStatsTables(x, filter, session.DepartmentNames(views))
		data.Chosen = data.fieldCounts(x.Choices)
		data.Libraries = readLibraryStats(rd, filter)
		return nil
	})
}
