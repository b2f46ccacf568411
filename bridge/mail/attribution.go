// SPDX-License-Identifier: Apache-2.0

package mail

import (
	"strings"
	"unicode/utf8"

	"refdesk/cluster/desk/lazyregexp"
)

// strength is the confidence that a line is an attribution ("On …, Ann wrote:").
type strength uint8

const (
	noMatch strength = iota
	weak             // counts only if a quote follows
	strong           // has an address, or a full date and time
)

var (
	hasAddress = lazyregexp.New(`[^\s<>()\[\]:;,"]+@[^\s<>()\[\]:;,"]+\.[^\s<>()\[\]:;,"]+`)
	hasTime    = lazyregexp.New(`\d{1,2}\s?[:.hH時时시]\s?\d{2}|\d{1,2}\s?[ap]\.?m\.?\b`)
	hasYear    = lazyregexp.New(`\b(19|20)\d\d\b|(19|20)\d\d[年년-]|\b\d{1,2}[./]\d{1,2}[./]\d{2}\b`)
	hasDigit   = lazyregexp.New(`\d`)
	// A date at the start, by itself or after a short word ("On", "Le", "Am", "W dniu") and perhaps
	// a weekday.
	dateStart = lazyregexp.New(`^(\p{L}{1,4}\.? (\p{L}{4,6} )?)?((\p{L}{2,14}\.?,? )?\d{1,4}([./-]\d{1,2}|\.? (de )?\p{L}{3,10}|年|년|\.)|\p{L}{2,14}\.?,? \p{L}{2,10}\.? \d{1,2}(st|nd|rd|th)?\b|\p{L}{2,10}\.? \d{1,2},)`)
	// Gmail's attribution for languages without a translation.
	gmailPlain = lazyregexp.New(`^\d{4}[-/]\d{1,2}[-/]\d{1,2}( \d{1,2}:\d{2} (GMT|UTC)([+-]\d{1,2}(:\d{2})?)?)? \S.{0,100}$`)
	// A sentence ends in a long word or a year. Dates contain short abbreviations, and Hungarian
	// dates also put a full stop after the year.
	endsSentence = lazyregexp.New(`(\p{L}{6,}|\d{4})\.$|[!?…]$`)
	// Horde's line has neither date nor verb.
	hordeAttribution = lazyregexp.New(`(?i)^(quoting|zitat von|citando a?|citat från|citazione|citation de|en réponse à|citeren|cytowanie|citace|цитирование) `)
	paddingChars     = "-*_~ \t\u00a0\u200e\u200f\u202a\u202b\u202c"
)

// attribution checks whether an attribution ends at lines[last], and returns its first line. It
// joins up to six lines, because clients wrap at arbitrary points.
func attribution(lines []line, last int) (first int, s strength) {
	if !mayEndIntro(lines[last].plain) {
		return 0, noMatch
	}

	end := strings.Trim(lines[last].plain, paddingChars)
	joined := ""
	deepest := last - 6
	if strings.HasSuffix(end, ">") { // this short form wraps at most once
		deepest = last - 2
	}

	for first = last; first >= 0 && first > deepest; first-- {
		text := strings.TrimSpace(lines[first].plain)
		previousSentence := joined != "" && endsSentence().MatchString(tail(text, 32)) && !strings.Contains(joined, "írta")
		if text == "" || lines[first].depth > 0 || previousSentence {
			break
		}

		joined = strings.Trim(text+" "+joined, paddingChars)
		if utf8.RuneCountInString(joined) > 400 {
			return 0, noMatch
		}

		s = attributionStrength(joined)
		if s != noMatch {
			if phoneSignature(end) { // "Sent from …" has a verb too
				break
			}
			return extendToDate(lines, first, joined, s)
		}
	}
	return 0, noMatch
}

// mayEndIntro is a cheap prefilter for the last line of an attribution.
func mayEndIntro(text string) bool {
	end := strings.Trim(text, paddingChars)
	if end == "" || utf8.RuneCountInString(end) > 300 {
		return false
	}

	if strings.HasSuffix(end, ":") || strings.HasSuffix(end, "：") {
		return true
	}
	if strings.HasSuffix(end, "<") || strings.HasSuffix(end, ",") {
		return false // wrapped mid-attribution
	}
	return (strings.HasSuffix(end, ">") && len(end) < 80) || gmailPlain().MatchString(end) || hasWroteVerb(tail(end, 60))
}

func tail(s string, n int) string {
	if len(s) <= n {
		return s
	}
	return strings.ToValidUTF8(s[len(s)-n:], "")
}

// hasWroteVerb reports whether s contains "wrote" in any known language. A regular expression would
// be several times slower.
func hasWroteVerb(s string) bool {
	s = strings.ToLower(s)
	for _, w := range wroteWords {
		for at := 0; ; {
			i := strings.Index(s[at:], w)
			if i < 0 {
				break
			}

			from := at + i
			to := at + i + len(w)
			startsWord := from == 0 || strings.IndexByte(" \t>\"',;)]*_", s[from-1]) >= 0
			endsWord := to == len(s) || strings.IndexByte(" \t:;,<.\"'*_-(/", s[to]) >= 0
			if startsWord && endsWord {
				return true
			}
			at = to
		}
	}

	return containsAny(s, wroteSubstrings)
}

// attributionStrength rates an unwrapped line as an attribution.
func attributionStrength(s string) strength {
	colon := strings.HasSuffix(s, ":") || strings.HasSuffix(s, "：")
	verb := hasWroteVerb(s)
	address := strings.Contains(s, "@") && hasAddress().MatchString(s)
	if !verb && !address && !strings.Contains(s, "GMT") {
		return noMatch
	}

	timed := hasTime().MatchString(s)
	dated := hasDigit().MatchString(s) && (timed || hasYear().MatchString(s) || dateStart().MatchString(s))
	endsWithVerb := verb && hasWroteVerb(tail(s, 24))
	switch {
	case verb && address && (colon || endsWithVerb), colon && address && hordeAttribution().MatchString(s):
		return strong
	case verb && timed && hasYear().MatchString(s) && (colon || endsWithVerb):
		return strong
	case colon && address && dated && startsDated(s):
		return strong // "26.06.2014, 14:41, "Ann" <ann@example.org>:"
	case gmailPlain().MatchString(s) && strings.Contains(s, "GMT"):
		return strong
	case verb && dated && (colon || endsWithVerb):
		return weak
	case gmailPlain().MatchString(s) && strings.HasSuffix(s, ">") && address:
		return weak
	}
	return noMatch
}

func startsDated(s string) bool {
	return dateStart().MatchString(s) || hasTime().MatchString(s[:min(len(s), 60)])
}

// extendToDate extends an undated attribution upwards to the line that holds its date, if any.
func extendToDate(lines []line, first int, joined string, s strength) (int, strength) {
	if startsDated(joined) || hasYear().MatchString(joined) {
		return first, s
	}

	at, gap := first, false
	for n := 0; n < 4 && at > 0; n++ {
		at--
		text := strings.TrimSpace(lines[at].plain)
		if text == "" && strings.HasPrefix(joined, "<") && !gap { // one client puts an empty line before the address
			gap = true
			continue
		}
		if text == "" || lines[at].depth > 0 {
			break
		}
		if dateStart().MatchString(strings.Trim(text, paddingChars)) && (hasTime().MatchString(text) || hasYear().MatchString(text)) {
			return at, s
		}

		joined = text
	}

	return first, s
}
