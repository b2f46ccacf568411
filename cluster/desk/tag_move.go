// SPDX-License-Identifier: Apache-2.0

package desk

import "slices"

// A department does not know another's earlier tag names, so a chat or ticket takes the current ones along.

// movedTags returns the tags to store for a chat or ticket that goes from one department to another.
func (s *state) movedTags(tags []string, from, to string) []string {
	if from == to || len(tags) == 0 || !s.has(featureTagsKeepNames) {
		return tags
	}
	return get[Department](s, departmentKey(from)).CurrentTags(tags)
}

// moveTicketTags applies movedTags to a ticket that is about to move, and lets the tickets merged into it
// withdraw their tags under the new names. The caller stores t.
func (s *state) moveTicketTags(t *Ticket, to string) {
	moved := s.movedTags(t.Tags, t.Department, to)
	if slices.Equal(moved, t.Tags) {
		return
	}

	d := get[Department](s, departmentKey(t.Department))
	for _, part := range s.withMerged(t)[1:] {
		for _, tag := range moved {
			ownNames, _ := partitionStrings(d.storedNames(t.Tags, tag), part.CarriedTags)
			if len(ownNames) == 0 && !slices.Contains(part.CarriedTags, tag) {
				part.CarriedTags = append(slices.Clone(part.CarriedTags), tag)
				put(s, part)
			}
		}
	}
	t.Tags = moved
}
