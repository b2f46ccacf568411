// SPDX-License-Identifier: Apache-2.0

package faqs

import (
	"slices"
	"strings"
	"unicode"

	"refdesk/cluster/desk"
	"refdesk/gateway/format/markdown"
)

// faqHasWords reports whether an FAQ contains all words of a query, ignoring case. The answer counts
// both as Markdown and as rendered text.
func faqHasWords(q *desk.FAQ, query string) bool {
	stored := strings.Join(slices.Concat([]string{q.Slug, q.Question, q.Answer}, q.Also, q.Topics), "\n")
	missing := missingWords(stored, strings.Fields(strings.ToLower(query)))
	if len(missing) == 0 {
		return true
	}
	return mayRenderWord(q.Answer, missing[0]) && len(missingWords(markdown.Text(q.Answer, ""), missing)) == 0
}

// mayRenderWord spares a search from rendering every answer. Markup is punctuation, except that
// character references and tags also have letters.
func mayRenderWord(source, word string) bool {
	return strings.ContainsAny(source, "&<") || strings.Contains(lowerAlphanumeric(source), lowerAlphanumeric(word))
}

func lowerAlphanumeric(text string) string {
	return strings.Map(func(r rune) rune {
		if !unicode.IsLetter(r) && !unicode.IsDigit(r) {
			return -1
		}
		return unicode.ToLower(r)
	}, text)
}

// missingWords removes from words, which are in lower case, those that text contains.
func missingWords(text string, words []string) []string {
	text = strings.ToLower(text)
	return slices.DeleteFunc(words, func(word string) bool { return strings.Contains(text, word) })
}
