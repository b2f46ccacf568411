// SPDX-License-Identifier: Apache-2.0

package rota

import (
	"strings"

	"refdesk/cluster/desk/lazyregexp"
)

const (
	// MinutesPerHalfDay is the difference between an am time and the same pm time.
	MinutesPerHalfDay = 12 * 60

	// EarliestShiftStart is the earliest start, in minutes since midnight, that is taken to be in
	// the morning if it lacks am or pm.
	EarliestShiftStart = 7 * 60
)

// ClockTime is a parsed time of day, with the details of its spelling that help to decide between
// am and pm.
type ClockTime struct {
	Minute      int  // since midnight, taken literally if there is no am or pm
	Valid       bool // the text is a time of day
	HasMeridiem bool // it has am or pm
	padded      bool // it has a leading zero
}

// ParseClockTime parses a time of day such as "9:30" or "5pm". The result is not Valid for any other
// text. Call NormalizeClockTime first to accept words and abbreviations.
func ParseClockTime(text string) ClockTime {
	minute, valid := parseMinute(text)
	_, offset := cutAMPM(strings.ToLower(strings.Join(strings.Fields(text), "")))
	return ClockTime{Minute: minute, Valid: valid, HasMeridiem: offset >= 0, padded: strings.HasPrefix(text, "0")}
}

var shortMeridiem = lazyregexp.New(`(?i)\d ?[ap]$`)

// NormalizeClockTime rewrites "noon", "9a" and "0930" in the forms that ParseClockTime accepts. It returns
// other text unchanged.
func NormalizeClockTime(text string) string {
	switch strings.TrimPrefix(strings.ToLower(text), "12 ") {
	case "noon", "midday", "midi", "mittag", "mediodía":
		return "12pm"
	case "midnight", "minuit", "mitternacht", "medianoche":
		return "12am"
	}

	if shortMeridiem().MatchString(text) {
		return text + "m"
	}
	return compactClock().ReplaceAllString(text, "$1:$2")
}

// IsAmbiguous reports whether the time could be on either side of noon: it is from 1:00 to 12:59,
// without am or pm.
func (c ClockTime) IsAmbiguous() bool {
	return c.Valid && !c.HasMeridiem && c.Minute >= 60 && c.Minute < 13*60
}

// CouldBePM reports whether the time may be an afternoon one that lacks its pm. A leading zero rules
// that out.
func (c ClockTime) CouldBePM() bool { return c.IsAmbiguous() && !c.padded }

// Is24Hour reports whether the time can only be on the 24-hour clock, such as 0:30 or 17:00.
func (c ClockTime) Is24Hour() bool { return c.Valid && !c.HasMeridiem && !c.IsAmbiguous() }
