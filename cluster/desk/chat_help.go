// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"slices"
	"time"
)

// A call for help first goes to the contacts for urgent chats. If none of them is connected or answers in time, everybody on duty
// is called, repeatedly, until somebody answers or the chat is settled, even if the chat has ended or the caller has left. The
// timers hold the state of the call: as long as nobody has answered, there is a DueHelp or a DueHelpAll.
const (
	contactsAnswer = 30 * time.Second // if no contact answers within this time, everybody is called
	callOften      = 30 * time.Second // between calls to everybody: for the first minutes, then for an hour, then after that
	callSometimes  = 5 * time.Minute
	callSeldom     = time.Hour
)

// Values of UrgencyChanged events, besides "marked" and "settled".
const (
	HelpCalled   = "called"   // everybody is called, and alarms outside the desk are raised. N = how many, Ref = seconds since the first call
	HelpRepeated = "repeated" // everybody is called again, without alarms outside the desk
	HelpReached  = "reached"  // the call has reached Staff or, if that is empty, an alarm outside the desk; To = by which means
	HelpReported = "reported" // the caller is told whom it has reached
	HelpAnswered = "answered" // by Staff
)

// HelpRecipient is somebody whom a call for help has reached.
type HelpRecipient struct {
	Staff string // account; "" = an alarm outside the desk
	By    string // "xmpp" or WebFrontEnd as in Session.FrontEnd, "mail", or the kind of alarm
}

// HelpCall is the state of a call for help.
type HelpCall struct {
	Chat      uint64
	By        string // the caller
	At        Time
	Open      bool            // nobody has answered it
	All       bool            // everybody on duty is called, not only the contacts
	Answered  []string        // accounts; those who answered earlier calls in the same chat too
	Reached   []HelpRecipient // in order
	Connected []string        // those whom it calls and who are connected
}

// helpCall reads the state of the call in an urgent chat, without whom it has reached.
func helpCall(src Source, u *UrgentChat) HelpCall {
	all := hasTimer(src, DueHelpAll, u.Chat)
	return HelpCall{Chat: u.Chat, By: u.By, At: u.At, Answered: u.Answered, All: all, Open: all || hasTimer(src, DueHelp, u.Chat)}
}

// helpTold finds in the events whom a call was sent to and whom it has reached.
func helpTold(src Source, u *UrgentChat) (told []string, reached []HelpRecipient) {
	for e := range each[Event](src, Range{Index: byChat, Prefix: string(chatKey(u.Chat)), Desc: true}) {
		if e.At < u.At {
			break
		}
		if e.Kind != UrgencyChanged {
			continue
		}
		if told = append(told, e.Audience.Staff...); e.Value == HelpReached {
			reached = append(reached, HelpRecipient{e.Staff, e.To})
		}
	}
	slices.Reverse(reached)
	return unique(told), reached
}

// helpCall returns the state of a call and whom it was sent to.
func (s *state) helpCall(u *UrgentChat) (c HelpCall, told []string) {
	c = helpCall(s.tx, u)
	told, c.Reached = helpTold(s.tx, u)
	return c, told
}

// callForHelp starts a call. If everybody is being called to this chat already, a further call goes to everybody at once.
func (s *state) callForHelp(chat *Chat, u *UrgentChat, contacts []string) {
	all := hasTimer(s.tx, DueHelpAll, chat.Number)
	s.endCall(chat.Number)
	there := slices.ContainsFunc(contacts, func(a string) bool { return a != u.By && canBeCalled(s.tx, a) })
	if all || !there {
		s.callEverybody(chat, u, true)
		return
	}
	s.startTimer(DueHelp, chat.Number, contactsAnswer)
	s.startTimer(DueHelpTold, chat.Number, s.clock(ClockRingAck))
}

func (s *state) endCall(chat uint64) { s.stopTimers(chat, DueHelp, DueHelpAll, DueHelpTold) }

// canBeCalled reports whether a call for help can reach an account now.
func canBeCalled(src Source, account string) bool {
	return slices.ContainsFunc(sessionsOf(src, account), (*Session).canBeCalled)
}

// canBeCalled reports whether a call for help reaches a session: staff pages show it even to those who are off duty.
func (x *Session) canBeCalled() bool {
	return x.Live() && (x.FrontEnd == WebFrontEnd || x.Show != NoShow && x.Priority >= 0)
}

// callEverybody calls everybody on duty, in all departments.
func (s *state) callEverybody(chat *Chat, u *UrgentChat, first bool) Reply {
	contacts := contactsFor(s.tx, chat.Department)
	to := s.callable(u.By, chat.Department)
	waited := s.now.Sub(u.At)
	e := Event{Kind: UrgencyChanged, Staff: u.By, Value: HelpRepeated, N: uint64(len(to)), Ref: uint64(max(0, waited) / time.Second)}
	if first || waited < 2*callOften || waited >= callSometimes {
		e.Value = HelpCalled
	}
	e.Audience.Staff = slices.Concat(to, contacts, u.Answered, []string{u.By})
	s.stopTimers(chat.Number, DueHelp)
	again := callOften
	switch {
	case waited >= callSeldom:
		again = callSeldom
	case waited >= callSometimes:
		again = callSometimes
	}
	s.startTimer(DueHelpAll, chat.Number, again)
	if first {
		s.startTimer(DueHelpTold, chat.Number, s.clock(ClockRingAck))
	}
	return s.emitChat(chat, false, e)
}

