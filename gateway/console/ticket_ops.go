// SPDX-License-Identifier: Apache-2.0

package console

import (
	"context"
	"slices"
	"unicode"
	"unicode/utf8"

	"refdesk/cluster/desk"
	"refdesk/gateway/ops/ticketops"
	"refdesk/gateway/ops/triage"
)

// Tickets returns the ticket operations, which the node's other entry points share with the console.
func (c *Console) Tickets() *ticketops.Service { return c.tickets }

// ticketOps returns the ticket operations for the current input.
func (cc *commandContext) ticketOps() ticketops.Ops { return cc.tickets.For(cc.in.Actor, cc) }

// Commit implements ticketops.Request.
func (cc *commandContext) Commit(_ context.Context, step string, c desk.Command) (desk.Result, error) {
	key := cc.in.Key
	if step != "" {
		key = cc.deriveKey("ticket", step)
	}

	result, refused := cc.propose(c, key)
	if refused != nil {
		return result, refused
	}
	return result, cc.err
}

// outcome is like try, for the result of a ticket operation.
func (cc *commandContext) outcome(inv invocation, result desk.Result, err error, failure string) (response Response, ok bool) {
	if refused := asRefusal(err); refused != nil {
		return cc.explainRefusal(refused, inv.attempt(failure)), false
	}
	return cc.outcomeOrFail(inv, result, err, failure), cc.err == nil
}

// outcomeOrFail is like do, for the result of a ticket operation.
func (cc *commandContext) outcomeOrFail(inv invocation, result desk.Result, err error, failure string) Response {
	if err != nil && cc.err == nil {
		cc.err = err
		cc.failed = inv.attempt(failure)
	}
	return inv.newAnswer(result)
}

// editTicket applies an edit to the invocation's ticket.
func (cc *commandContext) editTicket(inv invocation, e ticketops.Edit, failure string) Response {
	result, err := cc.ticketOps().Apply(cc.ctx, inv.ticket, e)
	cc.rememberChange(result)
	return cc.outcomeOrFail(inv, result.Reply, err, failure)
}

// markTicketRead marks a ticket as read up to the event seq seen, and ignores a refusal.
func (cc *commandContext) markTicketRead(number, seen uint64) {
	if cc.err != nil {
		return
	}
	if err := cc.ticketOps().MarkRead(cc.ctx, number, seen); asRefusal(err) == nil {
		cc.err = err
	}
}

// listedTickets returns the tickets that match each filter in turn, but patrons who may be in danger
// first. It flags those in the snapshot.
func (cc *commandContext) listedTickets(s *snapshot, filters ...desk.TicketFilter) (found []*desk.Ticket) {
	cc.view(func(r desk.Reader) error {
		backlog := triage.ScanBacklog(r)
		for _, f := range filters {
			rows, _, err := ticketops.List(r, ticketops.Query{Filter: f, Backlog: backlog, Now: cc.now})
			if err != nil {
				return err
			}

			for _, row := range rows {
				s.danger[row.Number] = row.Danger
				if !slices.ContainsFunc(found, func(t *desk.Ticket) bool { return t.Number == row.Number }) {
					found = append(found, row.Ticket)
				}
			}
		}
		return nil
	})

	return triage.DangerFirst(found, func(t *desk.Ticket) bool { return s.danger[t.Number] })
}

// asClause lowers the first letter of one of the desk's sentences, so that it can follow a refusal's marker.
func asClause(sentence string) string {
	first, n := utf8.DecodeRuneInString(sentence)
	return string(unicode.ToLower(first)) + sentence[n:]
}
