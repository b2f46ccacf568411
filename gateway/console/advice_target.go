// SPDX-License-Identifier: Apache-2.0

package console

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/gateway/stafftext"
	"refdesk/gateway/wording"
)

// askForNumberFirst answers a command at the bot that has arguments but no target. It offers the whole
// line for each conversation that the arguments name, or else for each of the sender's own.
func (cc *commandContext) askForNumberFirst(inv invocation) Response {
	cmd := inv.cmd
	a := cc.refusef(notDone, "put the chat's number first.")
	list := cc.step("See your chats", "mine", 0)
	switch {
	case cmd.run == nil:
		a = cc.refusef(notDone, "put the ticket's number first.")
		list = cc.step("See the tickets", "tickets", 0)
	case cmd.name == "dismiss":
		list = cc.step("See the missed chats", "missed", 0)
	}

	numbers, args := cutReferences(inv.args)
	numbersAreText := cmd.freeText || cmd.multiline || cmd.name == "redact" || (cmd.run != nil && args == "")
	named, rest := cutNamedConversation(inv.args)
	switch {
	case numbersAreText && named != 0:
		numbers = []uint64{named}
		args = rest
	case numbers == nil && identifiesPatron(inv): // a wrong guess would rename another patron, or redirect their replies
	case numbers == nil || numbersAreText:
		numbers = cc.ownConversations()
		args = inv.args
	}

	var steps []NextStep
	for _, number := range numbers {
		if name := cc.describeTarget(cmd, number); name != "" {
			steps = append(steps, cc.step("Use it in "+name, cmd.name, number).withArgs(args))
		}
	}

	complete := cmd.args != "" && args != ""
	if args == "" && named != 0 {
		complete = cmd.args == "" || strings.HasPrefix(cmd.args, "[")
	}
	if len(steps) == 0 || len(steps) > maxOffers || !complete || !canRepeat(args) {
		usage := cc.exampleStep("Try again", cmd.name, "NUMBER "+cmp.Or(cmd.args, echoInput(inv.args)))
		usage.Bot = !cc.atBot()
		steps = []NextStep{usage, list}
	}
	return a.withSteps(steps...)
}

// identifiesPatron reports whether inv changes a patron's name or email address.
func identifiesPatron(inv invocation) bool {
	field := inv.cmd.name
	if field == "set" {
		typed, _, _ := strings.Cut(inv.args, "=")
		field = foldName(typed)
	}
	return field == "name" || field == "email"
}

// ticketUsageSteps shows how to use a ticket's command at the bot, without suggesting a ticket.
func (cc *commandContext) ticketUsageSteps(cmd *command) []NextStep {
	return []NextStep{
		cc.exampleStep("Use it in a ticket", cmd.name, "NUMBER").withArgs(cmd.args),
		cc.step("See the tickets", "tickets", 0),
	}
}

// cutNamedConversation splits a leading "chat 42" or "ticket 42" off text. The number is 0 if there is none.
func cutNamedConversation(text string) (number uint64, rest string) {
	kind, rest := wording.CutWord(text)
	if !strings.EqualFold(kind, "chat") && !strings.EqualFold(kind, "ticket") {
		return 0, text
	}

	word, rest := wording.CutWord(rest)
	return parseReference(word), rest
}

// cutReferences separates numbers such as "42" and "ticket #42" from the other words of args.
func cutReferences(args string) (numbers []uint64, rest string) {
	var words []string
	for word := range strings.FieldsSeq(args) {
		number := parseReference(word)
		if number == 0 {
			words = append(words, word)
			continue
		}

		numbers = append(numbers, number)
		if last := len(words) - 1; last >= 0 && parseReference(words[last]+" "+word) != 0 {
			words = words[:last]
		}
	}
	return slices.Compact(numbers), strings.Join(words, " ")
}

// ownConversations returns the numbers of the sender's chats and tickets, and of the chats that ring for them.
func (cc *commandContext) ownConversations() []uint64 {
	s := cc.snapshot()
	chats := s.filterChats(func(chat *desk.Chat, me string) bool { return isParticipant(chat, me) || canDecline(chat, me) })
	return slices.Concat(
		mapSlice(chats, func(chat *desk.Chat) uint64 { return chat.Number }),
		mapSlice(s.tickets, func(ticket *desk.Ticket) uint64 { return ticket.Number }))
}

// describeTarget names a chat or ticket and its patron. It returns "" if the sender can't use cmd there.
func (cc *commandContext) describeTarget(cmd *command, number uint64) string {
	if chat, _ := cc.chat(number); chat != nil && cc.worksIn(cmd.name, chat) {
		return chatWithPatron(chat)
	}
	if ticket, _ := cc.ticket(number); ticket != nil && cmd.appliesToTicket(ticket, cc.me()) {
		return fmt.Sprintf("ticket %d from %s", number, stafftext.TicketPatronName(ticket))
	}
	return ""
}
