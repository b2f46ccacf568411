// SPDX-License-Identifier: Apache-2.0

package console

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/gateway/stafftext"
	"refdesk/gateway/wording"
)

// notForPatrons begins the answer to text at the bot.
const notForPatrons = "patrons can't see what you write here."

// maxOffers limits the conversations for which one answer offers a step each.
const maxOffers = 3

// notUnderstood answers a message to the bot that isn't a command. Such text reaches a patron only if it is
// proposed, and then confirmed with !ok.
func (cc *commandContext) notUnderstood(p parsedInput) Response {
	if slices.Contains(reservedWords, p.word) || (p.kind == kindHeld && p.holdReason == holdUnknownCommand && p.word != "") {
		_, args := wording.CutWord(strings.TrimSpace(p.text))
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
	_, object := wording.CutWord(strings.TrimSpace(cc.in.Body))
	if number, rest := cutNamedConversation(object); rest == "" { // "open ticket 42"
		if a, ok := cc.withConversation(cc.refusef(notSent, notForPatrons), number); ok {
			return a
		}
	}

	if chat := cc.intendedChat(p); chat != nil && p.kind == kindText && cc.canPropose() {
		a := cc.proposeText(chat, cc.textFor(chat.Number, p))
		if guessed := p.chat != chat.Number; guessed && a.Outcome == OutcomePreviewed {
			a = cc.withMatchingFAQs(a, p)
		}
		return a
	}
	if cc.namesOpenConversation(p) {
		a, _ := cc.withConversation(cc.refusef(notSent, notForPatrons), p.chat)
		return cc.withoutProposal(a)
	}

	a := cc.refusef(notSent, notForPatrons)
	near := cc.nearestPermitted(p.word)
	if near != "" {
		a.Text += fmt.Sprintf(" Did you mean !%s?", near)
	}

	s := cc.snapshot()
	own := s.filterChats(isActiveParticipant)
	if a, found := cc.withAnswers(a, p); found {
		for _, chat := range own {
			a = cc.withChatLink(a, chat)
		}

		a = a.withSteps(cc.mentionedListSteps()...).withSteps(cc.workSteps(s)...)
		if len(own)+len(a.Next) == 0 {
			a = a.withSteps(cc.helpStep())
		}
		return a
	}

	if near == "" && len(own)+len(cc.ringingSteps(s)) == 0 { // there is no patron that the text could be for
		a = a.withSteps(cc.idleSteps()...)
	}
	return cc.withCurrentWork(a)
}

// isLoneTypo reports whether the input is a single word that resembles a command.
func (cc *commandContext) isLoneTypo(p parsedInput) bool {
	return len(strings.Fields(cc.in.Body)) == 1 && cc.nearestPermitted(p.word) != ""
}

// mentionedListSteps offers the list that a text mentions, as in "any missed chats?".
func (cc *commandContext) mentionedListSteps() []NextStep {
	for word := range strings.FieldsSeq(cc.in.Body) {
		if cmd := cc.grammar.byName[wording.PlainWord(word)]; cmd != nil && slices.Contains([]string{"queue", "missed", "tickets"}, cmd.name) {
			return []NextStep{cc.step(cmd.label, cmd.name, 0)}
		}
	}
	return nil
}

// idleSteps offers the list that a text mentions, or else a break.
func (cc *commandContext) idleSteps() []NextStep {
	if steps := cc.mentionedListSteps(); steps != nil || cc.onlineSteps() != nil {
		return steps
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
	case chat != nil && isMissed(chat):
		a = cc.withMissed(a, cc.missedEntry(chat))
	case chat != nil && isActiveParticipant(chat, cc.me()):
		a.Text += " " + cc.ownWindowText(chat)
		a = a.withSteps(cc.step("Read it", stafftext.HistoryCommand, number))
	case chat != nil:
		a.Text += " Chat " + wording.WithFullStop(cc.snapshot().chatLine(chat))
		a = a.withSteps(cc.chatSteps(chat)...)
	case ticket != nil:
		a.Text += " Ticket " + wording.WithFullStop(cc.snapshot().ticketLine(ticket))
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

	return a.withSteps(cc.workSteps(s)...).withSteps(cc.helpStep())
}

// workSteps offers the chats that ring or are offered, and going online.
func (cc *commandContext) workSteps(s *snapshot) []NextStep {
	ringing := cc.ringingSteps(s)
	for _, chat := range s.filterChats(isOffered) {
		ringing = append(ringing, cc.step(fmt.Sprintf("Decline chat %d", chat.Number), "decline", chat.Number))
	}
	return append(ringing, cc.onlineSteps()...)
}

// onlineSteps returns the step that sets the sender online, or nil unless they are off duty.
func (cc *commandContext) onlineSteps() []NextStep {
	state, _ := cc.duty()
	if back, ok := stafftext.DutySteps[state]; ok {
		return []NextStep{typedOnly(NextStep{Label: "Go online", Command: back.Command})}
	}
	return nil
}

// ownWindowText says where the sender writes to the patron of one of their chats.
func (cc *commandContext) ownWindowText(chat *desk.Chat) string {
	return wording.Capitalize(chatWithPatron(chat)) + " has its own window." + cc.chatAddressHint(desk.Result{Chat: chat.Number})
}

func chatWithPatron(chat *desk.Chat) string {
	return fmt.Sprintf("chat %d with %s", chat.Number, stafftext.PatronInSentence(chat))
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

// chatSteps returns the steps that take on a chat or, if that is not possible, read it.
func (cc *commandContext) chatSteps(chat *desk.Chat) []NextStep {
	if steps := cc.followUpSteps(chat); steps != nil {
		return steps
	}

	switch {
	case isOffered(chat, cc.me()):
		return []NextStep{cc.step("Accept "+chatWithPatron(chat), "accept", chat.Number)}
	case cc.isFreeToClaim(chat):
		return []NextStep{cc.step("Claim "+chatWithPatron(chat), "claim", chat.Number)}
	}
	return []NextStep{cc.step("Read it", stafftext.HistoryCommand, chat.Number)}
}

// openTicketStep returns the step that shows a ticket without claiming it.
func (cc *commandContext) openTicketStep(number uint64) NextStep {
	return cc.step("Open the ticket", stafftext.HistoryCommand, number)
}
