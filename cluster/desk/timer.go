// SPDX-License-Identifier: Apache-2.0

package desk

import "time"

// DueKind is the type of a timer.
type DueKind string

// The kinds of timer.
const (
	DueRing     DueKind = "ring"     // next escalation step
	DueGone     DueKind = "gone"     // the patron has been away too long
	DueTransfer DueKind = "transfer" // an offered transfer lapses
	DueGrace    DueKind = "grace"    // tell the patron that the operator has lost their connection
	DueRering   DueKind = "rering"   // put the chat back into the queue
	DueAddress  DueKind = "address"  // give up waiting for an address for the chat's ticket
	DueAnswer   DueKind = "answer"   // email unread replies to a patron who has left

	DueRingAck    DueKind = "ring-ack"    // check whether a ring was received
	DueSilent     DueKind = "silent"      // next stage of the patron's silence
	DuePromise    DueKind = "promise"     // a promised wait is over
	DuePurge      DueKind = "purge"       // delete the lines of a chat that mustn't be stored
	DueWrapUp     DueKind = "wrap-up"     // stop waiting for the owner to wrap up a chat
	DueDuty       DueKind = "duty"        // a duty state may change; Name = account
	DueAbsent     DueKind = "absent"      // on-duty staff did not reconnect in time; Name = account
	DueWake       DueKind = "wake"        // a sleeping device must have woken for a ring; Name = account
	DueMissedList DueKind = "missed-list" // repeat the reminder of missed chats; Name = account
	DueRota       DueKind = "rota"        // the first shift of a department's rota begins; Name = department
	DueOutage     DueKind = "outage"      // an outage notice ends; Name = department

	DueStaffNoticeEnd DueKind = "staff-notice-end" // a notice for staff ends; Name = department

	DuePostponed DueKind = "postponed" // a snooze ends; Name = ticket number
	DueTickets   DueKind = "tickets"   // migrate the next batch of tickets from before level 4
	DueReplies   DueKind = "replies"   // the last reply of staff on a rota stops counting; Name = account

	DueCard      DueKind = "card"       // a library profile is due for review; Name = library ID
	DueFAQReview DueKind = "faq-review" // FAQs are due for review; Name = their ReviewDue

	DueHelp     DueKind = "help"      // no contact has answered the call for help in an urgent chat
	DueHelpAll  DueKind = "help-all"  // still unanswered: call all staff again
	DueHelpTold DueKind = "help-told" // tell the caller whom the call has reached
)

// Due is a timer. The leader proposes FireTimer when it is due, which does nothing if the timer was
// stopped in the meantime.
type Due struct {
	Kind DueKind
	Chat uint64
	At   Time
	Name string `departure:"own"` // subject of a timer that is not for a chat
}

func dueKey(kind DueKind, chat uint64) key { return key("").word(string(kind)).num(chat) }
func (d *Due) table() Table                { return "due" }
func (d *Due) key() key                    { return dueKey(d.Kind, d.Chat) + key(d.Name) }
func (d *Due) entries() []IndexEntry {
	return []IndexEntry{{byTime, string(key("").num(uint64(d.At)))}}
}

// NextDue returns up to limit timers, earliest first.
func NextDue(src ReadTx, limit int) []Due {
	found := scan[Due](src, Range{Index: byTime, Limit: limit})
	out := make([]Due, len(found))
	for i, d := range found {
		out[i] = *d
	}
	return out
}

// startTimer sets a timer. A chat has at most one of each kind.
func (s *state) startTimer(kind DueKind, chat uint64, after time.Duration) {
	put(s, &Due{Kind: kind, Chat: chat, At: s.now.Add(after)})
}

// hasTimer reports whether a chat's timer is set.
func hasTimer(src ReadTx, kind DueKind, chat uint64) bool {
	return load[Due](src, dueKey(kind, chat)) != nil
}

func (s *state) stopTimers(chat uint64, kinds ...DueKind) {
	for _, k := range kinds {
		remove(s, &Due{Kind: k, Chat: chat})
	}
}

// FireTimer runs a timer if it is still set to the same time.
type FireTimer struct{ Due Due }

func (x *FireTimer) apply(s *state) (Result, error) {
	d := get[Due](s, x.Due.key())
	if d == nil || d.At != x.Due.At || d.At > s.now {
		return Result{}, nil
	}

	remove(s, d)
	switch d.Kind {
	case DueDuty:
		defer s.updateUnattended() // one of their departments may have closed, and not the other
		return s.dutyDue(d.Name, d.At), nil
	case DueAbsent:
		s.updateUnattended()
		return Result{}, nil
	case DueWake:
		return s.wakeDue(d.Name), nil
	case DueMissedList:
		return s.missedListDue(d.Name), nil
	case DueReplies:
		s.checkReplies(d.Name)
		return Result{}, nil
	case DueRota:
		return s.rotaDue(d.Name, d.At), nil
	case DueOutage:
		return s.outageDue(d.Name), nil
	case DueStaffNoticeEnd:
		return s.staffNoticeEndDue(d.Name), nil
	case DuePostponed:
		return s.postponedDue(d.Name), nil
	case DueFAQReview:
		s.faqReviewDue()
		return Result{}, nil
	case DueCard:
		return s.cardDue(d.Name), nil
	case DueTickets:
		s.migrateTicketBatch()
		return Result{}, nil
	}

	chat := get[Chat](s, chatKey(d.Chat))
	if chat == nil {
		return Result{}, nil
	}

	switch d.Kind {
	case DueRing:
		return s.escalate(chat), nil
	case DueRingAck:
		return s.ringUnacknowledged(chat), nil
	case DueSilent:
		return s.silenceDue(chat), nil
	case DuePromise:
		return s.promiseDue(chat), nil
	case DuePurge:
		return s.purge(chat), nil
	case DueWrapUp:
		return s.abandonWrapUp(chat), nil
	case DueGone:
		return s.patronGone(chat, ValueSilent), nil
	case DueTransfer:
		return s.endOffer(chat, TransferLapsed, ""), nil
	case DueGrace:
		return s.announceOperatorLost(chat), nil
	case DueAddress:
		return s.addressOverdue(chat), nil
	case DueAnswer:
		return s.mailAnswer(chat), nil
	case DueRering:
		return s.requeueLostOperator(chat), nil
	case DueHelp, DueHelpAll, DueHelpTold:
		return s.helpDue(d.Kind, chat), nil
	}

	return Result{}, nil
}
