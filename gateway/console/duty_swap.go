// SPDX-License-Identifier: Apache-2.0

package console

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/rota"
	"refdesk/gateway/stafftext"
	"refdesk/gateway/wording"
)

// maxShifts limits the number of shifts listed per staff member.
const maxShifts = 15

// shortShiftList is how many shifts of each are shown when two staff members' are listed.
const shortShiftList = 5

// shiftText formats a shift for the sender.
func (s *snapshot) shiftText(t stafftext.DepartmentShift) string {
	return t.Text(s.departmentLabel(t.Department.ID))
}

// upcomingShifts returns an account's next shifts in the sender's departments.
func (s *snapshot) upcomingShifts(r desk.Reader, account string) ([]stafftext.DepartmentShift, error) {
	var out []stafftext.DepartmentShift
	for _, id := range s.ownDepts {
		calendar, err := r.Calendar(id)
		if err != nil {
			return nil, err
		}

		all, err := r.Rota(id)
		if err != nil {
			return nil, err
		}

		for _, t := range rota.UpcomingShifts(s.depts[id], calendar, all, account, false, s.now) {
			out = append(out, stafftext.DepartmentShift{DatedShift: t, Department: s.depts[id]})
		}
	}

	slices.SortStableFunc(out, func(a, b stafftext.DepartmentShift) int { return cmp.Compare(a.Interval.From, b.Interval.From) })
	return out[:min(len(out), maxShifts)], nil
}

func (cc *commandContext) upcomingShifts(s *snapshot, account string) []stafftext.DepartmentShift {
	return read(cc, func(r desk.Reader) ([]stafftext.DepartmentShift, error) { return s.upcomingShifts(r, account) })
}

// incomingOffers returns the open shift offers addressed to the sender.
func (s *snapshot) incomingOffers(r desk.Reader) []*desk.ShiftOffer {
	return slices.DeleteFunc(r.ShiftOffers(s.now), func(o *desk.ShiftOffer) bool { return o.To != s.me })
}

func swapFields(s *formView) []Field {
	what := Field{Var: varText, Label: "Shift", Type: ListSingle, Required: true}
	for i, o := range s.incomingOffers(s.r) {
		text := s.offerText(o)
		what.Options = append(what.Options, Option{Label: "Accept: " + text, Value: fmt.Sprint("yes ", i+1)},
			Option{Label: "Decline: " + text, Value: fmt.Sprint("no ", i+1)})
	}

	shifts, _ := s.upcomingShifts(s.r, s.me)
	for _, t := range shifts {
		what.Options = append(what.Options, Option{Label: s.shiftText(t), Value: t.Key()})
	}

	who := Field{Var: varTo, Label: "Who should cover it?", Type: ListSingle}
	for _, p := range s.staff {
		if p.Account != s.me {
			who.Options = append(who.Options, Option{Label: wording.OneLine(p.Name), Value: p.Account})
		}
	}
	return []Field{what, who}
}

func readSwap(inv *invocation, v formValues) string {
	inv.args = strings.TrimSpace(v.line(varText) + " " + v.line(varTo))
	return ""
}

// swapShift lists shifts, asks a colleague to take one, or answers such a request.
func swapShift(cc *commandContext, inv invocation) Response {
	s := cc.snapshot()
	first, more := wording.CutWord(inv.args)
	word := wording.NormalizeWord(first)
	n, isNumber := parseNumber(word)
	list := cc.step("List your shifts", "swap", 0)

	switch {
	case word == "":
		return cc.listShifts(s, "", maxShifts)
	case strings.Contains(more, "/") && slices.Contains([]string{"yes", "no", "withdraw"}, word): // from a form
		return cc.answerOffer(s, word, more)
	case word == "yes" || word == "no":
		return cc.answerSwap(s, word, more)
	case word == "cancel" || word == "withdraw":
		return cc.withdrawSwap(s, more)
	case isNumber:
		l := cc.listWithEntry(shiftList, n)
		if l == nil {
			return cc.refusef(notDone, "there is no shift %d in the last list.", n).withSteps(list)
		}
		if more == "" {
			return cc.answerf("%s", l.entries[n-1].text).withSteps(cc.usageHelpStep("swap"))
		}
		return cc.askForSwap(s, l.entries[n-1].value, more)
	case strings.Contains(first, "/"): // a shift key from a form
		return cc.askForSwap(s, first, more)
	}

	m := matchRecipient(inv.args, s.staff, nil)
	if len(m.candidates) > 0 {
		return cc.ambiguousColleague(m)
	}
	if m.staff == nil || m.staff.Account == s.me {
		return cc.refusef(notDone, "no colleague is called %s.", echoInput(inv.args)).withSteps(list)
	}
	if wording.NormalizeWord(m.rest) == "all" {
		return cc.listShifts(s, m.staff.Account, maxShifts)
	}
	return cc.listShifts(s, m.staff.Account, shortShiftList)
}

