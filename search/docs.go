// SPDX-License-Identifier: Apache-2.0

package search

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"refdesk/cluster/desk"
)

// maxWhole limits the text of a whole chat or ticket, in bytes.
const maxWhole = 256 << 10

func lineID(seq uint64) string      { return fmt.Sprintf("l%016x", seq) }
func entryID(seq uint64) string     { return fmt.Sprintf("e%016x", seq) }
func chatID(number uint64) string   { return fmt.Sprintf("c%016x", number) }
func ticketID(number uint64) string { return fmt.Sprintf("t%016x", number) }

// states returns the values by which is: finds a chat.
func states(chat *desk.Chat) []string {
	switch chat.State {
	case desk.Missed:
		if chat.FollowUp == desk.InTicket {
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

// has returns the values by which has: finds a chat.
func has(chat *desk.Chat) (out []string) {
	if chat.Email != "" {
		out = append(out, "email")
	}
	if chat.Score > 0 {
		out = append(out, "rating")
	}
	return out
}

// umlauts replaces the letters that German names are also written without.
var umlauts = strings.NewReplacer("ä", "ae", "ö", "oe", "ü", "ue", "Ä", "Ae", "Ö", "Oe", "Ü", "Ue")

// knownAs returns the names, addresses and numbers by which people search for somebody.
func knownAs(names ...string) (out []string) {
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

func about(chat *desk.Chat) Doc {
	return Doc{
		Chat: chat.Number, Dept: chat.Department, Staff: slices.Concat([]string{chat.Owner}, chat.Joined, chat.Watching), Patron: knownAs(chat.Name, chat.Email),
		Tags: chat.Tags, Has: has(chat), Is: states(chat), Rating: int(chat.Score),
	}
}

func lineDoc(chat *desk.Chat, l *desk.Line) Doc {
	d := about(chat)
	d.ID, d.Kind, d.Time, d.Text, d.Role = lineID(l.Seq), Line, l.At.Std(), l.Text, string(l.From)
	switch l.Kind {
	case desk.NoteLine:
		d.Role = "note"
	case desk.FileLine:
		d.Has = append(d.Has, "file")
	}
	return d
}

// chatDoc returns the document for a chat as a whole, so that words in different lines meet. Its text stands in its lines already.
func chatDoc(chat *desk.Chat, lines []*desk.Line) Doc {
	d := about(chat)
	d.ID, d.Kind, d.Time, d.Bare = chatID(chat.Number), Chat, chat.Opened.Std(), true
	d.People = slices.Concat(d.Patron, []string{strconv.FormatUint(chat.Number, 10)})
	if slices.ContainsFunc(lines, func(l *desk.Line) bool { return l.Kind == desk.FileLine }) {
		d.Has = append(d.Has, "file")
	}
	d.Text = wholeText(lines, func(l *desk.Line) string { return l.Text })
	return d
}

// wholeText joins the texts of lines or entries, as far as they fit.
func wholeText[T any](all []T, textOf func(T) string) string {
	var b strings.Builder
	for _, x := range all {
		if b.Len()+len(textOf(x)) > maxWhole {
			break
		}
		b.WriteString(textOf(x))
		b.WriteByte('\n')
	}
	return b.String()
}

func aboutTicket(t *desk.Ticket) Doc {
	d := Doc{Chat: t.Number, Dept: t.Department, Patron: knownAs(t.Name, t.Email), Tags: t.Tags, Is: []string{"ticket", "open"}, Has: []string{"email"}}
	if t.State == desk.TicketClosed {
		d.Is[1] = "closed"
	}
	d.Staff = []string{t.Assignee}
	if t.Email == "" {
		d.Has = nil
	}
	return d
}

func entryDoc(t *desk.Ticket, e *desk.TicketEntry) Doc {
	d := aboutTicket(t)
	d.ID, d.Kind, d.Time, d.Text, d.Role = entryID(e.Seq), Entry, e.At.Std(), e.Text, string(e.From)
	if e.Kind == desk.EntryNote {
		d.Role = "note"
	}
	if len(e.Files) > 0 {
		d.Has = append(d.Has, "file")
	}
	return d
}

func ticketDoc(t *desk.Ticket, entries []*desk.TicketEntry) Doc {
	d := aboutTicket(t)
	d.ID, d.Kind, d.Time, d.Title, d.Bare = ticketID(t.Number), Ticket, t.Opened.Std(), t.Subject, true
	d.People = slices.Concat(d.Patron, []string{strconv.FormatUint(t.Number, 10)})
	if slices.ContainsFunc(entries, func(e *desk.TicketEntry) bool { return len(e.Files) > 0 }) {
		d.Has = append(d.Has, "file")
	}
	d.Text = wholeText(entries, func(e *desk.TicketEntry) string { return e.Text })
	return d
}
