// SPDX-License-Identifier: Apache-2.0

package console

import (
	"slices"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/lazyregexp"
)

// placeholderPattern matches refdesk's placeholders: {name} or {name|fallback}.
const placeholderPattern = `\{([a-z][a-z0-9._-]*)(\|[^{}]*)?\}`

// foreignPlaceholderPattern matches the placeholders of other help desks, which refdesk can't fill
// in.
const foreignPlaceholderPattern = `\{\{ ?\pL[^{}\n]*\}\}` + // {{ticket.requester}}
	`|\{ ?[%$][ ]?\pL[^{}\n]*\}` + // {%customer.firstName%}, {$Ticket->id}
	`|%\{[A-Za-z][\w.]*\}` + // %{username}
	`|%%[A-Za-z]\w*%%` + // %%NAME%%
	`|%[a-z]{3,}(?:[-_][a-z]+)+%` + // %customer-name%
	`|\*\|[A-Z][\w:]*\|\*` // *|FNAME|*

// blankPattern matches blanks to fill in by hand, such as "[insert title]" or "___". Other
// bracketed words don't match, because they usually name buttons or search fields.
const blankPattern = `\B\[(?i:(?:insert|enter|add) [^\[\]\n]+|` +
	`(?:(?:your|first|last|full|patron|customer|visitor|agent)(?:['’]s)?[ _-]?)?name)\]\(?` +
	`|[^\s_] ?_{3,}|_{3,} ?[^\s_]`

// texPattern matches TeX commands, subscripts and superscripts, whose braces are not placeholders.
const texPattern = `\\[A-Za-z]+\*?(?:\[[^\[\]\n]*\])?(?:\{[^{}\n]*\})+|[\^_]\{[^{}\n]*\}`

var (
	placeholderRE      = lazyregexp.New(placeholderPattern + `|` + foreignPlaceholderPattern)
	placeholderOrTeXRE = lazyregexp.New(`(?:` + texPattern + `)|(` + foreignPlaceholderPattern +
		`|[#$]?\{[A-Za-z][\w.-]*(?:\|[^{}]*)?\}|` + blankPattern + `)`)
)

// PlaceholderSpans returns the start and end offsets of the placeholders in a saved reply.
func PlaceholderSpans(text string) [][]int { return placeholderRE().FindAllStringIndex(text, -1) }

var wordsInBraces = lazyregexp.New(`\{ *\pL[^{}\n]{0,60}\}`)

// PlaceholderWarning returns a warning if a saved reply has words in braces, such as {first name},
// that are neither filled in nor keep the reply from being sent. Otherwise it returns "".
func PlaceholderWarning(text string) string {
	found := wordsInBraces().FindString(placeholderOrTeXRE().ReplaceAllString(text, ""))
	if found == "" {
		return ""
	}
	return found + " is not a placeholder, so it will be sent as written. A placeholder is one word of a to z, such as {name}."
}

// expandPlaceholders replaces each placeholder with its value or else its fallback. A placeholder
// with neither is left unchanged.
func expandPlaceholders(text string, known map[string]string) string {
	return placeholderRE().ReplaceAllStringFunc(text, func(found string) string {
		switch m := placeholderRE().FindStringSubmatch(found); {
		case m[1] != "" && known[m[1]] != "":
			return known[m[1]]
		case m[2] != "":
			return m[2][1:]
		}
		return found
	})
}

// findPlaceholders returns the distinct placeholders and blanks in text.
func findPlaceholders(text string) (out []string) {
	for _, m := range placeholderOrTeXRE().FindAllStringSubmatch(text, -1) {
		gap := m[1]
		if strings.HasPrefix(gap, "___") || strings.HasSuffix(gap, "___") {
			gap = "___"
		}
		if gap != "" && !strings.HasSuffix(gap, "(") && !slices.Contains(out, gap) { // "[name](…)" is a link
			out = append(out, gap)
		}
	}
	return out
}

// remainingPlaceholders returns the placeholders in text that also occur in one of the saved
// replies. Text that has any must not be sent, whether it was typed or inserted. Lookalikes in the
// sender's own words or in a patron's name are ignored.
func remainingPlaceholders(text string, replies ...*desk.SavedReply) []string {
	return slices.DeleteFunc(findPlaceholders(text), func(gap string) bool {
		return !slices.ContainsFunc(replies, func(c *desk.SavedReply) bool {
			return slices.Contains(findPlaceholders(c.Text), gap)
		})
	})
}

// UnfilledPlaceholders checks a text for a chat or ticket against all of the reader's saved replies. This
// is needed because the web UI inserts a reply into the input field and submits it as typed text.
func UnfilledPlaceholders(r desk.Reader, number uint64, text string) []string {
	if len(findPlaceholders(text)) == 0 {
		return nil
	}

	replies, _ := r.SavedRepliesFor(number) // a reader who is refused has none
	return remainingPlaceholders(text, replies...)
}

// unfilledPlaceholders is UnfilledPlaceholders for the sender. Most messages need no read.
func (cc *commandContext) unfilledPlaceholders(number uint64, text string) []string {
	if len(findPlaceholders(text)) == 0 {
		return nil
	}
	return get(cc, func(r desk.Reader) []string { return UnfilledPlaceholders(r, number, text) })
}
