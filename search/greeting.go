// SPDX-License-Identifier: Apache-2.0

package search

import (
	"strings"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/lazyregexp"
	"refdesk/search/analysis"
	"refdesk/search/faq"
)

// greeting matches the folded greetings and acknowledgements whose words count as informative, for
// example because they name a time of day.
var greeting = lazyregexp.New(`\b(?:(?:good|guten|buen[oa]s|bo[am]|iyi) ` +
	`(?:morning|afternoon|evening|morgen|tag|abend|dias?|tardes?|noches|noite|gunler|aksamlar)|` +
	`ok|okay|hold on|(?:thats?|its?|i'm|is) fine|` +
	`h+i+|hiya|he+y+|h[ae]llo+|h?ola|bonjour|bonsoir|salut|merhaba)\b|добрии (?:день|вечір)|привіт|[你您]好|مرحبا|السلام عليكم`)

// libraryTerm matches the fillers and stop words that can be the subject of a patron's question.
var libraryTerm = lazyregexp.New(`\b(?:(?i:fine|hold|check(?:ing)? (?:out|in))|IT)\b`)

// HasSubject reports whether text says more than greetings, thanks and requests for attention.
func (f *FAQs) HasSubject(text string) bool {
	informative := func(s string) bool { return hasContent(f.languages, s) || libraryTerm().MatchString(s) }

	text = desk.CutBytes(text, faq.MaxText)
	folded := strings.Join(analysis.Words(text), " ")
	rest := greeting().ReplaceAllString(folded, "")
	return informative(text) && (rest == folded || informative(rest))
}
