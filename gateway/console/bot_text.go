// SPDX-License-Identifier: Apache-2.0

package console

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/gateway/wording"
)

// notForPatrons begins the answer to text at the bot.
var notForPatrons = refusal(notSent, "patrons can't see what you write here.")

// maxOffers limits the conversations for which one answer offers a step each.
const maxOffers = 3

// notUnderstood answers a message to the bot that isn't a command. Such text never reaches a
// patron.
func (cc *commandContext) notUnderstood(p parsedInput) Response {
	if slices.Contains(reservedWords, p.word) || (p.kind == kindHeld && p.holdReason == holdUnknownCommand && p.word != "") {
		_, args := cutWord(strings.TrimSpace(p.text))
		why, next := cc.explainUnknown(p.word)
		unknown := cc.refusef(notDone, "%s", why)
		if a, ok := cc.withConversation(unknown, cc.guessReference(args)); ok {
			return a
		}
		return unknown.withSteps(next...)
	}

	if a, ok := cc.withConversation(cc.answerf(""), parseReference(cc.in.Body)); ok {
		return a
	}
	if a, ok := cc.withConversation(cc.answerf("%s", notForPatrons), p.chat); ok && !cc.isFinished(p.chat) {
		return a
	}

	_, object := cutWord(strings.TrimSpace(cc.in.Body))
	if number, rest := cutNamedConversation(object); rest == "" { // "open ticket 42"
		if a, ok := cc.withConversation(cc.answerf("%s", notForPatrons), number); ok {
			return a
		}
	}

	a := cc.answerf("%s", notForPatrons)
	if near := cc.nearestPermitted(p.word); near != "" {
		a.Text += fmt.Sprintf(" Did you mean !%s?", near)
	} else if s := cc.snapshot(); len(s.filterChats(isActiveParticipant))+len(cc.ringingSteps(s)) == 0 {
		a = a.withSteps(cc.idleSteps()...) // there is no patron that the text could be for
	}
	return cc.withCurrentWork(a)
}

// idleSteps offers the list that a text mentions, as in "any missed chats?", or else a break.
func (cc *commandContext) idleSteps() []NextStep {
	for word := range strings.FieldsSeq(cc.in.Body) {
		if cmd := cc.grammar.byName[plainWord(word)]; cmd != nil && slices.Contains([]string{"queue", "missed", "tickets"}, cmd.name) {
			return []NextStep{cc.step(cmd.label, cmd.name, 0)}
		}
	}

	if cc.onlineSteps() != nil {
		return nil
	}
	return []NextStep{cc.exampleStep("Take a break", "off", "15m")}
}

// AnswerUnsupported answers a message to the bot that the front end cannot pass on, such as a reaction. It adds
// the sender's ringing and open chats to text and steps, and changes nothing.
func (c *Console) AnswerUnsupported(ctx context.Context, actor desk.Actor, text string, steps ...NextStep) (Response, error) {
	cc := c.newContext(ctx, Input{Actor: actor})
	return cc.finish(cc.withCurrentWork(cc.answerf("%s", text).withSteps(steps...)))
}

// parseReference returns the number in a text such as "#42" or "chat 42", or 0 if it says anything else.
func parseReference(text string) uint64 {
	word := strings.TrimPrefix(strings.ToLower(strings.TrimSpace(text)), "chat")
	n, _ := parseNumber(strings.Trim(strings.TrimPrefix(word, "ticket"), " #.,?!"))
	return uint64(n)
}

// guessReference is parseReference for a text that may be a quantity instead, as in "!break 15".
func (cc *commandContext) guessReference(text string) uint64 {
	number := parseReference(text)
	if isNumber(strings.TrimRight(text, "?!")) && cc.isFinished(number) {
		return 0
	}
	return number
}

// isFinished reports whether number is a closed ticket, or a chat that has ended and needs no follow-up.
// Every small number soon is one, so advice does not assume that the sender means it.
func (cc *commandContext) isFinished(number uint64) bool {
	if chat, _ := cc.chat(number); chat != nil {
		return chat.State != desk.Claimed && !canClaim(chat, cc.me()) && !canClose(chat, cc.me())
	}

	ticket, _ := cc.ticket(number)
	return ticket != nil && ticket.State == desk.TicketClosed
}

