// SPDX-License-Identifier: Apache-2.0

package mask

import (
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"refdesk/cluster/desk/lazyregexp"
)

// namePartKind determines where a part of a name is masked.
type namePartKind int

const (
	notNamePart   namePartKind = iota
	fillerPart                 // an initial, title or particle: only between other parts
	ambiguousPart              // also an ordinary word: only where it is used as a name
	distinctPart               // everywhere
)

// nameSet finds known names in text, ignoring case and accents. The zero value is empty.
type nameSet struct {
	parts    map[string]namePartKind // keyed by foldName
	pairs    map[[2]string]bool      // parts of one name, in their order
	prefixes map[string]bool         // beginnings of distinct parts
	unspaced []string                // names in scripts without spaces, matched as substrings

	// sparesCompounds keeps a word that only joins short or common parts, as "atlas" does for At Las.
	sparesCompounds bool
}

// nameWord is a word in a text.
type nameWord struct {
	span
	folded string
	kind   namePartKind
}

// splitWords returns the words of a text, except those in scripts without spaces.
func splitWords(text string) (words []nameWord) {
	start := -1
	for i, r := range text + " " {
		inWord := isWordRune(r)
		switch {
		case inWord && start < 0:
			start = i
		case !inWord && start >= 0:
			words = append(words, nameWord{span: span{start, i}, folded: foldName(text[start:i])})
			start = -1
		}
	}
	return words
}

// nameSuffix matches what mail systems append to a name: a domain, or "via" and a list's name.
var nameSuffix = lazyregexp.New(`@\S+| via .*`)

// add adds a name as a person or their email client gave it.
func (n *nameSet) add(name string) {
	if name == "" {
		return
	}
	if n.parts == nil {
		n.parts = map[string]namePartKind{}
		n.pairs = map[[2]string]bool{}
		n.prefixes = map[string]bool{}
	}

	name = nameSuffix().ReplaceAllString(hideMasks(name), "")
	n.addUnspaced(name)
	for _, spelling := range spellings(name) {
		n.addSpelling(spelling)
	}
}

// spellings returns a name as given, and as it is typed on other keyboards.
func spellings(name string) []string {
	return slices.Compact([]string{name, alternativeSpelling.Replace(name)})
}

func (n *nameSet) addSpelling(name string) {
	words := splitWords(name)
	var earlier []string
	for i, w := range words {
		kind := classifyNamePart(w.folded)
		atEdge := i == 0 || i == len(words)-1
		if nameParticles[w.folded] && atEdge && !unicode.IsLower(firstRune(w.of(name))) {
			kind = ambiguousPart // a name in its own right, as in "Minh Le"
		}

		n.addPart(w.folded, kind)
		if stem := strings.TrimRight(w.folded, digitsOnly); stem != "" && stem != w.folded { // a username, as in quinn92
			n.addPart(stem, classifyNamePart(stem))
		}
		if kind == fillerPart {
			continue
		}

		for _, first := range earlier {
			n.pairs[[2]string{first, w.folded}] = true
		}
		earlier = append(earlier, w.folded)
	}

	distinct := slices.ContainsFunc(earlier, func(part string) bool { return n.parts[part] == distinctPart })
	if len(earlier) > 1 && (distinct || !n.sparesCompounds) { // as in a username
		joined := strings.Join(earlier, "")
		n.addPart(joined, classifyNamePart(joined))
	}
}

// minNamePrefix is the length in bytes from which a truncated or inflected name is recognised.
const minNamePrefix = 3

func (n *nameSet) addPart(part string, kind namePartKind) {
	n.parts[part] = max(n.parts[part], kind)
	for end := minNamePrefix; kind == distinctPart && end <= len(part); end++ {
		n.prefixes[part[:end]] = true
	}
}

func classifyNamePart(part string) namePartKind {
	length := utf8.RuneCountInString(part)
	switch {
	case length <= 1, nameFillers[part], nameParticles[part], !strings.ContainsFunc(part, unicode.IsLetter):
		return fillerPart
	case length == 2, wordNames[part], monthNames[part]:
		return ambiguousPart
	}
	return distinctPart
}

// addUnspaced adds the parts of a name in a script without spaces. A single character is too
// common to mask, except before a form of address.
func (n *nameSet) addUnspaced(name string) {
	parts := strings.FieldsFunc(name, func(r rune) bool { return !isUnspaced(r) })
	if len(parts) == 0 {
		return
	}

	whole := []rune(strings.Join(parts, ""))
	if len(parts) == 1 && len(whole) <= 5 && unicode.In(whole[0], unicode.Han, unicode.Hangul) {
		surnameLen := len(whole) / 2
		parts = []string{string(whole[:surnameLen]), string(whole[surnameLen:])}
	}

	for _, part := range append(parts, string(whole), strings.Join(parts, " ")) {
		part = strings.TrimSpace(part)
		if part != "" && !nameFillers[part] && !slices.Contains(n.unspaced, part) {
			n.unspaced = append(n.unspaced, part)
		}
	}
}

