// SPDX-License-Identifier: Apache-2.0

package desk

import "time"

// DutyState is a staff member's duty status. It depends on their presence, the calendar, and any
// !on or !off override.
type DutyState string

// The duty states. New chats ring immediately only for staff in DutyOn.
const (
	DutyOn       DutyState = "on"
	DutyAway     DutyState = "away"      // on shift, but presence is away or busy: rung only at the deadline
	DutyOff      DutyState = "off"       // after !off, or while unresponsive
	DutyOffShift DutyState = "off-shift" // connected, but not on shift
	DutyGone     DutyState = "gone"      // no live session has sent presence, and no device is on standby
)

// Duty holds a staff member's manual override and current duty state.
type Duty struct {
	Account  string    `departure:"own"`
	Override DutyState // override: DutyOn, DutyOff, or "" to follow the calendar
	Until    Time      // when the override expires; 0 = at their next !on or !off
	State    DutyState // "" = never connected
	Since    Time      // when State last changed
	Notified DutyState // the state that they were last notified of

	OutOfOffice OutOfOffice  `since:"5"`
	Standby     Availability `since:"7"` // of the sleeping devices, regardless of shifts
	Timed       bool         `since:"8"` // the override was given with a duration
	Lapsed      bool         `since:"8"` // devices with push do not count; see lapseStandby

	// See staff_unresponsive.go.
	ActedAfter   uint64 `since:"9"` // the newest chat or ticket number at their last deliberate action
	Ignored      uint64 `since:"9"` // the first later chat that rang for them and went unclaimed
	Unresponsive Time   `since:"9"` // when a second one took them off duty

	// Replies has the times of their replies to tickets that can still be undone, and of the last one
	// before those. See ticket_cover_former.go.
	Replies []Time `since:"17"`
}

func (d *Duty) table() Table { return "duty" }
func (d *Duty) key() key     { return staffKey(d.Account) }

// onDuty reports whether state counts as working, even if temporarily away.
func onDuty(state DutyState) bool { return state == DutyOn || state == DutyAway }

// override returns the !on or !off that applies at now.
func (d *Duty) override(now Time) DutyState {
	if d.Until != 0 && d.Until <= now {
		return ""
	}
	return d.Override
}

// on reports whether the person works for the department with this calendar at now.
func (d *Duty) on(calendar *Calendar, now Time) bool {
	switch d.effectiveOverride(now) {
	case DutyOn:
		return true
	case DutyOff:
		return false
	}
	return calendar == nil || calendar.On(d.Account, now)
}

// loadDuty reads an account's Duty. The default follows the calendar.
func loadDuty(src ReadTx, account string) *Duty {
	return loadOr(src, &Duty{Account: account})
}

// The maximum duration of !on and !off, and the default duration of !on outside a shift.
const (
	maxDutyOverride     = 24 * time.Hour
	defaultDutyOverride = 12 * time.Hour
)

// SetDuty puts the actor on or off duty (!on, !off). After For, the calendar decides again. Without
// a time, !off applies until !on; !on returns to the calendar or, if the actor isn't on shift,
// applies for twelve hours. The result's Value is the DutyState.
type SetDuty struct {
	On  bool
	For time.Duration
}

func (x *SetDuty) apply(s *state) (Result, error) {
	me := s.env.Actor.ID
	p := get[Staff](s, staffKey(me))
	switch {
	case s.env.Actor.Kind != StaffKind || !p.worksAs(RoleTrainee):
		return Result{}, refuse(NotAllowed)
	case x.For < 0 || x.For > maxDutyOverride || (x.For > 0 && x.For < time.Millisecond):
		return Result{}, refuseField(Invalid, FieldFor)
	}

	duty := loadDuty(s.tx, me)
	duty.Override = DutyOff
	duty.Until = 0
	duty.Timed = x.For > 0
	duty.Lapsed = false
	s.forgetIgnored(duty)
	if x.On {
		duty.Override = ""
		on, _ := onShift(s.tx, p, duty, s.now)
		if x.For > 0 || !on {
			duty.Override = DutyOn
		}
		if x.For == 0 && !on {
			duty.Until = s.now.Add(defaultDutyOverride)
		}
	}

	if x.For > 0 {
		duty.Until = s.now.Add(x.For)
	} else if !x.On {
		s.endGrace(p)
		s.endWrapUps(me)
	}

	put(s, duty)
	return Result{Staff: me, Value: string(s.updateDuty(me))}, nil
}

