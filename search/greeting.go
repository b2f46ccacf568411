// SPDX-License-Identifier: Apache-2.0

package search

import (
	"regexp"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/search/analysis"
	"refdesk/search/faq"
)

// greeting matches the folded greetings that the table of word vectors takes for informative, mostly
// because they name a time of day.
var greeting = regexp.MustCompile(`\b(?:(?:good|guten|buen[oa]s|bo[am]|iyi) ` +
	`(?:morning|afternoon|evening|morgen|tag|abend|dias?|tardes?|noches|noite|gunler|aksamlar)|` +
	`h+i+|hiya|he+y+|h[ae]llo+|h?ola|bonjour|bonsoir|salut|merhaba)\b|добрии (?:день|вечір)|привіт|[你您]好|مرحبا|السلام عليكم`)

// HasSubject reports whether text says more than greetings, thanks and requests for attention.
func (f *FAQs) HasSubject(text string) bool {
	text = desk.CutBytes(text, faq.MaxText)
	if folded := strings.Join(analysis.Words(text), " "); greeting.MatchString(folded) {
		return hasContent(f.languages, text) && hasContent(f.languages, greeting.ReplaceAllString(folded, ""))
	}
	return hasContent(f.languages, text)
}
