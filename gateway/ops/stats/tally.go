// SPDX-License-Identifier: Apache-2.0

package stats

import (
	"time"

	"refdesk/cluster/desk"
)

// Tally holds the statistics of a group of questions.
type Tally struct {
	Questions int
	Tickets   int // including follow-ups

	chats, missed, invited int
	openTickets            int
	ratings, stars         int

	waits, durations, firstReplies, ticketAges []time.Duration

	live, imported claims
}

// claims counts chats by how their wait ended.
type claims struct{ inTime, late, missed, unknown int }

func (t *Tally) add(q *desk.QuestionStats, target time.Duration, now desk.Time) {
	if !q.FollowUp {
		t.Questions++
	}
	if q.Chat != nil {
		t.addChat(q.Chat, target)
	}
	if q.Ticket != nil {
		t.addTicket(q.Ticket, now)
	}
}

func (t *Tally) addChat(chat *desk.ChatStats, target time.Duration) {
	t.chats++
	if chat.Invited {
		t.invited++
	}
	if chat.Score != 0 {
		t.ratings++
		t.stars += int(chat.Score)
	}
	if chat.HasWait() {
		t.waits = append(t.waits, chat.Wait)
	}
	if chat.Duration > 0 {
		t.durations = append(t.durations, chat.Duration)
	}

	outcome := &t.live
	if chat.Imported {
		outcome = &t.imported
	}

	switch {
	case chat.Missed:
		t.missed++
		outcome.missed++
	case !chat.Claimed:
	case !chat.HasWait():
		outcome.unknown++
	case chat.Wait <= target:
		outcome.inTime++
	default:
		outcome.late++
	}
}

func (t *Tally) addTicket(ticket *desk.TicketStats, now desk.Time) {
	t.Tickets++
	if ticket.FirstReply > 0 {
		t.firstReplies = append(t.firstReplies, ticket.FirstReply)
	}

	if ticket.ClosedAt == 0 {
		t.openTickets++
	}
	if ticket.HasTimeOpen() {
		t.ticketAges = append(t.ticketAges, ticket.TimeOpen(now))
	}
}

// UnknownWaits returns the number of imported chats that were claimed but have no wait time.
func (t *Tally) UnknownWaits() int { return t.imported.unknown }

// withinTarget returns the share of claimed and missed chats that were claimed in time. If most
// imported chats lack a wait time, all are left out, because only the missed ones would count.
func (t *Tally) withinTarget() Value {
	inTime := t.live.inTime
	all := t.live.inTime + t.live.late + t.live.missed
	if timed := t.imported.inTime + t.imported.late; timed >= t.imported.unknown {
		inTime += t.imported.inTime
		all += timed + t.imported.missed
	}

	if all == 0 {
		return Value{}
	}
	return Value{percent, inTime * 100 / all} // rounded down, so that 79.6 does not read as a met target
}

func (t *Tally) meanRating() Value {
	if t.ratings == 0 {
		return Value{}
	}
	return Value{tenths, (t.stars*10 + t.ratings/2) / t.ratings}
}
