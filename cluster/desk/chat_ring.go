// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"cmp"
	"slices"
	"time"
)

// ringStep is an escalation step of a waiting chat. A chat first rings for those who are on duty and free, then again, then for the
// backups too. At the deadline it rings for everyone on shift, even if they are away, busy or at their limit, and raises an alarm.
// It never rings for those who are !off, have declined, or are with somebody in danger. The escalation pauses while the patron is
// disconnected, and while a colleague has promised to take the chat.
type ringStep uint8

// The steps that follow the first ring.
const (
	stepRepeat ringStep = iota
	stepBackup
	stepDeadline
)

// escalationStep is a step and how long after the first ring it comes.
type escalationStep struct {
	step  ringStep
	after time.Duration
}

// escalation returns a department's escalation steps in the order of their times.
func (s *state) escalation(d *Department) []escalationStep {
	deadline := cmp.Or(time.Duration(d.Deadline)*time.Second, s.clock(ClockClaimDeadline))
	backup := s.clock(ClockRingBackup)
	if l := libraryOf(s.tx, d.ID); l != nil && l.RingBackup > 0 {
		backup = time.Duration(l.RingBackup) * time.Second
	}
	steps := []escalationStep{{stepRepeat, s.clock(ClockRingRepeat)}, {stepBackup, backup}, {stepDeadline, deadline}}
	slices.SortStableFunc(steps, func(a, b escalationStep) int { return cmp.Compare(a.after, b.after) })
	return steps
}

// ring makes a waiting chat ring for everyone who is on duty and free, and starts its escalation.
func (s *state) ring(chat *Chat) Reply { return s.ringFirst(chat, "") }

// ringFirst is ring, except that only one account is rung until the next step, if one is given.
func (s *state) ringFirst(chat *Chat, account string) Reply {
	chat.Rings, chat.Step, chat.Rung, chat.Heard, chat.Declined = 0, 0, nil, nil, nil
	chat.Unattended = false
	defer func() {
		if account == "" && len(chat.Rung) == 0 { // otherwise somebody is on duty
			s.updateUnattendedChat(chat, map[string]bool{})
		}
	}()
	s.stopTimers(chat.Number, DueRing, DueRingAck)
	put(s, chat)
	if chat.Practice() {
		return s.ringPractice(chat)
	}
	d := s.ringableDepartment(chat)
	if d == nil {
		return Reply{}
	}
	to := []string{account}
	if account == "" {
		to = s.staffOf(d).free
	}
	reply := s.ringAccounts(chat, to)
	s.scheduleEscalation(chat, d)
	return reply
}

// alarmIfAlone raises the alarm for a chat that has returned to the queue if nobody is there to take it, so that its patron is told
// at once that it will take longer.
func (s *state) alarmIfAlone(chat *Chat) {
	d := s.ringableDepartment(chat)
	if s.meta.Level < level4 || d == nil || len(chat.Rung) > 0 || s.staffOf(d).state() != StateClosed {
		return
	}
	s.stopTimers(chat.Number, DueRing)
	chat.Step = uint64(len(s.escalation(d)))
	put(s, chat)
	s.raiseAlarm(chat)
}

func (s *state) raiseAlarm(chat *Chat) Reply {
	return s.emitChat(chat, true, Event{Kind: AlarmRaised, N: uint64(s.waited(chat) / time.Second)})
}

// ringableDepartment returns the department for which a chat rings first if it may ring now, otherwise nil.
func (s *state) ringableDepartment(chat *Chat) *Department {
	if chat.State != Waiting || len(chat.Attached) == 0 || chat.Promise.By != "" {
		return nil
	}
	return get[Department](s, departmentKey(cmp.Or(chat.With, chat.Department)))
}

// scheduleEscalation sets the timer of the next step.
func (s *state) scheduleEscalation(chat *Chat, d *Department) {
	steps := s.escalation(d)
	if chat.Step >= uint64(len(steps)) {
		return
	}
	after := steps[chat.Step].after
	if chat.Step > 0 {
		after -= steps[chat.Step-1].after
	}
	s.startTimer(DueRing, chat.Number, max(after, 0))
}

