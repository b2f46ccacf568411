// SPDX-License-Identifier: Apache-2.0

package audience

import (
	"slices"
	"strings"

	"refdesk/cluster/desk/lazyregexp"
	"refdesk/gateway/wording"
)

var (
	quoteHeaderRE = lazyregexp.New(`(?i)^(on .* wrote:|-+ ?(original|forwarded) message ?-+)$`)
	quotationRE   = lazyregexp.New(`"[^"\n]*"|“[^“”]*”|«[^«»]*»|\B‘[^‘\n]*’\B|\B'\b[^\n']*(?:\b'\b[^\n']*)*'\B`)
	linkRE        = lazyregexp.New(`(?i)(https?://|www\.)\S*[^\s.,;!?)]`)
	sentenceEndRE = lazyregexp.New(`[.!?;]+(\s|$)|\n`)
	tokenRE       = lazyregexp.New(`[\pL\pN]+(?:['.-][\pL\pN]+)*|[,:()–—]| - `)
)

// AnnouncedFile returns the first sentence of an English text that says that a file comes with it, or ""
// if there is none. It skips quoted text.
func AnnouncedFile(text string) string {
	own := withoutQuotes(text)
	hasLink := linkRE().MatchString(own)
	own = linkRE().ReplaceAllString(own, "link")

	for _, sentence := range sentenceEndRE().Split(own, -1) {
		words := tokenRE().FindAllString(strings.ReplaceAll(strings.ToLower(sentence), "’", "'"), -1)
		for i, word := range words {
			if announces := fileWords[word]; announces != nil && announces(phraseAt(words, i, hasLink)) {
				return wording.Truncate(wording.OneLine(sentence), maxPassage)
			}
		}
	}
	return ""
}

// withoutQuotes removes quoted lines and emails, and empties quotations.
func withoutQuotes(text string) string {
	var own []string
	afterHeader := false
	for line := range strings.Lines(text) {
		line = strings.TrimSpace(line)
		quoted := strings.HasPrefix(line, ">")
		if line == "" {
			continue
		}
		if afterHeader && !quoted { // an email that is quoted without marks runs to the end
			break
		}

		afterHeader = quoteHeaderRE().MatchString(line)
		if !quoted && !afterHeader {
			own = append(own, line)
		}
	}
	return quotationRE().ReplaceAllString(strings.Join(own, "\n"), "‘…’")
}

// maxContextWords limits how many words on each side of a keyword are examined.
const maxContextWords = 10

// clauseBreaks are the tokens that end a clause.
var clauseBreaks = []string{",", ":", "(", ")", "–", "—", " - ", "but", "so", "because"}

// phrase is the clause around a keyword, in lower case.
type phrase struct {
	before, after string
	introduces    bool // a colon ends the clause
	hasLink       bool // anywhere in the text
}

func phraseAt(words []string, i int, hasLink bool) phrase {
	start := i
	for start > max(0, i-maxContextWords) && !slices.Contains(clauseBreaks, words[start-1]) {
		start--
	}

	end := i + 1
	for end < min(len(words), i+1+maxContextWords) && !slices.Contains(clauseBreaks, words[end]) {
		end++
	}

	return phrase{
		before:     strings.Join(words[start:i], " "),
		after:      strings.Join(words[i+1:end], " "),
		introduces: end < len(words) && words[end] == ":",
		hasLink:    hasLink,
	}
}
