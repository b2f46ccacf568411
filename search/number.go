// SPDX-License-Identifier: Apache-2.0

package search

import (
	"strconv"
	"strings"
	"unicode"

	"github.com/RoaringBitmap/roaring/v2"

	"refdesk/search/analysis"
	"refdesk/search/query"
)

// numberTerm returns the index term for text if it is exactly one ISBN, phone number or card
// number.
func numberTerm(text string) (term string, ok bool) {
	text = strings.Trim(text, " +()#.,;")
	for _, n := range analysis.Numbers(text) {
		if n.Start == 0 && n.End == len(text) {
			return n.Term, true
		}
	}
	return "", false
}

// minIdentifierDigits excludes words such as "mp3" and "21st".
const minIdentifierDigits = 4

// digitsTerm returns the term that finds an identifier such as S20418876 by its digits, or "" for any
// other word.
func digitsTerm(word string) string {
	if !analysis.HasDigit(word) {
		return ""
	}

	digits := strings.TrimFunc(word, unicode.IsLetter)
	if len(digits) < minIdentifierDigits || digits == word || strings.Trim(digits, "0123456789") != "" {
		return ""
	}
	if term, ok := numberTerm(digits); ok {
		return term
	}
	return digits
}

// joinNumbers merges consecutive clauses that form one number, such as 030 123 456 78.
func joinNumbers(clauses []query.Clause) []query.Clause {
	var out []query.Clause
	for i := 0; i < len(clauses); i++ {
		c := clauses[i]
		for j, text := i+1, c.Text; j < len(clauses) && isNumberPart(clauses[j-1]) && isNumberPart(clauses[j]); j++ {
			text += " " + clauses[j].Text
			if _, ok := numberTerm(text); ok {
				c.Text, i = text, j
			}
		}
		out = append(out, c)
	}

	return out
}

// isNumberPart reports whether a clause may be a part of a number.
func isNumberPart(c query.Clause) bool {
	text := strings.Map(analysis.WesternDigit, c.Text)
	return c.Kind == query.Word && !c.Not && strings.Trim(text, "0123456789+-./()xX") == ""
}

// namedNumbers returns the chat and ticket numbers in a query: any written as #11, and a bare
// number if it is the only clause.
func namedNumbers(clauses []query.Clause) (numbers []uint32) {
	for _, c := range clauses {
		digits, hash := strings.CutPrefix(strings.Trim(c.Text, "[]().,:;?"), "#")
		n, err := strconv.ParseUint(strings.Map(analysis.WesternDigit, digits), 10, 32)
		if err == nil && n > 0 && !c.Not && (hash || len(clauses) == 1) {
			numbers = append(numbers, uint32(n))
		}
	}
	return numbers
}

// boostNamed ranks the chats and tickets that the query names above those that mention the number.
func (s *searcher) boostNamed(all []scoredDoc) {
	for _, number := range s.plan.numbers {
		var aliased []*roaring.Bitmap
		for _, sg := range s.snap.segments {
			aliased = append(aliased, sg.docsWithValue(aliasKey, formatNumber(uint64(number))))
		}

		for i, f := range all {
			if s.snap.segments[f.segment].cols.chats[f.doc] == number || aliased[f.segment].Contains(f.doc) {
				all[i].score += 2 * exactBonus
			}
		}
	}
}
