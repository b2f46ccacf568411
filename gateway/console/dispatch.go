// SPDX-License-Identifier: Apache-2.0

package console

import (
	"fmt"
	"strings"
	"unicode"

	"refdesk/cluster/desk"
	"refdesk/gateway/wording"
)

// dispatch runs a command that was typed, once it knows what the command is about.
func (cc *commandContext) dispatch(p parsed) Answer {
	if below := secondLine(cc.in.Body); below != "" && !p.row.multiline {
		return cc.refuseLines(p.row, below)
	}
	inv := invocation{row: p.row, chat: p.chat, rest: p.rest, force: p.row.forces(), bare: p.bare}
	if why := cc.findSubject(&inv); why != "" {
		return cc.tell("Nothing was done: %s", why)
	}
	return cc.runOrAsk(inv)
}

// runOrAsk runs a command on the chat or ticket with its number, or asks which one it is about.
func (cc *commandContext) runOrAsk(inv invocation) Answer {
	if why := cc.resolveNumber(&inv); why != "" {
		return cc.tell("Nothing was done: %s", why)
	}
	if inv.number() == 0 && inv.row.about == aboutChat {
		return cc.askWhich(inv)
	}
	return cc.run(inv)
}

// secondLine returns what follows a body's first line.
func secondLine(body string) string {
	body = strings.TrimLeftFunc(body, isInvisible)
	i := strings.IndexFunc(body, endsLine)
	if i < 0 {
		return ""
	}
	return strings.TrimFunc(body[i:], isInvisible)
}

// refuseLines refuses a command that is followed by further lines. What reads as text is held; a second command is not.
func (cc *commandContext) refuseLines(row *command, below string) Answer {
	word := cc.word(row.name, 0)
	p := cc.disambiguate(cc.grammar.parse(below, false, false))
	switch {
	case cc.atBot() || p.kind != isText:
		return cc.tell("Nothing was done: %s takes a single line. Please send each command as a separate message.", word)
	case cc.in.Place.Ticket != 0:
		a := cc.tell("Nothing was done: %s takes a single line. The text below it was not added to the draft.", word)
		a.Unsent = wording.Cut(p.text, 500)
		return a
	}
	const why = "Nothing was done: %s takes a single line. The text below it was not sent."
	return cc.notSent(cc.hold(p.text, whyLater, fmt.Sprintf(why, word)), wording.Cut(p.text, 500), "Send it")
}

// findSubject finds the chat that a typed command is about and removes its number from the arguments. why says what is wrong.
func (cc *commandContext) findSubject(inv *invocation) (why string) {
	row, here := inv.row, cc.in.Place.number()
	first, more := token(inv.rest)
	n, isNumber := number(strings.TrimPrefix(plainWord(first), "#"))
	switch {
	case row.about == aboutDesk && inv.chat != 0:
		return fmt.Sprintf("%s is about the whole desk. Please type it without a number.", row.name)
	case row.about == aboutDesk:
	case cc.atBot() && inv.chat == 0 && isNumber:
		inv.chat, inv.rest = uint64(n), more
	case cc.atBot():
	case isNumber && (row.number == anyNumber || row.number == ownNumber && uint64(n) == here):
		inv.chat, inv.rest = uint64(n), more
	default:
		inv.chat = here
	}
	if inv.rest == "" || row.args != "" {
		return ""
	}
	if _, isNumber := number(inv.rest); isNumber && row.number != noNumber {
		return fmt.Sprintf("here, %s is only about chat %d. For the other one, send the desk's bot: %s %s.",
			cc.word(row.name, 0), here, row.name, inv.rest)
	}
	return fmt.Sprintf("please type %s with nothing after it.", cc.word(row.name, inv.chat))
}

// resolveNumber decides whether an invocation's number belongs to a chat or a ticket; they share one counter. why says what is
// wrong.
func (cc *commandContext) resolveNumber(inv *invocation) (why string) {
	row, n := inv.row, inv.chat
	if n == 0 {
		return ""
	}
	chat, _ := cc.chat(n)
	switch {
	case chat != nil && row.run != nil:
		return ""
	case chat != nil: // a command about tickets, and a chat: its ticket
		ticket := find(cc, func(r desk.Reader) (*desk.Ticket, error) { return r.TicketOf(n) })
		if ticket == nil {
			return fmt.Sprintf("chat %d has no ticket yet.", n)
		}
		inv.chat, inv.ticket = 0, ticket.Number
		return ""
	}
	ticket, _ := cc.ticket(n)
	switch {
	case cc.err != nil:
	case ticket == nil && row.numberInText && cc.atBot():
		inv.chat, inv.rest = 0, strings.TrimSpace(fmt.Sprint(n, " ", inv.rest))
	case ticket == nil && row.run == nil:
		return fmt.Sprintf("there is no ticket %d for you to answer.", n)
	case ticket == nil:
	case row.ticket.run == nil:
		return fmt.Sprintf("%d is a ticket, and %s is about chats.", n, row.name)
	default:
		inv.chat, inv.ticket = 0, ticket.Number
	}
	return ""
}

