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

// Limits of a period: its greatest length, and the number of days above which the statistics are by month.
const (
	maxYears = 10
	maxDays  = 62
)

// period is the part of the statistics that somebody wants to see.
type period struct {
	From, To    string // the first and the last day, "2026-09-07"
	Department  string
	Tag         string
	Departments []form.Choice
	Tags        []string
	Spans       []session.PageLink // common periods
	labels      map[string]string  // of closing fields, by their names
	Libraries   []libraryRow       // what they gave and got; none on a desk without libraries
	Wrong       string
	Zone        string // whose days and hours these are
}

// figureTable has the figures of each group, with a chart if the groups have an order.
type figureTable struct {
	ID, Title, Of string
	Chart         *chart
	Rows          []figureRow
}

// figureRow is the figures of one group.
type figureRow struct {
	Name  string
	Tally *desk.Tally
}

// text formats a duration for a cell, or returns "" if there is none.
func (figureRow) text(d time.Duration, ok bool) string {
	if !ok {
		return ""
	}
	return wording.Duration(d)
}

// Half returns how long half of the patrons waited at most.
func (r figureRow) Half() string { return r.text(r.Tally.Wait(50)) }

// Most returns how long four of five patrons waited at most.
func (r figureRow) Most() string { return r.text(r.Tally.Wait(80)) }

// Age returns how long half of the tickets took at most.
func (r figureRow) Age() string { return r.text(r.Tally.Age(50)) }

// Rating returns the mean rating with one decimal, or "" without ratings.
func (r figureRow) Rating() string { return rating(r.Tally) }

func rating(t *desk.Tally) string {
	if t.Ratings == 0 {
		return ""
	}
	return strconv.FormatFloat(float64(t.Stars)/float64(t.Ratings), 'f', 1, 64)
}

// chosenRow says how often an option of a closing field was chosen.
type chosenRow struct {
	Field, Value string
	Count        int
}

