// SPDX-License-Identifier: Apache-2.0

package mask

import (
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"refdesk/cluster/desk/lazyregexp"
)

// Person finds the mentions of a person who is being erased. It searches other people's
// conversations, so unlike a Masker it requires the whole name.
type Person struct {
	Email, Name, Card string
	Phones            []string // the spellings of one number
	ExactName         bool     // accents must match
	WholeName         bool     // keep doubtful matches, and remove unmistakable near forms; see Similar
	Others            string   // other people's names that WholeName keeps, one per line
	Inverted          bool     // also find "Byron, Ada" for "Ada Byron", and the reverse
}

// These match neighbouring text that makes an email address part of a longer one.
var (
	localPartBefore = lazyregexp.New(`[A-Za-z\d][._-]$`)
	domainAfter     = lazyregexp.New(`^\.[a-z]{2,3}\b`)
)

// Redact replaces the person's mentions in a text, and reports whether there were any.
func (p Person) Redact(text string) (string, bool) {
	found := p.findMentions(text)
	return replaceSpans(text, found, Redacted), len(found) > 0
}

// Find returns what Redact replaces, in order.
func (p Person) Find(text string) (found []Match) {
	for _, s := range p.findMentions(text) {
		found = append(found, Match{From: s.from, To: s.to})
	}
	return mergeMatches(found)
}

func (p Person) findLiteral(text string) []span {
	found := slices.DeleteFunc(findTerms(text, p.emailTerms()), func(s span) bool {
		return localPartBefore().MatchString(s.before(text)) || domainAfter().MatchString(s.after(text))
	})
	whole, _ := p.findNameAndCard(text)
	near, _ := p.findNearForms(text)
	return slices.Concat(found, findTerms(text, Person{Phones: p.Phones}.numberTerms()), whole, near)
}

func (p Person) findName(text string) []span {
	return append(findTerms(text, p.termsInEachOrder(p.Name)), p.findFoldedName(text)...)
}

func (p Person) findFoldedName(text string) []span {
	terms := p.foldedTerms()
	if len(terms) == 0 || !containsTerm(foldPhrase(text), terms) {
		return nil // the usual case, which needs no offsets
	}

	folded := foldText(text)
	return folded.original(findTerms(folded.text, terms), 0)
}

// NearlyNamed reports whether a name matches the person's only if accents are ignored.
func (p Person) NearlyNamed(name string) bool {
	return len(p.findFoldedName(name)) > 0 && len(findTerms(name, p.termsInEachOrder(p.Name))) == 0
}

// Filter returns a function that reports whether an encoded record may mention the person. It ignores
// word boundaries, because a length prefix can look like a letter.
func (p Person) Filter() func(data []byte) bool {
	return p.alsoDecoded(p.prefiltered(p.filter()))
}

func (p Person) filter() func(data []byte) bool {
	exact := slices.Concat(p.emailTerms(), p.numberTerms(), p.termsInEachOrder(p.Name))
	folded := p.foldedTerms()
	return func(data []byte) bool {
		text := string(data)
		return containsTerm(text, exact) || (len(folded) > 0 && containsTerm(foldPhrase(text), folded)) ||
			(p.WholeName && p.mayHaveSureForm(text))
	}
}

// searchTerm is a name, email address or card number that an erasure looks for, ignoring case.
type searchTerm struct {
	chunks    []string        // in lower case
	separator func(rune) bool // matches what may stand between two chunks
	spaced    bool            // a separator is required between words
	initial   bool            // a middle initial may precede the last chunk
}

// newTerms returns a list with one term, or an empty list if there are no chunks.
func newTerms(chunks []string, separator func(rune) bool, spaced bool) []searchTerm {
	if len(chunks) == 0 {
		return nil
	}
	return []searchTerm{{chunks: chunks, separator: separator, spaced: spaced}}
}

func (p Person) emailTerms() []searchTerm {
	return newTerms(strings.Fields(strings.ToLower(p.Email)), unicode.IsSpace, false)
}

// numberTerms match the card and phone numbers, however their digits are grouped.
func (p Person) numberTerms() []searchTerm {
	isCardSeparator := func(r rune) bool { return unicode.IsSpace(r) || IsNumberSeparator(r) }
	card := strings.Join(strings.FieldsFunc(strings.ToLower(p.Card), isCardSeparator), "")

	terms := newTerms(strings.Split(card, ""), isCardSeparator, false)
	for _, number := range p.Phones {
		terms = append(terms, newTerms(strings.Split(number, ""), IsPhoneSeparator, false)...)
	}
	return terms
}

// nameTerms match a whole name, with any white space between its words.
func nameTerms(name string) []searchTerm {
	var chunks []string
	for word := range strings.FieldsSeq(strings.ToLower(name)) {
		if strings.TrimFunc(word, isUnspaced) == "" {
			chunks = append(chunks, strings.Split(word, "")...)
		} else {
			chunks = append(chunks, word)
		}
	}
	return newTerms(chunks, unicode.IsSpace, true)
}

// foldedTerms match the whole name in folded text, in the spellings that a Masker finds.
func (p Person) foldedTerms() (terms []searchTerm) {
	if p.ExactName {
		return nil
	}

	for _, spelling := range spellings(p.Name) {
		terms = append(terms, p.termsInEachOrder(foldPhrase(spelling))...)
	}
	return terms
}

// matchLen returns the length of the match at the start of text, or 0.
func (t searchTerm) matchLen(text string) int {
	rest := text
	for i, chunk := range t.chunks {
		if i > 0 {
			trimmed := strings.TrimLeftFunc(rest, t.separator)
			if t.spaced && len(trimmed) == len(rest) && splitsWord(text, len(text)-len(rest)) {
				return 0
			}
			rest = trimmed
			if t.initial && i == len(t.chunks)-1 {
				rest = strings.TrimLeftFunc(rest[len(middleInitial().FindString(rest)):], t.separator)
			}
		}

		for _, want := range chunk {
			r, size := utf8.DecodeRuneInString(rest)
			if size == 0 || unicode.ToLower(r) != want {
				return 0
			}
			rest = rest[size:]
		}
	}
	return len(text) - len(rest)
}

// find returns all matches in a text, including those inside longer words.
func (t searchTerm) find(text string) (found []span) {
	first := firstRune(t.chunks[0])
	for i, r := range text {
		if unicode.ToLower(r) != first {
			continue
		}
		if n := t.matchLen(text[i:]); n > 0 {
			found = append(found, span{i, i + n})
		}
	}
	return found
}

// splitsWord reports whether an offset is inside a word.
func splitsWord(text string, at int) bool {
	return isWordRune(lastRune(text[:at])) && isWordRune(firstRune(text[at:]))
}

// findTerms returns the terms in a text, as whole words: "Ana" does not match "Canada".
func findTerms(text string, terms []searchTerm) (found []span) {
	for _, term := range terms {
		found = append(found, term.find(text)...)
	}
	return slices.DeleteFunc(found, func(s span) bool { return splitsWord(text, s.from) || splitsWord(text, s.to) })
}

// containsTerm reports whether a text contains one of the terms, even inside a word.
func containsTerm(text string, terms []searchTerm) bool {
	return slices.ContainsFunc(terms, func(t searchTerm) bool { return len(t.find(text)) > 0 })
}
