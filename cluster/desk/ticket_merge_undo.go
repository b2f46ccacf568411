// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"cmp"
	"slices"
)

// mergeEffect records, in a merged ticket, what the merge changed in it and in its target.
type mergeEffect struct {
	Seq          uint64 // the last event before the merge; 0 = nothing was recorded
	At           Time
	Own, Target  listingChange
	Spam         bool
	Unread       uint64 // the ticket's own count, which was added to TargetUnread
	ReadMarks    []TicketReadMarker
	TargetUnread uint64
	TargetClosed bool // webhooks knew the target as closed
}

// listingValues holds the values that keep a ticket off the open list.
type listingValues struct {
	Resting restingValues
	Snooze  snoozeValues
	Waits   uint64 // how many participants are waiting; only compared, never restored
}

type restingValues struct {
	LeftAs TicketState
	LeftAt Time
}

type listingChange struct {
	Before listingValues
	After  restingValues // a merge leaves no snooze

	// Who had the ticket before the merge.
	Assignee     string       `since:"18" departure:"history"`
	KeptFor      string       `since:"18" departure:"history"`
	Carried      carriedOwner `since:"18"`
	AssigneeAway bool         `since:"18"`
	OwnerPresent bool         `since:"18"` // the absence of KeptFor had run out
}

// carriedOwner records, in a merge target, that it owes its assignment to a merged ticket.
type carriedOwner struct {
	From     uint64
	Assignee bool // it has not been assigned since, other than for cover
	Owner    bool // KeptFor, whenever it is set, is due to the merge too
}

// afterAssignment returns what remains of c once t has been reassigned for a reason.
func (c carriedOwner) afterAssignment(t *Ticket, reason uint64) carriedOwner {
	switch {
	case reason == TicketCovered:
	case reason == TicketReturned:
		c.Assignee = c.Owner
	case t.KeptFor == "":
		return carriedOwner{}
	default: // a claim keeps the owner
		c.Assignee = false
	}
	return c
}

func restingOf(t *Ticket) restingValues { return restingValues{t.LeftAs, t.LeftAt} }

func (s *state) listingOf(t *Ticket) listingValues {
	return listingValues{restingOf(t), valuesOf(t).Snooze, uint64(len(s.waitingAddresses(t)))}
}

func (s *state) beginListingChange(t *Ticket) listingChange {
	change := listingChange{Before: s.listingOf(t), Assignee: t.Assignee, KeptFor: t.KeptFor, Carried: t.CarriedOwner}
	_, change.AssigneeAway = s.outOfOfficeOf(t.Assignee)
	_, ownerAway := s.outOfOfficeOf(t.KeptFor)
	change.OwnerPresent = t.KeptFor != "" && !ownerAway
	return change
}

// beginMerge returns the values that merging t is about to change. The caller adds those after it.
func (s *state) beginMerge(t, into *Ticket) mergeEffect {
	return mergeEffect{
		Seq:          s.meta.Seq,
		At:           s.now,
		Own:          s.beginListingChange(t),
		Target:       s.beginListingChange(into),
		Spam:         t.Spam,
		Unread:       t.Unread,
		ReadMarks:    t.ReadMarks,
		TargetUnread: into.Unread,
		TargetClosed: into.State == TicketClosed && !into.Quiet,
	}
}

// mergeUndo restores what a merge changed, unless it has changed again.
type mergeUndo struct {
	*state
	mergeEffect
	ticket  *Ticket        // already detached
	targets []*Ticket      // its former chain of merges, ending with the root
	later   []*TicketEntry // the thread's entries since the merge, oldest first
}

// prepareMergeUndo must be called before t is detached from root.
func (s *state) prepareMergeUndo(t, root *Ticket) mergeUndo {
	u := mergeUndo{state: s, mergeEffect: t.Merge, ticket: t}
	if u.Seq == 0 {
		return u
	}

	for into := t; into.Merged != 0; {
		into = s.loadTicket(into.Merged)
		u.targets = append(u.targets, into)
	}

	for _, part := range s.withForwards(root) {
		for e := range each[TicketEntry](s.tx, Range{Prefix: string(part.key()), Desc: true}) {
			if e.Seq <= u.Seq {
				break
			}
			u.later = append(u.later, e)
		}
	}

	slices.SortFunc(u.later, func(a, b *TicketEntry) int { return cmp.Compare(a.Seq, b.Seq) })
	return u
}

