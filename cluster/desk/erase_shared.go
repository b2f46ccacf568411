// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"slices"
	"strings"

	"refdesk/cluster/desk/internal/mask"
)

// This file removes a person from the tickets and forwards that they share with others, and keeps
// what those others sent. erase_ownership.go defines what is whose.

// selectsTicket reports whether a search for the person erases all of t.
func (p Person) selectsTicket(t *Ticket) bool {
	return p.owns(t.Name, t.Address()) && t.Parent == 0
}

// sparesChatTicket reports whether the ticket of an erased chat stays, because it is another person's.
func (p Person) sparesChatTicket(src ReadTx, t *Ticket) bool {
	return p != Person{} && t.Email != "" && !p.ownsTicket(src, t)
}

// sparesTicketChat reports whether the chat of an erased ticket stays, because it may be another person's.
func (p Person) sparesTicketChat(src ReadTx, t *Ticket) bool {
	return p != Person{} && p.inheritedChat(src, t)
}

// detachChat unlinks a ticket that is being erased from a chat that stays. That chat may go on, and then
// needs a ticket of its own.
func (r *eraser) detachChat(t *Ticket) {
	removeAll[entryMessages](r.state, Range{Prefix: string(chatKey(t.Chat).num(t.Number))})
	if chat := get[Chat](r.state, chatKey(t.Chat)); chat.FollowUp == WaitInTicket { // its wait ends with the ticket
		r.endErased(chat)
		r.settleWait(chat)
	}
	t.Chat = 0
}

// erasedForwards lists the forwards that are erased together with t.
func erasedForwards(src ReadTx, t *Ticket) (numbers []uint64) {
	for _, forward := range forwardsOf(src, t) {
		numbers = append(numbers, forward.Number)
	}
	return numbers
}

// withdrawTicket removes what other tickets and their forwards have taken from t, which is about to
// be erased.
func (r *eraser) withdrawTicket(t *Ticket) {
	if t.Parent != 0 {
		return
	}

	if moved := get[TicketEntry](r.state, entryKey(t.Number, 1)); moved != nil && t.SplitFrom != 0 {
		r.removeCopiesOf(moved, erasedMask, false)
	}

	r.withdrawFromSplits(t)
	r.withdrawFromDrafts(t)
	for _, forward := range r.copyHolders(t.Number) {
		if forward.Parent != 0 && forward.Parent != t.Number {
			r.withdrawFromForward(t, forward)
		}
	}
	r.flagRepeatsOf(t)
}

// withdrawFromForward removes the subject and the messages that a forward has taken from t.
func (r *eraser) withdrawFromForward(t, forward *Ticket) {
	unrecorded := forward.SubjectFrom == 0 && strings.Contains(forward.Subject, t.Subject)
	if forward.SubjectFrom == t.Number || unrecorded {
		r.replaceSubject(forward, "Fwd: "+erasedMask)
	}
	if slices.Contains(t.Forwards, forward.Number) {
		r.clearForwardCopy(forward)
	}
}

// withdrawFromDrafts erases what drafts have taken from t before a merge moved them to another ticket:
// its subject, an undone reply, or a reply by email that could not be sent and was kept as a note.
func (r *eraser) withdrawFromDrafts(t *Ticket) {
	for _, other := range relatedTickets(r.tx, t)[1:] {
		r.rewriteDrafts(other, func(text string) string {
			if text == ForwardSubject(t) {
				return ForwardSubject(other)
			}

			for e := range each[TicketEntry](r.tx, Range{Prefix: string(t.key())}) {
				if (e.Kind == EntryNote || e.Mail == OutUndone) && text != "" && e.Text == text {
					return erasedMask
				}
			}
			return text
		})
	}
}

