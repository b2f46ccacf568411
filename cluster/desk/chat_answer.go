// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"slices"
	"strings"
	"time"
)

// hasLeft reports whether the patron of a claimed chat has left: they ended it, or were away for
// TimeoutPatronGone. A connection that drops for a moment doesn't count.
func hasLeft(src ReadTx, chat *Chat) bool {
	return chat.State == Claimed && len(chat.Attached) == 0 && !hasTimer(src, TimerPatronGone, chat.Number)
}

// answerTicket returns the ticket in which a chat continues by email. It returns nil if there is
// none, or if it was merged into another patron's ticket.
func answerTicket(src ReadTx, chat *Chat) *Ticket {
	own := ticketOf(src, chat.Number)
	if own == nil {
		return nil
	}

	t := mergeRoot(src, own.Number)
	if t == nil || !t.HasParticipant(own.Email) {
		return nil
	}
	return t
}

// patronAddress returns the email address for replies to a chat's patron, or "" if none is known.
func patronAddress(src ReadTx, chat *Chat) string {
	own := ticketOf(src, chat.Number)
	switch {
	case own != nil && (lostAddress(src, own) || (chat.Email == "" && chat.hasRetired(own.Email))):
		return ""
	case answerTicket(src, chat) == nil:
		return chat.Email
	}
	return own.Email // in the merge target, the patron may only be on Cc
}

// patronReplyAddress is like patronAddress, but returns "" if the chat's messages are not emailed.
func patronReplyAddress(src ReadTx, chat *Chat) string {
	if withholdsMail(src, chat) || withholdsAutomaticMail(src, chat) {
		return ""
	}
	return patronAddress(src, chat)
}

// scheduleAnswerMail schedules an email with the unread messages of a patron who has left, if their
// address is known. Each new message restarts the TimeoutMailHold delay, so that all go in one email.
// A patron whose connection dropped gets TimeoutPatronGone to come back.
func (s *state) scheduleAnswerMail(chat *Chat) Result {
	if len(chat.Attached) > 0 || chat.Masked || hasTimer(s.tx, TimerPatronGone, chat.Number) {
		return Result{}
	}

	s.listWithheld(chat)

	to := patronReplyAddress(s.tx, chat)
	messages := s.unreadMessages(chat)
	if to == "" || len(messages) == 0 {
		return Result{}
	}

	held := hasTimer(s.tx, TimerAnswer, chat.Number)
	wait := s.timeout(TimeoutMailHold)
	if chat.State != Claimed && !chat.Left() {
		wait = max(wait, chat.Detached.Add(s.timeout(TimeoutPatronGone)).Sub(s.now))
	}

	s.startTimer(TimerAnswer, chat.Number, wait)

	// Staff are done with an ended chat, and need not hear that its patron has now closed the page.
	routine := chat.EndTime() != 0 && s.staffActor() == "" && s.writtenBeforeLeaving(chat, messages)
	if held || routine {
		return Result{}
	}

	return s.emitChat(chat, false, Event{
		Kind:  AnswerHeld,
		Staff: messages[len(messages)-1].By,
		N:     uint64(wait / time.Second),
	})
}

// mailIfPatronLeft schedules an email with the staff message just posted, if the patron has left. The
// caller stores the chat.
func (s *state) mailIfPatronLeft(chat *Chat) {
	if !hasLeft(s.tx, chat) {
		return
	}
	s.scheduleAnswerMail(chat)
	if hasTimer(s.tx, TimerAnswer, chat.Number) {
		s.recordUndo(chat, undoAnswer, nil)
	} else {
		s.emitWithheld(chat)
	}
}

// mailAnswer emails the patron's unread messages as a reply in the chat's ticket.
func (s *state) mailAnswer(chat *Chat) Result {
	messages := s.unreadMessages(chat)
	t := answerTicket(s.tx, chat)
	if len(chat.Attached) > 0 || chat.Masked || len(messages) == 0 || patronReplyAddress(s.tx, chat) == "" {
		return Result{}
	}

	var result Result
	switch {
	case t == nil && s.needsOnlyEmail(chat, messages):
		result = s.mailInQuietTicket(chat, messages)
	case t == nil:
		result = s.mailInNewTicket(chat, messages)
	default:
		result = s.mailInTicket(chat, s.resolveTicket(t.Number), messages)
	}

	if stopsChatReplies(s.tx, chat) {
		s.stopChatReply(result)
	}
	return result
}

// newAnswerTicket creates a chat's ticket, for emailing messages whose last author is by.
func (s *state) newAnswerTicket(chat *Chat, by string) *Ticket {
	t := s.newTicketFrom(chat, "", "", by)
	t.Acked = true // the reply doubles as the acknowledgement
	if chat.State == Claimed && chat.MissedAt == 0 {
		t.Missed = false // the chat was claimed in time
	}

	s.endMissed(chat, by)
	return t
}

// mailInNewTicket creates the chat's ticket and emails the messages in it. The patron waits there if
// the ticket replaces the chat on a list.
func (s *state) mailInNewTicket(chat *Chat, messages []*ChatMessage) Result {
	by := messages[len(messages)-1].By
	undecided := chat.Owed || chat.awaitsFollowUp() // creating the ticket resets both
	t := s.newAnswerTicket(chat, by)
	if !s.mayKeepTicket(by, t) {
		undecided = true // the author cannot set its status, so the department decides
	}

	return s.answerWithLines(chat, t, messages, TicketEntry{interim: undecided}, true)
}

