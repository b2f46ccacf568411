// SPDX-License-Identifier: Apache-2.0

package console

import (
	"cmp"
	"fmt"
	"net/url"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/locale"
	"refdesk/gateway/wording"
)

// introBytes limits how much of a chat's history its introduction quotes.
const introBytes = 12 << 10

// RingLine is like Ring, but adds the command that claims the chat, for XMPP clients.
func RingLine(chat *desk.Chat, dept *desk.Department, first *desk.Line, now desk.Time) string {
	return fmt.Sprintf("Chat %s  To claim it, reply %d.", Ring(chat, dept, first, now), chat.Number)
}

// Ring describes a waiting chat in one line: number, patron, department, wait, page and question.
// If first is nil, the patron's language replaces the question.
func Ring(chat *desk.Chat, dept *desk.Department, first *desk.Line, now desk.Time) string {
	s := fmt.Sprintf("%s – waiting %s", chatHeading(chat, dept), wording.Duration(now.Sub(chat.Since)))
	page := pagePath(chat)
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

// RosterName returns a chat's roster name: `42 Ana – Reference – waiting`. If an account other than
// me owns the chat, it ends with name(owner).
func RosterName(chat *desk.Chat, dept *desk.Department, me string, name func(account string) string) string {
	switch {
	case isOwner(chat, me):
		return chatHeading(chat, dept)
	case chat.State == desk.Claimed && chat.Owner != "":
		return chatHeading(chat, dept) + " – " + inline(name(chat.Owner), 40)
	}
	return chatHeading(chat, dept) + " – " + string(chat.State)
}

// chatHeading formats a chat's number, patron and department.
func chatHeading(chat *desk.Chat, dept *desk.Department) string {
	who := cmp.Or(inline(chat.Name, 40), "Guest")
	return fmt.Sprintf("%d %s – %s", chat.Number, who, inline(departmentName(dept, chat.Department), 40))
}

// pagePath returns the path of the page where the chat started, or "" for the uninformative "/".
func pagePath(chat *desk.Chat) string {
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
	if u.RawQuery != "" { // contains only parameters that an admin has allowed
		path += "?" + u.RawQuery
	}

	return inline(path, 60)
}

// Intro returns the first message shown after a chat is claimed: patron, department, wait and the
// transcript so far. name returns an account's public name (see Names).
func Intro(
	chat *desk.Chat, dept *desk.Department, lines []*desk.Line, name func(account string) string, now desk.Time,
) string {
	head := chatHeading(chat, dept)
	if chat.MissedAt != 0 {
		head += " – missed " + wording.Duration(now.Sub(chat.MissedAt)) + " ago"
	} else if chat.Answered || chat.ClaimedAt < chat.Since {
		head += " – open for " + wording.Duration(now.Sub(chat.Opened))
	} else {
		head += " – waited " + wording.Duration(chat.ClaimedAt.Sub(chat.Since))
	}

	if page := pagePath(chat); page != "" {
		head += " – " + page
	}

	out := []string{head}
	if chat.Email != "" {
		out = append(out, emailLine(chat.Email, chat.Verified))
	}
	if notice := wording.NotKept(chat, dept); notice != "" {
		out = append(out, notice)
	}
	if len(chat.Tags) > 0 {
		out = append(out, "Tagged "+formatTags(chat.Tags)+".")
	}

	transcript, omitted := recentTranscript(chat, lines, name)
	if omitted > 0 {
		out = append(out, fmt.Sprintf("… %s before this", wording.Count(omitted, "message")))
	}
	return strings.Join(append(out, transcript...), "\n")
}

// emailLine formats a patron's email address and its verification status.
func emailLine(address string, verified bool) string {
	return "Email: " + addressWithStatus(address, verified) + "."
}

func addressWithStatus(address string, verified bool) string {
	if verified {
		return inline(address, 254) + " (verified)"
	}
	return inline(address, 254) + " (not verified)"
}

// recentTranscript formats the newest lines that fit in introBytes, oldest first, and returns how
// many it omitted.
func recentTranscript(
	chat *desk.Chat, lines []*desk.Line, name func(account string) string,
) (transcript []string, omitted int) {
	return tailThatFits(len(lines), func(i int) string {
		return speaker(chat, lines[i], name) + ": " + indented(lines[i].Text)
	})
}

// tailThatFits returns the last of n texts that together fit in introBytes, in order and skipping
// empty ones, and the number of earlier texts omitted.
func tailThatFits(n int, text func(i int) string) (fit []string, omitted int) {
	budget := introBytes
	for i := n - 1; i >= 0; i-- {
		s := text(i)
		if s == "" {
			continue
		}

		budget -= len(s)
		if budget < 0 && len(fit) > 0 {
			return fit, i + 1
		}
		fit = slices.Insert(fit, 0, s)
	}

	return fit, 0
}

// indented indents every line but the first, so that none can pass for another speaker's message.
func indented(s string) string { return strings.Join(splitLines(s), "\n    ") }

// speaker returns the display name of a line's author.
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

// WithPatronName prefixes a patron's message with their name, to set it apart from a message by the
// desk. A name that could pass for the desk or for markup is replaced.
func WithPatronName(chat *desk.Chat, text string) string {
	name := inline(Unmarked(chat.Name), 40)
	word, _ := cutWord(name)
	first, _ := utf8.DecodeRuneInString(name)
	if _, isDesk := cutDeskPrefix("[" + plainWord(word) + "]"); isDesk || !unicode.IsLetter(first) {
		name = "Patron"
	}

	if action, ok := strings.CutPrefix(text, "/me "); ok {
		return "* " + name + " " + action
	}
	if strings.HasPrefix(text, ">") || strings.HasPrefix(text, "```") { // blocks must start a line (XEP-0393)
		return name + ":\n" + text
	}
	return name + ": " + text
}

// withFullStop ends a sentence, unless its last words, such as a ticket's subject, already do.
func withFullStop(s string) string {
	if strings.TrimRight(s, ".?!…") != s {
		return s
	}
	return s + "."
}

// jidLink returns the xmpp: URI of a bare JID (RFC 5122). No punctuation may follow it, because some
// clients would make that part of the link.
func jidLink(jid string) string { return "xmpp:" + jid }

// Taken returns the correction (XEP-0308) for a ring after the chat is claimed. It also reads well
// as a separate message, which is how clients without corrections show it.
func Taken(number uint64, by string) string {
	return fmt.Sprintf("Chat %d has been answered by %s.", number, inline(cmp.Or(by, "a colleague"), 40))
}

// GaveUp returns the correction for a ring after the chat is missed. A separate message reports the
// outcome.
func GaveUp(number uint64) string { return fmt.Sprintf("Chat %d is no longer waiting.", number) }

func formatTags(tags []string) string { return wording.List(mapSlice(tags, wording.OneLine)) }

// patronName returns the patron's display name, or "Guest".
func patronName(chat *desk.Chat) string {
	return cmp.Or(wording.Cut(wording.OneLine(chat.Name), 40), "Guest")
}

// patronInSentence is like patronName, but falls back to "the patron".
func patronInSentence(chat *desk.Chat) string {
	if chat.Name == "" {
		return "the patron"
	}
	return patronName(chat)
}

// departmentName returns the display name of d, or id if d is nil or unnamed.
func departmentName(d *desk.Department, id string) string {
	if d == nil || d.Name == "" {
		return id
	}
	return wording.OneLine(d.Name)
}
