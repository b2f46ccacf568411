// SPDX-License-Identifier: Apache-2.0

package console

import "testing"

func TestRefusedCcGivesAdvice(t *testing.T) {
	const (
		draft  = "sally@t2: Hello.; "
		untick = "sally@t2: !cc -roy@example.org"
	)
	assertLastAnswer(t, untick, "no draft yet")
	assertLastAnswer(t, draft+untick, "is not on this ticket")
	assertLastAnswer(t, draft+"sally@t2: !cc roy", `"roy" is not an email address`)
	assertLastAnswer(t, draft+"sally@t2: !send; "+untick, "Unsend it: !undo\n")
	assertLastAnswer(t, draft+"sally@t2: !send; sally: !cc 2 -roy@example.org", "Unsend it: !undo 2")
}

func TestSendAsksOnceAfterRefusedCc(t *testing.T) {
	const (
		refused = "sally@t2: !cc -roy; "
		send    = "sally@t2: !send"
		asked   = "Not sent: your last !cc changed nothing. The draft goes to kim@example.org"
		sent    = `Sending "Hello." to kim@example.org`
	)
	assertLastAnswer(t, refused+"sally@t2: Hello.; "+send, asked)
	assertLastAnswers(t, "sally@t2: Hello.; ", map[string]string{
		refused + send: asked,
		refused + "sally@t2: !cc; sally@t2: More.; " + send:          asked,
		refused + "sally@t2 (key k): !send; sally@t2 (key k): !send": asked,
		refused + "sally: !send 2 noquote":                           "to kim@example.org: !send 2 noquote",
		"sally: !cc 2 tutor@example.org; " + send:                    asked,
		"sally@t2: !cc -kim@example.org; " + send:                    asked,

		"sally@t2 (id c): !cc kim@example.org; sally@t2 (corrects c): !cc -roy@example.org; " + send:            asked,
		"sally: ticket #reference kim@example.org Fines; " + refused + "sally merges 2 into 3; sally@t3: !send": asked,

		refused + send + "; " + send:                       sent,
		refused + "sally@t2: !cc kim@example.org; " + send: sent,
		"sally@t2: !cc; " + send:                           sent,
		"ben: !cc 2 -roy; " + send:                         sent,
	})
}

func TestCcWithSpaceAfterBang(t *testing.T) {
	assertLastAnswer(t, "sally@t2: Hello.; sally@t2: ! cc -roy@example.org", "command: !cc -roy@example.org")
}
