// SPDX-License-Identifier: Apache-2.0

package conversationfile

import (
	"errors"
	"iter"
	"slices"
	"strings"
	"time"
	"unicode/utf8"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/lazyregexp"
	"refdesk/cluster/desk/rota"
	"refdesk/cluster/lib/textutil"
	"refdesk/gateway/format/sheet"
)

// timedPrefix matches the start of a transcript message, such as "10:02:33 - Mia: " or "[3/14/2026
// 10:02 AM] Ana Ruiz (note): ".
var timedPrefix = lazyregexp.New(`(?m)^[\[(]?(?:(\d{4}-\d{2}-\d{2}|\d{1,2}[/.-]\d{1,2}[/.-]\d{2,4}),?[ T]+)?(\d{1,2}:\d{2}(?::\d{2})?(?: ?[AaPp]\.?[Mm]\.?)?)[\])]?[ ,|–—-]*([^:\n]{1,100}):(?: |$)`)

// untimedPrefix matches the start of a message without a timestamp, such as "Mia: ".
var untimedPrefix = lazyregexp.New(`(?m)^([^:\n]{1,40}): `)

var (
	// LibraryH3lp can export a transcript without line breaks.
	runOnStart  = lazyregexp.New(`^\d\d?:\d\d ?[AP]M [^\s:]+: `)
	runOnPrefix = lazyregexp.New(`\n?((?:0\d|1[0-2]|\d):\d\d(?:[AP]M [^\s:]+| [AP]M [^\s:]+@[^\s:]+): )`)
	// ircPrefix matches "[10:02] <Mia> ".
	ircPrefix = lazyregexp.New(`(?m)^([\[(]?[\d/. -]*\d:\d\d[\d: APMapm]*[\])]?) <([^<>:\n]{1,60})>:? `)
	// nameFirstPrefix matches "Mia (10:02): ".
	nameFirstPrefix = lazyregexp.New(`(?m)^([^\s:(\[][^:\n(\[]{0,60}) [(\[]((?:[\d/.-]{6,10},? )?\d\d?:\d\d(?::\d\d)?(?: ?[AaPp][Mm])?)[)\]]:?(?: |$)`)

	// fieldLabels start a line within a message, although they look like an untimed prefix.
	fieldLabels = sheet.NewVocabulary("note nb ps tip example title author isbn issn doi url link year journal callnumber " +
		"location phone tel email hours error subject monday tuesday wednesday thursday " +
		"friday saturday sunday hinweis titel autor signatur titre auteur cote nota titulo")
)

// normalizePrefixes rewrites other transcript layouts to the one that timedPrefix matches.
func normalizePrefixes(text string) string {
	first, _, _ := strings.Cut(text, "\n")
	switch {
	case runOnStart().MatchString(first):
		return strings.TrimSpace(runOnPrefix().ReplaceAllString(text, "\n$1"))
	case ircPrefix().MatchString(first):
		return ircPrefix().ReplaceAllString(text, "$1 $2: ")
	case nameFirstPrefix().MatchString(first):
		return nameFirstPrefix().ReplaceAllString(text, "[$2] $1: ")
	}
	return text
}

// wordyTimestamp matches the timestamps that timedPrefix does not: "( 1m 4s )", "[Mon, 2 March
// 2026 10:02]" and "2026-03-02T10:02:00Z".
var wordyTimestamp = lazyregexp.New(`(?m)^(?:\((?: \d+[hms])+ \)|[\[(][\d ]*\pL{3}[^\])\n]{1,40}:\d\d[^\])\n]{0,12}[\])]|` +
	`[\[(]?\d{4}-\d\d-\d\d[T ][\d:.]+(?:Z| UTC| ?[+-]\d\d:?\d\d)[\])]?) `)

// normalizeTimestamps rewrites each wordyTimestamp as a local date and time.
func normalizeTimestamps(text string, opened time.Time, o Options) string {
	if first, _, _ := strings.Cut(text, "\n"); timedPrefix().MatchString(first) && !wordyTimestamp().MatchString(first) {
		return text // any others were pasted into a message
	}

	return wordyTimestamp().ReplaceAllStringFunc(text, func(prefix string) string {
		stamp := strings.Trim(prefix, "[]() ")
		elapsed, err := time.ParseDuration(strings.ReplaceAll(stamp, " ", ""))
		at := opened.Add(elapsed)
		if err != nil {
			at, err = rota.ParseTimestamp(stamp, o.Dates, o.Zone)
		}
		if err != nil {
			return prefix
		}
		return "[" + at.In(o.Zone).Format(time.DateTime) + "] "
	})
}

// findTimedPrefixes locates the messages of a transcript. If the first timestamp has seconds, a date
// or punctuation, a line such as "10:30 suits me: thanks" does not start a message.
func findTimedPrefixes(text string) [][]int {
	isBare := func(m []int) bool { return len(strings.TrimRight(text[m[0]:m[6]], " AaPpMm.")) <= len("10:30") }

	// Line by line, because FindAll would try the pattern at every character of every message.
	var prefixes [][]int
	offset := 0
	for line := range strings.Lines(text) {
		if m := timedPrefix().FindStringSubmatchIndex(line); m != nil {
			for i := range m {
				if m[i] >= 0 {
					m[i] += offset
				}
			}
			prefixes = append(prefixes, m)
		}
		offset += len(line)
	}

	if len(prefixes) > 0 && !isBare(prefixes[0]) {
		return slices.DeleteFunc(prefixes, isBare)
	}
	return prefixes
}

