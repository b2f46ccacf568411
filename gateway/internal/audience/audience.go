// SPDX-License-Identifier: Apache-2.0

// Package audience detects text for colleagues in a reply to a patron. It is a heuristic, so callers
// ask the author, who can always send the reply anyway.
package audience

import (
	"regexp"
	"slices"
	"strings"
	"sync"
	"unicode"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/sheet"
	"refdesk/gateway/internal/mention"
	"refdesk/gateway/wording"
)

// Field is the checkbox that sends a form's reply anyway. Forms submit "0" if it is not ticked. A
// submission without the field comes from a script, which cannot be asked, and is not checked.
const Field = "anyway"

// maxPassage limits the length of the passage that is shown to the author.
const maxPassage = 80

// addresseeRE matches an @word that starts a line, but not a time ("@10"), a handle with a host, or a
// BibTeX entry ("@book{").
var addresseeRE = regexp.MustCompile(`^[\s\pZ]*@(\pL[\pL\pM\pN_'’-]*)(?:[,:;!?…–—]|\.*(?:[\s\pZ]|$))`)

// Conversation describes where a reply is written.
type Conversation struct {
	Author  string // account
	Patron  string // name, if known
	Forward bool   // the recipient is not a patron, and may well be a team
	Staff   []*desk.Staff
}

// Read returns the Conversation of a chat or ticket. For any other number it has no patron.
func Read(r desk.Reader, author string, number uint64) Conversation {
	c := Conversation{Author: author, Staff: r.StaffList()}
	if chat, err := r.Chat(number); err == nil {
		c.Patron = chat.Name
	} else if ticket, err := r.Ticket(number); err == nil {
		c.Patron = ticket.Name
		c.Forward = ticket.Parent != 0
	}
	return c
}

// ForColleagues returns the start of a passage that mentions a colleague as @name, starts a line with
// an @word that is not the patron, or asks the team for help. It returns "" if there is none. It calls
// read at most once, and not at all for most replies.
func ForColleagues(text string, read func() Conversation) string {
	read = sync.OnceValue(read)
	if strings.Contains(text, "@") {
		c := read()
		if i := mention.Index(text, c.Staff, c.meansColleague); i >= 0 {
			return passage(text[i:])
		}
	}

	for line := range strings.Lines(text) {
		addressee := addresseeRE.FindStringSubmatch(line)
		addressesOther := addressee != nil && !read().meansPatron(addressee[1])
		if (addressesOther || asksTeam(line)) && !read().Forward {
			return passage(line)
		}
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
	return strings.FieldsFunc(sheet.Fold(name), func(r rune) bool { return unicode.IsSpace(r) || r == ',' })
}

func passage(text string) string {
	line, _, _ := strings.Cut(text, "\n")
	return wording.Cut(wording.OneLine(line), maxPassage)
}

// Question returns the clause that asks the author about one or more passages.
func Question(passages ...string) string {
	return "is “" + strings.Join(passages, "” or “") + "” for a colleague?"
}
