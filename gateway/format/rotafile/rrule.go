// SPDX-License-Identifier: Apache-2.0

package rotafile

import (
	"cmp"
	"errors"
	"fmt"
	"math/bits"
	"slices"
	"strconv"
	"strings"

	"refdesk/cluster/desk"
)

// rule is the supported subset of an RRULE (RFC 5545 §3.3.10).
type rule struct {
	monthly   bool
	weekly    bool
	interval  uint16
	days      uint8     // BYDAY as a bit set, with bit 0 for Sunday; 0 if absent
	weekStart uint8     // WKST
	until     localTime // zero if absent
	count     int       // 0 if absent

	// For monthly rules only.
	weekdays     []nthDay
	monthDays    []int // BYMONTHDAY; negative values count from the end
	setPositions []int // BYSETPOS
}

// icsDays returns the RRULE weekday codes, indexed by time.Weekday.
func icsDays() []string { return []string{"SU", "MO", "TU", "WE", "TH", "FR", "SA"} }

func isMonthly(rule string) bool { return strings.Contains(strings.ToUpper(rule), "FREQ=MONTHLY") }

func (imp *importer) parseRule(text string) (r rule, err error) {
	r = rule{monthly: isMonthly(text), interval: 1, weekStart: 1}
	freq := ""
	for part := range strings.SplitSeq(strings.ToUpper(strings.TrimSpace(text)), ";") {
		switch name, value, _ := strings.Cut(part, "="); name {
		case "", "FREQ":
			freq += value
		case "UNTIL":
			r.until, err = imp.parseTime(property{name: name}, value)
		default:
			err = r.setPart(name, value)
		}
		if err != nil {
			return r, err
		}
	}

	r.weekly = freq == "WEEKLY"
	switch {
	case r.weekly || r.monthly:
	case freq != "DAILY":
		return r, fmt.Errorf("it repeats «%s»; shifts can only repeat daily or weekly", truncate(strings.ToLower(freq)))
	case r.days != 0 && r.interval > 1:
		return r, errors.New("it repeats every few days, but only on some weekdays")
	case r.days != 0:
		r.weekly = true // DAILY with BYDAY is equivalent to WEEKLY
	}

	return r, nil
}

// setPart applies one NAME=VALUE part of an RRULE.
func (r *rule) setPart(name, value string) (err error) {
	switch {
	case name == "INTERVAL":
		n, parseErr := strconv.Atoi(value)
		if parseErr != nil || n < 1 || n > 366 || (r.monthly && n > 120) {
			return fmt.Errorf("it has an unsupported repeat interval, «%s»", truncate(value))
		}
		r.interval = uint16(n)
	case name == "COUNT":
		r.count, err = strconv.Atoi(value)
		if err != nil || r.count < 1 {
			return fmt.Errorf("it repeats «%s» times", truncate(value))
		}
	case r.monthly && name == "WKST":
	case r.monthly && (name == "BYDAY" || name == "BYMONTHDAY" || name == "BYSETPOS"):
		for one := range strings.SplitSeq(value, ",") {
			if !r.addMonthDay(name, one) {
				return fmt.Errorf("it repeats on «%s», which is not a day of the month", truncate(one))
			}
		}
	case name == "BYDAY":
		r.days, err = parseRuleDays(value)
	case name == "WKST":
		var set uint8
		set, err = parseRuleDays(value)
		r.weekStart = uint8(bits.TrailingZeros8(set))
	default:
		return fmt.Errorf("it repeats by %s, which is not supported", truncate(name))
	}
	return err
}

// lastDay returns the last day on which shift can start under UNTIL, or 0 if there is no UNTIL.
func (r rule) lastDay(shift desk.Shift) desk.Day {
	if r.until != (localTime{}) && !r.until.dateOnly && r.until.minute < shift.From {
		return r.until.day - 1
	}
	return r.until.day
}

