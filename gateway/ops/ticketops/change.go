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
	seq    uint64 // see desk.UndoTicketChange; only if the action isRecorded
	after  string // otherwise, the Fingerprint after the change
}

// isRecorded reports whether the desk records the action in desk.Ticket.LastChange.
func (a Action) isRecorded() bool { return a != Merged && a != Tagged && a != Untagged }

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
// NUMBER~FINGERPRINT. Examples:
//
//   - "closed:57@812,58@815"
//   - "merged:57~1x9k2a"
//   - "tagged:57~1x9k2a:renewals"
func (c Change) String() string {
	items := make([]string, len(c.items))
	for i, item := range c.items {
		items[i] = fmt.Sprintf("%d~%s", item.number, item.after)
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
	head, _, hasValues := strings.Cut(text, ".") // 0.17.0 appends the ticket's former values to a fingerprint
	head, item.after, _ = strings.Cut(head, "~")
	digits, seq, hasSeq := strings.Cut(head, "@")
	item.number, _ = strconv.ParseUint(digits, 10, 64)
	if item.number == 0 || item.number >= 1<<53 {
		return item, false
	}

	if hasSeq {
		item.seq, _ = strconv.ParseUint(seq, 10, 64)
		return item, item.seq != 0 && !hasValues
	}
	return item, !c.Action.isRecorded()
}
