// SPDX-License-Identifier: Apache-2.0

// Package export converts chats, tickets and recorded questions to the formats in which they leave
// the desk. The staff pages, the CLI and the staff API share it. Callers write the audit entries.
package export

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	"refdesk/cluster/desk"
	"refdesk/gateway/wording"
)

// Conversation is a chat or a ticket with all its messages, as it is exported.
type Conversation struct {
	Number     uint64            `json:"number"`
	Kind       string            `json:"kind"` // "chat" or "ticket"
	Opened     time.Time         `json:"opened"`
	Ended      time.Time         `json:"ended,omitzero"`
	Department string            `json:"department"`
	State      string            `json:"state"`
	Subject    string            `json:"subject"` // for a chat, the start of the patron's first message
	Name       string            `json:"name"`
	OtherNames []string          `json:"other_names,omitempty"`      // only in a person's export
	Danger     bool              `json:"may_be_in_danger,omitempty"` // desk.Chat.Danger; only in a person's export
	Email      string            `json:"email"`
	Phone      string            `json:"phone,omitempty"`
	Channel    desk.Channel      `json:"-"`                // of a ticket, for the API
	Staff      string            `json:"staff"`            // account of its last owner
	Tags       []string          `json:"tags"`             // never nil, so that JSON always has a list
	Fields     map[string]string `json:"fields,omitempty"` // custom fields
	Rating     uint64            `json:"rating,omitzero"`  // 1 to 5
	Comment    string            `json:"comment,omitempty"`
	Page       string            `json:"page,omitempty"` // where the chat began
	Chat       uint64            `json:"chat,omitzero"`  // the chat that the ticket was created from
	Messages   []Message         `json:"messages"`

	// What the statistics need besides the above. Only JSON has these.
	Claimed  time.Time `json:"claimed,omitzero"` // the claim that led to a chat's first reply
	Missed   bool      `json:"missed,omitempty"`
	Spam     bool      `json:"spam,omitempty"`
	Question string    `json:"question,omitempty"` // the recorded question that the ticket follows up

	attached []archiveFile // attachments and original emails, for archive exports
}

// Message is a chat message or a ticket entry.
type Message struct {
	At    time.Time `json:"at"`
	From  desk.From `json:"from"`
	By    string    `json:"by,omitempty"` // staff account or sender address
	Kind  string    `json:"kind"`         // desk.ChatMessageKind or desk.EntryKind
	Text  string    `json:"text"`
	Held  string    `json:"held,omitempty"`      // why the sender may be forged: desk.HeldReason
	Cut   bool      `json:"truncated,omitempty"` // the full text is only in the original email
	Files []string  `json:"files,omitempty"`

	Unsent  bool   `json:"unsent,omitempty"`  // staff unsent this reply, so it has no text or files
	Trimmed string `json:"trimmed,omitempty"` // what Text omits of an email, except quotes of the thread
	Subject string `json:"subject,omitempty"` // of a patron's email, if it is new to the ticket
}

// subjectRunes is how much of a chat's first message serves as its subject.
const subjectRunes = 120

// Kind defines how an export lists and reads chats or tickets. read returns nil to skip
// a conversation.
type Kind struct {
	Name   string
	opened func(rd desk.Reader, f desk.StatsFilter, after uint64) (numbers []uint64, next uint64)
	read   conversationReader
}

type conversationReader func(rd desk.Reader, number uint64) (*Conversation, error)

// The kinds of conversation.
var (
	Chats   = Kind{"chats", desk.Reader.OpenedChats, readRetainedChat}
	Tickets = Kind{"tickets", desk.Reader.OpenedTickets, readTicket}
)

