// SPDX-License-Identifier: Apache-2.0

package manage

import (
	"strings"
	"time"

	"refdesk/cluster/desk"
)

// outageEndLayout is the format of a datetime-local input.
const outageEndLayout = "2006-01-02T15:04"

// OutageEnd formats d.OutageUntil as SetOutageEnd reads it. It returns "" if there is no end.
func OutageEnd(d *desk.Department) string {
	zone, err := time.LoadLocation(normalizeZone(d.TimeZone))
	if err != nil || d.OutageUntil == 0 {
		return ""
	}
	return d.OutageUntil.Std().In(zone).Format(outageEndLayout)
}

// SetOutageEnd sets d.OutageUntil to a date and time in d's zone, such as "2027-03-05 17:00". Empty
// input removes the end.
func SetOutageEnd(d *desk.Department, input string) error {
	input = strings.Join(strings.Fields(input), "T")
	if input == "" {
		d.OutageUntil = 0
		return nil
	}
	if input == OutageEnd(d) { // parsing could move an end in the hour that repeats when clocks go back
		return nil
	}

	zone, err := time.LoadLocation(normalizeZone(d.TimeZone))
	if err != nil {
		return departmentMessages.invalid("time_zone")
	}

	end, err := time.ParseInLocation(outageEndLayout, input, zone)
	if err != nil {
		return invalid(desk.FieldOutageUntil, "Enter the end of the outage notice as a date and time, such as 2027-03-05 17:00.")
	}
	if end.Unix() <= 0 { // it would be stored as no end
		return departmentMessages.invalid(desk.FieldOutageUntil)
	}

	d.OutageUntil = desk.At(end)
	return nil
}

// normalizeTexts trims a department's notices and texts, and unifies their line breaks.
func normalizeTexts(d *desk.Department) {
	for _, t := range d.Texts() {
		*t.Text = strings.TrimSpace(desk.NormalizeLineBreaks(*t.Text))
	}
}
