// SPDX-License-Identifier: Apache-2.0

package directory

import (
	"cmp"
	"hash/maphash"

	"refdesk/cluster/desk"
)

// merge adds what a row says to the person of the same name with the same card (or else address, or phone), and reports whether there is one.
// Rows that contradict each other stay two entries, so that the desk finds both.
func (x *Table) merge(p desk.Patron) bool {
	key := maphash.Comparable(x.seed, [3]string{p.Last, p.First, cmp.Or(p.ID, p.Email, p.Phone)})
	if at, ok := x.known[key]; ok && filled(x.People[at], p) == filled(p, x.People[at]) {
		x.People[at] = filled(x.People[at], p)
		return true
	}
	x.known[key] = uint32(len(x.People))
	return false
}

// filled returns a person with what they lack taken from another.
func filled(p, from desk.Patron) desk.Patron {
	return desk.Patron{
		Last: cmp.Or(p.Last, from.Last), First: cmp.Or(p.First, from.First), Email: cmp.Or(p.Email, from.Email),
		Phone: cmp.Or(p.Phone, from.Phone), ID: cmp.Or(p.ID, from.ID), Group: cmp.Or(p.Group, from.Group),
	}
}
