// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"cmp"
	"slices"
)

// A waiting chat is unattended while no staff who could claim it are on duty. It stays in the
// queue, and its patron is notified when this begins and ends. Staff who lose their connection on
// duty still count as present until their TimerStaffReconnect timer expires, after TimeoutOperatorGrace.

// dutyChanged updates the waiting chats after a change in an account's duty state.
func (s *state) dutyChanged(account string, was, now DutyState) {
	absent := &Timer{Kind: TimerStaffReconnect, Name: account, At: s.now.Add(s.timeout(TimeoutOperatorGrace))}
	if now == DutyGone && onDuty(was) {
		put(s, absent)
		return
	}

	remove(s, absent)
	s.updateUnattended()
}

// signedOff cancels the grace period of an account that left deliberately.
func (s *state) signedOff(account string) {
	if s.inGracePeriod(account) {
		remove(s, &Timer{Kind: TimerStaffReconnect, Name: account})
		s.updateUnattended()
	}
}

// inGracePeriod reports whether the account lost its connection on duty and is within the grace period.
func (s *state) inGracePeriod(account string) bool {
	return get[Timer](s, (&Timer{Kind: TimerStaffReconnect, Name: account}).key()) != nil
}

// updateUnattended recomputes Unattended for all waiting chats and notifies patrons of changes.
func (s *state) updateUnattended() {
	staffed := map[string]bool{}
	for _, chat := range find[Chat](s, chatsIn(Waiting, "")) {
		s.updateUnattendedChat(chat, staffed)
	}
}

// updateUnattendedChat is updateUnattended for one chat. staffed caches results by department.
func (s *state) updateUnattendedChat(chat *Chat, staffed map[string]bool) {
	if chat.State != Waiting || chat.Practice() {
		return
	}

	d := get[Department](s, departmentKey(cmp.Or(chat.With, chat.Department)))
	cacheKey := chat.Department + " " + chat.With
	if d == nil {
		return
	}
	if _, known := staffed[cacheKey]; !known {
		staffed[cacheKey] = s.staffed(chat, d)
	}

	unattended := !staffed[cacheKey] && !s.promiseHolderPresent(chat.Promise.By)
	if unattended == chat.Unattended {
		return
	}

	chat.Unattended = unattended
	kind := ChatUnattended
	if !unattended {
		kind = ChatAttended
		// Restart a finished escalation, so that the staff who just arrived get the full deadline.
		if chat.Step >= uint64(len(s.escalation(d))) && s.ringableDepartment(chat) != nil {
			chat.Step = 0
			s.scheduleEscalation(chat, d)
		}
	}

	put(s, chat)
	s.emitChat(chat, true, Event{Kind: kind})
}

// promiseHolderPresent reports whether the holder of a promise is still present, on duty or not.
func (s *state) promiseHolderPresent(account string) bool {
	return account != "" && (loadDuty(s.tx, account).State != DutyGone || s.inGracePeriod(account))
}

// staffed reports whether any staff are on duty in d, where the chat rings first, or among the chat's
// fallbacks.
func (s *state) staffed(chat *Chat, d *Department) bool {
	if len(s.ownStaffOf(d).onShift) > 0 || len(s.fallbacks(chat)) > 0 {
		return true
	}

	departments := d.AnsweringDepartments()
	own, group := s.backupLists(chat)
	for _, b := range slices.Concat(own, group) {
		if other := backupDepartment(s.tx, b); other != nil {
			if len(s.ownStaffOf(other).onShift) > 0 {
				return true
			}
			departments = append(departments, other.ID)
		}
	}

	return slices.ContainsFunc(find[Timer](s, Range{Prefix: string(timerKey(TimerStaffReconnect, 0))}), func(absent *Timer) bool {
		p := get[Staff](s, staffKey(absent.Name))
		return p.enabled() && (overlap(departments, p.Departments) || slices.Contains(own, p.Account))
	})
}
