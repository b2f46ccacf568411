// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"fmt"
	"slices"
)

// WrongPerson is the TicketEntry.What that records MarkWrongPerson.
const WrongPerson = "wrong-person"

// MarkWrongPerson records that the email of ContactPatron went to another person with the same name. It
// unlinks the ticket from the chat, and cancels the email if that is still possible. Otherwise the ticket
// keeps its status, because the recipient may have asked something. The result's Chat is set if it needs
// follow-up again.
//
// It fails with NotFound "chat" unless Chat is one of Reader.LookedUpChats.
type MarkWrongPerson struct {
	Ticket uint64
	Chat   uint64
}

func (x *MarkWrongPerson) apply(s *state) (Result, error) {
	if err := s.authorize(LookUpPatrons, AccessObject{}); err != nil {
		return Result{}, err
	}
	t, err := s.ticket(x.Ticket)
	if err != nil {
		return Result{}, err
	}

	links := lookUpLinks(s.tx, t)
	i := slices.IndexFunc(links, func(e *TicketEntry) bool { return e.Ref == x.Chat })
	if i < 0 {
		return Result{}, refuseField(NotFound, FieldChat)
	}
	link := get[TicketEntry](s, links[i].key())

	undone, err := (&UndoReply{Ticket: link.Ticket, Entry: link.N + 1}).apply(s)
	returned := undone.Chat
	if err != nil || undone.Value != UndoneContact { // too late to cancel
		note := fmt.Sprintf("The email in ticket %d went to the wrong person.", link.Ticket)
		returned = s.returnReachedChat(s.waitBeforeContact(link), note)
	}

	link.Ref = 0
	link.BeforeContact = settledWait{}
	put(s, link)

	if own := s.loadTicket(link.Ticket); own.Origin != 0 { // the actual recipient has not opted out
		own.Origin = 0
		put(s, own)
	}

	result := s.addSystemEntry(t, WrongPerson, "", 0)
	result.Chat = returned
	return result, nil
}

// waitBeforeContact returns the wait that ContactPatron settled. Below level 9 it was not stored, so the
// chat is assumed to have been on the missed list.
func (s *state) waitBeforeContact(link *TicketEntry) settledWait {
	if link.BeforeContact.Chat != 0 {
		return link.BeforeContact
	}

	chat := loadOr(s.tx, &Chat{Number: link.Ref})
	return settledWait{Chat: chat.Number, SettledAfter: chat.Settled, State: Missed, OutOfReach: chat.State != Ticketed}
}

// lookUpLinks returns the entries that link a ticket, or those merged into it, to the chats of ContactPatron.
func lookUpLinks(src ReadTx, t *Ticket) (links []*TicketEntry) {
	if t.Erased() {
		return nil
	}

	for _, part := range withMerged(src, t) {
		e := loadOr(src, &TicketEntry{Ticket: part.Number, N: 1})
		if e.What == "reached" && e.Ref != 0 && loadOr(src, &TicketEntry{Ticket: part.Number, N: 2}).Mail != OutUndone {
			links = append(links, e)
		}
	}
	return links
}

// LookedUpChats returns the chats that a ticket's patron was matched to by name alone.
func (r Reader) LookedUpChats(ticket uint64) (chats []uint64) {
	t, err := r.Ticket(ticket)
	if err != nil {
		return nil
	}

	for _, e := range lookUpLinks(r.src, t) {
		chats = append(chats, e.Ref)
	}
	return chats
}
