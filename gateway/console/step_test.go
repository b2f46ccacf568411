// SPDX-License-Identifier: Apache-2.0

package console

import "testing"

func TestAnswersGiveTheLineToType(t *testing.T) {
	assertLastAnswers(t, "", map[string]string{
		"sally@1: !close":               "Pick one or more: !1 3",
		"sally@1: !tikcet Fines":        "Run it as a command: !ticket Fines\n",
		"sally@1: !noet rude last time": "Save it as a note: !note rude last time\n",
		"sally@t2: Upstairs.":           "Your signature will be added.\n    | Send it to the patron: !send",

		"sally@t2: !noet x; sally@t2: Upstairs.; sally@t2: !send": "Add what is missing: !reply TEXT",
	})
}
