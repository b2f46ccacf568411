// SPDX-License-Identifier: Apache-2.0

package console

import "testing"

func TestEditsReachDraftAfterCc(t *testing.T) {
	const setup = "sally@t2 (id a): Upstairs.; sally@t2 (id b): On the left.; sally@t2: !cc kim@example.org; "
	assertLastAnswers(t, setup, map[string]string{
		"sally@t2 (corrects a): Downstairs.; sally@t2: !reply": "| Downstairs.\n    | On the left.",
		"sally@t2 (retracts b): -; sally@t2: !reply":           "| Upstairs.\n    | Send it",
	})
}

func TestEditsSayWhatStaysInTicket(t *testing.T) {
	const (
		note      = "sally@t2 (id n): !note Her PIN is 4471; "
		retract   = "sally@t2 (retracts n): -"
		noteStays = "If it was a note, it is still in the ticket."
		redact    = "Remove a note: !redact"
		file      = "sally uploads map.pdf; sally@t2 (id f): {sally/map.pdf}; "
		captioned = "sally uploads map.pdf; sally@t2 (id f): Here: {sally/map.pdf}; "
		correct   = "sally@t2 (corrects f): Sorry, wrong file"
		fileStays = "Your draft still has map.pdf.\n    | "
	)
	assertLastAnswers(t, "", map[string]string{
		note + retract:                        noteStays + "\n    | " + redact,
		"sally@t2: Hello.; " + note + retract: noteStays + "\n    | " + redact,
		"sally@t2: Hello.; " + note + retract + "; sally@t2: !reply": "Hello.",
		"sally@t2: Hello.; sally@t2: !send; " + note + retract:       redact,
		note + "sally@t2 (corrects n): !note Her PIN is secret":      redact,
		note + "sally@t2 (corrects n): Never mind":                   redact,
		note + retract + "; sally@t2: !redact; sally@t2: !1":         "Redacted",
		"ben@t2: !note Mine.; " + retract:                            "isn't in your draft.\n",

		file + correct:                                     fileStays + "Remove the file: !undo",
		file + correct + "; sally@t2: !undo":               "Removed map.pdf",
		file + "sally@t2: Hello.; " + correct:              fileStays + "Remove a file: !redact",
		file + "sally@t2 (corrects f): !note Wrong file":   fileStays,
		captioned + correct:                                fileStays,
		file + "sally@t2 (retracts f): -":                  "Removed map.pdf",
		captioned + "sally@t2: !send; " + correct:          "about to be sent unchanged.\n    | Unsend it: !undo",
		captioned + "sally@t2: !send; wait 2m; " + correct: "can't be recalled.\n    | Remove a message or file from the ticket: !redact",
	})
}
