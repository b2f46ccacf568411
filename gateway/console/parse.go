// SPDX-License-Identifier: Apache-2.0

package console

import (
	"slices"
	"strings"

	"refdesk/gateway/wording"
)

// inputKind classifies a message body.
type inputKind uint8

const (
	kindEmpty     inputKind = iota // nothing visible
	kindText                       // goes to the patron
	kindCommand                    // a command, in cmd and args
	kindNote                       // a ">>" note, in args
	kindPick                       // !N
	kindMenu                       // a bare !
	kindHeld                       // probably a mistyped command; see holdReason
	kindAmbiguous                  // a bare number; disambiguate makes it kindHeld or kindText
)

// The reasons for holding a text, also used as desk.HoldText.Why.
const (
	holdUnknownCommand = "unknown" // !foo
	holdMissingBang    = "slip"    // a command without its "!"
	holdLaterMessage   = "later"   // a command after other text
	holdQuote          = "quote"   // > or >> that may be a note
	holdSlash          = "slash"   // /word
	holdChatNumber     = "number"  // the number of a waiting chat
	holdListNumber     = "list"    // a number in the current list
	holdDelayed        = "late"    // came late, and the chat has changed
	holdWrongPatron    = "name"    // it addresses the patron of another chat
	holdTooLong        = "long"    // over desk.MaxText
	holdRefused        = "refused" // the desk refused the message
	holdSlotChanged    = "line"    // typed in a chat slot before the client saw its new chat
	holdPlaceholder    = "gap"     // a saved reply with unfilled placeholders
	holdQuotedNote     = "note"    // it quotes a note
	holdNoteReply      = "reply"   // it replies to a note
	holdStaleReply     = "stale"   // it replies to the previous chat in a slot
	holdForward        = "forward" // it may be meant for a forward that was just drafted
	holdPasted         = "paste"   // a line of a pasted text that looks like a command
)

// parsedInput is the result of parsing a message body.
type parsedInput struct {
	kind       inputKind
	text       string   // the text to send to the patron; "" at the bot
	cmd        *command // set for kindCommand
	args       string   // the text after the command name
	chat       uint64   // at the bot: the chat named before the command, "42 tag renewals"
	bareNumber bool     // at the bot: nothing but a number
	number     int      // set for kindPick and kindAmbiguous
	holdReason string   // set for kindHeld
	word       string   // the actual or suspected command name
	weak       bool     // held only as a precaution: the text may merely mention a command

	colleagueReason string // what to tell the sender, if the text is held as meant for colleagues
}

// grammar indexes a command table by name, node and alias.
type grammar struct {
	table  []command
	byName map[string]*command
}

func newGrammar(table []command) *grammar {
	g := &grammar{table: slices.Clone(table), byName: map[string]*command{}}
	for i := range g.table {
		cmd := &g.table[i]
		g.byName[cmd.name] = cmd
		g.byName[cmd.id()] = cmd
		for _, a := range cmd.aliases {
			g.byName[a] = cmd
		}
	}

	return g
}

// isCommandName reports whether a word is a command, was one, or is reserved for one.
func (g *grammar) isCommandName(word string) bool {
	return g.byName[word] != nil || formerNames[word] != "" || slices.Contains(reservedWords, word)
}

// known reports whether a word is a guarded command, or reserved for one.
func (g *grammar) known(word string) bool {
	return g.isCommandName(word) && !g.isUnguarded(word)
}

// parse classifies a message body without reading desk state. Text for the patron must
// then pass disambiguate.
func (g *grammar) parse(body string, bot, reply bool) parsedInput {
	p := g.classify(body, bot, reply)
	if !bot && p.kind != kindPick && quotesStaffText(p.text) {
		return parsedInput{kind: kindHeld, text: p.text, holdReason: holdQuotedNote}
	}

	if p.kind == kindText || p.kind == kindAmbiguous {
		if word, ok := g.findInlineCommand(p.text); ok {
			return parsedInput{kind: kindHeld, text: p.text, holdReason: holdLaterMessage, word: word, weak: true}
		}
	}
	return p
}

