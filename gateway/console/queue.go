// SPDX-License-Identifier: Apache-2.0

package console

import (
	"fmt"
	"slices"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/gateway/internal/triage"
	"refdesk/gateway/wording"
)

// maxChats limits lists of chats and tickets.
const maxChats = 30

func listQueue(cc *commandContext, _ invocation) Answer {
	s := cc.snapshot()
	found := s.filterChats(isWaiting)
	if len(found) == 0 {
		return cc.emptyQueueAnswer(s)
	}
	return cc.answerf("%s:%s", waitingCountText(len(found)), cc.listWithQuestions(found, s.chatLine)).
		withLeadingSteps(cc.step("Claim the first", "claim", found[0].Number))
}

func waitingCountText(n int) string { return wording.Count(n, "chat") + " waiting" }

// emptyQueueAnswer reports that the queue is empty, and mentions any missed chats.
func (cc *commandContext) emptyQueueAnswer(s *snapshot) Answer {
	tickets := get(cc, func(r desk.Reader) []*desk.Ticket { return triage.MissedTickets(r, "") })
	switch n := len(s.inState(desk.Missed)) + len(tickets); {
	case n == 0 || s.role < desk.RoleOperator:
		return cc.answerf("Nobody is waiting.")
	case n == 1:
		return cc.answerf("Nobody is waiting, but 1 chat was missed.").withSteps(cc.step("See it", "missed", 0))
	default:
		return cc.answerf("Nobody is waiting, but %s were missed.", wording.Count(n, "chat")).
			withSteps(cc.step("See them", "missed", 0))
	}
}

// listWithQuestions formats one line per chat, each ending with the patron's question.
func (cc *commandContext) listWithQuestions(chats []*desk.Chat, line func(*desk.Chat) string) string {
	var b strings.Builder
	cc.view(func(r desk.Reader) error {
		for _, chat := range chats[:min(len(chats), maxChats)] {
			b.WriteString("\n" + line(chat))
			if l := r.Question(chat); l != nil && l.Kind == desk.TextLine {
				b.WriteString(" – " + quoted(l.Body(), 80))
			}
		}
		return nil
	})

	return b.String() + andMore(len(chats))
}

// andMore returns the "and N more" suffix for a list longer than maxChats, or "".
func andMore(total int) string {
	if total <= maxChats {
		return ""
	}
	return fmt.Sprintf("\nand %s more", wording.Number(total-maxChats))
}

func listMine(cc *commandContext, _ invocation) Answer {
	s := cc.snapshot()
	var own, other []string
	var next []Step
	notOwned := s.filterChats(func(chat *desk.Chat, me string) bool { return !isOwner(chat, me) })
	for _, chat := range slices.Concat(s.ownChats(), notOwned) {
		line := s.chatLine(chat)
		if len(chat.Tags) > 0 {
			line += " – tagged " + formatTags(chat.Tags)
		}

		switch {
		case isOwner(chat, s.me):
			if chat.Offer.To != "" {
				line += " – offered to " + s.publicName(chat.Offer.To)
			}
			own = append(own, line)
		case isOffered(chat, s.me):
			other = append(other, fmt.Sprintf("%s – offered to you by %s", line, s.publicName(chat.Offer.By)))
			next = append(next, cc.step(fmt.Sprintf("Accept chat %d", chat.Number), "accept", chat.Number))
		case hasJoined(chat, s.me) && chat.State == desk.Claimed:
			other = append(other, line+" – you have joined it")
		}
	}

	for _, chat := range get(cc, func(r desk.Reader) []*desk.Chat { return r.ChatsToWrapUp(s.me) }) {
		other = append(other, s.chatLine(chat)+" – to wrap up")
		next = append(next, cc.wrapUpSteps(chat)...)
	}

	if len(s.tickets) > 0 {
		next = append(next, cc.step("See your tickets", "tickets", 0))
	}

	if len(own)+len(other)+len(s.tickets) == 0 {
		found := s.filterChats(isWaiting)
		if len(found) == 0 {
			return cc.answerf("You have no chats.")
		}
		return cc.answerf("You have no chats. %s.", waitingCountText(len(found))).
			withSteps(cc.step("Claim the first", "claim", found[0].Number))
	}

	head := "You have no chats of your own."
	if len(own) > 0 {
		head = fmt.Sprintf("You have %s.", wording.Count(len(own), "chat"))
	}
	if n := len(s.tickets); n > 0 {
		head += fmt.Sprintf(" You are assigned %s.", wording.Count(n, "ticket"))
	}
	return cc.answerf("%s", strings.Join(slices.Concat([]string{head}, own, other), "\n")).withLeadingSteps(next...)
}
