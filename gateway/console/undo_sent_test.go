// SPDX-License-Identifier: Apache-2.0

package console

import (
	"slices"
	"strings"
	"testing"

	"refdesk/cluster/desk"
)

// removedMessages counts the removed messages of a chat.
func (sr *scriptRunner) removedMessages(chat uint64) int {
	all, err := desk.Read(sr.t.Context(), sr.s, staff("sally"), func(r desk.Reader) ([]*desk.ChatMessage, error) {
		return r.ChatMessages(chat, 0, 0)
	})
	if err != nil {
		sr.t.Fatal(err)
	}
	return len(slices.DeleteFunc(all, func(m *desk.ChatMessage) bool { return !m.Removed() }))
}

// assertRemoval checks the last answer, and how many messages of chat 1 are removed.
func (sr *scriptRunner) assertRemoval(script, want string, removed int) {
	sr.t.Helper()
	if got := sr.last.ForXMPP(); !strings.Contains(got, want) {
		sr.t.Errorf("%s: got %q, want %q", script, got, want)
	}
	if got := sr.removedMessages(1); got != removed {
		sr.t.Errorf("%s: got %d removed messages, want %d", script, got, removed)
	}
}

func TestUndoRemovesWhatWasJustSent(t *testing.T) {
	const other = "Noor asks reference: Maps?; sally: 3; "
	for script, want := range map[string]string{
		"sally@1: Oops.":                                               `Removed from the chat with Mia, who may have seen it: "Oops."`,
		"sally@1: Oops.; Mia receives 1":                               "who may have seen it",
		"sally@1: Oops.; Mia sees 1":                                   `who had seen it: "Oops."`,
		"sally@1: Oops.; Mia says 1: What?; ben: !note 1 Hm; wait 59s": `"Oops."`,
		other + "sally@1: Oops.; sally@3: Hello.; sally: !queue":       `"Oops."`,
		"sally@1: !tag renewals; sally@1: Oops.":                       `"Oops."`,
		"sally@1: !faq fees; sally@1: !faq 1":                          "20 cents a day",
		"sally@1: !faq fees; sally@1: !1; sally@1: !ok":                "20 cents a day",
		"sally@1: !c hold":                                             `"One moment, please."`,
		"sally@1: @ben is that right?; sally@1: !send":                 `"@ben is that right?"`,
		"sally uploads map.pdf; sally@1: {sally/map.pdf}":              `the file "map.pdf"`,
		"sally@1: >>Rude":                                              "Removed your note from the chat with Mia. This was its text, and only staff see it: Rude",
	} {
		script = "sally@1: Welcome.; " + script + "; sally@1: !undo"
		runScript(t, script).assertRemoval(script, want, 1)
	}

	const captioned = "sally uploads map.pdf; sally@1: The map {sally/map.pdf}; sally@1: !undo"
	runScript(t, captioned).assertRemoval(captioned, `the file "map.pdf", with "The map"`, 2)

	const atBot = "sally: !note 1 Rude; sally: !undo"
	runScript(t, atBot).assertRemoval(atBot, "Removed your note", 1)
}

func TestUndoRemovesNothingWhenInDoubt(t *testing.T) {
	const (
		redact    = "\nRemove your last message or note for good: !redact last"
		typed     = "you have typed something else here since your last message." + redact
		elsewhere = "from another window or device since your last message." + redact
	)
	for script, want := range map[string]string{
		"wait 61s; sally@1: !undo":                                      "was sent more than 1 min ago." + redact,
		"sally@1: !who; sally@1: !undo":                                 typed,
		"sally@1: !ok; sally@1: !undo":                                  typed,
		"sally@1: !tag nothing at all!; sally@1: !undo; sally@1: !undo": "Not undone",
		"sally@1 (corrects a): Yes.; sally@1: !undo":                    "Not undone",
		"sally@1: @ben is that right?; sally@1: !undo":                  "the patron never got your last line, because it was held." + redact,
		"sally@1: !transfer ben; sally@1: !undo":                        "a transfer offer can't be withdrawn",
		"sally@1: !ask Who knows?; sally@1: !undo":                      "can't reverse your !ask",
		"sally@1 (pasted): !undo":                                       "Not sent",
		"sally@1: !undo 1":                                              "Not undone",
		"sally@1: !undo send":                                           "Not cancelled",
		"sally: !undo":                                                  "Not ",
		"sally: !undo 1":                                                "!redact 1 last",
		"sally@1 fills undo":                                            "",

		"sally@1 (device phone): !undo":                               "on the same device and connection." + redact,
		"sally@1 (device phone): More.; sally@1: !undo":               elsewhere,
		"sally@1 (device phone): @ben is that right?; sally@1: !undo": elsewhere,
		"sally: !note 1 Rude; sally@1: !undo":                         elsewhere,
		"wait 1s; sally: !tag 1 renewals; sally@1: !undo":             elsewhere,
		"sally: !note 1 Rude; sally@t2: Hello; sally: !undo":          "you have worked elsewhere",

		"wait 20s; sally@1: More.; sally@1 (late 10s): !undo": "arrived late",
		"wait 2m; sally@1: More.; sally@1 (late 90s): !undo":  "only just arrived",
	} {
		script = "sally@1 (id a): Upstairs.; " + script
		runScript(t, script).assertRemoval(script, want, 0)
	}
}

