// SPDX-License-Identifier: Apache-2.0

package desk

import "slices"

// ticketValues are the fields of a ticket that sending a reply can change, apart from its waits. Fields
// that make sense only together are grouped, and restored as one.
type ticketValues struct {
	Owner      ownerValues
	Status     statusValues
	Snooze     snoozeValues
	Spam       bool
	AnsweredAt Time
	Unread     uint64
	Waits      uint64 // how many participants are waiting; only compared, never restored
	ReadMarks  []TicketReadMarker

	Requester requesterValues
	Others    []OtherAddress
	Cc        []string `text:"address"`
	Listed    []string `text:"address"`
}

type ownerValues struct {
	Assignee     string `departure:"release"`
	KeptFor      string `departure:"release"`
	HandedOverBy string `departure:"history"`
	Department   string `departure:"history"`
	With         string `departure:"history"`

	Carried carriedOwner `since:"17"`
}

type statusValues struct {
	LeftAs   TicketState
	LeftAt   Time
	NoAnswer uint64
}

type snoozeValues struct {
	Until Time
	By    string `departure:"history"`
	Back  bool
}

type requesterValues struct {
	Name     string `text:"name"`
	Email    string `text:"name"`
	Verified bool
}

func valuesOf(t *Ticket) ticketValues {
	return ticketValues{
		Owner:      ownerValues{t.Assignee, t.KeptFor, t.HandedOverBy, t.Department, t.With, t.CarriedOwner},
		Status:     statusValues{t.LeftAs, t.LeftAt, t.NoAnswer},
		Snooze:     snoozeValues{t.SnoozedUntil, t.SnoozedBy, t.Back},
		Spam:       t.Spam,
		AnsweredAt: t.AnsweredAt,
		Waits:      uint64(len(t.Waiting)),
		Unread:     t.Unread,
		ReadMarks:  slices.Clone(t.ReadMarks),
		Requester:  requesterValues{t.Name, t.Email, t.Verified},
		Others:     slices.Clone(t.Others),
		Cc:         slices.Clone(t.Cc),
		Listed:     slices.Clone(t.Listed),
	}
}

// equal ignores who has read the ticket.
func (v ticketValues) equal(other ticketValues) bool {
	v.ReadMarks = other.ReadMarks
	return slices.Equal(encode(nil, &v), encode(nil, &other))
}

// revert sets a value back, unless it has changed again.
func revert[T comparable](value *T, before, after T) {
	if *value == after {
		*value = before
	}
}

// revertHandling undoes a reply's effect on a ticket's assignee and list. later are the messages since.
func revertHandling(v *ticketValues, effect sendEffect, later []*TicketEntry) {
	before, after := effect.Before, effect.After
	staffWrote := slices.ContainsFunc(later, func(e *TicketEntry) bool { return e.From == FromStaff })
	answered := slices.ContainsFunc(later, func(e *TicketEntry) bool { return e.From == FromStaff && e.Ticket == effect.Number })
	hasNews := len(later) > 0 || v.Waits > after.Waits // an older held email may have been admitted
	undisturbed := !hasNews && v.Owner == after.Owner && v.Status == after.Status && v.Snooze == after.Snooze && v.Spam == after.Spam

	if !staffWrote && v.Snooze.Until == after.Snooze.Until { // either would have assigned it too
		revert(&v.Owner, before.Owner, after.Owner)
	}
	if answered {
		return
	}

	revert(&v.AnsweredAt, before.AnsweredAt, after.AnsweredAt)
	if before.Unread > after.Unread {
		v.Unread += before.Unread
		v.ReadMarks = before.ReadMarks
	}

	// A ticket with news is never put back out of sight.
	closedByReply := after.Status.LeftAs == TicketClosed && before.Status.LeftAs != TicketClosed
	losesSnooze := !undisturbed && before.Snooze.Until != 0 && after.Snooze.Until == 0 && v.Snooze.Until == 0 && !v.Spam
	switch {
	case losesSnooze && v.Status == after.Status:
		v.Status.LeftAs = TicketOpen // the snooze cannot be restored
	case undisturbed || closedByReply || before.Status.LeftAs == TicketOpen:
		revert(&v.Status, before.Status, after.Status)
	}

	if before.Snooze.Until == 0 && after.Snooze.Until != 0 { // see OpenTicket.answer
		revert(&v.Snooze, before.Snooze, after.Snooze)
	}
	if undisturbed {
		v.Snooze = before.Snooze
		v.Spam = before.Spam
	}
}

