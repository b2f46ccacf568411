// SPDX-License-Identifier: Apache-2.0

package analysis

import (
	"slices"
	"strings"
	"unicode"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/lazyregexp"

	"golang.org/x/text/unicode/norm"
)

// normalizeArabic removes vowel marks and unifies the variants of letters.
func normalizeArabic(raw string) string {
	return strings.Map(func(r rune) rune {
		switch {
		case !unicode.IsLetter(r) && !unicode.IsDigit(r):
			return -1 // vowel marks, and the spaces inside some ligatures
		case r == 'أ' || r == 'إ' || r == 'آ' || r == 'ٱ':
			return 'ا'
		case r == 'ى' || r == 'ی':
			return 'ي'
		case r == 'ة':
			return 'ه'
		case r == 'ـ': // tatweel
			return -1
		case r == 'ک':
			return 'ك'
		}
		return r
	}, norm.NFKC.String(raw))
}

// arabicTerm normalizes an Arabic word and removes the commonest prefixes and suffixes (a light
// stemmer: it never touches the root).
func arabicTerm(raw string) string {
	w := normalizeArabic(raw)
	for _, p := range []string{"وال", "بال", "كال", "فال", "لل", "ال", "و"} {
		if rest, ok := strings.CutPrefix(w, p); ok && len([]rune(rest)) >= 3 {
			w = rest
			break
		}
	}

	for _, s := range []string{"ها", "ان", "ات", "ون", "ين", "يه", "ه", "ي"} {
		if rest, ok := strings.CutSuffix(w, s); ok && len([]rune(rest)) >= 2 {
			w = rest
			break
		}
	}
	return desk.CutBytes(w, maxTerm)
}

var (
	arabicPossessive  = lazyregexp.New(`^(.{3,}?)(?:كم|هم|نا|ها|ك|ي|ه)$`)
	arabicPreposition = lazyregexp.New(`^و?[بل](.{4,})$`)
)

// ArabicBases returns the terms that an Arabic token would have without an attached preposition or
// possessive pronoun. They supplement t.Term, because those letters may also belong to the root.
func ArabicBases(t Token) (terms []string) {
	words := []string{normalizeArabic(desk.CutBytes(t.Word, maxTerm))}
	if m := arabicPossessive().FindStringSubmatch(words[0]); m != nil {
		words = append(words, m[1])
		if rest, ok := strings.CutSuffix(m[1], "ت"); ok { // ta marbuta becomes ta before a pronoun
			words = append(words, rest+"ه")
		}
	}

	for _, word := range words {
		for _, form := range []string{word, arabicPreposition().ReplaceAllString(word, "$1")} {
			if term := arabicTerm(form); term != t.Term && !slices.Contains(terms, term) {
				terms = append(terms, term)
			}
		}
	}
	return terms
}
