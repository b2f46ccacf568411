// SPDX-License-Identifier: Apache-2.0

package console

import (
	"slices"

	"refdesk/cluster/desk"
	"refdesk/gateway/stafftext"
	"refdesk/gateway/wording"
)

// addressNotice is stafftext.AddressNotice for the sender.
func (cc *commandContext) addressNotice(chat *desk.Chat) string {
	return get(cc, func(r desk.Reader) string { return stafftext.AddressNotice(r, chat) })
}

// replyAddress is desk.Reader.ReplyAddress for the sender.
func (cc *commandContext) replyAddress(chat *desk.Chat) desk.ReplyAddress {
	return get(cc, func(r desk.Reader) desk.ReplyAddress { return r.ReplyAddress(chat) })
}

// addressToTell returns the address that replies go to, for a message to a chat's patron. It returns ""
// for one that was set on the ticket, since the guest may not be its owner.
func (cc *commandContext) addressToTell(chat *desk.Chat) string {
	to := cc.replyAddress(chat)
	if to.SetOnTicket {
		return ""
	}
	return to.Email
}

// proposalNotice names the addresses that are proposed for a ticket.
func (cc *commandContext) proposalNotice(ticket *desk.Ticket) string {
	return get(cc, func(r desk.Reader) string { return stafftext.FormatAddressProposals(r.AddressProposals(ticket)) })
}

// hasFailedReply reports whether one of a ticket's recent replies was not delivered.
func (cc *commandContext) hasFailedReply(ticket *desk.Ticket) bool {
	return get(cc, func(r desk.Reader) bool {
		return slices.ContainsFunc(r.Thread(ticket, desk.PageRequest{}).Rows, func(e *desk.TicketEntry) bool {
			return e.Purpose == desk.MailAnswer && e.Mail == desk.OutFailed
		})
	})
}

// offerProposal lists the replies that accepting a chat's proposed address resends, and returns the step
// that accepts it. A proposal that resends nothing is left to the ticket.
func (cc *commandContext) offerProposal(chat *desk.Chat) (lines []string, next []NextStep) {
	proposals := find(cc, func(r desk.Reader) ([]desk.AddressProposal, error) {
		t, err := r.TicketOf(chat.Number)
		if err != nil || !r.CanInChat(chat, desk.AnnotateChat) {
			return nil, err
		}
		return r.AddressProposals(t), nil
	})

	for _, p := range proposals {
		if p.Chat != chat.Number || len(p.Replies) == 0 {
			continue
		}

		lines = append(lines, "The new address may be another person's. Accepting it sends them:")
		for _, e := range p.Replies {
			lines = append(lines, wording.Quoted(e.Text, 80))
		}
		next = append(next, cc.step("Accept it", "email", chat.Number).withArgs(p.Email))
	}
	return lines, next
}
