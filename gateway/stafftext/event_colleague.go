// SPDX-License-Identifier: Apache-2.0

package stafftext

import (
	"fmt"

	"refdesk/cluster/desk"
)

// ColleagueText describes what a colleague did with a ticket of the account me, for the events that
// only the bell reports. It returns "" for other events, and for changes that have been reversed. If
// the account can no longer read the ticket, the text has only its number.
func ColleagueText(r desk.Reader, me string, e desk.Event) string {
	v := eventView{r: r, me: me, e: e, webUI: true}
	if e.Ticket == 0 || v.byMe() || !v.inAudience() {
		return ""
	}

	v.ticket, _ = r.Ticket(e.Ticket)
	switch {
	case v.ticket == nil:
		return lostTicketText(v)
	case v.byStaff() && e.Kind == desk.EntryAdded:
		return colleagueEntryText(v)
	case v.byStaff() && e.Kind == desk.TicketChanged:
		return colleagueChangeText(v)
	}
	return ""
}

// ValueSplit is the Value of the TicketChanged event of a ticket that a message was split off.
const ValueSplit = "split"

// colleagueChangeText renders a TicketChanged event. The ticket must be readable.
var colleagueChangeText = firstText(
	// The remaining ticket's assignee gets the text in noticeRules.
	textIf("$staff has merged ticket $ticket into ticket $about.",
		hasValue(desk.ValueMerged), eventView.isMerged, not(eventView.ownTicket)),
	textIf("$staff has unmerged ticket $about from ticket $ref.",
		hasValue(desk.ValueUnmerged), not(eventView.isMerged)),
	splitText,
	// The event does not say whether its author set the flag or cleared it. That is known only while
	// the ticket is as they left it.
	textIf("$staff has marked ticket $about as spam.", hasValue(desk.ValueSpam), eventView.spam, eventView.isLastChange),
	textIf("Ticket $about has been marked as spam.", hasValue(desk.ValueSpam), eventView.spam),
	snoozeText,
)

// splitText names both tickets of a split, unless they have been merged again.
func splitText(v eventView) string {
	if v.e.Value != ValueSplit {
		return ""
	}

	number := SplitTicketNumber(v.r, v.e)
	part, err := v.r.Ticket(number)
	switch {
	case number == 0:
		return v.expand("$staff has split a message off ticket $about.")
	case err == nil && part.Number == v.ticket.Number:
		return ""
	case err != nil || part.Number != number: // hidden from the viewer, or merged into a third
		return v.expand(fmt.Sprintf("$staff has split a message off ticket $ticket into ticket %d.", number))
	}

	v.ticket = part
	return v.expand("$staff has split a message off ticket $ticket into ticket $about.")
}

// maxSplitEvents limits how many events SplitTicketNumber looks back.
const maxSplitEvents = 16

// SplitTicketNumber returns the new ticket of a split's event, or 0 for any other event. Only the TicketOpened
// event that the same command emitted just before has that number.
func SplitTicketNumber(r desk.Reader, e desk.Event) uint64 {
	if e.Kind != desk.TicketChanged || e.Value != ValueSplit {
		return 0
	}

	for back := uint64(1); back <= maxSplitEvents && back < e.Seq; back++ {
		opened := r.OwnEvent(e.Seq - back)
		if opened != nil && opened.Kind == desk.TicketOpened && opened.At == e.At && opened.Staff == e.Staff {
			return opened.Ticket
		}
	}
	return 0
}

// isMerged reports whether the event's ticket is now part of another.
func (v eventView) isMerged() bool { return v.ticket.Number != v.e.Ticket }

// isLastChange reports whether the ticket has not changed since the event.
func (v eventView) isLastChange() bool { return v.ticket.Updated == v.e.At }

// lostTicketText explains why a ticket that the viewer cannot read has left their list.
var lostTicketText = firstText(
	textIf("Ticket $ticket has been merged into a ticket that you don't have access to.",
		hasKind(desk.TicketChanged), hasValue(desk.ValueMerged)),
	textIf("Ticket $ticket has been moved to another department, and you no longer have access to it.",
		hasKind(desk.TicketAssigned), not(eventView.toMe), not(hasValue(""))),
	textIf("Ticket $ticket has been reassigned, and you no longer have access to it.",
		hasKind(desk.TicketAssigned), not(eventView.toMe), eventView.byStaff),
)

func hasKind(kind desk.EventKind) func(eventView) bool {
	return func(v eventView) bool { return v.e.Kind == kind }
}

func snoozeText(v eventView) string {
	stillSnoozed := v.ticket.SnoozedUntil != 0 && v.ticket.SnoozedBy == v.e.Staff
	if v.e.Value != desk.ValueSnoozed || !stillSnoozed {
		return ""
	}

	d, _ := v.r.Department(v.ticket.Department)
	day := LocalTime(d, v.ticket.SnoozedUntil).Format("2 January")
	return v.expand("$staff has snoozed ticket $about.") + " It returns on " + day + "."
}

// colleagueEntryText reports a colleague's note, reply or unmerge. It includes a status that takes the
// ticket off the open lists, because a reply that changes the status gives no second notification.
func colleagueEntryText(v eventView) string {
	entry, err := v.r.Entry(v.e.Ticket, v.e.Entry)
	if err == nil && entry.What == unmergedFrom {
		return unmergedFromText(v, entry.Ref)
	}

	automatic := v.e.N == 1
	if err != nil || automatic || entry.From != desk.FromStaff || entry.Mail == desk.OutUndone {
		return ""
	}

	var sentence string
	switch {
	case entry.Kind == desk.EntryNote:
		sentence = "$staff has added a note to ticket $about."
	case entry.Kind != desk.EntryPublic:
		return ""
	case v.inForward():
		return v.expand("$staff has written to $team in forward $ticket of ticket $parent.")
	default:
		sentence = "$staff has replied in ticket $about."
	}
	return v.expand(sentence) + restingStatuses[v.ticket.List()]
}

// unmergedFrom is the What of the entry in a ticket that another was unmerged from.
const unmergedFrom = "unmerged-from"

// unmergedFromText reports that a part has left the event's ticket, unless they have been merged again.
func unmergedFromText(v eventView, part uint64) string {
	if root, err := v.r.Ticket(part); err == nil && root.Number == v.ticket.Number {
		return ""
	}

	from := "$about"
	if v.isMerged() {
		from = "$ticket"
	}
	return v.expand(fmt.Sprintf("$staff has unmerged ticket %d from ticket %s.", part, from))
}

var restingStatuses = map[desk.TicketState]string{
	desk.TicketPending: " It is waiting for the patron.",
	desk.TicketClosed:  " It is closed.",
}
