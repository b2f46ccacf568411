// SPDX-License-Identifier: Apache-2.0

package console

import (
	"fmt"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/gateway/wording"
)

// listTickets lists the sender's tickets and the unassigned ones, or all, or those of a department.
func listTickets(cc *commandContext, inv invocation) Answer {
	f := desk.TicketFilter{Open: true, Limit: maxChats + 1}
	s := cc.snapshot()
	word := normalizeWord(inv.args)
	var filters []desk.TicketFilter

	switch {
	case word == "" || word == "mine":
		f.Unassigned = true
		filters = []desk.TicketFilter{
			{State: desk.ListAnswerCheck, Assignee: s.me, Limit: f.Limit}, // being old, they would be cut off
			{Open: true, Assignee: s.me, Limit: f.Limit},
			{State: desk.ListAnswerCheck, Unassigned: true, Limit: f.Limit},
		}
	case word == "all", word == "open" && matchDepartment(word, s.deptViews).dept == nil:
	case word == "closed":
		f.Open = false
		f.State = desk.TicketClosed
	default:
		m := matchDepartment(inv.args, s.deptViews)
		if m.dept == nil || m.rest != "" {
			return cc.answerf("%s. You can filter tickets by all, closed or a department name.",
				wording.Capital(departmentMatchProblem(m)))
		}
		f.Department = m.dept.ID
	}

	found := cc.listedTickets(s, append(filters, f)...)
	if len(found) == 0 {
		return cc.answerf("No tickets.")
	}

	l := &numberedList{kind: ticketList}
	head := wording.Count(len(found), "ticket") + "."
	if len(found) > maxChats {
		found = found[:maxChats]
		head = fmt.Sprintf("Showing the first %d tickets. See the Tickets page for the rest.", maxChats)
	}

	for _, ticket := range found {
		label := strings.TrimPrefix(s.ticketLine(ticket), fmt.Sprintf("%d ", ticket.Number))
		if get(cc, func(r desk.Reader) bool { return r.FirstFlagged(ticket) != nil }) {
			label += " – " + strings.ToLower(wording.MayRepeatRedacted)
		}

		l.entries = append(l.entries, listEntry{
			label:    label,
			command:  "claim",
			target:   ticket.Number,
			openOnly: true,
		})
	}
	return cc.withList(l, cc.answerf("%s", head))
}
