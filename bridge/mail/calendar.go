// SPDX-License-Identifier: Apache-2.0

package mail

import (
	"cmp"
	"strings"
	"time"
)

var (
	calendarUnfold   = strings.NewReplacer("\r\n ", "", "\r\n\t", "", "\n ", "", "\n\t", "")
	calendarUnescape = strings.NewReplacer(`\n`, "\n", `\N`, "\n", `\,`, ",", `\;`, ";", `\\`, `\`)
	// A content line (RFC 5545 §3.1): name, parameters, value. Quoted parameters may hold colons.
	calendarLine  = pattern(`^([A-Za-z-]+)((?:;(?:"[^"]*"|[^":])*)?):(.*)$`)
	calendarParam = pattern(`(?i);(?:PARTSTAT|TZID)="?([^";]*)`)
)

// calendarText summarises the first event of an iTIP message (RFC 5546), such as an invitation or a
// reply to one.
func calendarText(data string) string {
	values := map[string]string{}
	params := map[string]string{}
	var within []string // the components that are open
	for l := range strings.Lines(calendarUnfold.Replace(data)) {
		m := calendarLine().FindStringSubmatch(strings.TrimRight(l, "\r\n"))
		if m == nil {
			continue
		}

		switch name := strings.ToUpper(m[1]); {
		case name == "BEGIN":
			within = append(within, strings.ToUpper(m[3]))
		case name == "END" && len(within) > 0:
			within = within[:len(within)-1]
		case values[name] == "" && (name == "METHOD" || (len(within) > 0 && within[len(within)-1] == "VEVENT")):
			values[name] = strings.TrimSpace(calendarUnescape.Replace(m[3]))
			if p := calendarParam().FindStringSubmatch(m[2]); p != nil {
				params[name] = p[1]
			}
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
