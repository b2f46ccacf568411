// SPDX-License-Identifier: Apache-2.0

package console

import "testing"

func TestSentenceThatStartsWithACommandIsProposed(t *testing.T) {
	const claims = "Claim chat 3 and send it to Noor: !ok"
	assertLastAnswers(t, "sally@1: Upstairs.; Noor asks reference: Where?; ", map[string]string{
		"sally (ring 3): On Sunday we open at 10.; sally: !ok": "Noor gets: On Sunday we open at 10.",
		"sally: 3 Close to the entrance; sally: !ok":           "Noor gets: Close to the entrance",
		"sally: 3; sally: On the second floor; sally: !ok":     "Noor gets: On the second floor",
		"sally: 3; sally: Leave it with me; sally: !ok":        "Noor gets: Leave it with me",
		"sally (ring 3): Still there?":                         claims,
		"sally (ring 3): Find it on the second floor":          claims,

		"sally: On the second floor":                      "enter a duration",
		"sally (ring 3): Claim":                           "Chat 3 is yours",
		"sally (ring 3): Off 15m":                         "offline",
		"sally (ring 3): !Off for a while":                "enter a duration",
		"sally (ring 3): find old town maps":              "old maps",
		"sally: 3; sally: Find old town maps":             "old maps",
		"sally: 3; sally: 3 Tag renewals printers":        "Chat 3 is tagged",
		"sally: 3; sally: Tag 3 renewals":                 "Chat 3 is tagged",
		"sally: 3; sally: 3 Name Nora Lee; sally: !who 3": "Nora Lee",
		"sally: 3; sally: 3 Ticket Needs a map":           "asked for an email address",
		"sally: 3; sally: 3 Name Nora":                    "Nora",
		"sally: 3; sally: 3 Note that she is regular":     "only staff see it",
	})
}

func TestTextAfterTheNumberOfAnOwnChatIsProposed(t *testing.T) {
	assertLastAnswers(t, "sally@1: Upstairs.; ", map[string]string{
		"sally: 1 By the lift.":             "Send it to Mia in chat 1: !ok",
		"sally: 1 By the lift.; sally: !ok": "Mia gets: By the lift.",
		"sally: By the lift.":               notForPatrons,
		"ben: 1 By the lift.":               notForPatrons,
	})
}

func TestProposedTextIsNotSentAfterASignOfDanger(t *testing.T) {
	const danger = "I want to kill myself"
	assertLastAnswers(t, "", map[string]string{
		"Noor asks reference: Lockers?; sally: 3 In the hall.; Noor says 3: " + danger + "; sally: !ok": "Not sent: Noor has written again, and may be in danger.",
		"Noor asks reference: Lockers?; sally: 3 In the hall.; Noor says 3: Big ones; sally: !ok":       "Noor gets: In the hall.",
		"Noor asks reference: " + danger + "; sally: 3 I am here.; sally: !ok":                          "Noor gets: I am here.",
	})
}

func TestTraineeCanUndoAtTheBot(t *testing.T) {
	assertLastAnswers(t, "Noor asks reference: Lockers?; tom: 3 In the hall.; tom: !ok; ", map[string]string{
		"tom: !undo":                         "Removed from the chat with Noor",
		"tom: !close 3 renewals; tom: !undo": "Chat 3 is open again",
		"tom: !tag 3 renewals; tom@3: By the door.; tom: !undo": "you have worked elsewhere",
	})
}
