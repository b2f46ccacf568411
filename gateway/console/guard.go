// SPDX-License-Identifier: Apache-2.0

package console

import (
	"cmp"
	"slices"
	"strings"
	"sync"
	"unicode"
	"unicode/utf8"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/lazyregexp"
	"refdesk/gateway/wording"
)

// The guard keeps a command that lacks its "!" from reaching the patron. It always holds a line that
// begins with one of privateWords or lowerCaseWords, unless the message is stockAdvice.
// It holds another command's name only alone, or before a known
// colleague, department, tag, email address or lone number, or the patron in the third person.
// guard_sentence.go has an exception for the web UI.

var (
	// privateWords are the commands whose arguments are free text that the patron must not read.
	privateWords = strings.Fields("note n urgent ask ban dismiss wrong lookup redact")

	// lowerCaseWords are like privateWords, but begin ordinary sentences when capitalised, as in
	// "Transfer students …".
	lowerCaseWords = strings.Fields("transfer tag")

	// thirdPerson are the words with which staff write about a patron rather than to them.
	thirdPerson = []string{"she", "he", "she's", "he's", "her", "him", "his", "patron", "the patron", "this patron"}
)

// guard holds text if one of its lines looks like a command without its "!".
func (cc *commandContext) guard(text string) (p parsedInput, held bool) {
	if stockAdvice().MatchString(strings.TrimSpace(text)) {
		return parsedInput{}, false
	}

	names := sync.OnceValue(cc.argumentNames)
	for i, line := range wording.SplitLines(text) {
		if cmd := cc.loneEverydayCommand(line); cmd != nil {
			return parsedInput{kind: kindHeld, text: text, holdReason: holdMissingBang, word: cmd.name, weak: true}, true
		}

		typed, rest := cutLeadingWord(line)
		word := strings.ToLower(typed)
		if cc.grammar.isEverydayWord(word) || cc.grammar.isUnguarded(word) {
			continue
		}

		cmd := cc.grammar.byName[cmp.Or(formerNames[word], word)]
		private := slices.Contains(privateWords, word) || slices.Contains(lowerCaseWords, typed)
		hasArgument := cmd != nil && startsWithArgument(rest, names())
		if cmd == nil && startsWithAny(rest, thirdPerson) { // "urgnet she …"
			cmd = cc.grammar.misspeltAs(word)
			private = private || (cmd != nil && cmd.args != "")
		}

		if private || hasArgument || (cmd != nil && rest == "") {
			if cmd != nil {
				word = cmd.name
			}
			if cc.isSentenceOnPage(line, word, hasArgument) {
				continue
			}
			return parsedInput{kind: kindHeld, text: text, holdReason: holdMissingBang, word: word, weak: i > 0 || !hasArgument}, true
		}
	}
	return parsedInput{}, false
}

// Parts of stockAdvice.
const (
	advicePlace = `at (reception|(the|our|any) ((front|main|help|information|enquiry|reference|circulation|service) )?desk)`
	adviceThing = `(it|one|help|(a|the) (key|form|receipt|guest pass))`
	adviceWho   = `(your (tutor|teacher|lecturer|professor|instructor)|our (archivist|(subject )?librarian))`
	adviceDay   = `(today|tonight|tomorrow|on (mon|tues|wednes|thurs|fri|satur|sun)days?)`
	adviceTime  = `(\d\d?([:.]\d\d)?|one|two|three|four|five|six|seven|eight|nine|ten|eleven|twelve|noon|midnight)( ?[ap]m)?`
	adviceHours = `(we( are|['’]re)?|the library( is)?) (opens?|close[sd]?)( (at|from|until) ` + adviceTime + `| ` + adviceDay + `)+`
)

// stockAdvice matches the referrals and opening times that are clearly for the patron, although they
// begin like !ask or !n. It must match the whole message and allow no free text, because any opening,
// even one with "your", can go on as a remark to a colleague.
var stockAdvice = lazyregexp.New(
	`^(Ask (?i:(for ` + adviceThing + ` )?` + advicePlace + `|` + adviceWho + `)|(?i:n\.b\.?[:,]? ` + adviceHours + `))[.!]?$`)

func (g *grammar) isEverydayWord(word string) bool {
	cmd := g.byName[word]
	return cmd != nil && cmd.everydayWord
}

func (g *grammar) isUnguarded(word string) bool {
	cmd := g.byName[word]
	return cmd != nil && cmd.unguarded
}

// loneEverydayCommand returns the command whose everydayWord is all of line, if the sender could run
// it here, and otherwise nil.
func (cc *commandContext) loneEverydayCommand(line string) *command {
	word := wording.PlainWord(strings.TrimLeft(strings.TrimFunc(line, wording.IsInvisible), bangTypos))
	if !cc.grammar.isEverydayWord(word) || cc.atBot() {
		return nil
	}

	inv := invocation{cmd: cc.grammar.byName[word], chat: cc.in.Conversation.number()}
	if sender := cc.sender(); sender == nil || sender.Role < inv.cmd.minRole || cc.resolveNumber(&inv) != "" {
		return nil
	}
	return inv.cmd
}

