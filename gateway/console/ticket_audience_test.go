// SPDX-License-Identifier: Apache-2.0

package console

import (
	"testing"

	"refdesk/cluster/desk"
)

func TestExplicitRepliesAreNotChecked(t *testing.T) {
	for _, script := range []string{
		"sally@t2: !reply Follow @ben; sally@t2: !send",
		"sally@t2 (id a): !reply Hi; sally@t2 (corrects a): !reply Follow @ben; sally@t2: !send",
		"sally@1: !email mia@example.org; sally@1: !mail Follow @ben; sally: !send 3",
	} {
		newScriptRunner(t).assertTalk(openChatAndTicket+script, `Sending "Follow @ben"`)
	}

	w := newScriptRunner(t)
	w.assertTalk(openChatAndTicket + "sally@t2: !reply")
	w.s.mustDo(staff("sally"), &desk.SaveDraft{Ticket: 2, Text: "Follow @ben"})
	w.assertTalk("sally@t2: !send", "Sending")
}

func TestReplacingDraftText(t *testing.T) {
	const refused = "sally@t2 (corrects a): Follow @ben"
	const unsent = "sally@t2: !send; sally@t2: !undo; sally@t2 (corrects a): Hi"
	for _, tc := range []struct{ script, want string }{
		{refused, "remove the old with !undo,"},
		{refused + "; sally@t2: !undo; sally@t2: Follow @ben; sally@t2: !1; sally@t2: !send", `Sending "Follow @ben"`},
		{"sally@t2: Bye; " + refused, "anyway, edit the draft on the staff pages"},
		{unsent, "remove it, or edit it on the staff pages"},
		{unsent + "; sally@t2: !undo; sally@t2: !ok; sally@t2: Hi; sally@t2: !send", `Sending "Hi"`},
	} {
		newScriptRunner(t).assertTalk(openChatAndTicket+"sally@t2 (id a): Hello; "+tc.script, tc.want)
	}
}
