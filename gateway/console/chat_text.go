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
	"refdesk/gateway/ops/danger"
	"refdesk/gateway/wording"
)

// introBytes limits how much of a chat's history its introduction quotes.
const introBytes = 12 << 10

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

// chatHeading formats a chat's number, patron and department, as in its contact's name.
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

// chatTitle names a chat after the word "chat": "42 with Mia, Reference". department may be empty.
func chatTitle(chat *desk.Chat, department string) string {
	return joinFields(fmt.Sprintf("%d with %s", chat.Number, cmp.Or(inlineName(chat.Name), "Guest")), department)
}

// Intro returns the first message that the account me gets in a chat: patron, department, wait and the
// transcript in lines. hint, which may be empty, precedes the transcript, because clients preview the
// last line.
func Intro(r desk.Reader, me string, chat *desk.Chat, hint string, messages []*desk.ChatMessage, now desk.Time) string {
	dept, _ := r.Department(chat.Department)
	out := introHeading(chat, dept, departmentLabel(r, me, chat.Department), now)
	if hint != "" {
		out = append(out, hint)
	}
	return strings.Join(append(out, introTranscript(chat, messages, PublicNames(r))...), "\n")
}

// introHeading returns the lines of an Intro that describe the chat.
func introHeading(chat *desk.Chat, dept *desk.Department, deptLabel string, now desk.Time) []string {
	age := "waited " + wording.ShortDuration(chat.ClaimedAt.Sub(chat.Since))
	if chat.MissedAt != 0 {
		age = "missed " + wording.ShortDuration(now.Sub(chat.MissedAt)) + " ago"
	} else if chat.Answered || chat.ClaimedAt < chat.Since {
		age = "open for " + wording.ShortDuration(now.Sub(chat.Opened))
	}

	out := []string{"Chat " + joinFields(chatTitle(chat, deptLabel), age, pageField(chat))}
	if chat.Email != "" {
		out = append(out, addressWithStatus(chat.Email, chat.Verified))
	}
	if notice := wording.ChatDeletionNotice(chat, dept); notice != "" {
		out = append(out, notice)
	}
	if len(chat.Tags) > 0 {
		out = append(out, "Tagged "+formatTags(chat.Tags)+".")
	}
	return out
}

// introTranscript formats the newest messages, and counts the others. name returns an account's public
// name.
func introTranscript(chat *desk.Chat, messages []*desk.ChatMessage, name func(account string) string) []string {
	transcript, omitted := recentTranscript(chat, messages, name)
	if omitted > 0 {
		return slices.Insert(transcript, 0, fmt.Sprintf("… %s before this", wording.Count(omitted, "message")))
	}
	return transcript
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

// recentTranscript formats the newest messages that fit in introBytes, oldest first, and returns how
// many it omitted.
func recentTranscript(
	chat *desk.Chat, messages []*desk.ChatMessage, name func(account string) string,
) (transcript []string, omitted int) {
	return tailThatFits(len(messages), func(i int) string {
		return speaker(chat, messages[i], name) + ": " + indented(messages[i].Text)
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

// speaker returns the display name of a message's author.
func speaker(chat *desk.Chat, m *desk.ChatMessage, name func(account string) string) string {
	switch {
	case m.Kind == desk.NoteMessage:
		return fmt.Sprintf("Note (%s)", inline(name(m.By), 40))
	case m.From == desk.FromStaff:
		return inline(name(m.By), 40)
	case m.From == desk.FromSystem:
		return deskName
	}
	return patronLabel(chat)
}

// patronLabel returns the name that starts a patron's message or ring. A name that could pass for the
// desk, for one of its warnings or for markup is replaced.
func patronLabel(chat *desk.Chat) string {
	name := inlineName(StripDeskPrefix(chat.Name))
	word, _ := cutWord(name)
	first, _ := utf8.DecodeRuneInString(name)
	_, isDesk := cutDeskPrefix("[" + plainWord(word) + "]")
	isWarning := IsRefusal(name+": ") || strings.HasPrefix(name+": ", danger.Prefix)
	if isDesk || isWarning || !unicode.IsLetter(first) {
		return "Patron"
	}
	return name
}

// WithPatronName prefixes a patron's message with their name, to set it apart from a message by the desk.
func WithPatronName(chat *desk.Chat, text string) string {
	name := patronLabel(chat)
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

func formatTags(tags []string) string { return wording.List(mapSlice(tags, wording.OneLine)) }

// patronName returns the patron's display name, or "Guest".
func patronName(chat *desk.Chat) string {
	return cmp.Or(wording.Truncate(wording.OneLine(chat.Name), 40), "Guest")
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
