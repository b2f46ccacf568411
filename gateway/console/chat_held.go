// SPDX-License-Identifier: Apache-2.0

package console

import (
	"fmt"
	"slices"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/gateway/stafftext"
	"refdesk/gateway/wording"
)

// parseHeldNumber parses the arguments of "!send held N".
func parseHeldNumber(args string) (n uint64, ok bool) {
	word, rest := wording.CutWord(args)
	number, ok := parseNumber(wording.NormalizeWord(rest))
	return uint64(number), ok && wording.NormalizeWord(word) == "held"
}

func (cc *commandContext) earlierHeld(chat uint64) []*desk.HeldText {
	return get(cc, func(r desk.Reader) []*desk.HeldText { return r.EarlierHeldTexts(chat, cc.now) })
}

// findHeld returns the sender's newest held text in a chat that satisfies match, or nil.
func (cc *commandContext) findHeld(chat uint64, match func(*desk.HeldText) bool) *desk.HeldText {
	for _, t := range slices.Backward(append(cc.earlierHeld(chat), cc.heldText(chat))) {
		if t != nil && match(t) {
			return t
		}
	}
	return nil
}

// withEarlierHeld adds a step to send each of the sender's earlier held texts. The web UI
// omits them, because it lists those texts itself.
func (cc *commandContext) withEarlierHeld(a Response, chat uint64) Response {
	for _, t := range cc.earlierHeld(chat) {
		if _, sent := cc.sendHeldCommand(chat, t.N, t); sent {
			continue
		}

		label := "Send your earlier message " + wording.Quoted(cc.displayText(t.Text), 40) + " to the patron"
		step := cc.step(label, "send", chat).withArgs(fmt.Sprint("held ", t.N))
		step.Form = noForm
		a = a.withSteps(step)
	}
	return a
}

// stillHeldText counts the sender's earlier held texts, or returns "". It does not offer to send them,
// because most are abandoned remarks.
func (cc *commandContext) stillHeldText(chat uint64) string {
	n := len(cc.earlierHeld(chat))
	if n == 0 {
		return ""
	}
	return " Still held: " + wording.Count(n, "other message") + "."
}

// unblockingCommands are those that the desk suggests when it refuses a message.
var unblockingCommands = []string{"claim", "claim!", "join", "reopen"}

func (cc *commandContext) chatsWithHeldText() []uint64 {
	return get(cc, func(r desk.Reader) []uint64 { return r.ChatsWithHeldText(cc.now) })
}

// settleHeld ensures that a bare !send only releases a text that the latest answer offered. It displaces
// the other held texts in the answer's chats. It does so in all chats if the sender has moved on to
// the bot, or if the answer shows something to send, in case the !send is typed in the wrong window.
func (cc *commandContext) settleHeld(a Response) Response {
	suggests := func(command string) bool {
		return slices.ContainsFunc(a.Next, func(s NextStep) bool { return s.Command == command })
	}
	competes := suggests("!send") || a.Outcome == OutcomePreviewed || (cc.atBot() && a.Command != "send")

	for _, chat := range cc.chatsWithHeldText() {
		held := cc.heldText(chat)
		unblocked := a.Chat == chat && a.Reply.Seq != 0 && slices.Contains(unblockingCommands, a.Command)
		switch {
		case held == nil, a.Held && chat == cc.in.Conversation.Chat, suggests(cc.syntax("send", chat)):
		case unblocked && held.Why == holdRefused && a.Command == "reopen":
			a = a.withSteps(cc.proposeHeld(held))
		case unblocked && held.Why == holdRefused:
			a = a.withSteps(cc.offerAgain(held))
		case competes || chat == a.Chat || chat == cc.in.Conversation.Chat:
			cc.displaceHeld(chat)
		}
	}
	return a
}

