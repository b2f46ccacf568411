// SPDX-License-Identifier: Apache-2.0

package widget

import (
	"cmp"
	"path"
	"slices"
	"strings"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/locale"
	"refdesk/cluster/desk/rota"
	"refdesk/gateway/web/ui"
	"refdesk/gateway/wording"
)

// chatHours describes a department's opening hours in a patron's language.
type chatHours struct {
	frame      ui.Frame
	language   *locale.Language
	department *desk.Department
	special    []rota.SpecialHours
	now        time.Time // in the department's zone
}

// status returns the chat's part of the Ask us panel. The chat is open only while staff are online.
func (h chatHours) status(v departmentView) *ui.ChatStatus {
	texts := h.frame.T
	city := strings.ReplaceAll(path.Base(h.now.Location().String()), "_", " ")
	status := &ui.ChatStatus{
		Open:   v.State == string(desk.StateOnline),
		URL:    contactURL(h.frame, chatPath(v.ID)),
		Status: texts["centre.closed"],
		Zone:   texts.Fill("centre.zone", "city", city),
	}
	if len(h.department.Hours) > 0 {
		week := rota.ScheduleOn(*h.department, h.special, desk.DayOf(h.now)).Week
		status.Hours = append(h.weekdays(week), h.datedDays(week)...)
	}

	until := v.NextOpen
	switch {
	case status.Open:
		status.Status = texts["centre.open"]
		until = h.closingTime()
	case v.State == string(desk.StateAway) && !v.Unattended:
		status.Status = texts["centre.busy"]
	}

	if until != nil {
		status.Until = texts.Fill("centre.until", "when", h.frame.When(until.In(h.now.Location()), h.now))
	}
	return status
}

// closingTime returns the end of the current opening hours, or nil if that is over a day away.
func (h chatHours) closingTime() *time.Time {
	calendar, err := rota.Expand(*h.department, h.special, nil, h.now)
	if err != nil {
		return nil
	}

	now := desk.TimeOf(h.now)
	for _, open := range calendar.Open {
		if open.From <= now && now < open.To && open.To <= now.Add(24*time.Hour) {
			return open.To.OrNil()
		}
	}
	return nil
}

// weekdays lists weekly hours from Monday, with one row for consecutive days that are alike.
func (h chatHours) weekdays(week []desk.OpeningSpan) (rows []ui.HoursRow) {
	var first string
	for i := range 7 {
		day := time.Weekday((i + 1) % 7)
		name := h.frame.T["centre."+strings.ToLower(day.String())]

		hours := rota.WeekdayHours(week, uint8(day))
		slices.SortFunc(hours, func(a, b rota.Hours) int { return cmp.Compare(a.From, b.From) })

		times := h.format(hours)
		if last := len(rows) - 1; last >= 0 && slices.Equal(rows[last].Times, times) {
			rows[last].Days = wording.Capitalize(h.frame.T.Fill("centre.days", "first", first, "last", name))
			continue
		}
		first = name
		rows = append(rows, ui.HoursRow{Days: wording.Capitalize(name), Times: times})
	}
	return rows
}

// datedDays lists the coming week's special days, and the days that differ from week because a period
// begins or ends. A period's name is only for staff.
func (h chatHours) datedDays(week []desk.OpeningSpan) (rows []ui.HoursRow) {
	today := desk.DayOf(h.now)
	for day := today; day < today+7; day++ {
		schedule := rota.ScheduleOn(*h.department, h.special, day)
		if schedule.Special == nil && slices.Equal(schedule.Hours, rota.WeekdayHours(week, day.Weekday())) {
			continue
		}

		row := ui.HoursRow{Days: h.language.Date(h.frame.Locale, rota.DateOf(day)), Times: h.format(schedule.Hours)}
		if schedule.Special != nil && h.department.ShowsDayNames {
			row.Name = schedule.Special.Name
		}
		rows = append(rows, row)
	}
	return rows
}

func (h chatHours) format(hours []rota.Hours) (times []string) {
	if len(hours) == 0 {
		return []string{h.frame.T["centre.day.closed"]}
	}
	if hours[0] == (rota.Hours{To: 24 * 60}) {
		return []string{h.frame.T["centre.day.always"]}
	}

	clock := func(minutes uint16) string {
		return h.language.Time(h.frame.Locale, time.Time{}.Add(time.Duration(minutes)*time.Minute))
	}
	for _, span := range hours {
		times = append(times, clock(span.From)+"–"+clock(span.To))
	}
	return times
}