// onShift reports whether p works for any of their departments at now, and when the calendars next
// change that.
func onShift(src ReadTx, p *Staff, duty *Duty, now Time) (on bool, next Time) {
	for _, id := range p.Departments {
		calendar := dutyCalendar(src, id)
		on = on || duty.on(calendar, now)
		if calendar != nil {
			next = earliestAfter(next, calendar.nextChange(p.Account, now), now)
		}
	}
	return on, next
}

// shiftDepartments returns the departments in which p is on shift at now.
func shiftDepartments(src ReadTx, p *Staff, now Time) (on []string) {
	duty := loadDuty(src, p.Account)
	for _, id := range p.Departments {
		if duty.on(dutyCalendar(src, id), now) {
			on = append(on, id)
		}
	}
	return on
}

// dutyAt returns the duty state of a member of staff at now, and when it may change just because
// time passes.
func dutyAt(src ReadTx, p *Staff, duty *Duty, clocks *timeoutTable, now Time) (DutyState, Time) {
	sessions := sessionsOf(src, p.Account)
	best := duty.availability(src, sessions, clocks, now)
	next := earliestAfter(0, duty.Until, now)
	if duty.Standby != Unavailable {
		next = earliestAfter(next, duty.OutOfOffice.Until, now)
	}

	for _, o := range sessions {
		if o.availability(clocks[TimeoutAutoAway], now) == Available && o.Show == ShowAway {
			next = earliestAfter(next, o.Changed.Add(clocks[TimeoutAutoAway]), now)
		}
	}

	on, change := onShift(src, p, duty, now)
	return dutyOf(best, duty.effectiveOverride(now), on), earliestAfter(next, change, now)
}

func dutyOf(availability Availability, override DutyState, on bool) DutyState {
	switch {
	case availability == Unavailable:
		return DutyGone
	case override == DutyOff:
		return DutyOff
	case !on:
		return DutyOffShift
	case availability == Away:
		return DutyAway
	}
	return DutyOn
}

// updateDuty recomputes an account's duty state, notifies them of a change, and sets the timer for
// the next one. When they come on duty, waiting chats ring for them and they are reminded of missed
// chats. A brief reconnect does not repeat the reminder.
func (s *state) updateDuty(account string) DutyState {
	p := get[Staff](s, staffKey(account))
	duty := loadDuty(s.tx, account)
	if p == nil || p.Role < RoleTrainee {
		return DutyGone
	}
	if duty.Override != duty.override(s.now) {
		duty.Override = ""
		duty.Until = 0
	}
	if duty.absent(s.timeoutTable(), s.now) {
		s.endGrace(p)
	}
	if duty.Unresponsive != 0 && s.shiftBeganSince(p, duty.Unresponsive) {
		s.forgetIgnored(duty)
	}

	wasAsleep := duty.Standby != Unavailable
	duty.Standby = s.standbyOf(account)
	current, next := dutyAt(s.tx, p, duty, s.timeoutTable(), s.now)
	followsCalendar := current != DutyGone || duty.Standby != Unavailable
	putOrRemove(s, &Timer{Kind: TimerDuty, Name: account, At: next}, followsCalendar && next != 0)

	previous := duty.State
	if previous == current || (previous == "" && current == DutyGone) {
		if previous != "" {
			put(s, duty)
		}
		return current
	}
	defer s.dutyChanged(account, previous, current)

	reconnected := previous == DutyGone && !duty.absent(s.timeoutTable(), s.now) // a brief disconnect does not count as going offline
	notified := duty.Notified
	duty.State = current
	duty.Since = s.now
	if current == DutyGone {
		put(s, duty)
		if wasAsleep || duty.Lapsed { // there may be no session event to announce the change
			s.emitTo(account, Event{Kind: DutyChanged, Staff: account, Value: string(current)})
		}
		return current
	}

	duty.Notified = current
	put(s, duty)
	if current != notified || !reconnected {
		s.emitTo(account, Event{Kind: DutyChanged, Staff: account, Value: string(current), Ref: uint64(duty.Until)})
	}
	if onDuty(current) && !onDuty(previous) {
		s.sendOpenHelpCalls(account)
	}

	if current == DutyOn {
		reminder := get[Timer](s, (&Timer{Kind: TimerMissedList, Name: account}).key())
		alreadyReminded := reconnected && notified == DutyOn && reminder != nil
		if previous != DutyAway && !alreadyReminded {
			s.remindOfMissedChats(p)
		}
		s.ringWaitingChats(account, false)
	}
	return current
}

