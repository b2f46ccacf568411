// SPDX-License-Identifier: Apache-2.0

package ticketops

import (
	"slices"
	"strings"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/rota"
)

// Edit is a change that Ops.Apply makes to one ticket, and Ops.ApplyAll to several.
//
// Some edits take seen, the event seq up to which the actor has seen the tickets (0 = unknown). They
// fail with desk.NewerMessage if a message has arrived since.
type Edit struct {
	action Action // "" if it cannot be undone
	tag    string
	note   string // the internal note that the command adds, if any

	// plan returns the command for a ticket, and whether it would change the ticket.
	plan func(rd desk.Reader, t *desk.Ticket) (c desk.Command, changes bool)
}

// Assignment says who gets a ticket. The zero value unassigns it.
type Assignment struct {
	To         string // account
	Department string // "" = unchanged
	Why        string // saved as a note
	Move       bool   // see desk.AssignTicket
}

// Assign assigns tickets to a staff member, a department or both.
func Assign(a Assignment) Edit {
	return Edit{action: Assigned, note: a.Why, plan: func(_ desk.Reader, t *desk.Ticket) (desk.Command, bool) {
		changesDepartment := a.Department != "" && a.Department != t.Queue()
		onlyDepartment := a.Department != "" && a.To == ""
		changesAssignee := !onlyDepartment && a.To != t.Assignee

		c := &desk.AssignTicket{Ticket: t.Number, To: a.To, Department: a.Department, Why: a.Why, Move: a.Move}
		return c, changesDepartment || changesAssignee
	}}
}

// SetStatus sets the status of tickets. noAnswer declares that waiting patrons need no reply.
func SetStatus(status desk.TicketState, noAnswer bool, seen uint64) Edit {
	action := StatusChanged
	if status == desk.TicketClosed {
		action = Closed
	}

	return Edit{action: action, plan: func(_ desk.Reader, t *desk.Ticket) (desk.Command, bool) {
		return &desk.SetTicketState{Ticket: t.Number, State: status, NoAnswer: noAnswer, Seen: seen}, t.State != status
	}}
}

// Tag adds and removes tags, by any of their names and ignoring letter case. It can be undone if it
// names exactly one.
func Tag(add, remove []string) Edit {
	e := Edit{plan: func(rd desk.Reader, t *desk.Ticket) (desk.Command, bool) {
		d, _ := rd.Department(t.Department) // nil if it no longer exists
		var allowed []string
		if d != nil {
			allowed = d.Tags
		}

		add := spellTags(d.CurrentTags(add), slices.Concat(allowed, t.Tags))
		remove := spellTags(d.CurrentTags(remove), slices.Concat(t.Tags, allowed))

		adds := slices.ContainsFunc(add, func(tag string) bool { return !slices.Contains(t.Tags, tag) })
		removes := slices.ContainsFunc(remove, func(tag string) bool { return slices.Contains(t.Tags, tag) })
		return &desk.TagTicket{Ticket: t.Number, Tags: add, Untag: remove}, adds || removes
	}}

	switch {
	case len(add) == 1 && len(remove) == 0:
		e.action = Tagged
		e.tag = add[0]
	case len(add) == 0 && len(remove) == 1:
		e.action = Untagged
		e.tag = remove[0]
	}
	return e
}

// TagFromText adds the tags in a line of text, which each ticket's department splits at commas. It can be
// undone in the tickets where that is one tag.
func TagFromText(text string) Edit {
	return Edit{action: Tagged, tag: strings.Trim(text, ", "), plan: func(rd desk.Reader, t *desk.Ticket) (desk.Command, bool) {
		d, _ := rd.Department(t.Department) // nil if it no longer exists
		return Tag(d.SplitTags(text), nil).plan(rd, t)
	}}
}

// canUndo reports whether an undo token can reverse c, a command of the edit.
func (e Edit) canUndo(c desk.Command) bool {
	switch c := c.(type) {
	case *desk.TagTicket:
		return e.action != "" && len(c.Tags) <= 1
	case *desk.AssignTicket:
		return !c.Move // it takes another move to bring the ticket back
	}
	return e.action != ""
}

// spellTags gives tags the letter case that they have in known, or else at their first occurrence.
func spellTags(tags, known []string) (spelled []string) {
	for _, tag := range tags {
		i := slices.IndexFunc(known, func(k string) bool { return strings.EqualFold(k, tag) })
		if i >= 0 && !slices.Contains(known, tag) {
			tag = known[i]
		}
		if i < 0 && len(spelled) < desk.MaxTags { // the desk rejects a longer list
			known = append(slices.Clip(known), tag)
		}
		spelled = append(spelled, tag)
	}
	return spelled
}

// SetSpam sets or clears the spam flag.
func SetSpam(spam bool, seen uint64) Edit {
	action := MarkedNotSpam
	if spam {
		action = MarkedSpam
	}

	return Edit{action: action, plan: func(_ desk.Reader, t *desk.Ticket) (desk.Command, bool) {
		return &desk.MarkSpam{Ticket: t.Number, Not: !spam, Seen: seen}, t.Spam != spam
	}}
}

// Snooze snoozes each ticket until the SnoozeEnd of its department, or until its patron writes.
func Snooze(day time.Time, seen uint64) Edit {
	return Edit{action: Snoozed, plan: func(rd desk.Reader, t *desk.Ticket) (desk.Command, bool) {
		until := desk.TimeOf(SnoozeEnd(rd, t.Department, day))
		return &desk.SnoozeTicket{Ticket: t.Number, Until: until, Seen: seen}, t.SnoozedUntil != until
	}}
}

// Unsnooze ends the snooze of tickets.
func Unsnooze() Edit {
	return Edit{action: Unsnoozed, plan: func(_ desk.Reader, t *desk.Ticket) (desk.Command, bool) {
		return &desk.SnoozeTicket{Ticket: t.Number}, t.SnoozedUntil != 0
	}}
}

// snoozeEndHour is the local hour at which snoozed tickets return.
const snoozeEndHour = 7

// SnoozeEnd returns the morning of a department's first open day on or after the calendar date of
// day, in the department's time zone.
func SnoozeEnd(rd desk.Reader, department string, day time.Time) time.Time {
	day = rota.NextOpenDate(readDepartment(rd, department), rota.SpecialHoursOf(rd, department), day)
	return time.Date(day.Year(), day.Month(), day.Day(), snoozeEndHour, 0, 0, 0, rota.ZoneFor(rd, department))
}
