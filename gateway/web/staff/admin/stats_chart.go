// SPDX-License-Identifier: Apache-2.0

package admin

import "refdesk/gateway/wording"

// chart is a bar chart of the number of chats in each group. The lower part of a bar stands for
// missed chats.
type chart struct {
	Bars       []bar
	AxisLabels []string // labels of the first, the middle and the last bar

	Width, Height int    // in SVG user units
	Summary       string // text summary
}

// bar is one group's bar. Y coordinates are measured from the top.
type bar struct {
	X, Width         int
	Y, Height        int // of the answered chats
	MissedY, MissedH int
	Summary          string // label with the counts
}

// The size of a chart. It is stretched to the width of the page.
const (
	chartWidth  = 1000
	chartHeight = 100
)

// newChart lays out one bar per row. It returns nil if there are no chats.
func newChart(rows []statsRow) *chart {
	maxChats := 0
	busiest := ""
	missed := 0
	for _, r := range rows {
		missed += r.Tally.Missed
		if r.Tally.Chats > maxChats {
			maxChats = r.Tally.Chats
			busiest = r.Name
		}
	}

	if maxChats == 0 {
		return nil
	}

	c := &chart{
		Width:      chartWidth,
		Height:     chartHeight,
		AxisLabels: []string{rows[0].Name},
		Summary:    "Most chats: " + busiest + ", " + wording.Number(maxChats) + ".",
	}

	if missed > 0 {
		c.Summary += " The lower part of a bar was missed."
	}
	if n := len(rows); n > 1 {
		c.AxisLabels = append(c.AxisLabels, rows[n/2].Name, rows[n-1].Name)
	}

	for i, r := range rows {
		from := i * chartWidth / len(rows)
		to := (i + 1) * chartWidth / len(rows)
		all := r.Tally.Chats * chartHeight / maxChats
		missed := r.Tally.Missed * chartHeight / maxChats

		b := bar{
			X:       from,
			Width:   max(1, to-from-min(3, (to-from)/4)),
			Y:       chartHeight - all,
			Height:  all - missed,
			MissedY: chartHeight - missed,
			MissedH: missed,
			Summary: r.Name + ": " + wording.Count(r.Tally.Chats, "chat") + ", " + wording.Number(r.Tally.Missed) + " missed",
		}

		c.Bars = append(c.Bars, b)
	}

	return c
}
