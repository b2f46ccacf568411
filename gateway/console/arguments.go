// SPDX-License-Identifier: Apache-2.0

package console

import (
	"slices"
	"strings"
	"time"

	"refdesk/gateway/wording"
)

// isNumber reports whether a word is a number, with or without a full stop after it.
func isNumber(word string) bool {
	_, ok := parseNumber(wording.NormalizeWord(word))
	return ok
}

// trimFullStop removes the full stop that an argument has if it was copied from the end of a sentence.
// Where a valid argument can end with one, callers try it as typed first.
func trimFullStop(text string) string {
	if trimmed, ok := strings.CutSuffix(strings.TrimSpace(text), "."); ok && strings.Trim(trimmed, ", ") != "" {
		return trimmed
	}
	return text
}

// parseMinutes parses a number of minutes: "3", "3m", "3 min".
func parseMinutes(text string) (uint64, bool) {
	first, more := wording.CutWord(strings.ToLower(strings.TrimSpace(text)))
	n, ok := parseNumber(strings.TrimRight(first, ".,"))
	if !ok {
		for _, unit := range []string{"minutes", "min", "m"} {
			if digits, found := strings.CutSuffix(trimFullStop(first), unit); found && more == "" {
				n, ok = parseNumber(digits)
				break
			}
		}
		return uint64(n), ok
	}

	return uint64(n), more == "" || slices.Contains([]string{"m", "min", "minute", "minutes"}, strings.TrimRight(more, "."))
}

// parseDuration parses a duration: "2h", "90 min", "1h30", "for 2 hours".
func parseDuration(text string) (time.Duration, bool) {
	text = strings.ToLower(strings.TrimSpace(text))
	text = strings.Join(strings.Fields(strings.TrimPrefix(text, "for ")), "")
	if text == "" || len(text) > 20 {
		return 0, false
	}

	for _, unit := range []struct{ long, short string }{
		{"hours", "h"}, {"hour", "h"}, {"std", "h"}, {"minutes", "m"}, {"minute", "m"}, {"min", "m"},
	} {
		text = strings.ReplaceAll(text, unit.long, unit.short)
	}

	if h := strings.IndexByte(text, 'h'); h > 0 && h < len(text)-1 && !strings.HasSuffix(text, "m") {
		text += "m" // "1h30"
	}

	d, err := time.ParseDuration(text)
	if err != nil || d < time.Minute || strings.Trim(text, "0123456789hm.") != "" {
		return 0, false
	}
	return d, true
}

// isEmailAddress reports whether word looks like an email address, unlike the mention "@ben".
func isEmailAddress(word string) bool {
	return strings.Count(word, "@") == 1 && !strings.HasPrefix(word, "@")
}
