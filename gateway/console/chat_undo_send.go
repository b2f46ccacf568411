// SPDX-License-Identifier: Apache-2.0

package console

import (
	"cmp"
	"fmt"
	"slices"

	"refdesk/cluster/desk"
	"refdesk/gateway/wording"
)

func (cc *commandContext) refuseWithoutEmail() Response {
	return cc.refusef("Not cancelled", "no email of yours is waiting to be sent. It may already have left.")
}

// maxRecentEntries is how many of a ticket's entries are searched for emails that can be cancelled.
const maxRecentEntries = 50

// isUndoSend reports whether the command is "!undo send", which never undoes anything but an email.
func isUndoSend(inv invocation) bool {
	return inv.cmd.name == "undo" && wording.NormalizeWord(inv.args) == "send"
}

// ticketEntriesOf returns the newest entries of a chat's ticket, if the sender may read them. After a
// merge, it omits the other tickets' entries, except emails to the chat's patron.
func (cc *commandContext) ticketEntriesOf(chat uint64) []*desk.TicketEntry {
	if chat == 0 {
		return nil
	}

	return find(cc, func(r desk.Reader) ([]*desk.TicketEntry, error) {
		t, err := r.TicketOf(chat)
		if err != nil {
			return nil, err
		}

		own := cmp.Or(ownTicketOf(r, chat), t)
		isPatron := func(address string) bool { return desk.SameAddress(address, own.Email) }
		return slices.DeleteFunc(r.Thread(t, desk.PageRequest{Limit: maxRecentEntries}).Rows, func(e *desk.TicketEntry) bool {
			return e.Ticket != own.Number && !slices.ContainsFunc(e.Recipients, isPatron)
		}), nil
	})
}

// heldEmails returns the replies in a chat's ticket that can still be cancelled: the sender's own, and
// those that an address correction sends again.
func (cc *commandContext) heldEmails(chat uint64) (held []*desk.TicketEntry) {
	entries := cc.ticketEntriesOf(chat)
	for _, e := range entries {
		redirected := slices.ContainsFunc(entries, func(o *desk.TicketEntry) bool {
			return o.What == desk.RequesterCorrected && o.Ticket == e.Ticket && o.Seq > e.Seq
		})
		listed := slices.ContainsFunc(held, func(o *desk.TicketEntry) bool { return firstCopy(o) == firstCopy(e) })
		if cc.canUnsend(e) && !listed && (e.By == cc.me() || redirected) {
			held = append(held, e)
		}
	}
	return held
}

// canUnsend reports whether e is a reply that is still held, even if a change of address has failed it.
func (cc *commandContext) canUnsend(e *desk.TicketEntry) bool {
	unsent := e.Mail == desk.OutToCompose || e.Mail == desk.OutQueued || e.Mail == desk.OutFailed
	return e.Purpose == desk.MailAnswer && e.HoldUntil > cc.now && unsent
}

// firstCopy identifies a reply that may have a copy in each of several merged tickets.
func firstCopy(e *desk.TicketEntry) desk.EntryRef {
	return cmp.Or(e.CopyOf, desk.EntryRef{Ticket: e.Ticket, Entry: e.N})
}

// withUndoSend offers to cancel the held emails of a chat's ticket, if there are any.
func (cc *commandContext) withUndoSend(a Response, chat uint64) Response {
	if len(cc.heldEmails(chat)) == 0 {
		return a
	}
	return a.withSteps(cc.undoSendStep(chat))
}

func (cc *commandContext) undoSendStep(chat uint64) NextStep {
	return cc.step("Undo send", "undo", chat).withArgs("send")
}

// messagesAwaitEmail reports whether chat messages are about to be emailed to a patron who has left.
func (cc *commandContext) messagesAwaitEmail(chat uint64) bool {
	return get(cc, func(r desk.Reader) bool {
		_, _, until, _ := r.RepliesByMail(chat)
		return until != 0
	})
}

// redirection is desk.Reader.Redirection for the sender.
func (cc *commandContext) redirection(chat, entries uint64) desk.Redirection {
	return get(cc, func(r desk.Reader) desk.Redirection { return r.Redirection(chat, entries) })
}

// withRedirectNotice says what correcting a chat's address did to its ticket's replies. before is the
// ticket's number of entries until then.
func (cc *commandContext) withRedirectNotice(a Response, chat uint64, address string, before uint64) Response {
	if c, _ := cc.chat(chat); c != nil && get(cc, func(r desk.Reader) bool { return r.TicketHasOtherAddress(c) }) {
		if len(cc.ticketEntriesOf(chat)) == 0 { // the sender cannot read the ticket
			a.Text += " The ticket keeps its own address: ask a colleague to change it there."
		} else {
			a.Text += " The ticket keeps its own address, which you can change there."
		}
		if to := cc.replyAddress(c); to.Ticket != 0 && to.Email != "" {
			a.Text += " Until then, replies go to " + wording.Inline(to.Email, 254) + "."
		}
		return a
	}

	now := cc.redirection(chat, before)
	if !now.Corrected {
		return a
	}
	if now.SentToOld {
		a.Text += " A reply had already been emailed to " + cmp.Or(now.OldAddress, "the old address") + "."
	}

	switch {
	case now.Left > 0:
		a.Text += " Earlier replies will not go to the new address, because it was changed too often today."
	case now.Redirected > 0:
		a.Text += fmt.Sprintf(" %s will now go to %s.", wording.Count(now.Redirected, "earlier email"), address)
	}
	return cc.withUndoSend(a, chat)
}

// undoSendInChat cancels the emails that heldEmails returned.
func (cc *commandContext) undoSendInChat(inv invocation, held []*desk.TicketEntry) Response {
	response := cc.refuseWithoutEmail()
	var shared, drafted, detail string
	for _, e := range held {
		result, err := cc.ticketOps().UnsendStep(cc.ctx, fmt.Sprint("undo-", e.Seq), e.Ticket, e.N)
		if refused, ok := cc.outcome(inv, result, err, "Not cancelled"); !ok {
			return refused
		}

		if result.Value != desk.UndoneRedirect {
			drafted = fmt.Sprintf(" The reply is a draft in ticket %d.", result.Ticket)
			if e.CopyOf.Ticket != 0 || len(e.Copies) > 0 {
				shared = " The merged ticket's other recipients won't get it either."
			}
		}
		if result.Value != desk.UndonePartly {
			detail = wording.UndoneDetail(result)
		}
		response.Reply = result
		response = response.withText("Sending cancelled.%s%s%s", shared, drafted, detail)
	}

	if drafted != "" {
		cc.waitApplied(response.Reply)
		if cc.opts.TicketAddress == nil && cc.earlierTicket(inv.chat).undone != nil { // XMPP users edit it in the ticket
			response = response.withSteps(cc.formStep("Edit reply or address", "ticket", inv.chat, "EMAIL"))
		}
	}
	return response
}
