// SPDX-License-Identifier: Apache-2.0

package console

import (
	"slices"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/gateway/stafftext"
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
	askedBy desk.IdempotencyKey // a retransmission of that input is not an answer
}

// recordRefusedCc makes the sender's next !send in a ticket ask first.
func (cc *commandContext) recordRefusedCc(ticket uint64) {
	cc.refusedCcs.Add(draftKey{cc.me(), ticket}, refusedCc{seq: get(cc, desk.Reader.Cursor).Seq})
}

// takeRefusedCc removes the sender's records for a ticket and those merged into it, and returns the newest.
func (cc *commandContext) takeRefusedCc(ticket *desk.Ticket) (newest refusedCc, found bool) {
	for _, number := range append([]uint64{ticket.Number}, ticket.Parts...) {
		key := draftKey{cc.me(), number}
		if refused, ok := cc.refusedCcs.Peek(key); ok && refused.seq >= newest.seq {
			newest = refused
			found = true
		}
		cc.refusedCcs.Remove(key)
	}
	return newest, found
}

// askAboutRefusedInput returns one question, in place of sending, about omitted text and a refused !cc.
func (cc *commandContext) askAboutRefusedInput(inv invocation, ticket *desk.Ticket, d *desk.Draft) (a Response, asked bool) {
	warning := cc.refusedCcWarning(ticket, d)
	refused := warning != ""
	if to := cc.draftRecipients(ticket); !refused && len(to) > 1 { // the omitted text may be a mistyped !cc
		warning = " The draft goes to " + cc.recipientsText(ticket, to) + "."
	}
	if a, asked = cc.askAboutOmitted(inv, d, warning); asked || !refused {
		return a, asked
	}

	send := cc.step("Send it to "+stafftext.AddressList(cc.draftRecipients(ticket)), "send", inv.ticket)
	send.Command += inv.typedArgs()
	a = cc.refusef(notSent, "%s Here it is:\n%s", asClause(strings.TrimSpace(warning)), wording.Truncate(d.Text(), stafftext.MaxShownDraftRunes))
	return a.withSteps(send, cc.step("Choose recipients", "cc", inv.ticket)), true
}

// refusedCcWarning returns a space and a warning for the first !send after a refused !cc, or "".
func (cc *commandContext) refusedCcWarning(ticket *desk.Ticket, d *desk.Draft) string {
	refused, ok := cc.takeRefusedCc(ticket)
	retransmitted := cc.in.Key != (desk.IdempotencyKey{}) && cc.in.Key == refused.askedBy
	answered := refused.asked && !retransmitted
	if !ok || answered || cc.needsRecipients(ticket, d) || cc.repliedSince(ticket, refused.seq) {
		return ""
	}

	cc.refusedCcs.Add(draftKey{cc.me(), ticket.Number}, refusedCc{seq: refused.seq, asked: true, askedBy: cc.in.Key})
	return " Your last !cc changed nothing. The draft goes to " + cc.confirmRecipients(ticket, d) + "."
}

// repliedSince reports whether the sender has replied in a ticket after event seq, from any front end.
func (cc *commandContext) repliedSince(ticket *desk.Ticket, seq uint64) bool {
	return slices.ContainsFunc(cc.recentReplies(ticket), func(e *desk.TicketEntry) bool { return e.Seq > seq })
}
