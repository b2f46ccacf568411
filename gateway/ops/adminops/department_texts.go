// SPDX-License-Identifier: Apache-2.0

package adminops

import (
	"strings"
	"time"

	"refdesk/cluster/desk"
)

// noticeEndLayout is the format of a datetime-local input.
const noticeEndLayout = "2006-01-02T15:04"

// OutageEnd formats d.OutageUntil as SetOutageEnd reads it. It returns "" if there is no end.
func OutageEnd(d *desk.Department) string { return formatNoticeEnd(d, d.OutageUntil) }

// SetOutageEnd sets d.OutageUntil to a date and time in d's zone, such as "2027-03-05 17:00". Empty
// input removes the end.
func SetOutageEnd(d *desk.Department, input string) error {
	return parseNoticeEnd(d, &d.OutageUntil, input, desk.FieldOutageUntil, "outage notice")
}

// StaffNoticeEnd is like OutageEnd, for d.StaffNoticeUntil.
func StaffNoticeEnd(d *desk.Department) string { return formatNoticeEnd(d, d.StaffNoticeUntil) }

// SetStaffNoticeEnd is like SetOutageEnd, for d.StaffNoticeUntil.
func SetStaffNoticeEnd(d *desk.Department, input string) error {
	return parseNoticeEnd(d, &d.StaffNoticeUntil, input, desk.FieldStaffNoticeUntil, "notice for staff")
}

func formatNoticeEnd(d *desk.Department, end desk.Time) string {
	zone, err := time.LoadLocation(normalizeZone(d.TimeZone))
	if err != nil || end == 0 {
		return ""
	}
	return end.Std().In(zone).Format(noticeEndLayout)
}

// parseNoticeEnd stores input in end. Validation errors refer to field, and name the notice.
func parseNoticeEnd(d *desk.Department, end *desk.Time, input, field, notice string) error {
	input = strings.Join(strings.Fields(input), "T")
	if input == "" {
		*end = 0
		return nil
	}
	if input == formatNoticeEnd(d, *end) { // parsing could move an end in the hour that repeats when clocks go back
		return nil
	}

	zone, err := time.LoadLocation(normalizeZone(d.TimeZone))
	if err != nil {
		return departmentMessages.invalid("time_zone")
	}

	parsed, err := time.ParseInLocation(noticeEndLayout, input, zone)
	if err != nil {
		return invalid(field, "Enter the end of the "+notice+" as a date and time, such as 2027-03-05 17:00.")
	}
	if parsed.Unix() <= 0 { // it would be stored as no end
		return departmentMessages.invalid(field)
	}

	*end = desk.TimeOf(parsed)
	return nil
}

// normalizeTexts trims a department's greeting and other texts, and unifies their line breaks.
func normalizeTexts(d *desk.Department) {
	for _, t := range d.Texts() {
		*t.Text = strings.TrimSpace(desk.NormalizeLineBreaks(*t.Text))
	}
	d.StaffNotice = strings.TrimSpace(desk.NormalizeLineBreaks(d.StaffNotice))
}
