// SPDX-License-Identifier: Apache-2.0

package mask

import (
	"strings"

	"refdesk/cluster/desk/lazyregexp"
)

var (
	// introductionPattern matches phrases with which people introduce themselves.
	introductionPattern = lazyregexp.New(`(?i:\b(?:my name is|me llamo|mi nombre es|je m['’]appelle|mon nom est))\s+\p{L}[\p{L}\p{M}'’-]*(?:\s+\p{Lu}[\p{L}\p{M}'’-]*)*[,.!]?`)
	// longNumber matches the digits of a card, an account or a postcode.
	longNumber = lazyregexp.New(`\p{Nd}{4}`)
	plainYear  = lazyregexp.New(`^(?:1[5-9]|20)\d\ds?$`)
	// secretCue matches words near which four digits may identify a person.
	secretCue = lazyregexp.New(`(?i)\b(?:pin|id|card|account|number|\w*code|passw\w+|born|birth\w*)\b`)
	// strayPunctuation matches punctuation after a space, where the word before it was removed.
	strayPunctuation = lazyregexp.New(`\s+([,.;:!?])`)
)

// CleanQuestion removes addresses, words with four or more digits, introductions and the given names
// from a question. Apply does not use it, so it can change without a feature level. That is not true
// of what it shares with the masking rules, such as personalPattern, nameSet and splitWords.
func CleanQuestion(text string, keepYears bool, names []string) string {
	for _, mask := range []string{Card, Personal, Redacted} {
		text = strings.ReplaceAll(text, mask, " ")
	}

	text = personalPattern().ReplaceAllString(text, "0000") // so that adjacent letters are removed too, as in P0123456
	keepYears = keepYears && strings.ContainsAny(text, "12") && !secretCue().MatchString(text)

	known := nameSet{sparesCompounds: true}
	for _, name := range names {
		known.add(name)
	}

	text = plainSeparators(text).text
	found := append(known.findInProse(text), findSpans(introductionPattern(), text)...)
	for _, w := range splitWords(text) {
		isYear := keepYears && plainYear().MatchString(w.of(text))
		if !isYear && longNumber().MatchString(w.of(text)) {
			found = append(found, w.span)
		}
	}

	text = strings.Join(strings.Fields(replaceSpans(text, found, " ")), " ")
	return strings.TrimLeft(strayPunctuation().ReplaceAllString(text, "$1"), " ,.;:!?")
}