func (cc *commandContext) ambiguousColleague(m recipient) Response {
	return cc.refusef(notDone, "several colleagues are called %s. Please use the account name, such as %s.",
		echoInput(m.word), m.candidates[0].staff.Account)
}

// listShifts lists the sender's next shifts, those of a colleague if one is named, and open requests
// to the sender. It shows up to limit shifts of each, but their numbers don't depend on that.
func (cc *commandContext) listShifts(s *snapshot, colleague string, limit int) Response {
	l := &numberedList{kind: shiftList}
	var departments []string
	add := func(account, whose string) {
		shifts := cc.upcomingShifts(s, account)
		if len(shifts) == maxShifts && limit == maxShifts {
			l.note = "For later shifts, see the Rota page."
		}
		for i, t := range shifts {
			advice := s.shiftAdvice(t, len(l.entries)+1, colleague)
			l.entries = append(l.entries, listEntry{label: whose + t.Text(""), value: t.Key(), text: advice, unlisted: i >= limit})
			departments = append(departments, t.Department.ID)
		}
	}

	add(s.me, "")
	if colleague != "" {
		add(colleague, s.publicName(colleague)+": ")
	}

	in, labels := cc.listDepartments(departments)
	for i, label := range labels {
		l.entries[i].label = wording.JoinFields(l.entries[i].label, label)
	}

	requests, answers := cc.shiftRequests(s)
	switch {
	case len(l.entries) == 0:
		return cc.answerf("%sYou have no more shifts on the rota.", requests).withSteps(answers...)
	case colleague != "":
		a := cc.withList(l, cc.answerf("%sYour shifts and %s's%s:", requests, s.publicName(colleague), in)).withSteps(answers...).withSteps(
			cc.exampleStep("Ask for cover", "swap", "NUMBER "+colleague), cc.exampleStep("Swap two, by number", "swap", "YOURS THEIRS"))
		if len(a.Choices) < len(l.entries) {
			a = a.withSteps(cc.step("See later ones", "swap", 0).withArgs(colleague + " all"))
		}
		return a
	}

	a := cc.withList(l, cc.answerf("%sYour next shifts%s:", requests, in))
	a.Pick = "" // picking one only repeats the step below
	return a.withSteps(answers...).withSteps(
		cc.exampleStep("Ask for cover", "swap", "1 NAME"), cc.exampleStep("Swap with a colleague", "swap", "NAME"))
}

// shiftRequests returns a line for each open request to the sender, and the steps that answer them.
func (cc *commandContext) shiftRequests(s *snapshot) (lines string, steps []NextStep) {
	for i, o := range get(cc, s.incomingOffers) {
		n := i + 1
		lines += fmt.Sprintf("Request %d: %s\n", n, s.offerText(o))
		steps = append(steps,
			cc.step(fmt.Sprint("Accept request ", n), "swap", 0).withArgs(fmt.Sprint("yes ", n)),
			cc.step(fmt.Sprint("Decline request ", n), "swap", 0).withArgs(fmt.Sprint("no ", n)))
	}
	return lines, steps
}

// shiftAdvice is the answer to picking shift n of a list, which may include a colleague's shifts.
func (s *snapshot) shiftAdvice(t stafftext.DepartmentShift, n int, colleague string) string {
	shift := s.shiftText(t)
	name := s.publicName(colleague)
	switch {
	case colleague == "":
		return fmt.Sprintf("Your shift %s.\nAsk for cover: !swap %d NAME", shift, n)
	case t.Staff == colleague:
		return fmt.Sprintf("%s's shift %s.\nOffer one of yours for it: !swap NUMBER %d", name, shift, n)
	}
	return fmt.Sprintf("Your shift %s.\nAsk %s to cover it: !swap %d %s\nSwap it for one of theirs: !swap %d NUMBER", shift, name, n, colleague, n)
}

