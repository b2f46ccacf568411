// SPDX-License-Identifier: Apache-2.0

package search

import (
	"cmp"
	"slices"
	"strings"
	"unicode/utf8"

	"refdesk/cluster/desk"
	"refdesk/search/analysis"
)

// match is the place of a term that was asked for.
type match struct {
	desk.Mark
	term string
}

// maxMarked limits the text in which words are highlighted, in bytes.
const maxMarked = 32 << 10

// excerpt returns the piece of about size characters with the most different terms of those that were asked for.
func excerpt(languages []*analysis.Language, asked map[string]bool, text string, size int) desk.Excerpt {
	head := desk.CutBytes(text, maxMarked)
	var found []match
	add := func(start, end int, term string) {
		if m := (match{desk.Mark{Start: start, End: end}, term}); asked[term] && !slices.Contains(found, m) {
			found = append(found, m)
		}
	}
	for _, l := range languages {
		tokens := l.Tokens(head)
		for i, t := range tokens {
			add(t.Start, t.End, t.Term)
			if i == 0 || tokens[i-1].End+len(" ") >= t.Start && head[t.Start-1] != '-' {
				continue
			}
			if both, ok := l.Joined(head, tokens[i-1], t); ok {
				add(tokens[i-1].Start, t.End, both)
			}
		}
	}
	for _, n := range analysis.Numbers(head) {
		add(n.Start, n.End, n.Term)
	}
	slices.SortFunc(found, func(a, b match) int { return cmp.Or(cmp.Compare(a.Start, b.Start), cmp.Compare(a.End, b.End)) })
	found = slices.CompactFunc(found, func(a, b match) bool { return a.Mark == b.Mark })
	from, to := window(head, found, size)
	out := desk.Excerpt{Text: text[from:to], Cut: from > 0, More: to < len(text)}
	for _, m := range found {
		if m.Start < from || m.End > to {
			continue
		}
		start, end := m.Start-from, m.End-from
		if n := len(out.Marks); n > 0 && start < out.Marks[n-1].End { // bigrams overlap
			out.Marks[n-1].End = max(out.Marks[n-1].End, end)
		} else {
			out.Marks = append(out.Marks, desk.Mark{Start: start, End: end})
		}
	}
	return out
}

// window returns where the excerpt begins and ends, at blanks if possible.
func window(text string, marks []match, size int) (from, to int) {
	if utf8.RuneCountInString(text) <= size {
		return 0, len(text)
	}
	best := -1
	for i := range marks {
		end := marks[i].Start + size
		distinct := map[string]bool{}
		for j := i; j < len(marks) && marks[j].End <= end; j++ {
			distinct[marks[j].term] = true
		}
		if len(distinct) > best {
			best, from = len(distinct), marks[i].Start
		}
	}
	from = max(0, from-size/4)
	if i := strings.IndexByte(text[from:], ' '); from > 0 && i >= 0 && i < size/4 {
		from += i + 1
	}
	for from > 0 && from < len(text) && !utf8.RuneStart(text[from]) {
		from++
	}
	to = from
	for n := 0; n < size && to < len(text); n++ {
		_, w := utf8.DecodeRuneInString(text[to:])
		to += w
	}
	if to < len(text) {
		if i := strings.LastIndexByte(text[from:to], ' '); i > size/2 {
			to = from + i
		}
	}
	return from, to
}
