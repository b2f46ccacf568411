// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"slices"
	"time"
)

// A call for help first goes to the contacts for urgent chats. If none of them is connected or
// answers in time, it escalates to all staff on duty. It repeats until it is answered or the chat
// is settled, even if the chat has ended or the caller has left. The timers hold its state: an
// unanswered call has a TimerHelp or a TimerHelpAll.
const (
	helpEscalationDelay = 30 * time.Second // how long the contacts have before the call escalates
	helpRepeatShort     = 30 * time.Second // repeat interval for the first five minutes
	helpRepeatMedium    = 5 * time.Minute  // for the rest of the first hour
	helpRepeatLong      = time.Hour        // after the first hour
)

// Values of UrgencyChanged events, besides "marked" and "settled".
const (
	// HelpCalled calls all staff and raises external alerts. N is the number of staff called, and
	// Ref the seconds since the first call.
	HelpCalled   = "called"
	HelpRepeated = "repeated" // all staff are called again, without external alerts
	HelpReached  = "reached"  // delivered to Staff, or to an external alert if empty; To is the channel
	HelpReported = "reported" // reports the deliveries to the caller
	HelpAnswered = "answered" // by Staff
)

// HelpRecipient records one delivery of a call for help.
type HelpRecipient struct {
	Staff string // account; "" = an external alert
	By    string // the channel: a Session.FrontEnd, "mail", or the kind of alert
}

// HelpCall is the state of a call for help.
type HelpCall struct {
	Chat      uint64
	By        string // the caller
	At        Time
	Open      bool            // not answered yet
	All       bool            // escalated from the contacts to all staff on duty
	Answered  []string        // accounts that answered this or an earlier call in the chat
	Reached   []HelpRecipient // oldest first
	Connected []string        // called accounts that are connected
}

// helpCall returns the state of the call in an urgent chat, leaving Reached and Connected empty.
func helpCall(src ReadTx, u *UrgentChat) HelpCall {
	all := hasTimer(src, TimerHelpAll, u.Chat)
	return HelpCall{
		Chat:     u.Chat,
		By:       u.By,
		At:       u.At,
		Answered: u.Answered,
		All:      all,
		Open:     all || hasTimer(src, TimerHelp, u.Chat),
	}
}

// helpRecipients scans the chat's events for the accounts that were called and the confirmed deliveries.
func helpRecipients(src ReadTx, u *UrgentChat) (notified []string, reached []HelpRecipient) {
	for e := range each[Event](src, Range{Index: byChat, Prefix: string(chatKey(u.Chat)), Desc: true}) {
		if e.At < u.At {
			break
		}
		if e.Kind != UrgencyChanged {
			continue
		}

		notified = append(notified, e.Audience.Staff...)
		if e.Value == HelpReached {
			reached = append(reached, HelpRecipient{e.Staff, e.To})
		}
	}

	slices.Reverse(reached)
	return unique(notified), reached
}

// helpCall returns the state of a call and the accounts that were called.
func (s *state) helpCall(u *UrgentChat) (c HelpCall, notified []string) {
	c = helpCall(s.tx, u)
	notified, c.Reached = helpRecipients(s.tx, u)
	return c, notified
}

// callForHelp starts a call. It escalates at once if no contact is reachable or if an earlier call
// in this chat is still escalated.
func (s *state) callForHelp(chat *Chat, u *UrgentChat, contacts []string) {
	all := hasTimer(s.tx, TimerHelpAll, chat.Number)
	s.endCall(chat.Number)
	reachable := slices.ContainsFunc(contacts, func(a string) bool {
		return a != u.By && canBeCalled(s.tx, a) && canRespond(s.tx, a)
	})
	if all || !reachable {
		s.callEverybody(chat, u, true)
		return
	}

	s.startTimer(TimerHelp, chat.Number, helpEscalationDelay)
	s.startTimer(TimerHelpReport, chat.Number, s.timeout(TimeoutRingAck))
}

func (s *state) endCall(chat uint64) { s.stopTimers(chat, TimerHelp, TimerHelpAll, TimerHelpReport) }

// canBeCalled reports whether a call for help can reach an account now.
func canBeCalled(src ReadTx, account string) bool {
	return slices.ContainsFunc(sessionsOf(src, account), (*Session).canBeCalled)
}

// canBeCalled reports whether a call for help reaches a session: staff pages show it even to those
// who are off duty.
func (x *Session) canBeCalled() bool {
	return x.Live() && (x.FrontEnd == WebFrontEnd || (x.Show != ShowNone && x.Priority >= 0))
}

