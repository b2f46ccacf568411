// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"cmp"
	"slices"
)

// AssignTicket assigns a ticket to a person, to a department or, with both, to a person there. To "" with no department takes it from its
// assignee. A library's ticket goes to its partners only, and stays its own unless a lead says Move.
type AssignTicket struct {
	Ticket     uint64
	To         string // account
	Department string
	Why        string // for the one who gets it: a note
	Move       bool   `since:"5"` // it becomes the ticket of Department's library, and its former one loses sight of it
}

func (x *AssignTicket) apply(s *state) (Reply, error) {
	if err := checkBody(x.Why, "why", true); err != nil {
		return Reply{}, err
	}
	t, err := s.ticket(x.Ticket)
	if err != nil {
		return Reply{}, err
	}
	if x.To != "" {
		if p := get[Staff](s, staffKey(x.To)); p == nil || p.Disabled || p.Role < RoleOperator {
			return Reply{}, refuseField(NotFound, "to")
		}
	}
	if x.Department != "" && get[Department](s, departmentKey(x.Department)) == nil {
		return Reply{}, refuseField(NotFound, "department")
	}
	if err := s.checkHelper(t.Department, x.To, x.Department); err != nil {
		return Reply{}, err
	}
	if x.Move {
		if err := s.moveTicket(t, x.Department); err != nil {
			return Reply{}, err
		}
	}
	var reply Reply
	if x.Why != "" {
		reply = s.addEntry(t, TicketEntry{Kind: EntryNote, From: FromStaff, By: s.staffActor(), Text: x.Why})
	}
	return reply.and(s.handOn(t, x.To, x.Department)), nil
}

// moveTicket makes a ticket another library's, with those that were merged into it. The caller assigns it there, which tells both libraries.
func (s *state) moveTicket(t *Ticket, to string) error {
	switch {
	case s.authorize(RunDepartment, Object{Departments: []string{t.Department}}) != nil || t.Chat != 0 && s.urgent(t.Chat) != nil:
		return refuseField(NotAllowed, "move")
	case to == "" || !s.leaves(t.Department, to):
		return refuseField(Invalid, "move")
	}
	s.audit(AuditEntry{By: s.staffActor(), What: AuditChanged, Of: "library of ticket", Ref: t.Number})
	from := t.Department
	for _, part := range s.withMerged(t) {
		part.Department, part.With = to, ""
		put(s, part)
	}
	t.Department, t.With = to, from
	return nil
}

// assign assigns a ticket. The event goes to those who had it as well as to those who have it then.
func (s *state) assign(t *Ticket, to, department string) Reply {
	return s.reassign(t, to, department, 0)
}

// reassign is assign with the N of its event.
func (s *state) reassign(t *Ticket, to, department string, why uint64) Reply {
	e := Event{Kind: TicketAssigned, Staff: s.staffActor(), To: to, N: why}
	if t.Assignee != "" {
		e.Audience.Staff = append(e.Audience.Staff, t.Assignee)
	}
	if at := t.Queue(); department != "" && department != at {
		if d := get[Department](s, departmentKey(at)); d != nil {
			e.Audience.Departments = d.AnsweringDepartments()
		}
		if e.Value = at; s.leaves(t.Department, department) {
			t.With = department
		} else {
			t.Department, t.With = department, ""
		}
	} else if p := get[Staff](s, staffKey(to)); p != nil && !slices.Contains(p.Departments, t.With) {
		t.With = ""
	}
	was := t.Assignee
	t.Assignee, t.Updated = to, s.now
	put(s, t)
	if to != was && why != TicketReturned {
		s.noticeStaff(t, StaffAssigned, 0)
	}
	return s.emitTicket(t, e)
}

// unassign takes all tickets that aren't closed from somebody who was disabled.
func (s *state) unassign(account string) (reply Reply) {
	for _, list := range []TicketState{TicketNew, TicketOpen, TicketPending, ListPostponed, ListSpam} {
		for _, t := range find[Ticket](s, Range{Index: byAssignee, Prefix: string(key("").word(account).word(string(list)))}) {
			reply = s.assign(t, "", "")
		}
	}
	return reply
}

