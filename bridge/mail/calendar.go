// SPDX-License-Identifier: Apache-2.0

package mail

import (
	"cmp"
	"iter"
	"maps"
	"slices"
	"strings"
	"time"

	ics "github.com/arran4/golang-ical"
)

// maxCalendarSeparators limits the commas and semicolons of a line for the strict parser, which
// allocates the line's length for every parameter value.
const maxCalendarSeparators = 64

// calendarProperties yields the content lines (RFC 5545 §3.1) that can be read. Unlike
// ics.ParseCalendar, it accepts a calendar that is cut off.
func calendarProperties(data string) iter.Seq[*ics.BaseProperty] {
	return func(yield func(*ics.BaseProperty) bool) {
		lines := ics.NewCalendarStream(strings.NewReader(data))
		for {
			line, _, _ := lines.ReadLine() // the only error is the end, which may come with a line
			if line == nil {
				return
			}
			if p := parseCalendarLine(string(*line)); p != nil && !yield(p) {
				return
			}
		}
	}
}

// parseCalendarLine returns a property with its text unescaped, or nil.
func parseCalendarLine(line string) *ics.BaseProperty {
	if strings.Count(line, ",")+strings.Count(line, ";") <= maxCalendarSeparators {
		// The library skips anything before a name, and so would find properties in stray text.
		p, err := ics.ParseProperty(ics.ContentLine(line))
		if err == nil && p != nil && strings.HasPrefix(line, p.IANAToken) {
			return p
		}
	}

	p, err := ics.LooseParser(ics.ContentLine(line))
	if err != nil {
		return nil
	}

	head := strings.TrimSuffix(line, ":"+p.Value)
	if strings.Count(head, `"`)%2 == 1 { // the colon is within a parameter, so this is not the value
		return nil
	}

	// The loose parser leaves escapes, and drops the parameters with the time zone and the answer.
	for param := range strings.SplitSeq(head, ";") {
		if name, value, ok := strings.Cut(param, "="); ok {
			p.ICalParameters[name] = []string{strings.Trim(value, `"`)}
		}
	}
	p.Value = ics.FromText(p.Value)
	return p
}

// calendarParam returns a parameter's value, or "". Names are case-insensitive.
func calendarParam(p *ics.BaseProperty, name string) string {
	for _, key := range slices.Sorted(maps.Keys(p.ICalParameters)) {
		if strings.EqualFold(key, name) {
			return strings.Join(p.ICalParameters[key], ",")
		}
	}
	return ""
}

// calendarText summarises the first event of an iTIP message (RFC 5546), such as an invitation or a
// reply to one.
func calendarText(data string) string {
	values := map[string]string{}
	params := map[string]string{}
	var within []string // the components that are open
	for p := range calendarProperties(data) {
		switch name := strings.ToUpper(p.IANAToken); {
		case name == "BEGIN":
			within = append(within, strings.ToUpper(p.Value))
		case name == "END" && len(within) > 0:
			within = within[:len(within)-1]
		case values[name] == "" && (name == "METHOD" || (len(within) > 0 && within[len(within)-1] == "VEVENT")):
			values[name] = strings.TrimSpace(p.Value)
			params[name] = cmp.Or(calendarParam(p, "PARTSTAT"), calendarParam(p, "TZID"))
		}
	}

	methods := map[string]string{"REQUEST": "Invitation", "CANCEL": "Cancelled", "COUNTER": "Another time proposed"}
	what := methods[strings.ToUpper(values["METHOD"])]
	if strings.EqualFold(values["METHOD"], "REPLY") {
		replies := map[string]string{"ACCEPTED": "Accepted", "DECLINED": "Declined", "TENTATIVE": "Tentatively accepted"}
		what = replies[strings.ToUpper(params["ATTENDEE"])]
	}

	summary := []string{strings.TrimSuffix(cmp.Or(what, "Calendar entry")+": "+values["SUMMARY"], ": ")}
	start := calendarTime(values["DTSTART"], params["DTSTART"])
	for _, more := range []string{start, values["LOCATION"], values["COMMENT"]} {
		if more != "" {
			summary = append(summary, more)
		}
	}
	return strings.Join(summary, "\n")
}

// calendarTime formats an iCalendar DATE or DATE-TIME for display, in its own time zone.
func calendarTime(value, zone string) string {
	local, utc := strings.CutSuffix(value, "Z")
	if utc {
		zone = "UTC"
	}
	if t, err := time.Parse("20060102", local); err == nil {
		return t.Format("Monday, 2 January 2006")
	}

	t, err := time.Parse("20060102T150405", local)
	if err != nil {
		return ""
	}
	return strings.TrimSuffix(t.Format("Monday, 2 January 2006, 15:04")+" ("+zone+")", " ()")
}