// escalate runs the next escalation step.
func (s *state) escalate(chat *Chat) (reply Reply) {
	d := s.ringableDepartment(chat)
	if d == nil {
		return Reply{}
	}
	steps := s.escalation(d)
	if chat.Step >= uint64(len(steps)) {
		return Reply{}
	}
	w := s.staffOf(d)
	step := steps[chat.Step].step
	chat.Step++
	switch step {
	case stepRepeat:
		reply = s.ringAccounts(chat, w.free)
	case stepBackup:
		reply = s.ringAccounts(chat, slices.Concat(w.free, s.nextBackups(chat)))
	case stepDeadline:
		s.ringAccounts(chat, slices.Concat(slices.DeleteFunc(w.onShift, s.busy), s.backups(chat)))
		reply = s.raiseAlarm(chat)
	}
	s.scheduleEscalation(chat, d)
	s.updateUnattendedChat(chat, map[string]bool{})
	return reply
}

// ringAccounts rings the accounts that haven't declined. If there are none, or none of their clients receives the ring, the next
// step follows without waiting for its time.
func (s *state) ringAccounts(chat *Chat, accounts []string) Reply {
	to := unique(slices.DeleteFunc(slices.Clone(accounts), func(a string) bool { return slices.Contains(chat.Declined, a) }))
	chat.Rings++
	chat.Heard = nil
	chat.Rung = unique(append(chat.Rung, to...))
	put(s, chat)
	reply := s.emitChat(chat, false, Event{Kind: ChatRang, N: chat.Rings, Audience: Audience{Staff: to}})
	if len(to) == 0 {
		return reply.and(s.ringBackups(chat))
	}
	s.startTimer(DueRingAck, chat.Number, s.clock(ClockRingAck))
	return reply
}

// ringBackups rings the backups that haven't been rung yet.
func (s *state) ringBackups(chat *Chat) Reply {
	if s.ringableDepartment(chat) == nil {
		return Reply{}
	}
	next := slices.DeleteFunc(s.nextBackups(chat), chat.hasRungFor)
	if len(next) == 0 {
		return Reply{}
	}
	return s.ringAccounts(chat, next)
}

// ringUnacknowledged runs when clients should have confirmed a ring. If none has, their sessions count as lost and the next
// accounts are rung.
func (s *state) ringUnacknowledged(chat *Chat) Reply {
	if len(chat.Heard) > 0 {
		return Reply{}
	}
	return s.ringBackups(chat)
}

// hasRungFor reports whether a chat has rung for somebody, or they have declined it.
func (c *Chat) hasRungFor(account string) bool {
	return slices.Contains(c.Rung, account) || slices.Contains(c.Declined, account)
}

// backupLists returns who is rung if a chat isn't claimed where it rings first, as Department.Backups names them: its department's own backups,
// and those of the group. The department itself is one while the chat is with a partner.
func (s *state) backupLists(chat *Chat) (own, group []string) {
	if d := get[Department](s, departmentKey(chat.Department)); d != nil {
		own = d.Backups
	}
	if chat.With != "" {
		own = append(own, "#"+chat.Department)
	}
	return own, groupOf(s.tx, chat.Department)
}

// backups returns the free accounts among all backups of a chat.
func (s *state) backups(chat *Chat) []string {
	own, group := s.backupLists(chat)
	return s.freeAmong(slices.Concat(own, group))
}

// nextBackups is backups with only one department of the group: the first in which somebody is free for whom the chat hasn't rung.
func (s *state) nextBackups(chat *Chat) []string {
	own, group := s.backupLists(chat)
	for _, b := range group {
		if next := slices.DeleteFunc(s.freeAmong([]string{b}), chat.hasRungFor); len(next) > 0 {
			return append(s.freeAmong(own), next...)
		}
	}
	return s.freeAmong(own)
}

// freeAmong returns the free accounts among some backups.
func (s *state) freeAmong(backups []string) []string {
	var out []string
	for _, b := range backups {
		if other := backupDepartment(s.tx, b); other != nil {
			out = append(out, s.ownStaffOf(other).free...)
			continue
		}
		p := get[Staff](s, staffKey(b))
		if !p.worksAs(RoleTrainee) || loadDuty(s.tx, b).override(s.now) == DutyOff {
			continue
		}
		if availabilityOf(s.tx, b, s.clockTable(), s.now) == Available && !isFull(s.tx, p) && !s.busy(b) {
			out = append(out, b)
		}
	}
	return out
}

