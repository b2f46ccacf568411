// SPDX-License-Identifier: Apache-2.0

package console

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"refdesk/cluster/desk"
	"refdesk/gateway/ops/ticketops"
	"refdesk/gateway/stafftext"
	"refdesk/gateway/wording"
)

// useInReply copies the team's latest answer in a forward to the sender's draft for the patron.
func useInReply(cc *commandContext, inv invocation) Response {
	const failure = "Not copied"
	forward, _ := cc.ticket(inv.ticket)
	if forward == nil {
		return cc.notFound(inv)
	}
	if forward.Parent == 0 {
		return cc.refusef(failure, "this is the patron's ticket. Type !use in the forward that the team has answered.")
	}

	newest := get(cc, func(r desk.Reader) []*desk.TicketEntry {
		return r.Thread(forward, desk.PageRequest{Limit: maxRecentEntries}).Rows
	})
	i := slices.IndexFunc(newest, func(e *desk.TicketEntry) bool { return ticketops.UsableInReply(forward, e) })
	if i < 0 {
		return cc.refusef(failure, "the team has not answered yet.")
	}

	source := ticketops.AnswerSource{OwnText: cc.opts.OwnText, Upload: cc.uploadAttachment}
	used, err := cc.ticketOps().UseInReply(cc.ctx, desk.EntryRef{Ticket: newest[i].Ticket, Entry: newest[i].N}, source)
	if errors.Is(err, ticketops.ErrNothingToUse) {
		return cc.refusef(failure, "%s.", err)
	}
	a, ok := cc.outcome(inv, used.Reply, err, failure)
	if !ok {
		return a
	}

	cc.waitApplied(used.Reply)
	parent, d := cc.draft(used.Ticket)
	if d == nil {
		return cc.refusef(failure, "the team's files could not be attached.")
	}

	a.Listed = parent.Number
	a.Text = fmt.Sprintf("Copied to your draft in ticket %d, to %s. Check what the patron should see before you send it:\n%s",
		parent.Number, cc.confirmRecipients(parent, d), wording.Truncate(d.Text(), stafftext.MaxShownDraftRunes))
	if len(used.Missing) > 0 {
		a.Text += "\nIt lacks " + wording.Inline(wording.List(used.Missing), 150) + ". " + ticketops.ReplyFileLimits
	}

	a = cc.withRecipientWarnings(a, parent.Number).withSteps(cc.sendStep("Send it", parent.Number))
	if cc.opts.TicketAddress == nil {
		return a
	}
	return a.withLink("Add to it", wording.JIDLink(cc.opts.TicketAddress(parent.Number)))
}

// uploadAttachment implements ticketops.AnswerSource.Upload.
func (cc *commandContext) uploadAttachment(ctx context.Context, e *desk.TicketEntry, i int) (id string, err error) {
	if cc.opts.CopyAttachment == nil {
		return "", errors.ErrUnsupported
	}

	key := cc.deriveKey("attachment", fmt.Sprint(i))
	add, err := cc.opts.CopyAttachment(ctx, e, i, key.ID)
	if err != nil {
		return "", err
	}

	add.ForDraft = true
	_, err = cc.Commit(ctx, fmt.Sprint("upload", i), add)
	return add.File, err
}
