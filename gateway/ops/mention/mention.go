// SPDX-License-Identifier: Apache-2.0

// Package mention notifies the colleagues who are named as @name in an internal note, a room, or the
// reason for an action such as a transfer.
package mention

import (
	"context"
	"crypto/sha256"
	"fmt"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/lazyregexp"
	"refdesk/gateway/ops/colleague"
	"refdesk/gateway/wording"
)

// maxMentions limits how many colleagues one note notifies.
const maxMentions = 10

// maxNames limits how many names of one note are looked up.
const maxNames = 50

// mentionID is the format of a mention's message ID: the chat, the ticket and a unique suffix.
const mentionID = desk.MentionIDPrefix + "%d-%d-%s"

// roomSeparator precedes the department that follows the mentionID of a mention in a room.
const roomSeparator = "-room-"

// tokenRE matches an @name, capturing the name. It also matches URLs and email addresses, to skip the @
// inside them. Their local part must end in Latin script, because other scripts need no space before a mention.
var tokenRE = lazyregexp.New(`[@＠]([\pL\pN][\pL\pM\pN._-]*)` +
	`|(?:://|\.\pL{2,}/)[\pL\pM\pN_./@+%~:?=&#-]*` +
	`|[\p{Latin}\pN][_+-]*@`)

// domainRE matches the start of a domain name.
var domainRE = lazyregexp.New(`^[^.]+\.[\pL\pN]`)

// latinNameRE matches the name in text such as "ben看一下" or "ben_".
var latinNameRE = lazyregexp.New(`^[\p{Latin}\pM\pN._-]*[\p{Latin}\pM\pN]`)

// separateRE matches an @name that is not attached to the text before it.
var separateRE = lazyregexp.New(`(?:^|[^\pL\pN_/@+-])@([\pL\pN][\pL\pM\pN._-]*)`)

// nameRE matches up to four words that may be a name, as in "Ana Lima" or "D'Arcy".
var nameRE = lazyregexp.New(`^[\pL\pM\pN._-]+(?:[ '’][\pL\pM\pN._-]+){0,3}`)

// Notify sends a direct message to each colleague who is named as @name in a note and may
// read it. saved is the result of the command that stored the note. Repeating the call sends nothing
// new. It returns a warning for the author if a colleague was not notified, and "" otherwise.
//
// The message does not quote the note, because a copy would survive redaction and erasure.
func Notify(ctx context.Context, store desk.Store, author desk.Actor, saved desk.Result, note string) string {
	if !strings.ContainsAny(note, "@＠") {
		return ""
	}

	_ = store.WaitApplied(ctx, saved.Seq) // if this fails, so do the reads below
	return notifyEach(ctx, store, author, note, "note", func(to string) error {
		return sendForNote(ctx, store, author, to, saved)
	})
}

// NotifyInRoom is like Notify for a message in a department's room. id identifies it among the author's.
func NotifyInRoom(ctx context.Context, store desk.Store, author desk.Actor, department, id, text string) string {
	if !strings.ContainsAny(text, "@＠") {
		return ""
	}

	return notifyEach(ctx, store, author, text, "room", func(to string) error {
		rooms, err := desk.Get(ctx, store, desk.StaffActor(to, ""), desk.Reader.Rooms)
		if err != nil {
			return err
		}

		i := slices.IndexFunc(rooms, func(d desk.DepartmentView) bool { return d.ID == department })
		if i < 0 {
			return &desk.Error{Code: desk.NotAllowed}
		}

		body := "I mentioned you in the " + wording.OneLine(rooms[i].Name) + " room."
		messageID := fmt.Sprintf(mentionID, 0, 0, suffix(department+" "+id, to)) + roomSeparator + department
		return send(ctx, store, author, to, messageID, body)
	})
}

// notifyEach calls notify for each colleague whom a note or room message mentions, and returns the warnings.
func notifyEach(ctx context.Context, store desk.Store, author desk.Actor, text, noun string, notify func(to string) error) string {
	staff, err := desk.Get(ctx, store, author, desk.Reader.StaffList)
	if err != nil {
		return "Your colleagues could not be notified."
	}

	colleagues, warnings := Find(text, staff)
	colleagues = slices.DeleteFunc(colleagues, func(p *desk.Staff) bool { return p.Account == author.ID })
	if len(colleagues) > maxMentions {
		colleagues = colleagues[:maxMentions]
		warnings = append(warnings, fmt.Sprintf("Only the first %d colleagues were notified.", maxMentions))
	}

	for _, p := range colleagues {
		err := notify(p.Account)
		switch {
		case desk.IgnoreHidden(err) != nil:
			warnings = append(warnings, wording.OneLine(p.PublicName)+" could not be notified.")
		case err != nil:
			warnings = append(warnings, wording.OneLine(p.PublicName)+" can’t read this "+noun+" and was not notified.")
		}
	}

	return strings.Join(warnings, " ")
}