// isTranscript reports whether text starts with a speaker's name, unlike a single message.
func isTranscript(text string) bool {
	first, _, _ := strings.Cut(normalizePrefixes(text), "\n")
	return timedPrefix().MatchString(first) || len(splitUntimed(text, time.Time{})) > 1
}

// splitTranscript splits a transcript into messages.
func splitTranscript(text string, opened time.Time, o Options) (out []message) {
	if text == "" {
		return nil
	}

	text = labelEvents(normalizePrefixes(normalizeTimestamps(text, opened, o)))
	prefixes := findTimedPrefixes(text)
	if len(prefixes) == 0 {
		return splitUntimed(text, opened)
	}
	if before := strings.TrimSpace(text[:prefixes[0][0]]); before != "" {
		out = append(out, message{at: opened, from: desk.FromSystem, text: before})
	}

	at := opened
	for i, m := range prefixes {
		day := ""
		if m[2] >= 0 {
			day = text[m[2]:m[3]]
		}

		at = messageTime(day, text[m[4]:m[5]], at, o)
		author, note := cutNoteSuffix(text[m[6]:m[7]])
		if words := unindent(bodyAfter(text, prefixes, i)); words != "" {
			out = append(out, message{at: at, exact: hasSeconds(text[m[4]:m[5]]), author: author, note: note, text: words})
		}
	}

	return out
}

// bodyAfter returns the text between prefix i and the next prefix.
func bodyAfter(text string, prefixes [][]int, i int) string {
	if i+1 < len(prefixes) {
		text = text[:prefixes[i+1][0]]
	}
	return text[prefixes[i][1]:]
}

// unindent removes the indentation of continuation lines in refdesk's own export.
func unindent(text string) string {
	return strings.TrimSpace(strings.ReplaceAll(text, "\n    ", "\n"))
}

// cutNoteSuffix removes a suffix such as "(note)" from an author name, and reports whether there
// was one.
func cutNoteSuffix(name string) (author string, note bool) {
	name = textutil.Clean(name)
	for _, suffix := range []string{"(note)", "(internal note)", "(internal)"} {
		if start := len(name) - len(suffix); start >= 0 && strings.EqualFold(name[start:], suffix) {
			return strings.TrimSpace(name[:start]), true
		}
	}
	return name, false
}

// messageTime parses a transcript timestamp. last is the previous message's time, which supplies a
// missing date and replaces an invalid timestamp.
func messageTime(day, clock string, last time.Time, o Options) time.Time {
	if day != "" {
		at, err := rota.ParseTimestamp(day+" "+clock, o.Dates, o.Zone)
		if ambiguous, ok := errors.AsType[*rota.AmbiguousDates](err); ok { // choose the date closest to last
			order := rota.DayFirst
			if rota.DateOf(ambiguous.Month).Sub(last).Abs() < rota.DateOf(ambiguous.Day).Sub(last).Abs() {
				order = rota.MonthFirst
			}
			at, err = rota.ParseTimestamp(day+" "+clock, order, o.Zone)
		}

		if err == nil && !at.After(o.Now) {
			return at
		}
		return last
	}

	last = last.In(o.Zone)
	at, err := rota.ParseTimestamp(last.Format(time.DateOnly)+" "+clock, o.Dates, o.Zone)
	if err != nil {
		return last
	}
	if pm := at.Add(12 * time.Hour); pm.Sub(last).Abs() < time.Hour && !strings.ContainsAny(clock, "Mm") {
		at = pm // a 12-hour clock without am or pm
	}
	if last.Sub(at) > 12*time.Hour { // the chat continued past midnight
		at = at.AddDate(0, 0, 1)
	}
	if at.Before(last) || at.After(o.Now) {
		return last
	}

	return at
}

// splitUntimed splits a transcript that has author names but no timestamps. If it has neither, it
// becomes a single system message.
func splitUntimed(text string, opened time.Time) (out []message) {
	prefixes := slices.DeleteFunc(untimedPrefix().FindAllStringSubmatchIndex(text, -1), func(m []int) bool {
		name := text[m[2]:m[3]]
		return fieldLabels.Has(name) || strings.Count(name, " ") > 3
	})

	names := map[string]bool{}
	for _, m := range prefixes {
		names[text[m[2]:m[3]]] = true
	}

	if len(prefixes) < 2 || len(names) > 6 || prefixes[0][0] != 0 {
		return []message{{at: opened, from: desk.FromSystem, text: text}}
	}

	for i, m := range prefixes {
		author, note := cutNoteSuffix(text[m[2]:m[3]])
		if words := strings.TrimSpace(bodyAfter(text, prefixes, i)); words != "" {
			out = append(out, message{at: opened, author: author, note: note, text: words})
		}
	}
	return out
}

// splitText yields text in chunks of at most limit runes, breaking at whitespace where possible.
func splitText(text string, limit int) iter.Seq[string] {
	return func(yield func(string) bool) {
		for utf8.RuneCountInString(text) > limit {
			end, n := 0, 0
			for i := range text {
				n++
				if n > limit {
					end = i
					break
				}
			}

			if blank := strings.LastIndexAny(text[:end], " \n"); blank > end/2 {
				end = blank
			}
			if !yield(strings.TrimSpace(text[:end])) {
				return
			}
			text = strings.TrimSpace(text[end:])
		}
		if text != "" {
			yield(text)
		}
	}
}