func (n *nameSet) findUnspaced(text string) (found []span) {
	for _, part := range n.unspaced {
		for _, match := range findSubstring(text, part) {
			if utf8.RuneCountInString(part) > 1 || honorificAfter().MatchString(match.after(text)) {
				found = append(found, match)
			}
		}
	}
	return found
}

// findInProse returns the names in running text.
func (n *nameSet) findInProse(text string) []span {
	return n.find(text, func(w nameWord) bool {
		if w.kind == ambiguousPart {
			return usedAsName(text, w)
		}
		return w.kind == notNamePart && n.isVariant(text, w)
	})
}

// findInLink returns the names in a URL. Variants don't count, so a patron named Alma doesn't
// match the record number alma9912.
func (n *nameSet) findInLink(link string) []span {
	return n.find(link, func(nameWord) bool { return false })
}

// find returns the distinct parts, the parts next to another part, and the words that alsoName
// accepts. Consecutive parts form one span.
func (n *nameSet) find(text string, alsoName func(nameWord) bool) (found []span) {
	if n.parts == nil {
		return nil
	}

	words := splitWords(text)
	for i := range words {
		words[i].kind = n.parts[words[i].folded]
	}

	inName := false
	for i, w := range words {
		inName = inName && joinsName(text, words[i-1], w)
		isName := w.kind == distinctPart || n.isPaired(text, words, i) || alsoName(w)
		switch {
		case isName && inName:
			found[len(found)-1].to = w.to
		case isName:
			found = append(found, w.span)
			inName = true
		case w.kind != fillerPart:
			inName = false
		}
	}
	return append(found, n.findUnspaced(text)...)
}

// joinsName reports whether two consecutive words are separated like the parts of a name.
func joinsName(text string, a, b nameWord) bool {
	switch text[a.to:b.from] {
	case " ", "  ", "-", "_", ".", "+", "'", "’":
		return true
	case ". ":
		return a.kind == fillerPart
	}
	return false
}

// isPaired reports whether word i and a neighbour are two parts of one name.
func (n *nameSet) isPaired(text string, words []nameWord, i int) bool {
	pair := func(a, b nameWord) bool {
		if !joinsName(text, a, b) {
			return false
		}

		// "Smith Will" is a name, but "Smith will" is not.
		reversed := n.pairs[[2]string{b.folded, a.folded}] && isCapitalised(a.of(text)) == isCapitalised(b.of(text))
		elided := a.kind == fillerPart && b.kind > fillerPart && strings.ContainsAny(text[a.to:b.from], "'’")
		return n.pairs[[2]string{a.folded, b.folded}] || reversed || elided
	}

	if words[i].kind == notNamePart {
		return false
	}
	return (i > 0 && pair(words[i-1], words[i])) || (i+1 < len(words) && pair(words[i], words[i+1]))
}

// isVariant reports whether w is a distinct part that is inflected, numbered like a username, or
// truncated at the end of a subject.
func (n *nameSet) isVariant(text string, w nameWord) bool {
	isPart := func(s string) bool { return n.parts[s] == distinctPart }
	if isPart(strings.TrimRight(w.folded, digitsOnly)) || (text[w.to:] == "…" && n.prefixes[w.folded]) {
		return true
	}

	if r, size := utf8.DecodeRuneInString(w.folded); strings.ContainsRune(arabicProclitics, r) {
		return isPart(w.folded[size:])
	}
	if !isCapitalised(w.of(text)) {
		return false
	}

	for _, ending := range caseEndings {
		stem, inflected := strings.CutSuffix(w.folded, ending)
		if inflected && slices.ContainsFunc(nominativeEndings, func(e string) bool { return isPart(stem + e) }) {
			return true
		}
	}
	return false
}

// isCapitalised reports whether a word starts with a capital and isn't all capitals.
func isCapitalised(word string) bool {
	return unicode.IsUpper(firstRune(word)) && strings.ContainsFunc(word, unicode.IsLower)
}

// usedAsName reports whether a word such as "May" or "will" refers to a person in its context.
func usedAsName(text string, w nameWord) bool {
	before := w.before(text)
	after := w.after(text)
	capitalised := isCapitalised(w.of(text))
	endsPhrase := phraseEnd().MatchString(after)

	switch {
	case introductionBefore().MatchString(before):
		return true
	case monthNames[w.folded] && (dateBefore().MatchString(before) || dateAfter().MatchString(after)):
		return false
	case greetingBefore().MatchString(before):
		return endsPhrase || greetedByName(before, after, w, capitalised)
	case sentenceStart().MatchString(before):
		return endsPhrase || (verbAfter().MatchString(after) && !pronounNames[w.folded])
	}
	return capitalised
}

// greetedByName tells "Hi Will how are you" from "Hi, will you help" and "Thanks will do".
func greetedByName(before, after string, w nameWord, capitalised bool) bool {
	punctuated := !unicode.IsLetter(lastRune(strings.TrimSpace(before)))
	if capitalised && !punctuated {
		return true
	}
	if objectAfter().MatchString(after) || pronounNames[w.folded] {
		return false
	}
	return capitalised || !punctuated
}
