// SPDX-License-Identifier: Apache-2.0

package stats

import "refdesk/cluster/desk"

// annualCounts classifies questions for the ACRL survey. Each is in exactly one of the first five.
type annualCounts struct {
	transactions, consultations, directional, unanswered, helped int

	virtual int // among the transactions and consultations
}

func (c *annualCounts) add(q *desk.QuestionStats, virtual bool) {
	switch {
	case !q.Answered && q.Chat != nil && q.Chat.Helped:
		c.helped++
		return
	case !q.Answered:
		c.unanswered++
		return
	case q.Consultation:
		c.consultations++
	case q.Directional:
		c.directional++
		return
	default:
		c.transactions++
	}

	if virtual {
		c.virtual++
	}
}

// Annual returns the annual summary by month, and its main totals as headlines.
func (r *Report) Annual() (*Table, []Headline) {
	t := &Table{ID: "annual", Title: "By month", Of: "Month", Columns: countColumns(
		"Transactions", "Consultations", "Virtual reference", "Directional", "Unanswered", "All questions",
		"Answered by FAQ", // last, so that the released CSV columns keep their positions
	)}

	totals := make([]int, len(t.Columns))
	for i, date := range r.query.Period.Steps() {
		c := r.steps[i].annual
		row := r.stepRow(date)
		for k, n := range []int{c.transactions, c.consultations, c.virtual, c.directional, c.unanswered, r.steps[i].Questions, c.helped} {
			row.Cells = append(row.Cells, count(n))
			totals[k] += n
		}
		t.Rows = append(t.Rows, row)
	}
	t.Rows = append(t.Rows, Row{Name: "Total", Cells: counts(totals)})

	var headlines []Headline
	for k, column := range t.Columns[:3] {
		headlines = append(headlines, Headline{Name: column.Name, Value: count(totals[k])})
	}
	return t, headlines
}
