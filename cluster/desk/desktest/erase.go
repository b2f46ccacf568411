// SPDX-License-Identifier: Apache-2.0

package desktest

import (
	"strings"

	"refdesk/cluster/desk"
)

// eraseVerbs returns the erasure commands: "erase chat 1", "erase ticket 2", "erase person EMAIL
// [NAME]" (with "-" for no email address), "erase-on" and "confirm ERASURE".
func (a action) eraseVerbs() verbs {
	erase := verbs{
		"chat":   &desk.Erase{Chat: a.m},
		"ticket": &desk.Erase{Ticket: a.m},
		"person": &desk.Erase{Person: desk.Person{Email: strings.TrimPrefix(a.second, "-"), Name: a.tail}},
	}
	return verbs{
		"erase":    erase[a.first],
		"erase-on": &desk.ContinueErasure{},
		"confirm":  &desk.ConfirmErasure{Node: a.who, Erasure: a.n},
	}
}

// printErasures prints the erasure records.
func printErasures(r desk.Reader, printf func(string, ...any)) error {
	for _, e := range r.Erasures(0) {
		printf("%d %s by=%q done=%v %+v staff=%v", e.ID, e.Kind, e.By, e.Done != 0, e.Tally, e.Staff)
		for _, n := range e.Nodes {
			printf("   %s done=%v", n.ID, n.At != 0)
		}
	}
	return nil
}
