// SPDX-License-Identifier: Apache-2.0

package console

import (
	"cmp"
	"fmt"
	"net/url"
	"slices"
	"strings"
	"unicode/utf8"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/locale"
	"refdesk/gateway/wording"
)

// introBytes limits how much of a chat's history its introduction quotes.
const introBytes = 12 << 10

// RingLine is Ring for chat programs, with the command that takes the chat.
func RingLine(chat *desk.Chat, dept *desk.Department, first *desk.Line, now desk.Time) string {
	return fmt.Sprintf("%s  To take it, reply %d.", Ring(chat, dept, first, now), chat.Number)
}

// Ring describes a waiting chat in one line: number first, who, where, how long, the page and the question. Without the first line, it
// says the patron's language.
func Ring(chat *desk.Chat, dept *desk.Department, first *desk.Line, now desk.Time) string {
	s := fmt.Sprintf("%s – waiting %s", heading(chat, dept), wording.Duration(now.Sub(chat.Since)))
	page := pageOf(chat)
	if page != "" {
		s += " – " + page
	}
	switch {
	case first == nil && chat.Locale != "":
		s += " – in " + locale.Get(chat.Locale).English + "."
	case first == nil || wording.OneLine(first.Text) == "":
		s += "."
	case page != "":
		s += ": " + quoted(first.Text, 160)
	default:
		s += " – " + quoted(first.Text, 160)
	}
	return s
}

// RosterName returns a chat's name in a contact list: `42 Ana – Reference – waiting`. If the chat is claimed by somebody other
// than me, the name ends with the owner's, as name returns it.
func RosterName(chat *desk.Chat, dept *desk.Department, me string, name func(account string) string) string {
	switch {
	case isOwner(chat, me):
		return heading(chat, dept)
	case chat.State == desk.Claimed && chat.Owner != "":
		return heading(chat, dept) + " – " + inline(name(chat.Owner), 40)
	}
	return heading(chat, dept) + " – " + string(chat.State)
}

// heading returns a chat's number, who asks, and where.
func heading(chat *desk.Chat, dept *desk.Department) string {
	who := cmp.Or(inline(chat.Name, 40), "Guest")
	return fmt.Sprintf("%d %s – %s", chat.Number, who, inline(departmentName(dept, chat.Department), 40))
}

// separators replaces the characters that separate the parts of the desk's own lines.
var separators = strings.NewReplacer("–", "-", "—", "-", "\"", "'", "«", "'", "»", "'")

// inline makes text by strangers part of a line: on one line, shortened, and without the separators of such lines.
func inline(s string, n int) string { return wording.Cut(separators.Replace(wording.OneLine(s)), n) }

// quoted returns a text in quotes, for use within a line.
func quoted(s string, n int) string {
	return "\"" + inline(s, n) + "\""
}

// pageOf returns the path of the page on which the patron asked, or "" for the front page, whose path says nothing.
func pageOf(chat *desk.Chat) string {
	u, err := url.Parse(chat.PageURL)
	if chat.PageURL == "" || err != nil {
		return ""
	}
	path := u.EscapedPath()
	if path == "/" && u.RawQuery == "" {
		return ""
	}
	if decoded, err := url.PathUnescape(path); err == nil && utf8.ValidString(decoded) {
		path = decoded
	}
	if u.RawQuery != "" { // the parameters that an admin has named
		path += "?" + u.RawQuery
	}
	return inline(path, 60)
}

// Intro returns what a chat's address says first, after somebody has claimed the chat: who asks, where, how long they waited,
// and what was said so far. lines are the chat's lines; name returns the public name of an account (see Names).
func Intro(chat *desk.Chat, dept *desk.Department, lines []*desk.Line, name func(account string) string, now desk.Time) string {
	head := heading(chat, dept)
	if chat.Answered || chat.ClaimedAt < chat.Since {
		head += " – open for " + wording.Duration(now.Sub(chat.Opened))
	} else {
		head += " – waited " + wording.Duration(chat.ClaimedAt.Sub(chat.Since))
	}
	if page := pageOf(chat); page != "" {
		head += " – " + page
	}
	out := []string{head}
	if chat.Email != "" {
		out = append(out, addressLine(chat.Email, chat.Verified))
	}
	if len(chat.Tags) > 0 {
		out = append(out, "Tagged "+tagWords(chat.Tags)+".")
	}
	said, left := past(chat, lines, name)
	if left > 0 {
		out = append(out, fmt.Sprintf("… %s before this", wording.Count(left, "message")))
	}
	return strings.Join(append(out, said...), "\n")
}

// addressLine names a patron's address, and says whether it is known to be theirs.
func addressLine(address string, verified bool) string {
	if verified {
		return fmt.Sprintf("E-mail: %s (verified).", inline(address, 254))
	}
	return fmt.Sprintf("E-mail: %s (not verified).", inline(address, 254))
}

// past returns the newest lines of a chat that fit, oldest first, and the number of those that don't.
func past(chat *desk.Chat, lines []*desk.Line, name func(account string) string) (said []string, left int) {
	return newest(len(lines), func(i int) string { return speaker(chat, lines[i], name) + ": " + indented(lines[i].Text) })
}

// newest returns the last of n texts that fit into an introduction, in order and without empty ones, and the number of those
// before.
func newest(n int, text func(i int) string) (fit []string, left int) {
	room := introBytes
	for i := n - 1; i >= 0; i-- {
		s := text(i)
		if s == "" {
			continue
		}
		if room -= len(s); room < 0 && len(fit) > 0 {
			return fit, i + 1
		}
		fit = slices.Insert(fit, 0, s)
	}
	return fit, 0
}

// indented indents all lines of a text but the first, so that none looks like a line of somebody else's.
func indented(s string) string { return strings.Join(lines(s), "\n    ") }

// speaker returns the name of a line's writer.
func speaker(chat *desk.Chat, l *desk.Line, name func(account string) string) string {
	switch {
	case l.Kind == desk.NoteLine:
		return fmt.Sprintf("Note (%s)", inline(name(l.By), 40))
	case l.From == desk.FromStaff:
		return inline(name(l.By), 40)
	case l.From == desk.FromSystem:
		return deskName
	}
	return cmp.Or(inline(Unmarked(chat.Name), 40), "Patron")
}

// Taken replaces the text of a ring that somebody has answered. It also reads well as a second message, which is how clients
// without XEP-0308 show it.
func Taken(number uint64, by string) string {
	return fmt.Sprintf("%d has been answered by %s.", number, inline(cmp.Or(by, "a colleague"), 40))
}

// GaveUp replaces the text of a ring for a chat that is missed. What became of the chat is told in a message of its own.
func GaveUp(number uint64) string { return fmt.Sprintf("%d is no longer waiting.", number) }

func tagWords(tags []string) string { return wording.List(mapped(tags, wording.OneLine)) }

// caller returns how the desk calls the patron of a chat.
func caller(chat *desk.Chat) string {
	return cmp.Or(wording.Cut(wording.OneLine(chat.Name), 40), "Guest")
}

// patron is caller for the start of a sentence, or for a name that stands alone.
func patron(chat *desk.Chat) string {
	if chat.Name == "" {
		return "the patron"
	}
	return caller(chat)
}

// departmentName returns the name of a department as people know it.
func departmentName(d *desk.Department, id string) string {
	if d == nil || d.Name == "" {
		return id
	}
	return wording.OneLine(d.Name)
}
