// SPDX-License-Identifier: Apache-2.0

package console

import (
	"fmt"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/gateway/ops/chatstate"
	"refdesk/gateway/ops/triage"
	"refdesk/gateway/stafftext"
	"refdesk/gateway/wording"
)

// maxShownQuestion limits the question of a missed chat that was picked from the list, in characters.
const maxShownQuestion = 1000

// listMissed lists the same entries as the Missed chats page.
func listMissed(cc *commandContext, _ invocation) Response {
	s := cc.snapshot()
	found := cc.missedChats()
	if len(found) == 0 {
		return cc.answerf("No missed chats.")
	}

	total := len(s.inState(desk.Missed))
	for _, m := range found {
		if m.Ticket != nil || m.Chat.State == desk.Claimed {
			total++
		}
	}

	rows := get(cc, func(r desk.Reader) []chatRow {
		return mapSlice(found[:min(len(found), maxChats)], func(m triage.Missed) chatRow { return s.missedRow(r, m) })
	})
	return cc.listChats(missedList, wording.Count(total, "missed chat"), rows, total).withSteps(cc.missedSteps(found[0])...)
}

func (cc *commandContext) missedChats() []triage.Missed {
	return get(cc, func(r desk.Reader) []triage.Missed {
		return triage.ScanBacklog(r).MissedPage(r, "", desk.PageRequest{Limit: maxChats}).Rows
	})
}

// showMissed answers the choice of a chat in the missed list. It claims nothing.
func (cc *commandContext) showMissed(number uint64) Response {
	if chat, _ := cc.chat(number); chat != nil && chat.State == desk.Claimed && chat.Unreachable() {
		return cc.withMissed(cc.answerf(""), cc.missedEntry(chat))
	}
	return cc.showConversation(number)
}

// isMissed reports whether a chat is under Missed chats, and neither claimed nor back in the queue.
func isMissed(chat *desk.Chat) bool {
	return chat.List() == desk.Missed && chat.State != desk.Claimed && chat.State != desk.Waiting
}

// followUpSteps returns the steps of a missed chat that the sender may claim, and otherwise nil. The staff
// pages have their own buttons for them.
func (cc *commandContext) followUpSteps(chat *desk.Chat) []NextStep {
	if chat == nil || !isMissed(chat) || cc.onPages || !cc.worksIn("claim", chat) {
		return nil
	}
	return cc.missedSteps(cc.missedEntry(chat))
}

func (cc *commandContext) missedEntry(chat *desk.Chat) triage.Missed {
	return get(cc, func(r desk.Reader) triage.Missed { return triage.MissedChat(r, chat) })
}

// withMissed adds a missed chat, its question and its steps to a.
func (cc *commandContext) withMissed(a Response, m triage.Missed) Response {
	s := cc.snapshot()
	text := get(cc, func(r desk.Reader) string {
		row := s.missedRow(r, m)
		return row.text(stafftext.DepartmentLabel(r, s.me, row.department), maxShownQuestion)
	})

	a.Text = strings.TrimSpace(fmt.Sprintf("%s Missed chat %d, %s", a.Text, m.Number, text))
	return a.withSteps(cc.missedSteps(m)...)
}

// missedRow returns an entry of the missed list.
func (s *snapshot) missedRow(r desk.Reader, m triage.Missed) chatRow {
	if m.Ticket != nil {
		return s.missedTicketRow(m)
	}

	status := wording.Ago(s.now, m.Chat.EndTime())
	if m.Chat.State == desk.Claimed {
		status = s.chatStatus(m.Chat)
	}

	contact := "no email"
	typed := r.TypedEmails(m.Chat)
	switch {
	case m.Emailed:
		contact = fmt.Sprint("last messages emailed in ticket ", m.OwnTicket)
	case m.Withheld:
		contact = "last message not emailed, because the patron may be in danger"
	case m.Contact:
		contact = "left an email address"
	case len(typed) > 0:
		contact = "mentioned " + wording.List(typed)
	}

	row := s.rowOf(m.Chat, status, contact)
	row.danger = m.Danger
	row.question = m.First
	if m.Contact && len(typed) > 0 {
		row.details = append(row.details, "also mentioned "+wording.List(typed))
	}
	if chatstate.HasPendingTicket(r, m.Number) {
		row.details = append(row.details, "was promised a ticket")
	}
	return row
}