func TestUndoRemovesOneMessageOnly(t *testing.T) {
	for script, want := range map[string]string{
		"sally@1: !undo; sally@1: !undo":                                        "your last message is already removed.\nRemove an earlier one for good: !redact last",
		"sally@1 (resend r): !undo; sally@1: Third.; sally@1 (resend r): !undo": "arrived twice",
		"sally@1 (key k): !undo; sally@1: Third.; sally@1 (key k): !undo":       "arrived twice",
		"sally@1 (retracts b): x; sally@1: !undo":                               "Not undone",

		"no quorum; sally@1 (key k): !undo; quorum; sally@1 (key k): !undo": `"Second."`,
	} {
		script = "sally@1: First.; sally@1 (id b): Second.; " + script
		runScript(t, script).assertRemoval(script, want, 1)
	}
}

func TestUndoAfterAMessageLeavesTheTag(t *testing.T) {
	const tagged = "sally@1: !tag renewals; wait 1s; sally@1: Upstairs.; "
	assertLastAnswers(t, tagged, map[string]string{
		"sally@1: !undo; sally@1: !undo":   "Undo your earlier tag: !undo 1",
		"sally@1: !who; sally@1: !undo":    "Undo your earlier tag: !undo 1",
		"sally@1 (device phone): !undo":    "Undo your earlier tag: !undo 1",
		"sally@1: !undo; sally@1: !undo 1": "no longer tagged renewals",
	})
}

func TestUndoKeepsItsMeaningAfterACloseOrForAWaitingEmail(t *testing.T) {
	const left = "Mia leaves her address in 1: mia@example.org; Mia leaves 1; sally@1: Upstairs.; "
	assertLastAnswers(t, "sally@1: Hello.; Mia sees 1; ", map[string]string{
		"sally@1: !close renewals; sally@1: @ben one more thing; sally@1: !undo":          "Chat 1 is open again",
		"wait 1s; sally: !close 1 renewals; sally@1: @ben one more thing; sally@1: !undo": "Chat 1 is open again",
		left + "sally@1: !undo":                  "Your answer was not sent.",
		left + "sally@1: !who; sally@1: !undo":   "Your answer was not sent.",
		left + "sally@1: >>Rude; sally@1: !undo": "Removed your note",
	})
}

func TestUndoInAReusedSlot(t *testing.T) {
	sr := runScript(t, "sally: !mode slots; Noor asks reference: Maps?; sally: 3")
	sr.assertTalk("Ada asks reference: A?; sally: 4; Bo asks reference: B?; sally: 5; Cy asks reference: C?; sally: 6")

	// Noor's slot is the only one that becomes free.
	sr.assertTalk("sally (line 1): For Noor.; sally: !release 3; ben: 3; wait 15m; Ida asks reference: Fines?; sally: 7; sally (line 1): !undo")
	if a := sr.last; a.Chat != 7 || a.Outcome != OutcomeRefused || sr.removedMessages(3) > 0 {
		t.Errorf("got %q about chat %d, want a refusal about chat 7 that removes nothing", a.Text, a.Chat)
	}

	sr.assertTalk("sally (line 1): For Ida.; sally (line 1, unseen): !undo", "If you mean that chat")
	sr.assertTalk("sally (line 1): Again.; sally@7: !undo", `Removed from the chat with Ida, who may have seen it: "Again."`)
}

func TestUndoOnPagesRemovesNoMessage(t *testing.T) {
	for script, want := range map[string]string{
		"sally@1: Upstairs.": "nothing you did in chat 1 recently can be undone",
		"sally@1: >>Rude":    "nothing you did in chat 1 recently can be undone",
		"sally@1: !tag renewals; wait 1s; sally@1: Upstairs.": "no longer tagged renewals",
	} {
		sr := runScript(t, "wait 1s")
		sr.c = sr.c.ForWeb()
		sr.assertTalk(script + "; sally@1: !undo")
		sr.assertRemoval(script, want, 0)
	}
}
