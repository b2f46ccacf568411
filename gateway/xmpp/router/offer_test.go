// SPDX-License-Identifier: Apache-2.0

package router

import "testing"

func TestColleagueIsToldOfWithdrawnOffer(t *testing.T) {
	for command, reason := range map[string]string{
		"!close renewals": "it was closed before you accepted",
		"!release":        "it is back in the queue",
	} {
		t.Run(command, func(t *testing.T) {
			h := newTestDesk(t, 1)
			ana, _ := h.claimedChat()
			ben := h.online("ben", 0)
			ana.write(c1, "!transfer ben")
			ben.receive(bot, "is offering you chat 1")

			ana.write(c1, command)
			ben.receive(bot, "Chat 1 is no longer offered to you: "+reason)
		})
	}
}