// Find returns the staff that a note mentions, and a warning for each unknown or ambiguous name.
func Find(note string, staff []*desk.Staff) (found []*desk.Staff, warnings []string) {
	seen := map[string]bool{}
	var unknown []string
	matches := slices.DeleteFunc(tokenRE().FindAllStringSubmatchIndex(note, -1), func(m []int) bool { return m[2] < 0 })
	for i, match := range matches {
		if i == maxNames {
			warnings = append(warnings, fmt.Sprintf("Only the first %d names were looked up.", maxNames))
			break
		}

		name, named := Leading(note[match[2]:], staff)
		if latin := latinNameRE().FindString(name); len(named) == 0 && latin != "" {
			name, named = Leading(latin, staff)
		}

		before, _ := utf8.DecodeLastRuneInString(note[:match[0]])
		isAddress := len(named) == 0 && unicode.In(before, unicode.L, unicode.N) && domainRE().MatchString(name)
		if isAddress || seen[strings.ToLower(name)] {
			continue
		}
		seen[strings.ToLower(name)] = true

		switch {
		case len(named) == 0:
			unknown = append(unknown, "@"+wording.Truncate(name, 40))
		case len(named) > 1:
			warnings = append(warnings, fmt.Sprintf(
				"@%s matches several colleagues, so none was notified. Use a username, such as @%s.",
				name, named[0].Account))
		case !slices.Contains(found, named[0]):
			found = append(found, named[0])
		}
	}

	if len(unknown) > 0 {
		warnings = append(warnings, "No colleague is called "+wording.ListWithOr(unknown)+". To notify one, use their first name or username.")
	}
	return found, warnings
}

// Mentions reports whether a note mentions an account.
func Mentions(r desk.Reader, note, account string) bool {
	if !strings.ContainsAny(note, "@＠") {
		return false
	}

	found, _ := Find(note, r.StaffList())
	return slices.ContainsFunc(found, func(p *desk.Staff) bool { return p.Account == account })
}

// Index returns the offset of the first @name that matches a staff member whom accept approves, or -1.
// It skips handles of the form @name@host, and like Find looks up at most maxNames names.
// It recognises fewer forms than Find, and must not learn more: a match holds a reply to a patron.
func Index(text string, staff []*desk.Staff, accept func(name string, p *desk.Staff) bool) int {
	for _, match := range separateRE().FindAllStringSubmatchIndex(text, maxNames) {
		name, named := Leading(text[match[2]:], staff)
		isHandle := strings.HasPrefix(text[match[3]:], "@")
		if !isHandle && slices.ContainsFunc(named, func(p *desk.Staff) bool { return accept(name, p) }) {
			return match[2] - len("@")
		}
	}
	return -1
}

// Leading returns the longest name at the start of text, which follows an @, and the staff whom it
// may mean. Only whole names count, because the author is not told who was notified. If there is no
// match, name is the first word.
func Leading(text string, staff []*desk.Staff) (name string, named []*desk.Staff) {
	name = nameRE().FindString(text)
	for {
		name = strings.TrimRight(name, ".-")
		if found, quality := colleague.Match(name, staff); quality.Whole() {
			return name, found
		}

		end := strings.LastIndexAny(name, " '’")
		if end < 0 {
			return name, nil
		}
		name = name[:end]
	}
}

func sendForNote(ctx context.Context, store desk.Store, author desk.Actor, to string, saved desk.Result) error {
	var place string
	err := store.View(ctx, desk.StaffActor(to, ""), func(r desk.Reader) (err error) {
		if saved.Entry != 0 {
			place = fmt.Sprint("ticket ", saved.Ticket)
			_, err = r.Entry(saved.Ticket, saved.Entry)
		} else {
			place = fmt.Sprint("chat ", saved.Chat)
			_, err = r.ChatMessage(saved.Chat, max(saved.MessageNumber, 1)) // a reason has no Line, and all lines have the same readers
		}
		return err
	})
	if err != nil {
		return err
	}

	id := fmt.Sprintf(mentionID, saved.Chat, saved.Ticket, suffix(fmt.Sprint(saved.Seq), to))
	return send(ctx, store, author, to, id, "I mentioned you in a note on "+place+".")
}

// suffix returns the unique part of a mentionID.
func suffix(source, to string) string {
	return fmt.Sprintf("%.12x", sha256.Sum256([]byte(source+" "+to)))
}

func send(ctx context.Context, store desk.Store, author desk.Actor, to, id, body string) error {
	key, _, _ := strings.Cut(id, roomSeparator) // keys must be short
	_, err := store.Do(ctx, desk.Request{
		Actor:   author,
		Key:     desk.IdempotencyKey{Kind: desk.KeySession, Principal: author.ID, ID: key},
		Command: &desk.SendDirectMessage{To: to, ID: id, Body: body},
	})
	return err
}

// Target returns the chat or ticket that a message from Notify refers to. Both are 0
// for any other message.
func Target(m *desk.DirectMessage) (chat, ticket uint64) {
	if _, err := fmt.Sscanf(m.ID, mentionID, &chat, &ticket, new(string)); err != nil {
		return 0, 0
	}
	return chat, ticket
}

// Room returns the department whose room a message from NotifyInRoom refers to, or "".
func Room(m *desk.DirectMessage) string {
	if !strings.HasPrefix(m.ID, desk.MentionIDPrefix) {
		return ""
	}

	_, department, _ := strings.Cut(m.ID, roomSeparator)
	return department
}
