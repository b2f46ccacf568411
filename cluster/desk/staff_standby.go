// SPDX-License-Identifier: Apache-2.0

package desk

import "slices"

// A disconnected device that is registered for push is on standby. During its owner's rota shift or
// timed !on it keeps the availability of its last presence, until it fails to wake for a ring or a
// chat goes unclaimed. Duty.Standby caches the best availability among an account's sleeping devices.

// WakeMissed is the event for an account (Staff) that is no longer available, because none of its
// devices woke for a ring, or its standby lapsed (Ref = the chat).
const WakeMissed EventKind = "wake-missed"

// PushStandby is the state of a push registration.
type PushStandby struct {
	Availability Availability // according to the device's last presence
	Chat         uint64       // the chat that it is being woken for, if any
	Deadline     Time         // when it must have woken for Chat
	Missed       bool         // it missed a deadline, and has not connected since
}

func (x PushStandby) availability() Availability {
	if x.Missed {
		return Unavailable
	}
	return x.Availability
}

// registration is a PushDevice or a WebPushSubscription.
type registration struct {
	*PushStandby
	browser bool
	asleep  bool         // it is disconnected, and the settings allow notifying it
	save    func(*state) // stores the record that contains Standby
}

func registrationsOf(src ReadTx, account string) (out []registration) {
	for _, d := range pushDevicesOf(src, account) {
		out = append(out, registration{
			PushStandby: &d.Standby,
			asleep:      d.enabled(src) && !d.awake(src),
			save:        func(s *state) { put(s, d) },
		})
	}

	// Sessions do not identify browsers, so these sleep only while chats ring in no session at all.
	for _, b := range pushBrowsersOf(src, account) {
		out = append(out, registration{
			PushStandby: &b.Standby,
			browser:     true,
			asleep:      settingOf(src, PushSetting) != "" && !receivesRings(src, account),
			save:        func(s *state) { put(s, b) },
		})
	}
	return out
}

func sleepersOf(src ReadTx, account string) []registration {
	return slices.DeleteFunc(registrationsOf(src, account), func(x registration) bool { return !x.asleep })
}

// receivesRings reports whether the account has a session in which chats can ring.
func receivesRings(src ReadTx, account string) bool {
	return slices.ContainsFunc(sessionsOf(src, account), (*Session).receivesRings)
}

// standbyOf computes the value of Duty.Standby.
func (s *state) standbyOf(account string) Availability {
	best := Unavailable
	for _, x := range sleepersOf(s.tx, account) {
		best = max(best, x.availability())
	}
	if best != Unavailable && !get[Staff](s, staffKey(account)).worksAs(RoleTrainee) {
		return Unavailable
	}
	return best
}

// standbyAt returns the availability that the account's sleeping devices give it at now.
func (d *Duty) standbyAt(src ReadTx, now Time) Availability {
	outOfOffice := d.OutOfOffice.Until > now && d.override(now) != DutyOn
	if d.Standby == Unavailable || d.Lapsed || outOfOffice {
		return Unavailable
	}

	p := load[Staff](src, staffKey(d.Account))
	if !p.worksAs(RoleTrainee) {
		return Unavailable
	}

	for _, id := range p.Departments {
		calendar := dutyCalendar(src, id)
		if d.on(calendar, now) && d.allowsStandby(calendar, now) {
			return d.Standby
		}
	}
	return Unavailable
}

// allowsStandby reports whether sleeping devices may count in the department with this calendar, which
// may be nil. Opening hours are not enough, because they do not say who is working.
func (d *Duty) allowsStandby(calendar *Calendar, now Time) bool {
	timed := d.Timed && d.override(now) == DutyOn
	onRota := calendar != nil && calendar.hasShift(d.Account, Interval{From: now, To: now + 1})
	return timed || onRota
}

// refreshStandby updates the account's duty state and chats after its registrations have changed.
func (s *state) refreshStandby(account string) {
	if loadDuty(s.tx, account).Standby == s.standbyOf(account) {
		return
	}

	s.operatorOffline(account)
	s.updateDuty(account)
	s.signedOff(account) // no reconnection is expected
}

// pushSettingChanged refreshes all accounts if the named setting controls push notifications.
func (s *state) pushSettingChanged(name string) {
	if name != PushSetting && name != XMPPPushSetting && name != PushDomainsSetting {
		return
	}
	for _, duty := range find[Duty](s, Range{}) {
		s.refreshStandby(duty.Account)
	}
}

// resetStandby copies a session's presence to its device's registration. A web session stands for
// all of the account's browsers.
func (s *state) resetStandby(session *Session) {
	standby := PushStandby{Availability: session.availability(s.timeout(TimeoutAutoAway), s.now)}
	if session.FrontEnd == WebFrontEnd {
		for _, b := range pushBrowsersOf(s.tx, session.Account) {
			b.Standby = standby
			put(s, b)
		}
	} else if d := get[PushDevice](s, pushDeviceKey(session.Account, session.Device)); d != nil {
		d.Standby = standby
		d.Expires = s.now.Add(pushSubscriptionTTL)
		put(s, d)
	}
}

