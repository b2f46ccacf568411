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

func TestStepsFitTheirPlace(t *testing.T) {
	const race = "Noor asks reference: Maps?; sally: !tags 1; wait 1s; ben: 3; sally: 3"
	assertLastAnswer(t, race, "Ben claimed chat 3 first")
	assertLastAnswersOmit(t, "", map[string]string{
		race:                            "list above",
		"sally@t2: !mine; sally@t2: !1": "here",
		"sally@t2: !history":            "xmpp:",
	})
}

func TestAnswersRepeatNothing(t *testing.T) {
	const transcript = "sally@1: One; wait 2s; sally@1: Two; wait 5m; sally@1: Three; sally@1: !history"
	assertLastAnswers(t, "", map[string]string{
		"sally@1: !close": ", !2 ",
		transcript:        "\n    | Sally: Two\n    | (just now) Sally: Three",
	})
	assertLastAnswersOmit(t, "", map[string]string{
		"sally: 2": "Maps",
	})
}
