// SPDX-License-Identifier: Apache-2.0

package console

import (
	"strings"
	"testing"
)

func TestBareUndoInTicketChangesNothingAfterAnIrreversibleAction(t *testing.T) {
	const (
		drafted = "sally@t2: Upstairs.; "
		sent    = drafted + "sally@t2: !send; "
		file    = "sally uploads map.pdf; sally@t2: {sally/map.pdf}; "
	)
	for script, want := range map[string]string{
		sent + "sally@t2: !name Kim":                         "can't reverse your !name.\nUnsend your email: !undo send",
		sent + "sally@t2: !close; sally@t2: !undo":           "already undone.\nUnsend your email: !undo send",
		drafted + "sally@t2: !assign ben; wait 11m":          "Reassign it: !assign NAME\nSee your draft: !reply",
		drafted + "sally@t2: !assign ben; ben: !release 2":   "ticket 2 has changed again, and stays as it is.\nReassign it: !assign NAME",
		drafted + "sally@t2: !snooze tomorrow; wait 11m":     "Reopen the ticket: !reopen",
		drafted + "sally@t2: !tag renewals, printing":        "Remove a tag: !untag",
		drafted + "sally@t2: !note Rude; wait 61s":           "Remove a note: !redact",
		drafted + "sally@t2: >>Rude; sally@t2: !who":         "Remove a note: !redact",
		drafted + "sally@t2: >>Rude; sally: !note 2 Very":    "Remove a note: !redact",
		drafted + "sally@t2: >>Rude; sally@t2: !undo":        "already undone",
		drafted + "wait 1s; sally@t2 (device phone): >>Rude": "Remove a note: !redact",
		file + "sally@t2: !note Rude; wait 61s":              "Remove a note: !redact",
	} {
		a := runScript(t, script+"; sally@t2: !undo").last
		if got := a.ForXMPP(); !hasMarker(got) || a.Reply.Seq != 0 || !strings.Contains(got, want) {
			t.Errorf("after %s: got %q, want a refusal with %q", script, got, want)
		}
	}
}

func TestReopenReversesSnooze(t *testing.T) {
	const snoozed = "sally@t2: !snooze tomorrow; "
	assertLastAnswer(t, snoozed+"sally: #2", "snoozed")
	assertLastAnswersOmit(t, snoozed, map[string]string{"sally@t2: !reopen; sally: #2": "snoozed"})
}

func TestUndoInTicketAfterAnotherAction(t *testing.T) {
	const (
		cancelled = "Your email was cancelled"
		removed   = "Last line removed"
	)
	assertLastAnswers(t, "sally@t2: Upstairs.; sally@t2: !note Rude; ", map[string]string{
		"sally@t2: Left.; sally@t2: !undo":                                        removed,
		"sally@t2: Left.; sally@t2: !undo; sally@t2: !undo":                       removed,
		"sally@t2: Left.; sally@t2: !snooze soon; sally@t2: !undo; sally@t2: !ok": removed,
		"sally@t2: Left.; ben@t2: !note Yes; sally@t2: !undo":                     removed,
		"sally@t2: Left.; sally: 2; sally@t2: !undo":                              removed,
		"sally@t2: !reply; sally@t2: !undo":                                       removed,
		"sally@t2: !undo draft":                                                   "was discarded",
		"sally@t2: !send; sally@t2: !undo":                                        cancelled,
		"sally@t2: !send; sally@t2: !close; sally@t2: !undo send":                 cancelled,
		"sally uploads a.pdf; sally@t2: {sally/a.pdf}; sally@t2: !undo":           "Removed a.pdf",
	})
}

func TestUndoReversesTicketChanges(t *testing.T) {
	const other = "sally: ticket #reference tia@example.org Fines; "
	assertLastAnswers(t, "sally: !claim 2; sally@t2: Upstairs.; ", map[string]string{
		"sally@t2: !assign ben; sally@t2: !undo":                   "Your !assign is undone. Ticket 2 is yours again.",
		"sally@t2: !assign ben; sally@t2: !who; sally@t2: !undo":   "Ticket 2 is yours again.",
		"sally@t2: !assign ben; sally@t2: !undo; sally@t2: !reply": "Upstairs.",
		"sally@t2: !release; sally@t2: !undo":                      "Ticket 2 is yours again.",
		"sally: !assign 2 ben; sally: !undo":                       "Ticket 2 is yours again.",
		"sally: !assign 2 ben; sally: !tickets; sally: !undo":      "Undo it: !undo 2",
		"sally: !assign 2 ben; sally: !tickets; sally: !undo 2":    "Ticket 2 is yours again.",
		other + "sally: !assign 2 3 ben; sally: !undo":             "Ticket 2 is yours again.",
		other + "sally: !assign 3 2 ben; sally: !undo":             "Ticket 3 is ",
		"sally@t2: !snooze tomorrow; sally@t2: !undo":              "Your !snooze is undone.",
		"sally@t2: !tag renewals; sally@t2: !undo":                 "Ticket 2 is untagged again.",
		"sally@t2: !close renewals; sally@t2: !undo":               "It is still tagged renewals.",
		"sally@t2: !send; sally@t2: !close; sally@t2: !undo":       "Ticket 2 is waiting for patron again.",

		// A reply from another window is newer than the claim.
		"sally@t2: !send; sally: !undo 2":                                   "Your email was cancelled",
		"sally@t2: !tag renewals; wait 1s; sally: !send 2; sally@t2: !undo": "Your email was cancelled",
	})
	assertLastAnswersOmit(t, "sally@t2: !snooze tomorrow; sally@t2: !undo; ", map[string]string{"sally: #2": "snoozed"})
}

func TestUndoRemovesTicketNote(t *testing.T) {
	const removed = "Removed your note from ticket 2. This was its text, and only staff see it: Rude"
	assertLastAnswers(t, "sally@t2: Upstairs.; ", map[string]string{
		"sally@t2: !note Rude; sally@t2: !undo":               removed,
		"sally@t2: >>Rude; ben@t2: >>Yes; sally@t2: !undo":    removed,
		"sally: !note 2 Rude; sally: !undo":                   removed,
		"sally: !note 2 Rude; sally: !undo 2":                 "Remove a note: !redact 2",
		"sally@t2: >>Rude; sally@t2: !undo; sally@t2: !reply": "Upstairs.",
	})
	assertLastAnswersOmit(t, "sally@t2: >>Rude; sally@t2: !undo; ", map[string]string{"sally@t2: !history": "Rude"})
}

func TestUndoAfterRefusalOnlyProposes(t *testing.T) {
	const refused = "sally@t2: Upstairs.; sally uploads map.pdf; sally@t2: {sally/map.pdf}; sally@t2: !send nobody; sally@t2: !undo"
	assertLastAnswers(t, refused, map[string]string{
		"":                                    "from your draft: !ok",
		"; sally@t2: !undo":                   "from your draft: !ok",
		"; sally@t2: !reply":                  "map.pdf",
		"; sally@t2: !ok":                     "Removed map.pdf",
		"; sally: !reply 2 PS; sally@t2: !ok": "Not undone: your draft has changed.",
		"; sally@t2: !undo draft":             "was discarded",
	})
}
