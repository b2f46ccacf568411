// SPDX-License-Identifier: Apache-2.0

package console

import "testing"

const openChatAndTicket = "Mia asks reference: Hi; sally: 1; sally: ticket #reference kim@example.org Maps; "

func TestSendAfterAMistake(t *testing.T) {
	for script, want := range map[string]string{
		"sally@1: Note the time; sally@1: !sned; sally@1: !send": "Mia gets: Note the time",
		"sally@1: Note the time; sally@1: send; sally@1: !send":  "Mia gets: Note the time",
		"sally@1: note rude; sally@t2: Hello; sally@1: !send":    "!send held 1",

		"sally@t2 (id a): Note it; sally@t2 (corrects a): Hello; sally@t2: !send":                `Sending "Hello"`,
		"sally@t2: Dear Kim,; sally@t2: Upstairs.; sally@t2: !send":                              `Sending "Dear Kim," (2 lines) to kim@`,
		"sally@t2: Hello; sally@t2 (id a): note rude; sally@t2 (retracts a): -; sally@t2: !send": `Sending "Hello"`,
	} {
		newScriptRunner(t).assertTalk(openChatAndTicket+script, want)
	}
}

func TestUndoAfterSend(t *testing.T) {
	for script, want := range map[string]string{
		"sally@t2: PS; sally@t2: !reply":                           "Unsend your previous email: !undo",
		"sally@t2: !undo; wait 61s; sally@t2: PS; sally@t2: !undo": `It was: "PS"`,
		"wait 61s; sally@t2: !undo":                                "Not undone: your email has already been sent",
		"wait 61s; sally@t2: PS; sally@t2: !undo; sally@t2: !1":    `It was: "PS"`,
	} {
		newScriptRunner(t).assertTalk(openChatAndTicket+"sally@t2: Hello; sally@t2: !send; "+script, want)
	}
}

func TestSendListsEveryHeldText(t *testing.T) {
	const script = "sally@1: note a; sally@1: note b; sally@1: note c; sally@1: note d; sally@1: !who; sally@1: !send"
	newScriptRunner(t).assertTalk(openChatAndTicket+script, "!send held 1", "!send held 2", "!send held 3", "!send held 4")
}
