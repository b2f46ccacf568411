// SPDX-License-Identifier: Apache-2.0

package console

import "testing"

func TestAnswersGiveTheLineToType(t *testing.T) {
	assertLastAnswers(t, "", map[string]string{
		"sally@1: !close":               "Type !1 for the first, or !1 3 for several",
		"sally@1: !tikcet Fines":        "To run it as a command: !ticket Fines.",
		"sally@1: !noet rude last time": "To save it as a note: !note rude last time.",
		"sally@t2: Upstairs.":           "Your signature will be added. To send it to the patron: !send.",

		"sally@t2: !noet x; sally@t2: Upstairs.; sally@t2: !send": "was not added to your draft. To add what is missing: !reply TEXT.",
	})
}
