// SPDX-License-Identifier: Apache-2.0

package console

import (
	"cmp"
	"fmt"

	"refdesk/cluster/desk"
	"refdesk/gateway/ops/chatstate"
	"refdesk/gateway/stafftext"
	"refdesk/gateway/wording"
)

// claimMenuEntries lists the next chats to claim and the sender's most recently changed ticket.
func claimMenuEntries(s *snapshot, cmd *command) []listEntry {
	out := s.chatEntries(cmd, s.filterChats(isWaiting), 2)
	for _, ticket := range s.tickets[:min(1, len(s.tickets))] {
		out = append(out, listEntry{
			label:    "Open ticket " + s.ticketLine(ticket),
			command:  "claim",
			target:   ticket.Number,
			openOnly: true,
		})
	}
	return out
}

// chatEntries returns one list entry per chat, up to limit, each running cmd on its chat.
func (s *snapshot) chatEntries(cmd *command, chats []*desk.Chat, limit int) (out []listEntry) {
	for _, chat := range chats[:min(limit, len(chats))] {
		out = append(out, listEntry{label: wording.Capitalize(cmd.name) + " chat " + s.chatLine(chat), command: cmd.name, target: chat.Number})
	}
	return out
}

const notClaimed = "Not claimed"

func claimChat(cc *commandContext, inv invocation) Response {
	if inv.bareNumber && cc.refersToHelpCall(inv.chat) {
		inv.cmd = cc.grammar.byName["respond"]
		return answerCall(cc, inv)
	}

	response, ok := cc.try(inv, &desk.ClaimChat{Chat: inv.chat, Force: inv.force}, notClaimed)
	if !ok {
		if inv.bareNumber && response.Refused != nil && response.Refused.Code == desk.Ended { // perhaps a search result
			return response.withSteps(cc.step("Read its transcript", stafftext.HistoryCommand, inv.chat))
		}
		if chat, _ := cc.chat(inv.chat); chat != nil && isOffered(chat, cc.me()) {
			response.Next = nil
			return response.withSteps(cc.step("Accept the transfer", "accept", inv.chat))
		}
		return response
	}

	already := ""
	if response.Reply.Seq == 0 {
		already = " already"
	}

	response = response.withText("Chat %d is yours%s.%s", inv.chat, already, cc.chatAddressHint(response.Reply))
	return cc.withProfile(response, inv.chat)
}

// IsClaim reports whether body, sent to the bot, is a bare number or a claim. Unlike most commands,
// these are safe to run again when their message is corrected.
func (c *Console) IsClaim(body string) bool {
	p := c.grammar.parse(normalizeBody(body), true, false)
	return p.kind == kindCommand && p.cmd.name == "claim"
}

// correctClaim runs a corrected claim. The mistyped number may have claimed another patron's chat, so
// the answer names the sender's previous chat if that is unanswered.
func (cc *commandContext) correctClaim() Response {
	previous := cc.lastClaimed()
	a := cc.answer(cc.parseInput())
	if previous == nil || previous.Answered || previous.Number == a.Chat || !chatstate.IsOwner(previous, cc.me()) {
		return a
	}

	a.Text += fmt.Sprintf(" Chat %d with %s is still yours.", previous.Number, stafftext.PatronInSentence(previous))
	return a.withSteps(cc.step("Return it to the queue", "release", previous.Number))
}

// lastClaimed returns the open chat that the sender claimed last, or nil.
func (cc *commandContext) lastClaimed() (last *desk.Chat) {
	for _, chat := range get(cc, func(r desk.Reader) []*desk.Chat { return r.Chats(desk.ChatFilter{Owner: cc.me()}) }) {
		if last == nil || chat.ClaimedAt >= last.ClaimedAt {
			last = chat
		}
	}
	return last
}

// chatAddressHint returns a sentence with the JID of the reply's chat. It returns "" if the sender
// is already there or doesn't use XMPP.
func (cc *commandContext) chatAddressHint(result desk.Result) string {
	return cc.addressHintFor(result, "the patron")
}

// addressHintFor is chatAddressHint with another name for the patron.
func (cc *commandContext) addressHintFor(result desk.Result, patron string) string {
	if result.Chat == cc.in.Conversation.Chat || cc.opts.Address == nil {
		return ""
	}

	link, line := cc.chatLink(result)
	if line != 0 {
		return fmt.Sprintf(" Open %s to write to %s on line %d.", link, patron, line)
	}
	return " Open " + link + " to write to " + patron + "."
}

// chatLink returns the URI of the window of the reply's chat, and its slot or 0. Options.Address must be set.
func (cc *commandContext) chatLink(result desk.Result) (link string, line uint64) {
	if cc.slots() != nil {
		cc.waitApplied(result) // the command may have assigned the chat a slot
		if line := cc.slots().SlotOf(result.Chat, 0); line != 0 {
			return wording.JIDLink(cc.opts.SlotAddress(line)), line
		}
	}
	return wording.JIDLink(cc.opts.Address(result.Chat)), 0
}

// withChatLink adds a link to the window of one of the sender's chats, if they use XMPP.
func (cc *commandContext) withChatLink(a Response, chat *desk.Chat) Response {
	if cc.opts.Address == nil {
		return a
	}

	link, _ := cc.chatLink(desk.Result{Chat: chat.Number})
	return a.withLink(wording.Capitalize(chatWithPatron(chat)), link)
}

func joinChat(cc *commandContext, inv invocation) Response {
	response := cc.do(inv, &desk.JoinChat{Chat: inv.chat}, "Not joined")
	where := cc.chatAddressHint(response.Reply)
	if response.Reply.Seq == 0 {
		return response.withText("You have already joined chat %d.%s", inv.chat, where)
	}
	where = cmp.Or(where, " What you write there goes to the patron.")
	return response.withText("You have joined chat %d.%s", inv.chat, where).withSteps(cc.step("Leave it", "leave", inv.chat))
}
