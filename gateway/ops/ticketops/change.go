// SPDX-License-Identifier: Apache-2.0

package ticketops

import (
	"fmt"
	"hash/crc32"
	"slices"
	"strconv"
	"strings"

	"refdesk/cluster/desk"
)

// Action is a kind of change that can be undone. Its value appears in undo tokens, and completes the
// phrase "2 tickets …".
type Action string

// The values of Action.
const (
	Closed        Action = "closed"
	StatusChanged Action = "given a new status"
	Assigned      Action = "assigned"
	Merged        Action = "merged"
	Tagged        Action = "tagged"
	Untagged      Action = "untagged"
	Snoozed       Action = "snoozed"
	Unsnoozed     Action = "unsnoozed"
	MarkedSpam    Action = "marked as spam"
	MarkedNotSpam Action = "marked as not spam"
)

var actions = []Action{Closed, StatusChanged, Assigned, Merged, Tagged, Untagged, Snoozed, Unsnoozed, MarkedSpam, MarkedNotSpam}

// Change names an action and its tickets, for Ops.Undo. The client keeps it as a token, which grants
// nothing: undoing commits commands with the actor's permissions.
type Change struct {
	Action Action
	tag    string // the tag that was added or removed
	items  []changedTicket
}

type changedTicket struct {
	number uint64
	seq    uint64 // see desk.UndoTicketChange; if it is set, the other fields are not
	before values
	after  string // Fingerprint after the change
}

// values are the properties of a ticket that an undo can restore. A token holds only those that its
// action affects.
type values struct {
	assignee   string
	unassigned bool
	keptFor    string // see desk.Ticket.KeptFor
	department string
	status     desk.TicketState
	snooze     desk.Time
	spam       bool
	check      bool // see desk.Ticket.AsksIfAnswered
}

func valuesOf(t *desk.Ticket) values {
	return values{
		assignee:   t.Assignee,
		unassigned: t.Assignee == "",
		keptFor:    t.KeptFor,
		department: t.Queue(),
		status:     t.State,
		snooze:     t.SnoozedUntil,
		spam:       t.Spam,
		check:      t.AsksIfAnswered(),
	}
}

// resting reports whether the status keeps the ticket off the open list.
func (v values) resting() bool {
	return v.status == desk.TicketPending || v.status == desk.TicketClosed
}

// Fingerprint returns a short checksum of a ticket's assignee, owner, department, status and snooze.
func Fingerprint(t *desk.Ticket) string {
	text := fmt.Appendf(nil, "%d/%s/%s/%s/%d", t.Number, t.Assignee, t.Queue(), t.List(), t.SnoozedUntil)
	text = append(text, t.KeptFor...)
	return strconv.FormatUint(uint64(crc32.ChecksumIEEE(text)), 36)
}

// Tickets returns the numbers of the tickets that an undo would restore.
func (c Change) Tickets() (numbers []uint64) {
	for _, item := range c.items {
		numbers = append(numbers, item.number)
	}
	return numbers
}

// NoAnswerChange returns the change that closed a ticket without a reply. It has no tickets if that can no
// longer be undone.
func NoAnswerChange(t *desk.Ticket) Change {
	seq := t.NoAnswerChange()
	if seq == 0 {
		return Change{}
	}
	return Change{Action: Closed, items: []changedTicket{{number: t.Number, seq: seq}}}
}

// Including returns a change that also undoes an earlier part of the same action, in other tickets.
func (c Change) Including(earlier Change) Change {
	if earlier.Action != c.Action || earlier.tag != c.tag {
		return c
	}

	own := c.Tickets()
	others := slices.DeleteFunc(slices.Clone(earlier.items), func(item changedTicket) bool { return slices.Contains(own, item.number) })
	c.items = slices.Concat(c.items, others)
	return c
}

