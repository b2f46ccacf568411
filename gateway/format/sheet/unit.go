// SPDX-License-Identifier: Apache-2.0

package sheet

import (
	"cmp"
	"strings"
	"time"
)

// UnitNamed returns the unit of time that a folded word names, or 0.
func UnitNamed(word string) time.Duration {
	switch word {
	case "ms", "milliseconds":
		return time.Millisecond
	case "s", "sec", "secs", "second", "seconds", "sek", "sekunden", "secondes", "seg", "segundos":
		return time.Second
	case "m", "mn", "min", "mins", "minute", "minutes", "minuten", "minutos":
		return time.Minute
	case "h", "hr", "hrs", "hour", "hours", "std", "stunde", "stunden", "heure", "heures", "hora", "horas":
		return time.Hour
	case "d", "day", "days":
		return 24 * time.Hour
	}
	return 0
}

// HeadingUnit returns the unit of time that a heading names, or else unit.
func HeadingUnit(heading string, unit time.Duration) time.Duration {
	for _, word := range Words(camelHump().ReplaceAllString(heading, "$1 $2")) {
		word = strings.TrimPrefix(strings.TrimPrefix(strings.TrimPrefix(word, "duration"), "wait"), "in")
		if word != "d" && !strings.Contains(heading, ":") { // not "temps d'attente" or "h:mm:ss"
			unit = cmp.Or(UnitNamed(word), unit)
		}
	}

	return unit
}
