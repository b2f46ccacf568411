// SPDX-License-Identifier: Apache-2.0

package board

import (
	"cmp"
	"context"
	"slices"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/gateway/ops/danger"
	"refdesk/gateway/ops/triage"
	"refdesk/gateway/web/staff/session"
)

// wrapUpList is the "To wrap up" card of the Chats and End shift pages.
type wrapUpList struct {
	Rows  []wrapUpRow
	Total int
}

// wrapUpRow is a chat that awaits its owner's decision, because it has ended or its patron has left.
type wrapUpRow struct {
	*desk.Chat
	Question, Last string
	Reason         string
	Ended          session.DisplayTime
	Danger         bool

	Choices     []string // the department's tags; empty if it allows any
	Suggested   string   // one of Choices that the question mentions
	TagRequired bool

	HandOver *signOutChat // on the End shift page, if the chat is still open
}

// readWrapUps reads an account's chats to wrap up, with patrons in danger first.
func (b *Board) readWrapUps(rd desk.Reader, account string) wrapUpList {
	chats := rd.ChatsToWrapUp(account)
	for _, chat := range rd.Chats(desk.ChatFilter{Owner: account}) {
		if wrapsUpEarly(rd, chat) {
			chats = append(chats, chat)
		}
	}

	list := wrapUpList{Total: len(chats)}

	// The newest are kept, because an upgraded desk may have years of chats that only lack a tag.
	for _, chat := range chats[max(0, len(chats)-maxRows):] {
		list.Rows = append(list.Rows, b.readWrapUp(rd, chat))
	}

	list.Rows = triage.DangerFirst(list.Rows, func(row wrapUpRow) bool { return row.Danger })
	return list
}

// wrapsUpEarly reports whether an open chat's patron has left, rather than briefly lost the connection.
func wrapsUpEarly(rd desk.Reader, chat *desk.Chat) bool {
	left, _, _, _ := rd.RepliesByMail(chat.Number)
	return left && chat.ClaimedWithoutPatron()
}

// offersWrapUp reports whether a chat shows the Answered and Needs follow-up buttons.
func (b *Board) offersWrapUp(ctx context.Context, actor desk.Actor, number uint64) bool {
	offers, _ := desk.Get(ctx, b.Store, actor, func(rd desk.Reader) bool {
		chat, err := rd.Chat(number)
		return err == nil && (chat.NeedsWrapUp() || (wrapsUpEarly(rd, chat) && hasReply(rd, chat)))
	})
	return offers
}

// hasReply reports whether staff have written to the patron. Replies from before a chat last ended do
// not count.
func hasReply(rd desk.Reader, chat *desk.Chat) bool {
	reply := lastMatchingMessage(rd, chat, func(m *desk.ChatMessage) bool { return m.From == desk.FromStaff && isMessage(m) })
	return reply != nil && reply.At >= max(chat.MissedAt, chat.ClosedAt)
}

func (b *Board) readWrapUp(rd desk.Reader, chat *desk.Chat) wrapUpRow {
	ended := cmp.Or(chat.ClosedAt, chat.Detached)
	row := wrapUpRow{
		Chat:     chat,
		Question: excerpt(rd.WaitingQuestion(chat)),
		Last:     lastMessage(rd, chat),
		Reason:   "Timed out",
		Ended:    b.MomentFor(rd, chat.Department, ended),
		Danger:   danger.FlagsChat(rd, chat),
	}
	if chat.ClaimedWithoutPatron() || (chat.Detached != 0 && chat.Detached <= ended) {
		row.Reason = "Patron left"
	}

	if d := session.OrNil(rd.Department(chat.Department)); d != nil {
		row.Choices = d.Tags
		row.TagRequired = !d.TagOptional && len(chat.Tags) == 0
	}

	question := strings.ToLower(row.Question)
	mentioned := func(tag string) bool { return strings.Contains(question, strings.ToLower(tag)) }
	if i := slices.IndexFunc(row.Choices, mentioned); i >= 0 && len(chat.Tags) == 0 {
		row.Suggested = row.Choices[i]
	}
	return row
}

// lastMessage returns a chat's last message with its author, or "" if that is the question.
func lastMessage(rd desk.Reader, chat *desk.Chat) string {
	last := lastMatchingMessage(rd, chat, isMessage)
	switch {
	case last == nil || last.Number == 1:
		return ""
	case last.From == desk.FromPatron:
		return cmp.Or(chat.Name, "Guest") + ": " + excerpt(last)
	case last.By == chat.Owner:
		return "You: " + excerpt(last)
	}
	return session.PublicName(rd, last.By) + ": " + excerpt(last)
}
