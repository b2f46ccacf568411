// SPDX-License-Identifier: Apache-2.0

package console

import (
	"testing"

	"refdesk/cluster/desk"
)

const dismissed = "Noor asks reference: Maps?; Noor leaves 3; sally@1: !tag renewals; sally: !dismiss 3 spam; "

func TestBareUndoTakesTheOffer(t *testing.T) {
	const restored = "Chat 3 is back under Missed chats"
	assertLastAnswers(t, "", map[string]string{
		dismissed + "sally: !undo":                          restored,
		dismissed + "Mia says 1: Hello?; sally: undo":       restored,
		"sally: !record phone renewals; sally: !undo":       "No longer counted",
		"sally@t2: Upstairs.; sally: !send 2; sally: !undo": "back in your draft",
	})
	assertLastAnswersOmit(t, dismissed, map[string]string{"sally: !undo": "chat 1"})
}

func TestBareUndoAtTheBotNeedsNoOffer(t *testing.T) {
	assertLastAnswers(t, "sally@1: Upstairs.; ", map[string]string{
		"sally: !close 1 renewals; sally: !undo": "Chat 1 is open again",
		"sally: !tag 1 renewals; sally: !undo":   "The last tags were removed",
		"sally: !release 1; sally: !undo":        "Chat 1 is yours again",
		"sally: !close 2; sally: !undo":          "Reopen the ticket: !reopen 2",

		"sally: !close 1 renewals; sally@t2: Hi; sally: !undo": "Not undone",
	})
}

func TestUndoingCloseNamesTheRemovedTag(t *testing.T) {
	assertLastAnswer(t, "sally@1: Bye; sally@1: !close renewals; sally@1: !undo", "It is no longer tagged renewals.")
	assertLastAnswersOmit(t, "sally@1: Bye; sally@1: !tag renewals; ", map[string]string{
		"sally@1: !close; sally@1: !undo":          "tagged",
		"sally@1: !close renewals; sally@1: !undo": "tagged",
	})
}

func TestBareUndoAsksWhenInDoubt(t *testing.T) {
	const sent = "sally@t2: Upstairs.; sally: !send 2; "
	for _, script := range []string{
		dismissed + "sally@1: Hello.",
		dismissed + "sally@1: !who",
		dismissed + "sally: !queue",
		dismissed + "wait 11m",
		dismissed + "sally: !undo",
		dismissed + "sally: !undo send",
		dismissed + "sally: !undo draft",
		dismissed + "ben: !undo 3; wait 1s; ben: !dismiss 3 duplicate",
		sent + "wait 61s",
		sent + "sally: !reply 2 PS",
		"sally@t2: One.; sally@t2: Two.; sally: !reply 2",
		"sally uploads map.pdf; sally: !reply 2 {sally/map.pdf}",
	} {
		runScript(t, script).assertUndoAsks(script)
	}
}

func TestBareUndoAsksAfterWorkElsewhere(t *testing.T) {
	sr := runScript(t, dismissed+"wait 1s")
	sr.s.mustDo(staff("sally"), &desk.PostChatMessage{Chat: 1, Kind: desk.TextMessage, Text: "Through another node."})
	sr.assertUndoAsks("a message that the console has not seen")
}

func TestUndoSendKeepsItsMeaning(t *testing.T) {
	assertLastAnswersOmit(t, dismissed, map[string]string{"sally: !undo send": "is back", "sally: !undo draft": "is back"})
}

func (sr *scriptRunner) assertUndoAsks(after string) {
	sr.t.Helper()
	sr.assertTalk("sally: !undo")
	if a := sr.last; !IsRefusal(a.Text) || a.Reply.Seq != 0 {
		sr.t.Errorf("after %s: got %q, want nothing undone", after, a.ForXMPP())
	}
}
