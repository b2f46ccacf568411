// SPDX-License-Identifier: Apache-2.0

package console

import "testing"

func TestUndoDraft(t *testing.T) {
	const (
		draft   = "sally@t2: Hello.; sally@t2: Upstairs.; "
		forward = "sally@t2: !forward it@uni.example Can you check?; "
		discard = "sally@t2 (key k): !undo draft"
	)
	assertLastAnswers(t, "", map[string]string{
		draft + discard:                        `Upstairs."`,
		draft + "sally: !undo 2 draft.":        `It was: "Hello.`,
		draft + discard + "; sally@t2: !reply": "There is no draft",
		draft + "sally: !undo draft":           "!undo NUMBER draft",
		draft + "sally@t2: !discard":           "!undo draft",
		draft + "sally@t2: !undo all":          `takes only "draft" or "send"`,
		draft + "ben: !undo 2 draft":           "Not discarded",

		"sally uploads map.pdf; sally@t2: {sally/map.pdf}; " + discard: "with map.pdf",

		draft + discard + "; sally@t2: New.; " + discard + "; sally@t2: !reply":        "New.",
		draft + "sally@t2: !send; sally@t2: PS; " + discard:                            "previous email is still about to be sent",
		draft + "sally@t2: !send; " + discard + "; sally@t2: !undo":                    "Your email was cancelled",
		"sally@1: !tag renewals; sally@1: !undo draft":                                 "chat 1 has no ticket",
		"sally@1: !email mia@example.org; sally@1: !mail Later.; sally@1: !undo draft": `"Later."`,

		forward + "sally@t3: !undo draft":                                   `"Can you check?"`,
		forward + "sally@t3: !send; sally@t3: !undo; sally@t3: !undo draft": `"Can you check?"`,
		forward + discard: "at the bot: !undo 3 draft",
		forward + draft + "sally@t2: !1; sally@t3: !undo draft; sally@t2: !reply": "Upstairs.",
	})
}

func TestHelpExplainsPassingOnAnAnswer(t *testing.T) {
	assertLastAnswer(t, "sally: !help forward", "To pass on their answer")
	assertLastAnswer(t, "sally@t2: !forward it@uni.example; sally@t3: !help", "!reply 2 TEXT")
}
