// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"bytes"
	"slices"
	"strings"
	"unicode/utf8"
)

// Person identifies a person by what the desk may know about them. At least one field is set.
type Person struct {
	Email string
	Name  string // as they gave it
	Card  string // their number in the library's own system
}

// leastWord is the length of the shortest name or number that can be searched for: shorter ones occur everywhere.
const leastWord = 4

func (p Person) check() error {
	for _, w := range []struct{ text, field string }{{p.Name, "name"}, {p.Card, "card"}} {
		if w.text != "" && (!plain(w.text, 200) || utf8.RuneCountInString(strings.TrimSpace(w.text)) < leastWord) {
			return refuseField(Invalid, w.field)
		}
	}
	return checkEmail(p.Email)
}

// Words returns the parts of a person's data that can occur in texts.
func (p Person) Words() []string { return withoutString([]string{p.Email, p.Card, p.Name}, "") }

// markup escapes text as the desk's XML does.
var markup = strings.NewReplacer("&", "&amp;", "<", "&lt;", ">", "&gt;", "'", "&apos;")

// inMarkup returns the person with only those words that XML escapes, escaped.
func (p Person) inMarkup() (out Person) {
	for _, w := range []struct{ from, to *string }{{&p.Email, &out.Email}, {&p.Name, &out.Name}, {&p.Card, &out.Card}} {
		if written := markup.Replace(*w.from); written != *w.from {
			*w.to = written
		}
	}
	return out
}

// is reports whether an address is the person's.
func (p Person) is(addr string) bool { return sameAddress(addr, p.Email) }

// mentioned reports whether an encoded record may mention the person.
func mentioned(words [][]byte, data []byte) bool {
	data = bytes.ToLower(data)
	return slices.ContainsFunc(words, func(w []byte) bool { return bytes.Contains(data, w) })
}

// lowerWords returns the person's words in the form that mentioned expects.
func (p Person) lowerWords() [][]byte {
	var out [][]byte
	for _, w := range p.Words() {
		out = append(out, bytes.ToLower([]byte(w)))
	}
	return out
}

// redactFrom removes the person's address, number and name from a text, and reports whether it contained any of them.
func (p Person) redactFrom(text *string) bool {
	found := false
	for _, w := range p.Words() {
		if out, ok := redactWhole(*text, w); ok {
			*text, found = out, true
		}
	}
	return found
}

// redactFromEnd does the same at the end of a text that firstWords has truncated within one of them.
func (p Person) redactFromEnd(text *string) bool {
	start, cut := strings.CutSuffix(*text, "…")
	for _, w := range p.Words() {
		for n := len(w) - 1; cut && n >= leastWord; n-- {
			if i := len(start) - n; i >= 0 && strings.EqualFold(start[i:], w[:n]) {
				*text = start[:i] + redactedMask
				return true
			}
		}
	}
	return false
}
