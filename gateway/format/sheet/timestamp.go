// SPDX-License-Identifier: Apache-2.0

package sheet

import (
	"cmp"
	"strings"

	"refdesk/cluster/desk/lazyregexp"
	"refdesk/cluster/desk/rota"
	"refdesk/cluster/lib/textutil"
)

// SplitTimestamp returns the date and time of day in the columns of field, which may hold both in
// one cell or in two. Either may be empty.
func SplitTimestamp(row Row, field string) (date, clock string) {
	for heading, cell := range row.Cells(field) {
		if len(cell) > rota.MaxDate || !textutil.HasDigit(cell) {
			continue
		}

		d, c := rota.SplitDateAndTime(cell)
		if d != "" && date == "" && clock != "" && !rota.IsMidnight(c) {
			break // a different timestamp, such as the last update
		}

		date = cmp.Or(date, d)
		if c != "" && rota.IsMidnight(clock) && (d == "" || d == date) {
			clock = c
			if utcHeading().MatchString(heading) && !strings.ContainsAny(c, "zt+-") {
				clock += " utc"
			}
		}
		if date != "" && !rota.IsMidnight(clock) {
			break
		}
	}
	return date, clock
}

var utcHeading = lazyregexp.New(`(?i)(?:utc|gmt)\)?$`)

// Timestamp joins the results of SplitTimestamp, for ParseTimestamp.
func Timestamp(row Row, field string) string {
	date, clock := SplitTimestamp(row, field)
	return strings.TrimSpace(date + " " + clock)
}
