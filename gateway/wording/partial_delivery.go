// SPDX-License-Identifier: Apache-2.0

package wording

import (
	"slices"

	"refdesk/cluster/desk"
)

// PartialDelivery describes a reply that is being retried for only some of its recipients. It returns
// "" for any other entry.
func PartialDelivery(rd desk.Reader, e *desk.TicketEntry) string {
	if e.Mail != desk.OutDeferred {
		return ""
	}

	m, err := rd.MailOut(e.MailID)
	if err != nil || len(m.To) == 0 || len(m.To) >= len(e.Recipients) {
		return ""
	}

	delayed := "Delayed for " + List(m.To) + ", retrying"
	t, err := rd.UnmergedTicket(e.Ticket)
	if err != nil || t.Parent != 0 {
		return delayed
	}

	isPatron := func(address string) bool { return desk.SameAddress(address, t.Email) }
	if slices.ContainsFunc(e.Recipients, isPatron) && !slices.ContainsFunc(m.To, isPatron) {
		return "Sent to the patron. " + delayed
	}
	return delayed
}

// WasMailCancelled reports whether the desk stopped an outgoing email before it was sent.
func WasMailCancelled(rd desk.Reader, mail uint64) bool {
	m, err := rd.MailOut(mail)
	return err == nil && m.WasCancelled()
}
