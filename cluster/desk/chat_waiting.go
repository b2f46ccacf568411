// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"cmp"
	"iter"
	"slices"
	"strings"
	"time"
)

// Invariant: a patron whose last message is unanswered waits in exactly one place that on-duty
// staff can see. The wait runs from that message until a reply reaches them or is declared
// unnecessary. This file computes a chat's wait, chat_waiting_move.go moves it between places, and
// ticket_wait.go tracks waits in tickets.
//
//   - While a chat is open, its patron waits in the queue or with its owner.
//   - When it ends, they wait in its ticket if their address is known, and otherwise on the missed
//     list. A NoStore chat gets a ticket only on request.
//   - Closing a chat that staff have written in means that no reply is needed, unless an email or a
//     ticket was promised, or staff's last message was a holding reply.
//   - A holding reply ("One moment, please") is not an answer. It starts a wait if there is none.
//   - A reply to a patron who left without an answer counts once they return or it can be emailed.
//   - A message that is not emailed because the patron may be in danger leaves them waiting
//     (chat_withheld.go).
//   - A hand-over, a failed transfer or a promised wait makes an answer owed, whatever was written
//     before (Chat.Owed).
//   - Any other chat that ends without staff closing it waits for its owner's decision
//     (chat_wrap_up.go). The text of a message can select a list, but never takes a chat off all.
//   - A ticket that staff create from a chat takes over the patron's questions so far.

// WaitChannel is where a patron waits for a reply.
type WaitChannel string

// The values of WaitChannel.
const (
	WaitInQueue      WaitChannel = "queue"
	WaitWithAssignee WaitChannel = "owner"
	WaitInMissedList WaitChannel = "missed"
	WaitInTicket     WaitChannel = "ticket"
	WaitInWrapUp     WaitChannel = "wrap-up" // only as Chat.FollowUp: the owner decides whether they still wait
	WaitNowhere      WaitChannel = "nowhere" // only as Chat.FollowUp: the patron has said that they need no answer
)

// Waiter describes where a chat's patron waits for a reply. It is zero if they aren't waiting, or
// if the chat's ticket has taken over.
type Waiter struct {
	Channel WaitChannel
	Since   Time
	For     string // account; "" = any staff of the department
}

// waiterOf returns where a chat's patron waits. After a transfer they wait for the new owner even
// if the old one wrote last, since that message may only have announced the transfer.
func waiterOf(src ReadTx, chat *Chat) Waiter {
	switch chat.List() {
	case Waiting:
		return Waiter{Channel: WaitInQueue, Since: chat.Since}
	case Missed:
		return Waiter{Channel: WaitInMissedList, Since: chat.Since}
	case Claimed:
		x := lastExchange(src, chat)
		transferred := x.answer != nil && x.answer.By != chat.Owner && x.answer.At <= chat.ClaimedAt
		owed := chat.Owed && chat.Promise.Until == 0 // a promise has a countdown of its own
		if x.unanswered(chat) || transferred || owed || chat.Unreachable() {
			return Waiter{Channel: WaitWithAssignee, Since: x.since, For: chat.Owner}
		}
	}
	return Waiter{}
}

// Waiter returns where the patron of a chat waits for an answer.
func (r Reader) Waiter(chat *Chat) Waiter { return waiterOf(r.src, chat) }

// restartWait restarts the wait when a chat changes owner. Unanswered and urgent chats keep their
// wait, and so their queue position. The caller stores the chat.
func (s *state) restartWait(chat *Chat) {
	if chat.Unreachable() { // no reply has reached them
		return
	}
	if !lastExchange(s.tx, chat).unanswered(chat) && s.urgent(chat.Number) == nil {
		chat.Since = s.now
	}
}

// waitTime returns how long the patron of a chat has waited for an answer by now.
func (s *state) waitTime(chat *Chat) time.Duration {
	w := waiterOf(s.tx, chat)
	if w.Since == 0 {
		return 0
	}
	return max(0, s.now.Sub(w.Since))
}

// LongestWait compares two values of Waiter.Since, to sort chats: the longest waiting first, and
// last those whose patrons don't wait.
func LongestWait(a, b Time) int {
	if (a == 0) != (b == 0) {
		return cmp.Compare(b, a)
	}
	return cmp.Compare(a, b)
}

// List returns the list that a chat is on: that of its State, unless FollowUp overrides it for an
// ended chat.
func (c *Chat) List() ChatState {
	switch {
	case c.FollowUp == WaitInMissedList:
		return Missed
	case c.FollowUp == WaitInTicket && c.State == Missed:
		return Ticketed
	case c.FollowUp == WaitNowhere && c.State == Missed:
		return Dismissed
	}
	return c.State
}

// leftWaiting reports whether the patron of a chat that has just ended still waits for an answer.
func (s *state) leftWaiting(chat *Chat, x exchange) bool {
	switch {
	case chat.Practice() || chat.CloseReason == EndedBanned:
		return false
	case chat.State != Closed:
		return chat.State == Missed
	case chat.Masked:
		return false
	case chat.Owed || chat.Unreachable() || s.owesTicket(chat) || s.awaitsWithheldMessage(chat):
		return true
	case !x.waits:
		return false
	}

	// After a reply, the patron's last message is often only a thank-you, so it is left to wrap-up
	// unless it looks like a question.
	unhandled := chat.ClosedBy == "" && x.hasQuestionMark()
	return unhandled || !chat.Answered || x.holding || chat.OutOfReach || s.promisedMail(chat) ||
		get[PendingTicket](s, chatKey(chat.Number)) != nil
}

