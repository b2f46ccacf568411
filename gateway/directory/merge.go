// SPDX-License-Identifier: Apache-2.0

package directory

import (
	"cmp"
	"hash/maphash"

	"refdesk/cluster/desk"
)

// merge merges p into an earlier row with the same name and card number (or, lacking that, email
// address or phone), and reports whether it did. Rows with conflicting values stay separate, so
// that both can be found.
func (t *Table) merge(p desk.Patron) bool {
	key := maphash.Comparable(t.seed, [3]string{p.Last, p.First, cmp.Or(p.ID, p.Email, p.Phone)})
	if at, ok := t.known[key]; ok && fillBlanks(t.People[at], p) == fillBlanks(p, t.People[at]) {
		t.People[at] = fillBlanks(t.People[at], p)
		return true
	}
	t.known[key] = uint32(len(t.People))
	return false
}

// fillBlanks returns p with its empty fields copied from other.
func fillBlanks(p, other desk.Patron) desk.Patron {
	return desk.Patron{
		Last:  cmp.Or(p.Last, other.Last),
		First: cmp.Or(p.First, other.First),
		Email: cmp.Or(p.Email, other.Email),
		Phone: cmp.Or(p.Phone, other.Phone),
		ID:    cmp.Or(p.ID, other.ID),
		Group: cmp.Or(p.Group, other.Group),
	}
}