// cutLeadingWord splits a line after its first run of letters, and drops the punctuation around that.
// word is "" if the letters are part of something else, such as "N/A" or an email address.
func cutLeadingWord(line string) (word, rest string) {
	line = strings.Join(strings.FieldsFunc(line, wording.IsZeroWidth), "")
	line = strings.TrimLeftFunc(line, func(r rune) bool { return unicode.IsSpace(r) || strings.ContainsRune("([*_", r) })
	if first, more := wording.CutWord(line); utf8.RuneCountInString(first) == 1 && strings.Contains(bangTypos, first) {
		line = more // "1 note …"
	}

	rest = strings.TrimLeftFunc(line, unicode.IsLetter)
	if next, _ := utf8.DecodeRuneInString(rest); unicode.IsDigit(next) || strings.ContainsRune("/@'’", next) {
		return "", ""
	}

	isSeparator := func(r rune) bool { return unicode.IsSpace(r) || strings.ContainsRune(":,;.!-", wording.FoldSigil(r)) }
	return strings.TrimSuffix(line, rest), strings.TrimFunc(rest, isSeparator)
}

// argumentNames returns the names of colleagues and departments, and the current chat's or ticket's tags.
func (cc *commandContext) argumentNames() (names []string) {
	if g := cc.taggable(invocation{chat: cc.in.Conversation.Chat, ticket: cc.in.Conversation.Ticket}); g != nil {
		names = slices.Concat(g.applied, g.allowed)
	}

	for _, d := range get(cc, func(r desk.Reader) []desk.DepartmentView { return r.Departments(cc.now) }) {
		names = append(names, d.ID, d.Name)
	}
	return append(names, cc.colleagueNames()...)
}

func (cc *commandContext) colleagueNames() (names []string) {
	for _, p := range get(cc, desk.Reader.StaffList) {
		firstName, _ := wording.CutWord(p.Name)
		names = append(names, p.Account, p.PublicName, firstName)
	}
	return names
}

// startsWithArgument reports whether the text after a command's name begins like an argument.
func startsWithArgument(text string, names []string) bool {
	first, more := wording.CutWord(text)
	if wording.NormalizeWord(first) == "to" { // "transfer to ben"
		text = more
		first, more = wording.CutWord(more)
	}

	_, isDuration := parseDuration(first)
	loneNumber := more == "" && (isNumber(first) || isDuration)
	aboutPatron := startsWithAny(strings.Replace(text, ":", " ", 1), thirdPerson) // also "patron:leo"
	return loneNumber || aboutPatron || isEmailAddress(first) || startsWithAny(text, names)
}

// startsWithAny reports whether text begins with all words of one of the phrases.
func startsWithAny(text string, phrases []string) bool {
	return slices.ContainsFunc(phrases, func(phrase string) bool {
		rest := text
		for want := range strings.FieldsSeq(phrase) {
			var got string
			if got, rest = wording.CutWord(rest); got == "" || !strings.EqualFold(wording.PlainWord(got), wording.PlainWord(want)) {
				return false
			}
		}
		return rest != text
	})
}

func isCapitalised(word string) bool {
	first, _ := utf8.DecodeRuneInString(word)
	return unicode.IsUpper(first)
}

// misspeltAs returns the command that word misspells, or nil. Many short words are one typo away from
// a name ("can", "not"), so in those only swapped letters count.
func (g *grammar) misspeltAs(word string) *command {
	name := g.nearest(word)
	swapped := slices.Equal(slices.Sorted(slices.Values([]rune(word))), slices.Sorted(slices.Values([]rune(name))))
	if len(word) < 5 && !swapped {
		return nil
	}
	return g.byName[name]
}

// findInlineCommand looks for a !command after the start of text, as in "Thanks! !note …".
func (g *grammar) findInlineCommand(text string) (string, bool) {
	text = strings.TrimLeft(strings.Map(wording.FoldSigil, text), "!")
	for tok := range strings.FieldsSeq(text) {
		tok = strings.TrimRight(tok, "!?")
		i := strings.LastIndexByte(tok, '!')
		if i < 0 || strings.Contains(tok, "://") {
			continue
		}

		name, _, _ := strings.Cut(tok[i+1:], ":")
		before, _ := utf8.DecodeLastRuneInString(tok[:i])
		missingSpace := unicode.IsLetter(before) && isCapitalised(name) // "Hello!Who is the author?"
		if word := wording.NormalizeWord(name); g.isCommandName(word) && !missingSpace {
			return word, true
		}
	}
	return "", false
}
