// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"slices"
	"strings"
)

// LinkTickets marks two tickets as related.
type LinkTickets struct{ Ticket, Other uint64 }

func (x *LinkTickets) apply(s *state) (Result, error) {
	other, err := s.ticket(x.Other)
	if err != nil {
		return Result{}, err
	}

	t, err := s.ticket(x.Ticket)
	if err != nil {
		return Result{}, err
	}
	if t.Number == other.Number {
		return Result{}, refuseField(Invalid, "other")
	}

	s.linkBoth(t, other)
	return s.emitTicket(t, Event{Kind: TicketChanged, Staff: s.staffActor(), Value: ValueLinked, Ref: other.Number}), nil
}

// linkBoth links two tickets and stores both.
func (s *state) linkBoth(t, other *Ticket) {
	t.link(other.Number)
	other.link(t.Number)
	put(s, t)
	put(s, other)
}

// Values of TicketEntry.What that record a merge. Ref is the other ticket.
const (
	merged       = "merged"
	mergedFrom   = "merged-from"
	unmerged     = "unmerged"
	unmergedFrom = "unmerged-from"
)

// maxParts limits how many tickets can be merged into one.
const maxParts = 50

// MergeTickets merges a ticket into another. The merged ticket is closed, and its number and emails
// resolve to the target. UnmergeTicket undoes it.
//
// Each patron's emails and replies stay in their own ticket (see Reader.Correspondents), so that
// neither learns of the other.
type MergeTickets struct{ Ticket, Into uint64 }

func (x *MergeTickets) apply(s *state) (Result, error) {
	t, err := s.ticket(x.Ticket)
	if err != nil {
		return Result{}, err
	}

	into, err := s.ticket(x.Into)
	if err != nil {
		return Result{}, err
	}
	if t.Number == into.Number {
		return Result{}, refuseField(Conflict, FieldInto)
	}
	if s.inDifferentLibraries(t.Department, into.Department) {
		return Result{}, refuseField(Invalid, FieldMerge)
	}

	if !t.sameChannel(into) {
		return Result{}, refuseField(Invalid, FieldSMSMerge)
	}
	if len(into.Parts)+1+len(t.Parts) > maxParts {
		return Result{}, refuseField(Busy, FieldParts)
	}

	effect := s.beginMerge(t, into)
	wasClosed := t.State == TicketClosed

	s.recordAudience(t)
	s.recordAudience(into)
	s.carryValues(t, into)
	into.Unread += t.Unread
	into.Parts = append(append(into.Parts, t.Number), t.Parts...)
	s.carryWork(t, into)
	if t.LeftAs == TicketOpen { // staff kept it open
		s.setRestingState(into, TicketOpen)
	}
	if !t.Spam { // then the other isn't spam either
		s.unmarkSpam(into)
	}

	t.Spam = false
	s.endSnooze(t)
	s.endSnooze(into)
	t.setState(TicketClosed, s.now)
	t.Merged = into.Number
	t.Parts = nil
	effect.Own.After = restingOf(t)
	effect.Target.After = restingOf(into)
	t.Merge = effect

	s.addSystemEntry(t, merged, "", into.Number)
	announced := s.emitTicket(t, Event{Kind: TicketChanged, Staff: s.staffActor(), Value: ValueMerged, Ref: into.Number})
	if !wasClosed {
		s.notifyClosed(t, announced.Seq)
	}

	s.linkBoth(t, into)
	s.moveDrafts(t, into)

	return s.addSystemEntry(into, mergedFrom, "", t.Number), nil
}

// carryWork keeps a ticket that is being merged on a list. Merging ends a snooze, so a snoozed ticket
// is opened.
func (s *state) carryWork(t, into *Ticket) {
	for _, ticket := range []*Ticket{t, into} {
		if ticket.SnoozedUntil != 0 {
			s.keepTicketOpen(ticket)
		}
	}

	if t.State != TicketClosed && into.LeftAs == TicketClosed { // no one has decided to stop waiting
		s.awaitSilentTeams(t)
		if t.State == TicketPending && s.mayOweAnswer(t) {
			s.setRestingState(into, TicketPending)
		}
	}

	s.carryOwner(t, into)
}

// carryOwner gives an unassigned target the assignee of t, unless that would give them access to it.
func (s *state) carryOwner(t, into *Ticket) {
	mayKeep := func(account string) bool {
		return s.mayKeepTicket(account, into) && s.mayAnswer(get[Staff](s, staffKey(account)), into)
	}
	if into.Assignee != "" {
		return
	}

	keptFor := into.KeptFor
	if keptFor == "" && mayKeep(t.KeptFor) {
		into.KeptFor = t.KeptFor
	}
	if mayKeep(t.Assignee) {
		s.assign(into, t.Assignee, "")
	}

	if into.Assignee != "" || into.KeptFor != keptFor {
		into.CarriedOwner = carriedOwner{From: t.Number, Assignee: true, Owner: keptFor == ""}
	}
}