// withConversation adds a chat or ticket to a, and how to get to it. ok is false if the sender may not read it.
func (cc *commandContext) withConversation(a Response, number uint64) (_ Response, ok bool) {
	chat, _ := cc.chat(number)
	ticket, _ := cc.ticket(number)

	switch {
	case chat != nil && number == cc.in.Conversation.Chat:
		a.Text += " This is the window of " + chatWithPatron(chat) + "."
	case chat != nil && isActiveParticipant(chat, cc.me()):
		a.Text += " " + cc.ownWindowText(chat)
		a = a.withSteps(cc.step("Read it", HistoryCommand, number))
	case chat != nil:
		a.Text += " Chat " + withFullStop(cc.snapshot().chatLine(chat))
		a = a.withSteps(cc.chatSteps(chat)...)
	case ticket != nil:
		a.Text += " Ticket " + withFullStop(cc.snapshot().ticketLine(ticket))
		a = a.withSteps(cc.openTicketStep(ticket.Number))
	default:
		return a, false
	}

	a.Text = strings.TrimSpace(a.Text)
	return a, true
}

// withCurrentWork adds the ringing chats, the sender's open chats and how to go online to a.
func (cc *commandContext) withCurrentWork(a Response) Response {
	s := cc.snapshot()
	for _, chat := range s.filterChats(isActiveParticipant) {
		a.Text += "\n" + cc.ownWindowText(chat)
	}

	ringing := cc.ringingSteps(s)
	for _, chat := range s.filterChats(isOffered) {
		ringing = append(ringing, cc.step(fmt.Sprintf("Decline chat %d", chat.Number), "decline", chat.Number))
	}
	return a.withSteps(ringing...).withSteps(cc.onlineSteps()...).withSteps(cc.helpStep())
}

// onlineSteps returns the step that sets the sender online, or nil unless they are off duty.
func (cc *commandContext) onlineSteps() []NextStep {
	state, _ := cc.duty()
	if back, ok := dutySteps[state]; ok {
		return []NextStep{typedOnly(NextStep{Label: "Go online", Command: back.Command})}
	}
	return nil
}

// ownWindowText says where the sender writes to the patron of one of their chats.
func (cc *commandContext) ownWindowText(chat *desk.Chat) string {
	return wording.Capitalize(chatWithPatron(chat)) + " has its own window." + cc.chatAddressHint(desk.Result{Chat: chat.Number})
}

func chatWithPatron(chat *desk.Chat) string {
	return fmt.Sprintf("chat %d with %s", chat.Number, patronInSentence(chat))
}

// ringingSteps offers the chats that wait for the sender, transfers first.
func (cc *commandContext) ringingSteps(s *snapshot) (steps []NextStep) {
	waiting := s.filterChats(func(chat *desk.Chat, me string) bool {
		return isWaiting(chat, me) && cc.isFreeToClaim(chat)
	})
	for _, chat := range append(s.filterChats(isOffered), waiting[:min(len(waiting), maxOffers)]...) {
		steps = append(steps, cc.chatSteps(chat)...)
	}

	if len(waiting) > maxOffers {
		steps = append(steps, cc.step("See who else is waiting", "queue", 0))
	}
	return steps
}

// isFreeToClaim reports whether the sender may claim chat, and no colleague has reserved it.
func (cc *commandContext) isFreeToClaim(chat *desk.Chat) bool {
	reserved := chat.Promise.Until > cc.now && chat.Promise.By != cc.me()
	return !reserved && cc.worksIn("claim", chat)
}

// chatSteps returns the step that takes on a chat or, if that is not possible, reads it.
func (cc *commandContext) chatSteps(chat *desk.Chat) []NextStep {
	switch {
	case isOffered(chat, cc.me()):
		return []NextStep{cc.step("Accept "+chatWithPatron(chat), "accept", chat.Number)}
	case cc.isFreeToClaim(chat):
		return []NextStep{cc.step("Claim "+chatWithPatron(chat), "claim", chat.Number)}
	}
	return []NextStep{cc.step("Read it", HistoryCommand, chat.Number)}
}

// openTicketStep returns the step that shows a ticket without claiming it.
func (cc *commandContext) openTicketStep(number uint64) NextStep {
	return cc.step("Open the ticket", HistoryCommand, number)
}