// updateDutyOf updates the duty of everyone in a department who is connected or on standby.
func (s *state) updateDutyOf(department string) {
	for _, p := range membersOf(s.tx, department) {
		if duty := get[Duty](s, staffKey(p.Account)); duty != nil && (duty.State != DutyGone || duty.Standby != Unavailable) {
			s.updateDuty(p.Account)
		}
	}
}

// dutyDue handles the TimerDuty timer. Another of the account's shifts may have begun, so it also
// rings the waiting chats that have not rung for them yet.
func (s *state) dutyDue(account string, at Time) (result Result) {
	before := s.meta.Seq
	if s.updateDuty(account) != DutyOn {
		return Result{}
	}
	if s.meta.Seq == before && s.shiftBegins(account, at) {
		result = s.emitTo(account, Event{Kind: DutyChanged, Staff: account, Value: string(DutyOn)})
	}
	return result.and(s.ringWaitingChats(account, true))
}

// ringIfFreed rings waiting chats for an account with a chat limit, after it has given up a chat.
func (s *state) ringIfFreed(account string) {
	if p := get[Staff](s, staffKey(account)); p != nil && p.Limit > 0 {
		s.ringWaitingChats(account, true)
	}
}

// Duty returns an account's duty state at now, and when its !on or !off override expires (0 if
// there is none or it is indefinite).
func (r Reader) Duty(account string, now Time) (DutyState, Time, error) {
	p, err := r.StaffMember(account)
	if err != nil {
		return DutyGone, 0, err
	}

	duty := loadDuty(r.src, account)
	var until Time
	if duty.override(now) != "" && duty.Unresponsive == 0 {
		until = duty.Until
	}

	state, _ := dutyAt(r.src, p, duty, loadTimeouts(r.src), now)
	return state, until, nil
}

// StaffStatus is the status of a member of staff at some moment.
type StaffStatus struct {
	Duty         DutyState
	Availability Availability
	Busy         bool     // handling an urgent chat; Reach is then Away
	On           []string // departments for which they are on shift; none while they aren't connected
}

// StaffStatus returns the status of a member of staff at now.
func (r Reader) StaffStatus(account string, now Time) (StaffStatus, error) {
	x := StaffStatus{Duty: DutyGone}
	p, err := r.StaffMember(account)
	if err != nil {
		return x, err
	}

	x.Availability = availabilityOf(r.src, account, loadTimeouts(r.src), now)
	if x.Availability == Unavailable {
		return x, nil
	}

	x.On = shiftDepartments(r.src, p, now)
	x.Duty = dutyOf(x.Availability, loadDuty(r.src, account).effectiveOverride(now), len(x.On) > 0)
	x.Busy = isBusy(r.src, account)
	if x.Busy {
		x.Availability = Away
	}
	return x, nil
}
