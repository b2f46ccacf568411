// SPDX-License-Identifier: Apache-2.0

package console

import "testing"

func TestCcAfterTextIsHeld(t *testing.T) {
	g := newGrammar(commands)
	for text, want := range map[string]inputKind{
		"Your fine is waived\n!cc -kim@example.org":  kindHeld,
		"Your fine is waived\n! CC -kim@example.org": kindHeld,
		"Your fine is waived !cc -kim@example.org":   kindHeld,
		"Your fine is waived\nCc: tutor@example.org": kindText,
		"The licence is\nCC":                         kindText,
		"Add\n1cc of water":                          kindText,
		"Thanks\n/cc tutor@example.org":              kindText,
		"Yes!CC BY is fine":                          kindText,
	} {
		if got := g.parse(text, false, false).kind; got != want {
			t.Errorf("%q: got kind %d, want %d", text, got, want)
		}
	}
	assertLastAnswer(t, "sally@t2: Waived. !cc -kim@example.org", "Not added to the draft: it contains !cc.")
}

func TestUnknownCommandBeforeMoreText(t *testing.T) {
	const (
		old   = "sally@t2: Old.; "
		more  = "; sally@t2: New.; sally@t2: !send"
		asked = "Not sent: 1 message that you typed was not added to your draft."
		sent  = ` to kim@example.org in 1 min`
	)
	assertLastAnswers(t, "", map[string]string{
		old + "sally@t2: !clear":                              "Discard your draft: !undo draft",
		old + "sally@t2: !clear" + more:                       asked,
		old + "sally@t2: !clear; sally@t2: !reply" + more:     asked,
		old + "sally@t2: !clear; sally@t2: Newer." + more:     asked,
		old + "sally@t2: !clear" + more + "; sally@t2: !send": sent,

		"sally@t2: !clear; sally@t2: First." + more:                              sent,
		old + "sally@t2: !clear; sally@t2: !undo draft; sally@t2: First." + more: sent,
		old + "sally@t2: !clear; sally@t2: !1" + more:                            sent,
		old + "sally@t2: !hlep; sally@t2: !help" + more:                          sent,
		old + "sally@t2 (id x): !clear; sally@t2 (retracts x): -" + more:         sent,
	})
	assertLastAnswersOmit(t, "", map[string]string{"sally@t2: !clear": "!undo draft"})
}

func TestSecondRedactLastOffersEarlierMessage(t *testing.T) {
	const twice = "; sally@1: !redact last; sally@1: !redact last"
	assertLastAnswers(t, "sally@1: Your PIN changed.; ", map[string]string{
		"sally@1: !note oops" + twice:                   "Your last message, ",
		"sally@1: !note oops" + twice + "; sally@1: !1": "3 words",
		"sally@1: Also wrong" + twice + "; sally@1: !1": "3 words",
	})
}

func TestNameAtBotGuessesNoConversation(t *testing.T) {
	assertLastAnswers(t, "", map[string]string{
		"sally: !name Ana L":     "!name NUMBER NAME",
		"sally: !set name=Ana L": "!set NUMBER FIELD=VALUE",
		"sally: !name Ana L #1":  "!name 1 Ana L",
	})
}
