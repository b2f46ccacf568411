// SPDX-License-Identifier: Apache-2.0

package console

import (
	"fmt"
	"strings"
	"testing"
)

func TestTicketsThatNeedAnAnswerComeFirst(t *testing.T) {
	const setup = "sally: !claim 2; sally@t2: Upstairs.; " +
		"sally: ticket #reference tia@example.org Fines; sally: !release 3; " +
		"sally: ticket #reference tom@example.org Census; sally@t4: Yes.; sally@t4: !send; " +
		"ben: ticket #reference bo@example.org Lockers; ben: !claim 5; "
	lines := func(all ...string) string { return strings.Join(all, "\n    | ") }
	assertLastAnswers(t, setup, map[string]string{
		"sally: !tickets": lines("Yours to answer:", "!2 kim@example.org: Maps (draft)", "Unassigned:", "!3 tia@example.org: Fines",
			"Waiting for patron:", "!4 tom@example.org: Census", "Open one: !2"),
		"sally: !tickets all": lines("With colleagues:", "!5 bo@example.org: Lockers (with Ben)", "Waiting for patron:"),
		"ben: !tickets all":   "Maps (with Sally)",

		"sally@t4: !forward it@uni.example Hm?; sally: !tickets":  "Census (draft in forward 6)",
		"mail 4 from tom@example.org: And 1861?; sally: !tickets": "Census (unread)",
		"sally: !close 3; sally: !tickets closed":                 lines("Closed:", "!3 tia@example.org: Fines"),
		"sally: !tickets nowhere":                                 "Not done: no department",
	})
}

func TestTicketLimitCutsAnsweredTicketsFirst(t *testing.T) {
	sr := newScriptRunner(t)
	sr.assertTalk("sally: ticket #reference kim@example.org Maps; sally: !claim 1; " +
		"sally: ticket #reference tia@example.org Fines; sally: !release 2")
	for n := 3; n < maxChats+5; n++ {
		sr.assertTalk(fmt.Sprintf("wait 1s; sally: ticket #reference p%[1]d@example.org Done; sally@t%[1]d: Yes.; sally@t%[1]d: !send", n))
	}

	for _, command := range []string{"!tickets", "!tickets all", "!tickets reference"} {
		sr.assertTalk("sally: "+command, "The first 30 tickets", "!1 kim@example.org", "!2 tia@example.org", "/tickets")
	}
}
