// SPDX-License-Identifier: Apache-2.0

package console

import (
	"fmt"
	"slices"
	"strings"
	"unicode/utf8"

	"refdesk/cluster/desk"
	"refdesk/gateway/stafftext"
	"refdesk/gateway/wording"
)

// maxHeldBytes is the maximum size of a held text.
const maxHeldBytes = 32 << 10

// An objection is a reason not to send a text to the patron unchanged.
type objection struct {
	holdReason    string // value for desk.HoldText.Why; "" if the text should not be held
	message       string // clause shown to the sender
	overrideLabel string // label of the step that sends it anyway; "" if it can't be sent
}

// checkOutgoing checks a new or corrected message before the patron sees it, and returns nil if it
// can be sent. posted reports that the message is a delayed duplicate of one already in the chat.
func (cc *commandContext) checkOutgoing(text string) (obj *objection, posted bool) {
	if tooLong := tooLongReason(text); tooLong != "" {
		return &objection{holdReason: holdTooLong, message: tooLong + ". Please split it."}, false
	}
	if cc.hasMultipleFiles(text) {
		return &objection{message: "please send one file at a time."}, false
	}

	if cc.in.Delayed != 0 {
		switch why, posted := cc.checkDelayed(cc.in.Conversation.Chat, text); {
		case posted:
			return nil, true
		case why != "":
			return &objection{holdDelayed, why + ".", sendAnyway}, false
		}
	}

	if question := cc.wrongPatronWarning(text); question != "" {
		return &objection{holdWrongPatron, question, "Send it to the patron here anyway"}, false
	}
	if missing := cc.unfilledPlaceholders(cc.in.Conversation.Chat, text); len(missing) > 0 {
		return &objection{
			holdReason:    holdPlaceholder,
			message:       fmt.Sprintf("please fill in %s first.", strings.Join(missing, ", ")),
			overrideLabel: sendAnyway,
		}, false
	}
	return nil, false
}

// sendToPatron checks text and posts it to the chat. Text that can't be sent is held, so that
// nothing typed is lost.
func (cc *commandContext) sendToPatron(text string) Response {
	chat := cc.in.Conversation.Chat
	obj, posted := cc.checkOutgoing(text)
	text = cc.withQuotation(text, cc.stanzaID())

	switch {
	case posted:
		return Response{Posted: true, Chat: chat}
	case obj == nil:
		return cc.post(text)
	case obj.holdReason == "":
		return cc.refusef(notSent, "%s", obj.message)
	case obj.overrideLabel == "":
		return cc.hold(text, obj.holdReason, obj.message).withSteps(cc.uploadSteps(chat)...)
	case obj.holdReason == holdDelayed:
		a := cc.hold(text, obj.holdReason, obj.message)
		if a.Held {
			a = a.withSteps(typedOnly(cc.step("Read the chat first", stafftext.HistoryCommand, chat)))
		}
		return cc.withUnsent(a, text, obj.overrideLabel)
	default:
		return cc.withUnsent(cc.hold(text, obj.holdReason, obj.message), text, obj.overrideLabel)
	}
}

// post proposes a chat message. If the desk refuses it, the text is held. The hold has no idempotency
// key, because the refused command has consumed the stanza's key.
func (cc *commandContext) post(text string) Response {
	chat := cc.in.Conversation.Chat
	result, refused := cc.propose(cc.postCommand(chat, text), cc.in.Key)
	switch {
	case refused == nil:
		return cc.withOffCampusMessage(Response{Posted: true, Chat: result.Chat, Reply: result}, chat, text)
	case isKeyConflict(refused):
		return cc.explainRefusal(refused, attempt{})
	}

	_, holdErr := cc.propose(cc.holdCommand(text, holdRefused), desk.IdempotencyKey{})
	a := cc.explainRefusal(refused, attempt{chat: chat, text: cc.displayText(text)})
	a.Held = holdErr == nil
	return a
}

func (cc *commandContext) holdCommand(text, why string) *desk.HoldText {
	return &desk.HoldText{Chat: cc.in.Conversation.Chat, ID: cc.stanzaID(), Text: text, Why: why}
}

// stanzaID returns the stanza ID, truncated for storage in a chat message.
func (cc *commandContext) stanzaID() string { return desk.CutBytes(cc.in.ID, 256) }

// withUnsent adds the unsent text to an answer and, if it is held, a step that sends it anyway.
func (cc *commandContext) withUnsent(a Response, text, label string) Response {
	if a.Posted || a.Refused != nil {
		return a
	}
	a.Unsent = cc.displayText(text)
	if !a.Held {
		return a
	}
	return a.withSteps(NextStep{Label: label, Command: "!send"})
}

// hold stores text for a later !send, and answers with "Not sent:" and explanation.
func (cc *commandContext) hold(text, why, explanation string) Response {
	return cc.holdWithMarker(notSent, text, why, explanation)
}

func (cc *commandContext) holdWithMarker(marker, text, why, explanation string) Response {
	a := Response{Chat: cc.in.Conversation.Chat, Text: explanation}.asRefused(marker)
	if len(text) > maxHeldBytes {
		a.Text += " It is too long to keep here, so please keep a copy."
		return a
	}

	result, refused := cc.propose(cc.holdCommand(text, why), cc.in.Key)
	switch {
	case refused != nil && isKeyConflict(refused):
		// This is a retransmission that was handled differently the first time. If it was posted
		// then, the same key returns the original reply. Nothing new can be posted under a used
		// key.
		return cc.post(text)
	case refused != nil:
		return cc.explainRefusal(refused, attempt{chat: a.Chat, text: cc.displayText(text)})
	}

	a.Held = true
	a.Reply = result
	return a
}