// callEverybody escalates or repeats a call to all staff on duty; see callable.
func (s *state) callEverybody(chat *Chat, u *UrgentChat, first bool) Result {
	contacts := contactsFor(s.tx, chat.Department)
	to := s.callableStaff(u.By, chat.Department)
	waited := s.now.Sub(u.At)
	e := Event{
		Kind:  UrgencyChanged,
		Staff: u.By,
		Value: HelpRepeated,
		N:     uint64(len(to)),
		Ref:   uint64(max(0, waited) / time.Second),
	}

	if first || waited < 2*helpRepeatShort || waited >= helpRepeatMedium {
		e.Value = HelpCalled
	}

	e.Audience.Staff = slices.Concat(to, contacts, u.Answered, []string{u.By})
	s.stopTimers(chat.Number, TimerHelp)
	interval := helpRepeatShort
	switch {
	case waited >= helpRepeatLong:
		interval = helpRepeatLong
	case waited >= helpRepeatMedium:
		interval = helpRepeatMedium
	}

	s.startTimer(TimerHelpAll, chat.Number, interval)
	if first {
		s.startTimer(TimerHelpReport, chat.Number, s.timeout(TimeoutRingAck))
	}
	return s.emitChat(chat, false, e)
}

// sendOpenHelpCalls sends the escalated calls to an account that has just come on duty. It skips contacts,
// who are called whether on duty or not.
func (s *state) sendOpenHelpCalls(account string) {
	for _, timer := range find[Timer](s, Range{Prefix: string(key("").word(string(TimerHelpAll)))}) {
		u := s.urgent(timer.Chat)
		chat := get[Chat](s, chatKey(timer.Chat))
		if u == nil || chat == nil || u.By == account {
			continue
		}

		if !slices.Contains(contactsFor(s.tx, chat.Department), account) && s.answersFor(account, chat.Department) {
			s.emitTo(account, Event{
				Kind:       UrgencyChanged,
				Chat:       chat.Number,
				Department: chat.Department,
				Staff:      u.By,
				Value:      HelpRepeated,
				N:          1,
			})
		}
	}
}

func (s *state) answersFor(account, department string) bool {
	p := get[Staff](s, staffKey(account))
	return p != nil && answersFor(s.tx, p, department)
}

// callableStaff returns the reachable accounts, other than except, for a call from a department. It
// prefers staff who may answer for the department's library, and then staff who are on duty.
func (s *state) callableStaff(except, department string) []string {
	var reachable, chosen []string
	for _, o := range find[Session](s, Range{Index: byAccount}) {
		p := get[Staff](s, staffKey(o.Account))
		if o.Account == except || !o.canBeCalled() || !p.worksAs(RoleTrainee) {
			continue
		}
		reachable = append(reachable, o.Account)
		if duty := get[Duty](s, staffKey(o.Account)); duty != nil && onDuty(duty.State) {
			chosen = append(chosen, o.Account)
		}
	}

	if len(chosen) == 0 {
		chosen = reachable
	}

	isOutsider := func(account string) bool { return !s.answersFor(account, department) }
	if local := slices.DeleteFunc(slices.Clone(chosen), isOutsider); len(local) > 0 {
		chosen = local
	} else if local := slices.DeleteFunc(reachable, isOutsider); len(local) > 0 {
		chosen = local
	}
	return unique(chosen)
}

// helpDue handles an expired timer of a call for help.
func (s *state) helpDue(kind TimerKind, chat *Chat) Result {
	u := s.urgent(chat.Number)
	if u == nil {
		return Result{}
	}
	if kind != TimerHelpReport {
		return s.callEverybody(chat, u, kind == TimerHelp)
	}

	c, _ := s.helpCall(u)
	heard := slices.ContainsFunc(c.Reached, func(x HelpRecipient) bool {
		return (x.By == "xmpp" || x.By == WebFrontEnd) && canRespond(s.tx, x.Staff)
	})
	if !c.All && !heard { // the contacts seemed connected, but no client acknowledged
		return s.callEverybody(chat, u, true)
	}

	return s.emitChat(chat, false, Event{
		Kind:     UrgencyChanged,
		Staff:    u.By,
		Value:    HelpReported,
		Audience: toStaff(u.By),
	})
}

// helpReached records a delivery of a call, once per recipient and channel.
func (s *state) helpReached(chat *Chat, x HelpRecipient) Result {
	u := s.urgent(chat.Number)
	if u == nil || x.Staff == u.By {
		return Result{}
	}

	c, _ := s.helpCall(u)
	if !c.Open || slices.Contains(c.Reached, x) {
		return Result{}
	}
	if !hasTimer(s.tx, TimerHelpReport, chat.Number) {
		s.startTimer(TimerHelpReport, chat.Number, s.timeout(TimeoutRingAck))
	}

	return s.emitChat(chat, false, Event{
		Kind:     UrgencyChanged,
		Staff:    x.Staff,
		To:       x.By,
		Value:    HelpReached,
		Audience: toStaff(u.By),
	})
}

// helpAnswered ends the chat's open call for help, if any, when a colleague of the caller claims or
// joins the chat.
func (s *state) helpAnswered(chat *Chat, by string) {
	u := s.urgent(chat.Number)
	if u == nil {
		return
	}
	s.involve(u, by)
	if c, notified := s.helpCall(u); c.Open && u.By != by {
		s.answerHelp(chat, u, by, notified)
	}
}