// restore stores the restored tickets. The caller calls updateState for the ticket and the root.
func (u mergeUndo) restore() {
	if u.Seq == 0 {
		return
	}

	root := u.root()
	setPendingSince := root.LeftAs == TicketPending && root.LeftAt >= u.At && restingOf(root) != u.Target.After

	u.withdrawOwner()
	u.divideUnread()
	if _, away := u.outOfOfficeOf(u.ticket.KeptFor); !away && !u.Own.OwnerPresent { // they came back while it was merged
		u.endCover(u.ticket)
	}

	if t := u.ticket; !u.hasNews(t, u.Own) {
		t.Spam = u.Spam && t.AnsweredAt < u.At && !t.Masked()
		u.restoreListing(t, u.Own)
		if u.Own.AssigneeAway && u.Own.Before.Snooze.Until == 0 { // they had it in spite of their absence
			u.skipCover(t)
		}
	}

	into := u.targets[0]
	switch next := u.nextChange(into); {
	case u.hasNews(into, u.Target):
	case next == nil:
		u.restoreListing(into, u.Target)
		coveredByMerge := into.KeptFor != "" && into.KeptFor == u.Target.Assignee
		if coveredByMerge && into.SnoozedUntil != 0 {
			u.endCover(into)
			into.KeptFor = u.Target.KeptFor
		}
	case next.Before.Resting == u.Target.After && next.Before.Snooze.Until == 0:
		next.Before = u.Target.Before // for when that merge is undone too
	}

	for _, t := range slices.Concat(u.withMerged(u.root()), u.targets, []*Ticket{u.ticket}) {
		put(u.state, t)
	}

	// Waiting for the patron only postponed the wait for a team, and a closed ticket would never resume it.
	if setPendingSince && u.ticket.LeftAs == TicketClosed && !u.ticket.Spam {
		u.awaitSilentTeams(u.ticket)
	}
}

func (u mergeUndo) root() *Ticket { return u.targets[len(u.targets)-1] }

// nextChange returns the effect on t of its next merge that still stands, or nil.
func (u mergeUndo) nextChange(t *Ticket) (next *listingChange) {
	var first uint64
	if t.Merged != 0 {
		next = &t.Merge.Own
		first = t.Merge.Seq
	}

	for _, part := range u.withMerged(u.root()) {
		if part.Merged == t.Number && part.Merge.Seq > u.Seq && (next == nil || part.Merge.Seq < first) {
			next = &part.Merge.Target
			first = part.Merge.Seq
		}
	}
	return next
}

// numbersOf returns the numbers of the tickets and forwards on t's side of the undone merge,
// without the tickets that were merged later.
func (u mergeUndo) numbersOf(t *Ticket) map[uint64]bool {
	numbers := map[uint64]bool{}
	for _, part := range u.withForwards(u.resolveTicket(t.Number)) {
		numbers[part.Number] = part.Number == t.Number || part.Merge.Seq < u.Seq
	}
	return numbers
}

// hasNews reports whether anything since the merge would have put t on the open list. Its patron may
// have written in the other ticket.
func (u mergeUndo) hasNews(t *Ticket, change listingChange) bool {
	own := u.numbersOf(t)
	opens := func(e *TicketEntry) bool {
		if e.isIncoming() {
			return own[e.Ticket] || t.HasParticipant(e.Email)
		}
		return own[e.Ticket] && slices.Contains([]string{AssignedToStaff, MovedToDepartment, "back"}, e.What)
	}
	isNew := func(r OpenReason) bool { return r.Since >= u.At && r.Kind != ReasonAwaitsTeam }

	waitsAgain := u.nextChange(t) == nil && uint64(len(u.waitingAddresses(t))) > change.Before.Waits
	return waitsAgain || slices.ContainsFunc(u.later, opens) || slices.ContainsFunc(openReasons(u.tx, u.withMerged(t)), isNew)
}