// findShift returns the upcoming shift with the given key, or the zero value.
func (cc *commandContext) findShift(s *snapshot, key string) stafftext.DepartmentShift {
	_, shiftKey, _ := strings.Cut(key, "/")
	account, _, _ := strings.Cut(shiftKey, "/")
	for _, t := range cc.upcomingShifts(s, account) {
		if t.Key() == key {
			return t
		}
	}
	return stafftext.DepartmentShift{}
}

// askForSwap offers the sender's shift with the given key. target is either the colleague who
// should take it, or the list number or key of the shift wanted in exchange.
func (cc *commandContext) askForSwap(s *snapshot, key, target string) Response {
	give := cc.findShift(s, key)
	want := stafftext.DepartmentShift{}
	switch {
	case give.Department == nil:
		return cc.refusef(notDone, "that shift is no longer on the rota.").withSteps(cc.step("List your shifts", "swap", 0))
	case give.Staff != s.me:
		return cc.refusef(notDone, "that is %s's shift. Please put the number of your own first.", s.publicName(give.Staff))
	case target == "":
		return cc.refusef(notDone, "the colleague is missing.").withSteps(cc.exampleStep("Ask for cover", "swap", "NUMBER NAME"))
	}

	x := &desk.OfferShift{Offer: desk.ShiftOffer{Department: give.Department.ID, Give: give.DatedShift}}
	if n, isNumber := parseNumber(wording.NormalizeWord(target)); isNumber || strings.Contains(target, "/") { // keys come from forms
		key := target
		if l := cc.listWithEntry(shiftList, n); isNumber && l != nil {
			key = l.entries[n-1].value
		}

		want = cc.findShift(s, key)
		if want.Department == nil || want.Staff == s.me || want.Department.ID != give.Department.ID {
			return cc.refusef(notDone, "no colleague in %s has the shift %s.",
				stafftext.DepartmentName(give.Department, give.Department.ID), echoInput(target)).
				withSteps(cc.exampleStep("See a colleague's shifts", "swap", "NAME"))
		}

		x.Offer.To = want.Staff
		x.Offer.Want = want.DatedShift
	} else {
		m := matchRecipient(target, s.staff, nil)
		if len(m.candidates) > 0 {
			return cc.ambiguousColleague(m)
		}
		if m.staff == nil || m.staff.Account == s.me {
			return cc.refusef(notDone, "no colleague is called %s.", echoInput(target))
		}
		x.Offer.To = m.staff.Account
	}

	what := fmt.Sprintf("to take your shift %s", s.shiftText(give))
	if want.Department != nil {
		what = fmt.Sprintf("to swap your shift %s for %s", s.shiftText(give), s.shiftText(want))
	}

	text := fmt.Sprintf("You have asked %s %s. Nothing changes until they agree.", s.publicName(x.Offer.To), what)
	for _, o := range get(cc, func(r desk.Reader) []*desk.ShiftOffer { return r.ShiftOffers(s.now) }) {
		if o.Department+"/"+rota.ShiftKey(o.Give) == give.Key() && o.To != x.Offer.To {
			text += " Your request to " + s.publicName(o.To) + " is withdrawn."
		}
	}

	cc.reversal.step = cc.step("Withdraw it", "swap", 0).withArgs("withdraw")
	cc.reversal.run = func(cc *commandContext) Response { return cc.undoSwapRequest(x.Offer) }
	return cc.changeRota(s, x, text)
}

// undoSwapRequest withdraws a request, unless it has been answered or replaced.
func (cc *commandContext) undoSwapRequest(o desk.ShiftOffer) Response {
	s := cc.snapshot()
	waiting := get(cc, func(r desk.Reader) []*desk.ShiftOffer { return r.ShiftOffers(s.now) })
	if !slices.ContainsFunc(waiting, func(w *desk.ShiftOffer) bool { return *w == o }) {
		return cc.refusef(notUndone, "your request to %s was withdrawn or has already been answered.", s.publicName(o.To))
	}

	text := fmt.Sprintf("Your request to %s is withdrawn. The shift stays yours.", s.publicName(o.To))
	return cc.changeRota(s, &desk.AnswerShiftOffer{Department: o.Department, Give: o.Give}, text)
}

