// SPDX-License-Identifier: Apache-2.0

package console

import (
	"slices"
	"strings"

	"refdesk/gateway/stafftext"
	"refdesk/gateway/wording"
)

// correctable are the commands, besides those that only show something, into which !ok corrects a typo.
// None of them sends or stores free text, and the sender can reverse each. The nearest name is only a guess,
// so any other command has to be typed again.
var correctable = strings.Fields("claim release accept decline join watch leave close reopen tag untag snooze on off mode")

// withCorrection proposes the command that p misspells, in the refusal a.
func (cc *commandContext) withCorrection(a Response, p parsedInput) Response {
	if p.kind != kindHeld || p.holdReason != holdUnknownCommand || a.Outcome != OutcomeRefused || a.Refused != nil || !cc.canPropose() {
		return a
	}

	inv, ok := cc.correction(p)
	if !ok {
		return a
	}

	step := cc.step("Run it as a command", inv.cmd.name, inv.number()).withArgs(inv.args)
	if i := slices.IndexFunc(a.Next, func(s NextStep) bool { return s.Command == step.Command }); i >= 0 {
		a.Next = slices.Delete(a.Next, i, i+1)
	}

	corrected := proposal{label: cc.correctionLabel(inv), inv: inv}
	if a.Held {
		corrected.obsolete = []string{p.text}
	}
	a.Next = slices.Insert(a.Next, 0, cc.proposeStep(step, corrected))
	return a
}

// correction returns the command that p misspells. ok is false unless that is complete, and can run as it is.
func (cc *commandContext) correction(p parsedInput) (inv invocation, ok bool) {
	cmd := cc.grammar.byName[cc.nearestPermitted(p.word)]
	if cmd == nil || slices.Contains(reservedWords, p.word) || (!cmd.readOnly && !slices.Contains(correctable, cmd.name)) {
		return inv, false
	}
	if other := cc.grammar.suspectedCommand(p); other != nil && other != cmd { // "!end" may also mean !send
		return inv, false
	}

	_, args := wording.CutWord(strings.TrimLeft(strings.TrimFunc(p.text, wording.IsInvisible), "! "))
	inv = invocation{cmd: cmd, args: args}
	if !canRepeat(args) || cc.parseTarget(&inv) != "" || cc.otherConversation(inv).number() != 0 || cc.resolveNumber(&inv) != "" {
		return inv, false
	}

	numbers, onlyNumbers := parseNumbers(inv.args)
	picksFromList := onlyNumbers && len(numbers) > 0 // the list may be gone by then
	incomplete := (cmd.needsTypedArgs() && inv.args == "") || (cmd.scope == scopeChat && inv.number() == 0)
	strayWords := synonyms[p.word] != "" && inv.args != "" // "!away for lunch"
	return inv, !picksFromList && !incomplete && !strayWords && cc.fitsTarget(inv)
}

// fitsTarget reports whether inv's command applies to its chat or ticket, if it has one.
func (cc *commandContext) fitsTarget(inv invocation) bool {
	if ticket, _ := cc.ticket(inv.ticket); ticket != nil {
		return inv.cmd.appliesToTicket(ticket, cc.me())
	}
	if chat, _ := cc.chat(inv.chat); chat != nil {
		return inv.cmd.appliesToChat(chat, cc.me())
	}
	return inv.number() == 0
}

// correctionLabel spells out a command, and names its patron or says what it does.
func (cc *commandContext) correctionLabel(inv invocation) string {
	command := strings.TrimSpace("!" + inv.cmd.name + " " + inv.args)
	if ticket, _ := cc.ticket(inv.ticket); ticket != nil {
		return "Run " + command + " in " + ticketOrForward(ticket) + " with " + stafftext.TicketPatronName(ticket)
	}
	if chat, _ := cc.chat(inv.chat); chat != nil {
		return "Run " + command + " in " + chatWithPatron(chat)
	}
	return inv.cmd.label + " (" + command + ")"
}