// askWhich asks which chat a command at the bot is about. If only one chat is implied, it runs the command on that.
func (cc *commandContext) askWhich(inv invocation) Answer {
	row, what := inv.row, "chat"
	if row.run == nil {
		what = "ticket"
	}
	if inv.rest != "" {
		return cc.tell("Which %s? Please put its number first: %s 42 %s.", what, row.name, wording.Cut(wording.OneLine(inv.rest), 60))
	}
	s := cc.snapshot()
	if row.run == nil {
		found := s.ticketsFor(row)
		if len(found) == 0 {
			return cc.tell("You have no ticket to use %s on.", row.name).next(cc.step("See the open ones", "tickets", 0))
		}
		return cc.offer(subjectList(s, row, nil, found), cc.tell("Which ticket?"))
	}
	fits := row.fitsChat
	if row.implied != nil {
		fits = row.implied
	}
	found := s.chatsThat(fits)
	switch {
	case len(found) == 0 && row.noneFits != nil:
		return row.noneFits(cc, s)
	case len(found) == 0:
		return cc.tell("There is no chat to use %s on right now.", row.name)
	case len(found) == 1 && row.implied != nil:
		inv.chat = found[0].Number
		return cc.run(inv)
	}
	return cc.offer(subjectList(s, row, found, nil), cc.tell("Which chat?"))
}

// subjectList lists the chats or tickets that a command may be about.
func subjectList(s *snapshot, row *command, chats []*desk.Chat, tickets []*desk.Ticket) *numberedList {
	l := &numberedList{kind: menuList}
	add := func(line string, number uint64) {
		e := entry{label: line, run: row.name, about: number}
		if row.needsWords() {
			e.run, e.say = "", fmt.Sprintf("Type %s %d %s: it %s.", row.name, number, row.args, row.help)
		}
		l.entries = append(l.entries, e)
	}
	for _, chat := range chats {
		add(s.chatLine(chat), chat.Number)
	}
	for _, ticket := range tickets {
		add(s.ticketLine(ticket), ticket.Number)
	}
	return l
}

// run runs a command whose chat or ticket is known.
func (cc *commandContext) run(inv invocation) Answer {
	if why := cc.barred(inv); why != "" || cc.err != nil {
		return Answer{Text: why, Chat: inv.chat, Ticket: inv.ticket, Command: inv.row.name}
	}
	run := inv.row.run
	if inv.ticket != 0 {
		run = inv.row.ticket.run
	}
	answer := run(cc, inv)
	answer.Command = inv.row.name
	if inv.number() != 0 {
		answer.Chat = inv.chat
		if inv.ticket != 0 {
			answer.Ticket = inv.ticket
		}
	}
	return answer
}

// barred says why a command isn't run: the sender's role doesn't allow it, or it came late.
func (cc *commandContext) barred(inv invocation) (why string) {
	p := cc.sender()
	if cc.err != nil {
		return ""
	}
	row, role := inv.row, p.Role
	switch {
	case role < row.role:
		return fmt.Sprintf("Nothing was done: %s isn't available to %s.", cc.word(row.name, 0), withArticle(role))
	case cc.in.Delayed == 0 || row.readOnly || row.lateToo:
		return ""
	case cc.now.Sub(cc.in.Delayed) > liveFor:
		why = "you wrote it " + wording.Ago(cc.now, cc.in.Delayed) + ", and it arrived only now"
	case row.number != anyNumber:
		why, _ = cc.tooLate(inv.chat, "")
	}
	if why != "" {
		why = fmt.Sprintf("Not done: %s. If you still want it, please type %s again.", why, cc.word(row.name, inv.number()))
	}
	return why
}

// numbersOnly parses a text that consists of numbers.
func numbersOnly(text string) (out []int, ok bool) {
	for w := range strings.FieldsFuncSeq(text, func(r rune) bool { return unicode.IsSpace(r) || r == ',' }) {
		n, ok := number(w)
		if !ok {
			return nil, false
		}
		out = append(out, n)
	}
	return out, true
}

// ticketsFor lists the sender's tickets that a command applies to.
func (s *snapshot) ticketsFor(row *command) (out []*desk.Ticket) {
	for _, ticket := range s.tickets {
		if row.fitsTicket(ticket, s.me) {
			out = append(out, ticket)
		}
	}
	return out
}

// offers reports whether a command applies to something at this place.
func (s *snapshot) offers(row *command) bool {
	switch {
	case row.hidden || s.role < row.role:
		return false
	case s.place.bot():
		return row.about != aboutChat || row.fits != nil && len(s.chatsThat(row.fitsChat)) > 0 || len(s.ticketsFor(row)) > 0
	case row.about == aboutDesk:
		return false
	case s.place.Ticket != 0:
		return s.ticket != nil && row.fitsTicket(s.ticket, s.me)
	case row.sendsHeld && s.held == nil:
		return false
	}
	return s.chat != nil && row.fitsChat(s.chat, s.me)
}
