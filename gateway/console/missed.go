// SPDX-License-Identifier: Apache-2.0

package console

import (
	"fmt"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/gateway/internal/triage"
	"refdesk/gateway/wording"
)

// listMissed lists the same entries as the Missed chats page.
func listMissed(cc *commandContext, _ invocation) Answer {
	s := cc.snapshot()
	var found []triage.Missed
	var lines []string
	cc.view(func(r desk.Reader) error {
		found = triage.ScanBacklog(r).MissedPage(r, "", desk.PageRequest{Limit: maxChats}).Rows
		for _, m := range found[:min(len(found), maxChats)] {
			lines = append(lines, s.missedLine(r, m))
		}
		return nil
	})
	if len(found) == 0 {
		return cc.answerf("No missed chats.")
	}

	total := len(s.inState(desk.Missed))
	for _, m := range found {
		if m.Ticket != nil || m.Chat.State == desk.Claimed {
			total++
		}
	}

	return cc.answerf("%s:\n%s%s", wording.Count(total, "missed chat"), strings.Join(lines, "\n"), andMore(total)).
		withLeadingSteps(cc.missedSteps(found[0])...)
}

// missedLine formats an entry of the missed list.
func (s *snapshot) missedLine(r desk.Reader, m triage.Missed) string {
	if m.Ticket != nil {
		s.danger[m.Ticket.Number] = m.Danger
		return s.ticketLine(m.Ticket) + " – now a ticket, unanswered for " + wording.Duration(s.now.Sub(m.At))
	}

	s.danger[m.Number] = m.Danger
	line := s.chatLine(m.Chat)
	if m.Waited > 0 && m.Chat.State != desk.Claimed {
		line += " after " + wording.Duration(m.Waited)
	}

	switch typed := triage.TypedEmails(r, m.Chat); {
	case m.Contact:
		line += " – left an email address"
	case len(typed) > 0:
		line += " – mentioned " + wording.List(typed)
	default:
		line += " – no email address"
	}

	if hasPendingTicket(r, m.Number) {
		line += " – was promised a ticket"
	}
	if m.First != "" {
		line += " – " + quoted(m.First, 80)
	}
	return line
}

// missedSteps suggests how to follow up an entry, starting with what is most likely to reach the
// patron.
func (cc *commandContext) missedSteps(m triage.Missed) (steps []Step) {
	if m.Ticket != nil {
		if m.Ticket.Assignee != "" {
			return []Step{{Label: "Open the first", Command: fmt.Sprint(m.Ticket.Number), Bot: !cc.atBot()}}
		}
		return []Step{cc.step("Answer the first", "claim", m.Ticket.Number)}
	}

	const create = "Create a ticket for the first"
	switch typed := cc.typedEmails(m.Number); {
	case m.Contact:
		steps = append(steps, cc.step(create, "ticket", m.Number))
	case len(typed) > 0:
		steps = append(steps, cc.step(create, "ticket", m.Number).withArgs(typed[0]))
	case m.Name != "" && cc.CanLookUp(cc.ctx, cc.in.Actor):
		steps = append(steps, cc.step("Look up "+patronInSentence(m.Chat), "lookup", m.Number))
	default:
		steps = append(steps, cc.formStep(create, "ticket", m.Number, "EMAIL"))
	}

	if m.Chat.State == desk.Claimed {
		return steps
	}
	return append(steps, cc.step("Reply in the chat", "claim", m.Number), cc.formStep("Dismiss it", "dismiss", m.Number, "REASON"))
}
