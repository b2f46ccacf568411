// SPDX-License-Identifier: Apache-2.0

package console

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"refdesk/cluster/desk"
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

	escaped := strings.HasPrefix(p.text, "!")
	if p.kind == kindText && !escaped {
		if held, ok := cc.guard(p.text); ok {
			return held
		}
	}

	if passage := cc.passageForColleagues(cc.in.Place.number(), p.text); passage != "" {
		return heldForColleague(p.text, passage)
	}
	return p
}

// resolveAmbiguous turns kindAmbiguous into kindHeld or kindText.
func (cc *commandContext) resolveAmbiguous(p parsedInput) parsedInput {
	number := uint64(p.number)
	claimable := get(cc, func(r desk.Reader) bool {
		return slices.ContainsFunc(chatsIn(r, desk.Waiting, desk.Missed), func(c *desk.Chat) bool { return c.Number == number })
	})

	p.kind = kindHeld
	switch l := cc.currentList(); {
	case l != nil && l.kind != heldList && cc.canPick(l, p.number):
		cc.listInUse = !l.stale
		p.holdReason = holdListNumber
	case claimable && number != cc.in.Place.number():
		p.holdReason = holdChatNumber
	default:
		p.kind = kindText
	}
	return p
}

// explainTypo returns a clause that explains why p looks like a mistyped command, and suggested
// steps. asText is the step that uses it as text anyway.
func (cc *commandContext) explainTypo(p parsedInput, asText Step) (why string, next []Step) {
	switch p.holdReason {
	case holdUnknownCommand:
		if retype := cc.retypeSteps(p, cc.nearestPermitted(p.word)); retype != nil && !slices.Contains(reservedWords, p.word) {
			return unknownCommandText(p.word), append(retype, asText)
		}
		return cc.unknownCommandAdvice(p.word), []Step{asText, cc.step("See the commands", "help", 0)}
	case holdLaterLine:
		if p.weak {
			return fmt.Sprintf("it contains !%s. Please send a command as a separate message.", p.word), []Step{asText}
		}
		return fmt.Sprintf("one of the lines starts with %s. Please send a command as a separate message.",
				withBang(p.word)),
			[]Step{asText}
	case holdQuote:
		return "it could be a quotation or a note.", []Step{asText, cc.formStep("Write a note", "note", 0, "TEXT")}
	case holdMissingBang:
		if !cc.grammar.known(p.word) { // only a consortium has !wrong
			return "it begins like a remark for colleagues.", []Step{asText}
		}
	case holdQuotedNote:
		return quotationReason(p.text), []Step{asText}
	case holdNoteReply:
		return replyReasons[p.holdReason], []Step{cc.formStep("Write a note", "note", 0, "TEXT"), asText}
	case holdStaleReply:
		return replyReasons[p.holdReason], []Step{asText}
	case holdSlash:
		if cc.grammar.byName[p.word] == nil {
			return "commands start with !, not /.", []Step{asText}
		}
	case holdChatNumber:
		return fmt.Sprintf("chat %d is waiting.", p.number), []Step{cc.step("Claim it", "claim", uint64(p.number)), asText}
	case holdListNumber:
		return "it looks like a number from the list above.",
			[]Step{{Label: "Pick from it", Command: fmt.Sprintf("!%d", p.number)}, asText}
	}

	why = "it looks like a command."
	if cmd := cc.grammar.byName[p.word]; cmd != nil && cc.onPages {
		why = fmt.Sprintf("it looks like the command “%s”.", cmd.label)
	}
	return why, append(cc.retypeSteps(p, p.word), asText)
}

// maxRetypedBytes limits the arguments that retypeSteps repeats.
const maxRetypedBytes = 200

// retypeSteps returns the step that runs a held text as the named command, if there is one.
func (cc *commandContext) retypeSteps(p parsedInput, name string) []Step {
	cmd := cc.grammar.byName[name]
	if cmd == nil || cmd.sendsHeld || p.colleagueReason != "" || p.word == "urgent" { // these have their own steps
		return nil
	}

	first, args := cutWord(strings.TrimLeft(cc.displayText(p.text), "! "))
	step := Step{Label: "Run it as a command", Command: strings.TrimSpace("!" + name + " " + args)}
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
	case cc.onPages:
		step.Label = cmd.label
	}
	return []Step{step}
}

// holdTypo holds a suspected mistyped command in a chat and explains why.
func (cc *commandContext) holdTypo(p parsedInput) Answer {
	if a, handled := cc.answerMistypedSend(p); handled {
		return a
	}

	why, next := cc.explainTypo(p, Step{Label: sendAnyway, Command: "!send"})
	switch {
	case p.colleagueReason != "":
		why = p.colleagueReason
		next = append(next, cc.formStep("Ask colleagues", "ask", 0, "QUESTION"), cc.formStep("Write a note", "note", 0, "TEXT"))
	case p.holdReason == holdQuotedNote:
		why += " Please write your answer without it."
	}

	if p.word == "urgent" {
		why += " Nobody has been called yet."
		next = slices.Insert(next, 0, cc.formStep("Call for help", "urgent", 0, "REASON"))
	}

	a := cc.hold(p.text, p.holdReason, "Not sent: "+why)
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
	after, _ := cutSigil(strings.TrimLeftFunc(p.text, isInvisible), '>')
	_, twice := cutSigil(after, '>')
	return p.holdReason == holdQuote && !twice
}

