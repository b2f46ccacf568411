// SPDX-License-Identifier: Apache-2.0

package notice

import (
	"cmp"
	"slices"

	"refdesk/cluster/desk"
	"refdesk/gateway/ops/mention"
	"refdesk/gateway/stafftext"
)

// The bell differs from XMPP offline delivery in two ways. It also reports what colleagues did with
// the account's tickets (stafftext.ColleagueText), and it has one notification for each of their actions.

// BellNotice returns an event's notice in the bell. It has no text if another notification covers the event.
func (in *Inbox) BellNotice(e desk.Event) stafftext.Notice {
	if in.isSideEffect(e) || in.mentionsMe(e) {
		return stafftext.Notice{}
	}
	return stafftext.EventForBell(in.r, in.me, e)
}

// IsRelevantInBell is like IsRelevant, for the bell.
func (in *Inbox) IsRelevantInBell(e desk.Event, now desk.Time) bool {
	return in.isReported(e, now) && !in.isSideEffect(e) && !in.mentionsMe(e)
}

// Recalled returns the notifications with these seqs that do not wait, oldest first. Of the assignments
// of tickets that are now one, it returns the newest.
func (in *Inbox) Recalled(seqs []uint64) (events []desk.Event) {
	assigned := map[uint64]bool{}
	for _, seq := range slices.Backward(slices.Sorted(slices.Values(seqs))) {
		e := in.r.OwnEvent(seq)
		if e == nil || e.Kind == desk.DirectMessageSent || IsKeptWhileAway(in.me, *e) {
			continue
		}

		if e.Kind == desk.TicketAssigned {
			root := in.rootOf(e.Ticket)
			if assigned[root] {
				continue
			}
			assigned[root] = true
		}
		events = append(events, *e)
	}
	return sortedBySeq(events)
}

// MaySupersede reports whether an event may replace or reverse what the bell of the account me says about
// a colleague's action. It does not read the store.
func MaySupersede(me string, e desk.Event) bool {
	switch e.Kind {
	case desk.TicketChanged:
		return e.Value != desk.ValueSeen && e.Value != desk.ValueTags
	case desk.MailStateChanged:
		return e.Value == string(desk.OutUndone)
	}
	return isSystemEntry(e) || (isColleagueEntry(e) && e.Staff != me)
}

// isReported reports whether the bell has a text for an event, and that text is still true.
func (in *Inbox) isReported(e desk.Event, now desk.Time) bool {
	if stafftext.ColleagueText(in.r, in.me, e) != "" {
		return !stafftext.IsUndoneMerge(in.r, e)
	}
	return in.IsRelevant(e, now)
}

// onlyInBell reports whether XMPP clients are not told of an event, so that their acknowledgements
// don't mark it as read. They get colleagues' notes and replies in the ticket's conversation.
func (in *Inbox) onlyInBell(e desk.Event) bool {
	return !isColleagueEntry(e) && stafftext.ColleagueText(in.r, in.me, e) != ""
}

// isColleagueEntry reports whether an event is a note or a reply by staff.
func isColleagueEntry(e desk.Event) bool {
	written := e.Value == string(desk.EntryNote) || e.Value == string(desk.EntryPublic)
	return e.Kind == desk.EntryAdded && e.Staff != "" && written
}

func isColleagueReply(e desk.Event) bool {
	return isColleagueEntry(e) && e.Value == string(desk.EntryPublic)
}

// isSystemEntry reports whether an event is an entry in a thread that records an action by staff. The
// ticket that another is unmerged from gets no other event.
func isSystemEntry(e desk.Event) bool {
	return e.Kind == desk.EntryAdded && e.Staff != "" && e.Value == string(desk.EntrySystem)
}

// mentionsMe reports whether an event is a note that the account is told of in a direct message. A note
// that came by email notifies nobody.
func (in *Inbox) mentionsMe(e desk.Event) bool {
	if !isColleagueEntry(e) {
		return false
	}

	note, err := in.r.Entry(e.Ticket, e.Entry)
	if err != nil || note.Kind != desk.EntryNote || note.Email != "" {
		return false
	}
	return mention.Mentions(in.r, note.Text, in.me)
}

