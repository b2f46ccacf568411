// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"cmp"
	"encoding/binary"
	"slices"
	"time"
)

// MissedChat is a row in the list of missed chats.
type MissedChat struct {
	Number     uint64
	Department string
	At         Time          // when it was missed
	Waited     time.Duration // how long the patron had waited
	Name       string        // as the patron gave it, unverified
	Contact    bool          // the patron left an address
	Answered   bool          // staff had replied in it
	First      string        // the question's first line, shortened

	OwnTicket uint64 // the chat's ticket; 0 = none
	Emailed   bool   // it ends with a reply, which was emailed in OwnTicket
	Withheld  bool   // see Reader.HasWithheldMessage
	LastReply string // with Emailed: the reply's first line, shortened
}

// firstLineRunes is how much of the question the list shows.
const firstLineRunes = 120

// markMissed marks a waiting chat as missed, and counts how long it waited.
func (s *state) markMissed(chat *Chat) Result {
	waiting := *chat
	defer s.countIgnored(&waiting)

	s.countWait(chat)
	outsiders := s.rungFallbacks(chat)
	s.endChat(chat, Missed, "")
	return s.emitChat(chat, true, Event{Kind: ChatMissed, Audience: toStaff(outsiders...)})
}

// markUnanswered ends a claimed chat as missed because staff never replied.
func (s *state) markUnanswered(chat *Chat, by string) Result {
	owner := chat.Owner
	chat.Owner = ""
	s.endChat(chat, Missed, by)
	e := Event{Kind: ChatMissed, Staff: by}
	if by == "" {
		e.Audience.Staff = []string{owner}
	}

	result := s.emitChat(chat, true, e)
	s.ringIfFreed(owner)
	return result
}

// countMissed counts the missed chats of the departments that serves selects, up to limit (0 = no
// limit). There may be thousands, so it does not decode them.
func countMissed(src ReadTx, serves func(department string) bool, limit int) (n int) {
	served := map[string]bool{}
	for _, d := range scan[Department](src, Range{}) {
		if slices.ContainsFunc(d.AnsweringDepartments(), serves) {
			served[d.ID] = true
			for range src.Scan(chatTable, chatsIn(Missed, d.ID)) {
				n++
				if n == limit {
					return n
				}
			}
		}
	}

	if n == 0 {
		return n
	}

	// Exclude urgent chats, which their contacts follow up.
	for _, u := range scan[UrgentChat](src, Range{Desc: true, Limit: limit}) {
		if chat := load[Chat](src, chatKey(u.Chat)); chat != nil && chat.List() == Missed && served[chat.Department] {
			n--
		}
	}
	return n
}

// CountMissed counts the missed chats of the actor's departments, or of all for an administrator,
// up to a limit. Urgent ones are left to their contacts.
func (r Reader) CountMissed(limit int) int {
	if !r.require(ReadMissed) {
		return 0
	}
	readable := func(id string) bool { return Can(*r.who, ReadChat, AccessObject{Departments: []string{id}}) }
	return countMissed(r.src, readable, limit)
}

// remindOfMissedChats sends a staff member the numbers of missed chats and of unassigned tickets
// created from them, and schedules the next reminder.
func (s *state) remindOfMissedChats(p *Staff) Result {
	if p.Role < RoleOperator {
		return Result{}
	}

	put(s, &Timer{Kind: TimerMissedList, Name: p.Account, At: s.now.Add(s.timeout(TimeoutMissedReminder))})
	serves := func(id string) bool { return slices.Contains(p.Departments, id) }
	missed := countMissed(s.tx, serves, 0)
	tickets := s.countMissedTickets(serves)
	if missed == 0 && tickets == 0 {
		return Result{}
	}
	return s.emitTo(p.Account, Event{Kind: MissedListSent, Staff: p.Account, N: uint64(missed), Ref: tickets})
}

// countMissedTickets counts the unassigned tickets that were created automatically from missed
// chats. It checks only the newest maxTickets of each department.
func (s *state) countMissedTickets(serves func(department string) bool) (n uint64) {
	for _, d := range find[Department](s, Range{}) {
		if !slices.ContainsFunc(d.AnsweringDepartments(), serves) {
			continue
		}
		prefix := key("").word(string(TicketNew)).word(d.ID)
		for _, t := range find[Ticket](s, Range{Index: byTurn, Prefix: string(prefix), Desc: true, Limit: maxTickets}) {
			if !t.promised() && t.Assignee == "" {
				n++
			}
		}
	}

	return n
}

// missedListDue repeats the reminder if the account is still on duty or away. Otherwise the next
// one is sent when it comes on duty.
func (s *state) missedListDue(account string) Result {
	p := get[Staff](s, staffKey(account))
	if !p.enabled() || !onDuty(loadDuty(s.tx, account).State) {
		return Result{}
	}
	return s.remindOfMissedChats(p)
}

