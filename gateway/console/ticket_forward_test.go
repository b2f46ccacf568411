// SPDX-License-Identifier: Apache-2.0

package console

import "testing"

func TestCloseInForward(t *testing.T) {
	const (
		refused = "Not closed: this is a forward"
		discard = "Discard it: !undo draft"
	)
	assertLastAnswers(t, "sally@t2: Dear Kim.; sally@t2: !forward it@uni.exmaple Can you check?; ", map[string]string{
		"sally@t3: !close": discard,
		"sally: !close 3":  "Discard it: !undo 3 draft",
		"sally@t3: !send; sally@t3: !undo; sally@t3: !close": discard,

		"sally: !off":                                          "drafts in ticket 2 and forward 3.",
		"sally@t3: !close; sally@t3: !reply":                   "Can you check?",
		"sally@t3: !close; sally@t3: !undo draft; sally: !off": "draft in ticket 2.",
		"sally@t3: !close; sally@t2: !reply":                   "Dear Kim.",
		"sally@t3: !close; sally: !tickets":                    "!2 kim@example.org",
		"sally@t3: !close; sally@t3: !close":                   refused,
		"ben@t3: !close":                                       refused,
		"ben@t3: !close; sally@t3: !reply":                     "Can you check?",

		"sally@t3: !send; sally@t3: !close":                                          refused,
		"ben@t3: Any news?; ben@t3: !send; sally@t3: !close":                         refused,
		"sally@t3: !send; wait 2m; sally@t3: PS; sally@t3: !close":                   refused,
		"sally@t3: !send; wait 2m; sally@t3: PS; sally@t3: !close; sally@t3: !reply": "| PS",
	})
}

func TestHoldQuotesAnswerToForward(t *testing.T) {
	const (
		setup = "sally@t2: !forward it@uni.example Can you check?; sally@t3: !send; wait 2m; "
		fixed = "mail 3 from it@uni.example: Fixed.; "
		draft = "sally@t2: Dear Kim.; "
		send  = "sally@t2: !send"
	)
	assertLastAnswers(t, setup, map[string]string{
		draft + fixed + send: "Not sent: while you were writing, it@uni.example answered your forward: \"Fixed.\"\n" +
			"    | Send your draft to the patron anyway: !send",
		draft + fixed + send + "; " + send:                         "Sending",
		fixed + draft + send:                                       "Sending",
		draft + fixed + "mail 3 from it@uni.example: No.; " + send: "\"Fixed.\"\n    | it@uni.example answered your forward: \"No.\"",
		"ben@t2: Hi.; " + fixed + "ben@t2: !send":                  "answered forward 3:",
		draft + "held mail 3 from eve@else.example: Pay.; " + send: "eve@else.example wrote in your forward, but the email is on hold.\n",
	})
}
