// SPDX-License-Identifier: Apache-2.0

package desk

import "cmp"

// Trainees have no access to tickets, but must be able to pass on a question that they cannot answer.
// They can create the ticket of their own chat, which is then left to its department.

// mayOpenTicket reports whether who may create a ticket, from a chat unless that is nil.
func mayOpenTicket(src ReadTx, who AccessSubject, chat *Chat) bool {
	if Can(who, OpenTickets, AccessObject{}) {
		return true
	}
	if chat == nil {
		return false
	}
	return Can(who, HandleChat, AccessObject{Owner: cmp.Or(chat.Owner, passedOnBy(src, chat))})
}

// passedOnBy returns the account that asked for a chat's ticket, if the chat has lost its owner by
// ending as missed. A trainee keeps access to such a chat, to add or correct the patron's address.
func passedOnBy(src ReadTx, chat *Chat) string {
	lostOwner := chat.Owner == "" && chat.ClaimedAt != 0 && chat.State != Waiting
	if !lostOwner {
		return ""
	}

	if p := load[PendingTicket](src, chatKey(chat.Number)); p != nil {
		return p.By
	}
	if t := ticketOf(src, chat.Number); t != nil {
		return t.By
	}
	return ""
}

// CanOpenTicket reports whether the actor may create a chat's ticket or, if chat is nil, a ticket
// without a chat.
func (r Reader) CanOpenTicket(chat *Chat) bool {
	return mayOpenTicket(r.src, *r.who, chat) && (chat == nil || (!chat.Practice() && r.CanInChat(chat, AnnotateChat)))
}

// TicketNumberOf returns the number of the ticket that was created from a chat, or 0. Staff need only
// have access to the chat.
func (r Reader) TicketNumberOf(chat *Chat) uint64 {
	t := ticketOf(r.src, chat.Number)
	if t == nil || !r.CanInChat(chat, ReadChat) {
		return 0
	}
	return t.Number
}

// TicketHasOtherAddress reports whether a chat has a ticket whose requester's address differs from the
// chat's. Staff need only have access to the chat.
func (r Reader) TicketHasOtherAddress(chat *Chat) bool {
	t := ticketOf(r.src, chat.Number)
	return t != nil && r.CanInChat(chat, ReadChat) && !sameAddress(t.Email, chat.Email)
}

// leftToDepartment returns a copy of a trainee's command without the choices that require access to
// tickets. What an operator has chosen for a pending ticket still applies.
func (x *OpenTicket) leftToDepartment(s *state) (*OpenTicket, error) {
	if x.Answer != "" {
		return nil, refuseField(NotAllowed, FieldAnswer)
	}

	limited := *x
	limited.Department = ""
	limited.For = ""
	limited.Assignee = ""
	if ticketOf(s.tx, x.Chat) != nil {
		limited.Subject = ""
	}
	return &limited, nil
}

// reopenForTrainee makes the patron wait in a chat's existing ticket. A trainee cannot see that the
// ticket has been answered or closed, and cannot reopen it there.
func (s *state) reopenForTrainee(chat *Chat) {
	if t := s.ownTicket(chat); t != nil && t.requesterWait() == nil {
		s.giveToTicket(chat, t, lastExchange(s.tx, chat), true)
		s.settleWait(chat)
	}
}
