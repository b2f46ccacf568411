// SPDX-License-Identifier: Apache-2.0

package wording

import (
	"cmp"
	"fmt"

	"refdesk/cluster/desk"
)

// MessageNoun returns what a ticket's messages are called: "email" or "text". t may be nil.
func MessageNoun(t *desk.Ticket) string {
	if t != nil && t.BySMS() {
		return "text"
	}
	return "email"
}

// SMSDelivery describes the state of an outgoing text.
func SMSDelivery(m *desk.SMSOut) string {
	why := m.Why
	if m.Refusal != "" {
		why = Refusal(&desk.Error{Code: desk.Invalid, Field: m.Refusal}, nil)
	}

	if m.AtGateway {
		return "Queued: " + why
	}
	if m.Redundant {
		return "Not needed: the gateway confirms this opt-out itself"
	}

	switch m.State {
	case desk.OutSent:
		return "Sent"
	case desk.OutDelivered:
		return "Delivered"
	case desk.OutFailed:
		return "Not delivered: " + cmp.Or(why, "the reason is unknown")
	case desk.OutUnconfirmed:
		return "Unconfirmed: the gateway may or may not have sent it"
	case desk.OutUndone:
		return "Cancelled before sending"
	case desk.OutDeferred:
		return "Queued: the gateway is unavailable"
	}
	return "Queued"
}

// SMSProblem explains why a number's texts are failing, or returns "".
func SMSProblem(n *desk.SMSNumber, now desk.Time) string {
	switch {
	case n.CapReached(now):
		return fmt.Sprintf("It has reached its daily cap of %d. Replies fail until midnight UTC, or until an admin raises the cap.",
			n.Settings.DailyCap)
	case n.Problem != "":
		return "Its texts are rejected: " + n.Problem + "."
	}
	return ""
}

// SMSWarning is like SMSFailure, but also reports a gateway that holds up the queue. Health checks
// learn of that from the sending job instead.
func SMSWarning(r desk.Reader, n *desk.SMSNumber, now desk.Time) string {
	if why := r.SMSDelay(n.Settings.Number); why != "" {
		return "Its texts are waiting: " + why + "."
	}
	return SMSFailure(r, n, now)
}

// SMSFailure is like SMSProblem, but also judges the number by the outcomes of its recent texts.
func SMSFailure(r desk.Reader, n *desk.SMSNumber, now desk.Time) string {
	problem := SMSProblem(n, now)
	if why := r.SMSFault(n, now); why != "" && problem == "" {
		return "Its texts are not getting through: " + why + "."
	}
	return problem
}