// String returns the undo token. An item is NUMBER@SEQ if the desk has recorded the change, and otherwise
// NUMBER~FINGERPRINT.VALUES. Examples:
//
//   - "closed:57@812,58@815"
//   - "closed:57~1x9k2a.open/0,58~9fj3b.new/spam"
//   - "assigned:57~1x9k2a.ana/reference,58~9fj3b./reference/pending/0"
//   - "assigned:57~1x9k2a.ana/reference/~ben/ana", where ana was covering for ben
//   - "tagged:57~1x9k2a.new/0:renewals"
//   - "snoozed:57~1x9k2a.open/1798437600000,58~9fj3b.new/0/unassigned"
func (c Change) String() string {
	items := make([]string, len(c.items))
	for i, item := range c.items {
		items[i] = fmt.Sprintf("%d~%s.%s", item.number, item.after, c.encodeValues(item.before))
		if item.seq != 0 {
			items[i] = fmt.Sprintf("%d@%d", item.number, item.seq)
		}
	}

	token := string(c.Action) + ":" + strings.Join(items, ",")
	if c.tag != "" {
		token += ":" + c.tag
	}
	return token
}

// coverPrefix separates an out-of-office owner and the assignee from the other values.
const coverPrefix = "/~"

func (c Change) encodeValues(v values) string {
	text := c.encodeListing(v)
	if v.keptFor != "" && c.mayEndCover() {
		text += coverPrefix + v.keptFor + "/" + v.assignee
	}
	return text
}

// mayEndCover reports whether the action can change Ticket.KeptFor, the absent owner whom a deputy covers for.
func (c Change) mayEndCover() bool {
	return c.Action == Assigned || c.Action == Closed || c.Action == StatusChanged
}

func (c Change) encodeListing(v values) string {
	status := fmt.Sprintf("%s/%d", v.status, v.snooze)
	if v.spam {
		status = string(v.status) + "/spam"
	}
	if v.check {
		status = string(v.status) + "/check"
	}

	switch {
	case c.Action == Assigned && (v.resting() || v.snooze != 0 || v.spam):
		return v.assignee + "/" + v.department + "/" + status
	case c.Action == Assigned:
		return v.assignee + "/" + v.department
	case c.Action == Snoozed && v.unassigned:
		return status + "/unassigned"
	}
	return status
}

func (c Change) decodeValues(text string) (v values) {
	text, cover, _ := strings.Cut(text, coverPrefix)
	v.keptFor, v.assignee, _ = strings.Cut(cover, "/")

	if c.Action == Assigned {
		v.assignee, text, _ = strings.Cut(text, "/")
		v.department, text, _ = strings.Cut(text, "/")
	}

	text, v.unassigned = strings.CutSuffix(text, "/unassigned")
	status, detail, _ := strings.Cut(text, "/")
	snooze, _ := strconv.ParseInt(detail, 10, 64) // 0 if there is none

	v.status = desk.TicketState(status)
	v.snooze = desk.Time(snooze)
	v.spam = detail == "spam"
	v.check = detail == "check"
	return v
}

// maxItemBytes is the room for one ticket in a token.
const maxItemBytes = 230

// ParseChange is the inverse of Change.String. It skips invalid items.
func ParseChange(token string) Change {
	action, list, _ := strings.Cut(token, ":")
	list, tag, _ := strings.Cut(list, ":")
	c := Change{Action: Action(action), tag: tag}
	needsTag := c.Action == Tagged || c.Action == Untagged
	if len(list) > maxItemBytes*MaxBulk || !slices.Contains(actions, c.Action) || needsTag != (tag != "") {
		return Change{}
	}

	for text := range strings.SplitSeq(list, ",") {
		if item, ok := c.parseItem(text); ok && len(c.items) < MaxBulk {
			c.items = append(c.items, item)
		}
	}
	return c
}

func (c Change) parseItem(text string) (item changedTicket, ok bool) {
	head, previous, hasValues := strings.Cut(text, ".")
	head, item.after, _ = strings.Cut(head, "~")
	digits, seq, isRecorded := strings.Cut(head, "@")
	item.number, _ = strconv.ParseUint(digits, 10, 64)
	if item.number == 0 || item.number >= 1<<53 {
		return item, false
	}

	if isRecorded {
		item.seq, _ = strconv.ParseUint(seq, 10, 64)
		return item, item.seq != 0 && !hasValues
	}
	item.before = c.decodeValues(previous)
	return item, c.canRestore(item.before.status)
}

// canRestore reports whether a ticket can have had the status before the action.
func (c Change) canRestore(status desk.TicketState) bool {
	switch status {
	case desk.TicketNew, desk.TicketOpen, desk.TicketPending:
		return true
	case desk.TicketClosed:
		return c.Action != Closed
	}
	return c.Action != Closed && c.Action != StatusChanged
}
