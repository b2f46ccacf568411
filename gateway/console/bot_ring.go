// SPDX-License-Identifier: Apache-2.0

package console

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	"refdesk/cluster/desk"
	"refdesk/gateway/ops/chatstate"
	"refdesk/gateway/stafftext"
	"refdesk/gateway/wording"
)

// This file handles the answers to a ring: a reaction, a reply, and text at the bot that is probably meant
// for a patron. A claim takes effect at once, because it sends nothing. Text is only proposed.

// freshClaimTTL is how long after a claim text at the bot is offered to that chat's patron.
const freshClaimTTL = 2 * time.Minute

// SentFromBotPrefix starts the ID of a chat message that was typed at the bot, and which the sender's client
// therefore does not show in the chat's window.
const SentFromBotPrefix = "bot:"

// ClaimRung answers a thumbs-up on the ring of the chat in.ReplyTo.Ring.
func (c *Console) ClaimRung(ctx context.Context, in Input) (Response, error) {
	cc := c.newContext(ctx, in)
	return cc.finishInput(cc.claimRung())
}

// IgnoreReaction answers any other reaction to that ring. It changes nothing, and has a text only if the
// chat is still waiting, because the sender may believe that they have claimed it.
func (c *Console) IgnoreReaction(ctx context.Context, in Input) (Response, error) {
	cc := c.newContext(ctx, in)
	chat, _ := cc.chat(in.ReplyTo.Ring)
	if chat == nil || chat.State != desk.Waiting {
		return cc.finish(Response{})
	}
	return cc.finish(cc.refusef(notClaimed, "only your first thumbs-up on a ring claims its chat.").withSteps(cc.chatSteps(chat)...))
}

// claimRung claims the chat whose ring the input refers to. Unlike !claim, it leaves a missed chat alone.
func (cc *commandContext) claimRung() Response {
	number := cc.in.ReplyTo.Ring
	if chat, _ := cc.chat(number); chat != nil && chat.State != desk.Waiting && chat.State != desk.Claimed {
		a, _ := cc.withConversation(cc.refusef(notClaimed, "the patron is no longer waiting."), number)
		return a
	}

	inv := invocation{cmd: cc.grammar.byName["claim"], chat: number}
	cc.typed = &typedCommand{invocation: inv}
	return cc.run(inv)
}

// answerRingReply handles a reply to a ring, unless it is a command. Any number but the chat's own is
// text, such as the answer to "How many books can I borrow?".
func (cc *commandContext) answerRingReply(p parsedInput) (a Response, handled bool) {
	rung := cc.in.ReplyTo.Ring
	switch {
	case rung == 0, p.kind != kindText && !p.bareNumber:
		return a, false
	case parseReference(cc.in.Body) == rung:
		return cc.claimRung(), true
	}

	text := cc.textFor(rung, p)
	chat, _ := cc.chat(rung)
	if chat == nil {
		return cc.explainRefusal(&desk.Error{Code: desk.NotFound, Field: desk.FieldChat}, attempt{chat: rung, text: text}), true
	}

	if other, _ := cc.chat(p.chat); other != nil && other.Number != rung && other.State == desk.Waiting {
		a = cc.refusef(notSent, "you replied to the ring of chat %d, but began with the number of chat %d.", rung, other.Number)
		a.Unsent = text
		return a.withSteps(cc.chatSteps(chat)...).withSteps(cc.chatSteps(other)...), true
	}
	return cc.proposeText(chat, text), true
}

// preferSentence turns a command without its "!" into text if it is a sentence that can be proposed for a
// patron, such as "On Sunday we open at 10." in reply to a ring. It returns any other input unchanged.
func (cc *commandContext) preferSentence(p parsedInput) parsedInput {
	if p.kind != kindCommand || !cc.atBot() || !cc.canPropose() || StartsCommand(cc.in.Body) {
		return p
	}

	// Unless the sender has named a chat, "Find old maps" is still a search.
	number := cc.in.ReplyTo.Ring
	takesWords := p.cmd.scope != scopeChat && p.cmd.args != "" && p.cmd.name != "on" && p.cmd.name != "off"
	if number == 0 && p.chat == 0 && takesWords {
		return p
	}

	// "42 Name Mia Chen" is a command once the chat is claimed.
	if named, _ := cc.chat(p.chat); named != nil && named.State != desk.Waiting {
		return p
	}

	asText := parsedInput{kind: kindText, chat: p.chat}
	if number == 0 {
		chat := cc.intendedChat(asText)
		if chat == nil {
			return p
		}
		number = chat.Number
	}

	text := cc.textFor(number, p)
	if !isSentence(text) || cc.whyHeldIn(number, text) != "" {
		return p
	}
	return asText
}

