// SPDX-License-Identifier: Apache-2.0

package console

import (
	"fmt"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/gateway/ops/chatstate"
	"refdesk/gateway/stafftext"
	"refdesk/gateway/wording"
)

// canFollowUp also accepts an open chat without its patron, which !followup ends.
func canFollowUp(chat *desk.Chat, me string) bool {
	return chatstate.IsUndecided(chat, me) || (chat.ClaimedWithoutPatron() && chat.Owner == me)
}

func canClose(chat *desk.Chat, me string) bool {
	return chatstate.IsOwner(chat, me) || chatstate.IsUndecided(chat, me)
}

// marksAnswered reports whether cmd is !close in a chat that has already ended.
func (s *snapshot) marksAnswered(cmd *command) bool {
	return cmd.name == "close" && s.chat != nil && chatstate.IsUndecided(s.chat, s.me)
}

// label returns a command's name in menus and forms.
func (s *snapshot) label(cmd *command) string {
	if s.marksAnswered(cmd) {
		return "Answered"
	}
	return cmd.label
}

// listWrapUps lists the sender's chats to wrap up, with their questions.
func listWrapUps(cc *commandContext, _ invocation) Response {
	s := cc.snapshot()
	chats := get(cc, func(r desk.Reader) []*desk.Chat { return r.ChatsToWrapUp(s.me) })
	if len(chats) == 0 {
		return cc.answerf("You have no chats to wrap up.")
	}

	lines := get(cc, func(r desk.Reader) (lines []string) {
		for _, chat := range chats[:min(len(chats), maxChats)] {
			line := s.chatLine(chat)
			if question := r.WaitingQuestion(chat); question != nil {
				line += ": " + wording.Quoted(question.Body(), 100)
			}
			lines = append(lines, line)
		}
		return lines
	})

	return cc.answerf("%s to wrap up:\n%s%s",
		wording.Count(len(chats), "chat"), strings.Join(lines, "\n"), andMore(len(chats))).
		withSteps(cc.wrapUpSteps(chats[0])...)
}

// wrapUpSteps returns the commands that settle a chat to wrap up.
func (cc *commandContext) wrapUpSteps(chat *desk.Chat) []NextStep {
	n := chat.Number
	if chat.FollowUp != desk.WaitInWrapUp {
		return []NextStep{cc.formStep(fmt.Sprintf("Tag chat %d", n), "tag", n, "TAG")}
	}
	return []NextStep{
		cc.formStep(fmt.Sprintf("Mark chat %d as answered", n), "close", n, "TAG"),
		cc.step("Follow it up", "followup", n),
	}
}

// answeredAnswer confirms that !close or !tag has marked an ended chat as answered.
func (cc *commandContext) answeredAnswer(a Response, tags []string) Response {
	a.Text = fmt.Sprintf("Chat %d is marked as answered.", a.Chat)
	if len(tags) > 0 {
		a.Text = fmt.Sprintf("Chat %d is marked as answered and tagged %s.", a.Chat, stafftext.FormatTags(tags))
	}
	return a.withSteps(cc.step("Undo", "undo", a.Chat))
}

// followUpChat records that a chat to wrap up still needs an answer.
func followUpChat(cc *commandContext, inv invocation, target *taggable) Response {
	found, response := cc.parseTagArgs(inv, target)
	if found == nil {
		return response
	}

	response = cc.do(inv, &desk.FollowUpChat{Chat: inv.chat, Tags: found.tags}, notDone)
	if ticket := response.Reply.Ticket; ticket != 0 {
		return response.withText("Chat %d continues in ticket %d, which needs a reply.%s",
			inv.chat, ticket, cc.ticketAddressHint(ticket))
	}

	response.Text = fmt.Sprintf("Chat %d is listed under Missed chats until it is followed up.", inv.chat)
	if chat, _ := cc.chat(inv.chat); chat != nil && chat.Email != "" && cc.canOpenTicket(chat) {
		create := cc.step("Create a ticket", "ticket", inv.chat)
		create.Form = "ticket"
		return response.withSteps(create)
	}
	return response.withSteps(cc.missingEmailSteps(inv.chat)...)
}
