// SPDX-License-Identifier: Apache-2.0

package search

import (
	"cmp"
	"slices"
	"strings"
	"unicode/utf8"

	"refdesk/cluster/desk"
)

// highlight is an occurrence of a query term in a text.
type highlight struct {
	desk.Highlight
	term string
}

// maxHighlightBytes limits how much of a text is scanned for query terms.
const maxHighlightBytes = 32 << 10

// excerpt returns the passage of about size characters that contains the most distinct query terms,
// with those terms highlighted.
func excerpt(a analyzer, queryTerms map[string]bool, text string, size int) desk.Excerpt {
	head := desk.CutBytes(text, maxHighlightBytes)
	var found []highlight
	add := func(start, end int, term string) {
		if m := (highlight{desk.Highlight{Start: start, End: end}, term}); queryTerms[term] && !slices.Contains(found, m) {
			found = append(found, m)
		}
	}

	tokens := a.tokens(head)
	for i, t := range tokens {
		add(t.Start, t.End, t.Term)
		a.variants(t, head, add)
		if i == 0 || (tokens[i-1].End+len(" ") >= t.Start && head[t.Start-1] != '-') {
			continue
		}
		if compound, ok := a.base.CompoundTerm(head, tokens[i-1], t); ok {
			add(tokens[i-1].Start, t.End, compound)
		}
	}

	for _, n := range indexedNumbers(head) {
		add(n.Start, n.End, n.Term)
	}
	addressTerms(head, add)

	slices.SortFunc(found, func(a, b highlight) int {
		return cmp.Or(cmp.Compare(a.Start, b.Start), cmp.Compare(a.End, b.End))
	})
	found = slices.CompactFunc(found, func(a, b highlight) bool { return a.Highlight == b.Highlight })

	from, to := bestWindow(head, found, size)
	out := desk.Excerpt{Text: text[from:to], Cut: from > 0, More: to < len(text)}

	for _, m := range found {
		if m.Start < from || m.End > to {
			continue
		}

		start := m.Start - from
		end := m.End - from
		if n := len(out.Highlights); n > 0 && start < out.Highlights[n-1].End { // bigrams overlap
			out.Highlights[n-1].End = max(out.Highlights[n-1].End, end)
		} else {
			out.Highlights = append(out.Highlights, desk.Highlight{Start: start, End: end})
		}
	}

	return out
}

// bestWindow returns the byte range of the excerpt, aligned to spaces where possible.
func bestWindow(text string, marks []highlight, size int) (from, to int) {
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
			best = len(distinct)
			from = marks[i].Start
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
