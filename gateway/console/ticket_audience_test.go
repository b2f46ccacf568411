// SPDX-License-Identifier: Apache-2.0

package console

import (
	"testing"

	"refdesk/cluster/desk"
)

func TestSendChecksBrowserDraft(t *testing.T) {
	for _, level := range []uint64{8, desk.Level} {
		w := newScriptRunnerAt(t, level)
		w.assertTalk(openChatAndTicket + "sally@t2: !reply")
		var version uint64
		save := func(text string) {
			version = w.s.mustDo(staff("sally"), &desk.KeepDraft{Ticket: 2, Text: text, Version: version}).Seq
		}

		save("Hello\n@ben a scam?\nCan someone check?")
		for range 2 { // a retransmission is not an answer
			w.assertTalk("sally@t2 (key k): !send", "Not sent yet: is “@ben a scam?” or “Can someone check?” for a colleague?")
		}

		save("Hello\n@ben a scam?\nRude, @ben")
		w.assertTalk("sally: !send 2", "Not sent yet: is “@ben” for a colleague?", "anyway: !send 2")
		w.assertTalk("sally@t2: !send", "will be sent")
		w.assertTalk("sally@t2: !undo; sally@t2: !send", "will be sent")
	}
}

func TestWaysToReplaceDraftText(t *testing.T) {
	const refused = "sally@t2 (corrects a): Follow @ben"
	const unsent = "sally@t2: !send; sally@t2: !undo; sally@t2 (corrects a): Hi"
	for _, tc := range []struct{ script, want string }{
		{refused, "remove the old with !undo,"},
		{refused + "; sally@t2: !undo; sally@t2: Follow @ben; sally@t2: !1; sally@t2: !send", "«Follow @ben», will be sent"},
		{"sally@t2: Bye; " + refused, "anyway, edit the draft on the staff pages"},
		{unsent, "remove it and type it again"},
		{unsent + "; sally@t2: !undo; sally@t2: Hi; sally@t2: !send", "«Hi», will be sent"},
	} {
		newScriptRunner(t).assertTalk(openChatAndTicket+"sally@t2 (id a): Hello; "+tc.script, tc.want)
	}
}
