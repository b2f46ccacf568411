// SPDX-License-Identifier: Apache-2.0

package notice

import (
	"slices"

	"refdesk/cluster/desk"
	"refdesk/gateway/console"
)

// IsKeptWhileAway reports whether an event is a notification that waits for the account me while they are away.
// That is every event that names them, except the commentary on a running chat and what the desk
// repeats by itself. It does not read the store. Direct messages outlast their events, and are
// listed from their own records.
func IsKeptWhileAway(me string, e desk.Event) bool {
	if !slices.Contains(e.Audience.Staff, me) || !console.MayHaveEventText(me, e) {
		return false
	}

	switch e.Kind {
	case desk.DutyChanged, desk.MissedListSent:
		return false
	case desk.MailStateChanged:
		return e.Value == string(desk.OutFailed) || e.Value == string(desk.OutUnconfirmed)
	case desk.TransferOffered, desk.ChatClaimed:
		return e.To == me
	case desk.TransferDeclined, desk.TransferLapsed:
		return e.Staff == me
	case desk.ChatReleased:
		return e.To == me || console.ReleasedWhileOffline(me, e)
	case desk.UrgencyChanged:
		return e.To == me && e.Value == desk.HelpAnswered
	case desk.ChatClosed, desk.WrapUpChanged, desk.EntryAdded:
		return e.Staff != me
	case desk.TicketLapsed, desk.AnswerWithheld:
		return true
	}
	return e.Chat == 0 || e.Ticket != 0
}

// IsRelevant reports whether a notification that has waited is still true at now, and the account may
// still read it.
func (in *Inbox) IsRelevant(e desk.Event, now desk.Time) bool {
	current := true
	switch {
	case e.Ticket != 0:
		current = in.trueOfTicket(e)
	case e.Chat != 0:
		current = in.trueOfChat(e)
	case e.Kind == desk.ShiftOffered:
		current = desk.Time(e.Ref) > now
	}
	if !current {
		return false
	}

	_, hasText := console.EventForWeb(in.r, in.me, e)
	return hasText
}

func (in *Inbox) trueOfChat(e desk.Event) bool {
	lost := e.Kind == desk.ChatClaimed || console.ReleasedWhileOffline(in.me, e)
	chat, err := in.r.Chat(e.Chat)
	if err != nil {
		return lost // its text has only the chat's number
	}

	if lost {
		owns := chat.Owner == in.me && (chat.State == desk.Claimed || chat.State == desk.Closed)
		return !owns && !slices.Contains(chat.Joined, in.me) && !slices.Contains(chat.Watching, in.me)
	}

	switch e.Kind {
	case desk.TransferOffered:
		return chat.Offer.To == in.me && chat.Offer.At == e.At
	case desk.TransferDeclined, desk.TransferLapsed:
		offeredAgain := chat.Offer.To != "" && !chat.Offer.Late
		resolved := e.IsFailedTransfer() && (offeredAgain || chat.ClaimedAt > e.At || in.wroteAfter(chat, e.Seq))
		return chat.State == desk.Claimed && chat.Owner == in.me && !resolved
	case desk.ChatReleased:
		return chat.State == desk.Waiting
	case desk.ChatClosed:
		return chat.ClosedAt == e.At
	case desk.WrapUpChanged:
		return string(chat.FollowUp) == e.Value
	case desk.AnswerWithheld:
		return in.r.HasWithheldMessage(chat) && e.Seq > chat.Settled && !in.wroteAfter(chat, e.Seq)
	}
	return true
}

// wroteAfter reports whether the account has written to a chat's patron after seq.
func (in *Inbox) wroteAfter(chat *desk.Chat, seq uint64) bool {
	for n := chat.MessageCount; n > 0; n-- {
		message, err := in.r.ChatMessage(chat.Number, n)
		if err != nil || message.Seq < seq {
			break
		}
		if message.From == desk.FromStaff && message.By == in.me && message.Kind != desk.NoteMessage {
			return true
		}
	}
	return false
}

func (in *Inbox) trueOfTicket(e desk.Event) bool {
	ticket, err := in.r.Ticket(e.Ticket)
	if err != nil {
		return false
	}

	switch e.Kind {
	case desk.TicketAssigned:
		return ticket.Assignee == e.To || (e.To != in.me && ticket.Assignee != in.me)
	case desk.MailStateChanged:
		entry, err := in.r.Entry(e.Ticket, e.Entry)
		return err == nil && (string(entry.Mail) == e.Value || in.r.HasUndeliveredReply(ticket))
	case desk.EntryAdded:
		entry, err := in.r.Entry(e.Ticket, e.Entry)
		return err == nil && string(entry.Held) == e.To
	case desk.TicketChanged:
		switch e.Value {
		case "state":
			return string(ticket.State) == e.To
		case desk.ValueMerged:
			return !in.isUndoneMerge(e)
		case desk.ValueAnswerCheck:
			return ticket.AsksIfAnswered()
		case "back", desk.TicketTookOver:
			return ticket.State != desk.TicketClosed
		}
	}
	return true
}

// isUndoneMerge reports whether e is about a merge whose ticket is no longer part of that target.
func (in *Inbox) isUndoneMerge(e desk.Event) bool {
	if !isChange(e, desk.ValueMerged) {
		return false
	}
	if ticket, err := in.r.UnmergedTicket(e.Ticket); err == nil {
		return ticket.Merged != e.Ref
	}

	_, err := in.r.Ticket(e.Ref) // whoever can read a ticket can read its parts
	return err == nil
}

// subject identifies the notifications that supersede each other.
type subject struct {
	kind                     desk.EventKind
	chat, ticket, entry, ref uint64
	department, value        string
	staff, to                string
}

// subjectOf returns a notification's subject, and how many of the newest ones with that subject matter.
func (in *Inbox) subjectOf(e desk.Event) (s subject, limit uint64) {
	s = subject{kind: e.Kind, chat: e.Chat, ticket: e.Ticket, department: e.Department, value: e.Value}
	switch e.Kind {
	case desk.TicketAssigned:
		s = subject{kind: e.Kind, ticket: in.rootOf(e.Ticket)}
	case desk.TicketChanged:
		if e.Value == console.ValueSplit { // each names another ticket
			s.ref = e.Seq
		}
	case desk.TransferDeclined, desk.TransferLapsed:
		if e.IsFailedTransfer() {
			s = subject{kind: desk.TransferDeclined, chat: e.Chat}
		}
	case desk.ShiftOffered, desk.ShiftAnswered:
		s.ref = e.Ref
		s.staff = e.Staff
		s.to = e.To
	case desk.MailStateChanged:
		s.entry = e.Entry
	case desk.EntryAdded:
		if isColleagueReply(e) {
			return subject{kind: e.Kind, ticket: in.rootOf(e.Ticket), value: e.Value}, 1
		}
		if isColleagueEntry(e) {
			return subject{kind: e.Kind, ticket: in.pageOf(e.Ticket), value: e.Value}, 1
		}
		if isSystemEntry(e) {
			if entry, err := in.r.Entry(e.Ticket, e.Entry); err == nil {
				s.ref = entry.Ref
			}
			return s, 1
		}
		if ticket, err := in.r.Ticket(e.Ticket); err == nil && e.To == "" {
			return s, ticket.UnreadFor(in.me)
		}
		s.entry = e.Entry // on hold
	}
	return s, 1
}
