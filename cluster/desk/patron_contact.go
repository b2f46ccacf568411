// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"cmp"
	"fmt"
	"strings"
)

// maxContactMailsPerDay limits the ContactPatron emails to one address per day.
const maxContactMailsPerDay = 3

// contactPatronText returns the default text of a ContactPatron email. It must not change, because Apply has to
// write the same bytes on every node.
func contactPatronText(locale string) string {
	language, _, _ := strings.Cut(strings.ToLower(locale), "-")
	switch language {
	case "es":
		return "¿Ha intentado contactar con nosotros hoy?"
	case "fr":
		return "Avez-vous essayé de nous joindre aujourd’hui ?"
	}
	return "Did you try to reach us today?"
}

// ContactPatron emails a person whom the directory lists under the name in a missed chat, to ask
// whether the chat was theirs. It creates a ticket that contains Text and nothing from the chat,
// because two people can share a name. Neither the patron's chat page nor the email mentions the
// other. The chat leaves the missed list.
//
// It fails with NotAllowed "missed" if the chat was not missed, Exists "email" if the patron gave
// an address (use OpenTicket), and Busy "email" after three such emails to the address in a day.
type ContactPatron struct {
	Chat  uint64
	Name  string
	Email string
	Text  string `since:"4"` // email body; "" = contactPatronText

	Subject string `since:"6"` // "" = Text, which must then be one short line
}

// checkContent validates the subject and body.
func (x *ContactPatron) checkContent() error {
	if x.Subject == "" {
		return checkShort(x.Text, FieldText, 200)
	}
	return firstError(checkShort(x.Subject, FieldSubject, maxSubject), checkText(x.Text, FieldText))
}

func (x *ContactPatron) apply(s *state) (Result, error) {
	if err := firstError(
		s.authorize(OpenTickets, AccessObject{}),
		s.authorize(LookUpPatrons, AccessObject{}),
		checkShort(x.Name, FieldName, 200),
		x.checkContent(),
		checkEmail(x.Email),
	); err != nil {
		return Result{}, err
	}

	chat, err := s.chat(x.Chat, AnnotateChat)
	if err != nil {
		return Result{}, err
	}

	switch {
	case x.Email == "":
		return Result{}, refuse(NeedsEmail)
	case !chat.MissedAndNotBack():
		return Result{}, &Error{Code: NotAllowed, Field: FieldMissed, Chat: chat.Number}
	case chat.Email != "":
		return Result{}, refuseField(Exists, FieldEmail)
	case !s.allowStaffMail(x.Email, maxContactMailsPerDay):
		return Result{}, refuseField(Busy, FieldEmail)
	}

	return x.createTicket(s, chat)
}

// MissedAndNotBack reports whether a chat was missed and its patron hasn't been back since.
func (c *Chat) MissedAndNotBack() bool {
	return c.List() == Missed || (c.State == Claimed && (c.MissedAt != 0 || c.OutOfReach) && len(c.Attached) == 0)
}

// createTicket creates the ticket and queues its email.
func (x *ContactPatron) createTicket(s *state, chat *Chat) (Result, error) {
	me := s.staffActor()
	text := cmp.Or(x.Text, contactPatronText(chat.Locale))
	t := s.newTicket(Ticket{
		Department: chat.Department,
		Subject:    cmp.Or(x.Subject, text),
		Name:       x.Name,
		Email:      x.Email,
		Locale:     chat.Locale,
		By:         me,
		Assignee:   me,
		Acked:      true,
		Origin:     chat.Number,
	})

	s.addSystemEntry(t, "reached", "", chat.Number)
	s.setRestingState(t, TicketPending)
	undo := s.beginSend(t.Number, TicketPending, nil)
	mail, err := s.sendAnswer(t, TicketEntry{
		By:        me,
		Text:      text,
		HoldUntil: s.now.Add(s.timeout(TimeoutMailHold)),
	}, []string{x.Email})
	if err != nil {
		return Result{}, err
	}

	undo.BeforeContact = s.settleUndoably(chat, true, func() { s.endMissed(chat, me) })
	s.finishSend(undo, mail)

	link := get[TicketEntry](s, entryKey(t.Number, 1))
	link.BeforeContact = undo.BeforeContact
	put(s, link)

	// The note has no name, because retention can mask only the one that was given in the chat.
	note := fmt.Sprintf("A patron was found by name and asked by mail whether this was them: ticket %d.", t.Number)
	result := mail.and(s.addChatMessage(chat, ChatMessage{From: FromStaff, By: me, Kind: NoteMessage, Text: note}))
	result.MessageNumber = 0 // the note is only a side effect
	put(s, chat)
	return result, nil
}

// undoContact reverses the ContactPatron whose email e was withdrawn. It returns the chat's number if it
// needs follow-up again, and otherwise 0.
func (s *state) undoContact(u *sendUndo, e *TicketEntry) uint64 {
	for _, address := range e.Recipients {
		s.refundStaffMail(address, e.At)
	}

	t := s.hostTicket(e.Ticket)
	unused := t.List() == TicketPending && len(s.laterMessages(t, e.Seq)) == 0 && !s.regroupedSince(t, u)
	if unused {
		s.setRestingState(t, TicketClosed)
		s.updateState(t)
	}

	return s.returnReachedChat(u.BeforeContact, fmt.Sprintf("The email in ticket %d was cancelled before sending.", e.Ticket))
}

// returnReachedChat adds a note to a chat and resumes the wait that ContactPatron settled, unless the chat
// has been dealt with since. It returns the chat's number if it needs follow-up again, and otherwise 0.
func (s *state) returnReachedChat(wait settledWait, note string) uint64 {
	chat := get[Chat](s, chatKey(wait.Chat))
	if chat == nil || chat.Masked || chat.Erased() {
		return 0
	}

	s.addChatMessage(chat, ChatMessage{From: FromStaff, By: s.staffActor(), Kind: NoteMessage, Text: note})

	tookOver := chat.State == Ticketed && s.ownTicket(chat) != nil
	decidedSince := chat.Settled != wait.SettledAfter || chat.State == Dismissed || tookOver
	if !decidedSince {
		s.resumeChatWait(chat, wait)
	}
	put(s, chat)

	if !chat.MissedAndNotBack() || chat.Email != "" {
		return 0
	}
	return chat.Number
}
