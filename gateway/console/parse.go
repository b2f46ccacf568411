// SPDX-License-Identifier: Apache-2.0

package console

import (
	"slices"
	"strings"
	"unicode/utf8"
)

// kind says what a body was recognised as.
type kind uint8

const (
	isEmpty     kind = iota // nothing visible
	isText                  // goes to the patron
	isCommand               // row and rest
	isNote                  // ">>": rest
	isPick                  // !N
	isMenu                  // a bare !
	isHeld                  // a mistyped command, probably: why says which
	isAmbiguous             // starts like a command without its "!": what follows decides between isHeld and isText
)

// The reasons for holding a text, also used as desk.HoldText.Why.
const (
	whyUnknown  = "unknown" // !foo
	whyUnmarked = "slip"    // a command without its "!"
	whyLater    = "later"   // a command in a later line
	whyQuote    = "quote"   // > or >> that may be a note
	whySlash    = "slash"   // /word
	whyNumber   = "number"  // the number of a waiting chat
	whyList     = "list"    // a number of the newest list
	whyLate     = "late"    // came late, and the chat has changed
	whyName     = "name"    // it addresses the patron of another chat
	whyLong     = "long"    // over desk.MaxText
	whyRefused  = "refused" // the desk refused the line
	whyLine     = "line"    // typed at a fixed line before its new chat was known
	whyGap      = "gap"     // a saved reply in which something is still to be filled in
	whyNote     = "note"    // it quotes a note
	whyPaste    = "paste"   // a line of a pasted text that looks like a command
)

// parsed is a body as the grammar understands it.
type parsed struct {
	kind   kind
	text   string   // what would be published; "" at the bot
	row    *command // isCommand, isAmbiguous
	rest   string   // what follows the command's word
	chat   uint64   // at the bot: the chat named before the command, "42 tag renewals"
	bare   bool     // at the bot: nothing but a number
	number int      // isPick; isAmbiguous without row: a lone number
	why    string   // isHeld
	word   string   // the word that is, or may be meant as, a command
}

// grammar knows the words of all commands.
type grammar struct {
	table []command
	words map[string]*command
}

func newGrammar(table []command) *grammar {
	g := &grammar{table: slices.Clone(table), words: map[string]*command{}}
	for i := range g.table {
		row := &g.table[i]
		g.words[row.name], g.words[row.id()] = row, row
		for _, a := range row.aliases {
			g.words[a] = row
		}
	}
	return g
}

// known reports whether a word is a command or reserved for one.
func (g *grammar) known(word string) bool {
	return g.words[word] != nil || slices.Contains(reservedWords, word)
}

// parse parses a body. It reads no state: what depends on it comes back as isAmbiguous.
func (g *grammar) parse(body string, bot, reply bool) parsed {
	p := g.form(body, bot, reply)
	if !bot && p.kind != isPick && quotesNote(p.text) {
		return parsed{kind: isHeld, text: p.text, why: whyNote}
	}
	return p
}

// form parses a body by how its lines begin.
func (g *grammar) form(body string, bot, reply bool) parsed {
	seen := strings.TrimLeftFunc(body, isInvisible)
	if seen == "" {
		return parsed{kind: isEmpty}
	}
	if after, ok := marked(seen, '!'); ok {
		return g.marked(body, after, bot)
	}
	if bot {
		return g.atBot(seen)
	}
	p := g.plain(body, seen, reply)
	if word, ok := g.commandBelow(seen); ok && p.kind != isNote && p.kind != isHeld {
		return parsed{kind: isHeld, text: body, why: whyLater, word: word}
	}
	return p
}

// marked parses what follows a "!".
func (g *grammar) marked(body, after string, bot bool) parsed {
	if rest, ok := marked(strings.TrimLeftFunc(after, zeroWidth), '!'); ok && !bot { // !!text sends "!text"
		p := parsed{kind: isText, text: "!" + rest}
		if strings.TrimFunc(rest, func(r rune) bool { return folded(r) == '!' || isInvisible(r) }) == "" { // "!!!" escapes nothing
			p.text = body
		}
		if word, ok := g.commandBelow(p.text); ok {
			p.kind, p.why, p.word = isHeld, whyLater, word
		}
		return p
	}
	if strings.TrimFunc(after, isInvisible) == "" {
		return parsed{kind: isMenu}
	}
	tok, rest := token(strings.TrimLeftFunc(after, zeroWidth))
	word := plainWord(tok)
	if n, ok := number(word); ok {
		return parsed{kind: isPick, number: n, rest: rest, text: body}
	}
	if row := g.words[word]; row != nil && tok != "" {
		return parsed{kind: isCommand, row: row, rest: rest}
	}
	if tok == "" { // "! note"
		next, _ := token(rest)
		if word = plainWord(next); g.known(word) && !bot {
			return parsed{kind: isHeld, text: body, why: whyUnmarked, word: word}
		}
		if row := g.words[word]; bot && row != nil {
			_, rest = token(rest)
			return parsed{kind: isCommand, row: row, rest: rest}
		}
	}
	return parsed{kind: isHeld, text: body, why: whyUnknown, word: word}
}

