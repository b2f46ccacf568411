// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"cmp"
	"slices"
	"strings"
	"time"
)

// A forward is a side conversation with a team outside the desk. It is a child ticket whose
// requester is that team. Reply tokens, Message-IDs, quotes, drafts and JIDs are per ticket, so the
// team and the patron share none of them.
//
// Its first entry holds what was copied from the parent (ticket_forward_copy.go). It has no waits,
// is on no list, and takes its department, assignee and state from its host: the parent, or the
// ticket that the parent was merged into (ticket_forward_host.go). Only the commands that exchange
// email accept its number; see state.conversation.

// Values of TicketEntry.What with which a parent records its forwards' progress. Ref is the forward.
const (
	ForwardStarted = "forward-started"
	ForwardWritten = "forward-written" // staff wrote in it
	ForwardReplied = "forward-replied"
	ForwardFailed  = "forward-failed"
)

// ForwardUndone is the What of the entry that records that a forward was unsent and removed.
const ForwardUndone = "forward-undone"

// Values of [Error.Field] about forwards.
const (
	FieldForward       = "forward"        // Conflict: not possible on a forward; Busy: see maxForwards
	FieldForwardPatron = "forward-patron" // a recipient is on the patron's side
	FieldForwardItem   = "forward-item"   // NotFound: it cannot be included; Busy: too much text
)

// maxForwards limits the forwards of one ticket.
const maxForwards = 20

// ForwardTicket starts a forward, whose number is the result's Ticket. It does not answer the patron.
// An unassigned ticket is assigned to the actor.
type ForwardTicket struct {
	Ticket    uint64
	To        []string      // the first is the requester, the others are on Cc
	Subject   string        // "" = ForwardSubject
	Include   []string      // IDs from Reader.ForwardItems
	UTCOffset time.Duration // for the dates of the included messages
	Text      string
	Formatted bool     // as TicketEntry.Formatted
	Files     []string // as ReplyWithFiles.Files
	AsDraft   bool     // save Text, which may be empty, as the actor's draft instead of sending it
	Resend    string   // as PostChatMessage.Resend
	Draft     uint64   `since:"8"` // ForwardDraft.Version of the form being sent; 0 = none
}

// ForwardSubject returns the default subject for forwarding a ticket.
func ForwardSubject(t *Ticket) string {
	return CutBytes("Fwd: "+strings.TrimPrefix(t.Subject, "Fwd: "), maxSubject)
}

// CanForward reports whether ForwardTicket accepts a ticket.
func (r Reader) CanForward(t *Ticket) bool {
	return t.Parent == 0 && !t.Masked()
}

func (x *ForwardTicket) check() error {
	switch {
	case len(x.To) == 0 || checkCc(x.To) != nil:
		return refuseField(Invalid, FieldEmail)
	case len(x.To) > MaxCc+1:
		return refuseField(Busy, FieldCc)
	case x.AsDraft && len(x.Files) > 0:
		return refuseField(Invalid, FieldFiles)
	}

	return firstError(
		checkShort(x.Subject, FieldSubject, maxSubject),
		checkBody(x.Text, FieldText, x.AsDraft),
		checkShort(x.Resend, "resend", 64),
	)
}

func (x *ForwardTicket) apply(s *state) (Result, error) {
	host, err := s.ticket(x.Ticket)
	if err := firstError(err, x.check()); err != nil {
		return Result{}, err
	}
	if host.Masked() {
		return Result{}, refuseField(Ended, FieldTicket)
	}
	if result, ok := s.resentReply(x.Resend); ok {
		return result, nil
	}
	if err := checkDraftVersion(x.Draft, s.draft(host, s.staffActor()).Forward.Version); err != nil {
		return Result{}, err
	}

	items, err := selectForwardItems(s.tx, host, x.Include)
	if err != nil {
		return Result{}, err
	}

	undo := s.beginSend(host.Number, "", nil)
	undo.Form = x.takeForm(s, host)
	if me := s.staffActor(); host.Assignee == "" && me != "" && !host.StaysOpenAfterReply(me) {
		s.assign(host, me, "")
	}

	forward, err := x.create(s, host, items)
	if err != nil {
		return Result{}, err
	}

	result, err := x.write(s, forward)
	if err == nil {
		s.finishSend(undo, result)
		s.recordResend(x.Resend, result)
	}
	return result, err
}