// endStandby takes the account's browsers and sleeping devices off standby until they connect again.
func (s *state) endStandby(account string) {
	for _, x := range registrationsOf(s.tx, account) {
		if x.browser || x.asleep {
			*x.PushStandby = PushStandby{}
			x.save(s)
		}
	}
	s.refreshStandby(account)
}

// expectWake gives the sleeping devices of the accounts that e rings a deadline for connecting.
func (s *state) expectWake(e *Event) {
	for _, account := range e.rungAccounts() {
		if loadDuty(s.tx, account).Standby == Unavailable || get[Chat](s, chatKey(e.Chat)).Practice() {
			continue
		}

		for _, x := range sleepersOf(s.tx, account) {
			if x.Deadline == 0 && x.availability() != Unavailable {
				x.Chat = e.Chat
				x.Deadline = s.now.Add(s.timeout(TimeoutOperatorGrace))
				x.save(s)
			}
		}
		s.scheduleWake(account)
	}
}

// rungAccounts returns the accounts for which e is a ring or a transfer offer.
func (e *Event) rungAccounts() []string {
	switch e.Kind {
	case ChatRang:
		return e.Audience.Staff
	case TransferOffered:
		return []string{e.To}
	}
	return nil
}

// scheduleWake sets the account's TimerDeviceWake timer to the earliest deadline of its devices.
func (s *state) scheduleWake(account string) {
	var next Time
	for _, x := range registrationsOf(s.tx, account) {
		next = earliestAfter(next, x.Deadline, 0)
	}
	putOrRemove(s, &Timer{Kind: TimerDeviceWake, Name: account, At: next}, next != 0)
}

// wakeDue takes the devices that have missed their deadline off standby.
func (s *state) wakeDue(account string) Result {
	var missedChat uint64
	for _, x := range registrationsOf(s.tx, account) {
		if x.Deadline == 0 || x.Deadline > s.now {
			continue
		}

		// A browser connects only if its user opens the notification, which is pointless once
		// a colleague has the chat.
		chat := get[Chat](s, chatKey(x.Chat))
		excused := x.browser && chat != nil && chat.Owner != ""
		missed := x.asleep && !excused
		if missed {
			missedChat = x.Chat
		}

		*x.PushStandby = PushStandby{Availability: x.Availability, Missed: missed}
		x.save(s)
	}

	s.scheduleWake(account)
	s.refreshStandby(account)
	alreadyTold := loadDuty(s.tx, account).Lapsed
	if missedChat == 0 || alreadyTold || availabilityOf(s.tx, account, s.timeoutTable(), s.now) != Unavailable {
		return Result{}
	}
	return s.emitTo(account, Event{Kind: WakeMissed, Staff: account, Ref: missedChat})
}

// ownerMaySleep reports whether a chat can stay with its disconnected owner, who has received all
// of the patron's messages and can be woken for the next.
func (s *state) ownerMaySleep(chat *Chat) bool {
	return s.standbyOf(chat.Owner) != Unavailable && chat.PatronSeq <= loadOr(s.tx, &position{Account: chat.Owner}).Seq
}

// expectOwner starts the disconnect timers when a patron writes to a sleeping owner. The caller
// stores the chat.
func (s *state) expectOwner(chat *Chat) {
	if chat.State != Claimed || chat.LostAt != 0 {
		return
	}
	if loadDuty(s.tx, chat.Owner).Standby != Unavailable && !s.connected(chat.Owner) {
		s.startOperatorTimers(chat)
	}
}

// IsWakingDeviceFor reports whether one of the actor's devices is being woken for a chat.
func (r Reader) IsWakingDeviceFor(chat uint64) bool {
	return slices.ContainsFunc(pushDevicesOf(r.src, r.who.ID), func(d *PushDevice) bool { return d.Standby.Chat == chat })
}

// StandbyShow returns the presence with which the actor's sleeping browsers keep them on duty, or
// ShowNone if they do not.
func (r Reader) StandbyShow() PresenceShow {
	if !onDuty(loadDuty(r.src, r.who.ID).State) {
		return ShowNone
	}

	best := Unavailable
	for _, x := range sleepersOf(r.src, r.who.ID) {
		if x.browser {
			best = max(best, x.availability())
		}
	}

	switch best {
	case Available:
		return ShowOnline
	case Away:
		return ShowAway
	}
	return ShowNone
}

// OfflineWhenAsleep reports whether the actor has a device with push that would not keep them on duty
// if it fell asleep at now.
func (r Reader) OfflineWhenAsleep(now Time) bool {
	duty := loadDuty(r.src, r.who.ID)
	duty.Standby = Available
	return len(registrationsOf(r.src, r.who.ID)) > 0 && duty.standbyAt(r.src, now) == Unavailable
}
