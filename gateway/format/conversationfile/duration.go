// SPDX-License-Identifier: Apache-2.0

package conversationfile

import (
	"cmp"
	"strconv"
	"strings"
	"time"

	"refdesk/cluster/desk/lazyregexp"
	"refdesk/gateway/format/sheet"
)

// longestChat is the longest duration for which "1.300" is read as 1300 rather than 1.3.
const longestChat = 4 * time.Hour

var (
	groupedNumber = lazyregexp.New(`^([1-9]\d{0,2}(?:[,.'’ ]\d{3})+)(?:[.,]\d{1,2})?$`)
	durationPart  = lazyregexp.New(`^(\d+(?:[,.'’ ]\d+)*) ?([a-z]*)[., ]*`)
	clockDuration = lazyregexp.New(`^(\d{1,5}):(\d{1,2})(?::(\d{1,2}))?(?:[.,]\d+)?$`)
)

// readDuration parses the first value of field, or returns -1. plausible is the longest likely value.
func (c *conversation) readDuration(row sheet.Row, field string, plausible time.Duration) time.Duration {
	for heading, cell := range row.Cells(field) {
		if cell == "" {
			continue
		}

		d, ambiguous := parseDuration(cell, heading, plausible)
		if d < 0 {
			c.warn("«%.40s» in the column «%.60s» is not an exact duration and was ignored; write it as 0:21:40", cell, heading)
			continue
		}
		if ambiguous {
			c.warn("«%.40s» in the column «%.60s» was read as %s; if that is wrong, write it as hours:minutes:seconds", cell, heading, d)
		}
		return d
	}
	return -1
}

// parseDuration parses 0:21:40, "21m 40s", PT21M40S or "1,300", or returns -1. A bare number is in
// seconds unless the heading names a unit.
func parseDuration(cell, heading string, plausible time.Duration) (d time.Duration, ambiguous bool) {
	const maxDuration = 10 * 365 * 24 * time.Hour

	heading = strings.ToLower(heading)
	if m := clockDuration().FindStringSubmatch(cell); m != nil {
		cell = m[1] + "m" + m[2] + "s"
		if m[3] != "" || (strings.Contains(heading, "h:mm") && !strings.Contains(heading, ":ss")) {
			cell = m[1] + "h" + m[2] + "m" + cmp.Or(m[3], "0") + "s"
		}
	}

	unit := sheet.HeadingUnit(heading, time.Second)
	for rest := strings.TrimPrefix(strings.ToLower(cell), "pt"); rest != ""; unit /= 60 { // "1h30" continues in minutes
		m := durationPart().FindStringSubmatch(rest)
		if m == nil {
			return -1, false
		}
		rest = rest[len(m[0]):]
		if m[2] != "" {
			unit = sheet.UnitNamed(m[2])
		}

		n, err := strconv.ParseFloat(strings.Replace(m[1], ",", ".", 1), 64)
		if g := groupedNumber().FindStringSubmatch(m[1]); g != nil {
			whole, _ := strconv.ParseFloat(sheet.Key(g[1]), 64) // only digits remain
			likely := whole*float64(unit) <= float64(plausible)
			ambiguous = err == nil && (!likely || strings.Contains(m[1], "."))
			if err != nil || likely || (unit <= time.Second && strings.Contains(m[1], ",")) {
				n = whole
				err = nil
			}
		}

		if err != nil || unit == 0 || n*float64(unit) > float64(maxDuration-d) {
			return -1, false
		}
		d += time.Duration(n * float64(unit))
	}
	return d, ambiguous
}
