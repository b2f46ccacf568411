// SPDX-License-Identifier: Apache-2.0

package stafftext

import (
	"cmp"
	"fmt"
	"net/url"
	"regexp"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"refdesk/cluster/desk"
	"refdesk/gateway/ops/chatstate"
	"refdesk/gateway/ops/danger"
	"refdesk/gateway/wording"
)

// introBytes limits how much of a chat's history its introduction quotes.
const introBytes = 12 << 10

// RosterName returns a chat's roster name: `42 Ana – Reference – waiting`. If an account other than
// me owns the chat, it ends with name(owner).
func RosterName(chat *desk.Chat, dept *desk.Department, me string, name func(account string) string) string {
	switch {
	case chatstate.IsOwner(chat, me):
		return ChatHeading(chat, dept)
	case chat.State == desk.Claimed && chat.Owner != "":
		return ChatHeading(chat, dept) + " – " + wording.Inline(name(chat.Owner), 40)
	}
	return ChatHeading(chat, dept) + " – " + string(chat.State)
}

// ChatHeading formats a chat's number, patron and department, as in its contact's name.
func ChatHeading(chat *desk.Chat, dept *desk.Department) string {
	who := cmp.Or(wording.Inline(chat.Name, 40), "Guest")
	return fmt.Sprintf("%d %s – %s", chat.Number, who, wording.Inline(DepartmentName(dept, chat.Department), 40))
}

// PagePath returns the path of the page where the chat started, or "" for the uninformative "/".
func PagePath(chat *desk.Chat) string {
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

	return wording.Inline(path, 60)
}

// ChatTitle names a chat after the word "chat": "42 with Mia, Reference". department may be empty.
func ChatTitle(chat *desk.Chat, department string) string {
	return wording.JoinFields(fmt.Sprintf("%d with %s", chat.Number, cmp.Or(wording.InlineName(chat.Name), "Guest")), department)
}

