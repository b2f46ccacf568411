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
	assertLastAnswer(t, draft+"sally@t2: !cc roy", "«roy» is not an email address")
	assertLastAnswer(t, draft+"sally@t2: !send; "+untick, "To unsend it: !undo.")
	assertLastAnswer(t, draft+"sally@t2: !send; sally: !cc 2 -roy@example.org", "To unsend it: !undo 2.")
}
