// SPDX-License-Identifier: Apache-2.0

package console

import (
	"slices"
	"strings"
)

// foldName normalises a name for comparison: lower case, single spaces.
func foldName(s string) string { return strings.ToLower(strings.Join(strings.Fields(s), " ")) }

// matchOne finds the name that word stands for: the same name in any letter case, or else the only one that starts with it. If
// several do, they are in many.
func matchOne(word string, names []string) (name string, many []string) {
	word = foldName(word)
	for _, n := range names {
		if foldName(n) == word {
			return n, nil
		}
		if word != "" && strings.HasPrefix(foldName(n), word) {
			many = append(many, n)
		}
	}
	if len(many) == 1 {
		return many[0], nil
	}
	return "", many
}

// tagsFound is the result of splitTags.
type tagsFound struct {
	tags    []string
	unknown string   // the first word that isn't a tag
	many    []string // the tags that unknown may stand for
}

func (f tagsFound) ok() bool { return f.unknown == "" }

// maxTagsText limits the text that splitTags reads, in bytes: its time grows faster than the text.
const maxTagsText = 1500

// splitTags parses tags separated by commas or spaces; a tag may itself contain spaces. A plain number is an entry of the
// newest list; entry is nil if there is none.
func splitTags(text string, tags []string, entry func(n int) (string, bool)) tagsFound {
	var f tagsFound
	if len(text) > maxTagsText {
		f.unknown, _ = token(text)
		return f
	}
	if t, _ := matchOne(text, tags); t != "" && foldName(t) == foldName(text) { // a tag may hold a comma, too
		return tagsFound{tags: []string{t}}
	}
	for part := range strings.SplitSeq(text, ",") {
		words := strings.Fields(part)
		for len(words) > 0 && f.ok() {
			n := f.take(words, tags, entry)
			words = words[n:]
		}
	}
	return f
}

// take reads one tag from the start of words, the longest that fits, and returns the number of words.
func (f *tagsFound) take(words, tags []string, entry func(int) (string, bool)) int {
	for n := len(words); n > 0; n-- {
		whole := strings.Join(words[:n], " ")
		if i := slices.IndexFunc(tags, func(t string) bool { return foldName(t) == foldName(whole) }); i >= 0 {
			f.add(tags[i])
			return n
		}
	}
	if i, ok := number(words[0]); ok && entry != nil {
		if t, ok := entry(i); ok {
			f.add(t)
			return 1
		}
	}
	for n := len(words); n > 0; n-- {
		if t, _ := matchOne(strings.Join(words[:n], " "), tags); t != "" {
			f.add(t)
			return n
		}
	}
	f.unknown = words[0]
	_, f.many = matchOne(words[0], tags)
	return len(words)
}

func (f *tagsFound) add(t string) {
	if !slices.Contains(f.tags, t) {
		f.tags = append(f.tags, t)
	}
}

// freeTags parses tags for a department that accepts any: one, or several separated by commas.
func freeTags(text string, entry func(int) (string, bool)) tagsFound {
	var f tagsFound
	if len(text) > maxTagsText {
		f.unknown, _ = token(text)
		return f
	}
	for part := range strings.SplitSeq(text, ",") {
		words := strings.Fields(part)
		var picked []string
		for _, w := range words {
			if i, ok := number(w); ok && entry != nil {
				if t, ok := entry(i); ok {
					picked = append(picked, t)
				}
			}
		}
		if len(picked) < len(words) {
			picked = []string{strings.TrimSpace(part)}
		}
		for _, t := range picked {
			f.add(t)
		}
	}
	return f
}
