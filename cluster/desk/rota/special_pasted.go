// SPDX-License-Identifier: Apache-2.0

package rota

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"refdesk/cluster/desk/lazyregexp"
)

var (
	shortYear = lazyregexp.New(`\b(\d\d?/\d\d?/)(\d\d)\b`)
	slashDate = lazyregexp.New(`^\d\d?/\d\d?/\d+`)

	// weekdayThenSlashDate matches a weekday at the start of a cell, which would become part of the name.
	weekdayThenSlashDate = lazyregexp.New(`(?i)(^|\t)` + weekdayPattern + `(?:day)?,?\s+(\d\d?/)`)

	lowerCaseWord = lazyregexp.New(`^\p{Ll}+$`)
)

const (
	rangeAdvice = "write a range of dates as 15 Mar 2027 - 19 Mar 2027 Spring Break"

	maxWordsBeforeDate = 20
)

// rewritePasted expands two-digit years, and moves a leading name behind its dates. It never changes a
// line that already begins with a date, because that may have been stored with another meaning.
func rewritePasted(line string) (rewritten, problem string) {
	if words := specialWords(line); startsWithDate(words) || startsWithDate(expandDates(words)) {
		return line, ""
	}

	line = shortYear().ReplaceAllString(line, "${1}20$2")
	line = weekdayThenSlashDate().ReplaceAllString(line, "$1$2")
	words := specialWords(line)
	start := findDate(line, words)
	if start <= 0 {
		return line, ""
	}

	name := strings.Trim(strings.Join(words[:start], " "), "-:,;•* ")
	days, rest, problem := leadingRanges(words[start:])
	switch {
	case problem != "":
		return "", problem
	case days[0].First.Year() == 0:
		return "", "add the year, as in 15 Feb 2027 or 11-12 Oct 2027; to close on the same date every year, " +
			"remove what comes before the date, as in 25 Dec Christmas"
	case len(days) == 1 && days[0].Last.Equal(days[0].First) && runsIntoDate(line, words, start):
		return "", fmt.Sprintf("it could be one day or one end of a period; write one day as %s %s, and %s",
			formatShortDate(days[0].First), name, rangeAdvice)
	}

	dates := words[start:max(start, len(words)-len(rest))]
	return strings.Join(slices.Concat(dates, []string{name}, rest), " "), checkSecondDate(words[start:])
}

// runsIntoDate reports whether a lower-case word precedes the date at words[start] without punctuation
// or a tab, as in "Closed from 20 Dec 2027".
func runsIntoDate(line string, words []string, start int) bool {
	cellEnd := 0
	for cell := range strings.SplitSeq(line, "\t") {
		cellEnd += len(specialWords(cell))
		if cellEnd == start {
			return false
		}
	}
	return lowerCaseWord().MatchString(words[start-1])
}

// findDate returns the index of the word at which a line's first date begins, or -1. A weekday belongs
// to the name, as in "Good Friday", unless a tab or punctuation sets it off.
func findDate(line string, words []string) int {
	const maxDateWords = 3 * maxDatesPerLine

	firstCell, _, _ := strings.Cut(line, "\t")
	cellEnd := len(specialWords(firstCell))
	for i, word := range words[:min(len(words), maxWordsBeforeDate+1)] {
		setOff := i == 0 || i >= cellEnd || strings.TrimRight(words[i-1], "-:,;") != words[i-1]
		if weekdayWord().MatchString(word) && !setOff {
			continue
		}
		if slashDate().MatchString(word) || startsWithDate(expandDates(words[i:min(len(words), i+maxDateWords)])) {
			return i
		}
	}
	return -1
}

// checkSecondDate returns a problem if the leading dates are followed by another that is not read as
// one, as in a list with columns for the start and the end.
func checkSecondDate(words []string) string {
	days, rest, problem := leadingRanges(words)
	if len(rest) > 1 && (rest[0] == "-" || rest[0] == "to") {
		rest = rest[1:]
	}
	if problem != "" || len(rest) == 0 {
		return ""
	}

	first := days[0].First
	last, _, problem := leadingDate(rest)
	switch {
	case problem == "" && last.After(first) && first.Year() != 0:
		return fmt.Sprintf("it has two dates; write a range as %s - %s, followed by its name", formatShortDate(first), formatShortDate(last))
	case slashDate().MatchString(rest[0]):
		return "it has two dates; " + rangeAdvice
	}
	return ""
}

func formatShortDate(date time.Time) string { return date.Format("2 Jan 2006") }