func (s *state) answerHelp(chat *Chat, u *UrgentChat, by string, notified []string) Result {
	s.endCall(chat.Number)
	u.Answered = append(withoutString(u.Answered, by), by)
	put(s, u)
	s.audit(AuditEntry{By: by, What: AuditAnswered, Of: "chat", Ref: chat.Number})
	e := Event{Kind: UrgencyChanged, Staff: by, To: u.By, Value: HelpAnswered}
	e.Audience.Staff = append(notified, u.By)
	return s.emitChat(chat, false, e)
}

// AnswerHelpCall answers a call for help. From then on the actor can read the chat, and watches it
// while it is open; the patron isn't told. The first answer ends the call; later ones are a
// Conflict that says who answered.
type AnswerHelpCall struct{ Chat uint64 }

func (x *AnswerHelpCall) apply(s *state) (Result, error) {
	me := s.env.Actor.ID
	u := s.urgent(x.Chat)
	chat := get[Chat](s, chatKey(x.Chat))
	if u == nil || chat == nil || s.env.Actor.Kind != StaffKind {
		return Result{}, &Error{Code: NotFound, Field: FieldCall, Chat: x.Chat}
	}

	c, notified := s.helpCall(u)
	contacts := contactsFor(s.tx, chat.Department)
	last := len(u.Answered) - 1
	called := slices.Contains(notified, me) || (c.All && s.answersFor(me, chat.Department))

	switch {
	case s.authorize(AnswerHelp, AccessObject{Contacts: contacts, Answered: u.Answered, Called: called}) != nil:
		return Result{}, &Error{Code: NotFound, Field: FieldCall, Chat: x.Chat}
	case me == u.By:
		return Result{}, &Error{Code: NotAllowed, Field: FieldCall, Chat: chat.Number}
	case !c.Open && slices.Contains(u.Answered, me):
		return Result{Chat: chat.Number}, nil
	case !c.Open && last >= 0:
		return Result{}, &Error{Code: Conflict, Field: FieldCall, Staff: u.Answered[last], Chat: chat.Number}
	}

	if chat.State == Claimed && !slices.Contains(chat.parties(), me) {
		chat.Watching = append(chat.Watching, me)
		put(s, chat)
		s.emitChat(chat, false, Event{Kind: StaffJoined, Staff: me, Value: HelpAnswered})
	}
	return s.answerHelp(chat, u, me, notified), nil
}

// ReportHelpCall records that a call for help was delivered by email or an external alert. Nodes only.
// For sessions, RingReceived does the same.
type ReportHelpCall struct {
	Chat      uint64
	Recipient HelpRecipient
}

func (x *ReportHelpCall) apply(s *state) (Result, error) {
	chat := get[Chat](s, chatKey(x.Chat))
	switch {
	case chat == nil:
		return Result{}, refuseField(NotFound, FieldChat)
	case !isPlainText(x.Recipient.By, 20) || (x.Recipient.Staff != "" && get[Staff](s, staffKey(x.Recipient.Staff)) == nil):
		return Result{}, refuseField(Invalid, "reach")
	}
	return s.helpReached(chat, x.Recipient), nil
}

// HelpCall returns the state of the call for help in a chat, or NotFound. The actor must have made
// the call or be able to read the chat.
func (r Reader) HelpCall(chat uint64) (HelpCall, error) {
	u, err := readOne[UrgentChat](r, chatKey(chat), FieldUrgent)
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

	notified, reached := helpRecipients(r.src, u)
	c.Reached = reached
	if !c.All {
		notified = unique(slices.Concat(r.contactsIn(u), u.Answered))
	}

	for _, a := range notified {
		if a != u.By && canBeCalled(r.src, a) {
			c.Connected = append(c.Connected, a)
		}
	}
	return c, nil
}

// HelpCalls lists the calls for help that the actor, a member of staff, could answer at now: the
// chat, the caller, and when.
func (r Reader) HelpCalls(now Time) ([]HelpCall, error) {
	var out []HelpCall
	for _, kind := range []TimerKind{TimerHelp, TimerHelpAll} {
		open := scan[Timer](r.src, Range{Prefix: string(key("").word(string(kind)))})
		if len(open) == 0 {
			continue
		}

		state, _, err := r.Duty(r.who.ID, now)
		if err != nil {
			return nil, err
		}

		for _, timer := range open {
			u := load[UrgentChat](r.src, chatKey(timer.Chat))
			if u == nil || u.By == r.who.ID {
				continue
			}
			called := kind == TimerHelpAll && onDuty(state) && r.isCalledTo(u)
			if called || slices.Contains(r.contactsIn(u), r.who.ID) || slices.Contains(u.Answered, r.who.ID) {
				out = append(out, HelpCall{Chat: u.Chat, By: u.By, At: u.At, Open: true, All: kind == TimerHelpAll})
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

// isCalledTo reports whether an escalated call for help includes the actor.
func (r Reader) isCalledTo(u *UrgentChat) bool {
	chat := load[Chat](r.src, chatKey(u.Chat))
	p := load[Staff](r.src, staffKey(r.who.ID))
	if chat == nil || p == nil {
		return false
	}
	if answersFor(r.src, p, chat.Department) {
		return true
	}

	notified, _ := helpRecipients(r.src, u)
	return slices.Contains(notified, p.Account)
}
