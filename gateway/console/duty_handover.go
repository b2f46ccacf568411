// SPDX-License-Identifier: Apache-2.0

package console

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/gateway/ops/chatstate"
	"refdesk/gateway/ops/triage"
	"refdesk/gateway/wording"
)

const notHandedOver = "Not handed over"

// handOver offers the sender's chats to a colleague, and proposes to assign them the unanswered tickets.
func handOver(cc *commandContext, inv invocation) Response {
	s := cc.snapshot()
	to := inv.args
	if len(inv.items) == 1 {
		to = inv.items[0]
	}

	m := matchRecipient(to, s.staff, nil)
	switch {
	case to == "":
		return cc.refusef(notHandedOver, "your chats need a colleague to take them.").withSteps(cc.formStep("Offer them", "handover", 0, "NAME"))
	case len(m.candidates) > 0:
		return cc.refusef(notHandedOver, "several colleagues match %s.", echoInput(m.word))
	case m.staff == nil:
		return cc.refusef(notHandedOver, "no colleague is called %s.", echoInput(to))
	case m.staff.Account == cc.me():
		return cc.refusef(notHandedOver, "that's you.")
	}

	var tickets []*desk.Ticket
	var more int
	cc.view(func(r desk.Reader) error {
		tickets, more = triage.HandoverTickets(r, cc.me(), s.role)
		return nil
	})

	a := cc.offerChats(s, m.staff, len(tickets) > 0 && cc.canPropose() && cc.assigneeWarning(m.staff, tickets) == "")
	if n := len(s.tickets); n > 0 && len(tickets) == 0 {
		a.Text += fmt.Sprintf(" You keep your %s.", wording.Count(n, "ticket"))
	}
	a.Text += cc.unsentDraftsText() + cc.unsentElsewhereText()
	if len(tickets) == 0 {
		return a
	}

	a.Text += fmt.Sprintf("\nYou still have %s:", wording.Count(len(tickets)+more, "unanswered ticket"))
	for _, t := range tickets {
		a.Text += "\nTicket " + s.ticketLine(t)
	}
	if more > 0 {
		a.Text += fmt.Sprintf("\nand %s more, for another !handover", wording.Number(more))
	}
	return cc.proposeAssigning(a, tickets, m.staff)
}

// offerChats offers all of the sender's chats to a colleague. Having none is no refusal if the answer
// goes on to propose tickets.
func (cc *commandContext) offerChats(s *snapshot, to *desk.Staff, proposes bool) Response {
	name := wording.OneLine(to.PublicName)
	var offered, kept []string
	for _, chat := range s.filterChats(chatstate.IsOwner) {
		x := &desk.TransferChat{Chat: chat.Number, To: to.Account, Why: "handed over"}
		_, refused := cc.propose(x, cc.deriveKey("handover", fmt.Sprint(chat.Number)))
		switch {
		case refused == nil:
			offered = append(offered, fmt.Sprint(chat.Number))
		case refused.Code == desk.Offline:
			return cc.refusef(notHandedOver, "%s is not online.", name).withSteps(cc.step("See who is online", "rota", 0))
		default:
			kept = append(kept, fmt.Sprint(chat.Number))
		}
	}

	left := ""
	if len(kept) > 0 {
		left = fmt.Sprintf(" Not offered: %s.", wording.List(kept))
	}

	switch {
	case len(offered) > 0:
		return cc.answerf("Offered to %s: %s. Each stays yours until they accept.%s", name, wording.List(offered), left)
	case proposes:
		return cc.answerf("You have no chats to offer.%s", left)
	}
	return cc.refusef(notHandedOver, "you have no chats to offer.%s", left)
}

// unsentElsewhereText names the drafts that End shift lists besides those in tickets, or returns "".
func (cc *commandContext) unsentElsewhereText() (text string) {
	var chats []string
	for _, held := range get(cc, func(r desk.Reader) []*desk.HeldText { return r.HeldTexts(cc.now) }) {
		if chat := fmt.Sprint("chat ", held.Chat); !slices.Contains(chats, chat) {
			chats = append(chats, chat)
		}
	}

	if len(chats) > 0 {
		text = " You have unsent text in " + wording.List(chats) + "."
	}
	if get(cc, func(r desk.Reader) bool { return r.NewTicketDraft() != nil }) {
		text += " You have a draft of a new ticket."
	}
	return text
}

// assigneeWarning returns a sentence if a colleague cannot take tickets, or is absent, and otherwise "".
func (cc *commandContext) assigneeWarning(to *desk.Staff, tickets []*desk.Ticket) string {
	if to.Role < desk.RoleOperator {
		return wording.OneLine(to.PublicName) + " can't be assigned tickets."
	}
	return cc.outOfOfficeNotice(to.Account, tickets[0].Number)
}

// proposeAssigning adds the step that assigns tickets to a colleague. After a warning, it keeps its full command.
func (cc *commandContext) proposeAssigning(a Response, tickets []*desk.Ticket, to *desk.Staff) Response {
	name := wording.OneLine(to.PublicName)
	warning := cc.assigneeWarning(to, tickets)
	if warning != "" {
		a.Text += "\n" + warning
	}
	if to.Role < desk.RoleOperator {
		return a.withSteps(cc.formStep("Assign the first to another colleague", "assign", tickets[0].Number, "NAME"))
	}

	numbers := mapSlice(tickets, func(t *desk.Ticket) int { return int(t.Number) })
	list := strings.Join(mapSlice(numbers, strconv.Itoa), " ")
	label := fmt.Sprintf("Assign these %d tickets to %s", len(numbers), name)
	if len(numbers) == 1 {
		label = fmt.Sprintf("Assign ticket %s to %s", list, name)
	}

	step := NextStep{Label: label, Command: "!assign " + list + " @" + to.Account, Bot: !cc.atBot()}
	if warning != "" {
		return a.withSteps(step)
	}

	return a.withSteps(cc.proposeStep(step, proposal{
		label:  label,
		inv:    invocation{cmd: cc.grammar.byName["assign"], args: "@" + to.Account},
		run:    func(cc *commandContext, inv invocation) Response { return cc.assignSeveral(inv, numbers) },
		marker: notAssigned,
		changed: func(cc *commandContext) string {
			for _, shown := range tickets {
				if t, _ := cc.ticket(shown.Number); t == nil || t.Number != shown.Number || t.Assignee != cc.me() {
					return fmt.Sprintf("ticket %d is no longer yours.", shown.Number)
				}
			}
			return ""
		},
	}))
}
