// SPDX-License-Identifier: Apache-2.0

package desk

import "slices"

// ChatHandover says what happens to an open chat whose owner ends their shift. Without To and Mail it
// returns to the queue.
type ChatHandover struct {
	Chat uint64
	To   string // account of a colleague for whom it rings first
	Mail bool   // the chat ends and continues by mail
}

// EndShift hands over the actor's open chats and assigned tickets, like CloseWebSession but without
// signing out. If any handover fails, nothing changes.
type EndShift struct {
	Chats   []ChatHandover
	Tickets []TicketHandover
}

func (x *EndShift) apply(s *state) (Result, error) {
	if err := s.authorize(OwnAccount, AccessObject{Owner: s.staffActor()}); err != nil {
		return Result{}, err
	}

	result, err := s.handOverTickets(x.Tickets)
	if err != nil {
		return Result{}, err
	}

	more, err := s.handOverChats(x.Chats)
	return result.and(more), err
}

// handOver ends the actor's live web sessions, takes them off duty and hands over their chats.
func (s *state) handOver(chats []ChatHandover) (result Result, err error) {
	me := s.env.Actor.ID
	// End the sessions so that nothing rings on the closing page. Pages in other browsers
	// reconnect.
	for _, o := range sessionsOf(s.tx, me) {
		if o.FrontEnd == WebFrontEnd {
			result = result.and(s.endSession(o, ValueClosed))
		}
	}

	s.endStandby(me)
	s.signedOff(me)
	more, err := s.handOverChats(chats)
	return result.and(more), err
}

// handOverChats applies the handovers, skipping chats that the actor no longer owns.
func (s *state) handOverChats(chats []ChatHandover) (result Result, err error) {
	for _, p := range chats {
		chat := get[Chat](s, chatKey(p.Chat))
		if chat == nil || chat.State != Claimed || chat.Owner != s.env.Actor.ID {
			continue
		}

		more, err := s.handOverChat(chat, p)
		if err != nil {
			return Result{}, err
		}
		result = result.and(more)
	}

	s.endWrapUps(s.env.Actor.ID)
	return result.and(s.stopHelping()), nil
}

// ValueHelperLeft is the Value of the StaffLeft event for a helper in an urgent chat whose shift ended.
const ValueHelperLeft = "shift"

// stopHelping removes the actor from colleagues' urgent chats, so that they don't rely on a helper
// who has left.
func (s *state) stopHelping() (result Result) {
	for _, u := range find[UrgentChat](s, Range{}) {
		chat := get[Chat](s, chatKey(u.Chat))
		if chat != nil && chat.State == Claimed && slices.Contains(chat.Helpers(), s.env.Actor.ID) {
			result = result.and(s.partChat(chat, ValueHelperLeft))
		}
	}
	return result
}

func (s *state) handOverChat(chat *Chat, p ChatHandover) (Result, error) {
	switch {
	case chat.Practice():
		s.endChat(chat, Dismissed, chat.Owner)
		return s.emitChat(chat, true, Event{Kind: ChatDismissed, Staff: chat.ClosedBy}), nil
	case p.Mail:
		return s.handOverByMail(chat)
	case p.To == "":
		return s.requeue(chat, signedOut, ""), nil
	}

	colleague := get[Staff](s, staffKey(p.To))
	if !colleague.worksAs(RoleTrainee) || p.To == chat.Owner || s.checkTransferTarget(chat.Department, p.To, "") != nil {
		return Result{}, &Error{Code: NotFound, Field: FieldTo, Chat: chat.Number}
	}
	if err := s.checkFree(chat, p.To); err != nil {
		return Result{}, err
	}
	return s.requeue(chat, signedOut, p.To), nil
}

// handOverByMail ends a chat and continues it in its ticket.
func (s *state) handOverByMail(chat *Chat) (Result, error) {
	if !mayOpenTicket(s.tx, s.actor(), chat) {
		return Result{}, refuse(NotAllowed)
	}

	t := ticketOf(s.tx, chat.Number)
	switch {
	case t == nil && chat.Email == "":
		return Result{}, &Error{Code: NeedsEmail, Field: FieldEmail, Chat: chat.Number}
	case t == nil:
		s.ticketFrom(chat, "", "", chat.Owner)
	default:
		s.promiseMail(chat, false)
		if !s.hasWaitingTicket(chat) {
			chat.Owed = true
		}
	}

	s.endChat(chat, Closed, chat.Owner)
	result := s.emitChat(chat, true, Event{Kind: ChatClosed, Staff: chat.Owner})
	s.scheduleAnswerMail(chat)
	return result, nil
}
