// SPDX-License-Identifier: Apache-2.0

package mail

import (
	"strings"
	"unicode/utf8"
)

// strength says how sure it is that a line was written by a mail client.
type strength uint8

const (
	notAtAll strength = iota
	weak              // a quote has to follow
	strong            // has what only clients write: an address, or a full date with the time
)

var (
	hasAddress = pattern(`[^\s<>()\[\]:;,"]+@[^\s<>()\[\]:;,"]+\.[^\s<>()\[\]:;,"]+`)
	hasTime    = pattern(`\d{1,2}\s?[:.hH時时시]\s?\d{2}|\d{1,2}\s?[ap]\.?m\.?\b`)
	hasYear    = pattern(`\b(19|20)\d\d\b|(19|20)\d\d[年년-]|\b\d{1,2}[./]\d{1,2}[./]\d{2}\b`)
	hasDigit   = pattern(`\d`)
	// A date at the start, by itself or after a short word ("On", "Le", "Am", "W dniu") and perhaps a weekday.
	dateStart = pattern(`^(\p{L}{1,4}\.? (\p{L}{4,6} )?)?((\p{L}{2,14}\.?,? )?\d{1,4}([./-]\d{1,2}|\.? (de )?\p{L}{3,10}|年|년|\.)|\p{L}{2,14}\.?,? \p{L}{2,10}\.? \d{1,2}(st|nd|rd|th)?\b|\p{L}{2,10}\.? \d{1,2},)`)
	// What Gmail wrote for languages it had no words for.
	gmailPlain = pattern(`^\d{4}[-/]\d{1,2}[-/]\d{1,2}( \d{1,2}:\d{2} (GMT|UTC)([+-]\d{1,2}(:\d{2})?)?)? \S.{0,100}$`)
	// A sentence ends in a full word or a year; a date is full of short ones, but Hungarian has years with a full stop.
	endsSentence = pattern(`(\p{L}{6,}|\d{4})\.$|[!?…]$`)
	// Horde's line has neither date nor verb.
	quoting = pattern(`(?i)^(quoting|zitat von|citando a?|citat från|citazione|citation de|en réponse à|citeren|cytowanie|citace|цитирование) `)
	edges   = "-*_~ \t\u00a0\u200e\u200f\u202a\u202b\u202c"
)

// attribution looks at the line that ends at index last: is it, with up to five above it, the line that a client puts above
// a quote? It gives the first line of it. Lines are joined, because they are wrapped wherever it pleases.
func attribution(lines []line, last int) (first int, s strength) {
	if !mayEndIntro(lines[last].plain) {
		return 0, notAtAll
	}

	end := strings.Trim(lines[last].plain, edges)
	joined := ""
	deepest := last - 6
	if strings.HasSuffix(end, ">") { // only a form of one line, perhaps broken once, ends so
		deepest = last - 2
	}
	for first = last; first >= 0 && first > deepest; first-- {
		text := strings.TrimSpace(lines[first].plain)
		if text == "" || lines[first].depth > 0 || joined != "" && endsSentence().MatchString(tail(text, 32)) && !strings.Contains(joined, "írta") {
			break
		}
		joined = strings.Trim(text+" "+joined, edges)
		if utf8.RuneCountInString(joined) > 400 {
			return 0, notAtAll
		}
		if s = judge(joined); s != notAtAll {
			if phoneSignature(end) { // "Sent from …" has a verb too
				break
			}
			return extend(lines, first, joined, s)
		}
	}
	return 0, notAtAll
}

// mayEndIntro is a cheap test of whether a line can be the last one of an introduction.
func mayEndIntro(text string) bool {
	end := strings.Trim(text, edges)
	if end == "" || utf8.RuneCountInString(end) > 300 {
		return false
	}

	if strings.HasSuffix(end, ":") || strings.HasSuffix(end, "：") {
		return true
	}
	if strings.HasSuffix(end, "<") || strings.HasSuffix(end, ",") {
		return false // broken in the middle
	}
	return strings.HasSuffix(end, ">") && len(end) < 80 || gmailPlain().MatchString(end) || wrote(tail(end, 60))
}

func tail(s string, n int) string {
	if len(s) <= n {
		return s
	}
	return strings.ToValidUTF8(s[len(s)-n:], "")
}

// wrote reports whether one of the verbs stands in a text as a word. A pattern of them all would be several times slower.
func wrote(s string) bool {
	s = strings.ToLower(s)
	for _, w := range wroteWords {
		for at := 0; ; {
			i := strings.Index(s[at:], w)
			if i < 0 {
				break
			}
			from, to := at+i, at+i+len(w)
			if (from == 0 || strings.IndexByte(" \t>\"',;)]*_", s[from-1]) >= 0) && (to == len(s) || strings.IndexByte(" \t:;,<.\"'*_-(/", s[to]) >= 0) {
				return true
			}
			at = to
		}
	}
	return contains(s, wroteSigns)
}

// judge weighs a joined line.
func judge(s string) strength {
	colon := strings.HasSuffix(s, ":") || strings.HasSuffix(s, "：")
	verb := wrote(s)
	address := strings.Contains(s, "@") && hasAddress().MatchString(s)
	if !verb && !address && !strings.Contains(s, "GMT") {
		return notAtAll
	}

	clock := hasTime().MatchString(s)
	dated := hasDigit().MatchString(s) && (clock || hasYear().MatchString(s) || dateStart().MatchString(s))
	endsWithVerb := verb && wrote(tail(s, 24))
	switch {
	case verb && address && (colon || endsWithVerb), colon && address && quoting().MatchString(s):
		return strong
	case verb && clock && hasYear().MatchString(s) && (colon || endsWithVerb):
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
	return notAtAll
}

func startsDated(s string) bool {
	return dateStart().MatchString(s) || hasTime().MatchString(s[:min(len(s), 60)])
}

// extend takes in the lines above that belong to a wrapped line: without a date it has not begun yet.
func extend(lines []line, first int, joined string, s strength) (int, strength) {
	if startsDated(joined) || hasYear().MatchString(joined) {
		return first, s
	}
	at, gap := first, false
	for n := 0; n < 4 && at > 0; n++ {
		at--
		text := strings.TrimSpace(lines[at].plain)
		if text == "" && strings.HasPrefix(joined, "<") && !gap { // one client breaks its line so
			gap = true
			continue
		}
		if text == "" || lines[at].depth > 0 {
			break
		}
		if dateStart().MatchString(strings.Trim(text, edges)) && (hasTime().MatchString(text) || hasYear().MatchString(text)) {
			return at, s
		}
		joined = text
	}
	return first, s
}
