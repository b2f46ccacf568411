// SPDX-License-Identifier: Apache-2.0

package desk

import "time"

// TimerKind is the type of a timer.
type TimerKind string

// The kinds of timer.
const (
	TimerRing       TimerKind = "ring"     // next escalation step
	TimerPatronGone TimerKind = "gone"     // the patron has been away too long
	TimerTransfer   TimerKind = "transfer" // an offered transfer lapses
	TimerGrace      TimerKind = "grace"    // tell the patron that the operator has lost their connection
	TimerRering     TimerKind = "rering"   // put the chat back into the queue
	TimerAddress    TimerKind = "address"  // give up waiting for an address for the chat's ticket
	TimerAnswer     TimerKind = "answer"   // email unread replies to a patron who has left

	TimerRingAck        TimerKind = "ring-ack"    // check whether a ring was received
	TimerSilent         TimerKind = "silent"      // next stage of the patron's silence
	TimerPromise        TimerKind = "promise"     // a promised wait is over
	TimerPurge          TimerKind = "purge"       // delete the messages of a chat that mustn't be stored
	TimerWrapUp         TimerKind = "wrap-up"     // stop waiting for the owner to wrap up a chat
	TimerDuty           TimerKind = "duty"        // a duty state may change; Name = account
	TimerStaffReconnect TimerKind = "absent"      // on-duty staff did not reconnect in time; Name = account
	TimerDeviceWake     TimerKind = "wake"        // a sleeping device must have woken for a ring; Name = account
	TimerMissedList     TimerKind = "missed-list" // repeat the reminder of missed chats; Name = account
	TimerRota           TimerKind = "rota"        // the first shift of a department's rota begins; Name = department
	TimerOutage         TimerKind = "outage"      // an outage notice ends; Name = department

	TimerStaffNoticeEnd TimerKind = "staff-notice-end" // a notice for staff ends; Name = department

	TimerSnooze  TimerKind = "postponed" // a snooze ends; Name = ticket number
	TimerTickets TimerKind = "tickets"   // migrate the next batch of tickets from before level 4
	TimerReplies TimerKind = "replies"   // the last reply of staff on a rota stops counting; Name = account

	TimerProfileReview TimerKind = "card"       // a library profile is due for review; Name = library ID
	TimerFAQReview     TimerKind = "faq-review" // FAQs are due for review; Name = their ReviewDue

	TimerHelp       TimerKind = "help"      // no contact has answered the call for help in an urgent chat
	TimerHelpAll    TimerKind = "help-all"  // still unanswered: call all staff again
	TimerHelpReport TimerKind = "help-told" // tell the caller whom the call has reached
)

// Timer is a stored deadline. The leader proposes FireTimer when it is due, which does nothing if the
// timer was stopped in the meantime.
type Timer struct {
	Kind TimerKind
	Chat uint64
	At   Time
	Name string `departure:"own"` // subject of a timer that is not for a chat
}

func timerKey(kind TimerKind, chat uint64) key { return key("").word(string(kind)).num(chat) }
func (timer *Timer) table() Table              { return "due" }
func (timer *Timer) key() key                  { return timerKey(timer.Kind, timer.Chat) + key(timer.Name) }

func (timer *Timer) entries() []IndexEntry {
	return []IndexEntry{{byTime, string(key("").num(uint64(timer.At)))}}
}

// NextTimer returns up to limit timers, earliest first.
func NextTimer(src ReadTx, limit int) []Timer {
	found := scan[Timer](src, Range{Index: byTime, Limit: limit})
	out := make([]Timer, len(found))
	for i, timer := range found {
		out[i] = *timer
	}
	return out
}

// startTimer sets a timer. A chat has at most one of each kind.
func (s *state) startTimer(kind TimerKind, chat uint64, after time.Duration) {
	put(s, &Timer{Kind: kind, Chat: chat, At: s.now.Add(after)})
}

// hasTimer reports whether a chat's timer is set.
func hasTimer(src ReadTx, kind TimerKind, chat uint64) bool {
	return load[Timer](src, timerKey(kind, chat)) != nil
}

func (s *state) stopTimers(chat uint64, kinds ...TimerKind) {
	for _, k := range kinds {
		remove(s, &Timer{Kind: k, Chat: chat})
	}
}

// FireTimer runs a timer if it is still set to the same time.
type FireTimer struct{ Timer Timer }

func (x *FireTimer) apply(s *state) (Result, error) {
	timer := get[Timer](s, x.Timer.key())
	if timer == nil || timer.At != x.Timer.At || timer.At > s.now {
		return Result{}, nil
	}

	remove(s, timer)
	switch timer.Kind {
	case TimerDuty:
		defer s.updateUnattended() // one of their departments may have closed, and not the other
		return s.dutyDue(timer.Name, timer.At), nil
	case TimerStaffReconnect:
		s.updateUnattended()
		return Result{}, nil
	case TimerDeviceWake:
		return s.wakeDue(timer.Name), nil
	case TimerMissedList:
		return s.missedListDue(timer.Name), nil
	case TimerReplies:
		s.checkReplies(timer.Name)
		return Result{}, nil
	case TimerRota:
		return s.rotaDue(timer.Name, timer.At), nil
	case TimerOutage:
		return s.outageDue(timer.Name), nil
	case TimerStaffNoticeEnd:
		return s.staffNoticeEndDue(timer.Name), nil
	case TimerSnooze:
		return s.snoozeDue(timer.Name), nil
	case TimerFAQReview:
		s.faqReviewDue()
		return Result{}, nil
	case TimerProfileReview:
		return s.profileReviewDue(timer.Name), nil
	case TimerTickets: // only in the tail that Migrate applies
		s.migrateTicketBatch()
		return Result{}, nil
	}

	chat := get[Chat](s, chatKey(timer.Chat))
	if chat == nil {
		return Result{}, nil
	}

	switch timer.Kind {
	case TimerRing:
		return s.escalate(chat), nil
	case TimerRingAck:
		return s.ringUnacknowledged(chat), nil
	case TimerSilent:
		return s.silenceDue(chat), nil
	case TimerPromise:
		return s.promiseDue(chat), nil
	case TimerPurge:
		return s.purge(chat), nil
	case TimerWrapUp:
		return s.abandonWrapUp(chat), nil
	case TimerPatronGone:
		return s.patronGone(chat, ValueSilent), nil
	case TimerTransfer:
		return s.endOffer(chat, TransferLapsed, ""), nil
	case TimerGrace:
		return s.announceOperatorLost(chat), nil
	case TimerAddress:
		return s.addressOverdue(chat), nil
	case TimerAnswer:
		return s.mailAnswer(chat), nil
	case TimerRering:
		return s.requeueLostOperator(chat), nil
	case TimerHelp, TimerHelpAll, TimerHelpReport:
		return s.helpDue(timer.Kind, chat), nil
	}

	return Result{}, nil
}