// Intro returns the first message that the account me gets in a chat: patron, department, wait, page and
// the transcript. hint, which may be empty, precedes the transcript, because clients preview the
// last line.
func Intro(r desk.Reader, site Site, me string, chat *desk.Chat, hint string, messages []*desk.ChatMessage, now desk.Time) string {
	dept, _ := r.Department(chat.Department)
	out := introHeading(chat, dept, DepartmentLabel(r, me, chat.Department), now)
	if link := site.Line(ChatPage(chat.Number)); link != "" {
		out = append(out, link)
	}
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

	out := []string{"Chat " + wording.JoinFields(ChatTitle(chat, deptLabel), age, pageField(chat))}
	if chat.Email != "" {
		out = append(out, addressWithStatus(chat.Email, chat.Verified))
	}
	if notice := wording.ChatDeletionNotice(chat, dept); notice != "" {
		out = append(out, notice)
	}
	if len(chat.Tags) > 0 {
		out = append(out, "Tagged "+FormatTags(chat.Tags)+".")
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

// EmailLine formats a patron's email address and its verification status.
func EmailLine(address string, verified bool) string {
	return "Email: " + addressWithStatus(address, verified) + "."
}

func addressWithStatus(address string, verified bool) string {
	if verified {
		return wording.Inline(address, 254) + " (verified)"
	}
	return wording.Inline(address, 254) + " (not verified)"
}

// recentTranscript formats the newest messages that fit in introBytes, oldest first, and returns how
// many it omitted.
func recentTranscript(
	chat *desk.Chat, messages []*desk.ChatMessage, name func(account string) string,
) (transcript []string, omitted int) {
	return TailThatFits(len(messages), func(i int) string {
		return Speaker(chat, messages[i], name) + ": " + wording.Indented(messages[i].Text)
	})
}

// TailThatFits returns the last of n texts that together fit in introBytes, in order and skipping
// empty ones, and the number of earlier texts omitted.
func TailThatFits(n int, text func(i int) string) (fit []string, omitted int) {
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

// Speaker returns the display name of a message's author.
func Speaker(chat *desk.Chat, m *desk.ChatMessage, name func(account string) string) string {
	switch {
	case m.Kind == desk.NoteMessage:
		return fmt.Sprintf("Note (%s)", wording.Inline(name(m.By), 40))
	case m.From == desk.FromStaff:
		return wording.Inline(name(m.By), 40)
	case m.From == desk.FromSystem:
		return deskName
	}
	return patronLabel(chat)
}

// markerLookalikeRE matches a line that a reader could take for one of the desk's refusals.
var markerLookalikeRE = regexp.MustCompile(`^Not [a-z]+( over| to the draft)?: `)

// patronLabel returns the name that starts a patron's message or ring. A name that could pass for the
// desk, for one of its warnings or links, or for markup is replaced.
func patronLabel(chat *desk.Chat) string {
	name := wording.InlineName(StripDeskPrefix(chat.Name))
	word, _ := wording.CutWord(name)
	first, _ := utf8.DecodeRuneInString(name)
	_, isDesk := cutDeskPrefix("[" + wording.PlainWord(word) + "]")
	isWarning := markerLookalikeRE.MatchString(name+": ") || strings.HasPrefix(name+": ", danger.Prefix)
	isLink := wording.PlainWord(name) == strings.ToLower(pageLabel)
	if isDesk || isWarning || isLink || !unicode.IsLetter(first) {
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

func FormatTags(tags []string) string { return wording.List(mapSlice(tags, wording.OneLine)) }

// patronName returns the patron's display name, or "Guest".
func patronName(chat *desk.Chat) string {
	return cmp.Or(wording.Truncate(wording.OneLine(chat.Name), 40), "Guest")
}

// PatronInSentence is like patronName, but falls back to "the patron".
func PatronInSentence(chat *desk.Chat) string {
	if chat.Name == "" {
		return "the patron"
	}
	return patronName(chat)
}

// DepartmentName returns the display name of d, or id if d is nil or unnamed.
func DepartmentName(d *desk.Department, id string) string {
	if d == nil || d.Name == "" {
		return id
	}
	return wording.OneLine(d.Name)
}

// ChatMessageText returns the text of a message, or the name and size of its file. A deleted file has
// no name.
func ChatMessageText(r desk.Reader, m *desk.ChatMessage) string {
	if m.Kind != desk.FileMessage {
		return m.Text
	}
	f, err := r.ChatMessageFile(m.Chat, m.Number)
	if err != nil || f.Gone() {
		return "File: no longer available"
	}
	return "File: " + FileLabel(f)
}

func FileLabel(f *desk.File) string {
	return wording.Inline(f.Name, 120) + " (" + wording.Size(f.Size) + ")"
}

// NoteMarker precedes the text of every note shown in an XMPP client.
const NoteMarker = "only staff see it: "

// FormatChatMessage formats a chat message for the account me. Colleagues' messages, notes and system
// messages start with DeskPrefix; any imitation of DeskPrefix is stripped from the patron's messages.
// Files are shown by name and size.
func FormatChatMessage(r desk.Reader, me string, m *desk.ChatMessage) string {
	text := ChatMessageText(r, m)
	switch {
	case m.Kind == desk.NoteMessage && m.By == me:
		return DeskPrefix + "Note, " + NoteMarker + text
	case m.Kind == desk.NoteMessage:
		return fmt.Sprintf("%sNote by %s, %s%s", DeskPrefix, PublicNames(r)(m.By), NoteMarker, text)
	case m.From == desk.FromStaff && m.By != me:
		return DeskPrefix + PublicNames(r)(m.By) + ": " + text
	case m.From == desk.FromSystem:
		return DeskPrefix + "To the patron: " + wording.Quoted(text, desk.MaxText)
	case m.From == desk.FromPatron:
		return StripDeskPrefix(text)
	}

	return text
}
