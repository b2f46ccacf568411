// SPDX-License-Identifier: Apache-2.0

package statistics

import (
	"cmp"
	"fmt"
	"net/http"
	"net/url"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/rota"
	"refdesk/gateway/ops/stats"
	"refdesk/gateway/web"
	"refdesk/gateway/web/staff/form"
	"refdesk/gateway/wording"
)

// maxPeriodYears is the length of the longest period.
const maxPeriodYears = 10

// Values of the "compare" parameter. The default is the previous period.
const (
	compareYear = "year"
	compareNone = "none"
)

// statsQuery is the selection on the Statistics page.
type statsQuery struct {
	Period     stats.Period
	From, To   string // the first and the last day, "2026-09-07"
	Department string
	Tag        string
	Staff      string
	Compare    string
	Zone       string // label of the time zone used for grouping

	Wrong  string // validation error
	Notice string // remark on a period that could be used

	today      time.Time
	requested  stats.Period // Period before maxPeriodYears is applied
	unreadable bool         // a date could not be parsed
}

// parseStatsQuery parses the selection for an export of statistics. A file has no place for a
// message, so it fails if a date is malformed or the period is too long.
func (p *Pages) parseStatsQuery(r *http.Request, actor desk.Actor) (statsQuery, desk.StatsFilter, error) {
	query, filter, err := p.parseRecordsQuery(r, actor)
	if err == nil && exceedsMaxPeriod(query.Period) {
		message := fmt.Sprintf("Statistics cover %d years at most. Choose a shorter period.", maxPeriodYears)
		err = web.NewProblem(http.StatusBadRequest, web.CodeBadRequest, message)
	}
	return query, filter, err
}

// parseRecordsQuery parses the selection for an export of chats, tickets or recorded questions.
// Those are streamed, so the period may have any length.
func (p *Pages) parseRecordsQuery(r *http.Request, actor desk.Actor) (statsQuery, desk.StatsFilter, error) {
	query, filter, err := p.parseStatsForm(r, actor)
	if query.unreadable {
		err = web.NewProblem(http.StatusBadRequest, web.CodeBadRequest, query.Wrong)
	}
	if err != nil {
		return query, filter, err
	}

	query.setPeriod(query.requested)
	filter = query.Period.Select(filter)
	filter.From = max(filter.From, 0) // index keys are unsigned
	return query, filter, nil
}

func exceedsMaxPeriod(p stats.Period) bool {
	return p.First.Before(p.Last.AddDate(-maxPeriodYears, 0, 0))
}

// parseStatsForm parses the selection for a page. It replaces an invalid period and explains why.
func (p *Pages) parseStatsForm(r *http.Request, actor desk.Actor) (statsQuery, desk.StatsFilter, error) {
	q := r.URL.Query()
	zone, err := desk.Get(r.Context(), p, actor, func(rd desk.Reader) *time.Location {
		return rota.ZoneFor(rd, q.Get("department"))
	})
	if err != nil {
		return statsQuery{}, desk.StatsFilter{}, err
	}

	now := p.Config.Now().In(zone)
	query := statsQuery{
		Department: q.Get("department"),
		Tag:        form.Line(q.Get("tag")),
		Staff:      form.Line(q.Get("staff")),
		Compare:    q.Get("compare"),
		Zone:       wording.ZoneLabel(zone),
		today:      stats.Date(now),
	}

	query.parsePeriod(form.Line(q.Get("from")), form.Line(q.Get("to")))
	filter := desk.StatsFilter{Now: desk.TimeOf(now), Department: query.Department, Tag: query.Tag, Zone: zone}
	return query, query.Period.Select(filter), nil
}

// parsePeriod sets the period. The default is the last 30 days.
func (s *statsQuery) parsePeriod(from, to string) {
	parse := func(value string, fallback time.Time) time.Time {
		date, err := time.Parse(time.DateOnly, value)
		if err == nil {
			return date
		}

		if value != "" {
			s.unreadable = true
			s.Wrong = "That isn't a date. A date looks like this: " + s.today.Format(time.DateOnly) + "."
		}
		return fallback
	}

	last := parse(to, s.today)
	first := parse(from, last.AddDate(0, 0, -29))
	if first.After(last) {
		first, last = last, first
		s.Notice = "The start date was after the end date, so they were swapped."
	}

	s.requested = stats.Period{First: first, Last: last}
	if exceedsMaxPeriod(s.requested) {
		first = last.AddDate(-maxPeriodYears, 0, 1)
		s.Wrong = cmp.Or(s.Wrong, fmt.Sprintf("Statistics cover %d years at most, so these start later.", maxPeriodYears))
	}
	if first.After(s.today) {
		s.Notice = "This period is in the future."
	}
	if s.requested.First.Year() < 1000 {
		s.Notice = fmt.Sprintf("Enter the year with four digits, such as %d.", s.today.Year())
	}

	s.setPeriod(stats.Period{First: first, Last: last})
}

func (s *statsQuery) setPeriod(period stats.Period) {
	s.Period = period
	s.From = period.First.Format(time.DateOnly)
	s.To = period.Last.Format(time.DateOnly)
}

// baseline returns the period to compare with, if any.
func (s *statsQuery) baseline() (_ stats.Period, ok bool) {
	switch s.Compare {
	case compareNone:
		return stats.Period{}, false
	case compareYear:
		return s.Period.YearBefore(), true
	}
	return s.Period.Previous(), true
}

// Params returns the selection as query parameters. Some may be empty.
func (s *statsQuery) Params() map[string]string {
	return map[string]string{
		"from": s.From, "to": s.To, "department": s.Department, "tag": s.Tag, "staff": s.Staff, "compare": s.Compare,
	}
}

// Link returns the URL of path for the selection, changed by pairs of parameter names and values.
func (s *statsQuery) Link(path string, changes ...string) string {
	params := s.Params()
	for i := 0; i < len(changes); i += 2 {
		params[changes[i]] = changes[i+1]
	}

	q := url.Values{}
	for name, value := range params {
		if value != "" {
			q.Set(name, value)
		}
	}
	return path + "?" + q.Encode()
}
