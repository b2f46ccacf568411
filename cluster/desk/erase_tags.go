// SPDX-License-Identifier: Apache-2.0

package desk

import "slices"

// joinedTags finds the chats and tickets with a tag that joins the words of a person's name, such as
// ada-byron. An erasure keeps such a tag, also on the person's own conversations.
type joinedTags struct {
	person Person
	joins  map[string]bool // by tag; few are distinct, and matching is slow
	found  []ErasureNearMatch
}

func newJoinedTags(p Person) *joinedTags { return &joinedTags{person: p, joins: map[string]bool{}} }

// check notes a chat or ticket if one of its tags joins the name.
func (j *joinedTags) check(kind ErasureKind, number uint64, tags []string) {
	if i := slices.IndexFunc(tags, j.joinsName); i >= 0 {
		j.found = append(j.found, ErasureNearMatch{kind, number, tags[i]})
	}
}

func (j *joinedTags) joinsName(tag string) bool {
	if _, known := j.joins[tag]; !known {
		redacted := tag
		j.joins[tag] = isFullName(j.person.Name) && Person{Name: j.person.Name}.inSlug(tag) && !j.person.redactFrom(&redacted)
	}
	return j.joins[tag]
}

// reviewJoinedTags lists the tagged chats and tickets that are not listed yet.
func (c *erasureCounter) reviewJoinedTags(tagged *joinedTags) {
	for _, match := range tagged.found {
		isListed := func(m ErasureNearMatch) bool { return m.Number == match.Number }
		if !slices.ContainsFunc(c.review.NearMatches, isListed) {
			c.review.NearMatches = append(c.review.NearMatches, match)
		}
	}
}
