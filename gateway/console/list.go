// SPDX-License-Identifier: Apache-2.0

package console

import (
	"fmt"
	"slices"
	"time"

	"refdesk/cluster/desk"
	"refdesk/gateway/ops/redaction"
)

// listKind identifies the contents of a numbered list.
type listKind uint8

const (
	menuList       listKind = iota // commands
	tagList                        // tags
	recipientList                  // colleagues and departments
	faqList                        // FAQs
	savedReplyList                 // saved replies
	patronList                     // patron directory results
	shiftList                      // upcoming shifts
	answerList                     // suggested answers
	lineList                       // things to redact
	ticketList                     // tickets, picked by their own numbers
	hitList                        // search results
	heldList                       // a text that was kept out of a draft
	flaggedList                    // messages that may repeat redacted text
	queueList                      // waiting chats; see list_chats.go for this and the next two
	ownChatList                    // the sender's chats
	missedList                     // missed chats
)

// listEntry is one item of a numbered list.
type listEntry struct {
	label    string // shown after its number
	group    string // heading shared by adjacent entries, such as "Unassigned"; may be empty
	command  string // the command that "!N" runs; "" = none
	target   uint64 // chat or ticket number for command; 0 uses the list's
	text     string // the answer to "!N" if command is empty
	value    string // replaces the number in arguments: a tag, an account or "#department"
	args     string // additional arguments for command
	question string // ID of a recorded question whose current text is the answer to "!N"
	openOnly bool   // open the ticket without claiming it, as a bare number does
	unlisted bool   // it has a number, but is not shown

	outcome   Outcome          // of the answer in text
	confirmed redaction.Choice // what picking it confirms
}

// numberedList is a list from which staff pick an entry by number.
type numberedList struct {
	kind    listKind
	target  uint64
	entries []listEntry
	created desk.Time
	note    string // says what was left out of entries, if anything
	pick    string // what picking does, such as "Open one"; "" for the default of its kind
	stale   bool   // the sender has moved on; see settleList

	// For a heldList:
	id      string   // of the message
	suspect *command // the command that the text resembles, if any
	omitted bool     // it counts towards desk.Draft.Omitted
	prose   bool     // it merely begins like a command, as "Note that …" does
	asked   bool     // !send has already asked about it
	forward uint64   // the unsent forward that it may be meant for, or 0

	unknownWord bool // it counts towards Console.unknownWords
}

// prompt returns the line that says how to pick an entry. first is the first entry's key.
func (l *numberedList) prompt(first string) string {
	switch {
	case l.pick != "":
		return l.pick + ": " + first
	case l.kind == lineList, l.kind == flaggedList: // irreversible, so no entry is recommended
		return "Pick one: !NUMBER"
	case l.kind == tagList && len(l.entries) > 2 && l.entries[0].command != "untag":
		return "Pick one or more: !1 3"
	case l.kind == faqList, l.kind == savedReplyList, l.kind == answerList:
		return "Read one: " + first
	case l.kind == ticketList, l.kind == hitList:
		return "Open one: " + first
	}
	return "Pick one: " + first
}

// maxLists is the capacity of a node's LRU cache of numbered lists.
const maxLists = 4096

// listKey is the cache key of a numbered list. Each account has one list per conversation.
type listKey struct {
	account string
	place   Conversation
}

// currentList returns the sender's latest list in this conversation, or nil if it has expired.
func (cc *commandContext) currentList() *numberedList {
	if l, ok := cc.lists.Get(listKey{cc.me(), cc.in.Conversation}); ok && !cc.hasExpired(l.created) {
		return l
	}
	return nil
}

// hasExpired reports whether a list or an offer that was made at a time is too old to use.
func (cc *commandContext) hasExpired(made desk.Time) bool {
	return cc.now.Sub(made) > get(cc, func(r desk.Reader) time.Duration { return r.Timeout(desk.TimeoutNumberedList) })
}

// listWithEntry returns the current list if it has the given kind and at least n entries, or else
// nil.
func (cc *commandContext) listWithEntry(kind listKind, n int) *numberedList {
	if l := cc.currentList(); l != nil && l.kind == kind && n <= len(l.entries) {
		return l
	}
	return nil
}

// withList adds l to an answer and makes it the current list.
func (cc *commandContext) withList(l *numberedList, a Response) Response {
	if cc.err == nil {
		l.created = cc.clock()
		l.stale = false
		cc.listInUse = true
		cc.lists.Add(listKey{cc.me(), cc.in.Conversation}, l)
		cc.chatLists.Remove(listKey{cc.me(), cc.in.Conversation})
	}

	group := ""
	a.Headings = map[int]string{}
	for _, e := range l.entries {
		if e.unlisted {
			continue
		}
		if e.group != group {
			group = e.group
			a.Headings[len(a.Choices)] = group
		}
		a.Choices = append(a.Choices, e.label)
	}

	if l.note != "" {
		a.Text += " " + l.note
	}

	a.Keys = l.keys()
	a.Compact = l.kind == tagList
	if len(a.Choices) > 0 {
		a.Pick = l.prompt(a.key(0))
	}
	return a
}

// keys returns what to type for each entry that is shown, or nil if they simply count from 1.
func (l *numberedList) keys() (keys []string) {
	if l.kind == ticketList {
		return mapSlice(l.entries, func(e listEntry) string { return fmt.Sprintf("!%d", e.target) })
	}

	for i, e := range l.entries {
		if !e.unlisted {
			keys = append(keys, fmt.Sprintf("!%d", i+1))
		}
	}
	if len(keys) == len(l.entries) {
		return nil
	}
	return keys
}

// entry returns the entry that "!n" picks. In a ticket list, n is a ticket number, or a position if
// no such ticket is listed.
func (l *numberedList) entry(n int) (e listEntry, ok bool) {
	i := slices.IndexFunc(l.entries, func(e listEntry) bool { return e.target == uint64(n) })
	switch {
	case l.kind == ticketList && i >= 0:
		return l.entries[i], true
	case n <= len(l.entries):
		return l.entries[n-1], true
	}
	return listEntry{}, false
}

// has reports whether "!n" picks an entry.
func (l *numberedList) has(n int) bool {
	_, ok := l.entry(n)
	return ok
}

// noteLimit adds a note if the list shows only the first limit of total named items.
func (l *numberedList) noteLimit(limit, total int) {
	if total > limit {
		l.note = fmt.Sprintf("Showing the first %d of %d. You can use the others by name.", limit, total)
	}
}