// create stores the forward and its copy of the items. Every ticket that an item came from lists the
// forward, so that it is masked and erased with any of them. The first one is the parent.
func (x *ForwardTicket) create(s *state, host *Ticket, items []ForwardItem) (*Ticket, error) {
	sources := itemSources(host, items)

	s.meta.Number++
	forward := &Ticket{
		Number: s.meta.Number,
		Parent: sources[0],
		State:  TicketPending,
		LeftAs: TicketPending,
		Email:  x.To[0],
		By:     s.staffActor(),
		Opened: s.now,
		Acked:  true,
	}
	forward.Subject, _ = s.maskLiveCards(cmp.Or(x.Subject, ForwardSubject(host)))
	forward.SubjectFrom = host.Number
	forward.addCc(x.To[1:])
	forward.followHost(s.tx)

	copied, err := copyForwardItems(items, x.UTCOffset)
	if err := firstError(err, s.checkForwardRecipients(forward, x.To)); err != nil {
		return nil, err
	}

	for _, number := range sources {
		source := s.loadTicket(number)
		if len(source.Forwards) >= maxForwards {
			return nil, refuseField(Busy, FieldForward)
		}
		source.Forwards = append(source.Forwards, forward.Number)
		put(s, source)
	}

	put(s, forward)
	s.addEntry(forward, copied)
	return forward, nil
}

// write sends the actor's text, or saves it as their draft.
func (x *ForwardTicket) write(s *state, forward *Ticket) (Result, error) {
	switch {
	case !x.AsDraft:
		answer := ReplyTicket{Ticket: forward.Number, Text: x.Text, State: TicketPending, Formatted: x.Formatted}
		return (&ReplyWithFiles{Reply: answer, Files: x.Files}).apply(s)
	case x.Text != "":
		return (&AddDraftLine{Ticket: forward.Number, Text: x.Text}).apply(s)
	}
	return Result{Seq: s.meta.Seq, Ticket: forward.Number}, nil
}

// ForwardAbandoned is the What of the entry with which a forward records AbandonForward.
const ForwardAbandoned = "forward-abandoned"

// AbandonForward stops waiting for the answer to one forward, until staff write in it again. A late
// answer still reopens the ticket. It does nothing if no answer is outstanding.
type AbandonForward struct {
	Ticket uint64 // the forward
}

func (x *AbandonForward) apply(s *state) (Result, error) {
	forward, err := s.conversation(x.Ticket)
	if err != nil {
		return Result{}, err
	}
	if forward.Parent == 0 {
		return Result{}, refuseField(NotFound, FieldTicket)
	}
	if !forward.isOpenFor(ReasonAwaitsTeam) && unansweredMessage(s.tx, forward) == nil {
		return Result{Ticket: forward.Number}, nil
	}

	s.endReasons(forward.Number, func(r OpenReason) bool {
		return r.Cause.Ticket == forward.Number && (r.Kind == ReasonAwaitsTeam || r.Kind == ReasonUndelivered)
	})
	return s.addSystemEntry(s.loadTicket(forward.Number), ForwardAbandoned, "", 0), nil
}

// IsForwardEvent reports whether an entry of a parent refers to the forward in Ref.
func (e *TicketEntry) IsForwardEvent() bool {
	return slices.Contains([]string{ForwardStarted, ForwardWritten, ForwardReplied, ForwardFailed}, e.What)
}

// Forwards lists the forwards of a ticket and of those merged into it, oldest first.
func (r Reader) Forwards(t *Ticket) (out []*Ticket) {
	for _, stored := range forwardsOf(r.src, withMerged(r.src, t)...) {
		if forward, err := r.readableTicket(stored); err == nil {
			out = append(out, forward)
		}
	}

	slices.SortFunc(out, func(a, b *Ticket) int { return cmp.Compare(a.Number, b.Number) })
	return out
}

// forwardsOf loads the children of some tickets.
func forwardsOf(src ReadTx, parents ...*Ticket) (out []*Ticket) {
	for _, parent := range parents {
		for _, number := range parent.Forwards {
			if forward := load[Ticket](src, ticketKey(number)); forward != nil && forward.Parent == parent.Number {
				out = append(out, forward)
			}
		}
	}
	return out
}

// WithForwardNotes returns entries together with the messages of the forwards that they start, in
// order. Those messages become notes, which is how exports and search treat them.
func (r Reader) WithForwardNotes(entries []*TicketEntry) []*TicketEntry {
	var notes []*TicketEntry
	for _, e := range entries {
		if e.What != ForwardStarted {
			continue
		}

		messages, _ := r.Entries(e.Ref, 0, 0) // the parent's readers may read it
		for _, message := range messages {
			if message.Kind != EntrySystem {
				message.Kind = EntryNote
				message.From = FromStaff
				notes = append(notes, message)
			}
		}
	}
	if len(notes) == 0 {
		return entries
	}

	all := slices.Concat(entries, notes)
	slices.SortStableFunc(all, func(a, b *TicketEntry) int { return cmp.Compare(a.Seq, b.Seq) })
	return all
}
