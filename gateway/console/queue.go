// SPDX-License-Identifier: Apache-2.0

package console

import (
	"fmt"
	"slices"
	"time"

	"refdesk/cluster/desk"
	"refdesk/gateway/ops/chatstate"
	"refdesk/gateway/ops/triage"
	"refdesk/gateway/stafftext"
	"refdesk/gateway/wording"
)

func listQueue(cc *commandContext, _ invocation) Response {
	s := cc.snapshot()
	found := s.filterChats(isWaiting)
	if len(found) == 0 {
		why, steps := cc.explainEmptyQueue(s)
		return cc.answerf("%s", wording.Capitalize(why)).withSteps(steps...)
	}

	rows := get(cc, func(r desk.Reader) (rows []chatRow) {
		for _, chat := range found[:min(len(found), maxChats)] {
			row := s.rowOf(chat, wording.ShortDuration(s.now.Sub(chat.Since)))
			row.entry.command = "claim"
			if m := r.WaitingQuestion(chat); m != nil && m.Kind == desk.TextMessage {
				row.question = m.Body()
			}
			rows = append(rows, row)
		}
		return rows
	})

	a := cc.listChats(queueList, waitingCountText(len(found)), rows, len(found))
	if cc.onPages {
		return a.withSteps(cc.step("Claim the first", "claim", found[0].Number))
	}
	a.Pick = fmt.Sprint("Claim one: !", found[0].Number)
	return a
}

func waitingCountText(n int) string { return wording.Count(n, "chat") + " waiting" }

// refuseEmptyQueue answers a !claim that has nothing to claim.
func (cc *commandContext) refuseEmptyQueue(s *snapshot) Response {
	why, steps := cc.explainEmptyQueue(s)
	return cc.refusef("Not claimed", "%s", why).withSteps(steps...)
}

// explainEmptyQueue says that the queue is empty, and mentions any missed chats.
func (cc *commandContext) explainEmptyQueue(s *snapshot) (why string, next []NextStep) {
	tickets := get(cc, func(r desk.Reader) []*desk.Ticket { return triage.MissedTickets(r, "") })
	switch n := len(s.inState(desk.Missed)) + len(tickets); {
	case n == 0 || s.role < desk.RoleOperator:
		return "nobody is waiting.", nil
	case n == 1:
		return "nobody is waiting, but 1 chat was missed.", []NextStep{cc.step("See it", "missed", 0)}
	default:
		return fmt.Sprintf("nobody is waiting, but %s were missed.", wording.Count(n, "chat")), []NextStep{cc.step("See them", "missed", 0)}
	}
}

// listMine lists the sender's own chats, and then those that they were offered, have joined or must wrap up.
func listMine(cc *commandContext, _ invocation) Response {
	s := cc.snapshot()
	var rows []chatRow
	var next []NextStep
	add := func(chat *desk.Chat, details ...string) {
		row := s.rowOf(chat, append([]string{cc.patronAbsence(chat)}, details...)...)
		if len(chat.Tags) > 0 {
			row.details = append(row.details, "tagged "+stafftext.FormatTags(chat.Tags))
		}
		rows = append(rows, row)
	}

	for _, chat := range s.ownChats() {
		offer := ""
		if chat.Offer.To != "" {
			offer = "offered to " + s.publicName(chat.Offer.To)
		}
		add(chat, s.ownChatStatus(chat), offer)
	}

	for _, chat := range s.filterChats(func(chat *desk.Chat, me string) bool { return !chatstate.IsOwner(chat, me) }) {
		switch {
		case isOffered(chat, s.me):
			add(chat, "offered to you by "+s.publicName(chat.Offer.By))
			next = append(next, cc.step(fmt.Sprintf("Accept chat %d", chat.Number), "accept", chat.Number))
		case chatstate.HasJoined(chat, s.me) && chat.State == desk.Claimed:
			add(chat, "joined", s.chatStatus(chat))
		}
	}

	for i, chat := range get(cc, func(r desk.Reader) []*desk.Chat { return r.ChatsToWrapUp(s.me) }) {
		add(chat, "to wrap up")
		if i == 0 { // picking another shows its steps
			next = append(next, cc.wrapUpSteps(chat)...)
		}
	}

	if n := len(s.tickets); n > 0 {
		next = append(next, cc.step(fmt.Sprintf("See your tickets (%d)", n), "tickets", 0))
	}

	if len(rows) > 0 {
		a := cc.listChats(ownChatList, "You have "+wording.Count(len(rows), "chat"), rows, 0)
		a.Pick = fmt.Sprint("Go to one: !", rows[0].entry.target)
		return a.withSteps(next...)
	}
	if found := s.filterChats(isWaiting); len(found) > 0 {
		next = slices.Insert(next, 0, cc.step("Claim the first", "claim", found[0].Number))
		return cc.answerf("You have no chats. %s.", waitingCountText(len(found))).withSteps(next...)
	}
	return cc.answerf("You have no chats.").withSteps(next...)
}

// patronAbsence says that a chat's patron has left, or returns "". A connection that drops for a moment
// does not count.
func (cc *commandContext) patronAbsence(chat *desk.Chat) string {
	grace := get(cc, func(r desk.Reader) time.Duration { return r.Timeout(desk.TimeoutPatronGone) })
	disconnected := len(chat.Attached) == 0 && !chat.Practice() && cc.now.Sub(max(chat.Detached, chat.Opened)) >= grace
	endedIt := chat.Left() && (chat.State != desk.Claimed || chat.ClaimedWithoutPatron()) // staff may have reopened it
	if disconnected || endedIt {
		return "has left"
	}
	return ""
}

// showOwnChat answers the choice of an entry of !mine.
func (cc *commandContext) showOwnChat(number uint64) Response {
	if chat, _ := cc.chat(number); chat != nil && chatstate.MustWrapUp(chat, cc.me()) {
		return cc.answerf("%s has ended.", wording.Capitalize(chatWithPatron(chat))).
			withSteps(cc.step("Read it", stafftext.HistoryCommand, number)).withSteps(cc.wrapUpSteps(chat)...)
	}
	return cc.showConversation(number)
}

// showConversation says what has become of a listed chat or ticket, and how to get to it.
func (cc *commandContext) showConversation(number uint64) Response {
	if a, ok := cc.withConversation(cc.answerf(""), number); ok {
		return a
	}
	return cc.explainRefusal(&desk.Error{Code: desk.NotFound, Field: desk.FieldChat}, attempt{chat: number})
}
