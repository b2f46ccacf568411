// SPDX-License-Identifier: Apache-2.0

package console

import (
	"refdesk/cluster/desk"
	"refdesk/gateway/ops/chatstate"
	"refdesk/gateway/wording"
)

// TypedEmailHint tells the staff in a chat how to use the email addresses that its patron has typed. It
// returns "" if there are none.
func TypedEmailHint(r desk.Reader, chat *desk.Chat) string {
	typed := r.TypedEmails(chat)
	if len(typed) == 0 {
		return ""
	}

	text := "The patron typed an email address, which is not saved yet."
	label := "Use it"
	if current := r.ReplyAddress(chat).Email; current != "" {
		text = "The patron typed another email address, which may not be their own. Replies go to " + wording.Inline(current, 254) + "."
	} else if chatstate.HasPendingTicket(r, chat.Number) {
		label = "Create the promised ticket with it"
	}

	steps := mapSlice(typed, func(address string) NextStep { return NextStep{Label: label, Command: "!email " + address} })
	return Response{Text: text, Next: steps}.ForXMPP()
}

// typedEmails returns the addresses that a chat's patron has typed.
func (cc *commandContext) typedEmails(number uint64) []string {
	chat, _ := cc.chat(number)
	if chat == nil {
		return nil
	}
	return get(cc, func(r desk.Reader) []string { return r.TypedEmails(chat) })
}

// typedEmailSteps returns a step for each address that a chat's patron has typed.
func (cc *commandContext) typedEmailSteps(chat uint64) []NextStep {
	return mapSlice(cc.typedEmails(chat), func(address string) NextStep {
		return cc.step("Use "+address, "email", chat).withArgs(address)
	})
}

// missingEmailSteps is typedEmailSteps for a chat without an address. Replacing one is never the next step.
func (cc *commandContext) missingEmailSteps(number uint64) []NextStep {
	if chat, _ := cc.chat(number); chat == nil || chat.Email != "" {
		return nil
	}
	return cc.typedEmailSteps(number)
}

// pendingTicketWarning is shown before and after closing a chat for which chatstate.HasPendingTicket holds.
const pendingTicketWarning = "The promised ticket doesn't exist yet, because it has no email address."