// SetTicketState sets whose turn a ticket is. TicketNew and TicketOpen keep it for the library although nobody may wait.
//
// From level 4 on, TicketPending and TicketClosed are refused as a Conflict while an e-mail is on hold (Field "held") or somebody waits for
// an answer (Field "unanswered"), unless NoAnswer says that they need none; and as NewerLine if something has come in that the actor hasn't
// seen.
type SetTicketState struct {
	Ticket   uint64
	State    TicketState
	NoAnswer bool   `since:"4"` // counts as an answer to everybody who waits
	Seen     uint64 `since:"4"` // seq up to which the actor has seen the ticket; 0 = unknown
}

func (x *SetTicketState) apply(s *state) (Reply, error) {
	if !slices.Contains(ticketStates(), x.State) {
		return Reply{}, refuseField(Invalid, "state")
	}
	t, err := s.ticket(x.Ticket)
	if err != nil {
		return Reply{}, err
	}
	if s.meta.Level >= level4 {
		return x.applyWithWaits(s, t)
	}
	if x.State == TicketClosed {
		s.releaseAllMail(t)
	}
	if t.State == x.State {
		return Reply{Ticket: t.Number}, nil
	}
	t.setState(x.State, s.now)
	return s.saveTicket(t, "state", string(x.State)), nil
}

// applyWithWaits applies the command from level 4 on, where the state follows from who waits.
func (x *SetTicketState) applyWithWaits(s *state, t *Ticket) (Reply, error) {
	if t.State == x.State {
		return Reply{Ticket: t.Number}, nil
	}
	if err := s.checkSeen(t, x.Seen); err != nil {
		return Reply{}, err
	}
	var reply Reply
	if x.State == TicketNew || x.State == TicketOpen {
		if e := get[TicketEntry](s, entryKey(t.Number, t.NoAnswer)); e != nil && t.NoAnswer != 0 {
			s.resumeWaits(e, nil)
			e.What = noAnswerUndone
			put(s, e)
			t.NoAnswer = 0
		}
		s.setAnswered(t, x.State == TicketOpen)
	} else {
		waits := s.somebodyWaits(t)
		switch {
		case s.hasHeldMail(t):
			return Reply{}, refuseField(Conflict, "held")
		case waits && !x.NoAnswer:
			return Reply{}, refuseField(Conflict, "unanswered")
		case waits:
			reply = s.addSystemEntry(t, noAnswer, "", 0)
		}
		t.markAnswered()
	}
	s.leaveAs(t, x.State)
	s.endPostponement(t)
	s.notSpam(t)
	reply = reply.and(s.updateState(t))
	reply.Ticket = t.Number
	return reply, nil
}

// setAnswered sets whether a ticket is TicketOpen or TicketNew while it is the library's turn.
func (s *state) setAnswered(t *Ticket, answered bool) {
	if answered {
		t.AnsweredAt = cmp.Or(t.AnsweredAt, s.now)
		return
	}
	for _, part := range s.withMerged(t) {
		part.AnsweredAt = 0
		put(s, part)
	}
}

// TagTicket adds tags to a ticket, and removes others. Where a department lists its tags, only those.
type TagTicket struct {
	Ticket uint64
	Tags   []string
	Untag  []string
}

func (x *TagTicket) apply(s *state) (Reply, error) {
	t, err := s.ticket(x.Ticket)
	if err != nil {
		return Reply{}, err
	}
	d := get[Department](s, departmentKey(t.Department))
	for _, tag := range x.Untag {
		if !slices.Contains(t.Tags, tag) {
			return Reply{}, refuseField(NotFound, "tag")
		}
		t.Tags = withoutString(t.Tags, tag)
	}
	for _, tag := range x.Tags {
		if !plain(tag, 64) || d != nil && len(d.Tags) > 0 && !slices.Contains(d.Tags, tag) {
			return Reply{}, refuseField(Invalid, "tag")
		}
		if !slices.Contains(t.Tags, tag) {
			t.Tags = append(t.Tags, tag)
		}
	}
	if len(t.Tags) > MaxTags {
		return Reply{}, refuseField(Busy, "tag")
	}
	return s.saveTicket(t, "tags", ""), nil
}

// SetTicketSubject changes the subject of a ticket.
type SetTicketSubject struct {
	Ticket  uint64
	Subject string
}

