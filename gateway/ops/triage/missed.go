// SPDX-License-Identifier: Apache-2.0

package triage

import (
	"cmp"
	"maps"
	"slices"

	"refdesk/cluster/desk"
	"refdesk/gateway/ops/danger"
	"refdesk/gateway/wording"
)

// Missed is an entry in the list of missed chats.
type Missed struct {
	desk.MissedChat
	Chat   *desk.Chat   // nil if Ticket is set
	Ticket *desk.Ticket // the unanswered ticket that the chat became, or nil
	Danger bool
}

// Asked returns when the patron began to wait.
func (m Missed) Asked() desk.Time { return m.At.Add(-m.Waited) }

// maxTicketRows limits the tickets in the list of missed chats. Patrons in danger are exempt.
const maxTicketRows = 500

// MissedPage returns a page of the missed chats of a department ("" = all), oldest first. The first
// page starts with the patrons in danger. It also has the chats that became unanswered tickets, and
// those that staff have claimed without reaching the patron.
func (b Backlog) MissedPage(r desk.Reader, department string, p desk.PageRequest) desk.Page[Missed] {
	found := r.MissedPage(department, p)
	page := desk.Page[Missed]{Before: found.Before, After: found.After, Rows: readMissed(r, found.Rows)}

	paginated := found.Before != "" || found.After != ""
	if paginated {
		page.Rows = slices.DeleteFunc(page.Rows, func(m Missed) bool { return m.Danger && b.dangerChats[m.Number] })
	}

	if found.Before == "" {
		if paginated {
			page.Rows = append(page.Rows, b.missedInDanger(r, department)...)
		}
		page.Rows = append(page.Rows, b.readFollowUps(r, department)...)
		slices.SortStableFunc(page.Rows, func(x, y Missed) int { return cmp.Compare(x.Asked(), y.Asked()) })
	}

	page.Rows = DangerFirst(page.Rows, func(m Missed) bool { return m.Danger })
	return page
}

// missedInDanger returns the missed chats whose patrons may be in danger.
func (b Backlog) missedInDanger(r desk.Reader, department string) (out []Missed) {
	for _, number := range slices.Sorted(maps.Keys(b.dangerChats)) {
		chat, err := r.Chat(number)
		if err != nil || (department != "" && chat.Department != department) {
			continue
		}

		if chat.List() == desk.Missed && danger.FlagsChat(r, chat) {
			out = append(out, MissedChat(r, chat))
		}
	}
	return out
}

// MissedChat returns a chat's entry in the list of missed chats.
func MissedChat(r desk.Reader, chat *desk.Chat) Missed {
	return newMissed(r, r.MissedChat(chat), chat)
}

func newMissed(r desk.Reader, row desk.MissedChat, chat *desk.Chat) Missed {
	if chat.Answered && len(desk.EmailsIn(row.First)) > 0 { // the unanswered message is only the address
		if opening, err := r.ChatMessage(chat.Number, 1); err == nil {
			row.First = wording.FirstWords(opening.Body(), 120)
		}
	}
	return Missed{MissedChat: row, Chat: chat, Danger: danger.FlagsChat(r, chat)}
}

func readMissed(r desk.Reader, rows []desk.MissedChat) (out []Missed) {
	for _, row := range rows {
		if chat, err := r.Chat(row.Number); err == nil {
			out = append(out, newMissed(r, row, chat))
		}
	}
	return out
}

// readFollowUps returns the missed chats whose patrons now wait with an owner or in a ticket.
func (b Backlog) readFollowUps(r desk.Reader, department string) (out []Missed) {
	for _, chat := range r.Chats(desk.ChatFilter{State: desk.Claimed, Department: department}) {
		if chat.Unreachable() {
			out = append(out, MissedChat(r, chat))
		}
	}

	tickets := loadWaiting(r, b.missedTickets, func(t *desk.Ticket) bool {
		return t.UnansweredMissedChat() && (department == "" || t.Department == department)
	})
	for i, t := range tickets {
		inDanger := b.dangerTickets[t.Number] && danger.FlagsTicket(r, t)
		if i >= maxTicketRows && !inDanger {
			continue
		}

		row := desk.MissedChat{
			Number:     t.Chat,
			Department: t.Department,
			At:         t.Since(),
			Name:       t.Name,
			Contact:    true,
			First:      t.Subject,
		}
		out = append(out, Missed{MissedChat: row, Ticket: t, Danger: inDanger})
	}
	return out
}

// MissedTickets returns the unanswered tickets that continue missed chats.
func MissedTickets(r desk.Reader, department string) []*desk.Ticket {
	return slices.Collect(WaitingTickets(r, desk.TicketFilter{Missed: true, Department: department}))
}