// offerAgain returns the step that sends a current held text. The web UI has its own button for that.
func (cc *commandContext) offerAgain(held *desk.HeldText) NextStep {
	send := cc.step("Send your message "+wording.Quoted(cc.displayText(held.Text), 40)+" to the patron", "send", held.Chat)
	send.Form = noForm
	return send
}

// proposeHeld is offerAgain as a proposal.
func (cc *commandContext) proposeHeld(held *desk.HeldText) NextStep {
	step := cc.offerAgain(held)
	chat, _ := cc.chat(held.Chat)
	if chat == nil {
		return step
	}

	// Holding a lone "ok" in the meantime gives the text a number.
	same := func(t *desk.HeldText) bool { return t.ID == held.ID && t.At == held.At && t.Text == held.Text }
	return cc.proposeStep(step, proposal{
		label:  "Send your message " + wording.Quoted(cc.displayText(held.Text), 200) + " to " + stafftext.PatronInSentence(chat),
		inv:    cc.invocationOf("send", held.Chat, ""),
		marker: notSent,
		changed: func(cc *commandContext) string {
			if cc.findHeld(held.Chat, same) == nil {
				return "that message is no longer held."
			}
			return ""
		},
		run: func(cc *commandContext, inv invocation) Response {
			inv.fromForm = true // it is this text, whatever the sender has browsed since
			if t := cc.findHeld(held.Chat, same); t != nil && t.N != 0 {
				inv.args = fmt.Sprint("held ", t.N)
			}
			return sendHeld(cc, inv)
		},
	})
}

// answerMistypedSend handles a lone "!sned" or the like. Holding it would make the !send that corrects
// it deliver the typo.
func (cc *commandContext) answerMistypedSend(p parsedInput) (a Response, handled bool) {
	cmd := cc.grammar.suspectedCommand(p)
	if cmd == nil || !cmd.sendsHeld || len(strings.Fields(strings.TrimLeft(p.text, "! "))) != 1 {
		return Response{}, false
	}

	a = cc.refusef(notSent, "the command is spelt !send.")
	if name := synonyms[p.word]; name != "" { // "!end" may be either
		a = cc.refusef(notDone, "%s", unknownCommandText(p.word)).withSteps(cc.retypeSteps(p, name)...)
	}
	if held := cc.heldText(a.Chat); held != nil && slices.Contains(cc.chatsWithHeldText(), a.Chat) {
		return a.withSteps(cc.offerAgain(held)), true
	}
	return a, StartsCommand(p.text) // the plain word may be meant for the patron
}

// displaceHeld numbers the sender's current held text in a chat.
func (cc *commandContext) displaceHeld(chat uint64) {
	result, _ := cc.propose(&desk.SetAsideHeldText{Chat: chat}, desk.IdempotencyKey{})
	cc.waitApplied(result)
}

// browsedSinceHold reports whether the sender has listed possible answers at the bot since their text
// in a chat was held. A !send there may then be meant for one of those.
func (cc *commandContext) browsedSinceHold(chat uint64) bool {
	l := cc.currentList()
	if l == nil || !cc.atBot() || !slices.Contains([]listKind{faqList, savedReplyList, answerList, hitList}, l.kind) {
		return false
	}

	held := cc.heldText(chat)
	return held != nil && l.created >= held.At
}

// dropRetypedHeld discards a held text once its author has run it as the command p, with the answer a.
func (cc *commandContext) dropRetypedHeld(p parsedInput, a Response) {
	if p.kind != kindCommand || p.args == "" || a.Chat == 0 || a.Reply.Seq == 0 || a.Held {
		return
	}

	held := cc.findHeld(a.Chat, func(t *desk.HeldText) bool {
		return sameArguments(t.Text, p) && cc.grammar.suspectedCommand(cc.disambiguate(cc.grammar.parse(t.Text, false, false))) == p.cmd
	})
	if held != nil {
		result, _ := cc.propose(&desk.DiscardHeldText{Chat: a.Chat, N: held.N}, desk.IdempotencyKey{})
		cc.waitApplied(result)
	}
}