// atBot parses a body at the bot, where commands need no "!" and a number names a chat.
func (g *grammar) atBot(seen string) parsed {
	tok, rest := token(seen)
	word := plainWord(tok)
	if row := g.words[word]; row != nil {
		return parsed{kind: isCommand, row: row, rest: rest, word: word}
	}
	n, ok := number(word)
	if !ok {
		return parsed{kind: isText, word: word}
	}
	next, more := token(rest)
	row := g.words[strings.TrimLeft(plainWord(next), "!")]
	switch {
	case rest == "":
		return parsed{kind: isCommand, row: g.words["take"], chat: uint64(n), bare: true}
	case row != nil:
		return parsed{kind: isCommand, row: row, rest: more, chat: uint64(n)}
	}
	return parsed{kind: isText, chat: uint64(n), word: word}
}

// plain parses a body without a mark at a chat's address: text for the patron, unless it looks like a mistyped command.
func (g *grammar) plain(body, seen string, reply bool) parsed {
	if after, ok := marked(seen, '>'); ok {
		return quote(body, seen, after, reply)
	}
	if after, ok := marked(seen, '/'); ok {
		return g.slash(body, after)
	}
	tok, rest := token(seen)
	word := plainWord(tok)
	if n, ok := number(word); ok && rest == "" {
		return parsed{kind: isAmbiguous, text: body, number: n}
	}
	ambiguous := func(row *command, word, rest string) parsed {
		return parsed{kind: isAmbiguous, text: body, row: row, rest: rest, word: word}
	}
	bare := strings.ReplaceAll(word, "!", "")
	under := strings.TrimLeft(bare, strayMarks)
	row := g.words[word]
	switch {
	case under == "": // "1 note he …": a mark that stands alone
		next, more := token(rest)
		if row := g.words[plainWord(next)]; row != nil && utf8.RuneCountInString(bare) == 1 {
			return ambiguous(row, row.name, more)
		}
	case bare != word && g.words[bare] != nil: // "note! he …", but "Wait! I have it."
		return ambiguous(g.words[bare], bare, rest)
	case under != bare && g.words[under] != nil: // "1note", ".close"
		return ambiguous(g.words[under], under, rest)
	case under != bare && slices.Contains(reservedWords, under):
		return parsed{kind: isHeld, text: body, why: whyUnmarked, word: under}
	case row != nil && !row.startsSentence(word, rest):
		p := ambiguous(row, row.name, rest)
		if row.freeText && strings.HasSuffix(tok, ":") && rest != "" {
			p.kind, p.why = isHeld, whyUnmarked
		}
		return p
	}
	return parsed{kind: isText, text: body}
}

// startsSentence reports whether a command's word begins a sentence for the patron, as in "Note that we close at 5".
func (row *command) startsSentence(word, rest string) bool {
	next, _ := token(rest)
	return row.notBefore != "" && word == row.name && plainWord(next) == row.notBefore
}

// quote parses a body that starts with ">". A single line ">>text" is a note; a quotation without anything of the sender's own
// is held.
func quote(body, seen, after string, reply bool) parsed {
	p := parsed{kind: isHeld, text: body, why: whyQuote, word: ">"}
	all := lines(seen)
	if note, twice := marked(after, '>'); twice {
		_, thrice := marked(note, '>')
		note = strings.TrimFunc(note, isInvisible)
		if len(all) == 1 && !reply && !thrice && note != "" {
			return parsed{kind: isNote, rest: note, word: ">>"}
		}
		return p
	}
	silent := !slices.ContainsFunc(all, func(l string) bool {
		l = strings.TrimLeftFunc(l, isInvisible)
		_, quoted := marked(l, '>')
		return l != "" && !quoted
	})
	if silent {
		return p
	}
	return parsed{kind: isText, text: body}
}

// slash parses a body that starts with "/": "/me" and paths are text, any other word was meant as a command for the client.
func (g *grammar) slash(body, after string) parsed {
	tok, rest := token(after)
	word := plainWord(tok)
	if tok == "" {
		next, _ := token(rest)
		word = plainWord(next)
		if !g.known(word) {
			return parsed{kind: isText, text: body}
		}
	}
	if word == "me" || word == "" || strings.Trim(strings.TrimRight(word, "!"), "abcdefghijklmnopqrstuvwxyz") != "" {
		return parsed{kind: isText, text: body}
	}
	return parsed{kind: isHeld, text: body, why: whySlash, word: strings.TrimRight(word, "!")}
}

// commandBelow finds a command at the start of a line after the first, or a ">>" after a line that quotes nothing.
func (g *grammar) commandBelow(text string) (string, bool) {
	quoting := false
	for i, l := range lines(text) {
		l = strings.TrimLeftFunc(l, isInvisible)
		after, quoted := marked(l, '>')
		if i == 0 {
			quoting = quoted
			continue
		}
		if _, twice := marked(after, '>'); quoted && twice && !quoting {
			return ">>", true
		}
		rest, bang := marked(l, '!')
		if !bang {
			if rest, bang = marked(l, '/'); !bang {
				rest, bang = marked(l, '1')
			}
			if bang && strings.TrimLeftFunc(rest, isInvisible) != rest {
				continue // "1 note" is an item of a list
			}
		}
		tok, _ := token(strings.TrimLeftFunc(rest, isInvisible))
		if word := plainWord(tok); bang && (g.known(word) || g.known(strings.Trim(word, "!"))) {
			return strings.Trim(word, "!"), true
		}
	}
	return "", false
}

// strayMarks are the characters that people type when they miss the "!" key. The key without shift comes first.
const strayMarks = "1¡.,;:?§$%&#@\\|~+=-^´`'*_/"

// row returns a command by its name or its node.
func (g *grammar) row(name string) *command {
	if row := g.words[name]; row != nil && (row.name == name || row.node == name) {
		return row
	}
	return nil
}
