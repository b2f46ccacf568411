// SPDX-License-Identifier: Apache-2.0

package console

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/rota"
	"refdesk/gateway/wording"
)

// maxTurns limits the list of somebody's shifts.
const maxTurns = 15

// departmentTurn is a turn together with the department whose rota it is on.
type departmentTurn struct {
	desk.DatedShift
	department *desk.Department
}

func (t departmentTurn) key() string { return t.department.ID + "/" + rota.TurnKey(t.DatedShift) }

func (t departmentTurn) String() string {
	return fmt.Sprintf("%s (%s)", rota.SayTurn(t.department, t.DatedShift), departmentName(t.department, t.department.ID))
}

// turnsOf lists somebody's next shifts in the reader's departments.
func (s *snapshot) turnsOf(r desk.Reader, account string) ([]departmentTurn, error) {
	var out []departmentTurn
	for _, id := range s.served {
		calendar, err := r.Calendar(id)
		if err != nil {
			return nil, err
		}
		all, err := r.Rota(id)
		if err != nil {
			return nil, err
		}
		for _, t := range rota.Turns(s.depts[id], calendar, all, account, false, s.now) {
			out = append(out, departmentTurn{t, s.depts[id]})
		}
	}
	slices.SortStableFunc(out, func(a, b departmentTurn) int { return cmp.Compare(a.Interval.From, b.Interval.From) })
	return out[:min(len(out), maxTurns)], nil
}

func (cc *commandContext) turns(s *snapshot, account string) []departmentTurn {
	return read(cc, func(r desk.Reader) ([]departmentTurn, error) { return s.turnsOf(r, account) })
}

// askedOf lists the shifts that colleagues ask the reader to take.
func (s *snapshot) askedOf(r desk.Reader) []*desk.ShiftOffer {
	return slices.DeleteFunc(r.ShiftOffers(s.now), func(o *desk.ShiftOffer) bool { return o.To != s.me })
}

func swapFields(s *formView) []Field {
	what := Field{Var: varText, Label: "Shift", Type: ListSingle, Required: true}
	for i, o := range s.askedOf(s.r) {
		text := s.asks(o)
		what.Options = append(what.Options, Option{Label: "Agree: " + text, Value: fmt.Sprint("yes ", i+1)}, Option{Label: "Decline: " + text, Value: fmt.Sprint("no ", i+1)})
	}
	turns, _ := s.turnsOf(s.r, s.me)
	for _, t := range turns {
		what.Options = append(what.Options, Option{Label: t.String(), Value: t.key()})
	}
	who := Field{Var: varTo, Label: "Who should take it?", Type: ListSingle}
	for _, p := range s.staff {
		if p.Account != s.me {
			who.Options = append(who.Options, Option{Label: wording.OneLine(p.Name), Value: p.Account})
		}
	}
	return []Field{what, who}
}

func readSwap(inv *invocation, v values) string {
	inv.rest = strings.TrimSpace(v.line(varText) + " " + v.line(varTo))
	return ""
}

// swapShift lists shifts, asks a colleague to take one, or answers such a request.
func swapShift(cc *commandContext, inv invocation) Answer {
	s := cc.snapshot()
	first, more := token(inv.rest)
	word := plainWord(first)
	n, isNumber := number(word)
	list := cc.step("List your shifts", "swap", 0)
	switch {
	case word == "":
		return cc.listTurns(s, "")
	case strings.Contains(more, "/") && slices.Contains([]string{"yes", "no", "withdraw"}, word): // out of a form
		return cc.answerOffer(s, word, more)
	case word == "yes" || word == "no":
		return cc.answerSwap(s, word, more)
	case isNumber:
		l := cc.listOf(turnList, n)
		if l == nil {
			return cc.tell("There is no shift %d in the latest list here.", n).next(list)
		}
		return cc.askForSwap(s, l.entries[n-1].value, more)
	case strings.Contains(first, "/"): // out of a form
		return cc.askForSwap(s, first, more)
	}
	m := matchRecipient(inv.rest, s.staff, nil)
	if m.staff == nil || m.staff.Account == s.me {
		return cc.tell("No colleague is called %s.", typed(inv.rest)).next(list)
	}
	return cc.listTurns(s, m.staff.Account)
}

