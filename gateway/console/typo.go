// SPDX-License-Identifier: Apache-2.0

package console

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"unicode/utf8"

	"refdesk/cluster/desk"
	"refdesk/gateway/ops/chatstate"
	"refdesk/gateway/wording"
)

// disambiguate uses desk state to decide whether plain text is a command that lacks its "!". The
// result is never kindAmbiguous.
func (cc *commandContext) disambiguate(p parsedInput) parsedInput {
	if p.kind == kindAmbiguous {
		p = cc.resolveAmbiguous(p)
	}

	if p.kind != kindText && !isQuoteOnly(p) {
		return p
	}

	if numbers := cc.pickedTags(p.text); numbers != nil {
		cc.listInUse = true
		others := strings.Join(mapSlice(numbers[1:], strconv.Itoa), " ")
		return parsedInput{kind: kindHeld, text: p.text, holdReason: holdListNumber, number: numbers[0], args: others}
	}

	escaped := strings.HasPrefix(p.text, "!")
	if p.kind == kindText && !escaped {
		if held, ok := cc.guard(p.text); ok {
			return held
		}
	}

	if passage := cc.passageForColleagues(cc.in.Conversation.number(), p.text); passage != "" {
		return heldForColleague(p.text, passage)
	}
	if cc.isRemarkToColleague(p.text) {
		return heldForColleague(p.text, p.text)
	}
	return p
}

// resolveAmbiguous turns kindAmbiguous into kindHeld or kindText.
func (cc *commandContext) resolveAmbiguous(p parsedInput) parsedInput {
	number := uint64(p.number)
	claimable := get(cc, func(r desk.Reader) bool {
		return slices.ContainsFunc(chatstate.ChatsIn(r, desk.Waiting, desk.Missed), func(c *desk.Chat) bool { return c.Number == number })
	})

	p.kind = kindHeld
	listed, _ := cc.listedChat(p.number)
	switch l := cc.currentList(); {
	case listed != nil:
		p.holdReason = holdListNumber
	case l != nil && l.kind != heldList && cc.canPick(l, p.number):
		cc.listInUse = !l.stale
		p.holdReason = holdListNumber
	case claimable && number != cc.in.Conversation.number():
		p.holdReason = holdChatNumber
	default:
		p.kind = kindText
	}
	return p
}

// pickedTags returns the numbers in a text such as "1 3" if it directly follows a list of tags that has them
// all, and otherwise nil. No other list takes several numbers.
func (cc *commandContext) pickedTags(text string) []int {
	numbers, _ := parseNumbers(trimFullStop(text))
	if len(numbers) < 2 {
		return nil
	}

	if l := cc.listWithEntry(tagList, slices.Max(numbers)); l == nil || l.stale {
		return nil
	}
	return numbers
}

