// SPDX-License-Identifier: Apache-2.0

package console

import (
	"slices"

	"refdesk/cluster/desk"
	"refdesk/gateway/wording"
)

type draftKey struct {
	account string
	ticket  uint64
}

// refusedCc records a !cc that changed nothing. Its sender may type !send without reading the refusal,
// which would email someone whom they meant to leave out. It is kept only in memory.
type refusedCc struct {
	seq     uint64 // of the last event before it
	asked   bool
	askedBy desk.Key // a retransmission of that input is not an answer
}

// askAboutRefusedInput returns one question, in place of sending, about omitted text and a refused !cc.
func (cc *commandContext) askAboutRefusedInput(inv invocation, ticket *desk.Ticket, d *desk.Draft) (a Answer, asked bool) {
	warning := cc.refusedCcWarning(ticket, d)
	if a, asked = cc.askAboutOmitted(inv, d, warning); asked || warning == "" {
		return a, asked
	}

	send := cc.step("Send it to them", "send", inv.ticket)
	send.Command += inv.typedArgs()
	a = cc.answerf("Not sent yet.%s Here it is:\n%s", warning, wording.Cut(d.Text(), maxShownDraftRunes))
	return a.withSteps(send, cc.step("Choose recipients", "cc", inv.ticket)), true
}

// refusedCcWarning returns a space and a warning for the first !send after a refused !cc, or "".
func (cc *commandContext) refusedCcWarning(ticket *desk.Ticket, d *desk.Draft) string {
	key := draftKey{cc.me(), ticket.Number}
	refused, ok := cc.refusedCcs.Get(key)
	retransmitted := cc.in.Key != (desk.Key{}) && cc.in.Key == refused.askedBy
	answered := refused.asked && !retransmitted
	if !ok || answered || cc.needsRecipients(ticket, d) || cc.repliedSince(ticket, refused.seq) {
		return ""
	}

	cc.refusedCcs.Add(key, refusedCc{seq: refused.seq, asked: true, askedBy: cc.in.Key})
	return " Your last !cc changed nothing. The draft goes to " + cc.confirmRecipients(ticket, d) + "."
}

// repliedSince reports whether the sender has replied in a ticket after event seq, from any front end.
func (cc *commandContext) repliedSince(ticket *desk.Ticket, seq uint64) bool {
	return slices.ContainsFunc(cc.recentReplies(ticket), func(e *desk.TicketEntry) bool { return e.Seq > seq })
}
