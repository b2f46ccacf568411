// SPDX-License-Identifier: Apache-2.0

package desk

import "cmp"

// PendingTicket is a ticket that will be opened when the patron of a chat gives an address.
type PendingTicket struct {
	Chat       uint64
	Department string `departure:"redirect"` // "" = the chat's
	Subject    string `text:"words"`
	By         string `departure:"history"` // account
	At         Time

	For      InitialAssignee `since:"6"`
	Assignee string          `since:"6" departure:"skip"` // account; overrides For
	Lapsed   bool            `since:"6"`                  // the widget no longer asks for the address, but staff can still add it
	Waived   bool            `since:"6"`                  // staff have dismissed the chat or followed it up in another way
}

func (p *PendingTicket) table() Table { return "pending-ticket" }
func (p *PendingTicket) key() key     { return key("").num(p.Chat) }

// awaitAddress asks the patron for an address, and stores the ticket that is to be opened then.
func (s *state) awaitAddress(chat *Chat, x *OpenTicket) {
	p := &PendingTicket{Chat: chat.Number, Department: x.Department, Subject: s.maskNewSubject(x.Subject), By: s.staffActor(), At: s.now}
	if was := get[PendingTicket](s, p.key()); was != nil && p.Subject == "" {
		p.Subject = was.Subject
	}
	p.For = x.For
	p.Assignee = x.Assignee
	if x.For == ForCreator {
		p.Assignee = cmp.Or(x.Assignee, p.By)
	}

	put(s, p)
	s.startTimer(TimerAddress, chat.Number, s.timeout(TimeoutAddress))
	s.askContact(chat)
	s.markWaitMoved(chat)
	s.emitChat(chat, true, Event{Kind: ContactWanted, Staff: p.By})
}

// inheritPending fills in what the command leaves open from the chat's pending ticket, if any.
func (x *OpenTicket) inheritPending(s *state) {
	p := get[PendingTicket](s, chatKey(x.Chat))
	if p == nil {
		return
	}

	x.Department = cmp.Or(x.Department, s.pendingDepartment(p))
	x.Subject = cmp.Or(x.Subject, p.Subject)
	if x.For == "" && x.Assignee == "" {
		x.For = p.For
		x.Assignee = p.Assignee
	}
}

// pendingDepartment returns the department of a pending ticket, or "" if it has been removed. An
// archived department is replaced by its successor.
func (s *state) pendingDepartment(p *PendingTicket) string {
	if get[Department](s, departmentKey(p.Department)) == nil {
		return ""
	}
	return intakeDepartment(s.tx, p.Department)
}

// waivePendingTicket stops a pending ticket from keeping its chat on the missed list. As long as
// the widget asks for an address, giving one still creates the ticket.
func (s *state) waivePendingTicket(chat *Chat) {
	if p := get[PendingTicket](s, chatKey(chat.Number)); p != nil {
		p.Waived = true
		putOrRemove(s, p, !p.Lapsed)
	}
}

// addressGiven is called by SetContact when a chat gets an email address; previous is the one it
// replaced. It corrects the address of an existing ticket, or creates the pending ticket or a
// ticket for a missed chat.
func (s *state) addressGiven(chat *Chat, previous string) Result {
	p := get[PendingTicket](s, key("").num(chat.Number))
	t := ticketOf(s.tx, chat.Number)
	byPatron := s.env.Actor.Kind == PatronKind
	timedOut := chat.State == Closed && chat.CloseReason == EndedSilent
	wantsAnswer := byPatron && (chat.EndedWaiting() || timedOut)

	switch {
	case t != nil:
		target := s.correctAddress(t, chat, previous)
		if wantsAnswer {
			s.promiseMail(chat, false)
			if target != nil && target.HasParticipant(chat.Email) {
				s.acknowledge(target, chat.Email, formAcksPerDay, formAcksPerDay)
			}
			s.endMissed(chat, "")
		}
	case p != nil:
		t = s.ticketFrom(chat, s.pendingDepartment(p), p.Subject, p.By)
		if p.Assignee != "" {
			s.assignIfAllowed(t, p.Assignee)
		} else if p.For == "" {
			s.assignToChatOwner(t, chat, p.By)
		}
		s.handOverNewTicket(t, chat.Department)
	case wantsAnswer || (byPatron && chat.State == Ticketed):
		// The patron is still waiting for a reply, or may have been contacted through ContactPatron.
		t = s.ticketFrom(chat, "", "", "")
	}

	return Result{Seq: s.meta.Seq, Ticket: t.number()}
}

// correctAddress passes a chat's new address on to its ticket, if that is allowed. It returns the
// ticket concerned.
func (s *state) correctAddress(own *Ticket, chat *Chat, previous string) *Ticket {
	t := s.loadTicket(own.Number)
	s.applyChatAddress(t, chat, previous)
	return t
}

// addressOverdue stops asking for an address. A chat that is over goes to the missed list.
func (s *state) addressOverdue(chat *Chat) Result {
	p := get[PendingTicket](s, key("").num(chat.Number))
	if p == nil {
		return Result{}
	}
	if p.Lapsed && p.Waived { // see settleUndoably
		remove(s, p)
		return Result{}
	}

	p.Lapsed = true
	putOrRemove(s, p, s.owesTicket(chat))
	e := Event{Kind: TicketLapsed, Staff: p.By}
	if p.By != "" {
		e.Audience.Staff = []string{p.By}
	}

	result := s.emitChat(chat, true, e)
	if chat.State == Closed && chat.Settled == 0 { // a settled chat needs no follow-up
		chat.State = Missed
		chat.Owner = ""
		chat.MissedAt = s.now
		chat.ClosedAt = 0
		chat.ClosedBy = ""
		put(s, chat)
		result = s.emitChat(chat, true, Event{Kind: ChatMissed})
	}

	return result
}
