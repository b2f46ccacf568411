// SPDX-License-Identifier: Apache-2.0

package console

import (
	"strings"
	"testing"
)

// runScript runs a script after openChatAndTicket.
func runScript(t *testing.T, script string) *scriptRunner {
	sr := newScriptRunner(t)
	sr.addFixtures()
	sr.assertTalk(openChatAndTicket + script)
	return sr
}

func assertLastAnswersOmit(t *testing.T, setup string, scripts map[string]string) {
	t.Helper()
	for script, unwanted := range scripts {
		if got := runScript(t, setup+script).last.ForXMPP(); strings.Contains(got, unwanted) {
			t.Errorf("%s: got %q, want no %q", script, got, unwanted)
		}
	}
}

func TestLoneUnknownCommandIsNotOmittedText(t *testing.T) {
	const (
		send   = "; sally@t2: !send"
		draft  = "\n    | The draft so far:\n    | Upstairs.\n    | "
		remark = "sally@t2: Note that we close early.; "
		sent   = `Sending "Upstairs." to kim@example.org`
		asked  = "1 message that you typed was not added to your draft." + draft + "Send your draft to the patron anyway"
		lacks  = "Add what is missing: !reply TEXT\n    | Send your draft to the patron anyway"
	)
	assertLastAnswers(t, "sally@t2: Upstairs.; ", map[string]string{
		"sally@t2: !resolve" + send:                  sent,
		"sally@t2: !Resolve.; sally@t2: !who" + send: sent,
		"sally@t2: !resolve; sally@t2: !1" + send:    `Sending "Upstairs." (2 lines) to kim@example.org`,
		"sally@t2: !resolve; sally@t2: !1":           "Draft, 2 lines.",

		"sally@t2: !resolve this one" + send:        asked,
		"sally@t2: !https://library.example" + send: asked,
		"sally@t2: !图书馆九点开门" + send:                 asked,

		remark + "sally@t2: !resolve" + send:                                  lacks,
		remark + "sally@t2: !resolve; sally@t2: !1" + send:                    lacks,
		remark + "sally@t2: !sned" + send:                                     lacks,
		remark + "sally@t2 (id x): !resolve; sally@t2 (retracts x): -" + send: lacks,
	})

	assertLastAnswer(t, "sally@t2: !resolve this one"+send, "no text yet.\n    | Write a reply")
	assertLastAnswersOmit(t, "", map[string]string{"sally@t2: !resolve" + send: "!resolve"})
}

func TestClosedConversationsAreNotGuessed(t *testing.T) {
	const closed = "sally@1: Upstairs.; sally@1: !close renewals; sally@t2: !close; "
	assertLastAnswersOmit(t, closed, map[string]string{
		"sally: !break 1":       "Mia",
		"sally: !break 2":       "Maps",
		"sally: 1 minute break": "Mia",
		"sally: !snooze 1 day":  "!ticket 1",
		"sally: !snooze 2 days": "!snooze 2",
	})
	assertLastAnswers(t, closed, map[string]string{
		"sally: !snooze 1 day":   "!snooze NUMBER DAY",
		"sally: !open chat 1":    "!history 1",
		"sally: #1":              "!history 1",
		"sally@1: !reply Hello.": "Create a ticket",
	})
	assertLastAnswers(t, "", map[string]string{
		"sally: !open 1":            "Chat 1 with Mia",
		"sally: !open 2":            "Maps",
		"sally: !snooze 1 tomorrow": "!ticket 1",
		"sally: !snooze 2 soon":     "!snooze 2 DAY",
	})
}

func TestUndoAfterTransferKeepsTheAnswer(t *testing.T) {
	const (
		setup   = "sally@1: Upstairs.; wait 2s; "
		offered = "sally@1: !transfer ben knows more; wait 2s; "
		undo    = "sally@1: !undo"
	)
	assertLastAnswersOmit(t, setup, map[string]string{
		offered + undo:                        "!redact",
		offered + "ben: !accept; " + undo:     "!redact",
		"sally@1: !transfer archive; " + undo: "!redact",
	})
	assertLastAnswers(t, setup, map[string]string{
		"wait 1m; " + undo: "!redact last",
		offered + "sally@1: Oops.; wait 61s; " + undo: "!redact last",
		"ben: !note 1 Oops.; ben: !undo 1":            "!redact 1 last",
		"Mia leaves 1; wait 1m; " + undo:              "!redact last",
	})
}