// localizeWeekdays adjusts BYDAY and WKST if the start falls on a different date in the
// department's zone than in the file's.
func localizeWeekdays(rule string, start localTime) string {
	if start.dayOffset == 0 || rule == "" {
		return rule
	}

	parts := append([]string{"WKST=MO"}, strings.Split(strings.ToUpper(rule), ";")...) // a later WKST replaces this one
	localDay := int(start.day.Weekday())
	fileDay := (localDay - start.dayOffset + 7) % 7
	for _, part := range parts {
		days, ok := strings.CutPrefix(part, "BYDAY=")
		if ok && strings.Contains(days, icsDays()[localDay]) && !strings.Contains(days, icsDays()[fileDay]) {
			return rule // the exporter already wrote local weekdays
		}
	}

	for i, part := range parts {
		name, value, _ := strings.Cut(part, "=")
		if name != "BYDAY" && name != "WKST" {
			continue
		}

		days := strings.Split(value, ",")
		for j, day := range days {
			if at := slices.Index(icsDays(), day); at >= 0 {
				days[j] = icsDays()[(at+start.dayOffset+7)%7]
			}
		}
		parts[i] = name + "=" + strings.Join(days, ",")
	}

	return strings.Join(parts, ";")
}

func parseRuleDays(value string) (set uint8, err error) {
	for name := range strings.SplitSeq(value, ",") {
		i := slices.Index(icsDays(), name)
		if i < 0 {
			return 0, fmt.Errorf("it repeats on «%s»; shifts can only repeat on weekdays such as MO", truncate(name))
		}
		set |= 1 << i
	}
	return set, nil
}

// applyRule converts a single shift and an RRULE into one or more equivalent shifts.
func (imp *importer) applyRule(line int, shift desk.Shift, text string) ([]desk.Shift, error) {
	r, err := imp.parseRule(text)
	if err != nil {
		return nil, err
	}
	if r.monthly {
		return imp.expandMonthly(line, shift, r), nil
	}

	start := shift.First
	shift.Last = 0
	shift.Every = r.interval
	out := []desk.Shift{shift}
	if r.weekly {
		r.days = cmp.Or(r.days, 1<<start.Weekday())
		out = r.weeklyShifts(shift)
	}

	last := r.lastDay(shift)
	if r.count > 0 {
		last = nthOccurrence(out, start, r.count)
	}

	if last != 0 {
		for i := range out {
			out[i].Last = last
		}
		out = slices.DeleteFunc(out, func(shift desk.Shift) bool { return shift.Last < shift.First })
	}
	return out, nil
}

// weeklyShifts returns the shifts for a weekly rule. With an interval above 1 the dates depend on
// WKST, whereas desk.Shift weeks always start on Monday. Each weekday then gets its own shift with
// the correct first date.
func (r rule) weeklyShifts(shift desk.Shift) []desk.Shift {
	if r.interval == 1 {
		shift.Days = r.days
		return []desk.Shift{shift}
	}

	var out []desk.Shift
	position := func(day uint8) desk.Day { return desk.Day((day + 7 - r.weekStart) % 7) } // days since WKST
	for day := range uint8(7) {
		if r.days>>day&1 == 0 {
			continue
		}

		one := shift
		one.Days = 1 << day
		one.First = shift.First + position(day) - position(shift.First.Weekday())
		if one.First < shift.First {
			one.First += 7 * desk.Day(r.interval)
		}
		out = append(out, one)
	}

	return out
}

// horizonDays limits how far ahead occurrences are counted. A longer series is treated as endless.
const horizonDays = 5 * 366

// nthOccurrence returns the day of occurrence number count among shifts, or 0 if it lies beyond
// horizonDays.
func nthOccurrence(shifts []desk.Shift, start desk.Day, count int) desk.Day {
	for day := start; day < start+horizonDays; day++ {
		for i := range shifts {
			if shifts[i].On(day) {
				count--
			}
		}
		if count <= 0 {
			return day
		}
	}
	return 0
}