// unknownCommandText returns a clause saying that word is not a command.
func unknownCommandText(word string) string {
	if slices.Contains(reservedWords, word) {
		return fmt.Sprintf("!%s isn't available yet.", word)
	}
	return fmt.Sprintf("there is no command !%s.", wording.Cut(wording.OneLine(word), 30))
}

// unknownCommandAdvice is unknownCommandText with a suggestion, if a command is close.
func (cc *commandContext) unknownCommandAdvice(word string) string {
	text := unknownCommandText(word)
	if near := cc.nearestPermitted(word); near != "" && !slices.Contains(reservedWords, word) {
		text += fmt.Sprintf(" The closest is !%s.", near)
	}
	return text
}

// synonyms maps words that staff try as commands to the commands to suggest.
var synonyms = map[string]string{
	"away": "off", "busy": "off", "offline": "off", "online": "on", "discard": "undo", "unsend": "undo",
}

// nearestPermitted returns the command that word may mean, or "" if the sender's role can't use it.
func (cc *commandContext) nearestPermitted(word string) string {
	near := cmp.Or(synonyms[word], cc.grammar.nearest(word))
	if near == "" || len(cc.permittedSteps([]Step{{Command: near}})) == 0 {
		return ""
	}
	return near
}

// notUnderstood answers a message to the bot that isn't a command. Such text never reaches a
// patron.
func (cc *commandContext) notUnderstood(p parsedInput) Answer {
	own := cc.lastClaimed(p.chat)
	switch {
	case p.chat != 0 && own != nil:
		return cc.pointToChat(own)
	case p.chat != 0:
		return cc.answerf("Nothing was sent: patrons can't see what you write here. To claim chat %d, reply with just its number.", p.chat)
	case slices.Contains(reservedWords, p.word), p.kind == kindHeld && p.holdReason == holdUnknownCommand && p.word != "":
		return cc.answerf("%s", wording.Capital(cc.unknownCommandAdvice(p.word))).
			withSteps(cc.step("See the commands", "help", 0))
	}

	near := cc.nearestPermitted(p.word)
	if own != nil {
		a := cc.pointToChat(cmp.Or(cc.addressedChat(), own))
		if near != "" {
			a.Text = fmt.Sprintf("Did you mean !%s? %s", near, a.Text)
		}
		return a
	}
	if near != "" {
		return cc.answerf("Did you mean !%s? Nothing was sent.", near).
			withSteps(cc.step("See the commands", "help", 0))
	}

	return cc.answerf("I'm the desk's bot, and patrons can't see what you write here. To claim a chat, reply with its number.").withSteps(
		cc.step("See who is waiting", "queue", 0), cc.step("See the commands", "help", 0))
}

// lastClaimed returns the open chat that the sender claimed last, or nil. If number is not 0, it
// considers only that chat.
func (cc *commandContext) lastClaimed(number uint64) (last *desk.Chat) {
	for _, chat := range get(cc, func(r desk.Reader) []*desk.Chat { return r.Chats(desk.ChatFilter{Owner: cc.me()}) }) {
		if number != 0 && chat.Number != number {
			continue
		}
		if last == nil || chat.ClaimedAt >= last.ClaimedAt {
			last = chat
		}
	}
	return last
}

// addressedChat returns the sender's open chat whose patron the input addresses by name, or nil.
func (cc *commandContext) addressedChat() *desk.Chat {
	for _, chat := range get(cc, func(r desk.Reader) []*desk.Chat { return r.Chats(desk.ChatFilter{Owner: cc.me()}) }) {
		if slices.ContainsFunc(nameWords(chat.Name), func(name string) bool { return addressesByName(cc.in.Body, name) }) {
			return chat
		}
	}
	return nil
}

// pointToChat answers text that was sent to the bot but probably meant for the patron of chat.
func (cc *commandContext) pointToChat(chat *desk.Chat) Answer {
	return cc.answerf("Nothing was sent: patrons can't see what you write here. Chat %d with %s has its own window.%s",
		chat.Number, patronInSentence(chat), cc.chatAddressHint(desk.Reply{Chat: chat.Number})).
		withSteps(cc.step("See the commands", "help", 0))
}

// suspectedCommand returns the command that a held text resembles, or nil.
func (g *grammar) suspectedCommand(p parsedInput) *command {
	return cmp.Or(g.byName[p.word], g.byName[g.nearest(p.word)])
}

// nearest returns a command name that is one typo away from word, or "".
func (g *grammar) nearest(word string) string {
	if len(word) < 3 {
		return ""
	}

	for i := range g.table {
		if name := g.table[i].name; wording.OneTypo([]rune(word), []rune(name)) {
			return name
		}
	}
	return ""
}
