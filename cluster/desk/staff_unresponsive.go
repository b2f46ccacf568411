// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"slices"
	"time"
)

// A connected client or page does not prove that anyone is watching it. An account that lets two chats
// go unclaimed, and does nothing else on the desk meanwhile, becomes unresponsive: it is off duty and no
// longer keeps chat open, until its next deliberate action or rota shift.

// AutoOfflineSetting is the switch that takes unresponsive staff off duty.
const AutoOfflineSetting = "staff.auto-offline"

// DepartmentUnstaffed tells leads that a Department's chat has closed, because the last account on
// duty (Staff) is unresponsive.
const DepartmentUnstaffed EventKind = "department-unstaffed"

// minIgnoredGap is the time between two unclaimed chats that rules out one short absence.
const minIgnoredGap = 5 * time.Minute

func autoOffline(src ReadTx) bool {
	return settingOf(src, AutoOfflineSetting) != ""
}

// effectiveOverride is like override, but treats an unresponsive account as if it had typed !off.
func (d *Duty) effectiveOverride(now Time) DutyState {
	if d.Unresponsive != 0 {
		return DutyOff
	}
	return d.override(now)
}

// wasIgnored reports whether staff had a fair chance to claim a waiting chat, and none reacted.
func (c *Chat) wasIgnored() bool {
	return c.Step > 0 && c.ClaimedAt == 0 && c.Promise.By == "" && !c.Helped && !c.Practice()
}

// countIgnored counts a chat against the connected accounts that it rang for, unless they have acted
// since it opened. It may change the stored waiting chats.
func (s *state) countIgnored(chat *Chat) {
	if !chat.wasIgnored() || !autoOffline(s.tx) {
		return
	}

	for _, account := range chat.withoutDeclined(chat.Rung) {
		duty := loadDuty(s.tx, account)
		if duty.ActedAfter >= chat.Number || duty.effectiveOverride(s.now) == DutyOff || !receivesRings(s.tx, account) {
			continue
		}

		switch first := get[Chat](s, chatKey(duty.Ignored)); {
		case first == nil || first.ClaimedAt != 0:
			duty.Ignored = chat.Number
			put(s, duty)
		case chat.Opened.Sub(first.Opened).Abs() >= minIgnoredGap:
			s.markUnresponsive(duty)
		}
	}
}

// markUnresponsive takes an account off duty, and reports the departments whose chat this closes.
func (s *state) markUnresponsive(duty *Duty) {
	served := slices.DeleteFunc(find[Department](s, Range{}), func(d *Department) bool {
		return !slices.Contains(s.ownStaffOf(d).onShift, duty.Account)
	})

	duty.Unresponsive = s.now
	put(s, duty)
	s.updateDuty(duty.Account)

	for _, d := range served {
		if staff := s.staffOf(d); staff.open && len(staff.onShift) == 0 && staff.fallbacks != StateOnline {
			s.emit(Event{Kind: DepartmentUnstaffed, Department: d.ID, Staff: duty.Account, Audience: toStaff(s.responsiveLeads(d)...)})
		}
	}
}

// responsiveLeads returns a department's leads who are not unresponsive themselves, or else the admins.
func (s *state) responsiveLeads(d *Department) []string {
	var leads, admins []string
	for _, p := range find[Staff](s, Range{}) {
		switch {
		case !p.worksAs(RoleLead) || loadDuty(s.tx, p.Account).Unresponsive != 0:
		case overlap(p.Departments, d.AnsweringDepartments()):
			leads = append(leads, p.Account)
		case p.worksAs(RoleAdmin):
			admins = append(admins, p.Account)
		}
	}

	if len(leads) == 0 {
		return admins
	}
	return leads
}