// readPeriod parses the requested period. The default is the last 30 days.
func (p *Pages) readPeriod(r *http.Request, actor desk.Actor) (x period, f desk.FiguresFilter, err error) {
	q := r.URL.Query()
	zone, err := desk.Get(r.Context(), p, actor, func(rd desk.Reader) *time.Location { return p.figuresZone(rd, q.Get("department")) })
	if err != nil {
		return x, f, err
	}
	now := p.Config.Now().In(zone)
	today := time.Date(now.Year(), now.Month(), now.Day(), 0, 0, 0, 0, zone)
	day := func(name string, otherwise time.Time) time.Time {
		t, err := time.ParseInLocation(time.DateOnly, q.Get(name), zone)
		if err != nil {
			if q.Get(name) != "" {
				x.Wrong = "That isn't a date. A date looks like this: " + today.Format(time.DateOnly) + "."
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
	if from.Before(to.AddDate(-maxYears, 0, 0)) {
		from = to.AddDate(-maxYears, 0, 1)
		x.Wrong = fmt.Sprintf("Figures cover %d years at most, so these start later.", maxYears)
	}
	x.From, x.To, x.Department, x.Tag = from.Format(time.DateOnly), to.Format(time.DateOnly), q.Get("department"), form.Line(q.Get("tag"))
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
		x.Spans = append(x.Spans, session.PageLink{URL: x.address("/figures", s.from.Format(time.DateOnly), s.to.Format(time.DateOnly)), Text: s.name})
	}
	if x.Zone = zone.String(); x.Zone == "Local" {
		x.Zone, _ = now.In(zone).Zone() // the computer's own, which Go knows by its short name
	}
	return x, desk.FiguresFilter{
		From: desk.At(from), To: desk.At(to.AddDate(0, 0, 1)), Now: desk.At(now), Department: x.Department, Tag: x.Tag, Zone: zone,
		Monthly: from.AddDate(0, 0, maxDays).Before(to),
	}, nil
}

// figuresZone returns the time zone that days and hours are counted in: the department's or, for all of them, that of the
// desk's usual department. It is the same on every node.
func (p *Pages) figuresZone(rd desk.Reader, department string) *time.Location {
	if department == "" {
		department = arrivalDepartment(rd.DepartmentNames())
	}
	if d, err := rd.Department(department); err == nil && d.TimeZone != "" {
		return rota.Zone(d)
	}
	return p.Config.Zone
}

// File returns the URL of a file about the same time, department and tag.
func (x *period) File(path string) string { return x.address(path, x.From, x.To) }

// address returns the URL of the statistics of another time, for the same department and tag.
func (x *period) address(path, from, to string) string {
	q := url.Values{"from": {from}, "to": {to}}
	if x.Department != "" {
		q.Set("department", x.Department)
	}
	if x.Tag != "" {
		q.Set("tag", x.Tag)
	}
	return path + "?" + q.Encode()
}

// offer sets the departments and tags to choose from, and the labels of the departments' closing fields.
func (x *period) offer(rd desk.Reader, views []desk.DepartmentView) error {
	x.labels, x.Departments = map[string]string{}, choicesOf(views, x.Department)
	for _, v := range views {
		d, err := rd.Department(v.ID)
		if err != nil {
			return err
		}
		x.Tags = append(x.Tags, d.Tags...)
		for _, f := range d.Fields {
			x.labels[f.Name] = cmp.Or(f.Label, f.Name)
		}
	}
	slices.Sort(x.Tags)
	x.Tags = slices.Compact(x.Tags)
	return nil
}

// tables arranges figures in the order in which they are shown. Days without any chats are included.
func tables(x *desk.Figures, f desk.FiguresFilter, name func(department string) string) []figureTable {
	periods := figureTable{ID: "periods", Title: "By day", Of: "Day"}
	step, layout, key := func(t time.Time) time.Time { return t.AddDate(0, 0, 1) }, "Mon 2 Jan", time.DateOnly
	from := f.From.Std().In(f.Zone)
	if f.Monthly {
		periods.Title, periods.Of = "By month", "Month"
		step, layout, key = func(t time.Time) time.Time { return t.AddDate(0, 1, 0) }, "January 2006", "2006-01"
		from = from.AddDate(0, 0, 1-from.Day())
	}
	for t := from; t.Before(f.To.Std()); t = step(t) {
		periods.Rows = append(periods.Rows, figureRow{t.Format(layout), cmp.Or(x.Periods[t.Format(key)], &desk.Tally{})})
	}
	week := figureTable{ID: "weekdays", Title: "By weekday", Of: "Weekday"}
	for _, d := range weekdays() {
		week.Rows = append(week.Rows, figureRow{d.String(), &x.Weekdays[d]})
	}
	hours := figureTable{ID: "hours", Title: "By hour", Of: "Hour"}
	for h := range x.Hours {
		hours.Rows = append(hours.Rows, figureRow{fmt.Sprintf("%02d:00", h), &x.Hours[h]})
	}
	all := []figureTable{periods, week, hours}
	for i := range all {
		all[i].Chart = newChart(all[i].Rows)
	}
	return append(all,
		figureTable{ID: "departments", Title: "By department", Of: "Department", Rows: largest(x.Departments, name)},
		figureTable{ID: "tags", Title: "By tag", Of: "Tag", Rows: largest(x.Tags, func(tag string) string { return tag })},
	)
}

// largest lists groups, those with the most chats and tickets first.
func largest(groups map[string]*desk.Tally, name func(string) string) (out []figureRow) {
	for _, id := range slices.Sorted(maps.Keys(groups)) {
		out = append(out, figureRow{name(id), groups[id]})
	}
	slices.SortStableFunc(out, func(a, b figureRow) int {
		return cmp.Compare(b.Tally.Chats+b.Tally.Tickets, a.Tally.Chats+a.Tally.Tickets)
	})
	return out
}

// chosen lists the options of closing fields that were chosen, field by field.
func (x *period) chosen(choices map[desk.Field]int) (out []chosenRow) {
	for f, n := range choices {
		out = append(out, chosenRow{cmp.Or(x.labels[f.Name], f.Name), f.Value, n})
	}
	slices.SortFunc(out, func(a, b chosenRow) int { return cmp.Or(cmp.Compare(a.Field, b.Field), cmp.Compare(a.Value, b.Value)) })
	return out
}

// count is View for statistics. It serves one reader at a time, since a long period keeps a core busy for seconds.
func (p *Pages) count(r *http.Request, actor desk.Actor, read func(desk.Reader) error) error {
	done, err := takeTurn(r, p.counting)
	if err != nil {
		return err
	}
	defer done()
	return p.View(r.Context(), actor, read)
}

// readFigures reads the requested figures, as a whole and in tables.
func (p *Pages) readFigures(r *http.Request, who *session.Identity) (*figuresData, error) {
	wanted, filter, err := p.readPeriod(r, who.Actor)
	if err != nil {
		return nil, err
	}
	data := &figuresData{period: wanted}
	return data, p.count(r, who.Actor, func(rd desk.Reader) error {
		x := rd.Figures(filter)
		views := rd.DepartmentNames()
		if err := data.offer(rd, views); err != nil {
			return err
		}
		data.All, data.Tables, data.Chosen = figureRow{Tally: &x.All}, tables(x, filter, session.DepartmentNames(views)), data.chosen(x.Choices)
		data.Libraries = readGiveAndTake(rd, filter)
		return nil
	})
}
