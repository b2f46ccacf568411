// SPDX-License-Identifier: Apache-2.0

package desk

import "slices"

// markSMSGap records that the texts received since the backup are lost. Twilio's are fetched again,
// and Twilio enforces STOP itself.
func (s *state) markSMSGap() {
	for _, n := range find[SMSNumber](s, Range{}) {
		if n.Settings.Gateway == SMSKannel {
			n.LostAfter = s.now
			put(s, n)
		}
	}
}

// mayHaveLostStop reports whether a phone's last text may have been a STOP that a restore has lost.
func (n *SMSNumber) mayHaveLostStop(src ReadTx, phone string) bool {
	if n.LostAfter == 0 {
		return false
	}

	isLater := func(e *TicketEntry) bool { return e.At > n.LostAfter }
	return !slices.ContainsFunc(textsFrom(src, n.Settings.Number, phone), isLater)
}