// stillRung returns the connected accounts that became unresponsive after a chat opened. It keeps
// ringing for them.
func (s *state) stillRung(chat *Chat, staff staffing) []string {
	if !autoOffline(s.tx) {
		return nil
	}
	return slices.DeleteFunc(slices.Concat(staff.unresponsive, chat.Rung), func(account string) bool {
		return loadDuty(s.tx, account).Unresponsive < chat.Opened || !receivesRings(s.tx, account)
	})
}

// forgetIgnored stops all chats so far from counting against an account. The caller stores duty.
func (s *state) forgetIgnored(duty *Duty) {
	duty.Ignored = 0
	duty.Unresponsive = 0
	if autoOffline(s.tx) {
		duty.ActedAfter = s.meta.Number
	}
}

// markResponsive is like forgetIgnored, but also stores duty and updates its state.
func (s *state) markResponsive(duty *Duty) {
	wasUnresponsive := duty.Unresponsive != 0
	s.forgetIgnored(duty)
	put(s, duty)
	if wasUnresponsive {
		s.updateDuty(duty.Account)
	}
}

// shiftBeganSince reports whether one of p's rota shifts has begun after t.
func (s *state) shiftBeganSince(p *Staff, t Time) bool {
	began := func(x ShiftInterval) bool { return x.Staff == p.Account && t < x.From && x.From <= s.now }
	return slices.ContainsFunc(p.Departments, func(id string) bool {
		calendar := dutyCalendar(s.tx, id)
		return calendar != nil && slices.ContainsFunc(calendar.Shifts, began)
	})
}

// autoOfflineChanged gives all accounts a fresh start if the named setting is AutoOfflineSetting.
func (s *state) autoOfflineChanged(name string) {
	if name != AutoOfflineSetting {
		return
	}
	for _, duty := range find[Duty](s, Range{}) {
		s.markResponsive(duty)
	}
}

// showsAttention reports whether a staff member's command shows that they are at the desk. Clients and
// pages send some commands by themselves, and others mean that the person is leaving.
func showsAttention(c Command) bool {
	switch x := c.(type) {
	case *SetShow, *SetPresence, *RingReceived, *SetAccountData, *JoinRoom, *LeaveRoom, *MarkTicketRead, *RecordAccess,
		*MoveReadMarker, *EndShift, *CloseWebSession:
		return false
	case *SendStanza:
		return x.Body != ""
	case *SetTicketTyping:
		return x.On
	}
	return true
}

// recordActivity marks the actor as responsive if the current command shows that. It writes at most
// once per new chat or ticket.
func (s *state) recordActivity() {
	me := s.staffActor()
	if me == "" || !showsAttention(s.env.Command) || !autoOffline(s.tx) {
		return
	}
	if duty := get[Duty](s, staffKey(me)); duty != nil && duty.ActedAfter != s.meta.Number {
		s.markResponsive(duty)
	}
}

// RecordActivity reports a deliberate action that causes no other command, such as opening a page.
type RecordActivity struct{}

func (*RecordActivity) apply(s *state) (Result, error) {
	if _, err := s.ownAccount(); err != nil {
		return Result{}, err
	}

	s.recordActivity()
	return Result{Seq: s.meta.Seq}, nil
}

// AwaitsActivity reports whether a chat counts against the actor, or may soon. Otherwise RecordActivity
// is unnecessary.
func (r Reader) AwaitsActivity() bool {
	if r.who.Kind != StaffKind || !autoOffline(r.src) {
		return false
	}

	duty := loadDuty(r.src, r.who.ID)
	if duty.ActedAfter == loadMeta(r.src).Number {
		return false
	}

	rings := func(c *Chat) bool { return c.Number > duty.ActedAfter && slices.Contains(c.Rung, r.who.ID) }
	return duty.Ignored != 0 || slices.ContainsFunc(scan[Chat](r.src, chatsIn(Waiting, "")), rings)
}

// Unresponsive reports whether an account is off duty because it let chats go unclaimed.
func (r Reader) Unresponsive(account string) bool {
	_, err := r.StaffMember(account)
	return err == nil && loadDuty(r.src, account).Unresponsive != 0
}
