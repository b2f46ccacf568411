// SPDX-License-Identifier: Apache-2.0

package console

import (
	"slices"
	"time"

	"refdesk/cluster/desk"
	"refdesk/gateway/stafftext"
)

// Which forward an input may be about follows from stored state, so the answer is the same after other
// commands, after a reconnection and on every node.

// emptyForwardTimeout is how long a forward counts as unsent while it has no draft.
const emptyForwardTimeout = time.Hour

// unsentForward returns the forward that text in a patron's window may be meant for, or nil. That is the
// sender's newest forward in the ticket, if it is unsent and has changed since they last wrote to the patron in
// that window.
func (cc *commandContext) unsentForward() *desk.Ticket {
	if cc.opts.TicketAddress == nil {
		return nil
	}

	host := cc.in.Conversation.Ticket
	if chat, _ := cc.chat(cc.in.Conversation.Chat); chat != nil {
		host = get(cc, func(r desk.Reader) uint64 { return r.TicketNumberOf(chat) })
	}

	forwards := cc.ownForwards(host)
	if len(forwards) == 0 {
		return nil
	}

	newest := forwards[len(forwards)-1]
	if changed, unsent := cc.forwardChanged(newest.Number); !unsent || changed < cc.lastWroteToPatron() {
		return nil
	}
	return newest
}

// forwardChanged returns the seq of the sender's last change to a forward. unsent is false if its first email
// has been sent or discarded.
func (cc *commandContext) forwardChanged(number uint64) (seq uint64, unsent bool) {
	forward, d := cc.draft(number)
	if forward == nil {
		return 0, false
	}

	first := get(cc, func(r desk.Reader) *desk.TicketEntry { return r.UnsentForwardEntry(forward, forward.Entries+1) })
	switch {
	case first == nil:
		return 0, false
	case d != nil:
		return d.Version, true
	}
	return first.Seq, cc.now.Sub(forward.Opened) <= emptyForwardTimeout && !cc.wasDiscarded(first)
}

// wasDiscarded reports whether a forward that has no draft had one before. first is its first entry.
func (cc *commandContext) wasDiscarded(first *desk.TicketEntry) bool {
	if last := cc.window().undo.last; last.undone && last.command == "reply" && last.ticket == first.Ticket {
		return false // !undo has removed its only line, which the sender may now retype
	}

	return get(cc, func(r desk.Reader) bool {
		for e := range r.OwnEvents(first.Seq) {
			if e.Kind == desk.DraftChanged && e.Ticket == first.Ticket && e.N > 0 {
				return true
			}
		}
		return false
	})
}

// lastWroteToPatron returns the seq of the sender's latest message in the input's chat, or of their draft or
// latest reply in its ticket. It returns 0 if there is none.
func (cc *commandContext) lastWroteToPatron() (seq uint64) {
	_, messages := cc.recentMessages(cc.in.Conversation.Chat, maxRecentEntries)
	for _, m := range messages {
		if m.By == cc.me() && m.From == desk.FromStaff && m.Kind != desk.NoteMessage {
			seq = m.Seq
		}
	}

	ticket, d := cc.draft(cc.in.Conversation.Ticket)
	if ticket == nil {
		return seq
	}

	if d != nil {
		seq = d.Version // d.At also changes when a line is kept out of the draft
	}
	for _, reply := range cc.recentReplies(ticket) {
		seq = max(seq, reply.Seq)
	}
	return seq
}

// proposeForwardUndo answers an !undo in a ticket whose window has no last action, if the sender can still unsend
// a forward that is newer than their draft and replies. It only proposes that, because they may have done
// something else since.
func (cc *commandContext) proposeForwardUndo(host uint64) (a Response, proposed bool) {
	var leaving *desk.TicketEntry
	for _, forward := range cc.ownForwards(host) {
		if email, _ := cc.pendingReply(forward.Number); email != nil && (leaving == nil || email.Seq > leaving.Seq) {
			leaving = email
		}
	}
	if leaving == nil || leaving.Seq < cc.lastWroteToPatron() {
		return a, false
	}

	label := "Unsend the forward to " + stafftext.AddressList(leaving.Recipients)
	unsend := proposal{label: label, inv: cc.invocationOf("undo", leaving.Ticket, "send"), marker: notUndone}
	step := cc.proposeStep(cc.step(label, "undo", leaving.Ticket).withArgs("send"), unsend)
	return cc.refusef(notUndone, "your forward is about to leave, but it may not be your last action.").withSteps(step), true
}

// ownForwards returns the forwards that the sender started in a ticket, the oldest first.
func (cc *commandContext) ownForwards(host uint64) []*desk.Ticket {
	ticket, _ := cc.ticket(host)
	if ticket == nil {
		return nil
	}

	forwards := get(cc, func(r desk.Reader) []*desk.Ticket { return r.Forwards(ticket) })
	return slices.DeleteFunc(forwards, func(forward *desk.Ticket) bool { return forward.By != cc.me() })
}
