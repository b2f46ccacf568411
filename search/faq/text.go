// SPDX-License-Identifier: Apache-2.0

package faq

import (
	"hash/fnv"
	"math/rand/v2"
	"regexp"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"refdesk/search/analysis"
	"refdesk/search/meaning"
)

// Sentences splits text at newlines and sentence-ending punctuation. It does not split at a dot
// inside a number, URL or email address.
func Sentences(text string) (out []string) {
	start := 0
	for i, r := range text {
		end := strings.ContainsRune("\n?!;。？！؟", r)
		if r == '.' {
			next := text[i+1:]
			end = next == "" || unicode.IsSpace(rune(next[0]))
		}

		if end {
			if s := strings.TrimSpace(text[start:i]); s != "" {
				out = append(out, s)
			}
			start = i + len(string(r))
		}
	}

	if s := strings.TrimSpace(text[start:]); s != "" {
		out = append(out, s)
	}
	return out
}

// replacement is the new text for a range of bytes.
type replacement struct {
	start, end int
	text       string
}

// replaceSpans applies replacements, which must be in order. It skips overlapping ones.
func replaceSpans(text string, replacements []replacement) string {
	var out strings.Builder
	copied := 0
	for _, r := range replacements {
		if r.start >= copied {
			out.WriteString(text[copied:r.start] + r.text)
			copied = r.end
		}
	}
	return out.String() + text[copied:]
}

// word is a token with its embedding.
type word struct {
	analysis.Token
	vector meaning.Vector
	known  bool // found in the embedding table
}

// minWordWeight is the vector length below which words such as "the", "could" and "thanks" are left
// out of similarity matching.
const minWordWeight = 0.12

// stem returns the stem that a word would have in a language.
func (w *word) stem(l *analysis.Language) string {
	if w.Script != analysis.Latin {
		return w.Term
	}
	return l.Stem(w.Word)
}

func sum(words []word) (v meaning.Vector) {
	for i := range words {
		v.Add(&words[i].vector, 1)
	}
	return v
}

// embedder tokenizes and embeds the sentences of one text.
type embedder struct {
	language *analysis.Language
	table    meaning.Reader
}

func newEmbedder(l *analysis.Language, text string) embedder {
	return embedder{l, meaning.For(text)}
}

// shelfMark is the placeholder word that replaces every call number.
const shelfMark = "shelfmark"

// embed returns the words of a sentence, merging compounds such as "Wi-Fi" and "log in".
func (e embedder) embed(text string) (out []word) {
	tokens := e.language.Tokens(text)
	marks := analysis.ShelfMarks(text)
	for i := 0; i < len(tokens); i++ {
		t := tokens[i]
		if m := slices.IndexFunc(marks, func(m [2]int) bool { return m[0] == t.Start }); m >= 0 {
			for i+1 < len(tokens) && tokens[i+1].End <= marks[m][1] {
				i++
			}
			t.Word = shelfMark
			t.Stop = false
		} else if i+1 < len(tokens) && meaning.IsEnglish(t.Word+tokens[i+1].Word) {
			if _, ok := e.language.CompoundTerm(text, t, tokens[i+1]); ok {
				i++
				t.Word += tokens[i].Word
				t.Stop = false
			}
		}

		t.End = tokens[i].End
		out = append(out, e.embedToken(t))
	}

	discountLinks(text, out)
	return out
}

// link matches a URL.
var link = regexp.MustCompile(`(?i)(?:https?://|www\.)[^\s<>)]+`)

// linkWeight scales the vectors of words in URLs. At full weight, a few links would outweigh the
// rest of an answer or question.
const linkWeight = 0.2

// discountLinks applies linkWeight to the words of text that are part of a URL.
func discountLinks(text string, words []word) {
	if !strings.Contains(text, ".") {
		return
	}

	for _, span := range link.FindAllStringIndex(text, -1) {
		for ; len(words) > 0 && words[0].Start < span[1]; words = words[1:] {
			if words[0].Start >= span[0] {
				var scaled meaning.Vector
				scaled.Add(&words[0].vector, linkWeight)
				words[0].vector = scaled
			}
		}
	}
}

// properNouns returns the embeddings of a title's capitalized words, apart from the first. It
// returns nil if most words are capitalized.
func (e embedder) properNouns(title string) (out []meaning.Direction) {
	words := e.embed(title)
	for i, w := range words {
		if first, _ := utf8.DecodeRuneInString(title[w.Start:]); i > 0 && !w.Stop && unicode.IsUpper(first) {
			out = append(out, w.vector.Direction())
		}
	}

	if 2*len(out) > len(words) {
		return nil
	}
	return out
}

// embedToken looks up a token's vector. An unknown word, such as a name, also gets a pseudo-random
// component, so that it matches itself and lowers the similarity to FAQs without it.
func (e embedder) embedToken(t analysis.Token) word {
	w := word{Token: t}
	if strings.Contains(t.Word, "'") { // a contraction such as "I'll" must not be corrected to "ILL"
		w.known = true
		return w
	}

	w.vector, w.known = e.table.Vector(analysis.Fold(t.Word))
	if !w.known && !t.Stop {
		random := hashVector(t.Word)
		w.vector.Add(&random, unknownWeight(t)/random.Length())
	}
	return w
}

// unknownWeight returns the length of an unknown word's random component. It is low for numbers and
// Chinese bigrams, most of which are unknown.
func unknownWeight(t analysis.Token) float64 {
	if strings.ContainsAny(t.Word, "0123456789") || unicode.Is(unicode.Han, []rune(t.Word)[0]) {
		return 0.15
	}
	return 0.5
}

// hashVector returns a pseudo-random vector seeded by the first six letters of word, so that
// inflected forms share it.
func hashVector(word string) (v meaning.Vector) {
	letters := []rune(word)
	hash := fnv.New64a()
	_, _ = hash.Write([]byte(string(letters[:min(len(letters), 6)])))
	random := rand.NewPCG(hash.Sum64(), 0)
	for i := range v {
		v[i] = float32(int8(random.Uint64()))
	}
	return v
}
