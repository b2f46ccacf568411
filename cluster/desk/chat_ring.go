// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"cmp"
	"slices"
	"time"
)

// ringStep is an escalation step of a waiting chat. A chat first rings for the free staff on duty,
// then for them again, then for the fallback staff too. At the deadline it raises an alert and rings
// for everyone on shift, even if away, busy or at their limit. It never rings for staff who are !off,
// have declined, or are in an urgent chat. Escalation pauses while the patron is disconnected or a
// colleague has promised to claim the chat. After the last step, free staff get reminders.
type ringStep uint8

// The steps that follow the first ring.
const (
	stepRepeat ringStep = iota
	stepFallback
	stepDeadline
)

// reminderDelays are the intervals between reminders. The last one repeats.
var reminderDelays = []time.Duration{time.Minute, 2 * time.Minute, 4 * time.Minute, 8 * time.Minute, 15 * time.Minute}

// escalationStep is a step with its delay after the first ring.
type escalationStep struct {
	step  ringStep
	after time.Duration
}

// escalation returns a department's escalation steps, sorted by delay.
func (s *state) escalation(d *Department) []escalationStep {
	deadline := d.claimDeadline(s.timeout(TimeoutClaimDeadline))
	backup := s.timeout(TimeoutRingFallback)
	if l := libraryOf(s.tx, d.ID); l != nil && l.RingFallback > 0 {
		backup = time.Duration(l.RingFallback) * time.Second
	}
	steps := []escalationStep{{stepRepeat, s.timeout(TimeoutRingRepeat)}, {stepFallback, backup}, {stepDeadline, deadline}}
	slices.SortStableFunc(steps, func(a, b escalationStep) int { return cmp.Compare(a.after, b.after) })
	return steps
}

// ring makes a waiting chat ring for everyone who is on duty and free, or first for the account that
// its patron asked for, and starts its escalation.
func (s *state) ring(chat *Chat) Result { return s.ringFirst(chat, s.firstToRing(chat)) }

// ringFirst is like ring, but if account is set, it rings only that account until the next step.
func (s *state) ringFirst(chat *Chat, account string) Result {
	if account != chat.AskedFor {
		chat.AskedFor = ""
	}
	chat.Rings = 0
	chat.Step = 0
	chat.Rung = nil
	chat.RingAcked = nil
	chat.Declined = nil
	chat.Unattended = false
	defer func() {
		if account == "" && len(chat.Rung) == 0 { // otherwise staff are known to be on duty
			s.updateUnattendedChat(chat, map[string]bool{})
		}
	}()

	s.stopTimers(chat.Number, TimerRing, TimerRingAck)
	put(s, chat)
	if chat.Practice() {
		return s.ringPractice(chat)
	}

	d := s.ringableDepartment(chat)
	if d == nil {
		return Result{}
	}

	to := []string{account}
	if account == "" {
		to = s.staffOf(d).free
	}

	result := s.ringAccounts(chat, to)
	s.scheduleEscalation(chat, d)
	return result
}

// alertIfUnstaffed raises the alert for a requeued chat at once if no staff can claim it, so that the
// patron learns of the delay.
func (s *state) alertIfUnstaffed(chat *Chat) {
	d := s.ringableDepartment(chat)
	if d == nil || len(chat.Rung) > 0 || s.staffOf(d).state() != StateClosed {
		return
	}
	s.stopTimers(chat.Number, TimerRing)
	chat.Step = uint64(len(s.escalation(d)))
	put(s, chat)
	s.scheduleEscalation(chat, d)
	s.raiseAlert(chat)
}

func (s *state) raiseAlert(chat *Chat) Result {
	return s.emitChat(chat, true, Event{Kind: AlertRaised, N: uint64(s.waitTime(chat) / time.Second)})
}

// ringableDepartment returns the department for which a chat rings first if it may ring now,
// otherwise nil.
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
		sent := int(chat.Step) - len(steps)
		s.startTimer(TimerRing, chat.Number, reminderDelays[min(sent, len(reminderDelays)-1)])
		return
	}

	after := steps[chat.Step].after
	if chat.Step > 0 {
		after -= steps[chat.Step-1].after
	}
	s.startTimer(TimerRing, chat.Number, max(after, 0))
}

// escalate runs the next escalation step.
func (s *state) escalate(chat *Chat) (result Result) {
	d := s.ringableDepartment(chat)
	if d == nil {
		return Result{}
	}

	steps := s.escalation(d)
	if chat.Step >= uint64(len(steps)) {
		return s.remind(chat, d)
	}

	staff := s.staffOf(d)
	stillRung := s.stillRung(chat, staff)
	step := steps[chat.Step].step
	chat.Step++

	var unresponsive []string
	switch step {
	case stepRepeat:
		result = s.ringAccounts(chat, slices.Concat(staff.free, stillRung))
	case stepFallback:
		result = s.ringAccounts(chat, slices.Concat(staff.free, stillRung, s.nextFallbacks(chat)))
	case stepDeadline:
		unresponsive = chat.withoutDeclined(chat.Rung)
		s.ringAccounts(chat, slices.Concat(slices.DeleteFunc(staff.onShift, s.busy), stillRung, s.fallbacks(chat)))
		result = s.raiseAlert(chat)
	}

	s.scheduleEscalation(chat, d)
	s.updateUnattendedChat(chat, map[string]bool{})

	if len(unresponsive) > 0 {
		for _, account := range unresponsive {
			s.lapseStandby(account, chat.Number)
		}
		*chat = *get[Chat](s, chat.key()) // it may have become unattended
	}
	return result
}

