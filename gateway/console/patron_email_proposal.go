// SPDX-License-Identifier: Apache-2.0

package console

import (
	"refdesk/cluster/desk"
	"refdesk/gateway/ops/chatstate"
	"refdesk/gateway/ops/danger"
	"refdesk/gateway/stafftext"
	"refdesk/gateway/wording"
)

// proposableEmail returns the one address that a chat's patron has typed. It returns "" if there are several,
// it looks misspelt, the chat or its ticket already has one, or the patron may be in danger.
func (cc *commandContext) proposableEmail(number uint64) string {
	return get(cc, func(r desk.Reader) string {
		chat, err := r.Chat(number)
		if err != nil {
			return ""
		}

		typed := r.TypedEmails(chat)
		hasAddress := chat.Email != "" || r.ReplyAddress(chat) != desk.ReplyAddress{}
		inDanger := danger.FlagsChat(r, chat) || r.WithholdsAutomaticMail(chat) || r.WithholdsUnseen(chat)
		if len(typed) != 1 || hasAddress || inDanger || wording.AddressTypo(typed[0]) != "" {
			return ""
		}
		return typed[0]
	})
}

// proposeTypedEmail is typedEmailSteps, but proposes the step if there is a proposableEmail.
func (cc *commandContext) proposeTypedEmail(number uint64) []NextStep {
	steps := cc.typedEmailSteps(number)
	label, address := cc.typedEmailProposal(number)
	if address == "" || len(steps) != 1 {
		return steps
	}

	steps[0] = cc.proposeStep(steps[0], proposal{
		label: label,
		inv:   cc.invocationOf("email", number, address),
		changed: func(cc *commandContext) string {
			if now, _ := cc.typedEmailProposal(number); now != label {
				return "the chat has changed since " + wording.Inline(address, 254) + " was proposed. Please read it first."
			}
			return ""
		},
	})
	return steps
}

// typedEmailProposal returns a chat's proposableEmail, and a label that says what saving it does. Both are ""
// if there is none.
func (cc *commandContext) typedEmailProposal(number uint64) (label, address string) {
	chat, _ := cc.chat(number)
	address = cc.proposableEmail(number)
	if chat == nil || address == "" {
		return "", ""
	}

	label = "Save " + wording.Inline(address, 254) + " as the address of " + stafftext.PatronInSentence(chat)
	if get(cc, func(r desk.Reader) bool { return chatstate.HasPendingTicket(r, number) }) {
		label = "Create the ticket for " + wording.Inline(address, 254)
	}
	if cc.messagesAwaitEmail(number) {
		label += ", and email the unseen replies there"
	}
	return label, address
}
