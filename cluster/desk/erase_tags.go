// SPDX-License-Identifier: Apache-2.0

package desk

import "slices"

// reviewJoinedTags lists the chats and tickets with a tag that joins the words of the person's name, such
// as ada-byron. An erasure keeps such a tag, also on the person's own conversations.
func (c *erasureCounter) reviewJoinedTags() {
	if !isFullName(c.person.Name) {
		return
	}

	// Few tags are distinct, and matching is slow.
	joined := map[string]bool{}
	joinsName := func(tag string) bool {
		if _, known := joined[tag]; !known {
			redacted := tag
			joined[tag] = Person{Name: c.person.Name}.inSlug(tag) && !c.person.redactFrom(&redacted)
		}
		return joined[tag]
	}

	review := func(kind ErasureKind, number uint64, tags []string) {
		i := slices.IndexFunc(tags, joinsName)
		isListed := func(m ErasureNearMatch) bool { return m.Number == number }
		if i >= 0 && !slices.ContainsFunc(c.review.NearMatches, isListed) {
			c.review.NearMatches = append(c.review.NearMatches, ErasureNearMatch{kind, number, tags[i]})
		}
	}
	for chat := range each[Chat](c.src, Range{}) {
		review(EraseChat, chat.Number, chat.Tags)
	}
	for t := range each[Ticket](c.src, Range{}) {
		review(EraseTicket, t.Number, t.Tags)
	}
}
