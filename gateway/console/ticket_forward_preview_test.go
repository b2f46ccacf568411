// SPDX-License-Identifier: Apache-2.0

package console

import (
	"strings"
	"testing"
)

func TestForwardShowsWhatItIncludes(t *testing.T) {
	const (
		forward = "sally@t2: !forward it@uni.example Can you check?"
		emails  = "mail 2 from kim@example.org: I get error 403.; sally@t2: !note Kim owes a fine.; " +
			"mail 2 from kim@example.org: Also at home.; "
	)

	t.Run("in its conversation", func(t *testing.T) {
		newScriptRunner(t).assertTalk(openChatAndTicket+emails+forward+"; sally@t3 intro", "  | It includes:\n"+
			"  |     Patron, 7 September 2026, 10:00 +0000\n  |     I get error 403.\n"+
			"  |     Patron, 7 September 2026, 10:00 +0000\n  |     Also at home.\n  | Your signature")
	})

	t.Run("on the staff pages", func(t *testing.T) {
		sr := newScriptRunner(t)
		sr.c = sr.c.ForWeb()
		sr.assertTalk(openChatAndTicket+forward, "\nIt includes nothing from the ticket.\n")
		sr.assertTalk(emails+forward, "\nIt includes: Patron’s message: \"I get error 403.\"; Patron’s message: \"Also at home.\".\n")
	})
}

func TestLongForwardIsShownWholeOrNotProposed(t *testing.T) {
	const forward = "sally@t2: !forward it@uni.example Can you check?"
	mail := "mail 2 from kim@example.org: " + strings.Repeat("word ", 1200) + "END; "

	sr := newScriptRunner(t)
	sr.assertTalk(openChatAndTicket+mail+forward, "END\n    | Your signature", ": !ok")
	sr.assertTalk(mail+mail+forward, "too long to show whole", "at the bot: !send 4")
}
