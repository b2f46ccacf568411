// SPDX-License-Identifier: Apache-2.0

package directory

import (
	"cmp"
	"hash/maphash"

	"refdesk/cluster/desk"
	"refdesk/gateway/format/sheet"
)

// merge merges p into an earlier row with the same name and identity (an ID, email
// address or phone), and reports whether it did. Rows with conflicting values stay separate, so
// that both can be found.
func (t *Table) merge(p desk.Patron, identity string) bool {
	key := maphash.Comparable(t.seed, [3]string{sheet.Key(p.Last), sheet.Key(p.First), sheet.Key(identity)})
	if at, ok := t.known[key]; ok && normalize(fillBlanks(t.People[at], p)) == normalize(fillBlanks(p, t.People[at])) {
		t.People[at] = fillBlanks(t.People[at], p)
		return true
	}
	t.known[key] = uint32(len(t.People))
	return false
}

// normalize removes differences in case, accents and punctuation, for comparison.
func normalize(p desk.Patron) desk.Patron {
	for _, field := range []*string{&p.Last, &p.First, &p.PreferredName, &p.Phone, &p.ID, &p.OtherID, &p.Group} {
		*field = sheet.Key(*field)
	}
	p.Email = emailKey(p)
	return p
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

		PreferredName: cmp.Or(p.PreferredName, other.PreferredName),
		OtherID:       cmp.Or(p.OtherID, other.OtherID),
	}
}