// explainTypo returns a clause that explains why p looks like a mistyped command, and suggested
// steps. asText is the step that uses it as text anyway, which comes last.
func (cc *commandContext) explainTypo(p parsedInput, asText NextStep) (why string, next []NextStep) {
	note := cc.formStep("Write a note", "note", 0, "TEXT")
	if p.colleagueReason != "" {
		return p.colleagueReason, []NextStep{cc.formStep("Ask colleagues", "ask", 0, "QUESTION"), note, asText}
	}

	switch p.holdReason {
	case holdUnknownCommand:
		if retype := cc.retypeSteps(p, cc.nearestPermitted(p.word)); retype != nil && !slices.Contains(reservedWords, p.word) {
			return unknownCommandText(p.word), append(retype, typedOnly(cc.helpStep()), asText)
		}
		why, next = cc.explainUnknown(p.word)
		return why, append(next, asText)
	case holdLaterMessage:
		if p.weak {
			return fmt.Sprintf("it contains !%s. Send a command as a separate message.", p.word), []NextStep{cc.usageHelpStep(p.word), asText}
		}
		return fmt.Sprintf("one of the lines starts with %s. Send a command as a separate message.",
				withBang(p.word)),
			[]NextStep{cc.usageHelpStep(p.word), asText}
	case holdQuote:
		return "it could be a quotation or a note.", []NextStep{note, asText}
	case holdMissingBang:
		if !cc.grammar.isCommandName(p.word) { // only a consortium has !wrong
			return "it begins like a remark for colleagues.", []NextStep{note, asText}
		}
	case holdQuotedNote:
		return quotationReason(p.text), []NextStep{note, asText}
	case holdNoteReply:
		return replyReasons[p.holdReason], []NextStep{note, asText}
	case holdStaleReply:
		return replyReasons[p.holdReason], []NextStep{asText}
	case holdSlash:
		if cc.grammar.byName[p.word] == nil {
			return "commands start with !, not /.", []NextStep{cc.helpStep(), asText}
		}
	case holdChatNumber:
		return fmt.Sprintf("chat %d is waiting.", p.number), []NextStep{cc.step("Claim it", "claim", uint64(p.number)), asText}
	case holdListNumber:
		pick := NextStep{Label: "Pick from it", Command: fmt.Sprintf("!%d", p.number)}
		return "it looks like a number from the list above.", []NextStep{pick.withArgs(p.args), asText}
	}

	why = "it looks like a command."
	if cmd := cc.grammar.byName[p.word]; cmd != nil && cc.onPages {
		why = fmt.Sprintf("it looks like the command %q.", cmd.label)
	}
	return why, append(cc.retypeSteps(p, p.word), asText)
}

// maxRetypedBytes limits the arguments that retypeSteps repeats.
const maxRetypedBytes = 200

// retypeSteps returns the step that runs a held text as the named command, if there is one.
func (cc *commandContext) retypeSteps(p parsedInput, name string) []NextStep {
	cmd := cc.grammar.byName[name]
	switch {
	case cmd == nil, p.word == "urgent" && cc.in.Conversation.Chat != 0: // holdTypo has a step for that
		return nil
	case cmd.sendsHeld && cc.in.Conversation.Ticket != 0:
		return []NextStep{cc.sendOrWriteStep(cc.in.Conversation.Ticket)}
	case cmd.sendsHeld: // in a chat, !send would deliver the typo
		return nil
	}

	if _, d := cc.draft(cc.in.Conversation.Ticket); d != nil && p.word == "discard" {
		return []NextStep{cc.discardStep("Discard your draft", cc.in.Conversation.Ticket)}
	}
	if inv := (invocation{cmd: cmd, chat: cc.in.Conversation.number()}); cmd.scope != scopeDesk && cc.resolveNumber(&inv) != "" {
		return cc.fittingSteps(inv)
	}

	first, args := wording.CutWord(strings.TrimLeft(cc.displayText(p.text), "! "))
	if synonyms[p.word] != "" && (cmd.args == "" || !startsWithArgument(args, cc.argumentNames())) { // "!end chat"
		args = ""
	}

	step := NextStep{Label: "Run it as a command", Command: strings.TrimSpace("!" + name + " " + args)}
	startsWithWord := strings.EqualFold(strings.TrimFunc(first, notLetter), p.word)
	if !startsWithWord || len(args) > maxRetypedBytes || strings.Contains(p.text, "\n") {
		step.Command = cmd.usage(false)
		step.Form = cmd.name
	}

	switch {
	case cmd.name == "note":
		step.Label = "Save it as a note"
	case p.holdReason != holdUnknownCommand: // it may be a sentence, and the page has the command's own button
		step.Form = noForm
	case synonyms[p.word] == "close" && !cc.onPages:
		step.Label = "Close it"
	case cc.onPages, synonyms[p.word] != "":
		step.Label = cmd.label
	}
	return []NextStep{step}
}

