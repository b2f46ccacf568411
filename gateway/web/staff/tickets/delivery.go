// SPDX-License-Identifier: Apache-2.0

package tickets

import (
	"net/http"
	"slices"

	"refdesk/cluster/desk"
	"refdesk/gateway/web/staff/session"
	"refdesk/gateway/wording"
)

// mailStalled reports whether outgoing mail stays queued for lack of a mail account.
func (p *Pages) mailStalled() bool { return p.deps.MailStalled != nil && p.deps.MailStalled() }

// mailStalledIn is like mailStalled for one department, whose library may have disabled its account.
func (p *Pages) mailStalledIn(rd desk.Reader, department string) bool {
	return p.mailStalled() || rd.LibraryMailDisabled(department)
}

// ticketMailStalled is mailStalledIn for the department of ticket n.
func (p *Pages) ticketMailStalled(r *http.Request, who *session.Identity, n uint64) bool {
	disabled, _ := desk.Get(r.Context(), p.Store, who.Actor, func(rd desk.Reader) bool {
		t, err := rd.Ticket(n)
		return err == nil && rd.LibraryMailDisabled(t.Department)
	})
	return disabled || p.mailStalled()
}

// capturesMail reports whether outgoing email stays in the Outbox, as it does in the demo.
func (p *Pages) capturesMail() bool { return p.Config.Demo && p.deps.Replier != nil }

// readDelivery reads what the ticket page says about how a reply would be delivered.
func (p *Pages) readDelivery(rd desk.Reader, t *ticketData) {
	t.Undeliverable = rd.UndeliverableAddresses(t.Ticket)
	t.MailStalled = p.mailStalledIn(rd, t.Department)
}

// UsesAddress reports whether an address is still on the ticket or one that was merged into it.
func (t *ticketData) UsesAddress(address string) bool {
	for _, part := range t.parts {
		if part.HasParticipant(address) {
			return true
		}
	}
	return false
}

// deliveryText describes the state of an entry's message.
func (p *Pages) deliveryText(rd desk.Reader, department string, state desk.MailState) string {
	switch state {
	case desk.OutToCompose, desk.OutQueued, desk.OutClaimed, desk.OutDataSent, desk.OutDeferred:
		if p.mailStalledIn(rd, department) {
			return "Not sent yet: " + wording.QueuedWithoutAccount
		}
		if state == desk.OutDeferred {
			return "Delayed, retrying"
		}
		return "Sending…"
	case desk.OutCaptured:
		if p.capturesMail() {
			return "In the Outbox: the demo sends no email"
		}
		return "Not sent: the desk had no mail account"
	case desk.OutSent:
		return "Email sent"
	case desk.OutExpired:
		return "Not sent: it expired in the queue"
	case desk.OutFailed:
		return "Not delivered"
	case desk.OutOutcomeUnknown:
		return "Possibly sent: the connection was lost"
	case desk.OutUnconfirmed:
		return "Delivery unconfirmed"
	case desk.OutUndone:
		return "Cancelled before sending"
	}
	return string(state)
}

// stoppedText describes an entry whose email the desk has stopped. It returns "" for any other.
func stoppedText(rd desk.Reader, e *desk.TicketEntry) string {
	if e.Mail == desk.OutFailed && wording.WasMailCancelled(rd, e.MailID) {
		return "Stopped before sending"
	}
	return ""
}

// failureBadge returns the ticket list's label for a reply that has not reached the patron, or "".
func failureBadge(rd desk.Reader, t *desk.Ticket) string {
	if !rd.HasUndeliveredReply(t) {
		return ""
	}

	newest := rd.Thread(t, desk.PageRequest{}).Rows
	i := slices.IndexFunc(newest, func(e *desk.TicketEntry) bool { return e.Purpose == desk.MailAnswer && e.Mail == desk.OutFailed })
	if i >= 0 && wording.WasMailCancelled(rd, newest[i].MailID) {
		return "Reply stopped"
	}
	return "Not delivered"
}

// mailColour returns the CSS class for the state of a message.
func mailColour(state desk.MailState) string {
	switch state {
	case desk.OutSent:
		return "good"
	case desk.OutFailed, desk.OutOutcomeUnknown, desk.OutUnconfirmed, desk.OutCaptured, desk.OutExpired:
		return "bad"
	}
	return "wait"
}