// withdrawChat removes what another person's ticket has taken from a chat that is being erased.
func (r *eraser) withdrawChat(chat *Chat, t *Ticket) {
	if question := get[ChatMessage](r.state, chatMessageKey(chat.Number, 1)); question != nil {
		r.redactDerivedSubjects(&TicketEntry{Ticket: t.Number, Text: question.Body()})
		r.redactTicket(chat, question, mask.Phrase{})
	}

	r.removeFromThread(r.loadTicket(t.Number), func(e *TicketEntry) bool {
		if e.Kind == EntryPublic && e.Ref == chat.Number {
			e.Text = erasedMask
			e.Name = ""
		}
		return true // any email may quote the chat
	})
	for _, number := range t.Forwards {
		r.clearForwardCopy(r.loadTicket(number))
	}
}

// clearForwardCopy erases all that a forward included. Other people's part of it is still in their
// tickets.
func (r *eraser) clearForwardCopy(forward *Ticket) {
	r.removeFromThread(forward, func(e *TicketEntry) bool {
		if e.What == ForwardIncludedEntry {
			e.Text = erasedMask
			e.Copied = nil
			e.Cc = nil
		}
		return true
	})
}

// leaveTicket removes the person from those contacts of another's ticket that are not lists of
// addresses, and reports whether they were there. The next recipient takes over a forward.
func (p Person) leaveTicket(t *Ticket) bool {
	found := p.leaveOthers(&t.Others)
	if t.Parent == 0 || !p.hasAddress(t.Email) {
		return found
	}

	t.Name = ""
	t.Email = ""
	t.Verified = false
	if len(t.Cc) > 0 {
		t.Email = t.Cc[0]
		t.Cc = t.Cc[1:]
	}
	return true
}

func (p Person) leaveOthers(others *[]OtherAddress) bool {
	n := len(*others)
	*others = slices.DeleteFunc(*others, func(o OtherAddress) bool { return p.hasAddress(o.Email) })
	return len(*others) < n
}

// leaveEntry removes the person from another's entry, and reports whether it mentioned them.
func (p Person) leaveEntry(src ReadTx, e *TicketEntry, level uint64) bool {
	listed := p.leaveOthers(&e.Others)
	return p.redactMentions(src, e, level) || listed
}

// scrubEntry erases an entry of the person's in another patron's ticket, or redacts them from another's
// entry. That entry's original email mentions them too, so only its attachments are kept.
func (r *eraser) scrubEntry(found *TicketEntry) {
	t := r.loadTicket(found.Ticket)
	if t == nil {
		return
	}

	// inferWaits may have copied the address from an entry since the tickets were searched.
	if slices.ContainsFunc(t.Waiting, func(w ReplyWait) bool { return r.person.hasAddress(w.Email) }) {
		r.scrubTicket(t)
	}

	e := get[TicketEntry](r.state, found.key()) // scrubbing an earlier entry may have changed it
	text := e.FullText()

	switch {
	case r.person.ownsEntry(e):
		r.eraseOwnEntry(e)
	case e.What == ForwardIncludedEntry && containsAddress(e.Cc, r.person.Email) && !strings.Contains(text, erasedMask):
		r.clearForwardCopy(t) // it has something of theirs that was not recognised
		r.erasure.Tally.Mentions++
	case r.person.leaveEntry(r.tx, e, r.meta.Level):
		r.discardOriginal(e)
		if e.FullText() != text {
			r.removeContainers(e, len(e.Files))
		}
		r.erasure.Tally.Mentions++
		r.entryRedacted(t, e)

		if e.FullText() != text { // later emails may quote it
			r.removeFromThread(t, func(other *TicketEntry) bool { return other.N == e.N })
			r.discardOriginalsAfterSplit(t, e)
		}
	}
}

func (r *eraser) eraseOwnEntry(e *TicketEntry) {
	if m := r.mailOut(e.MailID); m != nil {
		r.eraseMail(m)
	}

	r.erasure.Tally.Entries++
	r.erasure.Tally.Files += e.originalMailCount()
	r.redactDerivedSubjects(e)
	body := messageBody(r.tx, e)
	r.removeCopiesOf(e, erasedMask, false)
	r.eraseEntry(get[TicketEntry](r.state, e.key()))
	r.flagErasedRepeats(e.Ticket, body)
	r.updateState(r.loadTicket(e.Ticket)) // a held email no longer keeps the ticket open
}