// moveDrafts moves a ticket's drafts to its merge target.
func (s *state) moveDrafts(t, into *Ticket) {
	for _, d := range find[Draft](s, Range{Index: byChat, Prefix: string(ticketKey(t.Number))}) {
		to := s.draft(into, d.Account)
		joinReplies(into, to, d)

		to.Forward.join(d.Forward)
		to.NoteFiles = joinFiles(to.NoteFiles, d.NoteFiles)
		to.NoteMissingFile = to.NoteMissingFile || d.NoteMissingFile
		to.Note = strings.TrimSpace(to.Note + "\n" + d.Note)
		to.Formatted = to.Formatted || d.Formatted
		to.Seen = min(to.Seen, d.Seen)
		remove(s, d)
		if !to.empty() {
			s.storeDraft(into, to)
		}
	}
}

// UnmergeTicket separates a ticket from its merge target. Each keeps the messages of, and replies
// to, its own participants, and gets back the assignee, status, snooze and unread count that the merge
// changed, unless they have changed again.
type UnmergeTicket struct{ Ticket uint64 }

func (x *UnmergeTicket) apply(s *state) (Result, error) {
	root, err := s.ticketOrErased(x.Ticket)
	if err != nil {
		return Result{}, err
	}

	t := s.loadTicket(x.Ticket)
	if t.Merged == 0 {
		return Result{}, refuseField(Conflict, FieldTicket)
	}
	if t.Erased() {
		return Result{}, refuseErased()
	}

	s.recordAudience(root)
	if t.Merge.TargetClosed {
		s.reclosing = t.Merged
	}

	undo := s.prepareMergeUndo(t, root)
	from := s.detachPart(t, root)
	undo.restore()

	result := s.announceUnmerge(t, root, from)
	s.returnDrafts(t, root)
	return result, nil
}

// unmerge separates t from root, the end of its chain of merges, and restores nothing.
func (s *state) unmerge(t, root *Ticket) {
	s.announceUnmerge(t, root, s.detachPart(t, root))
}

// detachPart takes t out of root's thread, and returns the ticket that it had been merged into.
func (s *state) detachPart(t, root *Ticket) (from uint64) {
	if t.AnsweredAt > t.ClosedAt {
		t.LeftAs = root.LeftAs
		t.LeftAt = root.LeftAt
	}

	if isArchived(s.tx, t.Department) {
		s.setDepartment(t, root.Department) // whose staff have been reading it
	}

	s.withdrawValues(t)
	from = t.Merged
	t.Merged = 0
	t.Merge = mergeEffect{}
	t.Unread = uint64(len(t.Waiting))

	var parts []uint64
	for _, n := range root.Parts {
		switch partRoot := s.resolveTicket(n); {
		case n == t.Number:
		case partRoot != nil && partRoot.Number == t.Number: // it was merged into this one before
			t.Parts = append(t.Parts, n)
		default:
			parts = append(parts, n)
		}
	}

	root.Parts = parts
	put(s, t)
	put(s, root)
	return from
}

// announceUnmerge records an unmerge in both threads, which updates their states.
func (s *state) announceUnmerge(t, root *Ticket, from uint64) Result {
	s.addSystemEntry(root, unmergedFrom, "", t.Number)
	result := s.addSystemEntry(t, unmerged, "", from)
	return result.and(s.emitTicket(t, Event{Kind: TicketChanged, Staff: s.staffActor(), Value: ValueUnmerged, Ref: from}))
}

// threadParts lists the numbers of t and of all tickets that continue in it, in ascending order.
// Merges from before level 4 are not in Parts, so it follows the links too.
func threadParts(src ReadTx, t *Ticket) []uint64 {
	numbers := []uint64{t.Number}
	for queue := []*Ticket{t}; len(queue) > 0; queue = queue[1:] {
		for _, n := range slices.Concat(queue[0].Parts, queue[0].Links) {
			if slices.Contains(numbers, n) {
				continue
			}
			if part := load[Ticket](src, ticketKey(n)); part != nil && slices.Contains(numbers, part.Merged) {
				numbers = append(numbers, n)
				queue = append(queue, part)
			}
		}
	}

	slices.Sort(numbers)
	return numbers
}

// correctMerged propagates a corrected address to the same requester's tickets that were merged
// into t.
func (s *state) correctMerged(t *Ticket, from, to string) {
	for _, n := range t.Links {
		if m := s.loadTicket(n); m != nil && m.Merged == t.Number && sameAddress(from, m.Email) {
			m.Email = to
			put(s, m)
			s.recordRequester(m, m.Name, from)
			s.correctMerged(m, from, to)
		}
	}
}