// restoreListing restores a ticket's status and snooze from before the merge. If the snooze has run out,
// the ticket stays open, as the merge left it.
func (u mergeUndo) restoreListing(t *Ticket, change listingChange) {
	before := change.Before
	ranOut := before.Snooze.Until != 0 && before.Snooze.Until <= u.now
	changedSince := restingOf(t) != change.After || t.SnoozedUntil != 0
	if ranOut || changedSince || t.Masked() {
		return
	}

	t.LeftAs = before.Resting.LeftAs
	t.LeftAt = before.Resting.LeftAt
	if !t.Spam {
		u.setSnooze(t, before.Snooze)
	}
}

// withdrawOwner reverses carryOwner along the chain of merges.
func (u mergeUndo) withdrawOwner() {
	from := u.ticket.Number
	for _, into := range u.targets {
		carried := into.CarriedOwner
		if carried.From != from {
			return
		}

		into.CarriedOwner = carriedOwner{}
		backWithOwner := !carried.Owner && into.KeptFor == ""
		if carried.Owner {
			into.KeptFor = ""
		}
		if !carried.Assignee || backWithOwner || u.assigneeHasWorked(into) {
			return
		}

		switch {
		case into.Merged != 0:
			into.Assignee = ""
		case into.Assignee != "":
			u.assign(into, "", "")
		}
		if into == u.targets[0] && slices.Contains(u.root().Parts, u.Target.Carried.From) {
			into.CarriedOwner = u.Target.Carried
		}

		for _, part := range u.withMerged(u.root()) {
			if part.Merged == into.Number && part.Merge.Seq > u.Seq {
				u.carryOwner(part, into) // as its merge would have done
			}
		}
		from = into.Number
	}
}

// assigneeHasWorked reports whether the assignee of a target has snoozed it or replied in it since the
// merge. Either would have assigned it to them anyway.
func (u mergeUndo) assigneeHasWorked(into *Ticket) bool {
	own := u.numbersOf(into)
	replied := func(e *TicketEntry) bool { return own[e.Ticket] && e.By == into.Assignee && e.isStandingReply() }
	return into.Assignee != "" && (into.SnoozedBy == into.Assignee || slices.ContainsFunc(u.later, replied))
}

func (e *TicketEntry) isStandingReply() bool {
	return len(e.answerRecipients()) > 0 && e.Mail != OutUndone
}

// divideUnread gives the ticket its share of the root's unread messages, and divides the read marks
// likewise.
func (u mergeUndo) divideUnread() {
	t := u.ticket
	root := u.root()
	own := u.numbersOf(t)

	carried := u.Unread
	answered := false
	var recent []bool // for each message since the merge or the last answer, whether it is t's
	for _, e := range u.later {
		switch {
		case e.isIncoming():
			recent = append(recent, own[e.Ticket])
		case e.What == noAnswer, e.isStandingReply() && !u.isForward(e.Ticket):
			answered = true
			carried = 0
			recent = nil
		}
	}

	start := u.TargetUnread
	for _, into := range u.targets[:len(u.targets)-1] {
		start += into.Merge.TargetUnread
		into.Merge.Unread -= min(into.Merge.Unread, carried)
	}

	// The root counts its own earlier messages, then those that the merge carried, and then the recent ones.
	recent = recent[len(recent)-min(len(recent), int(root.Unread)):]
	earlier := root.Unread - uint64(len(recent))
	carried = min(carried, earlier)
	start = min(start, earlier-carried)

	share := func(count uint64) uint64 { // of the root's first count messages
		n := min(carried, count-min(count, start))
		for i, isOwn := range recent {
			if isOwn && earlier+uint64(i) < count {
				n++
			}
		}
		return n
	}

	t.Unread = share(root.Unread)
	t.ReadMarks = nil
	if carried > 0 {
		t.ReadMarks = u.ReadMarks
	}
	root.Unread -= t.Unread

	root.ReadMarks = slices.Clone(root.ReadMarks)
	for i, mark := range root.ReadMarks {
		read := share(mark.Unread)
		root.ReadMarks[i].Unread -= read
		if t.Unread-read < t.UnreadFor(mark.Account) {
			t.markReadUpTo(mark.Account, read)
		}
	}

	if answered { // but perhaps not this ticket's patron
		t.Unread = max(t.Unread, uint64(len(t.Waiting)))
	}
}
