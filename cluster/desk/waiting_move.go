// SPDX-License-Identifier: Apache-2.0

package desk

import "slices"

// TicketTookOver is the Value of the TicketChanged event when the patron of a chat begins to wait in a ticket that the chat had already.
// The patron is among its audience if they have just been promised an e-mail.
const TicketTookOver = "took-over"

// What a system entry says about why the patron of a chat doesn't wait in its ticket any more. Ref is the chat.
const (
	backInChat    = "back-in-chat"
	chatDismissed = "chat-dismissed"
)

// moves notes that the command has changed where the patron of a chat may wait.
func (s *state) moves(chat *Chat) {
	if s.meta.Level >= level5 && !slices.Contains(s.moved, chat.Number) {
		s.moved = append(s.moved, chat.Number)
	}
}

// moveWaits puts those patrons into their places. It runs after the command, so that it sees the outcome and none of the steps between.
func (s *state) moveWaits() {
	for i := 0; i < len(s.moved); i++ {
		if chat := get[Chat](s, chatKey(s.moved[i])); chat != nil {
			s.moveWait(chat)
			s.freeHelpers(chat)
		}
	}
}

func (s *state) moveWait(chat *Chat) {
	_, over := chat.ended()
	if over && chat.State != Dismissed && (chat.FollowUp == InTicket || chat.FollowUp == Nowhere) {
		return
	}
	if chat.FollowUp == InTicket {
		s.takeFromTicket(chat)
	}
	chat.FollowUp = ""
	if over {
		s.followUp(chat)
	}
	put(s, chat)
}

// followUp has the patron of a chat that has ended wait in its ticket or, without an address, among the missed chats. The desk makes no
// ticket from a chat that isn't to be kept: the ticket would keep it.
func (s *state) followUp(chat *Chat) {
	x := lastExchange(s.tx, chat)
	if !s.leftWaiting(chat, x) {
		return
	}
	t := s.ownTicket(chat)
	if chat.Masked || t == nil && (chat.Email == "" || chat.NoStore) {
		if chat.State == Closed {
			chat.FollowUp, chat.Since, chat.Queued = InMissed, x.since, x.since
		}
		return
	}
	chat.FollowUp = InTicket
	put(s, chat)
	if t != nil {
		s.giveToTicket(chat, t, x, false)
		return
	}
	t = s.newTicketFrom(chat, "", "", "")
	t.Unread = 1
	put(s, t)
	// Somebody who was answered may only have said thank you, and somebody in danger needs a person, not a form letter.
	if chat.State == Missed && s.urgent(chat.Number) == nil {
		s.acknowledge(t, t.Email, acksByForm, acksByForm)
	}
}

// ownTicket loads the ticket that was made from a chat, whatever it was merged into; nil if there is none, or nothing is left of it.
func (s *state) ownTicket(chat *Chat) *Ticket {
	t := ticketOf(s.tx, chat.Number)
	if t == nil || t.Masked() {
		return nil
	}
	return s.loadTicket(t.Number)
}

// giveToTicket has the patron of a chat wait in the ticket that it has already. What they have written since becomes a message there.
// Unless they are promised an e-mail, that is only because the chat has ended.
func (s *state) giveToTicket(chat *Chat, t *Ticket, x exchange, promise bool) {
	on := s.resolveTicket(t.Number)
	if on == nil {
		return
	}
	w := t.requesterWait()
	alone := w == nil || w.InChat
	if w == nil {
		on.Unread++
	}
	s.addWords(chat, t, x)
	s.waitInTicket(chat, t, x, alone && !promise)
	s.emitTicket(t, Event{Kind: TicketChanged, Chat: chat.Number, Staff: s.staffActor(), Value: TicketTookOver, Audience: Audience{Patron: promise}})
}

