// SPDX-License-Identifier: Apache-2.0

package minilm

import (
	"strings"
	"unicode"
	"unicode/utf8"

	"golang.org/x/text/unicode/norm"
)

// vocabulary maps WordPiece tokens to their IDs. Those that continue a word start with "##".
type vocabulary map[string]int

func parseVocabulary(text string) vocabulary {
	v := vocabulary{}
	for id, token := range strings.Split(strings.TrimSuffix(text, "\n"), "\n") {
		v[token] = id
	}
	return v
}

// tokenize returns at most maxTokens token IDs. Unlike BERT's own tokenizer, it treats "[SEP]" and
// the like in text as ordinary words.
func (v vocabulary) tokenize(text string) []int {
	ids := []int{v["[CLS]"]}
	for word := range strings.FieldsSeq(normalize(text)) {
		ids = append(ids, v.wordPieces(word)...)
		if len(ids) >= maxTokens {
			ids = ids[:maxTokens-1]
			break
		}
	}
	return append(ids, v["[SEP]"])
}

// normalize lower-cases text, removes accents and control characters, and puts spaces around
// punctuation and Chinese characters.
func normalize(text string) string {
	var out strings.Builder
	for _, r := range norm.NFD.String(text) {
		ignored := r == utf8.RuneError || unicode.In(r, unicode.Mn, unicode.C)
		standalone := unicode.In(r, unicode.P, unicode.Unified_Ideograph) || (r < utf8.RuneSelf && unicode.IsSymbol(r))

		switch {
		case unicode.IsSpace(r):
			out.WriteByte(' ')
		case standalone:
			out.WriteString(" " + string(r) + " ")
		case !ignored:
			out.WriteRune(unicode.ToLower(r))
		}
	}
	return out.String()
}

// maxWordLength is the number of characters above which a word is unknown.
const maxWordLength = 100

// wordPieces splits a word greedily into the longest known tokens.
func (v vocabulary) wordPieces(word string) (ids []int) {
	unknown := []int{v["[UNK]"]}
	if utf8.RuneCountInString(word) > maxWordLength {
		return unknown
	}

	for prefix := ""; word != ""; prefix = "##" {
		id, length := v.longestPrefix(prefix + word)
		if length <= len(prefix) {
			return unknown
		}
		ids = append(ids, id)
		word = word[length-len(prefix):]
	}
	return ids
}

func (v vocabulary) longestPrefix(text string) (id, length int) {
	for length := len(text); length > 0; length-- {
		if id, ok := v[text[:length]]; ok {
			return id, length
		}
	}
	return 0, 0
}
