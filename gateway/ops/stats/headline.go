// SPDX-License-Identifier: Apache-2.0

package stats

import (
	"fmt"
	"slices"

	"refdesk/gateway/wording"
)

// targetPercent is the share of chats that should be claimed within the department's deadline.
const targetPercent = 80

// measure is a statistic that can be computed for any group of questions.
type measure struct {
	Column
	better int // 1 if more is better, -1 if less is, 0 if neither
	of     func(*Tally) Value
}

var (
	questions    = measure{Column{"Questions", number}, 0, func(t *Tally) Value { return count(t.Questions) }}
	chats        = measure{Column{"Chats", number}, 0, func(t *Tally) Value { return count(t.chats) }}
	tickets      = measure{Column{"Tickets", number}, 0, func(t *Tally) Value { return count(t.Tickets) }}
	missed       = measure{Column{"Missed chats", number}, -1, func(t *Tally) Value { return count(t.missed) }}
	withinTarget = measure{Column{"Chats claimed within target", percent}, 1, (*Tally).withinTarget}
	meanRating   = measure{Column{"Mean rating", tenths}, 1, (*Tally).meanRating}

	medianWait = measure{
		Column{"Median chat wait", seconds}, -1, func(t *Tally) Value { return percentile(t.waits, 50) },
	}
	medianDuration = measure{
		Column{"Median chat duration", seconds}, 0, func(t *Tally) Value { return percentile(t.durations, 50) },
	}
	medianFirstReply = measure{
		Column{"Median first reply to tickets", seconds}, -1, func(t *Tally) Value { return percentile(t.firstReplies, 50) },
	}

	headlineMeasures = []measure{questions, withinTarget, medianWait, medianDuration, missed, medianFirstReply}

	detailMeasures = []measure{
		chats,
		{Column{"Chats started by invitation", number}, 0, func(t *Tally) Value { return count(t.invited) }},
		{Column{"80% of claimed chats waited at most", seconds}, -1, func(t *Tally) Value { return percentile(t.waits, 80) }},
		{Column{"Ratings", number}, 0, func(t *Tally) Value { return count(t.ratings) }},
		meanRating,
		tickets,
		{Column{"Tickets still open", number}, 0, func(t *Tally) Value { return count(t.openTickets) }},
		{Column{"Median time open", seconds}, -1, func(t *Tally) Value { return percentile(t.ticketAges, 50) }},
	}
)

// Headline is one of the statistics at the top of the page.
type Headline struct {
	Name  string
	Value Value

	Target string // whether the target was met, in words; "" if there is none
	Met    bool

	Change string // "↑ 8%"; "" if unchanged or not comparable
	Trend  string // "good", "bad" or ""
	Before string // "from 1,214", or why there is no Change
}

// Headlines returns the main statistics, compared with baseline unless it is nil. If partial is set,
// the records cover only part of the baseline period, so counts are not compared.
func (r *Report) Headlines(baseline *Tally, partial bool) (all []Headline) {
	for _, m := range headlineMeasures {
		h := Headline{Name: m.Name, Value: m.of(&r.All)}
		if m.Column == withinTarget.Column {
			r.describeTarget(&h)
		}
		if baseline != nil {
			h.compare(m, baseline, partial)
		}
		all = append(all, h)
	}
	return all
}

// describeTarget names the deadline if all departments share it, and says whether it was met.
func (r *Report) describeTarget(h *Headline) {
	var deadlines []Value
	for _, d := range r.targets {
		deadlines = append(deadlines, duration(d))
	}
	if len(slices.Compact(deadlines)) == 1 {
		h.Name = "Chats claimed within " + deadlines[0].String()
	}

	h.Met = h.Value.n >= targetPercent
	switch {
	case h.Met:
		h.Target = fmt.Sprintf("%d%% target met", targetPercent)
	case h.Value.unit != unknown:
		h.Target = fmt.Sprintf("Below %d%% target", targetPercent)
	}
}

func (h *Headline) compare(m measure, baseline *Tally, partial bool) {
	before := m.of(baseline)
	difference := h.Value.n - before.n
	switch {
	case before.unit == unknown || baseline.Questions+baseline.Tickets == 0:
		h.Before = "No earlier data"
		return
	case partial && m.unit == number:
		return
	case h.Value.unit == unknown:
		h.Before = "Previously " + before.String()
		return
	case difference == 0:
		h.Before = "No change"
		return
	}

	size := max(difference, -difference)
	amount := Value{m.unit, size}.String()
	if relative := share(size, before.n); m.Column == questions.Column && relative.n > 0 {
		amount = relative.String()
	} else if m.unit == percent {
		amount = wording.Count(size, "point")
	}

	h.Before = "from " + before.String()
	h.Change = "↑ " + amount
	if difference < 0 {
		h.Change = "↓ " + amount
	}

	switch improvement := difference * m.better; {
	case improvement > 0:
		h.Trend = "good"
	case improvement < 0:
		h.Trend = "bad"
	}
}

// Summary returns every total, beside that of the baseline period unless baseline is nil.
func (r *Report) Summary(baseline *Tally, period Period) *Table {
	t := &Table{ID: "summary", Title: "Summary", Of: "Figure", Columns: countColumns(r.query.Period.String())}
	if baseline != nil {
		t.Columns = append(t.Columns, Column{Name: period.String()})
	}

	for _, m := range slices.Concat(headlineMeasures, detailMeasures) {
		row := Row{Name: m.Name, csvName: m.Name + m.unit.csvSuffix(), Cells: []Value{m.of(&r.All)}}
		if baseline != nil {
			row.Cells = append(row.Cells, m.of(baseline))
		}
		t.Rows = append(t.Rows, row)
	}
	return t
}
