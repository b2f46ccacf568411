// SPDX-License-Identifier: Apache-2.0

package console

import (
	"cmp"
	"fmt"
	"slices"

	"refdesk/cluster/desk"
)

// AddressNotice says where replies to a chat's patron go, and which address was given in the chat. It
// returns "" if they are the same.
func AddressNotice(r desk.Reader, chat *desk.Chat) string {
	to := r.ReplyAddress(chat)
	if to.Ticket == 0 {
		return ""
	}

	notice := fmt.Sprintf("Replies in ticket %d go to %s.", to.Ticket, cmp.Or(inline(to.Email, 254), "another address"))
	if to.Removed {
		notice = fmt.Sprintf("Ticket %d has no email address.", to.Ticket)
	}

	given := addressWithStatus(chat.Email, chat.Verified)
	switch {
	case to.Proposed:
		notice += " A change to " + given + " awaits approval there."
	case chat.Email != "":
		notice += " This chat has " + given + "."
	}
	return notice
}

// awaitsAddress explains desk.ReplyAddress.StopsChatReplies.
const awaitsAddress = "Your reply will be emailed only once the new address is accepted in the ticket."

func (v eventView) chatRepliesStopped() bool { return v.r.ReplyAddress(v.chat).StopsChatReplies }

// chatWasEmailed reports whether any of the chat's messages has been emailed.
func (v eventView) chatWasEmailed() bool {
	emailed, _ := v.r.EmailedRecipients(v.chat.Number)
	return len(emailed) > 0
}

func (v eventView) replyReachedBrowser() bool { return !hasUndeliveredReply(v.r, v.chat) }

// hasUndeliveredReply reports whether a chat ends with a staff message that the patron's browser lacks.
func hasUndeliveredReply(r desk.Reader, chat *desk.Chat) bool {
	for n := chat.MessageCount; n > 0; n-- {
		m, err := r.ChatMessage(chat.Number, n)
		if err != nil || m.From == desk.FromPatron {
			break
		}
		if m.From == desk.FromStaff && m.Kind != desk.NoteMessage {
			return m.Seq > chat.Received
		}
	}
	return false
}

// addressNotice is AddressNotice for the sender.
func (cc *commandContext) addressNotice(chat *desk.Chat) string {
	return get(cc, func(r desk.Reader) string { return AddressNotice(r, chat) })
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

// formatAddressProposals returns a sentence for each proposal, with a leading space.
func formatAddressProposals(proposals []desk.AddressProposal) (text string) {
	for _, p := range proposals {
		text += fmt.Sprintf(" A change to %s was proposed in chat %d.", inline(p.Email, 254), p.Chat)
	}
	return text
}

// proposalNotice names the addresses that are proposed for a ticket.
func (cc *commandContext) proposalNotice(ticket *desk.Ticket) string {
	return get(cc, func(r desk.Reader) string { return formatAddressProposals(r.AddressProposals(ticket)) })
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
			lines = append(lines, quoted(e.Text, 80))
		}
		next = append(next, cc.step("Accept it", "email", chat.Number).withArgs(p.Email))
	}
	return lines, next
}
