// SPDX-License-Identifier: Apache-2.0

// Package triage holds the rules about waiting patrons that the web UI and the XMPP bot share and
// that depend on what a message says: who comes first, which replies only ask for time, and which
// email addresses a patron has typed. They are heuristics that change between versions, so they
// cannot be part of the replicated state machine.
package triage

import (
	"iter"

	"refdesk/cluster/desk"
)

// DangerFirst returns the items in danger followed by the others, each in their original order.
func DangerFirst[T any](items []T, inDanger func(T) bool) []T {
	var first, rest []T
	for _, item := range items {
		if inDanger(item) {
			first = append(first, item)
		} else {
			rest = append(rest, item)
		}
	}
	return append(first, rest...)
}

// ticketBatchSize is how many tickets WaitingTickets reads per batch.
const ticketBatchSize = 500

// WaitingTickets yields all waiting tickets that match f, oldest first.
func WaitingTickets(r desk.Reader, f desk.TicketFilter) iter.Seq[*desk.Ticket] {
	f.Waiting = true
	return func(yield func(*desk.Ticket) bool) {
		request := desk.PageRequest{Limit: ticketBatchSize}
		seen := map[uint64]bool{} // a request past the last match returns the last page again
		for {
			page := r.TicketPage(f, request)
			for _, t := range page.Rows {
				if !seen[t.Number] && !yield(t) {
					return
				}
				seen[t.Number] = true
			}

			if page.After == "" {
				return
			}
			request.From = page.After
		}
	}
}
