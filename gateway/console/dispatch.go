// SPDX-License-Identifier: Apache-2.0

package console

import (
	"fmt"
	"strings"
	"unicode"

	"refdesk/cluster/desk"
	"refdesk/gateway/wording"
)

// dispatch determines the target of a typed command and runs it.
func (cc *commandContext) dispatch(p parsedInput) Response {
	if below := afterFirstLine(cc.in.Body); below != "" && !p.cmd.multiline {
		return cc.refuseMultiline(p.cmd, below)
	}

	inv := invocation{cmd: p.cmd, chat: p.chat, args: p.args, force: p.cmd.isForceVariant(), bareNumber: p.bareNumber}
	cc.bareUndo = p.cmd.name == "undo" && p.args == "" && p.chat == 0
	why := cc.parseTarget(&inv)
	cc.typed = &typedCommand{invocation: inv}
	if why != "" {
		return cc.refusef(notDone, "%s", why)
	}
	if numbers, rest := cc.severalToAssign(inv); len(numbers) > 1 {
		return cc.assignSeveral(invocation{cmd: inv.cmd, args: rest}, numbers)
	}
	return cc.warnOfOtherNumber(inv, (*commandContext).runOrAsk)
}

// runOrAsk runs a command, or asks for its target if it needs one and has none.
func (cc *commandContext) runOrAsk(inv invocation) Response {
	if why := cc.resolveNumber(&inv); why != "" {
		return cc.refusef(notDone, "%s", why)
	}
	if inv.number() == 0 && inv.cmd.scope == scopeChat {
		if p := cc.sender(); p != nil && p.Role < inv.cmd.minRole {
			return cc.run(inv) // which explains that
		}
		if a, ok := cc.undoAtBot(inv); ok {
			return a
		}
		return cc.askForTarget(inv)
	}
	return cc.run(inv)
}

// afterFirstLine returns everything after the first line of body, trimmed.
func afterFirstLine(body string) string {
	body = strings.TrimLeftFunc(body, wording.IsInvisible)
	i := strings.IndexFunc(body, wording.IsLineBreak)
	if i < 0 {
		return ""
	}
	return strings.TrimFunc(body[i:], wording.IsInvisible)
}

// refuseMultiline rejects a single-line command that is followed by more lines. In a chat, those
// lines are held if they are plain text.
func (cc *commandContext) refuseMultiline(cmd *command, below string) Response {
	word := cc.syntax(cmd.name, 0)
	p := cc.disambiguate(cc.grammar.parse(below, false, false))
	switch {
	case cc.atBot() || p.kind != kindText:
		return cc.refusef(notDone, "%s takes a single line. Send each command as a separate message.", word)
	case cc.in.Conversation.Ticket != 0:
		a := cc.refusef(notDone, "%s takes a single line. The text below it was not added to the draft.", word)
		a.Unsent = wording.Truncate(p.text, 500)
		cc.countOmitted(cc.in.Conversation.Ticket, 1)
		return a
	}

	a := cc.holdWithMarker(notDone, p.text, holdLaterMessage, word+" takes a single line. The text below it was not sent.")
	return cc.withUnsent(a, wording.Truncate(p.text, 500), "Send it to the patron")
}

