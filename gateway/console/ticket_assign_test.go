// SPDX-License-Identifier: Apache-2.0

package console

import (
	"strings"
	"testing"
)

func TestAssignSeveralTickets(t *testing.T) {
	const (
		setup = "sally: ticket #reference tia@example.org Fines; "
		both  = "Ticket 2 is now assigned to Ben.\nTicket 3 is now assigned to Ben."
	)
	for script, want := range map[string]string{
		"sally: !assign 2 3 ben":                      both,
		"sally: !assign 2,3 ben.":                     both,
		"sally: assign #2, #3 and 2 to ben back in 4": both,
		"sally: !assign 2 3 me":                       "Ticket 3 is now yours.",
		"sally: !assign 2 3 #digital":                 "Ticket 3 is now assigned to Digital Learning.",
		"sally@t3: Hi; sally: !assign 2 3 ben":        both + " Your unsent draft",

		"sally: !assign 99 1 2 3 ben":                                 "access to it.\n1 was not assigned: chat 1 has no ticket yet.\n" + both,
		"sally@t2: !forward it@uni.example; sally: !assign 4 2 3 ben": "Ticket 4 was not assigned: ",

		"sally: !assign 98 99 ben":                "Not assigned: none of these tickets.\n98 was not assigned",
		"sally: !assign 2 3":                      "!assign 2 3 NAME",
		"sally: !assign 2 3 zed":                  "is called zed",
		"sally: !assign 2 3 be":                   "!assign 2 3 @bella",
		"sally (late 5m): !assign 2 3 ben":        "Not done",
		"sally@t2: !assign 3 ben":                 "Not assigned",
		"sally: !assign 3 be; sally: !assign 3 2": "Ticket 3 is now assigned to Be",

		"sally: !assign " + strings.Repeat("2 ", 51) + "ben": "at most 50",
	} {
		if got := runScript(t, setup+script).last.ForXMPP(); !strings.Contains(got, want) {
			t.Errorf("%s: got %q, want %q", script, got, want)
		}
	}

	const assign = "sally (key k): !assign 2 3 ben; "
	assertLastAnswer(t, setup+assign+"ben: !status", "and 2 tickets")
	assertLastAnswer(t, setup+assign+"ben: !release 3; "+assign+"ben: !status", "and 1 ticket")
}
