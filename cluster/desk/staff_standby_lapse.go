// SPDX-License-Identifier: Apache-2.0

package desk

import "slices"

// An XMPP client answers a push notification by connecting, whether or not its owner has noticed.
// An unclaimed chat is the only evidence that they have not. Their standby then lapses: devices with
// push stop counting, asleep or connected, until the owner does something that a client cannot.

// hasPush reports whether the session belongs to an XMPP client that push notifications can wake.
func (x *Session) hasPush(src ReadTx) bool {
	if x.Device == "" {
		return false
	}

	d := load[PushDevice](src, pushDeviceKey(x.Account, x.Device))
	return d != nil && d.enabled(src)
}

// lapseStandby handles an account that has let a chat ring until its deadline. It does nothing if the
// account's availability does not depend on push.
func (s *state) lapseStandby(account string, chat uint64) {
	duty := loadDuty(s.tx, account)
	if duty.Lapsed {
		return
	}

	sessions := sessionsOf(s.tx, account)
	before := duty.availability(s.tx, sessions, s.timeoutTable(), s.now)
	duty.Lapsed = true
	dependsOnPush := duty.availability(s.tx, sessions, s.timeoutTable(), s.now) < before

	// A device that missed its wake deadline would count again as soon as it connects.
	missedWake := before == Unavailable &&
		slices.ContainsFunc(sleepersOf(s.tx, account), func(x registration) bool { return x.Missed })
	if !dependsOnPush && !missedWake {
		return
	}

	duty.Notified = DutyGone // so that even a quick return is confirmed
	put(s, duty)
	s.updateDuty(account)
	s.signedOff(account)
	if dependsOnPush { // otherwise wakeDue has emitted it
		s.emitTo(account, Event{Kind: WakeMissed, Staff: account, Ref: chat})
	}
}

// endLapse clears Duty.Lapsed and reports whether it was set. The caller updates the duty state.
func (s *state) endLapse(account string) bool {
	duty := loadDuty(s.tx, account)
	if !duty.Lapsed {
		return false
	}

	duty.Lapsed = false
	put(s, duty)
	return true
}

// endLapseOnActivity ends the actor's lapse if the current command shows that they attend to chats.
func (s *state) endLapseOnActivity() {
	switch s.env.Command.(type) {
	case *ClaimChat, *DeclineRing, *AcceptTransfer, *PostChatMessage, *PostFile, *SendHeldText, *CloseChat:
		if me := s.staffActor(); me != "" && s.endLapse(me) {
			s.updateDuty(me)
		}
	}
}

// StandbyLapsed reports whether the actor's devices with push have stopped counting, because a chat
// went unclaimed.
func (r Reader) StandbyLapsed() bool { return loadDuty(r.src, r.who.ID).Lapsed }