// listTurns lists the sender's next shifts, those of a colleague if one is named, and open requests to the sender.
func (cc *commandContext) listTurns(s *snapshot, colleague string) Answer {
	l := &numberedList{kind: turnList}
	add := func(account, whose string) {
		for _, t := range cc.turns(s, account) {
			say := fmt.Sprintf("To give it away, reply: swap %d NAME.", len(l.entries)+1)
			l.entries = append(l.entries, entry{label: whose + t.String(), value: t.key(), say: say})
		}
	}
	add(s.me, "")
	if colleague != "" {
		add(colleague, s.public(colleague)+": ")
	}
	out := ""
	for i, o := range get(cc, s.askedOf) {
		out += fmt.Sprintf("%s To agree, reply: swap yes %d. Otherwise: swap no %d.\n", s.asks(o), i+1, i+1)
	}
	switch {
	case len(l.entries) == 0:
		return cc.tell("%sYou have no more shifts on the rota.", out)
	case colleague != "":
		return cc.offer(l, cc.tell("%sYour shifts and %s's.", out, s.public(colleague))).next(cc.step("Swap the first and the last", "swap", 0).with(fmt.Sprint(1, " ", len(l.entries))))
	}
	return cc.offer(l, cc.tell("%sYour next shifts.", out)).next(
		cc.example("Give the first away", "swap", "1 NAME"), cc.example("Swap with a colleague", "swap", "NAME"))
}

// findTurn returns the future turn with a key.
func (cc *commandContext) findTurn(s *snapshot, key string) departmentTurn {
	_, turn, _ := strings.Cut(key, "/")
	account, _, _ := strings.Cut(turn, "/")
	for _, t := range cc.turns(s, account) {
		if t.key() == key {
			return t
		}
	}
	return departmentTurn{}
}

// askForSwap asks a colleague to take one of the sender's turns, or to swap it for one of the newest list.
func (cc *commandContext) askForSwap(s *snapshot, key, with string) Answer {
	give, want := cc.findTurn(s, key), departmentTurn{}
	switch {
	case give.department == nil:
		return cc.tell("That shift is no longer on the rota.").next(cc.step("List your shifts", "swap", 0))
	case give.Staff != s.me:
		return cc.tell("That is %s's shift. Please put the number of your own first.", s.public(give.Staff))
	case with == "":
		return cc.tell("Who should take it? Put a name after the number, such as swap 1 ben.")
	}
	x := &desk.OfferShift{Offer: desk.ShiftOffer{Department: give.department.ID, Give: give.DatedShift}}
	if n, isNumber := number(plainWord(with)); isNumber || strings.Contains(with, "/") { // the latter out of a form
		key := with
		if l := cc.listOf(turnList, n); isNumber && l != nil {
			key = l.entries[n-1].value
		}
		want = cc.findTurn(s, key)
		if want.department == nil || want.Staff == s.me || want.department.ID != give.department.ID {
			return cc.tell("No colleague in %s has the shift %s.", departmentName(give.department, give.department.ID), typed(with)).next(cc.example("See a colleague's shifts", "swap", "NAME"))
		}
		x.Offer.To, x.Offer.Want = want.Staff, want.DatedShift
	} else {
		m := matchRecipient(with, s.staff, nil)
		if len(m.many) > 0 {
			return cc.tell("Several colleagues are called %s. Please use the account name, such as %s.", typed(m.word), m.many[0].staff.Account)
		}
		if m.staff == nil || m.staff.Account == s.me {
			return cc.tell("No colleague is called %s.", typed(with))
		}
		x.Offer.To = m.staff.Account
	}
	what := fmt.Sprintf("to take your shift %s", give)
	if want.department != nil {
		what = fmt.Sprintf("to swap your shift %s for %s", give, want)
	}
	return cc.changeRota(s, x, fmt.Sprintf("You have asked %s %s. Nothing changes until they agree.", s.public(x.Offer.To), what))
}

