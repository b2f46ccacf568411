// SPDX-License-Identifier: Apache-2.0

package console

import (
	"fmt"

	"refdesk/gateway/wording"
)

// isUndoDraft reports whether the command is "!undo draft", which never undoes anything else.
func isUndoDraft(inv invocation) bool {
	return inv.cmd.name == "undo" && wording.NormalizeWord(inv.args) == "draft"
}

func (cc *commandContext) discardStep(label string, ticket uint64) NextStep {
	return cc.step(label, "undo", ticket).withArgs("draft")
}

// discardDraft discards the sender's draft in a ticket, a forward or a chat's ticket. The answer echoes
// all of its text, because there is no other copy.
func (cc *commandContext) discardDraft(inv invocation) Response {
	const failure = "Not discarded"
	inv.cmd = cc.grammar.byName["reply"] // finds the draft in the same way
	if why := cc.resolveNumber(&inv); why != "" {
		return cc.refusef(failure, "%s", why)
	}

	ticket, d := cc.draft(inv.ticket)
	if ticket == nil {
		return cc.notFound(inv)
	}

	text := "Your draft in " + ticketOrForward(ticket) + " was discarded"
	if d != nil && len(d.Options.Files) > 0 { // now, since the files are deleted with it
		text += ", with " + wording.List(mapSlice(d.Options.Files, cc.describeUpload))
	}

	result, err := cc.ticketOps().DiscardDraft(cc.ctx, inv.ticket)
	a, ok := cc.outcome(inv, result, err, failure)
	if ok {
		a.Text = text + "."
	}

	if pending, _ := cc.pendingReply(inv.ticket); pending != nil {
		a.Text += fmt.Sprintf(" Your previous %s is still about to be sent.", wording.MessageNoun(ticket))
		if !ok {
			a = a.withSteps(cc.step("Unsend it", "undo", inv.ticket))
		}
	}
	for _, forward := range ticket.Forwards {
		if _, unsent := cc.draft(forward); unsent != nil {
			a = a.withSteps(cc.discardStep(fmt.Sprint("Discard your draft in forward ", forward), forward))
		}
	}

	if ok && d != nil && len(d.Lines) > 0 {
		a.Text += "\nIt was: \"" + d.Text() + `"`
	}
	return a
}
