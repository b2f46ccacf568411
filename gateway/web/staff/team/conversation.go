// SPDX-License-Identifier: Apache-2.0

package team

import (
	"fmt"
	"iter"
	"math"
	"slices"

	"refdesk/cluster/desk"
	"refdesk/gateway/console"
	"refdesk/gateway/notify/notice"
	"refdesk/gateway/web/staff/session"
)

const (
	pageSize    = 50
	maxPageSize = 500 // a page grows to this size to include the first unread message

	newest uint64 = math.MaxUint64 // as an upper bound for seqs
)

// conversation is one page of a room, or of the messages exchanged with a colleague.
type conversation struct {
	Name, URL  string
	Room       string // department ID; "" for direct messages
	Subject    string
	Disabled   bool      // the colleague's account
	Messages   []message // oldest first
	EarlierURL string
	Latest     bool     // the page ends with the newest message
	Superseded []uint64 // seqs that an open page must remove

	lastUnread uint64 // seq; 0 if all are read
}

type message struct {
	Seq         uint64
	At          desk.Time
	From, Name  string
	Text        string
	Link        session.PageLink // the chat or ticket of a mention or question
	FirstUnread bool
	Edited      bool
	Retracted   bool
}

// readConversation reads the page that ends before a seq.
func (p Page) readConversation(rd desk.Reader, me string, scope desk.ReadScope, before uint64) (*conversation, error) {
	c := &conversation{URL: urlOf(scope), Room: scope.Room, Latest: before == newest}

	var edits map[uint64]notice.Edit
	var messages iter.Seq[message]
	if scope.Room != "" {
		room, err := rd.Room(scope.Room)
		if err != nil {
			return nil, err
		}
		c.Name = session.DepartmentNames(rd.DepartmentNames())(scope.Room)
		c.Subject = room.Subject
		edits = notice.RoomEdits(rd, room, p.Config.XMPPDomain)
		messages = roomMessages(rd, scope.Room, before)
	} else {
		colleague, err := rd.StaffMember(scope.Colleague)
		if err != nil {
			return nil, err
		}
		c.Name = colleague.Name
		c.Disabled = colleague.Disabled
		edits = notice.DirectEdits(rd, scope.Colleague, 0)
		messages = directMessages(rd, scope.Colleague, before)
	}

	for seq, edit := range edits {
		if edit == notice.Superseded {
			c.Superseded = append(c.Superseded, seq)
		}
	}

	read := notice.Open(rd, me).ReadUpTo(scope)
	firstUnread := -1
	for m := range messages {
		m.Edited = edits[m.Seq] == notice.Correction
		m.Retracted = edits[m.Seq] == notice.Retraction || (m.Edited && m.Text == "")
		if edits[m.Seq] == notice.Superseded || (m.Text == "" && !m.Retracted) { // a reaction has no text
			continue
		}

		n := len(c.Messages)
		if n == maxPageSize || (n >= pageSize && m.Seq <= read) {
			c.EarlierURL = fmt.Sprint(c.URL, "&before=", c.Messages[n-1].Seq)
			break
		}
		if m.Seq > read && m.From != me {
			firstUnread = n
			c.lastUnread = max(c.lastUnread, m.Seq)
		}

		m.Name = session.StaffName(rd, m.From)
		c.Messages = append(c.Messages, m)
	}

	if firstUnread >= 0 {
		c.Messages[firstUnread].FirstUnread = true
	}
	slices.Reverse(c.Messages)
	return c, nil
}

// roomMessages yields a room's messages before a seq, newest first.
func roomMessages(rd desk.Reader, department string, before uint64) iter.Seq[message] {
	return func(yield func(message) bool) {
		for m := range notice.RoomMessages(rd, department, before) {
			if !yield(message{Seq: m.Seq, At: m.At, From: m.From, Text: m.Body}) {
				return
			}
		}
	}
}

// directMessages yields the messages exchanged with a colleague before a seq, newest first.
func directMessages(rd desk.Reader, colleague string, before uint64) iter.Seq[message] {
	return func(yield func(message) bool) {
		for m := range rd.DirectMessages(colleague, before) {
			if !yield(message{Seq: m.Seq, At: m.At, From: m.From, Text: m.Body, Link: subjectLink(rd, m)}) {
				return
			}
		}
	}
}

// subjectLink links to the chat or ticket that a message is about, if the user may read it.
func subjectLink(rd desk.Reader, m *desk.DirectMessage) session.PageLink {
	chat, ticket := console.MentionedIn(m)
	chat = max(chat, m.ReferencedChat())

	switch {
	case ticket != 0 && session.OrNil(rd.Ticket(ticket)) != nil:
		return session.PageLink{URL: fmt.Sprint("/tickets/", ticket), Text: fmt.Sprint("Open ticket ", ticket)}
	case chat != 0 && session.OrNil(rd.Chat(chat)) != nil:
		return session.PageLink{URL: session.ChatURL(chat), Text: fmt.Sprint("Open chat ", chat)}
	}
	return session.PageLink{}
}
