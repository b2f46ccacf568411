// SPDX-License-Identifier: Apache-2.0

package stats

import (
	"fmt"
	"time"

	"refdesk/gateway/wording"
)

// The plot area of a Chart. Horizontal positions are percentages and vertical ones are pixels, so
// that the chart fills any width without distorting its text or moving labels away from their bars.
const (
	plotBottom   = 210
	plotHeight   = 200
	gridLines    = 4  // above the axis
	maxTickChars = 48 // of all axis labels together
	maxTicks     = 7
)

// Chart is a stacked bar chart of the questions per day or month.
type Chart struct {
	Summary string // text alternative
	Legend  []string
	Grid    []GridLine
	Bars    []Bar
}

// GridLine is a labelled line of the vertical scale.
type GridLine struct {
	Y     int
	Label Value
}

// Bar is the bar of one day or month.
type Bar struct {
	X, Width, Centre string
	Title            string
	Tick             string // axis label; "" = none
	Minor            bool   // narrow screens omit the label
	Segments         []Segment
}

// Segment is the part of a bar for one series, which is an index into Chart.Legend.
type Segment struct{ Series, Y, Height int }

// Chart lays out the questions over time.
func (r *Report) Chart() *Chart {
	dates := r.query.Period.Steps()
	busiest := 0
	for i := range r.steps {
		if r.steps[i].Questions > r.steps[busiest].Questions {
			busiest = i
		}
	}

	largest := r.steps[busiest].Questions
	c := &Chart{
		Legend: seriesNames[:],
		Summary: fmt.Sprintf("Questions by channel, %s. Busiest: %s, with %s.",
			r.query.Period, r.stepRow(dates[busiest]).Name, count(largest)),
	}

	interval := gridInterval(largest)
	y := func(n int) int { return plotBottom - n*plotHeight/(interval*gridLines) }
	for i := range gridLines + 1 {
		c.Grid = append(c.Grid, GridLine{y(i * interval), count(i * interval)})
	}

	x := func(slots float64) string { return fmt.Sprintf("%.2f%%", slots*100/float64(len(dates))) }
	every, layout := r.ticks()
	for i, date := range dates {
		bar := Bar{
			X:      x(float64(i) + 0.12),
			Width:  x(0.76),
			Centre: x(float64(i) + 0.5),
			Title:  r.stepRow(date).Name + ": " + wording.Count(r.steps[i].Questions, "question"),
		}

		nearEdge := (len(dates)-i)*20 < len(dates) // a label would overflow the card
		if i%every == 0 && !nearEdge {
			bar.Tick = date.Format(layout)
			bar.Minor = i/every%2 == 1
		}

		below := 0
		for series, n := range r.steps[i].series {
			if n > 0 {
				bar.Segments = append(bar.Segments, Segment{series, y(below + n), y(below) - y(below+n)})
			}
			below += n
		}
		c.Bars = append(c.Bars, bar)
	}
	return c
}

// ticks returns the number of bars from one axis label to the next, and the labels' time layout.
func (r *Report) ticks() (every int, layout string) {
	intervals := []int{1, 2, 7, 14}
	layout = "Mon 2 Jan"
	if r.query.Period.Monthly() {
		intervals = []int{1, 2, 3, 6, 12, 24}
		layout = "Jan 2006"
	} else if len(r.steps) <= 2*maxTicks { // the labels are close together
		layout = "Mon 2"
	}

	for _, every = range intervals {
		if labels := (len(r.steps) + every - 1) / every; labels <= maxTicks && labels*len(layout) <= maxTickChars {
			break
		}
	}
	return every, layout
}

// gridInterval returns the smallest round distance between grid lines that fits largest.
func gridInterval(largest int) int {
	for scale := 1; ; scale *= 10 {
		for _, n := range []int{1, 2, 3, 5} {
			if n*scale*gridLines >= largest {
				return n * scale
			}
		}
	}
}

// heatLevels is the number of shades in a Heatmap.
const heatLevels = 5

// Heatmap is a table by weekday and hour whose cells are shaded by their value.
type Heatmap struct {
	*Table
	Legend []string // the range of each shade

	first, last int // the hours that the page shows
	band        int // the size of each range
}

// QuestionsByHour returns the questions by weekday and hour.
func (r *Report) QuestionsByHour() *Heatmap {
	return newHeatmap("hours", "Questions by weekday and hour", &r.hours)
}

// MissedByHour returns the missed chats by weekday and hour.
func (r *Report) MissedByHour() *Heatmap {
	return newHeatmap("missed-hours", "Missed chats by weekday and hour", &r.missedHours)
}

func newHeatmap(id, title string, cells *[7][24]int) *Heatmap {
	h := &Heatmap{Table: NewTable(id, title, "Weekday"), first: 9, last: 17}
	for hour := range 24 {
		h.Columns = append(h.Columns, Column{fmt.Sprintf("%02d:00", hour), number})
	}

	largest := 0
	for i := range 7 {
		weekday := time.Weekday((i + 1) % 7) // Monday first
		h.Add(weekday.String(), cells[weekday][:]...)
		for hour, n := range cells[weekday] {
			if n > 0 {
				largest = max(largest, n)
				h.first = min(h.first, hour)
				h.last = max(h.last, hour)
			}
		}
	}

	h.band = max(1, (largest+heatLevels-1)/heatLevels)
	for from := 1; from <= largest; from += h.band {
		label := wording.Number(from)
		if h.band > 1 {
			label += "–" + wording.Number(from+h.band-1)
		}
		h.Legend = append(h.Legend, label)
	}
	return h
}

// Hours returns the hours to show: the working day, widened to include every non-zero cell.
func (h *Heatmap) Hours() (hours []int) {
	for hour := h.first; hour <= h.last; hour++ {
		hours = append(hours, hour)
	}
	return hours
}

// Shade returns a cell's index into Legend, or -1 for zero.
func (h *Heatmap) Shade(v Value) int { return (v.n+h.band-1)/h.band - 1 }
