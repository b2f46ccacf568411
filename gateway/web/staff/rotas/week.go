// SPDX-License-Identifier: Apache-2.0

package rotas

import (
	"fmt"
	"net/url"
	"slices"
	"strings"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/rota"
	"refdesk/gateway/web/staff/form"
	"refdesk/gateway/wording"
)

// rotaWeek is the calendar of one department for one week.
type rotaWeek struct {
	Title         string
	Before, After string // ISO dates of the adjacent Mondays
	Days          [7]rotaDay
	From, To      uint16 // the whole hours shown, in minutes after midnight
	Now           uint16 // the time of day, likewise
	Gaps          []rotaGap
	Open          []calendarShift // the shifts of the block that the user selected

	monday    desk.Day
	uncovered time.Duration
	workloads map[string]workload // by account
}

type rotaDay struct {
	Date        time.Time
	Today, Past bool
	Blocks      []calendarBlock
}

// rotaGap is a period of opening hours without cover.
type rotaGap struct{ Label, Link string }

type workload struct {
	shifts int
	total  time.Duration
}

// calendarShift is one shift on one date.
type calendarShift struct {
	Key               string // see rota.ShiftKey
	Index             int    // of its definition in the rota
	Who, Place, Hours string
	Date              time.Time
	Mine, Repeats     bool
	Editable          bool
	OutOfOffice       bool // it is before the person's return date, so it is no cover
	MaySwap, Pending  bool // the user can request a swap; a request awaits its answer
}

// readWeek builds the calendar of the week that starts on monday, as account sees it.
func (data *rotaData) readWeek(
	rd desk.Reader, account string, dept desk.Department, shifts []desk.Shift, monday desk.Day, now time.Time,
) (*rotaWeek, error) {
	now = now.In(rota.Zone(&dept))
	dept.TimeZone = now.Location().String() // UTC if the zone is unknown
	occurrences, err := rota.WorkedOccurrences(rd, dept, shifts, monday-1, monday+6)
	if err != nil {
		return nil, err
	}
	coverage, err := rota.Coverage(rd, dept, monday, monday+6, desk.TimeOf(now))
	if err != nil {
		return nil, err
	}

	week := &rotaWeek{
		Title:     weekTitle(monday),
		Before:    rota.FormatISODate(monday - 7),
		After:     rota.FormatISODate(monday + 7),
		Now:       uint16(now.Hour()*60 + now.Minute()),
		monday:    monday,
		workloads: map[string]workload{},
	}
	names := rd.StaffNames()
	for _, o := range occurrences {
		shift := data.newCalendarShift(o, account, names(o.Staff))
		span := desk.Interval{From: desk.TimeOf(o.From), To: desk.TimeOf(o.To)}
		shift.OutOfOffice = rd.OutOfOffice(o.Staff, desk.TimeOf(now)).Overlaps(span, desk.TimeOf(now))
		week.addShift(o, shift)
	}
	week.fitHours(coverage)

	for i := range week.Days {
		day := &week.Days[i]
		date := monday + desk.Day(i)
		day.Date = rota.DateOf(date)
		day.Today = date == desk.DayOf(now)
		day.Past = date < desk.DayOf(now)
		gaps := data.addGaps(week, day, coverage[i].Gaps)
		day.Blocks = arrangeShifts(day.Blocks, gaps)
		data.linkShifts(week, day)
		day.Blocks = append(day.Blocks, gaps...)
		for _, h := range coverage[i].AllStaff {
			day.Blocks = append(day.Blocks, calendarBlock{Kind: allStaffBlock, From: h.From, To: h.To})
		}
		if len(dept.Hours) > 0 { // see rota.ClosedOn
			day.Blocks = append(day.Blocks, closedBlocks(coverage[i].Open, week.From, week.To)...)
		}
		sortBlocks(day.Blocks)
	}
	return week, nil
}

func (data *rotaData) newCalendarShift(o rota.Occurrence, account, name string) calendarShift {
	shift := calendarShift{
		Key:      rota.ShiftKey(desk.DatedShift{Staff: o.Staff, Day: o.Day, From: o.Shift.From}),
		Index:    o.Index,
		Who:      wording.Either(o.Staff == account, "You", name),
		Place:    o.Location,
		Hours:    form.FormatTimeRange(o.Shift.From, o.Shift.To),
		Date:     rota.DateOf(o.Day),
		Mine:     o.Staff == account,
		Repeats:  o.First == 0 || o.First != o.Last,
		Editable: editableInForm(o.Shift),
	}
	if data.Swap != nil {
		shift.MaySwap = data.Swap.swappable[shift.Key]
		shift.Pending = slices.ContainsFunc(data.Swap.Asked, func(r swapRequestRow) bool {
			return r.Key == shift.Key || r.wantKey == shift.Key
		})
	}
	return shift
}