// isSideEffect reports whether the bell describes the action that caused e by another of its events.
func (in *Inbox) isSideEffect(e desk.Event) bool {
	if isSystemEntry(e) { // the account may have both tickets of an unmerge
		return slices.ContainsFunc(in.sameAction(e), func(main desk.Event) bool {
			return isChange(main, desk.ValueUnmerged) && IsKeptWhileAway(in.me, main)
		})
	}

	mayBe := isChange(e, desk.ValueState) || isColleagueEntry(e) || e.Kind == desk.TicketAssigned
	if !mayBe || e.Staff == "" {
		return false
	}

	return slices.ContainsFunc(in.sameAction(e), func(main desk.Event) bool {
		if !in.accompanies(e, main) || in.pageOf(main.Ticket) != in.pageOf(e.Ticket) || !IsKeptWhileAway(in.me, main) {
			return false
		}
		if isColleagueEntry(e) { // it must not turn up as news when a later hand-over replaces this one
			return stafftext.EventForBell(in.r, in.me, main).Text != ""
		}
		return in.isReported(main, e.At)
	})
}

// accompanies reports whether the action that main describes can also emit e.
func (in *Inbox) accompanies(e, main desk.Event) bool {
	switch {
	case e.Kind == desk.TicketAssigned: // an unassigned ticket gets the assignee of the one merged into it
		return isChange(main, desk.ValueMerged) && main.Seq > e.Seq
	case isColleagueEntry(e): // the reason for a hand-over, or the first reply of a new ticket
		isReason := e.Value == string(desk.EntryNote) && main.Seq > e.Seq
		return main.Kind == desk.TicketAssigned && (isReason || in.opensTicket(e))
	}

	// e is a new status.
	switch main.Kind {
	case desk.EntryAdded:
		return main.Value == string(desk.EntryPublic) && main.Seq < e.Seq
	case desk.TicketAssigned: // a hand-over opens a ticket, and a deputy's answer returns it
		opens := e.To == string(desk.TicketOpen) || e.To == string(desk.TicketNew)
		return opens || main.N == desk.TicketReturned
	}
	return main.Kind == desk.TicketChanged && main.Value != desk.ValueState
}

func isChange(e desk.Event, value string) bool {
	return e.Kind == desk.TicketChanged && e.Value == value
}

// opensTicket reports whether e is from the command that created its ticket.
func (in *Inbox) opensTicket(e desk.Event) bool {
	ticket, err := in.r.Ticket(e.Ticket)
	return err == nil && ticket.Opened == e.At && ticket.By == e.Staff
}

// maxActionEvents limits how far sameAction looks in each direction.
const maxActionEvents = 32

// sameAction returns the account's other events from the command that emitted e. The events of one
// command are consecutive, and have the same time.
func (in *Inbox) sameAction(e desk.Event) (events []desk.Event) {
	for _, direction := range []int64{-1, 1} {
		for distance := int64(1); distance <= maxActionEvents; distance++ {
			other := in.r.OwnEvent(uint64(int64(e.Seq) + direction*distance))
			if other == nil {
				continue
			}
			if other.At != e.At {
				break
			}
			if other.Staff == e.Staff {
				events = append(events, *other)
			}
		}
	}
	return events
}

// pageOf returns the ticket whose page shows a ticket, following merges and forwards. It returns number
// itself if the account cannot read that ticket.
func (in *Inbox) pageOf(number uint64) uint64 {
	ticket, err := in.r.Ticket(number)
	if err != nil {
		return number
	}
	return cmp.Or(ticket.Parent, ticket.Number)
}

// rootOf is like pageOf, but follows only merges.
func (in *Inbox) rootOf(number uint64) uint64 {
	ticket, err := in.r.Ticket(number)
	if err != nil {
		return number
	}
	return ticket.Number
}