func TestAddressIsOfferedOnlyForNamedConversation(t *testing.T) {
	assertLastAnswers(t, "sally: !claim 2; ", map[string]string{
		"sally: !email ana@example.org":     "!email NUMBER EMAIL",
		"sally: !set Email=ana@example.org": "!set NUMBER",
		"sally: !email ana@example.org 2":   "!email 2 ana@example.org",
		"sally: !set status=pending":        "!set 2 status=pending",
	})
}

func TestBareNumberOffersTheListEntry(t *testing.T) {
	const closed = "sally@1: Upstairs.; sally@1: !close renewals; "
	assertLastAnswers(t, "", map[string]string{
		closed + "sally: !c; sally: 1": "list above: !1\n    | Read its transcript",
		"sally: !c; sally: 3":          "list above: !3\n",
		"sally: !release 1; ben: 1; sally: !assign 2 be; sally: 1; sally: !1": "is now assigned to",
	})
	assertLastAnswersOmit(t, "", map[string]string{
		"sally: !c; sally: 2":                          "list above",
		"sally: !c; sally: 9":                          "list above",
		"Noor asks reference: Hi; sally: !c; sally: 3": "list above",
		"sally: !c; sally: 1":                          "list above",

		closed + "sally: !assign 2 be; sally: !status; sally: 1": "list above",
	})
}

func TestArgumentsMayEndWithFullStop(t *testing.T) {
	for _, script := range []string{
		"sally: !off 15m", "sally: !on 1.5h", "sally: !handover ben", "sally: !who ben", "sally: !tickets reference",
		"sally: !record phone printing", "sally: !record phone time=10", "sally: !record phone at=yesterday 14:30",
		"sally: !record phone; sally: !record undo",
		"sally@1: !wait 3m", "sally@1: !transfer ben", "sally@1: !tag opening hours", "sally@1: !close renewals", "sally@1: !scale 3",
		"sally@1: !tags; sally@1: !tag 1", "sally@1: !tags; sally@1: !1 3", "sally@1: !tag renewals; sally@1: !untag renewals",
		"sally@1: !c greeting", "sally@1: !c; sally@1: !c 1", "sally@1: Oops; sally@1: !redact last",
		"sally@t2: !assign #digital", "sally@t2: !snooze thursday", "sally@t2: !snooze 2099-12-24", "sally@t2: !set status=pending",
		"sally@t2: !note x; sally@t2: !redact last",
		"sally@t2: Hi; sally@t2: !email new@example.org; sally@t2: !send; sally@t2: !send new@example.org",
	} {
		if got, want := runScript(t, script+".").last.ForXMPP(), runScript(t, script).last.ForXMPP(); got != want {
			t.Errorf("%s.: got %q, want %q", script, got, want)
		}
	}
}

func TestFullStopStaysWhereItIsAccepted(t *testing.T) {
	assertLastAnswers(t, "", map[string]string{
		"sally@1: !name Mia Jr.":                    "now Mia Jr..",
		"sally@1: At last.; sally@1: !redact last.": "Redacted everywhere",
		"sally@1: !tag .":                           "Not done",
		"sally@1: !c .":                             "Not sent",
		"sally: !off .":                             "Not changed:",

		"sally@1: !email mia@example.org; sally@1: !ticket Archive.": "is now ticket 3. ",
	})
}

func TestSettingsAndBreaksAreMentionedSparingly(t *testing.T) {
	const idle = "sally@1: Upstairs.; sally@1: !close renewals; "
	assertLastAnswers(t, "", map[string]string{
		"sally: !help":              "Settings: ",
		"sally: !signature":         "See the commands: !help\n    | Settings: https://staff.desk.example/devices",
		"sally: !help signature":    "Settings: ",
		"sally: !settings":          "Settings: ",
		"sally@1: !settings":        "Settings: ",
		idle + "sally: lunch":       "!off 15m",
		"sally: !off; sally: hello": "Go online",
	})
	assertLastAnswersOmit(t, "", map[string]string{
		idle + "sally: hello": "Settings: ",
		idle + "sally: qeuue": "break",
		"sally: hello":        "break",

		idle + "Noor asks reference: Hi; sally: hello": "break",
	})
}