// missedTicketRow returns the entry of a missed chat that has become a ticket. Picking it opens the ticket.
func (s *snapshot) missedTicketRow(m triage.Missed) chatRow {
	assignee := "unassigned"
	if m.Ticket.Assignee != "" {
		assignee = "with " + s.nameOrYou(m.Ticket.Assignee)
	}

	details := []string{"now a ticket", "unanswered for " + wording.ShortDuration(s.now.Sub(m.At)), assignee}
	if m.Ticket.RequesterBounced() {
		details = append(details, "email not delivered")
	}

	return chatRow{
		entry:      listEntry{command: "claim", target: m.Ticket.Number, openOnly: true},
		name:       wording.InlineName(stafftext.TicketPatronName(m.Ticket)),
		department: m.Ticket.Department,
		danger:     m.Danger,
		details:    details,
		question:   m.Ticket.Subject,
	}
}

// missedSteps suggests how to follow up an entry, starting with what is most likely to reach the
// patron.
func (cc *commandContext) missedSteps(m triage.Missed) (steps []NextStep) {
	if m.Ticket != nil {
		if m.Ticket.Assignee != "" {
			return []NextStep{cc.openTicketStep(m.Ticket.Number)}
		}
		return []NextStep{cc.step("Claim the ticket", "claim", m.Ticket.Number)}
	}

	const create = "Create a ticket"
	switch typed := cc.typedEmails(m.Number); {
	case m.Emailed && m.Chat.State != desk.Claimed:
		steps = append(steps, cc.step("Mark it as answered", "dismiss", m.Number).withArgs("answered"), cc.openTicketStep(m.OwnTicket))
		return append(steps, cc.typedEmailSteps(m.Number)...)
	case m.OwnTicket != 0:
		steps = append(steps, cc.openTicketStep(m.OwnTicket))
		steps = append(steps, cc.typedEmailSteps(m.Number)...)
	case m.Contact:
		steps = append(steps, cc.step(create, "ticket", m.Number))
		steps = append(steps, cc.typedEmailSteps(m.Number)...)
	case len(typed) > 0:
		steps = append(steps, cc.proposeTicket(cc.step(create, "ticket", m.Number).withArgs(typed[0]), m.Number))
	case m.Name != "" && cc.CanLookUp(cc.ctx, cc.in.Actor):
		steps = append(steps, cc.step("Look up "+stafftext.PatronInSentence(m.Chat), "lookup", m.Number))
	default:
		steps = append(steps, cc.formStep(create, "ticket", m.Number, "EMAIL"))
	}

	if m.Chat.State == desk.Claimed {
		return steps
	}
	return append(steps, cc.step("Reply in the chat", "claim", m.Number), cc.formStep("Dismiss it", "dismiss", m.Number, "REASON"))
}

// proposeTicket proposes step, which creates a ticket from a chat, if the chat has a proposableEmail.
func (cc *commandContext) proposeTicket(step NextStep, chat uint64) NextStep {
	address := cc.proposableEmail(chat)
	shown, _ := cc.chat(chat)
	if address == "" || shown == nil {
		return step
	}

	label := fmt.Sprintf("Create a ticket for %s from chat %d", wording.Inline(address, 254), chat)
	if cc.messagesAwaitEmail(chat) {
		label += ", and email the unseen replies there"
	}

	return cc.proposeStep(step, proposal{
		label: label,
		inv:   cc.invocationOf("ticket", chat, address),
		changed: func(cc *commandContext) string {
			if now, _ := cc.chat(chat); now == nil || now.List() != shown.List() || now.Owner != shown.Owner || cc.proposableEmail(chat) != address {
				return fmt.Sprintf("chat %d has changed since you saw it.", chat)
			}
			return ""
		},
	})
}
