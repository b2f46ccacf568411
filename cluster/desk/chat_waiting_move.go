// SPDX-License-Identifier: Apache-2.0

package desk

import "slices"

// TicketTookOver is the Value of a TicketChanged event when a chat's wait moves to its existing
// ticket. The audience includes the patron if they were just promised an email.
const TicketTookOver = "took-over"

// Values of TicketEntry.What that record why a chat's wait left its ticket. Ref is the chat.
const (
	backInChat    = "back-in-chat"
	chatDismissed = "chat-dismissed"
)

// markWaitMoved marks a chat for moveWaits, because the command may have changed where its patron waits.
func (s *state) markWaitMoved(chat *Chat) {
	if !slices.Contains(s.movedChats, chat.Number) {
		s.movedChats = append(s.movedChats, chat.Number)
	}
}

// moveWaits updates the waits of the marked chats. It runs after the command, so that it sees only
// the final state.
func (s *state) moveWaits() {
	for i := 0; i < len(s.movedChats); i++ {
		if chat := get[Chat](s, chatKey(s.movedChats[i])); chat != nil {
			s.moveWait(chat)
			s.freeHelpers(chat)
		}
	}

	for _, account := range s.leavers {
		for _, chat := range chatsToWrapUp(s.tx, account) {
			s.abandonWrapUp(chat)
		}
	}
}

func (s *state) moveWait(chat *Chat) {
	_, over := chat.ended()
	if over && chat.State != Dismissed && (chat.FollowUp == WaitInTicket || chat.FollowUp == WaitNowhere) {
		return
	}
	if chat.FollowUp == WaitInTicket {
		s.takeFromTicket(chat)
	}

	s.leaveWrapUp(chat)
	chat.FollowUp = ""
	chat.Undecided = chat.Undecided && chat.State == Closed
	if over {
		s.followUp(chat)
		s.resumePurge(chat)
	}
	put(s, chat)
}

// resumePurge restarts the purge timer of an ended NoStore chat if it expired while the chat was on
// the missed list.
func (s *state) resumePurge(chat *Chat) {
	if chat.NoStore && !chat.Masked && !hasTimer(s.tx, TimerPurge, chat.Number) {
		s.startTimer(TimerPurge, chat.Number, s.timeout(TimeoutResumable))
	}
}

// followUp moves an ended chat's wait to its ticket or, without an email address, to the missed
// list. It creates no ticket for a NoStore chat, because the ticket would store its text, and none for a
// withheld message, because staff have yet to choose email.
func (s *state) followUp(chat *Chat) {
	x := lastExchange(s.tx, chat)
	if !s.leftWaiting(chat, x) {
		s.startWrapUp(chat)
		return
	}

	t := s.ownTicket(chat)
	withheld := chat.State == Closed && s.awaitsWithheldMessage(chat)
	if chat.Masked || (t == nil && (chat.Email == "" || chat.NoStore || withheld)) {
		if chat.State == Closed {
			chat.FollowUp = WaitInMissedList
			chat.Since = x.since
			chat.Queued = x.since
		}
		return
	}

	chat.FollowUp = WaitInTicket
	put(s, chat)
	if t != nil {
		s.giveToTicket(chat, t, x, false)
		return
	}

	t = s.newTicketFrom(chat, "", "", "")
	t.Unread = 1
	put(s, t)

	// Don't acknowledge an answered chat, whose last message may be just a thank-you, or an urgent
	// one, whose patron needs a personal reply.
	if chat.State == Missed && s.urgent(chat.Number) == nil {
		s.acknowledge(t, t.Email, formAcksPerDay, formAcksPerDay)
	}
}

// ownTicket loads the ticket created from a chat, without following merges. It returns nil if there
// is none or it is masked.
func (s *state) ownTicket(chat *Chat) *Ticket {
	t := ticketOf(s.tx, chat.Number)
	if t == nil || t.Masked() {
		return nil
	}
	return s.loadTicket(t.Number)
}

// giveToTicket moves a chat's wait to its existing ticket, and adds the unanswered messages as an
// entry. Unless promise is set, the wait can move back if the chat resumes.
func (s *state) giveToTicket(chat *Chat, t *Ticket, x exchange, promise bool) {
	root := s.resolveTicket(t.Number)
	if root == nil {
		return
	}

	w := t.requesterWait()
	alone := w == nil || w.InChat
	if w == nil {
		root.Unread++
	}

	s.addUnansweredMessages(chat, t, x)
	s.waitInTicket(chat, t, x, alone && !promise)
	s.emitTicket(t, Event{
		Kind:     TicketChanged,
		Chat:     chat.Number,
		Staff:    s.staffActor(),
		Value:    TicketTookOver,
		Audience: Audience{Patron: promise},
	})
}

