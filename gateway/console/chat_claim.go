// SPDX-License-Identifier: Apache-2.0

package console

import (
	"cmp"
	"fmt"

	"refdesk/cluster/desk"
)

// newestWork lists the next chats to claim and the sender's newest ticket.
func newestWork(s *snapshot, row *command) []entry {
	out := s.chatEntries(row, s.chatsThat(isWaiting), 2)
	for _, ticket := range s.tickets[:min(1, len(s.tickets))] {
		out = append(out, entry{label: "ticket " + s.ticketLine(ticket), run: "take", about: ticket.Number, open: true})
	}
	return out
}

// chatEntries returns list entries that run a command on the first chats, at most most of them.
func (s *snapshot) chatEntries(row *command, chats []*desk.Chat, most int) (out []entry) {
	for _, chat := range chats[:min(most, len(chats))] {
		out = append(out, entry{label: row.name + " " + s.chatLine(chat), run: row.name, about: chat.Number})
	}
	return out
}

func claimChat(cc *commandContext, inv invocation) Answer {
	if inv.bare && cc.meansCall(inv.chat) {
		inv.row = cc.grammar.words["respond"]
		return answerCall(cc, inv)
	}
	answer := cc.do(inv, &desk.ClaimChat{Chat: inv.chat, Force: inv.force}, "")
	already := ""
	if answer.Reply.Seq == 0 {
		already = " already"
	}
	return cc.withCard(answer.says("Chat %d is yours%s.%s", inv.chat, already, cc.chatAddress(answer.Reply)), inv.chat)
}

// chatAddress says how to get to the chat of a reply from elsewhere.
func (cc *commandContext) chatAddress(reply desk.Reply) string {
	if reply.Chat == cc.in.Place.Chat || cc.opts.Address == nil {
		return ""
	}
	if cc.lines() != nil {
		cc.await(reply) // the command may have given the chat a line
		if line := cc.lines().LineOf(reply.Chat, 0); line != 0 {
			return fmt.Sprintf(" Write to the patron on line %d, %s.", line, cc.opts.LineAddress(line))
		}
	}
	return " Write to the patron at " + cc.opts.Address(reply.Chat) + "."
}

func joinChat(cc *commandContext, inv invocation) Answer {
	answer := cc.do(inv, &desk.JoinChat{Chat: inv.chat}, "Not joined")
	where := cc.chatAddress(answer.Reply)
	if answer.Reply.Seq == 0 {
		return answer.says("You have already joined chat %d.%s", inv.chat, where)
	}
	where = cmp.Or(where, " What you write there goes to the patron.")
	return answer.says("You have joined chat %d.%s", inv.chat, where).next(cc.step("Leave it", "leave", inv.chat))
}
