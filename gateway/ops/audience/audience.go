// SPDX-License-Identifier: Apache-2.0

// Package audience detects text for colleagues in a reply to a patron, and the announcement of a file.
// These are heuristics, so callers ask the author, who can always send the reply anyway.
package audience

import (
	"slices"
	"strings"
	"unicode"

	"refdesk/cluster/desk"
	"refdesk/cluster/lib/textutil"
	"refdesk/gateway/ops/mention"
	"refdesk/gateway/wording"
)

// Field is the checkbox that sends a form's reply anyway.
const Field = "anyway"

// maxPassage limits the length of the passage that is shown to the author.
const maxPassage = 80

// Conversation describes where a reply is written.
type Conversation struct {
	Author string // account
	Patron string // name, if known
	Staff  []*desk.Staff
}

// Read returns the Conversation of a chat or ticket. For any other number it has no patron.
func Read(r desk.Reader, author string, number uint64) Conversation {
	c := Conversation{Author: author, Staff: r.StaffList()}
	if chat, err := r.Chat(number); err == nil {
		c.Patron = chat.Name
	} else if ticket, err := r.Ticket(number); err == nil {
		c.Patron = ticket.Name
	}
	return c
}

// ForColleagues returns the start of a passage that mentions a colleague as @name, or "" if there is
// none. It calls read only if text contains an @.
func ForColleagues(text string, read func() Conversation) string {
	if !strings.Contains(text, "@") {
		return ""
	}

	c := read()
	if i := mention.Index(text, c.Staff, c.meansColleague); i >= 0 {
		return passage(text[i:])
	}
	return ""
}

// meansColleague reports whether a name that matches p is neither the author's nor the patron's.
func (c Conversation) meansColleague(name string, p *desk.Staff) bool {
	return p.Account != c.Author && !c.meansPatron(name)
}

// meansPatron reports whether every word of name is part of the patron's.
func (c Conversation) meansPatron(name string) bool {
	patron := nameWords(c.Patron)
	return !slices.ContainsFunc(nameWords(name), func(w string) bool { return !slices.Contains(patron, w) })
}

func nameWords(name string) []string {
	return strings.FieldsFunc(textutil.Fold(name), func(r rune) bool { return unicode.IsSpace(r) || r == ',' })
}

func passage(text string) string {
	line, _, _ := strings.Cut(text, "\n")
	return wording.Truncate(wording.OneLine(line), maxPassage)
}