// addShift adds a block for a shift, or two if it runs past midnight. It counts towards the week in
// which it starts.
func (w *rotaWeek) addShift(o rota.Occurrence, shift calendarShift) {
	add := func(day desk.Day, from, to uint16) {
		if day >= w.monday && day < w.monday+7 {
			blocks := &w.Days[day-w.monday].Blocks
			*blocks = append(*blocks, calendarBlock{Kind: shiftBlock, From: from, To: to, Shifts: []calendarShift{shift}})
		}
	}

	add(o.Day, o.Shift.From, min(o.Shift.To, form.MinutesPerDay))
	if o.Shift.To > form.MinutesPerDay {
		add(o.Day+1, 0, o.Shift.To-form.MinutesPerDay)
	}
	if load := w.workloads[o.Staff]; o.Day >= w.monday {
		w.workloads[o.Staff] = workload{load.shifts + 1, load.total + o.To.Sub(o.From)}
	}
}

// fitHours makes the calendar span office hours, and all shifts and opening hours.
func (w *rotaWeek) fitHours(coverage []rota.DayCoverage) {
	w.From = 9 * 60
	w.To = 17 * 60
	include := func(from, to uint16) {
		w.From = min(w.From, from/60*60)
		w.To = max(w.To, (to+59)/60*60)
	}

	for i, day := range w.Days {
		for _, b := range day.Blocks {
			include(b.From, b.To)
		}
		for _, h := range coverage[i].Open {
			include(h.From, h.To)
		}
	}
}

// linkShifts links a day's blocks to their panels, and opens the selected one.
func (data *rotaData) linkShifts(w *rotaWeek, day *rotaDay) {
	for i, b := range day.Blocks {
		id := fmt.Sprintf("%d/%d/%s", day.Date.Day(), b.Lane, b.Shifts[0].Key)
		day.Blocks[i].Link = data.Link("") + "&open=" + url.QueryEscape(id) + "#panel"
		if id == data.openBlock {
			w.Open = b.Shifts
		}
	}
}

// addGaps adds a day's gaps that have not ended yet to the week's summary, and returns their blocks.
func (data *rotaData) addGaps(w *rotaWeek, day *rotaDay, gaps []rota.Hours) (blocks []calendarBlock) {
	for _, h := range gaps {
		if day.Past || (day.Today && h.To <= w.Now) {
			continue
		}

		gap := calendarBlock{Kind: gapBlock, From: h.From, To: h.To}
		if data.MayChange {
			gap.Link = fmt.Sprintf("%s&date=%s&from=%s&to=%s#panel",
				data.Link(""), day.Date.Format(time.DateOnly), rota.FormatTimeOfDay(h.From), rota.FormatTimeOfDay(h.To))
		}
		blocks = append(blocks, gap)
		w.Gaps = append(w.Gaps, rotaGap{Label: day.Date.Format("Mon ") + gap.Hours(), Link: gap.Link})
		w.uncovered += time.Duration(h.To-h.From) * time.Minute
	}
	return blocks
}

// HourLabels returns the labels of the time axis.
func (w *rotaWeek) HourLabels() (out []string) {
	for minute := w.From; minute < w.To; minute += 60 {
		out = append(out, rota.FormatTimeOfDay(minute))
	}
	return out
}

// Uncovered formats the total length of the gaps.
func (w *rotaWeek) Uncovered() string { return formatWorkTime(w.uncovered) }

// Summary describes the user's own week.
func (w *rotaWeek) Summary(account string) string {
	load := w.workloads[account]
	if load.shifts == 0 {
		return "You have no shifts this week"
	}
	return "You have " + wording.Count(load.shifts, "shift") + " this week, " + formatWorkTime(load.total) + " in total"
}

// WithWorkload labels a staff member with their hours in this week.
func (w *rotaWeek) WithWorkload(person form.Choice) string {
	return person.Name + " (" + formatWorkTime(w.workloads[person.Value].total) + " this week)"
}

// formatWorkTime formats a duration in hours and minutes. Unlike wording.Duration, it never uses days.
func formatWorkTime(d time.Duration) string {
	text := fmt.Sprintf("%d h %d min", d/time.Hour, d%time.Hour/time.Minute)
	return strings.TrimPrefix(strings.TrimSuffix(text, " 0 min"), "0 h ")
}

func weekTitle(monday desk.Day) string {
	first := rota.DateOf(monday)
	last := rota.DateOf(monday + 6)
	switch {
	case first.Month() == last.Month():
		return first.Format("2–") + last.Format("2 January 2006")
	case first.Year() == last.Year():
		return first.Format("2 Jan – ") + last.Format("2 Jan 2006")
	}
	return first.Format("2 Jan 2006 – ") + last.Format("2 Jan 2006")
}
