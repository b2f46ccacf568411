// SPDX-License-Identifier: Apache-2.0

package console

import (
	"strings"
	"testing"
)

// assertLastAnswer runs a script after openChatAndTicket, and checks what its last line causes.
func assertLastAnswer(t *testing.T, script, want string) {
	t.Run(script, func(t *testing.T) {
		sr := newScriptRunner(t)
		sr.addFixtures()
		all := openChatAndTicket + script
		before, after, _ := strings.CutLast(all, "; ")
		sr.assertTalk(before)
		sr.assertTalk(after, want)
	})
}

func TestHarmfulChoicesExpire(t *testing.T) {
	const expired = "that list has expired"
	for _, c := range []struct{ at, list, pick, done, stale string }{
		{"sally@1", "!redact last", "!1", "was redacted from", expired},
		{"sally@1", "!redact", "!1", "was redacted from", expired},
		{"sally@1", "Hi there; sally@1: !redact Hi", "!1", "Redacted everywhere", expired},
		{"sally", "!redact 1", "!1", "was redacted from", expired},
		{"sally@t2", "!note x; sally@t2: !redact", "!1", "Redacted from", expired},
		{"sally@t2", "Hi; sally@t2: !send; wait 61s; sally@t2: PS; sally@t2: !undo", "!1", "Last line removed", expired},
		{"sally@1", "!transfer", "!1", "is offered to", expired},
		{"sally@1", "!transfer", "!transfer 1", "is offered to", "is offered to"},
		{"sally@1", "!faq renew", "!faq 1", "Mia gets", "Mia gets"},
		{"sally@1", "!c", "!c 1", "Mia gets", "Mia gets"},
		{"sally@1", "!faq renew", "!1", previewNotice, previewNotice},
	} {
		list := c.at + ": " + c.list + "; " + c.at
		pick := "; " + c.at + ": " + c.pick
		assertLastAnswer(t, list+": "+c.pick, c.done)
		assertLastAnswer(t, list+": !99"+pick, c.done)
		for _, between := range []string{": Hello", ": !who", ": !faq zzzqq", " fills status", " (retracts x): -", ": !who; " + c.at + ": !99"} {
			assertLastAnswer(t, list+between+pick, c.stale)
		}
	}
}

func TestRecoveryFromMistakes(t *testing.T) {
	const file = "sally@t2: Hello; sally uploads other.pdf; sally@t2: {sally/other.pdf}; "
	const missed = "Noor asks reference: Hi; wait 1m; Noor leaves 3; "
	const forward = "sally@t2: !forward it@exmaple.org check; "
	for _, c := range [][2]string{
		{"sally@1: !redact; sally@1: no", "Not sent: the redaction is cancelled"},
		{"sally@1: !redact; sally@1: !cancel; sally@1: !1", "expired"},
		{"sally@1: !redact; sally@1: yes; sally@1: !1", "Removed: From Mia"},
		{"sally@1: !redact; sally@1: 1; sally@1: !1", "Removed: From Mia"},
		{"sally@1: !redact; sally@1: Hello; sally@1: no", "Mia gets: no"},
		{"sally@1: Hello; sally@1: !redact; sally@1: !1; sally@1: !2", "expired"},
		{"sally@1: !faq renew; sally@1: Hello; sally@1: !1; sally@1: !faq 1", "Mia gets"},

		{file + "sally@t2: !redact other.pdf; sally@t2: !1; sally@t2: !send", `Sending "Hello" to kim@example.org in 1 min, with no files`},
		{file + "sally@t2: !redact last; sally@t2: !1; sally@t2: !send", `Sending "Hello" to kim@example.org in 1 min, with no files`},
		{file + "sally@t2: !redact other; sally@t2: !1; sally@t2: !send", `Sending "Hello" to kim@example.org in 1 min, with no files`},
		{file + "sally@t2: !redact other", "still attached"},

		{forward + "sally@t3: !email it@example.org", "at the bot: !forward 2 it@example.org TEXT"},
		{forward + "sally: set 3 email=it@example.org", "!forward 2 it@example.org TEXT"},
		{forward + "sally@t3: !name IT", "!forward 2 EMAIL TEXT"},
		{forward + "sally: !forward 2 it@example.org check; sally@t4: !send", `Sending "check" to it@example.org`},
		{forward + "sally@t2: !email it@example.org", "instead of to kim@example.org"},

		{"sally@t2: Note it; sally@t2: !send; sally@t2: !1; sally@t2: !send", `Sending "Note it"`},
		{"sally@1: Note it; sally@1: !send held 9", "!send held 1"},
		{"sally@1: Note it; sally@1: Note that; sally@1: !who; sally@1: !send 2", `"held"`},
		{"sally@1: note rude; sally@1: !who; sally@1: !note rude; sally@1: Note it; sally@1: !send", "Sent: \"Note it\"\n"},
		{"sally@1: note rude; sally@1: !note other; sally@1: !send", "!send held 1"},
		{"sally@t2: Hello; sally@t2: !assign ben", "unsent draft does not go with the ticket"},
		{"sally@t2: Hello; sally: off", "unsent draft in ticket 2"},
		{"sally@t2: Hello; sally: handover ben", "unsent draft in ticket 2"},
		{"sally@1: Hello; wait 61s; sally@1: !undo", "for good: !redact last"},
		{missed + "sally: dismiss 3 spam", "!undo 3"},
		{missed + "sally: lookup 3 okafor; sally: lookup 3 1 write; sally: undo 3", "Your email was cancelled"},
		{forward + "sally: assign 2 3 ben", "Ticket 3 was not assigned: this is a forward"},
	} {
		assertLastAnswer(t, c[0], c[1])
	}
}
