// SPDX-License-Identifier: Apache-2.0

package search

import (
	"slices"
	"strings"
	"unicode/utf8"

	"refdesk/cluster/desk"
	"refdesk/search/analysis"
	"refdesk/search/faq"
	"refdesk/search/meaning"
)

// ownName is the name of a desk or library. Patrons put it into questions on any subject, so it must
// not make them match the few FAQs that mention it.
type ownName struct {
	words    []string // folded, without stop words
	initials []string // of the first three or more words
}

const (
	minInitials = 3
	// commonWordCount is the training frequency from which a word is more than a name, like "reading"
	// in "Reading Library".
	commonWordCount = 4
)

func newOwnName(l *analysis.Language, name string) (n ownName) {
	var initials []rune
	for _, t := range nameTokens(l, name) {
		n.words = append(n.words, t.Word)
		first, _ := utf8.DecodeRuneInString(t.Word)
		initials = append(initials, first)
		if len(initials) >= minInitials && isRareWord(string(initials)) {
			n.initials = append(n.initials, string(initials))
		}
	}
	return n
}

func nameTokens(l *analysis.Language, text string) []analysis.Token {
	return slices.DeleteFunc(l.Tokens(text), func(t analysis.Token) bool { return t.Stop })
}

func isRareWord(word string) bool { return meaning.For(word).Count(word) < commonWordCount }

// mention returns how many tokens at the start of text refer to the name: its initials, its first two
// or more words, or any part with a rare word.
func (n ownName) mention(text []analysis.Token) (length int) {
	if slices.Contains(n.initials, text[0].Word) {
		return 1
	}

	rest := n.words
	rare := false
	for _, t := range text {
		i := slices.Index(rest, t.Word)
		if i < 0 {
			break
		}
		rest = rest[i+1:]
		rare = rare || (t.Script != analysis.CJK && isRareWord(t.Word))
		length++
	}

	if rare || (length > 1 && text[0].Word == n.words[0]) {
		return length
	}
	return 0
}

// removeFrom returns text without mentions of the name, unless the name is its only subject.
func (n ownName) removeFrom(l *analysis.Language, text string) string {
	if len(n.words) == 0 {
		return text
	}

	var out strings.Builder
	copied := 0
	for tokens := nameTokens(l, text); len(tokens) > 0; {
		length := n.mention(tokens)
		for _, t := range tokens[:length] {
			out.WriteString(text[copied:max(copied, t.Start)]) // CJK bigrams overlap
			copied = t.End
		}
		tokens = tokens[max(length, 1):]
	}

	if rest := out.String() + text[copied:]; copied > 0 && hasContent([]*analysis.Language{l}, rest) {
		return rest
	}
	return text
}

// ownNames holds the names that FAQ search ignores, by library ID. The desk's name has the key "".
type ownNames map[string]ownName

// readOwnNames loads the names. It skips those of libraries if shared FAQs use them to tell the
// libraries apart, as in "When is North Library open?".
func readOwnNames(r desk.Reader, l *analysis.Language) ownNames {
	names := ownNames{"": newOwnName(l, r.Setting(desk.NameSetting))}
	libraries := r.Libraries()
	if len(libraries) == 0 {
		return names
	}

	faqs := r.FAQs()
	for _, library := range libraries {
		name := newOwnName(l, library.Name)
		needsName := func(q *desk.FAQ) bool {
			return q.Library == "" && q.State == desk.FAQPublished && name.removeFrom(l, q.Question) != q.Question
		}
		if !slices.ContainsFunc(faqs, needsName) {
			names[library.ID] = name
		}
	}
	return names
}

// withoutOwnName removes the desk's name from text, and the library's if exactly one is given.
func (f *FAQs) withoutOwnName(text string, libraries ...string) string {
	names := f.synonyms.Load().names
	if len(libraries) == 1 && libraries[0] != "" {
		text = names[libraries[0]].removeFrom(f.languages[0], text)
	}
	return names[""].removeFrom(f.languages[0], text)
}

// withoutOwnNames removes the names of its desk and library from an entry.
func (f *FAQs) withoutOwnNames(e faq.Entry) faq.Entry {
	e.Question = f.withoutOwnName(e.Question, e.Library)
	e.Answer = f.withoutOwnName(e.Answer, e.Library)
	e.Also = slices.Clone(e.Also)
	for i, text := range e.Also {
		e.Also[i] = f.withoutOwnName(text, e.Library)
	}
	return e
}
