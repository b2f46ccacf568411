// SPDX-License-Identifier: Apache-2.0

package stats

import (
	"fmt"
	"strconv"
	"time"

	"refdesk/gateway/wording"
)

// unit is what a Value measures.
type unit int

const (
	unknown unit = iota
	number
	percent
	seconds
	tenths
)

// Value is one statistic. The zero Value means that there is nothing to compute it from.
type Value struct {
	unit unit
	n    int
}

func count(n int) Value { return Value{number, n} }

func duration(d time.Duration) Value { return Value{seconds, int(d.Round(time.Second) / time.Second)} }

func share(part, whole int) Value {
	if whole == 0 {
		return Value{}
	}
	return Value{percent, (part*100 + whole/2) / whole}
}

// String formats the value for the page.
func (v Value) String() string {
	switch v.unit {
	case number:
		return wording.Number(v.n)
	case percent:
		return v.csv() + "%"
	case seconds:
		return formatSeconds(v.n)
	case tenths:
		return v.csv()
	}
	return "–"
}

// csv formats the value as a bare number.
func (v Value) csv() string {
	switch v.unit {
	case unknown:
		return ""
	case tenths:
		return fmt.Sprintf("%d.%d", v.n/10, v.n%10)
	}
	return strconv.Itoa(v.n)
}

// csvSuffix returns what a CSV heading needs in order to explain bare numbers of the unit.
func (u unit) csvSuffix() string {
	switch u {
	case percent:
		return " (%)"
	case seconds:
		return " (s)"
	}
	return ""
}

// formatSeconds formats a duration with two units and rounds up, so that "within 1 min" is never
// said of 85 seconds.
func formatSeconds(s int) string {
	pair := func(large int, largeUnit string, small int, smallUnit string) string {
		if small == 0 {
			return fmt.Sprintf("%d %s", large, largeUnit)
		}
		return fmt.Sprintf("%d %s %d %s", large, largeUnit, small, smallUnit)
	}

	minutes := (s + 59) / 60
	hours := (minutes + 59) / 60
	switch {
	case s < 60:
		return fmt.Sprintf("%d s", s)
	case s < 60*60:
		return pair(s/60, "min", s%60, "s")
	case minutes < 48*60:
		return pair(minutes/60, "h", minutes%60, "min")
	}
	return pair(hours/24, "days", hours%24, "h")
}
