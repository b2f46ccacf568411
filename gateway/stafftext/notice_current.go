// SPDX-License-Identifier: Apache-2.0

package stafftext

import (
	"refdesk/cluster/desk"
	"refdesk/gateway/ops/chatstate"
)

// IsStillTrue reports whether an event has a notice for the account me that is true at now, however long
// it has waited.
func IsStillTrue(r desk.Reader, me string, e desk.Event, now desk.Time) bool {
	rule := noticeRules[e.Kind]
	if rule.text == nil {
		return false
	}

	v := readEventView(r, me, e, true)
	current := true
	switch {
	case e.Ticket != 0:
		current = v.ticket != nil && (rule.trueOfTicket == nil || rule.trueOfTicket(v))
	case e.Chat != 0 && rule.lost.holds(v):
		current = v.chat == nil || !v.hasChatBack() // without the chat, the text has only its number
	case e.Chat != 0:
		current = v.chat != nil && (rule.trueOfChat == nil || rule.trueOfChat(v))
	case rule.expires:
		current = desk.Time(e.Ref) > now
	}
	return current && rule.text(v) != ""
}

// hasChatBack reports whether the viewer takes part in a chat that they had lost.
func (v eventView) hasChatBack() bool {
	owns := v.chat.Owner == v.me && (v.chat.State == desk.Claimed || v.chat.State == desk.Closed)
	return owns || chatstate.HasJoined(v.chat, v.me)
}

func (v eventView) offerStands() bool { return v.chat.Offer.To == v.me && v.chat.Offer.At == v.e.At }
func (v eventView) isLastClose() bool { return v.chat.ClosedAt == v.e.At }
func (v eventView) hasFollowUp() bool { return string(v.chat.FollowUp) == v.e.Value }

// transferUnresolved reports whether the viewer still has the chat, and has not acted on a failed transfer.
func (v eventView) transferUnresolved() bool {
	offeredAgain := v.chat.Offer.To != "" && !v.chat.Offer.Late
	resolved := v.e.IsFailedTransfer() && (offeredAgain || v.chat.ClaimedAt > v.e.At || v.repliedSince())
	return chatstate.IsOwner(v.chat, v.me) && !resolved
}

func (v eventView) stillWithheld() bool {
	return v.r.HasWithheldMessage(v.chat) && v.e.Seq > v.chat.Settled && !v.repliedSince()
}

func (v eventView) assignmentStands() bool {
	return v.ticket.Assignee == v.e.To || (!v.toMe() && !v.ownTicket())
}

func (v eventView) mailStateStands() bool {
	entry, err := v.r.Entry(v.e.Ticket, v.e.Entry)
	return err == nil && (string(entry.Mail) == v.e.Value || v.r.HasUndeliveredReply(v.ticket))
}

// holdStands reports whether the event's entry is on hold exactly if it was then.
func (v eventView) holdStands() bool {
	entry, err := v.r.Entry(v.e.Ticket, v.e.Entry)
	return err == nil && string(entry.Held) == v.e.To
}

func (v eventView) changeStands() bool {
	switch v.e.Value {
	case desk.ValueState:
		return string(v.ticket.State) == v.e.To
	case desk.ValueMerged:
		return !IsUndoneMerge(v.r, v.e)
	case desk.ValueAnswerCheck:
		return v.ticket.AsksIfAnswered()
	case desk.ValueTeamSilent:
		forward, err := v.r.Ticket(v.e.Ref)
		return err == nil && forward.AwaitedSince() != 0 && forward.AwaitedSince() <= v.e.At
	case desk.ValueBack, desk.TicketTookOver:
		return v.ticket.State != desk.TicketClosed
	}
	return true
}

// repliedSince reports whether the viewer has written to the chat's patron since the event.
func (v eventView) repliedSince() bool {
	for n := v.chat.MessageCount; n > 0; n-- {
		message, err := v.r.ChatMessage(v.chat.Number, n)
		if err != nil || message.Seq < v.e.Seq {
			break
		}
		if message.From == desk.FromStaff && message.By == v.me && message.Kind != desk.NoteMessage {
			return true
		}
	}
	return false
}

// IsUndoneMerge reports whether e is about a merge whose ticket is no longer part of that target.
func IsUndoneMerge(r desk.Reader, e desk.Event) bool {
	if e.Kind != desk.TicketChanged || e.Value != desk.ValueMerged {
		return false
	}
	if ticket, err := r.UnmergedTicket(e.Ticket); err == nil {
		return ticket.Merged != e.Ref
	}

	_, err := r.Ticket(e.Ref) // whoever can read a ticket can read its parts
	return err == nil
}
