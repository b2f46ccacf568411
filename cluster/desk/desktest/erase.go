// SPDX-License-Identifier: Apache-2.0

package desktest

import (
	"strings"

	"refdesk/cluster/desk"
)

// eraseVerbs erase: "erase chat 1", "erase ticket 2", "erase person ADDRESS [NAME]" ("-" = no address), "erase-on", "confirm ERASURE".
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

// seeErasures prints what is kept of the erasures.
func seeErasures(r desk.Reader, say func(string, ...any)) error {
	for _, e := range r.Erasures(0) {
		say("%d %s by=%q done=%v %+v staff=%v", e.ID, e.Kind, e.By, e.Done != 0, e.Tally, e.Staff)
		for _, n := range e.Nodes {
			say("   %s done=%v", n.ID, n.At != 0)
		}
	}
	return nil
}
