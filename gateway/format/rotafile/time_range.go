// SPDX-License-Identifier: Apache-2.0

package rotafile

import (
	"fmt"
	"strings"

	"refdesk/cluster/desk/lazyregexp"
	"refdesk/cluster/desk/rota"
)

var wordedRange = lazyregexp.New(`(?i)^(?:(?:from|von|de) )?(.+) (?:to|till|until|bis|à|a|hasta) (.+)$`)

// splitTimeRange splits "9-13" or "from 9 to 1" into its start and end.
func splitTimeRange(text string) (from, to string) {
	text = wordedRange().ReplaceAllString(rota.DashPattern().ReplaceAllString(text, "-"), "$1-$2")
	from, to, _ = strings.Cut(text, "-")
	return from, to
}

// resolveMeridiem interprets hours without am or pm, such as 9:00-1:00, as a daytime shift. If the
// file uses the 24-hour clock elsewhere, they are taken literally. Either way, doubtful hours
// produce a warning.
func resolveMeridiem(from, to string, uses24Hour bool) (newFrom, newTo, warning string) {
	a := rota.ParseClockTime(from)
	b := rota.ParseClockTime(to)
	if !a.Valid || !b.Valid || a.Minute == b.Minute || a.Is24Hour() {
		return from, to, ""
	}

	start := a.Minute
	end := b.Minute
	early := start < rota.EarliestShiftStart && b.IsAmbiguous()
	if a.IsAmbiguous() && (early || (b.HasMeridiem && start+rota.MinutesPerHalfDay < end)) {
		start += rota.MinutesPerHalfDay
	}
	if a.IsAmbiguous() && b.HasMeridiem && end == 0 && start < rota.MinutesPerHalfDay { // "8 to midnight"
		start += rota.MinutesPerHalfDay
	}
	if b.IsAmbiguous() && end < start && end+rota.MinutesPerHalfDay > start {
		end += rota.MinutesPerHalfDay
	}

	switch unchanged := start == a.Minute && end == b.Minute; {
	case unchanged:
		couldBeEvening := !uses24Hour && a.CouldBePM() && b.IsAmbiguous() && start < 9*60 && end <= 10*60
		if !couldBeEvening {
			return from, to, ""
		}
	case uses24Hour && !a.HasMeridiem && !b.HasMeridiem:
		start = a.Minute
		end = b.Minute
	}

	newFrom = fmt.Sprintf("%d:%02d", start/60, start%60)
	newTo = fmt.Sprintf("%d:%02d", end/60%24, end%60)
	return newFrom, newTo, fmt.Sprintf("%s-%s was read as %s-%s on the 24-hour clock; if that is wrong, add am and pm",
		from, to, newFrom, newTo)
}