// callToHelp calls somebody who has just come on duty to the chats to which everybody is called. Contacts are called in any case.
func (s *state) callToHelp(account string) {
	for _, d := range find[Due](s, Range{Prefix: string(key("").word(string(DueHelpAll)))}) {
		u, chat := s.urgent(d.Chat), get[Chat](s, chatKey(d.Chat))
		if u == nil || chat == nil || u.By == account {
			continue
		}
		if !slices.Contains(contactsFor(s.tx, chat.Department), account) && s.answersFor(account, chat.Department) {
			s.emitTo(account, Event{Kind: UrgencyChanged, Chat: chat.Number, Department: chat.Department, Staff: u.By, Value: HelpRepeated, N: 1})
		}
	}
}

func (s *state) answersFor(account, department string) bool {
	p := get[Staff](s, staffKey(account))
	return p != nil && answersFor(s.tx, p, department)
}

// callable returns whom a call from a department can reach, except one account: those on duty or, if there are none, everybody. On a desk with
// libraries, others than those who may answer the patron's are called only if none of these is there.
func (s *state) callable(beside, department string) []string {
	var there, on []string
	for _, o := range find[Session](s, Range{Index: byAccount}) {
		p := get[Staff](s, staffKey(o.Account))
		if o.Account == beside || !o.canBeCalled() || !p.worksAs(RoleTrainee) {
			continue
		}
		there = append(there, o.Account)
		if duty := get[Duty](s, staffKey(o.Account)); duty != nil && onDuty(duty.State) {
			on = append(on, o.Account)
		}
	}
	if len(on) == 0 {
		on = there
	}
	others := func(account string) bool { return !s.answersFor(account, department) }
	if near := slices.DeleteFunc(slices.Clone(on), others); len(near) > 0 {
		on = near
	} else if near := slices.DeleteFunc(there, others); len(near) > 0 {
		on = near
	}
	return unique(on)
}

// helpDue runs a timer of a call for help.
func (s *state) helpDue(kind DueKind, chat *Chat) Reply {
	u := s.urgent(chat.Number)
	if u == nil {
		return Reply{}
	}
	if kind != DueHelpTold {
		return s.callEverybody(chat, u, kind == DueHelp)
	}
	c, _ := s.helpCall(u)
	heard := slices.ContainsFunc(c.Reached, func(x HelpRecipient) bool { return x.By == "xmpp" || x.By == WebFrontEnd })
	if !c.All && !heard { // their programs seemed to be there
		return s.callEverybody(chat, u, true)
	}
	return s.emitChat(chat, false, Event{Kind: UrgencyChanged, Staff: u.By, Value: HelpReported, Audience: toStaff(u.By)})
}

// helpReached records that a call has reached somebody, once for each means.
func (s *state) helpReached(chat *Chat, x HelpRecipient) Reply {
	u := s.urgent(chat.Number)
	if u == nil || x.Staff == u.By {
		return Reply{}
	}
	c, _ := s.helpCall(u)
	if !c.Open || slices.Contains(c.Reached, x) {
		return Reply{}
	}
	if !hasTimer(s.tx, DueHelpTold, chat.Number) {
		s.startTimer(DueHelpTold, chat.Number, s.clock(ClockRingAck))
	}
	return s.emitChat(chat, false, Event{Kind: UrgencyChanged, Staff: x.Staff, To: x.By, Value: HelpReached, Audience: toStaff(u.By)})
}

// helpAnswered ends the call for help in a chat, if there is one: somebody other than the caller owns the chat, has joined it, or
// has answered.
func (s *state) helpAnswered(chat *Chat, by string) {
	u := s.urgent(chat.Number)
	if s.meta.Level < level4 || u == nil {
		return
	}
	s.involve(u, by)
	if c, told := s.helpCall(u); c.Open && u.By != by {
		s.answerHelp(chat, u, by, told)
	}
}

func (s *state) answerHelp(chat *Chat, u *UrgentChat, by string, told []string) Reply {
	s.endCall(chat.Number)
	u.Answered = append(withoutString(u.Answered, by), by)
	put(s, u)
	s.audit(AuditEntry{By: by, What: AuditAnswered, Of: "chat", Ref: chat.Number})
	e := Event{Kind: UrgencyChanged, Staff: by, To: u.By, Value: HelpAnswered}
	e.Audience.Staff = append(told, u.By)
	return s.emitChat(chat, false, e)
}

// AnswerUrgent answers a call for help. From then on the actor can read the chat, and watches it while it is open; the patron isn't
// told. The first answer ends the call; later ones are a Conflict that says who answered.
type AnswerUrgent struct{ Chat uint64 }

