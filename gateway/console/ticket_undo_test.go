// SPDX-License-Identifier: Apache-2.0

package console

import (
	"strings"
	"testing"
)

func TestBareUndoInTicketChangesNothingAfterAnotherAction(t *testing.T) {
	const (
		drafted = "sally@t2: Upstairs.; "
		sent    = drafted + "sally@t2: !send; "
		file    = "sally uploads map.pdf; sally@t2: {sally/map.pdf}; "
	)
	for script, want := range map[string]string{
		sent + "sally@t2: !close":                        "Reopen the ticket: !reopen\nUnsend your email: !undo send",
		sent + "sally: !close 2":                         "Reopen the ticket: !reopen\nUnsend your email: !undo send",
		sent + "sally@t2: !close; sally@t2: !who":        "Reopen the ticket: !reopen",
		sent + "sally@t2: !close; sally@t2: !undo":       "Reopen the ticket: !reopen",
		sent + "sally@t2: !snooze tomorrow":              "Reopen the ticket: !reopen",
		drafted + "sally@t2: !assign ben":                "Reassign it: !assign NAME\nSee your draft: !reply",
		drafted + "sally@t2: !note Rude":                 "Remove a note: !redact",
		drafted + "sally@t2: >>Rude":                     "Remove a note: !redact",
		drafted + "sally@t2: !tag renewals":              "Remove a tag: !untag",
		drafted + "sally@t2: !forward it@example.org Hi": "!undo 3 draft",
		file + "sally@t2: !note Rude":                    "Remove a note: !redact",
	} {
		a := runScript(t, script+"; sally@t2: !undo").last
		if got := a.ForXMPP(); !IsRefusal(got) || a.Reply.Seq != 0 || !strings.Contains(got, want) {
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
		"sally@t2: Left.; sally@t2: !undo":                              removed,
		"sally@t2: Left.; sally@t2: !undo; sally@t2: !undo":             removed,
		"sally@t2: Left.; sally@t2: !snooze soon; sally@t2: !undo":      removed,
		"sally@t2: Left.; ben@t2: !note Yes; sally@t2: !undo":           removed,
		"sally@t2: Left.; sally: 2; sally@t2: !undo":                    removed,
		"sally@t2: !reply; sally@t2: !undo":                             removed,
		"sally@t2: !undo draft":                                         "was discarded",
		"sally@t2: !send; sally@t2: !undo":                              cancelled,
		"sally@t2: !send; sally@t2: !close; sally@t2: !undo send":       cancelled,
		"sally uploads a.pdf; sally@t2: {sally/a.pdf}; sally@t2: !undo": "Removed a.pdf",
	})
}