// remind rings the free staff and fallbacks again after the escalation has ended. Reminders stop in an
// unattended chat, whose escalation restarts when staff return, unless it still rings for unresponsive
// staff.
func (s *state) remind(chat *Chat, d *Department) Result {
	if chat.Practice() {
		return Result{}
	}

	s.countIgnored(chat)
	*chat = *get[Chat](s, chat.key()) // it may have become unattended

	staff := s.staffOf(d)
	stillRung := s.stillRung(chat, staff)
	if chat.Unattended && len(stillRung) == 0 {
		return Result{}
	}

	chat.Step++
	put(s, chat)
	s.scheduleEscalation(chat, d)

	to := chat.withoutDeclined(slices.Concat(staff.free, stillRung, s.fallbacks(chat)))
	if len(to) == 0 {
		return Result{}
	}
	return s.ringAccounts(chat, to)
}

// withoutDeclined returns a copy of accounts without those that have declined the chat.
func (c *Chat) withoutDeclined(accounts []string) []string {
	return slices.DeleteFunc(slices.Clone(accounts), func(a string) bool { return slices.Contains(c.Declined, a) })
}

// ringAccounts rings the accounts that haven't declined. If there are none, or no client acknowledges
// the ring, the fallbacks are rung early.
func (s *state) ringAccounts(chat *Chat, accounts []string) Result {
	to := unique(chat.withoutDeclined(accounts))
	chat.Rings++
	chat.RingAcked = nil
	chat.Rung = unique(append(chat.Rung, to...))
	put(s, chat)
	result := s.emitChat(chat, false, Event{Kind: ChatRang, N: chat.Rings, Audience: Audience{Staff: to}})
	if len(to) == 0 {
		return result.and(s.ringFallbacks(chat))
	}

	s.startTimer(TimerRingAck, chat.Number, s.timeout(TimeoutRingAck))
	return result
}

// ringFallbacks rings the fallbacks that haven't been rung yet. If the chat has rung only for the account
// that its patron asked for, their colleagues come first.
func (s *state) ringFallbacks(chat *Chat) Result {
	d := s.ringableDepartment(chat)
	if d == nil {
		return Result{}
	}
	if chat.ringsAlone() {
		return s.ringAccounts(chat, slices.DeleteFunc(s.staffOf(d).free, chat.hasRungFor))
	}

	next := slices.DeleteFunc(s.nextFallbacks(chat), chat.hasRungFor)
	if len(next) == 0 {
		return Result{}
	}
	return s.ringAccounts(chat, next)
}

// ringUnacknowledged handles the ring acknowledgement timeout. If no client has acknowledged, it rings
// the fallbacks.
func (s *state) ringUnacknowledged(chat *Chat) Result {
	if len(chat.RingAcked) > 0 {
		return Result{}
	}
	return s.ringFallbacks(chat)
}

// hasRungFor reports whether the account was rung for the chat or has declined it.
func (c *Chat) hasRungFor(account string) bool {
	return slices.Contains(c.Rung, account) || slices.Contains(c.Declined, account)
}

// backupLists returns the fallbacks of a chat's department and those of its library group, in the
// format of Department.Fallbacks. While the chat is with a partner, its own department counts as a
// fallback.
func (s *state) backupLists(chat *Chat) (own, group []string) {
	if d := get[Department](s, departmentKey(chat.Department)); d != nil {
		own = d.Fallbacks
	}
	if chat.With != "" {
		own = append(own, "#"+chat.Department)
	}
	return own, groupOf(s.tx, chat.Department)
}

// fallbacks returns the free accounts among all fallbacks of a chat.
func (s *state) fallbacks(chat *Chat) []string {
	own, group := s.backupLists(chat)
	return s.freeAmong(slices.Concat(own, group))
}

// nextFallbacks is like fallbacks, but includes only one department of the group: the first with a
// free account that has not been rung.
func (s *state) nextFallbacks(chat *Chat) []string {
	own, group := s.backupLists(chat)
	for _, b := range group {
		if next := slices.DeleteFunc(s.freeAmong([]string{b}), chat.hasRungFor); len(next) > 0 {
			return append(s.freeAmong(own), next...)
		}
	}
	return s.freeAmong(own)
}

