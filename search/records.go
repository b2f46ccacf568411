// SPDX-License-Identifier: Apache-2.0

package search

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"refdesk/cluster/desk"
)

// maxCombinedText limits the concatenated text of a chat or ticket, in bytes.
const maxCombinedText = 256 << 10

func messageID(seq uint64) string   { return fmt.Sprintf("l%016x", seq) }
func entryID(seq uint64) string     { return fmt.Sprintf("e%016x", seq) }
func chatID(number uint64) string   { return fmt.Sprintf("c%016x", number) }
func ticketID(number uint64) string { return fmt.Sprintf("t%016x", number) }
func commentID(chat uint64) string  { return fmt.Sprintf("r%016x", chat) }

func formatNumber(n uint64) string { return strconv.FormatUint(n, 10) }

// isValues returns the values of the is: filter that match a chat's state. addChat overrides them while a
// closed chat is on the missed list.
func isValues(chat *desk.Chat) []string {
	if chat.AnsweredByFAQ() {
		if chat.State == desk.Ticketed {
			return []string{"ticket", "closed"}
		}
		return []string{"closed"}
	}

	switch chat.State {
	case desk.Missed:
		if chat.FollowUp == desk.WaitInTicket {
			return []string{"missed", "ticket"}
		}
		return []string{"missed"}
	case desk.Ticketed:
		return []string{"missed", "ticket", "closed"}
	case desk.Dismissed:
		return []string{"missed", "closed"}
	case desk.Closed:
		return []string{"closed"}
	}
	return []string{"open"}
}

// hasValues returns the values of the has: filter that match a chat, except for its rating.
func hasValues(chat *desk.Chat) (out []string) {
	if chat.Email != "" {
		out = append(out, "email")
	}
	return out
}

// umlauts transliterates German umlauts, so that Mueller finds Müller.
var umlauts = strings.NewReplacer("ä", "ae", "ö", "oe", "ü", "ue", "Ä", "Ae", "Ö", "Oe", "Ü", "Ue")

// nameVariants returns the non-empty names and their transliterations.
func nameVariants(names ...string) (out []string) {
	for _, n := range names {
		if n == "" {
			continue
		}
		out = append(out, n)
		if other := umlauts.Replace(n); other != n {
			out = append(out, other)
		}
	}
	return out
}

func chatMetadata(chat *desk.Chat) Doc {
	d := Doc{
		Chat:   chat.Number,
		Dept:   chat.Department,
		Staff:  slices.Concat([]string{chat.Owner}, chat.Joined, chat.Watching),
		Patron: nameVariants(chat.Name, chat.Email),
		Tags:   chat.Tags,
		Has:    hasValues(chat),
		Is:     isValues(chat),
		Rating: int(chat.Score),
		hint:   languageHint{locale: chat.Locale},
	}
	if department := chat.RatingDepartment(); department != "" {
		d.keys = []string{keyTerm(ratedKey, department)}
	}
	return d
}

// formerKey holds the accounts that are in a chat's Doc.Staff only because they wrote in it.
const formerKey = "former"

// withAuthors returns a chat's document with the staff who wrote its messages, so that the staff: filter
// finds a chat that they have passed on or left.
func withAuthors(d Doc, messages []*desk.ChatMessage) Doc {
	for _, m := range messages {
		if m.From == desk.FromStaff && !slices.Contains(d.Staff, m.By) {
			d.Staff = append(d.Staff, m.By)
			d.keys = append(d.keys, keyTerm(formerKey, m.By))
		}
	}
	return d
}

// messageDoc returns the document of a message. It shares the slices of metadata, which is from
// chatMetadata.
func messageDoc(metadata Doc, m *desk.ChatMessage) Doc {
	d := metadata
	d.ID = messageID(m.Seq)
	d.Kind = ChatMessage
	d.Time = m.At.Std()
	d.Text = m.Text
	d.Role = string(m.From)

	switch m.Kind {
	case desk.NoteMessage:
		d.Role = desk.FoundInNote
	case desk.FileMessage:
		d.Has = append(slices.Clip(d.Has), "file")
	}

	d.author = author{role: d.Role, account: m.By}
	return d
}

// chatDoc returns the document for a whole chat, which lets a query match words from different
// messages. Its text is not stored, since the message documents have it.
func chatDoc(chat *desk.Chat, messages []*desk.ChatMessage) Doc {
	d := withAuthors(chatMetadata(chat), messages)
	d.ID = chatID(chat.Number)
	d.Kind = Chat
	d.Time = chat.Opened.Std()
	d.Bare = true
	d.People = slices.Concat(d.Patron, []string{formatNumber(chat.Number)})

	if slices.ContainsFunc(messages, func(m *desk.ChatMessage) bool { return m.Kind == desk.FileMessage }) {
		d.Has = append(d.Has, "file")
	}
	d.Text = joinTexts(messages, func(m *desk.ChatMessage) string { return m.Text })

	for _, m := range messages {
		if m.From == desk.FromPatron {
			d.hint.addPatronText(m.Text)
		}
	}
	return d
}

// joinTexts concatenates the texts of messages or entries, up to maxCombinedText.
func joinTexts[T any](all []T, textOf func(T) string) string {
	var b strings.Builder
	for _, x := range all {
		if b.Len()+len(textOf(x)) > maxCombinedText {
			break
		}
		b.WriteString(textOf(x))
		b.WriteByte('\n')
	}

	return b.String()
}
