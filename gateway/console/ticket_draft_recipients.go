// SPDX-License-Identifier: Apache-2.0

package console

import (
	"fmt"
	"slices"
	"strings"
	"unicode/utf8"

	"refdesk/cluster/desk"
	"refdesk/gateway/stafftext"
	"refdesk/gateway/wording"
)

func (cc *commandContext) needsRecipients(ticket *desk.Ticket, d *desk.Draft) bool {
	return d != nil && get(cc, func(r desk.Reader) bool { return r.NeedsRecipients(ticket, d) })
}

// omitsMergedPatron reports whether ticket is merged, and has a patron who will not get the sender's draft.
func (cc *commandContext) omitsMergedPatron(ticket *desk.Ticket) bool {
	if len(ticket.Parts) == 0 || ticket.BySMS() {
		return false
	}

	to := cc.draftRecipients(ticket)
	return slices.ContainsFunc(append([]uint64{ticket.Number}, ticket.Parts...), func(n uint64) bool {
		part := find(cc, func(r desk.Reader) (*desk.Ticket, error) { return r.UnmergedTicket(n) })
		return part != nil && !slices.ContainsFunc(to, func(a string) bool { return desk.SameAddress(a, part.Email) })
	})
}

// checkChosenRecipients returns the reason why a draft cannot be sent with the addresses typed after !send,
// or without any, if there is one.
// It removes stray full stops from the addresses in to.
func (cc *commandContext) checkChosenRecipients(inv invocation, ticket *desk.Ticket, d *desk.Draft, to []string) (response Response, ok bool) {
	needed := cc.needsRecipients(ticket, d)
	switch {
	case !needed && len(to) > 0:
		return cc.refusef(notSent, "your draft already has recipients.").
			withSteps(cc.step("See it", "reply", inv.ticket), cc.step("Change them", "cc", inv.ticket)), false
	case needed && (len(to) == 0 || d.NeedsReview(cc.in.Actor.Session)):
		return cc.askForRecipients(inv, ticket, d), false
	}

	people := get(cc, func(r desk.Reader) []desk.Correspondent { return r.Correspondents(ticket) })
	onTicket := func(address string) bool {
		return slices.ContainsFunc(people, func(c desk.Correspondent) bool { return desk.SameAddress(c.Email, address) })
	}
	for i, address := range to {
		if !onTicket(address) {
			to[i] = trimFullStop(address)
		}
		if !onTicket(to[i]) {
			return cc.refusef(notSent, "%s is not on this ticket.", wording.Inline(address, 254)), false
		}
	}
	return Response{}, true
}

// askForRecipients shows a draft that has no recipients, and offers each of the ticket's patrons.
func (cc *commandContext) askForRecipients(inv invocation, ticket *desk.Ticket, d *desk.Draft) Response {
	why := "Your draft has no recipients."
	if len(d.WrittenFor) > 0 {
		why = wording.DraftRecipientsWarning(d)
	}

	a := cc.answerf("%s", why)
	switch inv.cmd.name {
	case "send":
		a = cc.refusef(notSent, "%s", asClause(why))
	case "cc":
		a = cc.refusef(notChanged, "%s", asClause(why))
	}

	a = cc.withPage(a, 0, inv.ticket)
	if utf8.RuneCountInString(d.Text()) > stafftext.MaxShownDraftRunes {
		return a.withWarning("It is too long to show here, so please check and send it on the staff pages.")
	}

	_ = cc.ticketOps().ConfirmDraft(cc.ctx, d, nil) // after a refusal, !send asks again
	options, _ := parseSendOptions(inv.args)

	choices := cc.recipientChoices(ticket)
	cc.sendOffers.Add(sendOfferKey{cc.me(), cc.in.Actor.Session, ticket.Number}, sendOffer{d.Version, slices.Concat(choices...), cc.in.Key})

	steps := mapSlice(choices, func(to []string) NextStep {
		args := strings.Join(to, " ")
		if options.noQuote {
			args += " noquote"
		}
		return cc.step("Send all of it to "+stafftext.FormatRecipients(to), "send", inv.ticket).withArgs(args)
	})

	a.Text += fmt.Sprintf(" Choose who gets it, or edit it on the staff pages. Here it is%s:\n%s", cc.draftOptionsText(ticket, d), d.Text())
	return a.withSteps(steps...)
}

// recipientChoices returns the distinct default recipients of a ticket and of each one merged into it.
func (cc *commandContext) recipientChoices(ticket *desk.Ticket) (choices [][]string) {
	for _, n := range append([]uint64{ticket.Number}, ticket.Parts...) {
		part := find(cc, func(r desk.Reader) (*desk.Ticket, error) { return r.UnmergedTicket(n) })
		if part == nil {
			continue
		}

		to := part.Ticked()
		listed := slices.ContainsFunc(choices, func(c []string) bool { return desk.SameAddresses(c, to) })
		if len(to) > 0 && !listed {
			choices = append(choices, to)
		}
	}
	return choices
}

type sendOfferKey struct {
	account, session string
	ticket           uint64
}

// sendOffer is what askForRecipients last showed. It is kept only in memory, so the sender is asked
// again after a restart or on another node.
type sendOffer struct {
	version uint64 // of the draft
	to      []string
	askedBy desk.IdempotencyKey // a retransmission of that input is not an answer
}

// offeredRecipient returns the address that a bare !send chooses for a draft without recipients: the only
// one that was offered, if neither it nor the draft has changed since. Otherwise, and for a draft that was
// written for several people, it returns nil.
func (cc *commandContext) offeredRecipient(ticket *desk.Ticket, d *desk.Draft) []string {
	offer, _ := cc.sendOffers.Get(sendOfferKey{cc.me(), cc.in.Actor.Session, ticket.Number})
	if len(offer.to) != 1 || len(d.WrittenFor) > 1 || !cc.needsRecipients(ticket, d) {
		return nil
	}

	retransmitted := cc.in.Key != (desk.IdempotencyKey{}) && cc.in.Key == offer.askedBy
	unchanged := d.Version == offer.version && desk.SameAddresses(offer.to, slices.Concat(cc.recipientChoices(ticket)...))
	if retransmitted || !unchanged {
		return nil
	}
	return offer.to
}