// parseTarget sets inv.chat from a leading number, which it removes from the arguments, or from the
// current chat. It returns a usage error, or "".
func (cc *commandContext) parseTarget(inv *invocation) (why string) {
	cmd := inv.cmd
	here := cc.in.Conversation.number()
	first, more := wording.CutWord(inv.args)
	n, isNumber := parseNumber(strings.TrimPrefix(wording.NormalizeWord(first), "#"))

	switch {
	case cmd.scope == scopeDesk && inv.chat != 0:
		return fmt.Sprintf("!%s applies to the whole desk. Type it without a number.", cmd.name)
	case cmd.scope == scopeDesk:
	case cc.atBot() && inv.chat == 0 && isNumber:
		inv.chat = uint64(n)
		inv.args = more
	case cc.atBot():
	case isNumber && (cmd.number == anyNumber || (cmd.number != noNumber && uint64(n) == here)):
		inv.chat = uint64(n)
		inv.args = more
	case isNumber && cmd.number == strictNumber && cc.isOpenChat(uint64(n)):
		return fmt.Sprintf("%d is another chat. To use !%s there, send the command to the bot.", n, cmd.name)
	default:
		inv.chat = here
	}

	_, namesHeld := parseHeldNumber(inv.args)
	if inv.args == "" || cmd.args != "" || isUndoSend(*inv) || isUndoDraft(*inv) || (cmd.sendsHeld && (namesHeld || cc.hasSendOptions(inv.number(), inv.args))) {
		return ""
	}
	if isNumber && cmd.sendsHeld && len(cc.earlierHeld(inv.chat)) > 0 {
		return `an earlier message needs the word "held", as in ` + cc.syntax(cmd.name, inv.chat) + " held NUMBER."
	}
	if isNumber && cmd.sendsHeld && cc.in.Conversation.Ticket != 0 && uint64(n) != here {
		return fmt.Sprintf("here, !send only applies to this conversation.\nSend another, at the bot: !send %s", wording.Inline(inv.args, 40))
	}
	if _, isNumber := parseNumber(inv.args); isNumber && cmd.number != noNumber {
		return fmt.Sprintf("here, %s only applies to chat %d.\nUse the other one, at the bot: !%s %s",
			cc.syntax(cmd.name, 0), here, cmd.name, inv.args)
	}
	if other := cc.otherConversation(*inv); other.number() != 0 && !cmd.sendsHeld {
		return fmt.Sprintf("to use !%s in %s, send the command to the bot.", cmd.name, other.chatOrTicket())
	}
	if cmd.name == "undo" && cc.in.Conversation.Ticket != 0 {
		return `!undo takes only "draft" or "send" after it.`
	}
	return fmt.Sprintf("%s takes nothing after it.", cc.syntax(cmd.name, inv.chat))
}

// isOpenChat reports whether number is a chat that the sender can see and that is not closed.
func (cc *commandContext) isOpenChat(number uint64) bool {
	chat, _ := cc.chat(number)
	return chat != nil && chat.State != desk.Closed
}

// resolveNumber determines whether inv.chat is a chat or a ticket number (they share one sequence)
// and updates inv. It returns an explanation if the command can't apply to it, or "".
func (cc *commandContext) resolveNumber(inv *invocation) (why string) {
	cmd := inv.cmd
	n := inv.chat
	if n == 0 {
		return ""
	}

	chat, _ := cc.chat(n)
	switch {
	case chat != nil && cmd.run != nil:
		return ""
	case chat != nil: // a ticket-only command applies to the chat's ticket
		ticket := find(cc, func(r desk.Reader) (*desk.Ticket, error) { return r.TicketOf(n) })
		if ticket == nil {
			return fmt.Sprintf("chat %d has no ticket yet.", n)
		}
		inv.chat = 0
		inv.ticket = ticket.Number
		return ""
	}

	ticket, _ := cc.ticket(n)
	switch {
	case cc.err != nil:
	case ticket == nil && cmd.numberInText && cc.atBot():
		inv.chat = 0
		inv.args = strings.TrimSpace(fmt.Sprint(n, " ", inv.args))
	case ticket == nil && cmd.run == nil:
		return fmt.Sprintf("ticket %d doesn't exist, or you don't have access to it.", n)
	case ticket == nil:
	case cmd.ticket.run == nil:
		return fmt.Sprintf("%d is a ticket, and !%s only works on chats.", n, cmd.name)
	default:
		inv.chat = 0
		inv.ticket = ticket.Number
	}

	return ""
}