// Unreachable reports whether staff are following up with a patron who cannot get their replies:
// the patron has not returned to the chat, and their email address is unknown or must not be used.
func (c *Chat) Unreachable() bool { return c.OutOfReach && (c.Email == "" || c.MailWithheld) }

// markOutOfReach sets Chat.OutOfReach, unless the patron is connected. The caller stores the chat.
func (s *state) markOutOfReach(chat *Chat) {
	chat.OutOfReach = len(chat.Attached) == 0 && !chat.Practice()
	chat.MailWithheld = chat.OutOfReach && withholdsMail(s.tx, chat)
}

// markReached records that the widget delivers replies again. The caller stores the chat.
func (s *state) markReached(chat *Chat) {
	if chat.OutOfReach && chat.FollowUp == WaitInMissedList && !lastExchange(s.tx, chat).waits {
		s.markWaitMoved(chat)
	}
	chat.OutOfReach = false
}

// owesTicket reports whether a chat's patron was promised a ticket that still lacks an address.
func (s *state) owesTicket(chat *Chat) bool {
	p := get[PendingTicket](s, chatKey(chat.Number))
	return p != nil && !p.Waived
}

// promised reports whether a chat's patron expects a reply from this ticket, because staff created
// or answered it or the patron requested it. Otherwise it is only a placeholder while they are
// away, or quiet.
func (t *Ticket) promised() bool { return !t.Quiet && (!t.StandsIn || t.AnsweredAt != 0) }

// PromisedTicket returns the ticket from which the patron of a chat expects an answer, or NotFound.
func (r Reader) PromisedTicket(chat uint64) (*Ticket, error) {
	if t := ticketOf(r.src, chat); t == nil || !t.promised() {
		return nil, refuseField(NotFound, FieldTicket)
	}
	return r.TicketOf(chat)
}

// promisedMail reports whether a chat's patron expects a reply by email.
func (s *state) promisedMail(chat *Chat) bool {
	t := ticketOf(s.tx, chat.Number)
	return t != nil && t.promised()
}

// answered reports whether staff have written to a chat's patron, or answer the question by mail.
// Such a chat doesn't count as missed.
func (s *state) answered(chat *Chat) bool {
	return chat.Answered || s.promisedMail(chat)
}

// exchange summarises the latest messages between a patron and staff. Only text counts as a reply: a
// holding reply, file, note, promise or system message leaves the patron waiting.
type exchange struct {
	waits   bool           // the patron's last message is unanswered, or they were asked to wait
	holding bool           // staff's last message is a holding reply
	since   Time           // start of the patron's latest run of messages
	pending []*ChatMessage // patron's messages since the last reply, newest first
	answer  *ChatMessage   // the last reply, or nil
	writer  string         // account that last sent text or a file; "" = none
	open    bool           // the patron wrote after writer did
}

// unanswered reports whether the patron is still owed a reply. Text from before a lapsed promise
// does not count as one.
func (x exchange) unanswered(chat *Chat) bool {
	return x.waits || (x.answer != nil && x.answer.At < chat.Lapsed)
}

// hasQuestionMark reports whether one of the patron's unanswered messages contains a question mark.
func (x exchange) hasQuestionMark() bool {
	return slices.ContainsFunc(x.pending, func(m *ChatMessage) bool { return strings.ContainsAny(m.Text, "?¿？؟") })
}

// chatMessagePageSize is how many messages messagesBack reads at once. Most exchanges are shorter.
const chatMessagePageSize = 16

// maxExchangeMessages is how many messages lastExchange looks at.
const maxExchangeMessages = 12 * chatMessagePageSize

// messagesBack yields the messages of a chat, newest first.
func messagesBack(src ReadTx, chat uint64) iter.Seq[*ChatMessage] {
	return each[ChatMessage](src, Range{Prefix: string(chatKey(chat)), Limit: chatMessagePageSize, Desc: true})
}

// lastExchange reads a chat backwards to the start of the patron's latest run of messages.
func lastExchange(src ReadTx, chat *Chat) (x exchange) {
	n := 0
	for m := range messagesBack(src, chat.Number) {
		n++
		if x.add(m, chat.Settled) || n == maxExchangeMessages {
			break
		}
	}

	x.since = max(x.since, chat.Since)
	if !chat.Answered && chat.Settled == 0 {
		x.since = chat.Since
	}
	return x
}

// add processes the next older message, and reports whether the exchange is complete. settled is
// Chat.Settled.
func (x *exchange) add(m *ChatMessage, settled uint64) (done bool) {
	switch {
	case m.Kind == NoteMessage || m.From == FromSystem:
	case m.From == FromPatron && m.Seq <= settled && x.since != 0:
		return true
	case m.From == FromPatron:
		x.since = m.At
		x.open = x.open || x.writer == ""
		if x.answer == nil && m.Seq > settled {
			x.waits = true
			x.pending = append(x.pending, m)
		}
	case m.Holding && m.Text != redactedMask && x.answer == nil && m.Seq > settled:
		x.holding = x.holding || x.writer == ""
		x.writer = cmp.Or(x.writer, m.By)
		x.waits = true
		x.since = m.At
	default:
		x.writer = cmp.Or(x.writer, m.By)
		if m.answers() {
			x.answer = cmp.Or(x.answer, m)
			return x.since != 0
		}
	}
	return false
}

// answers reports whether a message answers the patron: text by staff that wasn't withdrawn and isn't
// a holding reply.
func (m *ChatMessage) answers() bool {
	return m.From == FromStaff && m.Kind == TextMessage && m.Text != redactedMask && !m.Holding
}

// firstUnanswered returns the first message that has no answer; nil if there is none.
func (x *exchange) firstUnanswered() *ChatMessage {
	if len(x.pending) == 0 {
		return nil
	}
	return x.pending[len(x.pending)-1]
}
