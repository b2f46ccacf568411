// SPDX-License-Identifier: Apache-2.0

package importer

import (
	"cmp"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/lib/textutil"
	"refdesk/gateway/format/sheet"
)

var (
	spentClock  = regexp.MustCompile(`^(\d{1,3}):(\d\d)(?::(\d\d))?$`)
	spentAmount = regexp.MustCompile(`(\d*[.,]?\d+)(?:[/⁄]([2-4]))?\+? ?(\pL*)`)
	spentRange  = regexp.MustCompile(`[-–—]|\b(?:to|bis|a|or|between)\b`)
	spentBelow  = regexp.MustCompile(`<|under|less|up to`)
	spentAbove  = regexp.MustCompile(`[>+]|over|more|longer`)
	thousands   = regexp.MustCompile(`\b([1-9]\d*)[, ](\d{3})\b`)
)

// hasTimeUnit reports whether a cell ends with an amount of time.
func hasTimeUnit(cell string) bool {
	all := spentAmount.FindAllStringSubmatch(textutil.Fold(cell), -1)
	if len(all) == 0 || len(sheet.Words(cell)) > 4 {
		return false
	}

	unit := all[len(all)-1][3]
	return len(unit) > 1 && sheet.UnitNamed(unit) != 0
}

// isAmbiguousClock reports whether a duration such as "1:30" has a heading that names no unit.
func isAmbiguousClock(text, heading string) bool {
	m := spentClock.FindStringSubmatch(text)
	namesUnit := sheet.HeadingUnit(heading, 0) != 0 || strings.Contains(heading, ":")
	return m != nil && m[3] == "" && !namesUnit
}

// parseTimeSpent parses a duration such as "10", "0:10", "6 min 30 sec" or "over 1 hour". A bare
// number is in minutes unless the heading names a unit, and a range counts as its midpoint. It
// returns 0 if the text has no number or an unknown unit.
func parseTimeSpent(text, heading string) desk.TimeSpent {
	text = thousands.ReplaceAllString(textutil.Fold(text), "$1$2")
	unit := sheet.HeadingUnit(heading, 0)
	if m := spentClock.FindStringSubmatch(text); m != nil {
		format := strings.ToLower(heading)
		text = m[1] + "h" + m[2] + "m" + cmp.Or(m[3], "0") + "s"
		if m[3] == "" && (strings.Contains(format, ":s") || (unit == time.Minute && strings.Trim(m[1], "0") != "")) {
			text = m[1] + "m" + m[2] + "s"
		}
	}

	amounts := spentAmount.FindAllStringSubmatch(text, 3)
	isRange := len(amounts) == 2 && spentRange.MatchString(text)
	if isRange {
		slices.Reverse(amounts) // it often has one unit, at its end
	}

	var spent time.Duration
	unit = cmp.Or(unit, time.Minute)
	for i, m := range amounts {
		switch named := sheet.UnitNamed(m[3]); {
		case named != 0:
			unit = named
		case m[3] != "" && m[3] != "and" && !spentRange.MatchString(m[3]):
			return 0
		case i > 0 && !isRange: // "1h30" continues in minutes
			unit /= 60
		}

		n, _ := strconv.ParseFloat(strings.Replace(m[1], ",", ".", 1), 64) // infinite if out of range
		denominator, _ := strconv.ParseFloat(cmp.Or(m[2], "1"), 64)
		spent += time.Duration(min(n/denominator*float64(unit), float64(24*time.Hour)))
	}

	switch {
	case len(amounts) == 0:
		return 0
	case isRange:
		spent /= 2
	case spentBelow.MatchString(text):
		spent -= time.Second
	case spentAbove.MatchString(text):
		spent += time.Second
	}
	return desk.TimeSpentOf(spent)
}