// answerSwap accepts or declines a shift offer by number. The number is optional if there is only
// one offer.
func (cc *commandContext) answerSwap(s *snapshot, word, which string) Response {
	offers := get(cc, s.incomingOffers)
	which, _ = wording.CutWord(which)
	n, isNumber := parseNumber(wording.NormalizeWord(which))
	switch {
	case len(offers) == 0:
		return cc.refusef(notDone, "nobody has asked you to take a shift.")
	case !isNumber && len(offers) > 1:
		return cc.refusef(notDone, "the request's number is missing.").withSteps(cc.step("See your requests", "swap", 0))
	case isNumber && n > len(offers):
		return cc.refusef(notDone, "there is no request %d.", n).withSteps(cc.step("See your requests", "swap", 0))
	case !isNumber:
		n = 1
	}

	return cc.replyToOffer(s, offers[n-1], word)
}

// withdrawSwap withdraws the sender's only request. If there are several, or which is not empty, it asks.
func (cc *commandContext) withdrawSwap(s *snapshot, which string) Response {
	offers := get(cc, func(r desk.Reader) []*desk.ShiftOffer {
		return slices.DeleteFunc(r.ShiftOffers(s.now), func(o *desk.ShiftOffer) bool { return o.Give.Staff != s.me })
	})
	switch {
	case len(offers) == 0:
		return cc.refusef("Not changed", "no request of yours is waiting for an answer.")
	case len(offers) == 1 && which == "":
		return cc.replyToOffer(s, offers[0], "withdraw")
	}

	l := &numberedList{kind: menuList, pick: "Withdraw one"}
	for _, o := range offers {
		shift := stafftext.DepartmentShift{DatedShift: o.Give, Department: s.depts[o.Department]}
		l.entries = append(l.entries, listEntry{
			label:   fmt.Sprintf("%s, you asked %s", s.shiftText(shift), s.publicName(o.To)),
			command: "swap",
			args:    "withdraw " + shift.Key(),
		})
	}
	return cc.withList(l, cc.answerf("Your requests:"))
}

// answerOffer accepts, declines or withdraws the offer with a shift key submitted in a form.
func (cc *commandContext) answerOffer(s *snapshot, word, key string) Response {
	for _, o := range get(cc, func(r desk.Reader) []*desk.ShiftOffer { return r.ShiftOffers(s.now) }) {
		if o.Department+"/"+rota.ShiftKey(o.Give) == key && (word == "withdraw") == (o.Give.Staff == s.me) {
			return cc.replyToOffer(s, o, word)
		}
	}
	return cc.refusef("Not changed", "that request was withdrawn or has already been answered.")
}

// replyToOffer accepts, declines or withdraws o, depending on word.
func (cc *commandContext) replyToOffer(s *snapshot, o *desk.ShiftOffer, word string) Response {
	text := map[string]string{
		"yes":      s.shiftText(stafftext.DepartmentShift{DatedShift: o.Give, Department: s.depts[o.Department]}) + " is now yours.",
		"no":       s.publicName(o.Give.Staff) + " has been told that you declined.",
		"withdraw": fmt.Sprintf("%s no longer needs to answer. The shift stays yours.", s.publicName(o.To)),
	}[word]
	return cc.changeRota(s, &desk.AnswerShiftOffer{Department: o.Department, Give: o.Give, Take: word == "yes"}, text)
}

// changeRota proposes a rota command and answers with text, or with the reason for a refusal.
func (cc *commandContext) changeRota(s *snapshot, x desk.Command, text string) Response {
	result, refused := cc.propose(x, cc.in.Key)
	response := cc.answerf("%s", text)
	if refused != nil {
		e := *refused
		e.Staff = s.nameOrYou(e.Staff)
		response = cc.refusef(notChanged, "%s.", wording.Refusal(&e, nil))
	}

	response.Refused = refused
	response.Reply = result
	return response
}

// offerText describes a shift offer to its recipient.
func (s *snapshot) offerText(o *desk.ShiftOffer) string {
	return stafftext.FormatShiftOffer(s.depts[o.Department], s.departmentLabel(o.Department), s.publicName(o.Give.Staff), o)
}