// addressRole is the part that an address plays in a ticket.
type addressRole int

const (
	addressAbsent addressRole = iota
	addressListed
	addressOnCc
	addressOfRequester
)

func (v *ticketValues) roleOf(address string) addressRole {
	switch {
	case sameAddress(v.Requester.Email, address):
		return addressOfRequester
	case containsAddress(v.Cc, address):
		return addressOnCc
	case containsAddress(v.Listed, address):
		return addressListed
	}
	return addressAbsent
}

// revertAddresses undoes a reply's effect on a ticket's participants, address by address. One that is on
// a later incoming email keeps its role. One that got a later reply remains a participant, so that it
// can respond, but is no default recipient.
func (v *ticketValues) revertAddresses(effect sendEffect, later []*TicketEntry) {
	before, after := effect.Before, effect.After
	usedBy := func(from From, address string) bool {
		return slices.ContainsFunc(later, func(e *TicketEntry) bool {
			return e.Ticket == effect.Number && e.From == from && e.HasSenderOrRecipient(address)
		})
	}

	current := *v
	replaced := before.Requester != after.Requester && ValidEmail(before.Requester.Email)
	if replaced && v.Requester == after.Requester && !usedBy(FromPatron, v.Requester.Email) && !usedBy(FromStaff, v.Requester.Email) {
		v.Requester = before.Requester
		v.Others = before.Others
	}

	v.Cc = nil
	v.Listed = nil
	for _, address := range slices.Concat(before.Cc, before.Listed, current.Cc, current.Listed) {
		role := current.roleOf(address)
		if before.roleOf(address) != addressOfRequester && !usedBy(FromPatron, address) {
			revert(&role, before.roleOf(address), after.roleOf(address))
		}
		if usedBy(FromStaff, address) && current.roleOf(address) != addressAbsent {
			role = max(role, addressListed)
		}

		switch {
		case v.roleOf(address) != addressAbsent:
		case role == addressOnCc:
			v.Cc = append(v.Cc, address)
		case role == addressListed:
			v.Listed = append(v.Listed, address)
		}
	}
}

// setTicketValues stores values in a ticket, along with the timer and the block that they imply.
func (s *state) setTicketValues(t *Ticket, v ticketValues) {
	was := valuesOf(t)
	t.LeftAs = v.Status.LeftAs
	t.LeftAt = v.Status.LeftAt
	t.NoAnswer = v.Status.NoAnswer
	t.AnsweredAt = v.AnsweredAt

	t.Name = v.Requester.Name
	t.Email = v.Requester.Email
	t.Verified = v.Requester.Verified
	t.Others = v.Others
	t.Cc = v.Cc
	t.Listed = v.Listed

	s.setTicketOwner(t, v.Owner)
	s.skipCover(t) // revokeAnswer has applied any absence
	s.setSnooze(t, v.Snooze)
	if v.Spam && !t.Spam {
		s.markSpam(t)
	}

	put(s, t)
	s.recordRequester(t, was.Requester.Name, was.Requester.Email)
	s.updateState(t)

	// These come last, because closing a ticket marks it as read.
	t.Unread = v.Unread
	t.ReadMarks = v.ReadMarks
	put(s, t)
}

func (s *state) setTicketOwner(t *Ticket, v ownerValues) {
	if t.Parent != 0 {
		return
	}

	t.KeptFor = v.KeptFor
	t.HandedOverBy = v.HandedOverBy
	t.With = v.With
	t.CarriedOwner = v.Carried
	if t.Assignee != v.Assignee && s.checkAssignee(v.Assignee, t.Department) == nil && !s.lockedOut(v.Assignee, t) {
		t.Assignee = v.Assignee
		s.emitTicket(t, Event{Kind: TicketAssigned, Staff: s.staffActor(), To: v.Assignee})
	}
}

func (s *state) setSnooze(t *Ticket, v snoozeValues) {
	s.endSnooze(t)
	t.SnoozedUntil = v.Until
	t.SnoozedBy = v.By
	t.Back = v.Back
	if v.Until != 0 {
		put(s, snoozeTimer(t))
	}
}