// classify parses a body according to how its lines begin.
func (g *grammar) classify(body string, bot, reply bool) parsedInput {
	trimmed := strings.TrimLeftFunc(body, wording.IsInvisible)
	if trimmed == "" {
		return parsedInput{kind: kindEmpty}
	}
	if after, ok := cutSigil(trimmed, '!'); ok {
		return g.parseBang(body, after, bot)
	}
	if bot {
		return g.parseAtBot(trimmed)
	}

	p := g.parsePlain(body, trimmed, reply)
	if word, ok := g.findLaterCommand(trimmed); ok && p.kind != kindNote && p.kind != kindHeld {
		return parsedInput{kind: kindHeld, text: body, holdReason: holdLaterMessage, word: word}
	}
	return p
}

// parseBang parses what follows a "!".
func (g *grammar) parseBang(body, after string, bot bool) parsedInput {
	if rest, ok := cutSigil(strings.TrimLeftFunc(after, wording.IsZeroWidth), '!'); ok && !bot { // !!text sends "!text"
		p := parsedInput{kind: kindText, text: "!" + rest}
		onlyBangs := strings.TrimFunc(rest, func(r rune) bool { return wording.FoldSigil(r) == '!' || wording.IsInvisible(r) }) == ""
		if onlyBangs { // "!!!" is not an escape
			p.text = body
		}

		if word, ok := g.findLaterCommand(p.text); ok {
			p.kind = kindHeld
			p.holdReason = holdLaterMessage
			p.word = word
		}
		return p
	}

	if strings.TrimFunc(after, wording.IsInvisible) == "" {
		return parsedInput{kind: kindMenu}
	}

	tok, rest := wording.CutWord(strings.TrimLeftFunc(after, wording.IsZeroWidth))
	word := wording.NormalizeWord(tok)
	if n, ok := parseNumber(word); ok {
		return parsedInput{kind: kindPick, number: n, args: rest, text: body}
	}
	if cmd := g.byName[word]; cmd != nil && tok != "" {
		return parsedInput{kind: kindCommand, cmd: cmd, args: rest}
	}

	if tok == "" { // "! note"
		next, _ := wording.CutWord(rest)
		word = wording.NormalizeWord(next)
		if g.isCommandName(word) && !bot {
			return parsedInput{kind: kindHeld, text: body, holdReason: holdMissingBang, word: word}
		}
		if cmd := g.byName[word]; bot && cmd != nil {
			_, rest = wording.CutWord(rest)
			return parsedInput{kind: kindCommand, cmd: cmd, args: rest}
		}
	}

	return parsedInput{kind: kindHeld, text: body, holdReason: holdUnknownCommand, word: word}
}

// parseAtBot parses a body at the bot, where commands need no "!" and a number names a chat.
func (g *grammar) parseAtBot(trimmed string) parsedInput {
	tok, rest := wording.CutWord(trimmed)
	word := wording.NormalizeWord(tok)
	if cmd := g.byName[word]; cmd != nil && !cmd.needsBang {
		return parsedInput{kind: kindCommand, cmd: cmd, args: rest, word: word}
	}

	n, ok := parseNumber(word)
	if !ok {
		return parsedInput{kind: kindText, word: word}
	}

	next, more := wording.CutWord(rest)
	cmd := g.byName[strings.TrimLeft(wording.NormalizeWord(next), "!")]
	switch {
	case rest == "":
		return parsedInput{kind: kindCommand, cmd: g.byName["claim"], chat: uint64(n), bareNumber: true}
	case cmd != nil && (!cmd.needsBang || StartsCommand(next)):
		return parsedInput{kind: kindCommand, cmd: cmd, args: more, chat: uint64(n)}
	}

	return parsedInput{kind: kindText, chat: uint64(n), word: word}
}