func (x *AnswerUrgent) apply(s *state) (Reply, error) {
	me := s.env.Actor.ID
	u, chat := s.urgent(x.Chat), get[Chat](s, chatKey(x.Chat))
	if u == nil || chat == nil || s.env.Actor.Kind != StaffKind {
		return Reply{}, &Error{Code: NotFound, Field: "call", Chat: x.Chat}
	}
	c, told := s.helpCall(u)
	contacts := contactsFor(s.tx, chat.Department)
	last := len(u.Answered) - 1
	called := slices.Contains(told, me) || c.All && s.answersFor(me, chat.Department)
	switch {
	case s.authorize(AnswerHelp, Object{Contacts: contacts, Answered: u.Answered, Called: called}) != nil:
		return Reply{}, &Error{Code: NotFound, Field: "call", Chat: x.Chat}
	case me == u.By:
		return Reply{}, &Error{Code: NotAllowed, Field: "call", Chat: chat.Number}
	case !c.Open && slices.Contains(u.Answered, me):
		return Reply{Chat: chat.Number}, nil
	case !c.Open && last >= 0:
		return Reply{}, &Error{Code: Conflict, Field: "call", Staff: u.Answered[last], Chat: chat.Number}
	}
	if chat.State == Claimed && !slices.Contains(chat.parties(), me) {
		chat.Watching = append(chat.Watching, me)
		put(s, chat)
		s.emitChat(chat, false, Event{Kind: StaffJoined, Staff: me, Value: HelpAnswered})
	}
	return s.answerHelp(chat, u, me, told), nil
}

// ReportHelp records that a call for help has reached somebody by mail or an alarm outside the desk. Nodes only. For sessions,
// RingReceived does the same.
type ReportHelp struct {
	Chat      uint64
	Recipient HelpRecipient
}

func (x *ReportHelp) apply(s *state) (Reply, error) {
	chat := get[Chat](s, chatKey(x.Chat))
	switch {
	case chat == nil:
		return Reply{}, refuseField(NotFound, "chat")
	case !plain(x.Recipient.By, 20) || x.Recipient.Staff != "" && get[Staff](s, staffKey(x.Recipient.Staff)) == nil:
		return Reply{}, refuseField(Invalid, "reach")
	}
	return s.helpReached(chat, x.Recipient), nil
}

// HelpCall returns the state of the call for help in a chat, or NotFound. Those who can read the chat and the caller may ask.
func (r Reader) HelpCall(chat uint64) (HelpCall, error) {
	u, err := one[UrgentChat](r, chatKey(chat), "urgent")
	if err != nil {
		return HelpCall{}, err
	}
	if r.who.Kind != StaffKind || u.By != r.who.ID {
		if _, err := r.Urgent(chat); err != nil {
			return HelpCall{}, err
		}
	}
	c := helpCall(r.src, u)
	if !c.Open && len(c.Answered) > 0 {
		return c, nil
	}
	told, reached := helpTold(r.src, u)
	c.Reached = reached
	if !c.All {
		told = unique(slices.Concat(r.contactsIn(u), u.Answered))
	}
	for _, a := range told {
		if a != u.By && canBeCalled(r.src, a) {
			c.Connected = append(c.Connected, a)
		}
	}
	return c, nil
}

// HelpCalls lists the calls for help that the actor, a member of staff, could answer at now: the chat, the caller, and when.
func (r Reader) HelpCalls(now Time) ([]HelpCall, error) {
	var out []HelpCall
	for _, kind := range []DueKind{DueHelp, DueHelpAll} {
		open := scan[Due](r.src, Range{Prefix: string(key("").word(string(kind)))})
		if len(open) == 0 {
			continue
		}
		state, _, err := r.Duty(r.who.ID, now)
		if err != nil {
			return nil, err
		}
		for _, d := range open {
			u := load[UrgentChat](r.src, chatKey(d.Chat))
			if u == nil || u.By == r.who.ID {
				continue
			}
			called := kind == DueHelpAll && onDuty(state) && r.calledTo(u)
			if called || slices.Contains(r.contactsIn(u), r.who.ID) || slices.Contains(u.Answered, r.who.ID) {
				out = append(out, HelpCall{Chat: u.Chat, By: u.By, At: u.At, Open: true, All: kind == DueHelpAll})
			}
		}
	}
	return out, nil
}

// contactsIn returns the contacts for an urgent chat.
func (r Reader) contactsIn(u *UrgentChat) []string {
	chat := load[Chat](r.src, chatKey(u.Chat))
	if chat == nil {
		return nil
	}
	return contactsFor(r.src, chat.Department)
}

// calledTo reports whether a call for help to everybody is meant for the actor, too.
func (r Reader) calledTo(u *UrgentChat) bool {
	chat := load[Chat](r.src, chatKey(u.Chat))
	p := load[Staff](r.src, staffKey(r.who.ID))
	if chat == nil || p == nil {
		return false
	}
	if answersFor(r.src, p, chat.Department) {
		return true
	}
	told, _ := helpTold(r.src, u)
	return slices.Contains(told, p.Account)
}
