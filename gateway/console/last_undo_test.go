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
		dismissed + "sally@1: !who; sally: !undo":           restored,
		dismissed + "Mia says 1: Hello?; sally: undo":       restored,
		"sally: !record phone renewals; sally: !undo":       "No longer counted",
		"sally@t2: Upstairs.; sally: !send 2; sally: !undo": "back in your draft",
	})
	assertLastAnswersOmit(t, dismissed, map[string]string{"sally: !undo": "chat 1"})
}

func TestBareUndoAtTheBotNeedsNoOffer(t *testing.T) {
	assertLastAnswers(t, "sally@1: Upstairs.; ", map[string]string{
		"sally: !close 1 renewals; sally: !undo": "Chat 1 is open again",
		"sally: !tag 1 renewals; sally: !undo":   "no longer tagged renewals",
		"sally: !release 1; sally: !undo":        "Chat 1 is yours again",
		"sally: !close 2; sally: !undo":          "Your !close is undone. Ticket 2 is new again.",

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
	if a := sr.last; !hasMarker(a.Text) || a.Reply.Seq != 0 {
		sr.t.Errorf("after %s: got %q, want nothing undone", after, a.ForXMPP())
	}
}

func TestUndoGoesBackOnline(t *testing.T) {
	assertLastAnswers(t, "", map[string]string{
		"sally: !off; sally: !undo; sally: !status":                          "You are online",
		"sally@1: !off 15m; sally@1: !undo; sally: !status":                  "You are online",
		"sally: !on 1h; wait 20m; sally: !off; sally: !undo; sally: !status": "online for 40 min",
		"sally: !off; sally: !off; sally: !undo; sally: !status":             "You are offline",
	})
}

func TestIrreversibleActionOffersARepair(t *testing.T) {
	assertLastAnswers(t, "", map[string]string{
		"sally@1: !email mia@example.org; sally@1: !undo": "Correct it: !email EMAIL",
		"sally@1: !name Mai; sally@1: !undo":              "Correct it: !name NAME",
	})
}

func TestOKInADraftOffersSend(t *testing.T) {
	assertLastAnswer(t, "sally@t2: Upstairs.; sally@t2: !ok", "Send your draft to the patron: !send")
}

func TestUndoAfterForward(t *testing.T) {
	const forward = "sally@t2: For Kim.; sally@t2: !forward it@uni.example Can you check?; "
	assertLastAnswers(t, forward, map[string]string{
		"sally@t2: !undo":                       "Your draft in forward 3 was discarded.\n    | It was: \"Can you check?\"",
		"sally@t2: !undo; sally@t2: !reply":     "For Kim.",
		"sally@t2: !undo; sally@t2: !undo":      "already undone",
		"sally@t3: By Friday.; sally@t2: !undo": "forward 3 has changed since",
		"sally@t2: !ok":                         "Unsend it: !undo",
		"sally@t2: !ok; sally@t2: !undo":        "Your email was cancelled",
	})
}
