// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"slices"
	"strings"
	"unicode"
)

// ContainsHoldingReply reports whether a text for a ticket contains one of the actor's saved replies
// that are marked as holding replies.
func (r Reader) ContainsHoldingReply(t *Ticket, text string) bool {
	return r.who.Kind == StaffKind && containsHoldingReply(r.src, t, r.who.ID, text)
}

// containsHoldingReply recognises saved replies by their text, for channels that cannot report an insertion.
func containsHoldingReply(src ReadTx, t *Ticket, account, text string) bool {
	owners := []string{"", account, savedReplyOwner(src, account, "")}
	if l := libraryOf(src, t.Department); l != nil {
		owners = append(owners, sharedSavedReplyOwner(l.ID))
	}

	words := " " + strings.Join(replyWords(text), " ") + " "
	for _, owner := range unique(owners) {
		prefix := string(key("").word(owner))
		for _, holding := range scan[SavedReply](src, Range{Index: byHolding, Prefix: prefix}) {
			translations := scan[SavedReply](src, Range{Prefix: prefix + holding.Name + "."})
			if slices.ContainsFunc(append(translations, holding), func(c *SavedReply) bool { return c.occursIn(words) }) {
				return true
			}
		}
	}
	return false
}

// occursIn reports whether words, each between spaces, contain the saved reply. Staff adapt what they
// insert, so two thirds of its pairs of adjacent words are enough. Placeholders are skipped.
func (c *SavedReply) occursIn(words string) bool {
	var found, total int
	for rest := c.Text; rest != ""; {
		var literal string
		literal, rest, _ = strings.Cut(rest, "{")
		_, rest, _ = strings.Cut(rest, "}")

		own := replyWords(literal)
		size := min(2, len(own))
		for i := 0; size > 0 && i+size <= len(own); i++ {
			total++
			if strings.Contains(words, " "+strings.Join(own[i:i+size], " ")+" ") {
				found++
			}
		}
	}
	return found > 0 && 3*found >= 2*total
}

// replyWords splits a text into lower-case words. Each Han character counts as a word.
func replyWords(text string) []string {
	var spaced strings.Builder
	for _, c := range strings.ToLower(text) {
		switch {
		case c == '\'' || c == '’':
		case unicode.Is(unicode.Han, c):
			spaced.WriteString(" " + string(c) + " ")
		case unicode.IsLetter(c) || unicode.IsDigit(c):
			spaced.WriteRune(c)
		default:
			spaced.WriteByte(' ')
		}
	}
	return strings.Fields(spaced.String())
}