// Each calls do for every conversation matching f. Each is read in its own transaction, so that a
// large export or a slow client does not tie up the store.
func (k Kind) Each(
	ctx context.Context, store desk.Store, actor desk.Actor, f desk.StatsFilter, do func(*Conversation) error,
) error {
	for after, more := uint64(0), true; more; more = after != 0 {
		numbers, err := desk.Get(ctx, store, actor, func(rd desk.Reader) (numbers []uint64) {
			numbers, after = k.opened(rd, f, after)
			return numbers
		})
		if err != nil {
			return err
		}

		for _, n := range numbers {
			c, err := readConversation(ctx, store, actor, k.read, n)
			if c != nil {
				err = do(c)
			}
			if err != nil {
				return err
			}
		}
	}
	return nil
}

// readConversation reads a chat or a ticket. It returns nil for one that was erased since it was listed.
func readConversation(
	ctx context.Context, store desk.Store, actor desk.Actor, read conversationReader, number uint64,
) (*Conversation, error) {
	c, err := desk.Read(ctx, store, actor, func(rd desk.Reader) (*Conversation, error) {
		return read(rd, number)
	})
	return c, desk.IgnoreHidden(err)
}

// Read reads a conversation with its messages. It returns nil for one that exports leave out.
func (k Kind) Read(rd desk.Reader, number uint64) (*Conversation, error) { return k.read(rd, number) }

// department returns a department, or nil if it no longer exists.
func department(rd desk.Reader, id string) *desk.Department {
	d, _ := rd.Department(id)
	return d
}

// readRetainedChat reads a chat for a bulk export. It returns nil for NoStore chats, whose
// transcripts are deleted soon after they end and must not survive in an export.
func readRetainedChat(rd desk.Reader, number uint64) (*Conversation, error) {
	chat, err := rd.Chat(number)
	if err != nil || chat.NoStore {
		return nil, err
	}
	return readChat(rd, number)
}

func readChat(rd desk.Reader, number uint64) (*Conversation, error) {
	chat, err := rd.Chat(number)
	if err != nil {
		return nil, err
	}

	messages, err := rd.ChatMessages(number, 0, 0)
	if err != nil {
		return nil, err
	}

	c := ChatHeader(rd, chat)
	for _, m := range messages {
		if c.Subject == "" && m.From == desk.FromPatron {
			c.Subject = wording.FirstWords(m.Body(), subjectRunes)
		}
		c.Messages = append(c.Messages, Message{
			At:   m.At.Std().UTC(),
			From: m.From,
			By:   m.By,
			Kind: string(m.Kind),
			Text: m.Text,
		})
	}

	return c, nil
}

// ChatHeader converts a chat without its messages and subject.
func ChatHeader(rd desk.Reader, chat *desk.Chat) *Conversation {
	d := department(rd, chat.Department)
	c := &Conversation{
		Number:     chat.Number,
		Kind:       "chat",
		Opened:     chat.Opened.Std().UTC(),
		Department: chat.Department,
		State:      string(chat.State),
		Name:       chat.Name,
		Email:      chat.Email,
		Staff:      chat.Owner,
		Tags:       append([]string{}, d.CurrentTags(chat.Tags)...),
		Rating:     chat.Score,
		Comment:    chat.Comment,
		Page:       chat.PageURL,
		Messages:   []Message{},
	}

	stats := rd.ChatStats(chat)
	c.Missed = stats.Missed
	if stats.HasWait() {
		c.Claimed = stats.ClaimedAt.Std().UTC()
	}
	if ended := cmp.Or(chat.ClosedAt, chat.MissedAt); ended != 0 {
		c.Ended = ended.Std().UTC()
	}

	c.Fields = exportedFields(d, chat.Fields)
	return c
}

func readTicket(rd desk.Reader, number uint64) (*Conversation, error) {
	t, err := rd.Ticket(number)
	if err != nil || t.Number != number { // merged since it was listed
		return nil, err
	}

	return ticketConversation(rd, t, rd.WholeThread(t))
}

