// SPDX-License-Identifier: Apache-2.0

// Package stats computes what the Statistics page shows: headline statistics, breakdowns, charts and
// the annual summary. docs/admin/statistics.md defines the statistics.
//
// There are no stored counters. A report makes one pass over desk.Reader.EachQuestionStats, so later
// tags, merges, imports and changes of time zone apply to past periods too.
package stats

import (
	"cmp"
	"context"
	"maps"
	"slices"
	"strings"
	"time"

	"refdesk/cluster/desk"
)

// Query selects the questions of a report.
type Query struct {
	Period Period
	Filter desk.StatsFilter // already restricted by Period.Select
	Staff  string           // "" = all
}

// Report holds a period's statistics, in total and broken down.
type Report struct {
	All          Tally
	Unclassified Unclassified

	query       Query
	departments []*desk.Department       // those that the query covers
	targets     map[string]time.Duration // claim deadline by department

	steps        []step     // by Period.step
	hours        [7][24]int // questions by time.Weekday and hour
	missedHours  [7][24]int
	byChannel    map[string]int
	byTag        map[string]int    // "" = untagged
	spellings    map[string]string // key of byTag, by lower-case tag
	byTopic      map[topicKey]int  // see dependsOnTopics
	byLocation   map[string]int
	bySpent      map[string]int
	byOption     map[option]int
	byDepartment map[string]*Tally
	byStaff      map[string]*Tally
}

// step holds the statistics of one day or month.
type step struct {
	Tally
	series [len(seriesNames)]int
	annual annualCounts
}

// option identifies an option of a department's choice field.
type option struct{ department, field, value string }

// Read computes a report.
func Read(ctx context.Context, rd desk.Reader, q Query) (*Report, error) {
	r, err := newReport(rd, q)
	if err != nil {
		return nil, err
	}

	return r, rd.EachQuestionStats(q.Filter, func(x desk.QuestionStats) error {
		r.add(&x)
		return ctx.Err()
	})
}

// newReport returns a report without any questions.
func newReport(rd desk.Reader, q Query) (*Report, error) {
	r := &Report{
		query:        q,
		targets:      map[string]time.Duration{},
		steps:        make([]step, len(q.Period.Steps())),
		byChannel:    map[string]int{},
		byTag:        map[string]int{},
		spellings:    map[string]string{},
		byTopic:      map[topicKey]int{},
		byLocation:   map[string]int{},
		bySpent:      map[string]int{},
		byOption:     map[option]int{},
		byDepartment: map[string]*Tally{},
		byStaff:      map[string]*Tally{},
	}

	for _, v := range rd.HomeDepartments() {
		if v.ID == desk.PracticeDepartment || (q.Filter.Department != "" && q.Filter.Department != v.ID) {
			continue
		}

		d, err := rd.Department(v.ID)
		if err != nil {
			return nil, err
		}
		r.departments = append(r.departments, d)
		r.targets[d.ID] = rd.ClaimDeadline(d)
		for _, tag := range d.Tags {
			r.spelling(tag) // listed spellings take precedence
		}
	}

	return r, nil
}

// Baseline computes the totals of the period that the report is compared with.
func (r *Report) Baseline(ctx context.Context, rd desk.Reader, f desk.StatsFilter) (*Tally, error) {
	t := &Tally{}
	return t, rd.EachQuestionStats(f, func(x desk.QuestionStats) error {
		if r.selects(x.Staff) {
			t.add(&x, r.targets[x.Department], f.Now)
		}
		return ctx.Err()
	})
}

func (r *Report) selects(staff string) bool { return r.query.Staff == "" || r.query.Staff == staff }

func (r *Report) add(q *desk.QuestionStats) {
	target := r.targets[q.Department]
	now := r.query.Filter.Now
	if q.Staff != "" { // before the filter, whose menu lists everyone
		tallyOf(r.byStaff, q.Staff).add(q, target, now)
	}
	if !r.selects(q.Staff) {
		return
	}

	// Where clocks go back across midnight, an instant of the period can have a date outside it.
	at := q.At.Std().In(r.query.Filter.Zone)
	step := &r.steps[min(max(r.query.Period.step(Date(at)), 0), len(r.steps)-1)]

	r.All.add(q, target, now)
	step.add(q, target, now)
	tallyOf(r.byDepartment, q.Department).add(q, target, now)
	if q.Chat != nil && q.Chat.Missed {
		r.missedHours[at.Weekday()][at.Hour()]++
	}
	if q.FollowUp {
		return
	}

	channel := channelOf(q.Channel)
	step.series[channel.series]++
	r.Unclassified.add(q)
	step.annual.add(q, channel.virtual)
	r.byChannel[string(q.Channel)]++
	r.hours[at.Weekday()][at.Hour()]++

	for i, tag := range q.Tags {
		if slices.ContainsFunc(q.Tags[:i], func(t string) bool { return strings.EqualFold(t, tag) }) {
			continue
		}

		name := r.spelling(tag)
		r.byTag[name]++
		if dependsOnTopics(q) {
			r.byTopic[topicKey{q.Department, name}]++
		}
	}
	if len(q.Tags) == 0 {
		r.byTag[""]++
	}

	for _, c := range q.Choices {
		r.byOption[option{q.Department, c.Name, c.Value}]++
	}
	if q.Location != "" {
		r.byLocation[q.Location]++
	}
	if q.Spent != 0 {
		r.bySpent[q.Spent.Label()]++
	}
}

// spelling returns the first spelling of a tag that it was called with, so that tags that differ
// only in case are counted together.
func (r *Report) spelling(tag string) string {
	key := strings.ToLower(tag)
	first, ok := r.spellings[key]
	if !ok {
		first = tag
		r.spellings[key] = tag
	}
	return first
}

func tallyOf(groups map[string]*Tally, name string) *Tally {
	t := groups[name]
	if t == nil {
		t = &Tally{}
		groups[name] = t
	}
	return t
}

// Staff returns the accounts that have statistics in the period, sorted by name.
func (r *Report) Staff(name func(account string) string) (accounts []string) {
	for account := range r.byStaff {
		accounts = append(accounts, account)
	}

	slices.SortFunc(accounts, func(a, b string) int { return cmp.Or(cmp.Compare(name(a), name(b)), cmp.Compare(a, b)) })
	return accounts
}

// Tags returns the departments' tags and those used in the period, sorted.
func (r *Report) Tags() []string { return slices.Sorted(maps.Values(r.spellings)) }