// addUnansweredMessages adds a ticket entry for the patron's unanswered messages that no entry covers yet.
func (s *state) addUnansweredMessages(chat *Chat, t *Ticket, x exchange) {
	existing := entryMessagesOf(s.tx, chat.Number)
	m := &entryMessages{Chat: chat.Number, Ticket: t.Number, Entry: t.Entries + 1}
	var messages []*ChatMessage
	for _, l := range slices.Backward(x.pending) {
		if l.Number > 1 && !existing.has(l) {
			m.Messages = append(m.Messages, l.Number)
			messages = append(messages, l)
		}
	}

	if len(messages) == 0 {
		return
	}

	e := TicketEntry{Kind: EntryPublic, From: FromPatron, Ref: chat.Number}
	if chat.NoStore { // its messages will be purged
		e.Text = CutBytes(bodyOf(messages), MaxBody)
	}

	put(s, m)
	s.notifyAssignee(t, StaffReplied, s.addEntry(t, e).Entry)
}

// waitInTicket starts the requester's wait in a chat's ticket, from their unanswered message or
// else from now. If inChat is set, the wait moves back if the chat resumes.
func (s *state) waitInTicket(chat *Chat, t *Ticket, x exchange, inChat bool) {
	since := s.now
	if x.waits || chat.State == Missed {
		since = x.since
	}

	t.addWait(ReplyWait{Entry: t.Entries, Last: s.meta.Seq, Since: since})
	t.requesterWait().InChat = inChat
	t.Updated = s.now
	put(s, t)
	if root := s.resolveTicket(t.Number); root != nil {
		s.returnToStaff(root)
	}
	s.updateState(t)
}

// beginTicket moves a chat's wait to its new ticket. A placeholder ticket closes if the patron
// returns.
func (s *state) beginTicket(chat *Chat, t *Ticket) {
	x := lastExchange(s.tx, chat)
	if chat.NoStore { // otherwise the ticket shows the whole chat
		s.addUnansweredMessages(chat, t, x)
	}

	if t.promised() {
		s.settleWait(chat)
	} else {
		s.setRestingState(t, TicketClosed)
	}
	s.waitInTicket(chat, t, x, !t.promised())
}

// promiseMail turns a chat's placeholder ticket into a promised one. If answer is set, staff are about
// to reply in the ticket, so the patron's newer messages move there too.
func (s *state) promiseMail(chat *Chat, answer bool) {
	t := s.ownTicket(chat)
	x := lastExchange(s.tx, chat)
	hasNewLines := answer && x.waits && chat.FollowUp != WaitInTicket
	if t == nil || (t.promised() && !hasNewLines && !chat.awaitsFollowUp()) {
		return
	}

	if !t.promised() {
		t.StandsIn = false
		t.By = s.staffActor()
		s.setRestingState(t, TicketOpen)
	}

	s.giveToTicket(chat, t, x, true)
	s.settleWait(chat)
}

// awaitsFollowUp reports whether an ended chat is on the missed list or has to be wrapped up.
func (c *Chat) awaitsFollowUp() bool {
	return c.List() == Missed || c.FollowUp == WaitInWrapUp
}

// settleWait records that the patron's messages so far no longer need a reply in the chat.
func (s *state) settleWait(chat *Chat) {
	chat.Settled = s.meta.Seq // include holding replies
	chat.OutOfReach = false
	s.waivePendingTicket(chat)

	if chat.Undo.What == undoDismiss { // the chat has been followed up since
		chat.Undo = ChatUndo{}
	}

	chat.Owed = false
	chat.Undecided = false
	if chat.FollowUp == WaitInMissedList || chat.FollowUp == WaitInWrapUp {
		s.leaveWrapUp(chat)
		chat.FollowUp = ""
		s.resumePurge(chat)
	}

	s.restartSilence(chat)
	put(s, chat)
}

// takeFromTicket ends a wait in the ticket because the chat resumed or needs no follow-up. The
// ticket keeps the questions so far if staff have promised an email or handled it, or if the patron
// has written there.
func (s *state) takeFromTicket(chat *Chat) {
	t := s.ownTicket(chat)
	if t == nil {
		return
	}
	if w := t.requesterWait(); w == nil || !w.InChat {
		chat.Settled = s.meta.Seq - uint64(len(s.events)) // exclude the message that resumed the chat
		return
	}

	t.Waiting = slices.DeleteFunc(slices.Clone(t.Waiting), func(w ReplyWait) bool { return w.InChat })
	put(s, t)
	if root := s.resolveTicket(t.Number); root != nil && !s.hasWaits(root) {
		root.markAnswered()

		// Any other ticket may be snoozed or open for a reason unrelated to this chat.
		onlyPlaceholder := !root.promised() && len(root.Parts) == 0 && len(root.Forwards) == 0
		if onlyPlaceholder {
			s.endSnooze(root)
			if !root.promised() {
				s.setRestingState(root, TicketClosed)
			}
		}
	}

	what := backInChat
	if chat.State == Dismissed {
		what = chatDismissed
	}
	s.addSystemEntry(t, what, "", chat.Number)
}
