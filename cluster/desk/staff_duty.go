// SPDX-License-Identifier: Apache-2.0

package desk

import "time"

// DutyState says whether a member of staff is on duty. It depends on their presence, the calendar, and !on and !off.
type DutyState string

// The states of duty. Only staff who are on are rung at once.
const (
	DutyOn       DutyState = "on"
	DutyAway     DutyState = "away"      // on shift, but their client says away or busy: only rung at the deadline
	DutyOff      DutyState = "off"       // they said !off
	DutyOffShift DutyState = "off-shift" // connected, but not on shift
	DutyGone     DutyState = "gone"      // no live session has sent presence
)

// Duty holds what a member of staff said about their own duty, and their current state.
type Duty struct {
	Account string
	Word    DutyState // DutyOn, DutyOff, or "" to follow the calendar
	Until   Time      // until when Word applies; 0 = until their next !on or !off
	State   DutyState // "" = never connected
	Since   Time      // of State
	Told    DutyState // the state that they were told last

	Absence Absence `since:"5"`
}

func (d *Duty) table() Table { return "duty" }
func (d *Duty) key() key     { return staffKey(d.Account) }

// onDuty reports whether somebody in this state is at work, though perhaps away from their desk.
func onDuty(state DutyState) bool { return state == DutyOn || state == DutyAway }

// override returns the !on or !off that applies at now.
func (d *Duty) override(now Time) DutyState {
	if d.Until != 0 && d.Until <= now {
		return ""
	}
	return d.Word
}

// on reports whether the person works for the department with this calendar at now.
func (d *Duty) on(calendar *Calendar, now Time) bool {
	switch d.override(now) {
	case DutyOn:
		return true
	case DutyOff:
		return false
	}
	return calendar == nil || calendar.On(d.Account, now)
}

// loadDuty reads somebody's duty. Without a record, they follow the calendar.
func loadDuty(src Source, account string) *Duty {
	return loadOr(src, &Duty{Account: account})
}

// maxDuty is the longest time for !on and !off, and openDuty that of an !on without a time while the person isn't on shift.
const (
	maxDuty  = 24 * time.Hour
	openDuty = 12 * time.Hour
)

// SetDuty puts the actor on or off duty (!on, !off). After For, the calendar decides again. Without a time, !off applies until !on;
// !on returns to the calendar or, if the actor isn't on shift, applies for twelve hours. The reply's Value is the DutyState.
type SetDuty struct {
	On  bool
	For time.Duration
}

func (x *SetDuty) apply(s *state) (Reply, error) {
	me := s.env.Actor.ID
	p := get[Staff](s, staffKey(me))
	switch {
	case s.env.Actor.Kind != StaffKind || !p.worksAs(RoleTrainee):
		return Reply{}, refuse(NotAllowed)
	case x.For < 0 || x.For > maxDuty || x.For > 0 && x.For < time.Millisecond:
		return Reply{}, refuseField(Invalid, "for")
	}
	duty := loadDuty(s.tx, me)
	duty.Word, duty.Until = DutyOff, 0
	if x.On {
		duty.Word = ""
		on, _ := onShift(s.tx, p, duty, s.now)
		if x.For > 0 || !on {
			duty.Word = DutyOn
		}
		if x.For == 0 && !on {
			duty.Until = s.now.Add(openDuty)
		}
	}
	if x.For > 0 {
		duty.Until = s.now.Add(x.For)
	} else if !x.On {
		s.endGrace(p)
	}
	put(s, duty)
	return Reply{Staff: me, Value: string(s.updateDuty(me))}, nil
}

// onShift reports whether somebody works for any of their departments at now, and when the calendars next change that.
func onShift(src Source, p *Staff, duty *Duty, now Time) (on bool, next Time) {
	for _, id := range p.Departments {
		calendar := load[Calendar](src, departmentKey(id))
		on = on || duty.on(calendar, now)
		if calendar != nil {
			next = earliestAfter(next, calendar.nextChange(p.Account, now), now)
		}
	}
	return on, next
}

// shiftDepartments returns those of somebody's departments for which they work at now.
func shiftDepartments(src Source, p *Staff, now Time) (on []string) {
	duty := loadDuty(src, p.Account)
	for _, id := range p.Departments {
		if duty.on(load[Calendar](src, departmentKey(id)), now) {
			on = append(on, id)
		}
	}
	return on
}

// dutyAt returns the duty state of a member of staff at now, and when it may change just because time passes.
func dutyAt(src Source, p *Staff, duty *Duty, clocks *clockTable, now Time) (DutyState, Time) {
	sessions := sessionsOf(src, p.Account)
	best, next := Unavailable, earliestAfter(0, duty.Until, now)
	for _, o := range sessions {
		reach := o.reach(clocks[ClockAutoAway], now)
		best = max(best, reach)
		if reach == Available && o.Show == ShowAway {
			next = earliestAfter(next, o.Changed.Add(clocks[ClockAutoAway]), now)
		}
	}
	on, change := onShift(src, p, duty, now)
	return dutyOf(best, duty.override(now), on), earliestAfter(next, change, now)
}

