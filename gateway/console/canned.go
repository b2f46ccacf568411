// SPDX-License-Identifier: Apache-2.0

package console

import (
	"fmt"
	"slices"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/gateway/wording"
)

func cannedFields(s *formView) []Field {
	f := Field{Var: varName, Label: "Reply", Type: ListSingle, Required: true}
	all, _ := s.r.CannedFor(s.place.number())
	for _, canned := range inLanguage(all, localeOf(s.chat, s.ticket)) {
		f.Options = append(f.Options, Option{Label: canned.Name + " – " + inline(canned.Text, 80), Value: canned.Name})
	}
	return []Field{f}
}

// maxCanned is how many canned replies a list shows.
const maxCanned = 40

// useCanned lists the canned replies, shows one, or sends it.
func useCanned(cc *commandContext, inv invocation) Answer {
	all := cc.replies(inv)
	name, more := token(inv.rest)
	if len(inv.items) == 1 { // of a form, or by "!N": then show follows
		name, more = inv.items[0], inv.rest
	}
	if inv.number() == 0 || name == "" {
		return cc.listCanned(all, inv, name)
	}
	canned, answer := cc.findCanned(all, inv, name)
	if canned == nil {
		return answer
	}
	text := cc.fillPlaceholders(canned.Text, inv)
	switch lacks := gapsLeft(text, canned); {
	case len(lacks) > 0:
		return cc.tell("Not sent: the reply %s needs a value for %s. Its text: «%s».", canned.Name, strings.Join(lacks, ", "), wording.Cut(text, 1000))
	case plainWord(more) == "show":
		return cc.tell("%s: «%s».", canned.Name, text).next(cc.step("Send it", "c", inv.number()).with(canned.Name))
	case more != "":
		return cc.tell("Nothing was sent. Only show can follow the name, to read the reply first.")
	}
	answer = cc.publish(inv, text)
	if answer.Refused == nil {
		cc.aside(&desk.UseCanned{Name: canned.Name}) // without this, the list of replies is in another order
	}
	return answer
}

// listCanned lists the canned replies whose name starts with start.
func (cc *commandContext) listCanned(all []*desk.Canned, inv invocation, start string) Answer {
	start = strings.ToLower(start)
	all = slices.DeleteFunc(slices.Clone(all), func(canned *desk.Canned) bool { return !strings.HasPrefix(canned.Name, start) })
	switch {
	case len(all) == 0 && start != "":
		return cc.tell("There is no saved reply called %s.", typed(start))
	case len(all) == 0:
		return cc.tell("There are no saved replies yet.")
	}
	l := &numberedList{kind: cannedList, chat: inv.number()}
	for _, canned := range all[:min(len(all), maxCanned)] {
		e := entry{label: canned.Name + " – " + quoted(canned.Text, 80), value: canned.Name, run: "c", more: "show"}
		if inv.number() == 0 {
			e.run, e.say = "", fmt.Sprintf("%s: «%s». To send it, put the chat's number first: c 42 %s.", canned.Name, canned.Text, canned.Name)
		}
		l.entries = append(l.entries, e)
	}
	if inv.number() == 0 {
		return cc.offer(l, cc.tell("Your saved replies. To send one in chat 42: c 42 NAME."))
	}
	return cc.offer(l, cc.tell("Your saved replies.")).next(cc.step("Send the first", "c", inv.number()).with("1"))
}

// findCanned finds a reply by its name, its beginning, or its number in the newest list.
func (cc *commandContext) findCanned(all []*desk.Canned, inv invocation, name string) (*desk.Canned, Answer) {
	list := cc.step("List them", "c", inv.number())
	if n, ok := number(name); ok {
		l := cc.listOf(cannedList, n)
		if l == nil || l.chat != inv.number() {
			return nil, cc.tell("Nothing was sent: the latest list here has no saved reply %d.", n).next(list)
		}
		name = l.entries[n-1].value
	}
	if language.MatchString(name) { // a version for another language than the patron's
		own := cc.cannedFor(inv.number())
		if i := slices.IndexFunc(own, func(canned *desk.Canned) bool { return canned.Name == strings.ToLower(name) }); i >= 0 {
			return own[i], Answer{}
		}
	}
	names := mapped(all, func(canned *desk.Canned) string { return canned.Name })
	one, many := matchOne(name, names)
	if one == "" && len(many) > 0 {
		return nil, cc.listCanned(all, inv, name)
	}
	i := slices.Index(names, one)
	if i < 0 {
		return nil, cc.tell("Nothing was sent: no saved reply is called %s.", typed(name)).next(list)
	}
	return all[i], Answer{}
}

// fillPlaceholders replaces the variables of a canned reply with their values.
func (cc *commandContext) fillPlaceholders(text string, inv invocation) string {
	return fillWith(text, cc.placeholderValues(inv))
}

// placeholderValues returns the variables that a canned reply may have, with their values.
func (cc *commandContext) placeholderValues(inv invocation) map[string]string {
	v := map[string]string{"number": fmt.Sprint(inv.number()), "me": cc.publicName(cc.me())}
	chat, d := cc.chat(inv.chat)
	if chat != nil {
		v["name"], v["email"], v["page"] = wording.OneLine(chat.Name), chat.Email, wording.OneLine(chat.PageTitle)
		for _, f := range chat.Fields {
			v[f.Name] = wording.OneLine(f.Value)
		}
	}
	if ticket, dept := cc.ticket(inv.ticket); ticket != nil {
		d = dept
		v["name"], v["email"], v["subject"] = wording.OneLine(ticket.Name), ticket.Email, wording.OneLine(ticket.Subject)
	}
	department := ""
	if d != nil {
		v["department"], department = wording.OneLine(d.Name), d.ID
	}
	v["library"] = get(cc, func(r desk.Reader) string { return r.LibraryName(department) })
	return v
}

// publish sends a prepared text to a chat's patron, or adds it to a ticket's draft.
func (cc *commandContext) publish(inv invocation, text string) Answer {
	if inv.ticket != 0 {
		return cc.addToDraft(inv.ticket, text)
	}
	if size := overlong(text); size != "" {
		return cc.tell("Not sent: %s. Please split it.", size).next(cc.uploadSteps(inv.chat)...)
	}
	x := &desk.PostLine{Chat: inv.chat, ID: cc.lineID(), Kind: desk.TextLine, Text: text, Resend: cc.in.Resend}
	return cc.do(inv, x, "Not sent").says("Sent: «%s»", text)
}