// checkDelayed returns the reason why a delayed message (XEP-0203) is no longer safe to apply to a
// chat, or "" if it is safe. posted reports that the message is already in the chat.
func (cc *commandContext) checkDelayed(number uint64, text string) (why string, posted bool) {
	kind := desk.TextMessage
	storedText := cc.withQuotation(text, cc.stanzaID())
	if a := cc.findAttachment(text); a != nil {
		kind = desk.FileMessage
		storedText = a.name
	}

	chat, recent := cc.recentMessages(number, 200)
	if chat == nil || cc.err != nil {
		return "", false
	}

	var last *desk.ChatMessage
	for _, m := range recent {
		if m.Seq == chat.PatronSeq {
			last = m
		}
		sameID := cc.in.ID != "" && m.ID == cc.in.ID
		if sameID && m.By == cc.me() && m.Text == storedText && m.Kind == kind {
			posted = true
		}
	}

	switch {
	case cc.now.Sub(cc.in.Delayed) > maxLiveDelay:
		why = "you wrote it " + wording.Ago(cc.now, cc.in.Delayed) + ", but it has only just arrived"
	case chat.ClaimedAt > cc.in.Delayed:
		why = "the chat was reassigned after you wrote it"
	case last != nil && last.At > cc.in.Delayed:
		why = stafftext.PatronInSentence(chat) + " wrote after you did: " + wording.Quoted(last.Text, 200)
	}

	return why, posted
}

// tooLongReason returns an explanation if text exceeds desk.MaxText, and "" otherwise.
func tooLongReason(text string) string {
	n := utf8.RuneCountInString(text)
	if n <= desk.MaxText {
		return ""
	}
	return fmt.Sprintf("it has %s characters, and the limit is %s", wording.Number(n), wording.Number(desk.MaxText))
}

// uploadSteps suggests sending an overlong text as a file, if uploads are enabled.
func (cc *commandContext) uploadSteps(chat uint64) []NextStep {
	if cc.opts.Files == nil {
		return nil
	}
	return []NextStep{cc.step("Send it to the patron as a file", "upload", chat)}
}

func heldFields(s *formView) []Field {
	if s.held == nil {
		return nil
	}
	return []Field{{Var: varText, Label: "Held message", Type: Fixed, Values: []string{s.held.Text}}}
}

// sendHeld sends the current held text to the patron, or an earlier one by its number.
func sendHeld(cc *commandContext, inv invocation) Response {
	n, _ := parseHeldNumber(inv.args) // 0 without arguments; parseTarget rejects any others
	if n == 0 && !inv.fromForm && cc.browsedSinceHold(inv.chat) {
		cc.displaceHeld(inv.chat)
	}

	held := cc.findHeld(inv.chat, func(t *desk.HeldText) bool { return t.N == n })
	text := ""
	if held != nil {
		text = cc.displayText(held.Text)
	}
	if tooLong := tooLongReason(text); tooLong != "" {
		return cc.refusef(notSent, "%s. Please split it.", tooLong).withSteps(cc.uploadSteps(inv.chat)...)
	}

	x, sent := cc.sendHeldCommand(inv.chat, n, held)
	if sent {
		return cc.answerf("That has already been sent.")
	}

	response, ok := cc.try(inv, x, notSent)
	switch {
	case ok && text == "": // a retransmission
		return response.withText("Sent.")
	case ok:
		cc.waitApplied(response.Reply)
		response = response.withText("%s%s", sentText(wording.Inline(text, 200)), cc.stillHeldText(inv.chat))
		return cc.withOffCampusMessage(response, inv.chat, text)
	case held == nil && n == 0 && len(cc.earlierHeld(inv.chat)) > 0:
		return cc.withEarlierHeld(response.withText("no message is waiting for a plain !send.").asRefused(notSent), inv.chat)
	case held == nil && slices.Contains(cc.chatsWithHeldText(), inv.chat):
		cc.displaceHeld(inv.chat)
		return cc.withEarlierHeld(response.withText("no held message had that number.").asRefused(notSent), inv.chat)
	case held == nil && len(cc.earlierHeld(inv.chat)) > 0:
		return cc.withEarlierHeld(response.withText("that message is no longer held.").asRefused(notSent), inv.chat)
	case response.Refused != nil && response.Refused.Code != desk.NotFound && text != "":
		return cc.explainRefusal(response.Refused, attempt{chat: inv.chat, command: inv.cmd.name, text: text})
	}
	return response
}

// sendHeldCommand returns the command that sends the held text. SendHeldText clears the held text, but
// PostFile, which is needed for an attachment, does not. sent therefore reports whether that
// attachment is already in the chat.
func (cc *commandContext) sendHeldCommand(chat, n uint64, held *desk.HeldText) (x desk.Command, sent bool) {
	x = &desk.SendHeldText{Chat: chat, N: n, Holding: held != nil && cc.isHolding(chat, held.Text)}
	if held == nil {
		return x, false
	}

	a := cc.findAttachment(held.Text)
	if a == nil {
		return x, false
	}

	cc.view(func(r desk.Reader) error {
		if cc.now.Sub(held.At) > r.Timeout(desk.TimeoutHeldText) {
			return nil // expired; the desk will refuse SendHeldText
		}

		post := cc.postCommand(chat, held.Text).(*desk.PostFile)
		post.ID = held.ID
		x = post
		messages, err := r.ChatMessages(chat, 0, 0)
		for _, m := range messages {
			sameFile := m.Kind == desk.FileMessage && m.ID == held.ID && m.Text == a.name
			if sameFile && m.By == cc.me() && m.At >= held.At {
				sent = true
			}
		}
		return desk.IgnoreHidden(err)
	})

	return x, sent
}

// sentText confirms a message.
func sentText(text string) string { return "Sent: " + inQuotes(text) }