func dutyOf(reach Availability, said DutyState, on bool) DutyState {
	switch {
	case reach == Unavailable:
		return DutyGone
	case said == DutyOff:
		return DutyOff
	case !on:
		return DutyOffShift
	case reach == Away:
		return DutyAway
	}
	return DutyOn
}

// updateDuty computes somebody's duty state, tells them if it has changed, and sets the timer for the next change. When they come
// on duty, the waiting chats ring for them and they are reminded of missed chats, but not again after a short loss of the
// connection.
func (s *state) updateDuty(account string) DutyState {
	p := get[Staff](s, staffKey(account))
	duty := loadDuty(s.tx, account)
	if p == nil || p.Role < RoleTrainee {
		return DutyGone
	}
	if duty.Word != duty.override(s.now) {
		duty.Word, duty.Until = "", 0
	}
	if duty.absent(s.clockTable(), s.now) {
		s.endGrace(p)
	}
	now, next := dutyAt(s.tx, p, duty, s.clockTable(), s.now)
	putOrRemove(s, &Due{Kind: DueDuty, Name: account, At: next}, now != DutyGone && next != 0)
	was := duty.State
	if was == now || was == "" && now == DutyGone {
		if was != "" {
			put(s, duty)
		}
		return now
	}
	defer s.dutyChanged(account, was, now)
	back := was == DutyGone && !duty.absent(s.clockTable(), s.now) // a broken connection is no absence
	told := duty.Told
	duty.State, duty.Since = now, s.now
	if now == DutyGone {
		put(s, duty)
		return now
	}
	duty.Told = now
	put(s, duty)
	if now != told || !back {
		s.emitTo(account, Event{Kind: DutyChanged, Staff: account, Value: string(now), Ref: uint64(duty.Until)})
	}
	if onDuty(now) && !onDuty(was) {
		s.callToHelp(account)
	}
	if now == DutyOn {
		again := get[Due](s, (&Due{Kind: DueMissedList, Name: account}).key())
		if was != DutyAway && !(back && told == DutyOn && again != nil) {
			s.remindOfMissedChats(p)
		}
		s.ringWaitingChats(account, false)
	}
	return now
}

// updateDutyOf updates the duty of everyone in a department who is connected.
func (s *state) updateDutyOf(department string) {
	for _, p := range membersOf(s.tx, department) {
		if duty := get[Duty](s, staffKey(p.Account)); duty != nil && duty.State != DutyGone {
			s.updateDuty(p.Account)
		}
	}
}

// dutyDue updates somebody's duty when time may have changed it. Because another of their shifts may have begun, waiting chats that
// haven't rung for them do.
func (s *state) dutyDue(account string, at Time) (reply Reply) {
	before := s.meta.Seq
	if s.updateDuty(account) != DutyOn {
		return Reply{}
	}
	if s.meta.Seq == before && s.shiftBegins(account, at) {
		reply = s.emitTo(account, Event{Kind: DutyChanged, Staff: account, Value: string(DutyOn)})
	}
	return reply.and(s.ringWaitingChats(account, true))
}

// ringIfFreed rings the waiting chats for somebody with a limit who has one chat less.
func (s *state) ringIfFreed(account string) {
	if p := get[Staff](s, staffKey(account)); p != nil && p.Limit > 0 {
		s.ringWaitingChats(account, true)
	}
}

// Duty returns somebody's duty state at now, and until when their !on or !off applies (0 = no end, or neither).
func (r Reader) Duty(account string, now Time) (DutyState, Time, error) {
	p, err := r.StaffMember(account)
	if err != nil {
		return DutyGone, 0, err
	}
	duty := loadDuty(r.src, account)
	var until Time
	if duty.override(now) != "" {
		until = duty.Until
	}
	state, _ := dutyAt(r.src, p, duty, loadClocks(r.src), now)
	return state, until, nil
}

// StaffStatus is the status of a member of staff at some moment.
type StaffStatus struct {
	Duty  DutyState
	Reach Availability
	Busy  bool     // with a patron who may be in danger; Reach is Away then
	On    []string // departments for which they are on shift; none while they aren't connected
}

// StaffStatus returns the status of a member of staff at now.
func (r Reader) StaffStatus(account string, now Time) (StaffStatus, error) {
	x := StaffStatus{Duty: DutyGone}
	p, err := r.StaffMember(account)
	if err != nil {
		return x, err
	}
	if x.Reach = availabilityOf(r.src, account, loadClocks(r.src), now); x.Reach == Unavailable {
		return x, nil
	}
	x.On = shiftDepartments(r.src, p, now)
	x.Duty = dutyOf(x.Reach, loadDuty(r.src, account).override(now), len(x.On) > 0)
	if x.Busy = isBusy(r.src, account); x.Busy {
		x.Reach = Away
	}
	return x, nil
}
