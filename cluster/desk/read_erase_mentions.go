// SPDX-License-Identifier: Apache-2.0

package desk

import "slices"

// maxErasureMentions limits ErasureMentions.Shown.
const maxErasureMentions = 50

// ErasureMentions has the matches that an erasure would remove from other people's records.
type ErasureMentions struct {
	Shown  []ErasureMention
	More   int // matches beyond the limit of Shown
	Hidden int // matches outside conversations, or in texts that the reader may not see
}

// ErasureMention is a match in a chat or ticket.
type ErasureMention struct {
	Kind   ErasureKind
	Number uint64
	RedactionMatch
}

// reviewRecord notes what a record would lose, and the similar names and numbers that it would keep. It
// reports whether there are any of the latter. number is the record's chat or ticket, or 0.
func (c *erasureCounter) reviewRecord(number uint64, x record) (similar bool) {
	level := FeatureLevel(c.src)
	matcher := c.person.matcherFor(c.src, x, level)
	kind := EraseTicket
	if load[Chat](c.src, chatKey(number)) != nil {
		kind = EraseChat
	}

	Person{}.redactWith(x, level, []textKind{textWords, textName, textItem}, func(text *string) bool {
		for _, m := range matcher.Find(*text) {
			switch {
			case number == 0 || !c.reader.maySeeText(x, *text):
				c.mentions.Hidden++
			case len(c.mentions.Shown) == maxErasureMentions:
				c.mentions.More++
			default:
				c.mentions.Shown = append(c.mentions.Shown, ErasureMention{kind, number, RedactionMatch{}.withContext(*text, m)})
			}
		}

		for _, name := range matcher.Similar(*text) {
			similar = true
			if match := (NearMatch{kind, number, name}); number != 0 && !slices.Contains(c.review.NearMatches, match) {
				c.review.NearMatches = append(c.review.NearMatches, match)
			}
		}
		return false
	})
	return similar
}
