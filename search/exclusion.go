// SPDX-License-Identifier: Apache-2.0

package search

import (
	"fmt"
	"slices"
	"strings"
	"unicode"

	"refdesk/cluster/desk/lazyregexp"
	"refdesk/search/query"
)

func isExclusion(c query.Clause) bool { return c.Not }

// exclusionRemarks names the words that q excludes. In pasted text, such as "error -1202" or "it does
// NOT work", the user did not mean to exclude anything.
func exclusionRemarks(q query.Query) []string {
	var words []string
	for _, c := range q.Clauses {
		if c.Not {
			words = append(words, strings.TrimFunc(c.Text, func(r rune) bool { return strings.ContainsRune("-.,;:!?()", r) }))
		}
	}

	if words == nil {
		return nil
	}
	return []string{fmt.Sprintf("Conversations that contain “%s” are excluded.", strings.Join(words, "” or “"))}
}

// negation matches a quoted phrase, or else captures the text before a minus or NOT, and its operand.
var negation = lazyregexp.New(`"[^"]*"|(^|[\s(])(?:-+|NOT\b\s*)("[^"]*"|\([^()]*\)|[^\s()"]+(?:"[^"]*")?)`)

// withoutExclusions returns text without its excluded words, or "" if q, its parsed form, has none. A
// number only loses its minus, since it is probably an error code. The rest stays as it was typed.
func withoutExclusions(q query.Query, text string) string {
	if !slices.ContainsFunc(q.Clauses, isExclusion) {
		return ""
	}

	onlyExclusions := len(q.AnyOf) == 0 && !slices.ContainsFunc(q.Clauses, func(c query.Clause) bool { return !c.Not })
	text = strings.NewReplacer("“", `"`, "”", `"`).Replace(text)
	rewritten := negation().ReplaceAllStringFunc(text, func(match string) string {
		m := negation().FindStringSubmatch(match)
		operand, _ := query.Parse(m[2]).WithCorrectedFilters()
		switch {
		case len(operand.Clauses)+len(operand.AnyOf) == 0: // a phrase that is not negated, or a filter
			return match
		case unicode.IsDigit(rune(m[2][0])) || (onlyExclusions && len(q.Filters) == 0):
			return m[1] + m[2]
		}
		return strings.TrimSpace(m[1])
	})

	if rewritten == text {
		return ""
	}
	return strings.TrimSpace(rewritten)
}