// MissedPage returns a page of the missed chats of a department, oldest first; "" = all that the
// actor may read.
func (r Reader) MissedPage(department string, p PageRequest) (out Page[MissedChat]) {
	if !r.require(ReadMissed) {
		return out
	}

	found := chatsByWait(r, Missed, department).page(r.src, p)
	out.Before = found.Before
	out.After = found.After
	for _, chat := range found.Rows {
		out.Rows = append(out.Rows, r.MissedChat(chat))
	}
	return out
}

// waitEnd returns when the patron of a missed chat stopped waiting. Claiming, closing or releasing the
// chat after they have gone does not move it.
func (r Reader) waitEnd(chat *Chat) Time {
	end := chat.MissedAt
	if end < chat.Since { // the patron has written again since
		end = chat.EndTime()
	}
	if chat.ClaimedAt == 0 || chat.Detached < chat.Since || len(chat.Attached) > 0 {
		return cmp.Or(end, chat.ClaimedAt)
	}

	gone := chat.Detached
	if !chat.Left() {
		gone = gone.Add(r.Timeout(TimeoutPatronGone))
	}
	return min(gone, cmp.Or(end, gone))
}

// MissedChat returns a chat's row in the list of missed chats.
func (r Reader) MissedChat(chat *Chat) MissedChat {
	at := r.waitEnd(chat)
	m := MissedChat{
		Number:     chat.Number,
		Department: chat.Department,
		At:         at,
		Waited:     max(0, at.Sub(chat.Since)),
		Name:       chat.Name,
		Contact:    chat.Email != "",
		Answered:   chat.Answered,
		OwnTicket:  r.TicketNumberOf(chat),
		Withheld:   r.HasWithheldMessage(chat),
	}

	if m.OwnTicket != 0 {
		x := lastExchange(r.src, chat)
		emailed, _ := r.EmailedRecipients(chat.Number) // none if the messages are hidden
		if !x.waits && x.answer != nil && emailed[x.answer.Number] != nil {
			m.Emailed = true
			m.LastReply = shorten(x.answer.Text)
		}
	}

	if l := r.WaitingQuestion(chat); l != nil {
		m.First = shorten(l.Body())
	}
	return m
}

// UnansweredMissedChat reports whether a ticket continues a missed chat and awaits its first answer. A holding
// reply does not count, nor does a reply that was not delivered.
func (t *Ticket) UnansweredMissedChat() bool {
	waiting := t.List() == TicketNew || t.List() == TicketOpen
	return t.FromMissedChat() && waiting && (t.AnsweredAt == 0 || t.hasFirstWait())
}

// hasFirstWait reports whether the wait with which the ticket began has not ended, or has resumed.
func (t *Ticket) hasFirstWait() bool {
	wait := t.requesterWait()
	return wait != nil && wait.Since <= t.Opened
}

// ClosedButMissed reports whether a closed chat is on the list of missed chats, itself or through its
// unanswered ticket.
func (r Reader) ClosedButMissed(chat *Chat) bool {
	if chat.State != Closed {
		return false
	}
	t := ticketOf(r.src, chat.Number)
	return chat.List() == Missed || (t != nil && t.Merged == 0 && t.UnansweredMissedChat())
}

// FromMissedChat reports whether the ticket continues a chat that ended without an answer.
func (t *Ticket) FromMissedChat() bool {
	return t.Missed || (t.Chat != 0 && t.By == "") // Missed is unset before level 6
}

// WaitingQuestion returns the message that started the patron's wait: the first message, or the first after
// the last reply. It returns nil if that message was deleted or the actor may not read it.
func (r Reader) WaitingQuestion(chat *Chat) *ChatMessage {
	if _, lines := r.access(chat); !lines {
		return nil
	}

	if chat.List() == Missed && chat.Answered {
		if x := lastExchange(r.src, chat); len(x.pending) > 0 {
			return x.firstUnanswered()
		}
	}
	return load[ChatMessage](r.src, chatMessageKey(chat.Number, 1))
}

// chatsByWait returns the chats in a state that the actor may read, longest waiting first.
func chatsByWait(r Reader, state ChatState, department string) *listing[Chat, *Chat] {
	l := &listing[Chat, *Chat]{
		sortKey: func(chat *Chat) string { return string(key("").num(uint64(chat.Queued)).num(chat.Number)) },
		keySize: 16,
		// Several chats can have the same Queued time, which is all that the index key holds.
		after: func(run Range, cursor string) string {
			queued := cursor[:8]
			if run.Desc {
				return run.Prefix + queued + "\x00"
			}
			return run.Prefix + string(key("").num(binary.BigEndian.Uint64([]byte(queued))-1))
		},
		keep: r.readable,
	}

	for _, d := range r.selectDepartments(department) {
		l.ranges = append(l.ranges, chatsIn(state, d.ID))
	}
	return l
}

// selectDepartments returns the department with an id or, for "", all departments.
func (r Reader) selectDepartments(department string) []*Department {
	if department != "" {
		return []*Department{{ID: department}}
	}
	return scan[Department](r.src, Range{})
}

// shorten returns the first line of a text, truncated if it is long.
func shorten(text string) string {
	n := 0
	for i, r := range text {
		if r == '\n' {
			return text[:i]
		}
		n++
		if n > firstLineRunes {
			return text[:i] + "…"
		}
	}

	return text
}
