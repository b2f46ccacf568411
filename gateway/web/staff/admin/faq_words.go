// SPDX-License-Identifier: Apache-2.0

package admin

import (
	"slices"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/gateway/internal/markdown"
)

// faqHasWords reports whether an FAQ contains all words of a query, ignoring case. The answer counts
// both as Markdown and as rendered text, which is computed only if a word is still missing.
func faqHasWords(q *desk.FAQ, query string) bool {
	stored := strings.Join(slices.Concat([]string{q.Slug, q.Question, q.Answer}, q.Also, q.Topics), "\n")
	missing := missingWords(stored, strings.Fields(strings.ToLower(query)))
	return len(missing) == 0 || len(missingWords(markdown.Text(q.Answer, ""), missing)) == 0
}

// missingWords removes from words, which are in lower case, those that text contains.
func missingWords(text string, words []string) []string {
	text = strings.ToLower(text)
	return slices.DeleteFunc(words, func(word string) bool { return strings.Contains(text, word) })
}
