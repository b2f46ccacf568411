// SPDX-License-Identifier: Apache-2.0

package wording

import (
	"slices"
	"strings"
)

// separatorReplacer neutralises the dashes and quotes that delimit fields in the desk's messages.
var separatorReplacer = strings.NewReplacer("–", "-", "—", "-", `"`, "'", "«", "'", "»", "'", "“", "'", "”", "'")

// nameReplacer removes the punctuation that ends a name in a heading or an entry of a list.
var nameReplacer = strings.NewReplacer(",", " ", ":", " ", "(", " ", ")", " ")

// Inline prepares untrusted text for embedding in a message. It collapses s to one line, replaces
// field separators and truncates it to n characters.
func Inline(s string, n int) string {
	return Truncate(separatorReplacer.Replace(OneLine(s)), n)
}

// InlineName is like Inline, for a name that other fields follow, as in "Mia Chen, 3 h ago: …". It also
// removes the punctuation that separates those fields.
func InlineName(s string) string { return Inline(nameReplacer.Replace(s), 40) }

// Quoted is like Inline, but adds double quotes.
func Quoted(s string, n int) string {
	return `"` + Inline(s, n) + `"`
}

// Indented indents every line but the first, so that none can pass for another speaker's message.
func Indented(s string) string { return strings.Join(SplitLines(s), "\n    ") }

// WithFullStop ends a sentence, unless its last words, such as a ticket's subject, already do.
func WithFullStop(s string) string {
	if strings.TrimRight(s, ".?!…") != s {
		return s
	}
	return s + "."
}

// JIDLink returns the xmpp: URI of a bare JID (RFC 5122). No punctuation may follow it, because some
// clients would make that part of the link.
func JIDLink(jid string) string { return "xmpp:" + jid }

// JoinFields joins the non-empty fields of a heading or an entry with commas.
func JoinFields(fields ...string) string {
	return strings.Join(slices.DeleteFunc(slices.Clone(fields), func(f string) bool { return f == "" }), ", ")
}