// holdTypo holds a suspected mistyped command in a chat and explains why.
func (cc *commandContext) holdTypo(p parsedInput) Response {
	if a, handled := cc.answerMistypedSend(p); handled {
		return a
	}

	why, next := cc.explainTypo(p, NextStep{Label: sendAnyway, Command: "!send"})
	if p.holdReason == holdQuotedNote {
		why += " Write your answer without it."
	}

	if p.word == "urgent" {
		why += " Nobody has been called yet."
		next = slices.Insert(next, 0, cc.formStep("Call for help", "urgent", 0, "REASON"))
	}

	a := cc.hold(p.text, p.holdReason, why)
	if a.Posted || a.Refused != nil {
		return a
	}
	return a.withSteps(next...)
}

// withBang prefixes a command name with "!", except for ">>".
func withBang(word string) string {
	if word == ">>" {
		return word
	}
	return "!" + word
}

// isQuoteOnly reports whether p was flagged only because it is entirely a quotation, which is valid
// in a ticket reply.
func isQuoteOnly(p parsedInput) bool {
	after, _ := cutSigil(strings.TrimLeftFunc(p.text, wording.IsInvisible), '>')
	_, twice := cutSigil(after, '>')
	return p.holdReason == holdQuote && !twice
}

// unknownCommandText returns a clause saying that word is not a command.
func unknownCommandText(word string) string {
	if slices.Contains(reservedWords, word) {
		return fmt.Sprintf("!%s isn't available yet.", word)
	}
	return fmt.Sprintf("there is no command !%s.", wording.Truncate(wording.OneLine(word), 30))
}

// synonyms maps words that staff try as commands to the commands to suggest.
var synonyms = map[string]string{
	"away": "off", "busy": "off", "offline": "off", "online": "on", "discard": "undo", "unsend": "undo", "end": "close",
}

// settingsWords are tried as commands by staff who look for their own settings.
var settingsWords = []string{"settings", "setting", "preferences", "profile", "signature", "password"}

// withSettingsLink adds the link to the sender's settings to the refusal of one of settingsWords,
// or of help with one.
func (cc *commandContext) withSettingsLink(a Response, p parsedInput) Response {
	word := p.word
	if p.kind == kindCommand && p.cmd.name == "help" {
		word = wording.PlainWord(p.args)
	}

	if !slices.Contains(settingsWords, word) || a.Outcome != OutcomeRefused {
		return a
	}
	return a.withLink("Settings", cc.pageURL("/devices"))
}

// nearestPermitted returns the command that word may mean, or "" if the sender's role can't use it.
func (cc *commandContext) nearestPermitted(word string) string {
	near := cmp.Or(synonyms[word], formerNames[word], cc.grammar.nearest(word))
	if near == "" || len(cc.permittedSteps([]NextStep{{Command: near}})) == 0 {
		return ""
	}
	return near
}

// explainUnknown returns a clause saying that word is not a command, and what to type instead.
func (cc *commandContext) explainUnknown(word string) (why string, next []NextStep) {
	why = unknownCommandText(word)
	if next = cc.ticketStatusSteps(word); next != nil {
		return why, next
	}

	switch near := cc.grammar.byName[cc.nearestPermitted(word)]; {
	case near == nil || slices.Contains(reservedWords, word):
	case near.scope == scopeDesk && !near.needsTypedArgs():
		next = append(next, cc.step(near.label, near.name, 0))
	default: // it needs more than its name, or could send the typo
		why += fmt.Sprintf(" The closest is !%s.", near.name)
	}
	return why, append(next, cc.helpStep())
}

// suspectedCommand returns the command that a held text resembles, or nil.
func (g *grammar) suspectedCommand(p parsedInput) *command {
	return cmp.Or(g.byName[p.word], g.byName[g.nearest(p.word)])
}

// nearest returns a command name that is one typo away from word, or "".
func (g *grammar) nearest(word string) string {
	if utf8.RuneCountInString(word) < 3 {
		return ""
	}

	for i := range g.table {
		if name := g.table[i].name; !g.isUnguarded(name) && wording.DiffersByOneTypo([]rune(word), []rune(name)) {
			return name
		}
	}
	return ""
}