func (x *SetTicketSubject) apply(s *state) (Reply, error) {
	if !plain(x.Subject, maxSubject) {
		return Reply{}, refuseField(Invalid, "subject")
	}
	t, err := s.ticket(x.Ticket)
	if err != nil {
		return Reply{}, err
	}
	t.Subject = x.Subject
	return s.saveTicket(t, "subject", ""), nil
}

// SetTicketRequester corrects who asked; an empty name or address stays as it is. Mail that had failed goes out with ResendEntry.
type SetTicketRequester struct {
	Ticket      uint64
	Name, Email string
	AddCc       []string // added
	RemoveCc    []string // removed
}

func (x *SetTicketRequester) apply(s *state) (Reply, error) {
	if err := firstError(checkShort(x.Name, "name", 200), checkEmail(x.Email), checkCc(x.AddCc)); err != nil {
		return Reply{}, err
	}
	t, err := s.ticket(x.Ticket)
	if err != nil {
		return Reply{}, err
	}
	t.Cc = slices.DeleteFunc(slices.Clone(t.Cc), func(a string) bool { return contains(x.RemoveCc, a) })
	t.addCc(x.AddCc)
	return s.setRequester(t, cmp.Or(x.Name, t.Name), cmp.Or(x.Email, t.Email)), nil
}

// setRequester changes the name and the address of who asked. A new address has proved nothing yet.
func (s *state) setRequester(t *Ticket, name, email string) Reply {
	if !sameAddress(t.Email, email) {
		t.Verified = false
		t.Cc = withoutAddress(t.Cc, email)
	}
	if s.meta.Level >= level3 {
		s.correctMerged(t, t.Email, email)
	}

	before := *t
	t.Name = name
	t.Email = email
	s.recordRequester(t, before.Name, before.Email)
	return s.saveTicket(t, "requester", "")
}

// MarkTicketRead marks what came in as read by the actor. For colleagues it stays unread.
type MarkTicketRead struct {
	Ticket uint64
	Seen   uint64   `since:"4"` // as SetTicketState.Seen; 0 = all of it
	Named  []string `since:"5"` // whom the actor has seen named as the recipients of their draft; none = no news of that
}

func (*MarkTicketRead) loggedAs() string { return "SeeTicket" }

func (x *MarkTicketRead) apply(s *state) (Reply, error) {
	t, err := s.ticketOrErased(x.Ticket)
	if err != nil {
		return Reply{}, err
	}
	if s.meta.Level >= level4 {
		s.nameRecipients(t, x.Named)
		return s.markRead(t, cmp.Or(x.Seen, s.meta.Seq)), nil
	}
	if t.Unread == 0 || t.Assignee != "" && t.Assignee != s.env.Actor.ID {
		return Reply{Ticket: t.Number}, nil
	}
	t.Unread = 0
	put(s, t)
	return s.emitTicket(t, Event{Kind: TicketChanged, Staff: s.staffActor(), Value: "seen"}), nil
}

// markRead records how much of a ticket the actor has seen, and tells their other pages.
func (s *state) markRead(t *Ticket, seen uint64) Reply {
	me := s.staffActor()
	if d := get[Draft](s, draftKey(me, t.Number)); d != nil && d.Seen < seen {
		d.Seen = seen
		put(s, d)
	}
	if me == "" || t.UnreadFor(me) == 0 {
		return Reply{Ticket: t.Number}
	}
	t.markRead(me)
	put(s, t)
	reply := s.emitTo(me, Event{Kind: TicketChanged, Ticket: t.Number, Department: t.Department, Staff: me, Value: "seen"})
	reply.Ticket = t.Number
	return reply
}

// TicketHandover says who gets a ticket when the person who has it signs out.
type TicketHandover struct {
	Ticket uint64
	To     string // account; "" = nobody, so that the whole department sees it
}

// handOverTickets hands over the actor's tickets as they asked. Tickets that somebody else has by now stay as they are.
func (s *state) handOverTickets(tickets []TicketHandover) (reply Reply, err error) {
	for _, x := range tickets {
		t := get[Ticket](s, ticketKey(x.Ticket))
		if t == nil || t.Assignee != s.staffActor() {
			continue
		}
		more, err := (&AssignTicket{Ticket: t.Number, To: x.To}).apply(s)
		if err != nil {
			return Reply{}, &Error{Code: NotFound, Field: "ticket", Staff: x.To, Chat: t.Number}
		}
		reply = reply.and(more)
	}
	return reply, nil
}
