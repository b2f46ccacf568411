// SPDX-License-Identifier: Apache-2.0

package console

import (
	"slices"
	"strings"
	"unicode"

	"refdesk/gateway/wording"
)

// foldName normalises a name for comparison: lower case, single spaces.
func foldName(s string) string { return strings.ToLower(strings.Join(strings.Fields(s), " ")) }

// matchOne returns the name that equals word or else uniquely starts with it, ignoring case. If the
// prefix is ambiguous, it returns the candidates instead.
func matchOne(word string, names []string) (name string, candidates []string) {
	word = foldName(word)
	for _, n := range names {
		if foldName(n) == word {
			return n, nil
		}
		if word != "" && strings.HasPrefix(foldName(n), word) {
			candidates = append(candidates, n)
		}
	}

	if len(candidates) == 1 {
		return candidates[0], nil
	}
	return "", candidates
}

// tagMatch is the result of splitTags.
type tagMatch struct {
	tags       []string
	unknown    string   // the first word that isn't a tag
	candidates []string // the tags that start with unknown or contain it, if it is ambiguous
}

func (f tagMatch) ok() bool { return f.unknown == "" }

// maxTagsText limits the input of splitTags, in bytes, because its running time is superlinear.
const maxTagsText = 1500

// splitTags parses tags separated by commas or spaces; a tag may itself contain spaces. entry, if
// not nil, resolves numbers against the current list. The former names of tags match only as a whole.
func splitTags(text string, tags []string, entry func(n int) (string, bool), former ...string) tagMatch {
	var f tagMatch
	names := slices.Concat(tags, former)
	if len(text) > maxTagsText {
		f.unknown, _ = wording.CutWord(text)
		return f
	}
	if t, _ := matchOne(text, names); t != "" && foldName(t) == foldName(text) { // a tag may contain a comma
		return tagMatch{tags: []string{t}}
	}

	for part := range strings.SplitSeq(text, ",") {
		words := strings.Fields(part)
		alone := len(words) == 1
		for len(words) > 0 && f.ok() {
			n := f.consume(words, alone, tags, names, entry)
			words = words[n:]
		}
	}
	return f
}

// consume parses the longest matching tag at the start of words and returns the number of words
// used. names match only as a whole, and tags also by their start. A word that stands alone also
// matches inside a tag. Others do not, or the "and" between two tags could name a third.
func (f *tagMatch) consume(words []string, alone bool, tags, names []string, entry func(int) (string, bool)) int {
	for n := len(words); n > 0; n-- {
		whole := strings.Join(words[:n], " ")
		if i := slices.IndexFunc(names, func(t string) bool { return foldName(t) == foldName(whole) }); i >= 0 {
			f.add(names[i])
			return n
		}
	}

	if i, ok := parseNumber(words[0]); ok && entry != nil {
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

	_, f.candidates = matchOne(words[0], tags)
	if len(f.candidates) == 0 && alone {
		f.candidates = tagsWithWord(words[0], tags)
	}
	if len(f.candidates) == 1 {
		f.add(f.candidates[0])
		f.candidates = nil
		return 1
	}

	f.unknown = words[0]
	return len(words)
}

// tagsWithWord returns the tags that contain word as a whole word. A number matches none, because it may
// be meant for a list that has expired.
func tagsWithWord(word string, tags []string) (found []string) {
	if _, isNumber := parseNumber(word); isNumber {
		return nil
	}

	isSeparator := func(r rune) bool { return unicode.IsSpace(r) || strings.ContainsRune("-_/,:&()", r) }
	for _, tag := range tags {
		if slices.Contains(strings.FieldsFunc(foldName(tag), isSeparator), foldName(word)) {
			found = append(found, tag)
		}
	}
	return found
}

func (f *tagMatch) add(t string) {
	if !slices.Contains(f.tags, t) {
		f.tags = append(f.tags, t)
	}
}

// splitFreeTags parses comma-separated tags for a department that accepts free-form tags.
func splitFreeTags(text string, entry func(int) (string, bool)) tagMatch {
	var f tagMatch
	if len(text) > maxTagsText {
		f.unknown, _ = wording.CutWord(text)
		return f
	}

	for part := range strings.SplitSeq(text, ",") {
		words := strings.Fields(part)
		var picked []string
		for _, w := range words {
			if i, ok := parseNumber(w); ok && entry != nil {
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