// mailInTicket emails chat messages in the merge root t of a chat's existing ticket. They may only
// announce a later email, so they end no wait there.
func (s *state) mailInTicket(chat *Chat, t *Ticket, messages []*ChatMessage) (result Result) {
	e := TicketEntry{interim: true, Unseen: s.writtenBeforeLeaving(chat, messages)}
	staysClosed := chat.tracksDisplay() && t.LeftAs == TicketClosed && t.promised()

	switch {
	case t.Quiet:
		e.MayExpire = e.Unseen
		s.silently(func() { result = s.sendMessages(chat, t, messages, e) })
		return result.and(s.emitAnswerMailed(chat))
	case e.Unseen || staysClosed:
		return s.sendMessages(chat, t, messages, e)
	}

	keptOpen := t.LeftAs == TicketOpen // only staff may change that
	return s.answerWithLines(chat, t, messages, e, !keptOpen)
}

// answerWithLines is sendMessages for messages that count as a reply in the ticket. An unassigned
// ticket is assigned to the author of the last message. If setPending is true, it then waits for the
// patron.
func (s *state) answerWithLines(chat *Chat, t *Ticket, messages []*ChatMessage, e TicketEntry, setPending bool) Result {
	by := messages[len(messages)-1].By
	if t.Assignee == "" && s.mayKeepTicket(by, t) && !t.StaysOpenAfterReply(by) {
		s.assign(t, by, "")
	}

	t.markAnswered()
	if setPending {
		s.setRestingState(t, TicketPending)
	}

	return s.sendMessages(chat, t, messages, e)
}

// sendMessages completes e as the entry that shows the chat messages, adds it to the chat's ticket and
// emails it.
func (s *state) sendMessages(chat *Chat, t *Ticket, messages []*ChatMessage, e TicketEntry) Result {
	last := messages[len(messages)-1]
	e.By = last.By
	e.Ref = chat.Number
	e.Holding = last.Holding
	e.interim = e.interim || last.Holding
	if chat.NoStore { // the messages will be deleted
		e.Text = bodyOf(messages)
	}

	to := []string{patronReplyAddress(s.tx, chat)} // not the ticket's Cc list

	m := &entryMessages{Chat: chat.Number, Ticket: t.Number, Entry: t.Entries + 1}
	for _, l := range messages {
		m.Messages = append(m.Messages, l.Number)
	}
	put(s, m)

	result, _ := s.sendAnswer(t, e, to) // answerTicket checked that the patron is a participant
	return result
}

// undoHeldAnswer withdraws the actor's messages to a patron who has left, if they have not been
// emailed yet. They become the actor's HeldText, which can still be sent. Messages that have reached
// the patron's browser are withdrawn only if there are no others. It returns false if there is nothing
// to withdraw.
func (s *state) undoHeldAnswer(chat *Chat) (Result, bool) {
	if !hasTimer(s.tx, TimerAnswer, chat.Number) {
		return Result{}, false
	}

	me := s.env.Actor.ID
	all := s.unreadMessages(chat)
	own := slices.DeleteFunc(slices.Clone(all), func(m *ChatMessage) bool { return m.By != me })
	if len(own) == 0 {
		return Result{}, false
	}
	if i := slices.IndexFunc(own, func(m *ChatMessage) bool { return m.Seq > chat.Received }); i > 0 {
		own = own[i:]
	}

	held := &HeldText{Account: me, Chat: chat.Number, Text: textOf(own), At: s.now, Why: undoAnswer}
	if was := get[HeldText](s, held.key()); was != nil && s.now.Sub(was.At) <= s.timeout(TimeoutHeldText) {
		if was.Why != undoAnswer {
			s.displaceHeld(held) // it may never have been meant for the patron
		} else {
			held.Text = was.Text + "\n" + held.Text
		}
	}

	put(s, held)
	result := Result{Chat: chat.Number}
	for _, m := range own {
		result = result.and(s.redact(chat, m, redactedMask))
		s.redactFile(m, "")
	}

	if len(own) == len(all) {
		s.stopTimers(chat.Number, TimerAnswer)
	}
	if chat.State == Closed && chat.FollowUp == "" { // the patron's message may now be unanswered again
		s.markWaitMoved(chat)
	}
	return result.and(s.emitTo(me, Event{Kind: TextHeld, Chat: chat.Number, Staff: me, Value: undoAnswer})), true
}

// textOf joins the texts of messages with newlines.
func textOf(messages []*ChatMessage) string {
	texts := make([]string, len(messages))
	for i, m := range messages {
		texts[i] = m.Text
	}
	return strings.Join(texts, "\n")
}

// RepliesByMail reports whether the patron of a claimed chat has left, so that staff replies are
// emailed. to is the address, or "" if unknown. until is when the scheduled email will be sent, or
// 0 if there is none.
func (r Reader) RepliesByMail(number uint64) (left bool, to string, until Time, err error) {
	chat, err := r.Chat(number)
	if err != nil {
		return false, "", 0, err
	}

	until = loadOr(r.src, &Timer{Kind: TimerAnswer, Chat: number}).At
	if !hasLeft(r.src, chat) {
		return false, "", until, nil
	}
	return true, patronReplyAddress(r.src, chat), until, nil
}

// EmailedRecipients maps the number of each emailed message of a chat to its recipients. An email counts as
// sent once its text is final, unless it was cancelled or failed.
func (r Reader) EmailedRecipients(chat uint64) (map[uint64][]string, error) {
	if _, lines, err := r.chat(chat); !lines {
		return nil, err
	}

	all := entryMessagesOf(r.src, chat)
	out := map[uint64][]string{}
	for _, m := range all {
		e := load[TicketEntry](r.src, entryKey(m.Ticket, m.Entry))
		if e == nil || e.Purpose != MailAnswer {
			continue
		}
		if e.Mail == OutUndone || e.Mail == OutFailed || (e.Mail == OutToCompose && e.Text == "") {
			continue
		}
		for _, n := range m.Messages {
			out[n] = e.Recipients
		}
	}

	return out, nil
}
