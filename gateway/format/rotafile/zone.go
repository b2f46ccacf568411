// SPDX-License-Identifier: Apache-2.0

package rotafile

import (
	"encoding/binary"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"refdesk/cluster/desk/rota"
)

// observance is a STANDARD or DAYLIGHT component of a VTIMEZONE (RFC 5545 §3.6.5).
type observance struct {
	start     string // DTSTART
	offset    int    // TZOFFSETTO, seconds ahead of UTC
	rule      string // RRULE of the yearly transition
	hasOffset bool
}

// definedZones returns a calendar's VTIMEZONE definitions by TZID. They are needed because Outlook
// uses non-standard zone names.
func definedZones(text string) map[string]*time.Location {
	out := map[string]*time.Location{}
	name := ""
	newest := map[string]observance{} // STANDARD and DAYLIGHT
	var current *observance

	for p := range properties(text) {
		value := strings.ToUpper(strings.TrimSpace(p.value))
		switch {
		case p.name == "BEGIN" && value == "VTIMEZONE":
			name, current = "", nil
			clear(newest)
		case p.name == "BEGIN" && (value == "STANDARD" || value == "DAYLIGHT"):
			current = &observance{}
		case p.name == "END" && current != nil && (value == "STANDARD" || value == "DAYLIGHT"):
			if current.hasOffset && current.start >= newest[value].start {
				newest[value] = *current
			}
			current = nil
		case p.name == "END" && value == "VTIMEZONE":
			if zone := buildLocation(name, newest["STANDARD"], newest["DAYLIGHT"]); zone != nil {
				out[name] = zone
			}
		case p.name == "TZID" && current == nil:
			name = p.value
		case current != nil && p.name == "DTSTART":
			current.start = value
		case current != nil && p.name == "TZOFFSETTO":
			current.offset, current.hasOffset = rota.ParseUTCOffset(value)
		case current != nil && p.name == "RRULE":
			current.rule = value
		}
	}

	return out
}

// buildLocation builds a time zone from its observances, or returns nil if they are unsupported.
// daylight is zero for a zone without DST.
func buildLocation(name string, standard, daylight observance) *time.Location {
	if !standard.hasOffset {
		return nil
	}

	rules := posixOffset("STD", standard.offset)
	if daylight.hasOffset && daylight.rule != "" {
		begins, beginsOK := posixDate(daylight)
		ends, endsOK := posixDate(standard)
		if !beginsOK || !endsOK {
			return nil
		}
		rules += posixOffset("DST", daylight.offset) + "," + begins + "," + ends
	}

	// Build a TZif file (RFC 8536) with no transitions, only a POSIX TZ string in the footer.
	header := func(version byte) []byte {
		h := append([]byte("TZif"), version)
		h = append(h, make([]byte, 15)...)
		for _, count := range []uint32{0, 0, 0, 0, 1, 4} {
			h = binary.BigEndian.AppendUint32(h, count)
		}
		h = binary.BigEndian.AppendUint32(h, uint32(int32(standard.offset)))
		return append(h, 0, 0, 'S', 'T', 'D', 0)
	}

	zone, err := time.LoadLocationFromTZData(name, append(append(header('2'), header('2')...), "\n"+rules+"\n"...))
	if err != nil {
		return nil
	}
	return zone
}

// posixOffset formats an offset for a POSIX TZ string, in which west is positive.
func posixOffset(name string, seconds int) string {
	sign := "-"
	if seconds < 0 {
		sign = ""
		seconds = -seconds
	}
	return fmt.Sprintf("%s%s%d:%02d:%02d", name, sign, seconds/3600, seconds/60%60, seconds%60)
}

// posixDate formats an observance's yearly transition for a POSIX TZ string, such as M3.2.0/2:00
// for 2:00 on the second Sunday in March.
func posixDate(o observance) (string, bool) {
	month := 0
	week := 0
	day := -1
	for part := range strings.SplitSeq(o.rule, ";") {
		name, value, _ := strings.Cut(part, "=")
		switch name {
		case "BYMONTH":
			month, _ = strconv.Atoi(value)
		case "BYDAY":
			if len(value) < 3 {
				return "", false
			}
			week, _ = strconv.Atoi(value[:len(value)-2])
			day = slices.Index(icsDays(), value[len(value)-2:])
		}
	}

	if week == -1 {
		week = 5
	}

	at, err := time.Parse("20060102T150405", o.start)
	ok := month >= 1 && month <= 12 && week >= 1 && week <= 5 && day >= 0 && err == nil
	return fmt.Sprintf("M%d.%d.%d/%d:%02d", month, week, day, at.Hour(), at.Minute()), ok
}
