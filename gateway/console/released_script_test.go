// SPDX-License-Identifier: Apache-2.0

package console

import "testing"

// assertLastAnswers calls assertLastAnswer for each script, preceded by setup.
func assertLastAnswers(t *testing.T, setup string, scripts map[string]string) {
	for script, want := range scripts {
		assertLastAnswer(t, setup+script, want)
	}
}

func TestSecondSendAfterAddressChange(t *testing.T) {
	const (
		setup = "sally@t2: Upstairs.; sally@t2: !email new@example.org; sally@t2 (key k): !send; "
		other = "sally: ticket #reference tia@example.org Fines; "
		sent  = ` to new@example.org in 1 min`
		asked = "Choose who gets it"
	)
	assertLastAnswers(t, setup, map[string]string{
		"sally@t2: !send":                                   sent,
		"sally: !send 2 noquote":                            sent,
		"sally@t2: !send new@example.org":                   sent,
		"sally@t2: More.; sally@t2: !send; sally@t2: !send": sent,

		"sally@t2 (key k): !send":                                         asked,
		"sally@t2: More.; sally@t2: !send":                                asked,
		"ben: !email 2 eve@example.org; sally@t2: !send":                  asked,
		other + "sally merges 3 into 2; sally@t2: !send; sally@t2: !send": asked,

		// The ticket has one address, but the draft was written for two patrons.
		other + "sally@t3: Tia owes 6.; sally@t3: !email new@example.org; sally merges 3 into 2; sally@t2: !send; sally@t2: !send": asked,
	})
}

func TestRedactShortWord(t *testing.T) {
	assertLastAnswer(t, "sally uploads 737.pdf; sally@t2: {sally/737.pdf}; sally@t2: !redact 737; sally@t2: !1", "still attached")

	const asked = "Confirm what to redact from"
	assertLastAnswers(t, "Mia says 1: My PIN is 737; ", map[string]string{
		"sally@1: !redact 737":                                           "Redacted everywhere",
		"sally@t2: !note It is 737; sally@t2: !redact 737":               "Redacted",
		"Noor asks reference: Code 737?; sally: 3; sally@3: !redact 737": "Redacted everywhere",

		"sally@1: !redact 73":                                  asked,
		"sally@1: !redact PIN":                                 asked,
		"Mia says 1: Yes, 737; sally@1: !redact 737":           asked,
		"Mia says 1: Or 7370; sally@1: !redact 737":            asked,
		"sally@1: !tag; sally@1: Thanks; sally@1: !redact 737": asked,
	})
}

func TestLeftoverAnswersSendAndRemoveNothing(t *testing.T) {
	const expired = "that list has expired"
	assertLastAnswers(t, "", map[string]string{
		"Mia says 1: It is 737; sally@1: !redact 737; sally@1: !1":     expired,
		"sally@t2: !reply @Lib; sally@t2: !1":                          expired,
		"sally@t2: note she owes; sally@t2: !reply @Lib; sally@t2: !1": expired,
		"sally@t2: !redact; sally@t2: !reply @Lib; sally@t2: !1":       expired,

		"sally@1: note she owes; sally@1: Ben, our archivist, knows.; sally@1: !send": "Not sent: no message",
	})
}

func TestTagListOutlastsReply(t *testing.T) {
	assertLastAnswer(t, "sally@t2: !tags; sally@t2: !reply We open at nine. Does that help?; sally@t2: !1", "agged")
}

func TestCloseReportsCancelledTransfer(t *testing.T) {
	assertLastAnswers(t, "sally@1: !transfer ben; ", map[string]string{
		"sally@1: !close renewals":                                "This cancelled the transfer to Ben.\n    | Reopen the chat: !undo\n",
		"sally@1: Bye; sally: !close 1 renewals":                  "This cancelled the transfer to Ben.\n    | Reopen the chat: !undo 1",
		"sally@1: !close renewals; sally@1: !undo":                "Chat 1 is open again",
		"ben: !decline 1; sally@1: Bye; sally@1: !close renewals": "tagged renewals.\n",
	})
}
