// SPDX-License-Identifier: Apache-2.0

package console

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/gateway/ops/ticketops"
	"refdesk/gateway/stafftext"
)

// closeTicket tags and closes a ticket.
func closeTicket(cc *commandContext, inv invocation, target *taggable) Response {
	if ticket, d := cc.draft(inv.ticket); ticket != nil && ticket.Parent != 0 {
		return cc.refuseClosingForward(ticket, d)
	}

	found, response := cc.parseTagArgs(inv, target)
	if found == nil {
		return response
	}
	if len(found.tags) > 0 {
		result, err := cc.ticketOps().ApplyStep(cc.ctx, "tag", inv.ticket, ticketops.Tag(found.tags, nil))
		if err != nil {
			return cc.outcomeOrFail(inv, result.Reply, err, "Not closed")
		}
	}
	return cc.setTicketState(inv, desk.TicketClosed, "Not closed",
		"Ticket %d is closed. It reopens if the patron replies.", inv.ticket)
}

func reopenTicket(cc *commandContext, inv invocation) Response {
	response := cc.editTicket(inv, ticketops.SetStatus(desk.TicketOpen, false, 0), "Not reopened")
	return response.withText("Ticket %d is open again.", inv.ticket)
}

// setTicketState changes a ticket's status. Closing it, or setting it to pending, declares that
// open questions need no reply. If the sender hasn't read those questions, they are shown instead
// and the command must be repeated.
func (cc *commandContext) setTicketState(
	inv invocation, state desk.TicketState, failure, format string, args ...any,
) Response {
	unread, seen := cc.unreadQuestions(inv.ticket)
	if len(unread) > 0 && (state == desk.TicketClosed || state == desk.TicketPending) {
		cc.markTicketRead(inv.ticket, seen.Seq)
		again := cc.step("Continue without replying", inv.cmd.name, inv.ticket)
		again.Command += inv.typedArgs()

		a := cc.refusef(failure, "nobody has answered this yet:\n%s", strings.Join(unread, "\n"))
		if _, d := cc.draft(inv.ticket); d != nil {
			a = a.withSteps(cc.step("See your unsent draft", "reply", inv.ticket))
		}
		return a.withSteps(again).withSteps(cc.wrongPersonSteps(inv.ticket)...)
	}

	response := cc.editTicket(inv, ticketops.SetStatus(state, true, seen.Seq), failure).withText(format, args...)
	if state == desk.TicketClosed || state == desk.TicketPending {
		response = cc.withUnsentDraft(response, inv.ticket)
	}
	if state == desk.TicketClosed && !cc.atBot() {
		response.BotWarning = cc.closedDraftWarning(inv.ticket)
	}
	return response.withSteps(cc.wrongPersonSteps(inv.ticket)...)
}

const unsentDraftNotice = " You have an unsent draft."

// closedDraftWarning returns the bot's warning about the sender's drafts in a ticket that they have just
// closed, and in its forwards. It returns "" if there are none.
func (cc *commandContext) closedDraftWarning(number uint64) string {
	ticket, d := cc.draft(number)
	if ticket == nil {
		return ""
	}

	unsent := cc.forwardDraftsText(ticket)
	if d != nil {
		unsent += unsentDraftNotice
	}
	if unsent == "" {
		return ""
	}

	reopen := NextStep{Label: "Reopen the ticket", Command: syntaxAt(Conversation{}, "reopen", number)}
	return fmt.Sprintf("Ticket %d is closed.%s\n%s", number, unsent, reopen)
}

// forwardDraftsText returns a space and a sentence for each of a ticket's forwards in which the sender has
// a draft.
func (cc *commandContext) forwardDraftsText(ticket *desk.Ticket) (text string) {
	for _, forward := range ticket.Forwards {
		if _, d := cc.draft(forward); d != nil {
			text += fmt.Sprintf(" You have an unsent draft in forward %d.", forward)
		}
	}
	return text
}

// withUnsentDraft tells the sender about their drafts in a ticket that they have just set aside, and in
// its forwards.
func (cc *commandContext) withUnsentDraft(a Response, number uint64) Response {
	ticket, d := cc.draft(number)
	if ticket == nil {
		return a
	}

	a.Text += cc.forwardDraftsText(ticket)
	if d == nil {
		return a
	}

	a.Text += unsentDraftNotice
	return a.withSteps(cc.step("Reopen the ticket", "reopen", number), cc.sendOrWriteStep(number), cc.discardStep("Discard the draft", number))
}

// unreadQuestions returns a ticket's unanswered patron messages, unless the sender has already read
// them.
func (cc *commandContext) unreadQuestions(number uint64) (texts []string, seen desk.Cursor) {
	cc.view(func(r desk.Reader) error {
		ticket, err := r.Ticket(number)
		if err != nil {
			return desk.IgnoreHidden(err)
		}

		seen = r.Cursor()
		waits := r.ReplyWaits(ticket)
		if len(waits) == 0 || ticket.UnreadFor(cc.me()) == 0 {
			return nil
		}

		first := slices.MinFunc(waits, func(a, b desk.ReplyWait) int { return cmp.Compare(a.Since, b.Since) })
		e, err := r.Entry(first.Ticket, first.Entry)
		if err != nil {
			return desk.IgnoreHidden(err)
		}

		for _, e := range r.EntriesSince(ticket, e.Seq-1) {
			if e.From == desk.FromPatron {
				texts = append(texts, stafftext.EntryText(r, cc.me(), e))
			}
		}
		return nil
	})
	return texts, seen
}
