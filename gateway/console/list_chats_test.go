// SPDX-License-Identifier: Apache-2.0

package console

import (
	"strings"
	"testing"
)

func TestPickingListedChats(t *testing.T) {
	const (
		waiting = "Noor asks reference: Where are the maps?; "
		missed  = waiting + "Noor leaves 3; "
	)
	assertLastAnswers(t, waiting, map[string]string{
		"sally: !queue":                             `!3 Noor, 0 s: "Where are the maps?"`,
		"sally: !queue; sally: !3":                  "Chat 3 is yours",
		"sally@1: !queue; sally@1: !3":              "Chat 3 is yours",
		"sally@t2: !queue; sally@t2: !3":            "Chat 3 is yours",
		"sally: !queue; sally: !mine; sally: !3":    "Chat 3 is yours",
		"sally: !queue; ben: 3; sally: !3":          "Ben claimed chat 3 first",
		"sally: !queue; sally: !3 1":                "one number at a time",
		"sally@1: !queue; sally@1: !9":              "no number 9",
		"sally@1: !queue; wait 11m; sally@1: !3":    "Not done: ",
		"sally@1: !queue; sally@1: !c; sally@1: !3": "We are open until",

		"sally: !mine; sally: !1":               "xmpp:c1@chat.desk.example",
		"sally: 3; sally@3: !mine; sally@3: !1": "xmpp:c1@chat.desk.example",
		"sally@1: !mine; sally@1: !1":           "This is the window of chat 1",
		"sally: 3; sally@3: !mine; sally@3: 1":  "(held)",
		"sally@t2: !mine; sally@t2: 1":          "Not added to the draft: ",
		"sally@1: !queue; sally@1: 7":           "Mia gets: 7",

		"sally: !mode slots; sally (line 2): !queue; sally (line 2): !3": "Chat 3 is yours",
	})

	assertLastAnswers(t, missed, map[string]string{
		"sally: !missed; sally: !3":                       "Reply in the chat: !claim 3",
		"sally: !missed; sally: !3; sally: !missed":       "!3 Noor",
		"sally@1: !missed; sally@1: 3":                    "(held)",
		"sally: !missed; ben: !dismiss 3 spam; sally: !3": "dismissed",

		"ben: !ticket 3 noor@example.org; sally: !missed; sally: !4": "(ticket 4 opens)",
	})
}

func TestListOfChatsKeepsTheEarlierList(t *testing.T) {
	assertLastAnswers(t, "Noor asks reference: Maps?; sally@1: !faq renew; ", map[string]string{
		"sally@1: !queue; sally@1: !1":     "My account",
		"sally@1: !queue; sally@1: !faq 2": "Mia gets",
		"sally@1: !mine; sally@1: !faq 1":  "Mia gets",
	})

	for _, script := range []string{"sally@1: !queue; sally@1: !1", "sally@1: !find renew; sally@1: !queue; sally@1: !faq 2"} {
		if out := runScript(t, "Noor asks reference: Maps?; sally@1: !faq renew; "+script).out.String(); strings.Contains(out, "Mia gets") {
			t.Errorf("%s: got\n%swant nothing sent", script, out)
		}
	}
}

func TestMineSaysThatThePatronLeft(t *testing.T) {
	const left = "has left"
	assertLastAnswers(t, "sally@1: Upstairs.; ", map[string]string{
		"Mia leaves 1; sally: !mine":                     left,
		"Mia goes 1; wait 91s; sally: !mine":             left,
		"Mia leaves 1; wait 1h; sally: !mine; sally: !1": "!followup 1",
	})
	assertLastAnswersOmit(t, "sally@1: Upstairs.; ", map[string]string{
		"wait 91s; sally: !mine":                            left,
		"Mia goes 1; wait 5s; sally: !mine":                 left,
		"Mia goes 1; wait 91s; Mia is back 1; sally: !mine": left,
	})
}