// parsePlain parses a body typed in a chat without a leading "!". It is text for the patron unless
// it looks like a mistyped command.
func (g *grammar) parsePlain(body, trimmed string, reply bool) parsedInput {
	if after, ok := cutSigil(trimmed, '>'); ok {
		return parseQuote(body, trimmed, after, reply)
	}
	if after, ok := cutSigil(trimmed, '/'); ok {
		return g.parseSlash(body, after)
	}

	tok, rest := wording.CutWord(trimmed)
	word := wording.NormalizeWord(tok)
	if n, ok := parseNumber(word); ok && rest == "" {
		return parsedInput{kind: kindAmbiguous, text: body, number: n}
	}

	bare := strings.ReplaceAll(word, "!", "")
	name := strings.TrimLeft(bare, bangTypos)
	if wrongKey := name != bare; wrongKey { // "1note", ".close"
		if name, _, _ = strings.Cut(name, ":"); g.known(name) && !g.isEverydayWord(name) {
			return parsedInput{kind: kindHeld, text: body, holdReason: holdMissingBang, word: name}
		}
	}
	return parsedInput{kind: kindText, text: body}
}

// parseQuote parses a body that starts with ">". A single line ">>text" is a note; a quotation without
// anything of the sender's own is held.
func parseQuote(body, trimmed, after string, reply bool) parsedInput {
	p := parsedInput{kind: kindHeld, text: body, holdReason: holdQuote, word: ">"}
	all := wording.SplitLines(trimmed)
	if note, twice := cutSigil(after, '>'); twice {
		_, thrice := cutSigil(note, '>')
		note = strings.TrimFunc(note, wording.IsInvisible)
		if len(all) == 1 && !reply && !thrice && note != "" {
			return parsedInput{kind: kindNote, args: note, word: ">>"}
		}
		return p
	}

	onlyQuotes := !slices.ContainsFunc(all, func(l string) bool {
		l = strings.TrimLeftFunc(l, wording.IsInvisible)
		_, quoted := cutSigil(l, '>')
		return l != "" && !quoted
	})
	if onlyQuotes {
		return p
	}

	return parsedInput{kind: kindText, text: body}
}

// parseSlash parses a body that starts with "/": "/me" and paths are text, any other word was meant as a
// command for the client.
func (g *grammar) parseSlash(body, after string) parsedInput {
	tok, rest := wording.CutWord(after)
	word := wording.NormalizeWord(tok)
	if tok == "" {
		next, _ := wording.CutWord(rest)
		word = wording.NormalizeWord(next)
		if !g.known(word) {
			return parsedInput{kind: kindText, text: body}
		}
	}

	if word == "me" || word == "" || strings.Trim(strings.TrimRight(word, "!"), "abcdefghijklmnopqrstuvwxyz") != "" {
		return parsedInput{kind: kindText, text: body}
	}
	return parsedInput{kind: kindHeld, text: body, holdReason: holdSlash, word: strings.TrimRight(word, "!")}
}

// findLaterCommand looks for a command at the start of any line but the first. ">>" counts as a
// command unless the first line is a quotation.
func (g *grammar) findLaterCommand(text string) (string, bool) {
	quoting := false
	for i, l := range wording.SplitLines(text) {
		l = strings.TrimLeftFunc(l, wording.IsInvisible)
		after, quoted := cutSigil(l, '>')
		if i == 0 {
			quoting = quoted
			continue
		}
		if _, twice := cutSigil(after, '>'); quoted && twice && !quoting {
			return ">>", true
		}

		isCommand := g.isCommandName
		rest, bang := cutSigil(l, '!')
		if !bang {
			isCommand = g.known
			rest, bang = cutSigil(l, '/')
			if !bang {
				rest, bang = cutSigil(l, '1')
			}
			if bang && strings.TrimLeftFunc(rest, wording.IsInvisible) != rest {
				continue // "1 note" is an item of a list
			}
		}

		tok, _ := wording.CutWord(strings.TrimLeftFunc(rest, wording.IsInvisible))
		if word := wording.NormalizeWord(tok); bang && (isCommand(word) || isCommand(strings.Trim(word, "!"))) {
			return strings.Trim(word, "!"), true
		}
	}

	return "", false
}

// bangTypos are the characters commonly typed by mistake for "!", starting with the unshifted key.
const bangTypos = "1¡.,;:?§$%&#@\\|~+=-^´`'*_/"

// lookup returns the command with the given name or node, or nil. It ignores aliases.
func (g *grammar) lookup(name string) *command {
	if cmd := g.byName[name]; cmd != nil && (cmd.name == name || cmd.node == name) {
		return cmd
	}
	return nil
}
