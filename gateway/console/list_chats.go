// SPDX-License-Identifier: Apache-2.0

package console

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/gateway/ops/danger"
	"refdesk/gateway/wording"
)

// The entries of !queue, !mine and !missed are picked by their own numbers, and have no positions. These
// lists therefore don't replace the current list, or each other. Any other list replaces them.

// maxChats limits lists of chats and tickets.
const maxChats = 30

// maxPassage is the length to which an entry's quotation is cut, in characters.
const maxPassage = 50

// chatRow is an entry of a list of chats, before its department is known to be worth naming.
type chatRow struct {
	entry      listEntry // without its label
	name       string
	department string // ID
	danger     bool
	details    []string
	question   string
}

// rowOf returns a row that has a chat's number, patron and department.
func (s *snapshot) rowOf(chat *desk.Chat, details ...string) chatRow {
	return chatRow{
		entry:      listEntry{target: chat.Number},
		name:       cmp.Or(wording.InlineName(chat.Name), "Guest"),
		department: chat.Department,
		danger:     s.inDanger(chat),
		details:    details,
	}
}

// text formats the row without its number, and cuts the question to about limit characters.
func (row chatRow) text(department string, limit int) string {
	warning := ""
	if row.danger {
		warning = danger.Label
	}

	text := wording.JoinFields(append([]string{row.name, warning, department}, row.details...)...)
	if row.question != "" {
		text += ": " + quotedStart(row.question, limit)
	}
	return text
}

// listChats answers with a heading and rows, and makes those available to "!N". The rows are part of the
// text, because the web UI shows them as lines instead of buttons.
func (cc *commandContext) listChats(kind listKind, heading string, rows []chatRow, total int) Response {
	in, departments := cc.listDepartments(mapSlice(rows, func(row chatRow) string { return row.department }))
	l := &numberedList{kind: kind, created: cc.clock()}
	lines := []string{heading + in + ":"}
	for i, row := range rows {
		l.entries = append(l.entries, row.entry)
		lines = append(lines, fmt.Sprintf("!%d %s", row.entry.target, row.text(departments[i], maxPassage)))
	}

	earlier := slices.DeleteFunc(cc.currentChatLists(), func(old *numberedList) bool { return old.kind == kind })
	if cc.err == nil {
		cc.chatLists.Add(listKey{cc.me(), cc.in.Conversation}, slices.Insert(earlier, 0, l))
	}
	return cc.answerf("%s%s", strings.Join(lines, "\n"), andMore(total))
}

// andMore returns the "and N more" suffix for a list longer than maxChats, or "".
func andMore(total int) string {
	if total <= maxChats {
		return ""
	}
	return fmt.Sprintf("\nand %s more", wording.Number(total-maxChats))
}

// currentChatLists returns the sender's lists of chats in this conversation that have not expired.
func (cc *commandContext) currentChatLists() []*numberedList {
	lists, _ := cc.chatLists.Get(listKey{cc.me(), cc.in.Conversation})
	return slices.DeleteFunc(slices.Clone(lists), func(l *numberedList) bool { return cc.hasExpired(l.created) })
}

// listedChat returns the newest list of chats that has number n, or nil, and that entry.
func (cc *commandContext) listedChat(n int) (*numberedList, listEntry) {
	for _, l := range cc.currentChatLists() {
		if i := slices.IndexFunc(l.entries, func(e listEntry) bool { return e.target == uint64(n) }); i >= 0 {
			return l, l.entries[i]
		}
	}
	return nil, listEntry{}
}

// picksListedChat reports whether the input is "!N" for an entry of a list of chats.
func (cc *commandContext) picksListedChat() bool {
	p := cc.grammar.parse(cc.in.Body, false, cc.in.Reply)
	l, _ := cc.listedChat(p.number)
	return p.kind == kindPick && l != nil
}
