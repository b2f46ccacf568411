// SPDX-License-Identifier: Apache-2.0

package richtext

import (
	"strings"
	"unicode"

	"refdesk/cluster/desk/lazyregexp"
)

// The same rules are in gateway/web/ui/src/textbox/emphasis.ts, which places the underscores.
var (
	// italicToken matches an underscore, a line break, or something whose underscores cannot pair up with
	// those outside it.
	italicToken = lazyregexp.New(strings.Join([]string{
		boldMarkup, linkMarkup, pictureMarkup, urlOrWWWPattern, `[\w.+-]+@[\w.-]*[^\W_]`, `_+`, `\n`,
	}, "|"))

	// These match the text on either side of a word if it goes on there, also as a path or a file name.
	continuesBefore = lazyregexp.New(`[\pL\pM\pN/\\.@=#%-]$`)
	continuesAfter  = lazyregexp.New(`^(?:[\pL\pM\pN/\\@=]|\.[\pL\pN])`)
)

// edgeLen is how many bytes beside an underscore decide whether a word ends there.
const edgeLen = 5

// findItalics returns the offsets of the underscores that open and close each run of italics.
func findItalics(text string) (pairs [][2]int) {
	if !strings.Contains(text, "_") {
		return nil
	}

	opener := -1
	for _, token := range italicToken().FindAllStringIndex(text, -1) {
		at := token[0]
		before := text[max(0, at-edgeLen):at]
		after := text[token[1]:min(len(text), token[1]+edgeLen)]
		opens := strings.TrimLeftFunc(after, unicode.IsSpace) == after && !continuesBefore().MatchString(before)
		closes := strings.TrimRightFunc(before, unicode.IsSpace) == before && !continuesAfter().MatchString(after)

		switch match := text[at:token[1]]; {
		case strings.Contains(match, "\n"):
			opener = -1
		case match != "_":
		case opener >= 0 && closes:
			pairs = append(pairs, [2]int{opener, at})
			opener = -1
		case opens:
			opener = at
		}
	}
	return pairs
}