// TicketHeader converts a ticket without its messages.
func TicketHeader(rd desk.Reader, t *desk.Ticket) *Conversation {
	d := department(rd, t.Department)
	c := &Conversation{
		Number:     t.Number,
		Kind:       "ticket",
		Opened:     t.Opened.Std().UTC(),
		Department: t.Department,
		State:      string(t.State),
		Subject:    t.Subject,
		Name:       t.Name,
		Email:      t.Email,
		Phone:      t.Phone,
		Channel:    rd.TicketChannel(t),
		Staff:      t.Assignee,
		Tags:       append([]string{}, d.CurrentTags(t.Tags)...),
		Fields:     exportedFields(d, t.Fields),
		Chat:       t.SourceChat(),
		Question:   t.Question,
		Spam:       t.Spam,
		Messages:   []Message{},
	}
	if ended := t.EndTime(); ended != 0 {
		c.Ended = ended.Std().UTC()
	}
	return c
}

// ticketConversation converts a ticket with the given entries, and lists their files.
func ticketConversation(rd desk.Reader, t *desk.Ticket, entries []*desk.TicketEntry) (*Conversation, error) {
	c := TicketHeader(rd, t)
	for _, e := range entries {
		if e.Mail == desk.OutUndone {
			c.Messages = append(c.Messages, unsentMessage(e))
			continue
		}

		name := fmt.Sprintf("ticket-%d-%d", e.Ticket, e.N)
		if e.Blob != "" {
			c.attached = append(c.attached, archiveFile{e.Blob, "mails/" + name + ".eml"})
		}
		for i, f := range e.Saved {
			if f.Hash != "" && f.Part == 0 {
				path := fmt.Sprintf("mails/%s-%d-%s", name, i+1, desk.FileName(e.Files[i].Name))
				c.attached = append(c.attached, archiveFile{f.Hash, path})
			}
		}

		files, err := rd.AttachedFiles(e.Ticket, e.N)
		if err != nil {
			return nil, err
		}
		m := entryMessage(e)
		m.Text = cmp.Or(rd.EmailRuleText(e), m.Text)
		for i, f := range files {
			c.attached = append(c.attached, archiveFile{f.Hash, fmt.Sprintf("files/%s-%d-%s", name, i+1, f.Name)})
			if !slices.Contains(m.Files, f.Name) {
				m.Files = append(m.Files, f.Name)
			}
		}
		c.Messages = append(c.Messages, m)
	}
	return c, nil
}

// unsentMessage converts a reply that never left. It has no content, because that may have been meant
// for another patron.
func unsentMessage(e *desk.TicketEntry) Message {
	return Message{At: e.WrittenAt().Std().UTC(), From: e.From, By: e.By, Kind: string(e.Kind), Unsent: true}
}

func entryMessage(e *desk.TicketEntry) Message {
	m := Message{
		At:   e.WrittenAt().Std().UTC(),
		From: e.From,
		By:   cmp.Or(e.By, e.Email),
		Kind: string(e.Kind),
		Text: cmp.Or(e.Text, e.What),
		Held: string(e.Held),
		Cut:  e.Truncated,

		Trimmed: e.Trimmed,
	}
	if e.NewSubject && e.N > 1 && e.From == desk.FromPatron {
		m.Subject = e.Subject
	}

	for _, f := range e.Files {
		m.Files = append(m.Files, f.Name)
	}
	return m
}

// text returns a message as a line of text. Further lines are indented, so that none looks like
// another message.
func (m *Message) text(c *Conversation, zone *time.Location) string {
	by := m.By
	switch {
	case m.From == desk.FromSystem:
		by = "Desk"
	case by == "" && m.From == desk.FromPatron:
		by = cmp.Or(c.Name, "Patron")
	case by == "": // imported without an author
		by = "Staff"
	}

	switch {
	case m.Unsent: // a forward's messages are notes too
		by += " (unsent)"
	case m.Kind == string(desk.NoteMessage):
		by += " (note)"
	case m.Held != "":
		by += " (on hold)"
	}

	text := m.Text
	if len(m.Files) > 0 {
		text = strings.TrimSpace(text + "\n[" + strings.Join(m.Files, ", ") + "]")
	}
	return m.At.In(zone).Format("2006-01-02 15:04 ") + by + ": " + strings.ReplaceAll(text, "\n", "\n    ") + "\n"
}
