// SPDX-License-Identifier: Apache-2.0

package rotafile

import (
	"fmt"
	"iter"
	"strings"
	"time"

	ics "github.com/arran4/golang-ical"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/lazyregexp"
	"refdesk/cluster/desk/rota"
)

// properties yields the content lines of an iCalendar file. Malformed parameters are dropped.
func properties(text string) iter.Seq[property] {
	return func(yield func(property) bool) {
		lines := ics.NewCalendarStream(strings.NewReader(text))
		parse := ics.FallbackParser(ics.LooseParser)
		for {
			line, number, err := lines.ReadLine()
			if line != nil && len(*line) > 0 {
				if p, parseErr := parse(*line); parseErr == nil && p != nil && !yield(newProperty(p, number)) {
					return
				}
			}

			if err != nil { // end of input
				return
			}
		}
	}
}

func newProperty(p *ics.BaseProperty, line int) property {
	out := property{line: line, name: strings.ToUpper(p.IANAToken), value: p.Value, params: map[string]string{}}
	for name, values := range p.ICalParameters {
		out.params[strings.ToUpper(name)] = strings.Join(values, ",")
	}
	return out
}

// localTime is a date, with an optional time of day, in the department's time zone.
type localTime struct {
	day       desk.Day
	minute    uint16
	dateOnly  bool
	zone      *time.Location // zone for recurrences, if its DST rules differ from the department's; else nil
	dayOffset int            // the department's date minus the date in the file
}

// parseTime parses a DATE or DATE-TIME (RFC 5545 §3.3.4, §3.3.5). Some applications invent their
// own TZIDs, so an unknown one falls back to the department's zone with a warning.
func (imp *importer) parseTime(p property, value string) (localTime, error) {
	value = strings.ToUpper(strings.TrimSpace(value))
	if len(value) == 8 {
		at, err := time.Parse("20060102", value)
		if err != nil || !inYearRange(at) {
			return localTime{}, fmt.Errorf("%s «%s» is not a valid date", p.name, truncate(value))
		}
		return localTime{day: desk.DayOf(at), dateOnly: true}, nil
	}

	name := p.params["TZID"]
	shown, utc := strings.CutSuffix(value, "Z")
	if utc {
		name = "UTC"
	}

	info := imp.lookupZone(p.line, name)
	at, err := time.ParseInLocation("20060102T150405", shown, info.zone)
	if err != nil || !inYearRange(at) {
		return localTime{}, fmt.Errorf("%s «%s» is not a valid time", p.name, truncate(value))
	}

	local := at.In(imp.zone)
	out := localTime{
		day:       desk.DayOf(local),
		minute:    uint16(local.Hour()*60 + local.Minute()),
		dayOffset: int(desk.DayOf(local)) - int(desk.DayOf(at)),
	}

	if utc && imp.defaultTZID != "" {
		info = imp.lookupZone(p.line, imp.defaultTZID)
	}
	if info.drifts {
		out.zone = info.zone
	}
	return out, nil
}

// wrTimezone matches the calendar's default time zone. Applications that export all times in UTC
// intend recurrences to follow that zone.
var wrTimezone = lazyregexp.New(`(?im)^X-WR-TIMEZONE(?:;[^:\r\n]*)?:[ \t]*([^\r\n]*?)[ \t]*$`)

// zoneInfo is a resolved TZID.
type zoneInfo struct {
	zone   *time.Location
	drifts bool // its DST transitions differ from the department's
}

// lookupZone resolves a TZID as an IANA name, a VTIMEZONE in the file, or a Windows name. "" is the
// department's zone.
func (imp *importer) lookupZone(line int, name string) zoneInfo {
	info, known := imp.zones[name]
	if known {
		return info
	}

	info.zone = imp.zone
	if name != "" {
		zone, err := time.LoadLocation(strings.TrimPrefix(name, "/"))
		if err != nil {
			zone = imp.defined[name]
		}
		if zone == nil {
			zone = ics.WindowsTimezoneToIANA(name)
		}

		if zone != nil && name != "Local" {
			info = zoneInfo{zone, !constantOffset(zone, imp.zone, imp.now, imp.now.AddDate(1, 0, 0))}
		} else {
			imp.out.Warn(line, "unknown time zone «%s»; using %s instead", truncate(name), imp.zone)
		}
	}

	imp.zones[name] = info
	return info
}

// inYearRange reports whether t is in the range of years supported as a desk.Day.
func inYearRange(t time.Time) bool { return t.Year() > 1970 && t.Year() < 2200 }

// constantOffset reports whether the difference between two zones stays the same from from to to,
// sampled weekly.
func constantOffset(a, b *time.Location, from, to time.Time) bool {
	difference := func(at time.Time) time.Duration { return rota.UTCOffsetOf(at.In(a)) - rota.UTCOffsetOf(at.In(b)) }
	for at := from; at.Before(to); at = at.AddDate(0, 0, 7) {
		if difference(at) != difference(from) {
			return false
		}
	}
	return difference(to) == difference(from)
}

// parseDuration parses a DURATION (RFC 5545 §3.3.6), such as PT4H30M or P1D.
func parseDuration(s string) (time.Duration, error) {
	errInvalid := fmt.Errorf("DURATION «%s» is not a valid duration", truncate(s))
	rest, ok := strings.CutPrefix(strings.ToUpper(strings.TrimSpace(s)), "P")
	units := map[byte]time.Duration{
		'W': 7 * 24 * time.Hour, 'D': 24 * time.Hour, 'H': time.Hour, 'M': time.Minute, 'S': time.Second,
	}
	var sum, n time.Duration

	for _, c := range []byte(rest) {
		switch {
		case c == 'T':
		case c >= '0' && c <= '9' && n < 10000:
			n = n*10 + time.Duration(c-'0')
		case units[c] != 0:
			sum += n * units[c]
			n = 0
		default:
			return 0, errInvalid
		}
	}

	if !ok || sum == 0 || n != 0 {
		return 0, errInvalid
	}
	return sum, nil
}
