// SPDX-License-Identifier: Apache-2.0

package mask

import (
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"refdesk/cluster/desk/lazyregexp"
)

var (
	// sentenceBreak matches the end of a line or sentence, after which a signature can start.
	sentenceBreak = lazyregexp.New(`(?:\n|[.!?؟]\s|[。！？])\s*`)
	// signatureMarker matches a separator line or the footer of a mail app.
	signatureMarker = lazyregexp.New(`^(?:[-_=*]{2,}\s*\n|Sent from my |Get Outlook for )`)
	// closingPhrases matches one or more phrases such as "Many thanks" and "Kind regards".
	closingPhrases = lazyregexp.New(`(?i)^(?:(?:` +
		`(?:(?:with|and|kind|kindest|best|warm|many) )*(?:regards|wishes|thanks|thank you)` +
		`(?: (?:so much|very much|a lot|again|in advance|for (?:your|any|the) \pL+))*|` +
		`(?:yours )?(?:sincerely|faithfully|truly)|yours|(?:all the )?best|cheers|respectfully|thx|` +
		`(?:mit )?(?:\pL+en? )?gr(?:ü|ue)(?:ß|ss)en?|vielen dank|danke|` +
		`(?:bien )?cordialement|merci(?: beaucoup| d['’]avance)?|` +
		`(?:muchas )?gracias|un saludo|saludos|atentamente|obrigad[oa]|atenciosamente|cumprimentos|` +
		`teşekkürler|saygılarımla|дякую|з повагою|شكرا|مع التحية|谢谢|謝謝` +
		`)(?:[\s,.!،，。！]+|$))+`)
)

const (
	minBodyBytes      = 12 // anything shorter is taken for a greeting, which no signature follows
	maxSignatureWords = 4  // of the name that follows a closing phrase
)

// WithoutSignature cuts a message at its signature: a separator, a closing phrase that is followed by
// a name or by nothing, or a line that is one of the given names. Apply does not use it.
func WithoutSignature(text string, names []string) string {
	for _, at := range sentenceBreak().FindAllStringIndex(text, -1) {
		body := strings.TrimSpace(text[:at[1]])
		if len(body) >= minBodyBytes && startsSignature(body, text[at[1]:], names) {
			return body
		}
	}
	return text
}

// startsSignature reports whether rest, which follows body, is a signature.
func startsSignature(body, rest string, names []string) bool {
	if signatureMarker().MatchString(rest) {
		return true
	}
	if strings.Contains(rest, "?") && !strings.Contains(body, "?") { // the question is yet to come
		return false
	}

	closing := closingPhrases().FindString(rest)
	line, _, _ := strings.Cut(rest[len(closing):], "\n")
	line = strings.TrimSpace(line)
	isKnown := func(name string) bool { return name != "" && strings.EqualFold(name, line) }
	return slices.ContainsFunc(names, isKnown) || (closing != "" && isSignatureLine(line))
}

// isSignatureLine reports whether a line is empty, or starts with what could be a name.
func isSignatureLine(line string) bool {
	if strings.ContainsAny(line, "?？؟") {
		return false
	}
	if end := strings.IndexAny(line, ",(|"); end >= 0 {
		line = line[:end]
	}

	isLower := func(word string) bool {
		first, _ := utf8.DecodeRuneInString(word)
		return unicode.IsLower(first)
	}
	words := strings.Fields(line)
	if len(words) <= 1 {
		return true
	}
	return len(words) <= maxSignatureWords && !isLower(words[0]) && !isLower(words[len(words)-1])
}
