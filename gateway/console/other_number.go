// SPDX-License-Identifier: Apache-2.0

package console

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"refdesk/cluster/desk"
	"refdesk/gateway/wording"
)

// At the bot, a number after a command is its target. In a chat or ticket, most commands read it as text,
// as in "!note 40 euros are due". If it is also another conversation's number, the answer says so.

// numericCommands expect a number as their whole argument.
var numericCommands = []string{"wait", "scale", "redact"}

// recentlyClosed is how long a chat's number is still recognised after the chat has closed.
const recentlyClosed = time.Hour

// otherConversation returns the current chat or ticket, other than inv's, whose number starts inv's
// arguments. Its number is 0 if there is none.
func (cc *commandContext) otherConversation(inv invocation) (other invocation) {
	first, _ := wording.CutWord(inv.args)
	n, isNumber := parseNumber(strings.Trim(wording.NormalizeWord(first), "#:,"))
	if !isNumber || cc.atBot() || inv.number() != cc.in.Conversation.number() || uint64(n) == inv.number() {
		return other
	}

	if chat, _ := cc.chat(uint64(n)); chat != nil && (chat.State != desk.Closed || cc.now.Sub(chat.ClosedAt) < recentlyClosed) {
		other.chat = chat.Number
	} else if ticket, _ := cc.ticket(uint64(n)); ticket != nil && ticket.State != desk.TicketClosed && ticket.Number != inv.number() {
		other.ticket = uint64(n)
	}
	return other
}

// warnOfOtherNumber calls run, and adds a warning to its answer if inv may be meant for another conversation.
func (cc *commandContext) warnOfOtherNumber(inv invocation, run runFunc) Response {
	other := cc.otherConversation(inv)
	if other.number() == 0 || cc.expectsNumber(inv, other.number()) {
		return run(cc, inv)
	}

	a := run(cc, inv)
	if a.Text == "" {
		return a
	}

	here := invocation{chat: cc.in.Conversation.Chat, ticket: cc.in.Conversation.Ticket}
	if a.Note {
		a.Note = false // the web UI would hide the text
		a.Text += fmt.Sprintf("\nIt was saved here, in %s, not in %s.", here.chatOrTicket(), other.chatOrTicket())
	} else {
		a.Text += fmt.Sprintf("\nHere, !%s applies to %s, not to %s.", inv.cmd.name, here.chatOrTicket(), other.chatOrTicket())
	}
	return a.withSteps(cc.step("Use "+other.chatOrTicket(), inv.cmd.name, other.number()).withArgs(inv.cmd.args))
}

// expectsNumber reports whether n, which starts inv's arguments, is a value or an entry of the current list.
func (cc *commandContext) expectsNumber(inv invocation, n uint64) bool {
	if _, alone := parseMinutes(inv.args); alone && slices.Contains(numericCommands, inv.cmd.name) {
		return true
	}

	if _, rest := wording.CutWord(inv.args); inv.cmd.publishes && (rest == "" || isFAQAction(wording.NormalizeWord(rest))) {
		return true
	}

	takesText := inv.cmd.freeText || inv.cmd.multiline || inv.cmd.numberInText
	l := cc.currentList()
	return !takesText && l != nil && n <= uint64(len(l.entries))
}