// isSentence reports whether text that starts with a command's name reads like a sentence. Phones also
// capitalise commands, as in "Faq fines" and "Close 42 renewals".
func isSentence(text string) bool {
	words := strings.Fields(text)
	if !sentenceStartRE().MatchString(text) || len(words) < 2 || parseReference(words[1]) != 0 {
		return false
	}
	return len(words) > 2 || strings.TrimRight(text, ".!?") != text
}

// textFor returns the input without a leading chat number, if that is the given one.
func (cc *commandContext) textFor(chat uint64, p parsedInput) string {
	text := strings.TrimFunc(cc.in.Body, wording.IsInvisible)
	if p.chat == chat {
		_, text = wording.CutWord(text)
	}
	return text
}

// intendedChat returns the chat that plain text at the bot is probably for, or nil: the waiting or own chat
// whose number it starts with, or else the only one that the sender has just claimed and not written to.
func (cc *commandContext) intendedChat(p parsedInput) *desk.Chat {
	named, _ := cc.chat(p.chat)
	if named != nil && (named.State == desk.Waiting || chatstate.IsOwner(named, cc.me())) {
		return named
	}

	fresh := cc.freshClaims()
	switch {
	case len(fresh) != 1, cc.isLoneTypo(p), cc.in.Reply, cc.namesOpenConversation(p): // a reply is about another message
		return nil
	case cc.whyHeldIn(fresh[0].Number, cc.textFor(fresh[0].Number, p)) != "": // so it is probably not for that patron
		return nil
	}
	return fresh[0]
}

// namesOpenConversation reports whether text starts with the number of an unfinished chat or ticket.
func (cc *commandContext) namesOpenConversation(p parsedInput) bool {
	chat, _ := cc.chat(p.chat)
	ticket, _ := cc.ticket(p.chat)
	return (chat != nil || ticket != nil) && !cc.isFinished(p.chat)
}

// freshClaims returns the chats that the sender has claimed within freshClaimTTL, and sent no message to.
func (cc *commandContext) freshClaims() []*desk.Chat {
	isOwnMessage := func(m *desk.ChatMessage) bool {
		return m.By == cc.me() && (m.Kind == desk.TextMessage || m.Kind == desk.FileMessage)
	}

	own := get(cc, func(r desk.Reader) []*desk.Chat { return r.Chats(desk.ChatFilter{Owner: cc.me()}) })
	return slices.DeleteFunc(own, func(chat *desk.Chat) bool {
		if !chatstate.IsOwner(chat, cc.me()) || cc.now.Sub(chat.ClaimedAt) > freshClaimTTL {
			return true
		}
		_, messages := cc.recentMessages(chat.Number, chat.MessageCount)
		return slices.ContainsFunc(messages, isOwnMessage)
	})
}

// proposeText shows text that was typed at the bot, and proposes to send it to a chat's patron. That also
// claims the chat if it is waiting.
func (cc *commandContext) proposeText(chat *desk.Chat, text string) Response {
	number := chat.Number
	claims := chat.State == desk.Waiting
	if why := cc.whyNotSendable(number, text, claims); why != "" {
		return cc.refuseText(chat, text, why)
	}
	if !cc.canPropose() {
		return cc.refuseText(chat, text, "it has arrived late, so please write it again in the chat.")
	}

	patron := stafftext.PatronInSentence(chat)
	label := fmt.Sprintf("Send it to %s in chat %d", patron, number)
	step := cc.step("Read the chat", stafftext.HistoryCommand, number)
	if claims {
		label = fmt.Sprintf("Claim chat %d and send it to %s", number, patron)
		step = cc.step("Claim "+chatWithPatron(chat), "claim", number)
	}

	flagged := cc.inDanger(invocation{chat: number})
	changed := func(cc *commandContext) string {
		why := cc.whyNotSendable(number, text, claims)
		if why == "" && !flagged && cc.inDanger(invocation{chat: number}) {
			return fmt.Sprintf("%s has written again, and may be in danger.\n%s: %s", patron, step.Label, step.Command)
		}
		return why
	}

	a := cc.answerf("For %s, who has not got it yet: %s", patron, inQuotes(cc.displayText(text))).asPreview()
	return a.withSteps(cc.proposeStep(step, proposal{
		label:   label,
		inv:     invocation{cmd: cc.grammar.byName["claim"], chat: number},
		run:     func(cc *commandContext, inv invocation) Response { return cc.claimAndSend(inv, text, claims) },
		changed: changed,
		marker:  notSent,
	})).withSteps(cc.onlineSteps()...)
}