// askForTarget asks which chat or ticket a command at the bot is for. If exactly one chat is
// implied, it runs the command on that chat instead.
func (cc *commandContext) askForTarget(inv invocation) Response {
	cmd := inv.cmd
	if inv.args != "" {
		return cc.askForNumberFirst(inv)
	}

	s := cc.snapshot()
	if cmd.run == nil {
		found := s.ticketsFor(cmd)
		if len(found) == 0 {
			return cc.refusef(notDone, "you have no ticket to use !%s on.", cmd.name).
				withSteps(cc.step("See the open ones", "tickets", 0))
		}
		return cc.withList(targetList(s, cmd, nil, found), cc.refusef(notDone, "the ticket's number is missing."))
	}

	found := s.chatsFor(cmd)
	if cmd.implied != nil {
		found = s.filterChats(cmd.implied)
	}

	ended := ""
	if cmd.name == "undo" { // the snapshot has no closed chats
		ended = " For a ticket, or a closed or dismissed chat, put its number after the command."
	}

	switch {
	case len(found) == 0 && cmd.onNoTarget != nil:
		return cmd.onNoTarget(cc, s)
	case len(found) == 0:
		return cc.refusef(notDone, "there is no chat to use !%s on.%s", cmd.name, ended)
	case len(found) == 1 && cmd.implied != nil:
		inv.chat = found[0].Number
		return cc.run(inv)
	}

	for _, chat := range found {
		if cmd.sendsHeld && cc.browsedSinceHold(chat.Number) { // now, before the new list hides that
			cc.displaceHeld(chat.Number)
		}
	}
	return cc.withList(targetList(s, cmd, found, nil), cc.refusef(notDone, "the chat's number is missing.%s", ended))
}

// targetList builds the numbered list of candidate chats and tickets for cmd.
func targetList(s *snapshot, cmd *command, chats []*desk.Chat, tickets []*desk.Ticket) *numberedList {
	l := &numberedList{kind: menuList}
	add := func(line string, number uint64) {
		e := listEntry{label: line, command: cmd.name, target: number}
		if cmd.needsTypedArgs() {
			e.command = ""
			e.text = fmt.Sprintf("Type !%s %d %s: it %s.", cmd.name, number, cmd.args, s.asOffered(cmd).help)
		}
		l.entries = append(l.entries, e)
	}

	for _, chat := range chats {
		add("chat "+s.chatLine(chat), chat.Number)
	}

	for _, ticket := range tickets {
		add("ticket "+s.ticketLine(ticket), ticket.Number)
	}
	return l
}

// run executes a command whose target is resolved.
func (cc *commandContext) run(inv invocation) Response {
	if why := cc.checkAllowed(inv); why != "" || cc.err != nil {
		return Response{Text: why, Chat: inv.chat, Ticket: inv.ticket, Command: inv.cmd.name}.asRefused(notDone)
	}

	if inv.cmd.readOnly {
		cc.noteActivity() // first, since the answer may show the sender's duty state
	}

	run := inv.cmd.run
	if inv.ticket != 0 {
		run = inv.cmd.ticket.run
	}

	if cc.typed != nil {
		cc.typed.ran = true
	}
	response := run(cc, inv)

	response.Command = inv.cmd.name
	if inv.number() != 0 {
		response.Chat = inv.chat
		if inv.ticket != 0 {
			response.Ticket = inv.ticket
		}
	}

	return response
}

// checkAllowed returns the reason for a refusal if the sender's role is too low or the command arrived
// too late, and "" otherwise.
func (cc *commandContext) checkAllowed(inv invocation) (why string) {
	p := cc.sender()
	if cc.err != nil {
		return ""
	}

	cmd := inv.cmd
	role := p.Role
	switch {
	case role < cmd.minRole && inv.fromForm:
		return fmt.Sprintf("this action isn't available to %s.", withArticle(role))
	case role < cmd.minRole:
		return fmt.Sprintf("%s isn't available to %s.", cc.syntax(cmd.name, 0), withArticle(role))
	case cc.in.Delayed == 0 || cmd.readOnly || cmd.allowDelayed:
		return ""
	case cc.now.Sub(cc.in.Delayed) > maxLiveDelay:
		why = "you wrote it " + wording.Ago(cc.now, cc.in.Delayed) + ", but it has only just arrived"
	case cmd.number != anyNumber:
		why, _ = cc.checkDelayed(inv.chat, "")
	}

	if why != "" {
		why = fmt.Sprintf("%s. If you still want it, type %s again.", why, cc.syntax(cmd.name, inv.number()))
	}
	return why
}

// parseNumbers parses numbers separated by spaces or commas. ok is false if text contains anything
// else.
func parseNumbers(text string) (out []int, ok bool) {
	for w := range strings.FieldsFuncSeq(text, func(r rune) bool { return unicode.IsSpace(r) || r == ',' }) {
		n, ok := parseNumber(w)
		if !ok {
			return nil, false
		}
		out = append(out, n)
	}
	return out, true
}