// answerSwap says "yes" or "no" to a colleague's request. Without a number it answers the only one.
func (cc *commandContext) answerSwap(s *snapshot, word, which string) Answer {
	offers := get(cc, s.askedOf)
	which, _ = token(which)
	n, isNumber := number(plainWord(which))
	switch {
	case len(offers) == 0:
		return cc.tell("Nobody has asked you to take a shift.")
	case !isNumber && len(offers) > 1:
		return cc.tell("Which one?").next(cc.step("See what you are asked", "swap", 0))
	case isNumber && n > len(offers):
		return cc.tell("There is no request %d.", n).next(cc.step("See what you are asked", "swap", 0))
	case !isNumber:
		n = 1
	}
	return cc.replyToOffer(s, offers[n-1], word)
}

// answerOffer answers the request that a form names by its shift, or withdraws one of the sender's own.
func (cc *commandContext) answerOffer(s *snapshot, word, key string) Answer {
	for _, o := range get(cc, func(r desk.Reader) []*desk.ShiftOffer { return r.ShiftOffers(s.now) }) {
		if o.Department+"/"+rota.TurnKey(o.Give) == key && (word == "withdraw") == (o.Give.Staff == s.me) {
			return cc.replyToOffer(s, o, word)
		}
	}
	return cc.tell("Nothing has changed: that request was withdrawn, or answered already.")
}

// replyToOffer says "yes" or "no" to a request, or withdraws it.
func (cc *commandContext) replyToOffer(s *snapshot, o *desk.ShiftOffer, word string) Answer {
	text := map[string]string{
		"yes":      fmt.Sprintf("Thank you. %s is now yours.", departmentTurn{o.Give, s.depts[o.Department]}),
		"no":       s.public(o.Give.Staff) + " has been told that you can't.",
		"withdraw": fmt.Sprintf("%s no longer needs to answer. The shift stays yours.", s.public(o.To)),
	}[word]
	return cc.changeRota(s, &desk.AnswerShift{Department: o.Department, Give: o.Give, Take: word == "yes"}, text)
}

// changeRota executes a command that changes the rota or asks for a change. done is the answer unless the desk refuses.
func (cc *commandContext) changeRota(s *snapshot, x desk.Command, done string) Answer {
	reply, refused := cc.propose(x, cc.in.Key)
	if refused != nil {
		e := *refused
		e.Staff = s.name(e.Staff)
		done = "Nothing has changed: " + wording.Refusal(&e, nil) + "."
	}
	answer := cc.tell("%s", done)
	answer.Refused, answer.Reply = refused, reply
	return answer
}

// asks says what a colleague asks the reader to do.
func (s *snapshot) asks(o *desk.ShiftOffer) string {
	return asksText(s.depts[o.Department], s.public(o.Give.Staff), o)
}

func asksText(d *desk.Department, name string, o *desk.ShiftOffer) string {
	if d == nil {
		d = &desk.Department{ID: o.Department}
	}
	if o.Want.Staff != "" {
		return fmt.Sprintf("%s asks you to swap shifts: you would have %s, and %s %s.", name, departmentTurn{o.Give, d}, name, departmentTurn{o.Want, d})
	}
	return fmt.Sprintf("%s asks you to take a shift: %s.", name, departmentTurn{o.Give, d})
}

// shiftOfferedText asks a colleague to take a shift.
func shiftOfferedText(v eventView) string {
	if v.e.To != v.me {
		return ""
	}
	for _, o := range v.r.ShiftOffers(v.e.At) {
		if o.To == v.me && o.Give.Staff == v.e.Staff && o.Give.Interval.From == desk.Time(v.e.Ref) {
			d, _ := v.r.Department(o.Department)
			return asksText(d, v.say("$staff"), o) + v.hint(" To agree, send the desk's bot: swap yes. Otherwise: swap no.")
		}
	}
	return ""
}
