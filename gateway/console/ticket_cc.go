// SPDX-License-Identifier: Apache-2.0

package console

import (
	"slices"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/gateway/wording"
)

const notChanged = "Not changed"

// chooseRecipients lists a ticket's participants, or ticks and unticks them in the sender's draft.
func chooseRecipients(cc *commandContext, inv invocation) Response {
	ticket, d := cc.draft(inv.ticket)
	words := strings.Fields(strings.ReplaceAll(inv.args, ",", " "))
	switch {
	case ticket == nil:
		return cc.notFound(inv)
	case ticket.BySMS() && len(words) > 0:
		return cc.refusef(notChanged, "a text goes only to the patron's phone.")
	case ticket.BySMS():
		return cc.answerf("A text goes only to the patron's phone.")
	case len(words) == 0:
		return cc.listParticipants(ticket)
	}

	cc.recordRefusedCc(ticket.Number) // removed on success
	switch {
	case d == nil:
		return cc.refuseWithoutDraft(inv.ticket)
	case cc.needsRecipients(ticket, d):
		return cc.askForRecipients(inv, ticket, d)
	}

	who := cc.replyRecipients(ticket)
	to, unknown := applyTicks(who.To, cc.participants(who), words)
	unchanged := "Your draft still goes to " + cc.recipientsText(ticket, who.To) + "."
	switch {
	case unknown != "" && !isEmailAddress(unknown):
		return cc.refusef(notChanged, "%s is not an email address. %s", wording.Quoted(unknown, 254), unchanged)
	case unknown != "":
		return cc.refusef(notChanged, "%s is not on this ticket. %s Add new people on its page%s",
			wording.Inline(unknown, 254), unchanged, cc.pageLink(ticketPath(ticket.Number)))
	case len(to) == 0:
		return cc.refusef(notChanged, "your draft needs at least one recipient.")
	}

	response := inv.newAnswer(desk.Result{})
	if !d.Options.Chosen || !desk.SameAddresses(to, who.To) {
		result, err := cc.ticketOps().SetDraftRecipients(cc.ctx, d, to)
		var ok bool
		if response, ok = cc.outcome(inv, result, err, notChanged); !ok {
			return response
		}
		cc.waitApplied(result)
	}

	cc.takeRefusedCc(ticket)
	if ticket, d = cc.draft(inv.ticket); d == nil {
		return cc.answerf("Your draft has just been sent or discarded elsewhere.")
	}
	response = response.withText("Your draft %s now goes to %s.", firstLine(d.Text(), 40), cc.confirmRecipients(ticket, d))
	return cc.withRecipientWarnings(response, inv.ticket).withSteps(cc.sendStep("Send it", inv.ticket))
}

// refuseWithoutDraft answers a change of recipients that comes before the draft, or after !send.
func (cc *commandContext) refuseWithoutDraft(ticket uint64) Response {
	if pending, _ := cc.pendingReply(ticket); pending != nil {
		return cc.refusef(notChanged, "your email is about to be sent. Unsend it first, then choose who gets it.").
			withSteps(cc.step("Unsend it", "undo", ticket))
	}
	return cc.refusef(notChanged, "you have no draft yet. Write your reply first, then choose who gets it.")
}

// participants omits the addresses that an email only suggests, since ticking one changes the patron.
func (cc *commandContext) participants(who desk.ReplyRecipients) []desk.ReplyPerson {
	return slices.DeleteFunc(slices.Clone(who.People), func(p desk.ReplyPerson) bool {
		own := find(cc, func(r desk.Reader) (*desk.Ticket, error) { return r.UnmergedTicket(p.Ticket) })
		return own == nil || !own.HasParticipant(p.Email)
	})
}

// applyTicks adds each EMAIL in words to the recipients, and removes each -EMAIL. unknown is the first
// word that names neither a recipient nor one of people.
func applyTicks(recipients []string, people []desk.ReplyPerson, words []string) (to []string, unknown string) {
	known := slices.Concat(recipients, mapSlice(people, func(p desk.ReplyPerson) string { return p.Email }))
	to = slices.Clone(recipients)

	for _, word := range words {
		address, untick := strings.CutPrefix(strings.TrimSuffix(word, "."), "-")
		matches := func(other string) bool { return desk.SameAddress(address, other) }

		switch i := slices.IndexFunc(known, matches); {
		case i < 0:
			return nil, word
		case untick:
			to = slices.DeleteFunc(to, matches)
		case !slices.ContainsFunc(to, matches):
			to = append(to, known[i])
		}
	}
	return to, ""
}

func (cc *commandContext) listParticipants(ticket *desk.Ticket) Response {
	who := cc.replyRecipients(ticket)
	text := "Your reply goes to " + cc.recipientsText(ticket, who.To) + "."
	for _, p := range cc.participants(who) {
		line := p.Warning()
		switch {
		case p.Gets:
		case p.Reason != "":
			line = "Unticked: " + p.Email + " (" + p.Reason + "). " + line
		default:
			line = "Unticked: " + p.Email + ". " + line
		}

		if line != "" {
			text += "\n" + wording.Inline(line, 2*maxRemarkRunes)
		}
	}

	return cc.answerf("%s", text).withSteps(
		cc.formStep("Tick someone in your draft", "cc", ticket.Number, "EMAIL"),
		cc.formStep("Untick someone", "cc", ticket.Number, "-EMAIL"))
}
