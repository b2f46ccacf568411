// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"cmp"
	"slices"
	"time"
)

// Error codes do not reliably tell a broken sender from a bad recipient, so mail accounts and SMS
// numbers are judged by outcomes. A sender is at fault if messages to RefusalRunLength different
// recipients fail in a row, or if none gets through within MaxRefusalAge of an unexplained failure.
const (
	RefusalRunLength = 3
	MaxRefusalAge    = 30 * time.Minute
)

// maxRecentSMS limits SMSNumber.Recent.
const maxRecentSMS = 20

// SMSFault returns why a number's recent texts show it to be at fault, or "". It requires ManageDesk.
func (r Reader) SMSFault(n *SMSNumber, now Time) string {
	if !r.require(ManageDesk) {
		return ""
	}

	var latestReason string
	recipients := map[string]bool{}
	for _, ref := range slices.Backward(n.Recent) {
		m := load[SMSOut](r.src, entryKey(ref.Ticket, ref.Entry))
		if m == nil || m.Ref != ref {
			continue
		}

		old := now.Sub(m.ClaimedAt) >= MaxRefusalAge
		switch {
		case m.AtGateway:
			return m.Why
		case m.State == OutDelivered, m.State == OutSent && old: // some carriers report only failures
			return ""
		case m.State != OutFailed && m.State != OutUnconfirmed, m.Refusal != "":
			continue
		}

		latestReason = cmp.Or(latestReason, m.Why, "the gateway does not confirm them")
		recipients[loadOr(r.src, &Ticket{Number: ref.Ticket}).PhoneHash] = true
		if len(recipients) >= RefusalRunLength || (old && !m.Explained) {
			return latestReason
		}
	}
	return ""
}
