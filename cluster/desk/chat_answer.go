// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"slices"
	"strings"
	"time"
)

// maxUnread is how many of a chat's newest lines are searched for unread ones.
const maxUnread = 200

// hasLeft reports whether the patron of a claimed chat has left: they ended it, or were away for
// ClockGone. A connection that drops for a moment doesn't count.
func hasLeft(src Source, chat *Chat) bool {
	return chat.State == Claimed && len(chat.Attached) == 0 && !hasTimer(src, DueGone, chat.Number)
}

// answerTicket returns the ticket in which a chat continues by email. It returns nil if there is
// none, or if it was merged into another patron's ticket.
func answerTicket(src Source, chat *Chat) *Ticket {
	own := ticketOf(src, chat.Number)
	if own == nil {
		return nil
	}

	t := followMerges(src, own.Number)
	if t == nil || !t.HasParticipant(own.Email) {
		return nil
	}
	return t
}

// patronReplyAddress returns the email address for replies to a chat's patron, or "" if none is known
// or may be used.
func patronReplyAddress(src Source, chat *Chat) string {
	if withholdsMail(src, chat) {
		return ""
	}

	t := answerTicket(src, chat)
	if t == nil {
		return chat.Email
	}
	if !featureExplicitRecipients.enabledAt(FeatureLevel(src)) {
		return t.Email
	}
	return ticketOf(src, chat.Number).Email // in the merge target, the patron may only be on Cc
}

// unreadLines returns the staff lines that have reached the patron neither in the widget nor by email. A
// client that never acknowledges lines is assumed to have them once it has polled.
func (s *state) unreadLines(chat *Chat) []*Line {
	mailed := entryLinesOf(s.tx, chat.Number)
	var after uint64
	for _, m := range mailed {
		after = max(after, slices.Max(m.Lines))
	}

	polled := chat.Detached.Add(-s.timeout(ClockPoll))
	var out []*Line
	for _, l := range find[Line](s, Range{Prefix: string(chatKey(chat.Number)), Limit: maxUnread, Desc: true}) {
		fetched := chat.Received == 0 && l.At < polled && l.Seq == chat.receivable(l.Seq)
		if l.Line <= after || l.From == FromPatron || l.Seq <= chat.Received || fetched {
			break
		}
		if l.From == FromStaff && l.Kind != NoteLine && l.Text != redactedMask {
			out = append(out, l)
		}
	}

	slices.Reverse(out)
	return out
}

// scheduleAnswerMail schedules an email with the unread lines of a patron who has left, if their address is
// known. Each new line restarts the ClockMailHold delay, so that all go in one email. A patron
// whose connection dropped gets ClockGone to come back.
func (s *state) scheduleAnswerMail(chat *Chat) Reply {
	if !s.has(featureChatRepliesByMail) || len(chat.Attached) > 0 || chat.Masked || hasTimer(s.tx, DueGone, chat.Number) {
		return Reply{}
	}

	to := patronReplyAddress(s.tx, chat)
	lines := s.unreadLines(chat)
	if to == "" || len(lines) == 0 {
		return Reply{}
	}

	held := hasTimer(s.tx, DueAnswer, chat.Number)
	wait := s.timeout(ClockMailHold)
	if chat.State != Claimed && !chat.Left() {
		wait = max(wait, chat.Detached.Add(s.timeout(ClockGone)).Sub(s.now))
	}

	s.startTimer(DueAnswer, chat.Number, wait)
	if held {
		return Reply{}
	}

	return s.emitChat(chat, false, Event{
		Kind:  AnswerHeld,
		Staff: lines[len(lines)-1].By,
		N:     uint64(wait / time.Second),
	})
}

// mailIfPatronLeft schedules an email with the staff line just posted, if the patron has left. The caller
// stores the chat.
func (s *state) mailIfPatronLeft(chat *Chat) {
	if !hasLeft(s.tx, chat) || !s.has(featureChatRepliesByMail) {
		return
	}
	s.scheduleAnswerMail(chat)
	if hasTimer(s.tx, DueAnswer, chat.Number) {
		s.recordUndo(chat, undoAnswer, nil)
	}
}

