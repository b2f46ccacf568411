// SPDX-License-Identifier: Apache-2.0

package mail

import (
	"slices"
	"strings"

	"refdesk/cluster/desk/lazyregexp"
)

// A paragraph that starts with "Note:" under a rule is a private remark or a disclaimer. Neither its
// spelling nor its wording tells which, so above the quote it is never sent.

const rulePattern = `[-_=*–—]{3,}`

var (
	ruleLine = lazyregexp.New(`^` + rulePattern + `$`)

	// noteBelowRule also applies below the quote, where servers add disclaimers that start with "NOTE:".
	noteBelowRule = lazyregexp.New(`(?m)^` + rulePattern + `[ \t]*\n\s*(\*?[Nn]ote\*?:|\*?` + internalNote + `\*?\p{Zs}?:|!note\b)`)
)

// ruledNote holds the indexes of a rule, and of the line under it that starts with notePrefix.
type ruledNote struct{ rule, note int }

func findRuledNotes(lines []line) (found []ruledNote) {
	rule := -1
	for i, l := range lines {
		switch text := strings.TrimSpace(l.plain); {
		case text == "", rule >= 0 && phoneSignature(text):
		case l.depth == 0 && ruleLine().MatchString(text):
			rule = i
		default:
			if rule >= 0 && noteWord().MatchString(text) {
				found = append(found, ruledNote{rule, i})
			}
			rule = -1
		}
	}
	return found
}

// aboveQuote returns the part of lines between any banner and the quoted notification.
func (c *comparison) aboveQuote(lines []line, staffOnly func(string) bool) []line {
	if blocks := quoteBlocks(splitSegments(lines, staffHeads)); len(blocks) > 0 {
		last := blocks[len(blocks)-1]
		if quote := lines[last.from:last.to]; staffOnly(joinLines(quote)) || c.quotesEmail(quote) {
			lines = lines[:last.from]
		}
	}
	return lines[skipBanner(lines):]
}

// blankRuledDisclaimer empties the lines from the first ruledNote on, if they are only boilerplate.
func blankRuledDisclaimer(above []line) {
	found := findRuledNotes(above)
	if len(found) == 0 {
		return
	}

	rest := above[found[0].note:]
	if isTitle := noteWord().ReplaceAllString(lineText(rest[0]), "") == ""; isTitle {
		rest = rest[1:]
	}
	if boilerplateStart(rest) == 0 {
		clear(above[found[0].rule:])
	}
}

// hasRuledNote reports whether the extracted text has a ruledNote that must not be sent.
func hasRuledNote(text string, above []line) bool {
	wasAbove := map[string]bool{}
	for _, l := range above {
		wasAbove[lineText(l)] = true
	}

	lines := textLines(text)
	isAbove := func(n ruledNote) bool { return wasAbove[lineText(lines[n.note])] }
	return slices.ContainsFunc(findRuledNotes(lines), isAbove) || noteBelowRule().MatchString(text)
}
