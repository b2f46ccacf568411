// SPDX-License-Identifier: Apache-2.0

package console

import (
	"strings"
	"testing"
	"unicode/utf8"

	"refdesk/gateway/stafftext"
)

// phoneLines counts the lines that a text takes at 38 characters, if it is wrapped between words.
func phoneLines(text string) (lines int) {
	const width = 38
	for line := range strings.Lines(text) {
		used := 0
		lines++
		for word := range strings.FieldsSeq(line) {
			n := utf8.RuneCountInString(word)
			if used > 0 && used+n > width {
				lines++
				used = 0
			}
			used += n + 1
		}
	}
	return lines
}

func TestHelpIsShort(t *testing.T) {
	for script, limit := range map[string]int{
		"sally: !help": 20, "sally@1: !help": 20, "sally@t2: !help": 20,
		"sally@t2: !forward it@uni.example Can you check?; sally@t3: !help": 20,

		"sally: !away": 6, "sally: !transcript": 6, "sally@1: !transcript": 6, "sally@t2: Hi; sally@t2: !clear": 6,
	} {
		if text := stafftext.DeskPrefix + runScript(t, script).last.ForXMPP(); phoneLines(text) > limit {
			t.Errorf("%s: got %d lines, want at most %d:\n%s", script, phoneLines(text), limit, text)
		}
	}
}

func TestHelpAllFitsOneMessage(t *testing.T) {
	const limit = 4000 // Conversations shows 4,096 characters
	for _, at := range []string{"lena", "sally@1", "sally@t2"} {
		if n := utf8.RuneCountInString(runScript(t, at+": !help all").last.ForXMPP()); n > limit {
			t.Errorf("%s: got %d characters, want at most %d", at, n, limit)
		}
	}
}

func TestHelpInTicketNamesItsCommands(t *testing.T) {
	runScript(t, "wait 1s").assertTalk("sally@t2: !help",
		"!reply", "!send", "!undo –", "!undo draft", "!note", "!forward", "https://staff.desk.example/tickets/2\n")
}

func TestHelpOffersRemovingEmail(t *testing.T) {
	for _, line := range []string{"sally@1: !help email", "sally@t2: !help patrons", "sally: !help all"} {
		sr := newScriptRunner(t)
		sr.assertTalk(openChatAndTicket+line, "sets the patron's email address")
		if got := sr.last.Text; !strings.Contains(got, "if you type none") {
			t.Errorf("%s: got %q, want the removal offered", line, got)
		}
	}
}