// freeAmong expands a list of fallbacks into the accounts that are free.
func (s *state) freeAmong(backups []string) []string {
	var out []string
	for _, b := range backups {
		if other := backupDepartment(s.tx, b); other != nil {
			out = append(out, s.ownStaffOf(other).free...)
			continue
		}

		p := get[Staff](s, staffKey(b))
		if !p.worksAs(RoleTrainee) || loadDuty(s.tx, b).effectiveOverride(s.now) == DutyOff {
			continue
		}
		if availabilityOf(s.tx, b, s.timeoutTable(), s.now) == Available && !atChatLimit(s.tx, p) && !s.busy(b) {
			out = append(out, b)
		}
	}

	return out
}

// ringWaitingChats rings the waiting chats for an account that has just become free. With onlyNew,
// it skips chats that already rang for it.
func (s *state) ringWaitingChats(account string, onlyNew bool) (result Result) {
	free := map[string]bool{} // caches whether the account is free, by department
	for _, chat := range find[Chat](s, chatsIn(Waiting, "")) {
		d := s.ringableDepartment(chat)
		if d == nil || slices.Contains(chat.Declined, account) || (onlyNew && slices.Contains(chat.Rung, account)) {
			continue
		}
		if chat.isReservedAgainst(account) {
			continue
		}
		if _, known := free[d.ID]; !known {
			free[d.ID] = slices.Contains(s.staffOf(d).free, account)
		}
		if !free[d.ID] && !(s.ringsFallbacks(chat, d) && slices.Contains(s.fallbacks(chat), account)) {
			continue
		}

		if !slices.Contains(chat.Rung, account) {
			chat.Rung = unique(append(chat.Rung, account))
			put(s, chat)
		}
		result = s.emitTo(account, Event{Kind: ChatRang, Chat: chat.Number, Department: chat.Department, N: chat.Rings})
	}

	return result
}

// ringsFallbacks reports whether a library's waiting chat should ring for fallbacks who become free:
// it has reached stepFallback, or none of d's staff are free.
func (s *state) ringsFallbacks(chat *Chat, d *Department) bool {
	if libraryOf(s.tx, chat.Department) == nil {
		return false
	}
	backupStep := slices.IndexFunc(s.escalation(d), func(x escalationStep) bool { return x.step == stepFallback })
	return chat.Step > uint64(backupStep) || len(s.staffOf(d).free) == 0
}

// rungFallbacks returns the rung accounts from outside the chat's answering departments: fallbacks, or
// the target of a handover. Events about the chat must name them explicitly.
func (s *state) rungFallbacks(chat *Chat) []string {
	d := get[Department](s, departmentKey(chat.Department))
	if d == nil {
		return nil
	}
	return slices.DeleteFunc(slices.Clone(chat.Rung), func(a string) bool {
		p := get[Staff](s, staffKey(a))
		return p == nil || overlap(d.AnsweringDepartments(), p.Departments)
	})
}

// RingReceived confirms that a session has received a chat's latest ring or call for help: the
// client's stream ack covers it (XEP-0198 §4) or, without stream management, it was written to the
// socket. A late confirmation does nothing, so it needs no idempotency key.
type RingReceived struct {
	Chat    uint64
	Session string
}

func (x *RingReceived) apply(s *state) (Result, error) {
	if !isPlainText(x.Session, 64) {
		return Result{}, refuseField(Invalid, "session")
	}

	o := get[Session](s, key("").word(x.Session))
	chat := get[Chat](s, chatKey(x.Chat))
	if o == nil || chat == nil {
		return Result{}, refuseField(NotFound, "ring")
	}
	if err := s.authorize(OwnAccount, AccessObject{Owner: o.Account}); err != nil {
		return Result{}, err
	}
	s.helpReached(chat, HelpRecipient{o.Account, o.FrontEnd})

	if chat.State != Waiting || !slices.Contains(chat.Rung, o.Account) || slices.Contains(chat.RingAcked, o.Account) {
		return Result{}, nil
	}

	chat.RingAcked = unique(append(chat.RingAcked, o.Account))
	put(s, chat)
	return Result{}, nil
}

// DeclineRing declines a waiting chat, which doesn't ring for the actor again. If all rung accounts
// have declined, the fallbacks are rung at once.
type DeclineRing struct{ Chat uint64 }

func (x *DeclineRing) apply(s *state) (Result, error) {
	chat, err := s.chat(x.Chat, ClaimWaiting)
	if err != nil {
		return Result{}, err
	}

	me := s.env.Actor.ID
	switch {
	case s.env.Actor.Kind != StaffKind:
		return Result{}, refuse(NotAllowed)
	case chat.State == Claimed:
		return Result{}, chat.refuseTaken()
	case chat.State != Waiting:
		return Result{}, &Error{Code: NotAllowed, Field: FieldWaiting, Chat: chat.Number}
	}

	if slices.Contains(chat.Declined, me) {
		return Result{Chat: chat.Number}, nil
	}

	chat.Declined = unique(append(chat.Declined, me))
	put(s, chat)
	result := s.emitChat(chat, false, Event{Kind: RingDeclined, Staff: me, Audience: toStaff(me)})
	if len(chat.withoutDeclined(chat.Rung)) == 0 {
		s.ringFallbacks(chat)
	}
	return result, nil
}
