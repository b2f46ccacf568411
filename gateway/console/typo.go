// SPDX-License-Identifier: Apache-2.0

package console

import (
	"fmt"
	"slices"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/gateway/wording"
)

// disambiguate decides what the grammar alone can't: whether a body is meant as a command although the "!" is missing.
func (cc *commandContext) disambiguate(p parsed) parsed {
	if p.kind != isAmbiguous {
		return p
	}
	v, l := cc.vocabulary(), cc.list()
	p.kind = isText
	switch {
	case p.row == nil && l != nil && p.number <= len(l.entries):
		p.kind, p.why = isHeld, whyList
	case p.row == nil && uint64(p.number) != cc.in.Place.number() && v.waiting[uint64(p.number)]:
		p.kind, p.why = isHeld, whyNumber
	case p.row != nil && p.row.resembledBy(p.rest, v):
		p.kind, p.why = isHeld, whyUnmarked
	}
	return p
}

// vocabulary reads the words that have a meaning at this chat or ticket.
func (cc *commandContext) vocabulary() vocabulary {
	v := vocabulary{command: cc.grammar.known, waiting: map[uint64]bool{}}
	if g := cc.taggable(invocation{chat: cc.in.Place.Chat, ticket: cc.in.Place.Ticket}); g != nil {
		v.tags, v.anyTag = slices.Concat(g.on, g.tags), len(g.tags) == 0
	}
	cc.view(func(r desk.Reader) error { return v.read(r, cc.me(), cc.now) })
	return v
}

// read reads the words that have a meaning everywhere.
func (v *vocabulary) read(r desk.Reader, me string, now desk.Time) error {
	for _, p := range r.StaffList() {
		v.people = append(v.people, namesOf(p)...)
	}
	for _, d := range r.Departments(now) {
		v.people = append(v.people, d.ID, foldName(d.Name))
	}
	replies, err := r.Canned(me)
	if desk.IgnoreHidden(err) != nil {
		return err
	}
	for _, canned := range replies {
		v.canned = append(v.canned, canned.Name)
	}
	for _, chat := range chatsIn(r, desk.Waiting, desk.Missed) {
		v.waiting[chat.Number] = true
	}
	return nil
}

// askTypo says why a text looks like a mistyped command, as the end of a sentence, and what the sender can do. asItIs is the step for
// those who meant it as text.
func (cc *commandContext) askTypo(p parsed, asItIs Step) (why string, next []Step) {
	switch p.why {
	case whyUnknown:
		return cc.unknown("!", p.word), []Step{asItIs, cc.step("See the commands", "help", 0)}
	case whyLater:
		return fmt.Sprintf("one of the lines starts with %s. Please send a command as a separate message.", markedWord(p.word)), []Step{asItIs}
	case whyQuote:
		return "is this a quotation or a note?", []Step{asItIs, cc.ask("Write a note", "note", 0, "TEXT")}
	case whyNote:
		return quotedNote, []Step{asItIs}
	case whySlash:
		if cc.grammar.words[p.word] == nil {
			return "the desk's commands start with !, not with /.", []Step{asItIs}
		}
	case whyNumber:
		return fmt.Sprintf("chat %d is waiting.", p.number), []Step{cc.step("Take it", "take", uint64(p.number)), asItIs}
	case whyList:
		return "did you mean the list above?", []Step{{Label: "Pick from it", Command: fmt.Sprintf("!%d", p.number)}, asItIs}
	}
	return fmt.Sprintf("did you mean the command !%s?", p.word), []Step{asItIs}
}

// holdTypo holds what looks like a mistyped command in a chat, and says what to do.
func (cc *commandContext) holdTypo(p parsed) Answer {
	why, next := cc.askTypo(p, Step{Label: "Send it as it is", Command: "!send"})
	switch {
	case p.why == whyNote:
		why += " Please write your answer without it."
	case p.why == whySlash && cc.grammar.words[p.word] != nil:
		why = fmt.Sprintf("did you mean !%s?", p.word)
	}
	a := cc.hold(p.text, p.why, "Not sent: "+why)
	if a.Posted || a.Refused != nil {
		return a
	}
	return a.next(next...)
}

// refuseTypo is holdTypo for tickets. Nothing is held there: a held text is a line for a chat.
func (cc *commandContext) refuseTypo(p parsed) Answer {
	why, next := cc.askTypo(p, cc.ask("Add it as it is", "reply", 0, "TEXT"))
	return cc.tell("Not added to the draft: %s", why).next(next...)
}

// markedWord returns a command's word with its "!"; ">>" needs none.
func markedWord(word string) string {
	if word == ">>" {
		return word
	}
	return "!" + word
}

// quotesOnly reports whether a body is held because it only quotes. In a ticket, a quotation is part of the answer.
func quotesOnly(p parsed) bool {
	after, _ := marked(strings.TrimLeftFunc(p.text, isInvisible), '>')
	_, twice := marked(after, '>')
	return p.why == whyQuote && !twice
}

// unknown says that a word isn't a command, and which one may have been meant, as the end of a sentence.
func (cc *commandContext) unknown(mark, word string) string {
	if slices.Contains(reservedWords, word) {
		return fmt.Sprintf("%s%s isn't available yet.", mark, word)
	}
	s := fmt.Sprintf("there is no command %s%s.", mark, wording.Cut(wording.OneLine(word), 30))
	if near := cc.grammar.nearest(word); near != "" {
		s += fmt.Sprintf(" Did you mean %s%s?", mark, near)
	}
	return s
}

// notUnderstood answers what isn't a command at the bot. Nothing typed there reaches a patron.
func (cc *commandContext) notUnderstood(p parsed) Answer {
	switch {
	case p.chat != 0:
		return cc.tell("Nothing was sent: patrons don't read what you write here. To take chat %d, reply with its number alone.", p.chat)
	case slices.Contains(reservedWords, p.word), p.kind == isHeld && p.why == whyUnknown && p.word != "":
		return cc.tell("%s", wording.Capital(cc.unknown("", p.word))).next(cc.step("See the commands", "help", 0))
	}
	if near := cc.grammar.nearest(p.word); near != "" {
		return cc.tell("Did you mean %s? Nothing was sent to anybody.", near).next(cc.step("See the commands", "help", 0))
	}
	return cc.tell("I'm the desk's bot, and patrons don't read what you write here. To take a chat, reply with its number.").next(
		cc.step("See who is waiting", "queue", 0), cc.step("See the commands", "help", 0))
}

// nearest returns the command that a mistyped word may stand for: one that differs by one typo.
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
