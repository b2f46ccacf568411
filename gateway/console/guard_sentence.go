// SPDX-License-Identifier: Apache-2.0

package console

import (
	"slices"
	"strings"

	"refdesk/cluster/desk/lazyregexp"
	"refdesk/gateway/wording"
)

var (
	// sentenceStartRE matches a capitalised word, or "N.B.", and the start of another word.
	// A dash makes the first word a label, as a colon does.
	sentenceStartRE = lazyregexp.New(`^[\s(]*(?:\p{Lu}\p{Ll}+|N\.B)[,.!]?\s+[^\s\p{Pd}]`)

	// labelRE matches a colon after one of the first three words, as in "Note to self: …".
	labelRE = lazyregexp.New(`^\s*(?:\S+\s+){0,2}\S*:(?:\s|\pL|$)`)

	patronWords = slices.Concat(thirdPerson, []string{"this user", "this guy"})
)

// isSentenceOnPage reports whether a line that the guard suspects of being command can be sent, because
// it is an ordinary sentence in the web UI. Staff have buttons there, and seldom type commands.
// hasArgument is the result of startsWithArgument.
func (cc *commandContext) isSentenceOnPage(line, command string, hasArgument bool) bool {
	if !cc.onPages || cc.in.Conversation.Chat == 0 || !sentenceStartRE().MatchString(line) || labelRE().MatchString(line) {
		return false
	}
	if command == "urgent" || (command == "transfer" && hasArgument) {
		return false
	}

	_, rest := wording.CutWord(strings.TrimSpace(line))
	words := len(strings.Fields(rest))
	punctuated := strings.TrimRight(rest, ".!?") != rest
	onlyArguments := (hasArgument && words <= 2) || (words == 1 && !punctuated) // "Close renewals", "Redact hunter2"
	return !onlyArguments && !cc.namesColleagueOrPatron(rest)
}

// namesColleagueOrPatron reports whether text names a colleague, or speaks of the chat's patron in the
// third person. After the first word a name must be capitalised, because of names such as Will.
func (cc *commandContext) namesColleagueOrPatron(text string) bool {
	names := cc.colleagueNames()
	if chat, _ := cc.chat(cc.in.Conversation.Chat); chat != nil {
		names = append(names, slices.DeleteFunc(nameWords(chat.Name), func(name string) bool { return addressesByName(text, name) })...)
	}

	text = strings.NewReplacer("'s ", " ", "’s ", " ", ":", " ").Replace(strings.TrimPrefix(text, "to "))
	for rest := text; rest != ""; _, rest = wording.CutWord(rest) {
		mayBeName := rest == text || isCapitalised(rest)
		if startsWithAny(rest, patronWords) || (mayBeName && startsWithAny(rest, names)) {
			return true
		}
	}
	return false
}