// ringWaitingChats rings the waiting chats for somebody who has just become free. With unseen it skips those that have rung for
// them before.
func (s *state) ringWaitingChats(account string, unseen bool) (reply Reply) {
	free := map[string]bool{} // whether they are, by department: the same for all its chats
	for _, chat := range find[Chat](s, chatsIn(Waiting, "")) {
		d := s.ringableDepartment(chat)
		if d == nil || slices.Contains(chat.Declined, account) || unseen && slices.Contains(chat.Rung, account) {
			continue
		}
		if _, known := free[d.ID]; !known {
			free[d.ID] = slices.Contains(s.staffOf(d).free, account)
		}
		if !free[d.ID] && !(s.ringsBackups(chat, d) && slices.Contains(s.backups(chat), account)) {
			continue
		}
		if !slices.Contains(chat.Rung, account) {
			chat.Rung = unique(append(chat.Rung, account))
			put(s, chat)
		}
		reply = s.emitTo(account, Event{Kind: ChatRang, Chat: chat.Number, Department: chat.Department, N: chat.Rings})
	}
	return reply
}

// ringsBackups reports whether a waiting chat of a library rings for backups who become free: its time at home is over, or nobody is free there.
func (s *state) ringsBackups(chat *Chat, d *Department) bool {
	if libraryOf(s.tx, chat.Department) == nil {
		return false
	}
	home := slices.IndexFunc(s.escalation(d), func(x escalationStep) bool { return x.step == stepBackup })
	return chat.Step > uint64(home) || len(s.staffOf(d).free) == 0
}

// rungBackups returns those who were rung although they don't answer the chat's department: backups, or a colleague who was to take
// over. They must learn what happened to the chat.
func (s *state) rungBackups(chat *Chat) []string {
	d := get[Department](s, departmentKey(chat.Department))
	if d == nil || len(d.Backups) == 0 && s.meta.Level < level4 {
		return nil
	}
	return slices.DeleteFunc(slices.Clone(chat.Rung), func(a string) bool {
		p := get[Staff](s, staffKey(a))
		return p == nil || overlap(d.AnsweringDepartments(), p.Departments)
	})
}

// RingReceived confirms that a session has received the newest ring of a chat, or the call for help in it: the client's stream ack
// covers it (XEP-0198 §4) or, without stream management, it was written to the socket. A late confirmation does nothing. It has no
// key.
type RingReceived struct {
	Chat    uint64
	Session string
}

func (x *RingReceived) apply(s *state) (Reply, error) {
	if !plain(x.Session, 64) {
		return Reply{}, refuseField(Invalid, "session")
	}
	o := get[Session](s, key("").word(x.Session))
	chat := get[Chat](s, chatKey(x.Chat))
	if o == nil || chat == nil {
		return Reply{}, refuseField(NotFound, "ring")
	}
	if err := s.authorize(OwnAccount, Object{Owner: o.Account}); err != nil {
		return Reply{}, err
	}
	if s.meta.Level >= level4 {
		s.helpReached(chat, HelpRecipient{o.Account, o.FrontEnd})
	}
	if chat.State != Waiting || !slices.Contains(chat.Rung, o.Account) || slices.Contains(chat.Heard, o.Account) {
		return Reply{}, nil
	}
	chat.Heard = unique(append(chat.Heard, o.Account))
	put(s, chat)
	return Reply{}, nil
}

// DeclineRing declines a waiting chat, which doesn't ring for the actor again. If nobody else is being rung, the next step follows
// at once.
type DeclineRing struct{ Chat uint64 }

func (x *DeclineRing) apply(s *state) (Reply, error) {
	chat, err := s.chat(x.Chat, ClaimWaiting)
	if err != nil {
		return Reply{}, err
	}
	me := s.env.Actor.ID
	switch {
	case s.env.Actor.Kind != StaffKind:
		return Reply{}, refuse(NotAllowed)
	case chat.State == Claimed:
		return Reply{}, chat.refuseTaken()
	case chat.State != Waiting:
		return Reply{}, &Error{Code: NotAllowed, Field: "waiting", Chat: chat.Number}
	}
	if slices.Contains(chat.Declined, me) {
		return Reply{Chat: chat.Number}, nil
	}
	chat.Declined = unique(append(chat.Declined, me))
	put(s, chat)
	reply := s.emitChat(chat, false, Event{Kind: RingDeclined, Staff: me, Audience: toStaff(me)})
	left := slices.DeleteFunc(slices.Clone(chat.Rung), func(a string) bool { return slices.Contains(chat.Declined, a) })
	if len(left) == 0 {
		s.ringBackups(chat)
	}
	return reply, nil
}