// refuseText gives text back, with the way to its chat.
func (cc *commandContext) refuseText(chat *desk.Chat, text, why string) Response {
	a := cc.refusef(notSent, "%s", why)
	a.Unsent = cc.displayText(text)
	if isActiveParticipant(chat, cc.me()) {
		return cc.withCurrentWork(a)
	}
	return cc.withoutProposal(a.withSteps(cc.chatSteps(chat)...))
}

// withoutProposal leaves the steps of a as full commands. After text for a patron, an !ok would be meant to
// send that.
func (cc *commandContext) withoutProposal(a Response) Response {
	cc.proposal = nil
	return a
}

// whyNotSendable returns a clause that says why text from the bot cannot go to a chat's patron, or "". The
// chat must be the sender's or, if mayClaim is set, waiting.
func (cc *commandContext) whyNotSendable(number uint64, text string, mayClaim bool) string {
	chat, _ := cc.chat(number)
	switch {
	case chat == nil:
		return fmt.Sprintf("chat %d doesn't exist, or you don't have access to it.", number)
	case chatstate.IsOwner(chat, cc.me()):
	case chat.State == desk.Claimed:
		return fmt.Sprintf("%s has chat %d.", cc.publicName(chat.Owner), number)
	case chat.State != desk.Waiting:
		return fmt.Sprintf("the patron of chat %d is no longer waiting.", number)
	case !mayClaim:
		return fmt.Sprintf("chat %d is no longer yours.", number)
	case !cc.worksIn("claim", chat):
		return fmt.Sprintf("you can't claim chat %d.", number)
	case !cc.isFreeToClaim(chat):
		return fmt.Sprintf("%s has promised to take chat %d.", cc.publicName(chat.Promise.By), number)
	}
	return cc.whyHeldIn(number, text)
}

// whyHeldIn returns the reason why text would not reach the patron if it were typed in a chat's window, or "".
func (cc *commandContext) whyHeldIn(chat uint64, text string) (why string) {
	there := *cc
	there.in = Input{Actor: cc.in.Actor, Conversation: Conversation{Chat: chat}, Body: text}
	defer func() { cc.err = there.err }()

	switch p := there.parseInput(); {
	case p.kind == kindHeld:
		why, _ = there.explainTypo(p, NextStep{})
		return why
	case p.kind != kindText || p.text != text:
		return "it looks like a command."
	}

	if obj, _ := there.checkOutgoing(text); obj != nil {
		return obj.message
	}
	return ""
}

// claimAndSend posts text to inv's chat. If claims is set, it first claims the chat, and sends nothing unless
// that succeeds.
func (cc *commandContext) claimAndSend(inv invocation, text string, claims bool) Response {
	att := inv.attempt(notSent)
	att.text = cc.displayText(text)
	yours := ""
	if claims {
		cc.waitApplied(cc.proposeOrFail(&desk.ClaimChat{Chat: inv.chat}, cc.deriveKey("claim", fmt.Sprint(inv.chat)), att))
		yours = fmt.Sprintf("Chat %d is yours. ", inv.chat)
	}

	cc.in.ID = SentFromBotPrefix + cc.in.ID
	result := cc.proposeOrFail(cc.postCommand(inv.chat, text), cc.in.Key, att)
	chat, _ := cc.chat(inv.chat)
	if chat == nil {
		return cc.notFound(inv)
	}

	a := inv.newAnswer(result).withText("%sSent to %s: %s", yours, stafftext.PatronInSentence(chat), inQuotes(att.text))
	if hint := strings.TrimSpace(cc.chatAddressHint(result)); hint != "" {
		a.Text += "\n" + hint
	}
	return cc.withProfile(a, inv.chat)
}