// addWords adds what the patron of a chat has no answer to as an entry of its ticket, unless an entry stands for it already.
func (s *state) addWords(chat *Chat, t *Ticket, x exchange) {
	there := entryLinesOf(s.tx, chat.Number)
	m := &entryLines{Chat: chat.Number, Ticket: t.Number, Entry: t.Entries + 1}
	var words []*Line
	for _, l := range slices.Backward(x.words) {
		if l.Line > 1 && !there.has(l) {
			m.Lines, words = append(m.Lines, l.Line), append(words, l)
		}
	}
	if len(words) == 0 {
		return
	}
	e := TicketEntry{Kind: EntryPublic, From: FromPatron, Ref: chat.Number}
	if chat.NoStore { // its lines will be gone
		e.Text = CutBytes(textOf(words), MaxBody)
	}
	put(s, m)
	s.noticeStaff(t, StaffReplied, s.addEntry(t, e).Entry)
}

// waitInTicket has the patron of a chat wait in its ticket: since their last word if they have it, and else from now on. With inChat
// the wait returns to the chat if that goes on.
func (s *state) waitInTicket(chat *Chat, t *Ticket, x exchange, inChat bool) {
	since := s.now
	if x.waits || chat.State == Missed {
		since = x.since
	}
	t.wait(Wait{Entry: t.Entries, Last: s.meta.Seq, Since: since})
	t.requesterWait().InChat = inChat
	t.Updated = s.now
	put(s, t)
	if on := s.resolveTicket(t.Number); on != nil {
		s.libraryTurn(on)
	}
	s.updateState(t)
}

// beginTicket has a ticket that was just made from a chat take over from it. The desk's own closes if the patron comes back.
func (s *state) beginTicket(chat *Chat, t *Ticket) {
	x := lastExchange(s.tx, chat)
	if chat.NoStore { // otherwise the ticket shows the whole chat
		s.addWords(chat, t, x)
	}
	if t.promised() {
		s.settleWait(chat)
	} else {
		s.leaveAs(t, TicketClosed)
	}
	s.waitInTicket(chat, t, x, !t.promised())
}

// promiseMail promises the patron of a chat an answer in the ticket that it has already, if that only stood in so far. With answer, staff are
// about to write one there, which also covers what the patron has asked since.
func (s *state) promiseMail(chat *Chat, answer bool) {
	if s.meta.Level < level5 {
		return
	}
	t, x := s.ownTicket(chat), lastExchange(s.tx, chat)
	if t == nil || t.promised() && !(answer && x.waits && chat.FollowUp != InTicket) {
		return
	}
	if !t.promised() {
		t.StandsIn, t.By = false, s.staffActor()
		s.leaveAs(t, TicketOpen)
	}
	s.giveToTicket(chat, t, x, true)
	s.settleWait(chat)
}

// settleWait records that nothing which the patron has written so far waits in their chat any more.
func (s *state) settleWait(chat *Chat) {
	if s.meta.Level < level5 {
		return
	}
	chat.Settled = chat.PatronSeq
	if chat.FollowUp == InMissed {
		chat.FollowUp = ""
	}
	s.restartSilence(chat)
	put(s, chat)
}

// takeFromTicket ends a wait in the ticket because the chat goes on, or needs no follow-up. If staff have promised an e-mail or have dealt
// with the ticket, or the patron has written there, the ticket keeps what was asked so far.
func (s *state) takeFromTicket(chat *Chat) {
	t := s.ownTicket(chat)
	if t == nil {
		return
	}
	if w := t.requesterWait(); w == nil || !w.InChat {
		chat.Settled = s.meta.Seq - uint64(len(s.events)) // not the line with which they are back
		return
	}
	t.Waiting = slices.DeleteFunc(slices.Clone(t.Waiting), func(w Wait) bool { return w.InChat })
	put(s, t)
	if on := s.resolveTicket(t.Number); on != nil && !s.somebodyWaits(on) {
		on.markAnswered()
		s.endPostponement(on)
		if !on.promised() {
			s.leaveAs(on, TicketClosed)
		}
	}
	what := backInChat
	if chat.State == Dismissed {
		what = chatDismissed
	}
	s.addSystemEntry(t, what, "", chat.Number)
}