// mailAnswer emails the patron's unread lines as a reply in the chat's ticket. An unassigned ticket
// is assigned to the author of the last line.
func (s *state) mailAnswer(chat *Chat) Reply {
	lines := s.unreadLines(chat)
	t := answerTicket(s.tx, chat)
	if len(chat.Attached) > 0 || chat.Masked || len(lines) == 0 || (t == nil && patronReplyAddress(s.tx, chat) == "") {
		return Reply{}
	}

	by := lines[len(lines)-1].By
	undecided := chat.Owed || s.awaitsFollowUp(chat) // creating the ticket resets both
	first := t == nil
	if first {
		t = s.newTicketFrom(chat, "", "", by)
		t.Acked = true // the reply doubles as the acknowledgement
		if chat.State == Claimed && chat.MissedAt == 0 && s.has(featureClaimedNotMissed) {
			t.Missed = false
		}
		if !s.mayKeepTicket(by, t) && s.has(featureUnownedReplyWaits) {
			undecided = true // the author cannot set its status, so the department decides
		}
		s.endMissed(chat, by)
	} else if t = s.resolveTicket(t.Number); t == nil {
		return Reply{}
	}

	if t.Assignee == "" && s.mayKeepTicket(by, t) && !t.StaysOpenAfterReply(by) {
		s.assign(t, by, "")
	}

	before := t.State
	t.markAnswered()
	keptOpen := s.has(featureWrapUp) && !first && t.LeftAs == TicketOpen // only staff may change that
	if !keptOpen {
		s.setRestingState(t, TicketPending)
	}

	e := TicketEntry{By: by, Ref: chat.Number}
	e.Holding = s.has(featureAnswerCheck) && lines[len(lines)-1].Holding
	to := t.Recipients()
	if s.has(featureExplicitRecipients) { // send only to the chat's patron, not to the ticket's Cc list
		to = []string{patronReplyAddress(s.tx, chat)}
	}

	// The chat lines may only announce a later email, so they don't end a wait in an existing
	// ticket. A new ticket also waits after a holding reply, or if it replaces the chat on a list.
	e.interim = (!first && s.has(featureSingleWait)) || lines[len(lines)-1].Holding || undecided
	m := &entryLines{Chat: chat.Number, Ticket: t.Number, Entry: t.Entries + 1}
	for _, l := range lines {
		m.Lines = append(m.Lines, l.Line)
	}

	if chat.NoStore { // the lines will be deleted
		e.Text = bodyOf(s.tx, lines)
	}

	put(s, m)
	reply, _ := s.sendAnswer(t, e, to) // answerTicket checked that the patron is a participant
	if stopsChatReplies(s.tx, chat) {
		s.stopChatReply(reply)
	}
	if before != t.State && !s.has(featureTicketWaits) {
		reply = reply.and(s.saveTicket(t, ValueState, string(t.State)))
	}
	return reply
}

// undoHeldAnswer withdraws the actor's lines to a patron who has left, if they have not been
// emailed yet. They become the actor's HeldText, which can still be sent. It returns false if there
// is nothing to withdraw.
func (s *state) undoHeldAnswer(chat *Chat) (Reply, bool) {
	if !s.has(featureChatRepliesByMail) || !hasTimer(s.tx, DueAnswer, chat.Number) {
		return Reply{}, false
	}

	me := s.env.Actor.ID
	all := s.unreadLines(chat)
	own := slices.DeleteFunc(slices.Clone(all), func(l *Line) bool { return l.By != me })
	if len(own) == 0 {
		return Reply{}, false
	}

	held := &HeldText{Account: me, Chat: chat.Number, Text: textOf(own), At: s.now, Why: undoAnswer}
	if was := get[HeldText](s, held.key()); was != nil && s.now.Sub(was.At) <= s.timeout(ClockHeld) {
		if s.has(featureEarlierHeld) && was.Why != undoAnswer {
			s.displaceHeld(held) // it may never have been meant for the patron
		} else {
			held.Text = was.Text + "\n" + held.Text
		}
	}

	put(s, held)
	reply := Reply{Chat: chat.Number}
	for _, l := range own {
		reply = reply.and(s.redact(chat, l, redactedMask))
		s.redactFile(l, "")
	}

	if len(own) == len(all) {
		s.stopTimers(chat.Number, DueAnswer)
	}
	if chat.State == Closed && chat.FollowUp == "" { // the patron's line may now be unanswered again
		s.markWaitMoved(chat)
	}
	return reply.and(s.emitTo(me, Event{Kind: TextHeld, Chat: chat.Number, Staff: me, Value: undoAnswer})), true
}

// textOf joins the texts of lines with newlines.
func textOf(lines []*Line) string {
	texts := make([]string, len(lines))
	for i, l := range lines {
		texts[i] = l.Text
	}
	return strings.Join(texts, "\n")
}

// RepliesByMail reports whether the patron of a claimed chat has left, so that staff replies are
// emailed. to is the address, or "" if unknown. until is when the scheduled email will be sent, or
// 0 if there is none.
func (r Reader) RepliesByMail(number uint64) (left bool, to string, until Time, err error) {
	chat, err := r.Chat(number)
	if err != nil || !featureChatRepliesByMail.enabledAt(FeatureLevel(r.src)) {
		return false, "", 0, err
	}

	until = loadOr(r.src, &Due{Kind: DueAnswer, Chat: number}).At
	if !hasLeft(r.src, chat) {
		return false, "", until, nil
	}
	return true, patronReplyAddress(r.src, chat), until, nil
}

// MailedTo maps the number of each emailed line of a chat to its recipients. An email counts as
// sent once its text is final, unless it was cancelled or failed.
func (r Reader) MailedTo(chat uint64) (map[uint64][]string, error) {
	if _, lines, err := r.chat(chat); !lines {
		return nil, err
	}

	all := entryLinesOf(r.src, chat)
	out := map[uint64][]string{}
	for _, m := range all {
		e := load[TicketEntry](r.src, entryKey(m.Ticket, m.Entry))
		if e == nil || e.Purpose != MailAnswer {
			continue
		}
		if e.Mail == OutUndone || e.Mail == OutFailed || (e.Mail == OutWanted && e.Text == "") {
			continue
		}
		for _, n := range m.Lines {
			out[n] = e.Recipients
		}
	}

	return out, nil
}
